// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"strings"

	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/listeners"
	"refdesk/cmd/internal/setup"
)

// xmppAccess describes how XMPP clients on other computers connect. It is the zero value if they
// can't.
type xmppAccess struct {
	port           int
	service        string // of the SRV record for that port
	domain         string
	hasCertificate bool // tls.cert was given
}

// newXMPPAccess reads the XMPP settings of a new desk.
func newXMPPAccess(c config.Config, hasCertificate bool) xmppAccess {
	if c.XMPP.LocalOnly() {
		return xmppAccess{}
	}

	x := xmppAccess{
		port:           listeners.Port(c.XMPP.Listen),
		service:        "_xmpp-client",
		domain:         c.Desk.Domain,
		hasCertificate: hasCertificate,
	}
	if (config.XMPP{Listen: c.XMPP.Listen}).LocalOnly() { // only direct TLS is reachable (XEP-0368)
		x.port = listeners.Port(c.XMPP.TLSListen)
		x.service = "_xmpps-client"
	}
	return x
}

// xmppStep explains how to let XMPP clients reach the desk and trust it.
func (s firstSteps) xmppStep() string {
	paragraphs := []string{
		fmt.Sprintf("Open port %d to staff's XMPP clients, in the firewall of this machine and of your network.", s.xmpp.port),
	}
	for _, advice := range []string{s.srvAdvice(), s.xmppCertificateAdvice()} {
		if advice != "" {
			paragraphs = append(paragraphs, advice)
		}
	}
	return strings.Join(paragraphs, "\n\n")
}

// srvAdvice lists the DNS records that lead clients to this machine. It returns "" if they find it
// without an SRV record (RFC 6120, section 3.2.2).
func (s firstSteps) srvAdvice() string {
	srv := func(target string) string {
		return fmt.Sprintf("%s._tcp.%s.\tSRV\t0 0 %d %s.", s.xmpp.service, s.xmpp.domain, s.xmpp.port, target)
	}

	switch {
	case s.proxyIP != "":
		target := "xmpp." + s.host
		record, remark := addressRecord(target, s.address, "XMPP clients")
		return "Clients must connect to this machine, not to the reverse proxy, so add these DNS records too:\n\n" +
			formatRecords(record, srv(target)) + remark
	case s.xmpp.domain != s.host || s.xmpp.port != portXMPP:
		return "Add this DNS record too, so that clients find the desk:\n\n" + formatRecords(srv(s.host))
	}
	return ""
}

// xmppCertificateAdvice says what remains to be done before clients trust the desk, or returns "".
func (s firstSteps) xmppCertificateAdvice() string {
	manual := "\"Certificate files\" in " + manualPath("operations/configuration.md")
	switch {
	case !s.usesACME && !s.xmpp.hasCertificate:
		return "Clients reject the desk until it has a trusted certificate for " + s.xmpp.domain + ".\nFollow " + manual + "."
	case !s.usesACME:
		return ""
	case s.xmpp.domain != s.host:
		return "The certificate must also cover " + s.xmpp.domain + ", so the CA must reach the desk under that name.\n" +
			"If it can't, remove [tls.acme] from the configuration, and follow " + manual + "."
	case s.access == setup.Proxy:
		return "The desk obtains its certificate about a minute after startup, through port 80 of the reverse proxy,\n" +
			"which must be open to the Internet. If clients reject the certificate, run refdesk status to see why."
	}
	return ""
}
