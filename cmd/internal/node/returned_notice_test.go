// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"bytes"
	"net/http"
	"net/smtp"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	"refdesk/bridge/mail"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/node/adminapi"
)

// sentNotice is an email that the relay has accepted.
type sentNotice struct {
	*desk.MailOut
	d    *agingDesk
	text string
}

// waitForNotice returns the nth notice to an address, counted from 1.
func (d *agingDesk) waitForNotice(to string, n int) sentNotice {
	d.t.Helper()
	var sent []*desk.MailOut
	testenv.Eventually(d.t, "a notice to "+to, func() bool {
		sent = slices.DeleteFunc(recordsOf[desk.MailOut](d), func(m *desk.MailOut) bool {
			return m.Purpose != desk.MailNotice || m.SentAt == 0 || m.To[0] != to
		})
		return len(sent) >= n
	})
	return sentNotice{sent[n-1], d, mail.Parse(d.t.Context(), bytes.NewReader(sent[n-1].Body)).Text}
}

func (d *agingDesk) emailLink(account string, kind desk.OneTimeLinkKind) sentNotice {
	d.t.Helper()
	d.admin("staff add", adminapi.StaffArgs{Account: account, Email: account + "@staff.test", NoDevice: true})
	d.staffPage("/people/"+account+"/invite", url.Values{"key": {d.newID()}, "kind": {string(kind)}})
	return d.waitForNotice(account+"@staff.test", 1)
}

func (n sentNotice) reply(quote string) {
	n.d.t.Helper()
	message := "From: " + n.To[0] + "\nIn-Reply-To: " + n.MessageID + "\n\nThanks, I will do this on Monday.\n\n> " +
		strings.ReplaceAll(quote, "\n", "\n> ")
	n.d.must(smtp.SendMail(n.d.cfg.Mail.Listen, nil, n.To[0], []string{n.From}, []byte(message)))
}

// bounce returns the whole notice, as a server without the DSN extension does.
func (n sentNotice) bounce() {
	n.d.t.Helper()
	message := "From: MAILER-DAEMON@relay.test\nContent-Type: multipart/report; report-type=delivery-status; boundary=b\n\n" +
		"--b\nContent-Type: message/delivery-status\n\nFinal-Recipient: rfc822; " + n.To[0] + "\nAction: failed\nStatus: 5.1.1\n\n" +
		"--b\nContent-Type: message/rfc822\n\n" + string(n.Body) + "\n--b--\n"
	n.d.must(smtp.SendMail(n.d.cfg.Mail.Listen, nil, "", []string{n.From}, []byte(message)))
}

func (n sentNotice) assertLinkStatus(when string, want int) {
	n.d.t.Helper()
	link, err := url.Parse(regexp.MustCompile(`http\S+`).FindString(n.text))
	n.d.must(err)

	r := n.d.newRequest(link.Path, "", nil)
	r.Host = link.Host
	response, err := http.DefaultTransport.RoundTrip(r)
	n.d.must(err)
	defer response.Body.Close()

	if response.StatusCode != want {
		n.d.t.Errorf("link for %s %s: got status %d, want %d", n.To[0], when, response.StatusCode, want)
	}
}

func TestReturnedNoticesGrantNoAccess(t *testing.T) {
	d := newAgingDesk(t)
	d.setUpLibrary()
	kinds := []desk.OneTimeLinkKind{desk.LinkInvite, desk.LinkReset}

	for _, kind := range kinds {
		notice := d.emailLink("bounced."+string(kind), kind)
		notice.assertLinkStatus("as sent", http.StatusOK)
		notice.bounce()
		notice.assertLinkStatus("after a bounce", http.StatusNotFound)
	}

	d.connect("ana")
	p := d.newPatron(openWork)
	p.openChat()
	p.inChat("transcript", map[string]any{"email": "typo@patron.test"})
	d.waitForNotice("typo@patron.test", 1).bounce()
	if got := len(recordsOf[desk.Ticket](d)); got != 0 {
		t.Errorf("got %d tickets after the bounces, want none", got)
	}

	for _, kind := range kinds {
		notice := d.emailLink("answered."+string(kind), kind)
		notice.reply(notice.text)
		notice.assertLinkStatus("after a reply", http.StatusNotFound)

		replacement := d.waitForNotice(notice.To[0], 2)
		replacement.assertLinkStatus("as replaced", http.StatusOK)
		replacement.reply("https://filter.test/redirect/1")
		replacement.assertLinkStatus("after a second reply", http.StatusNotFound)
	}

	for _, l := range recordsOf[desk.OneTimeLink](d) {
		if l.By == "admin" && (!l.Revoked || l.ReplaceDue) {
			t.Errorf("got link %+v, want it revoked without a further replacement", l)
		}
	}
	for account, want := range map[string]string{"bounced.invite": "invitation bounced", "answered.invite": "invitation revoked"} {
		if page := d.staffPage("/people?find="+account, nil); !strings.Contains(page, want) {
			t.Errorf("the staff list does not show %q for %s", want, account)
		}
	}
}
