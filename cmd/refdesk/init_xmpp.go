// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"syscall"

	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/setup"
)

// askXMPP decides where the XMPP server listens and, behind a reverse proxy, whether the desk
// obtains a certificate for it.
func (q *initQuestions) askXMPP(ctx context.Context) error {
	if !slices.Contains(q.given, "xmpp") && !setsKey(q.Set, "xmpp.listen") {
		if err := q.askXMPPListen(ctx); err != nil {
			return err
		}
	}

	if !q.shouldOfferACME() {
		return nil
	}
	return q.askACME(ctx)
}

func (q *initQuestions) askXMPPListen(ctx context.Context) error {
	if errors.Is(q.tryPort(portXMPP), syscall.EADDRINUSE) {
		q.XMPP = "" // the desk would not start
		fmt.Fprintf(q.out, "\nPort %d is in use, so the desk's XMPP server will be off. If Prosody or ejabberd has the port,\n"+
			"staff can answer from their accounts there: see \"Your own XMPP server\" in %s.\n",
			portXMPP, manualPath("operations/xmpp-server.md"))
		return nil
	}
	if q.Access == setup.Local {
		return nil
	}

	q.explain("Staff can answer in the browser, or in an XMPP client such as Gajim.")
	yes, err := q.askYesNo(ctx, "Will staff use XMPP clients on other computers?")
	if yes {
		q.XMPP = fmt.Sprintf(":%d", portXMPP)
	}
	return err
}

// shouldOfferACME reports whether XMPP clients need a certificate that ACME can provide.
func (q *initQuestions) shouldOfferACME() bool {
	c := q.settings()
	switch {
	case q.Access != setup.Proxy || c.XMPP.LocalOnly():
		return false
	case q.Email == "":
		return false
	case setsKey(q.Set, "tls.cert") || setsKey(q.Set, "tls.acme.email"):
		return false // ACME would replace a campus certificate
	case !strings.EqualFold("https://"+c.Desk.Domain, q.URL):
		return false // the proxy doesn't pass on the challenges for another name
	}
	return q.hasCustomCA() || config.IsPublicHost(c.Desk.Domain)
}

// askACME leaves tls.cert alone, because the desk serves that file until the order succeeds.
func (q *initQuestions) askACME(ctx context.Context) error {
	caName := "Let's Encrypt"
	if q.hasCustomCA() {
		caName = "your certificate authority"
	}

	q.explain("XMPP clients bypass the reverse proxy, so the desk needs a certificate that they trust.\n" +
		"It can obtain one from " + caName + ". By answering yes, you accept its terms.")
	yes, err := q.askYesNo(ctx, "Should the desk obtain its own certificate?")
	if yes {
		q.Set = append(q.Set, "tls.acme.email="+q.Email)
	}
	return err
}
