// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"fmt"
	"net/http"
	"net/smtp"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"refdesk/bridge/mail"
	"refdesk/bridge/mailtest"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

// mailRig is a rig that receives email over SMTP and sends it through Postfix.
type mailRig struct {
	*rig
	box *mailtest.Dovecot
}

func newMailRig(t *testing.T, nodes int, program string) *mailRig {
	t.Helper()
	box := mailtest.StartDovecot(t)
	server := mailtest.Loopback(mailtest.StartPostfix(t, box, "").MX)
	return &mailRig{box: box, rig: newRig(t, nodes, program, false, nil, mailFlags(server)...)}
}

// mailFlags returns the flags of a demo that sends its email through server.
func mailFlags(server string) []string {
	return []string{"--set", "mail.domain=desk.test", "--set", "mail.tls=none", "--set", "mail.server=" + server, "--set", "clocks.mail_hold=1s"}
}

// waitStatus waits until `refdesk status` on node i exits with code and prints text.
func (g *rig) waitStatus(i, code int, text string) {
	g.t.Helper()
	err := poll(func() error {
		if got, out, errs := demotest.Run(g.t, "status", "--dir", g.nodes[i].dir); got != code || !strings.Contains(out, text) {
			return fmt.Errorf("status exits with %d, want %d and %q: %s%s", got, code, text, out, errs)
		}
		return nil
	})
	if err != nil {
		g.t.Fatal(err)
	}
}

// deliver sends an email to node i. Every patron's address leads to the same mailbox.
func (g *mailRig) deliver(i int, patron, to, headers, text string) {
	g.t.Helper()
	from := "alice+" + patron + "@patron.test"
	raw := fmt.Sprintf("From: %s\r\nTo: %s\r\nMessage-ID: <%s@patron.test>\r\n%s\r\n\r\n%s\r\n", from, to, demotest.NewID(), headers, text)
	if err := poll(func() error { return smtp.SendMail(g.Nodes[i].SMTP, nil, from, []string{to}, []byte(raw)) }); err != nil {
		g.t.Fatal(err)
	}
}

// staffPage returns a staff page of node i.
func (g *mailRig) staffPage(i int, path string) string {
	g.t.Helper()
	staff := newWebClient(g.t)
	staff.signIn(g.Nodes[i], g.Operator(g.t, "ana"))
	return string(staff.get(nodeURL(g.Nodes[i], "staff.localhost", path)))
}

// ask emails a question to node i and returns the number of its ticket.
func (g *mailRig) ask(i int, patron string) (ticket string) {
	g.t.Helper()
	g.deliver(i, patron, "help@desk.test", "Subject: Question of "+patron, "Where is the shelf of "+patron+"?")
	return regexp.MustCompile(`#(\d+)`).FindStringSubmatch(g.waitMail("alice+" + patron + "@").Subject)[1]
}

// answer replies to a ticket on node i, and returns the email that the patron receives.
func (g *mailRig) answer(i int, ticket string) *mail.Message {
	g.t.Helper()
	staff := newWebClient(g.t)
	staff.signIn(g.Nodes[i], g.Operator(g.t, "ana"))

	key := demotest.NewID()
	text := "Shelf " + key[:8] + "."
	address := nodeURL(g.Nodes[i], "staff.localhost", "/tickets/"+ticket+"/reply")
	testenv.Eventually(g.t, "the reply is accepted", func() bool {
		return post(g.t.Context(), staff.client, address, url.Values{"key": {key}, "text": {text}, "sure": {"1"}}) == http.StatusSeeOther
	})
	return g.waitMail(text)
}

// waitMail waits for an email to a patron that contains text.
func (g *mailRig) waitMail(text string) (found *mail.Message) {
	g.t.Helper()
	testenv.Eventually(g.t, "an email with "+text+" arrives", func() bool {
		for _, raw := range g.box.Mails("alice", "") {
			if strings.Contains(raw, text) {
				found = mail.Parse(g.t.Context(), strings.NewReader(raw))
			}
		}
		return found != nil
	})
	return found
}
