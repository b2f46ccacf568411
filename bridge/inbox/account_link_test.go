// SPDX-License-Identifier: Apache-2.0

package inbox_test

import (
	"context"
	"encoding/base64"
	"io"
	"regexp"
	"strings"
	"testing"

	"refdesk/bridge/inbox"
	"refdesk/bridge/mailtest"
	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

const (
	tokenStart = "q3J-x0_Zk2FfT9bLw7Hs"
	tokenEnd   = "Yd5uVn1MeR8aCp4GiKo6tXA"
	token      = tokenStart + tokenEnd
	linkPrefix = "https://staff.desk.test/link/"
	link       = linkPrefix + token
)

// receiveAfterInvitation delivers a message to a desk that has emailed link as <invitation@desk.test>.
func receiveAfterInvitation(t *testing.T, message string) (outcome string, l *desk.OneTimeLink) {
	t.Helper()
	d := mailtest.NewDesk(t)
	d.Admin(&desk.CreateOneTimeLink{Hash: desktest.FileHash(token), Kind: desk.LinkInvite, Account: "ana"})
	notice := &desk.QueueSystemMail{To: "ana@staff.test", MessageID: "<invitation@desk.test>", Body: []byte(link)}
	if _, err := d.Do(t.Context(), desk.Request{Actor: desk.NodeActor("n0"), Command: notice}); err != nil {
		t.Fatal(err)
	}

	blobs := &countingBlobs{}
	ib := inbox.New(inbox.Config{Node: "n0", Domain: "desk.test", Dir: t.TempDir(), Now: d.Now}, d, blobs)
	result, err := ib.Receive(t.Context(), inbox.Envelope{Mailbox: "smtp"}, strings.NewReader(strings.ReplaceAll(message, "\n", "\r\n")))
	if err != nil {
		t.Fatal(err)
	}

	d.Read(func(r desk.Reader) error {
		l = r.OneTimeLinks("ana")[0]
		return nil
	})
	if !l.Revoked && blobs.puts > 0 && strings.Contains(message, token) {
		t.Error("got a stored original with a valid link")
	}
	return result.Value, l
}

type countingBlobs struct {
	desktest.Blobs
	puts int
}

func (b *countingBlobs) Put(ctx context.Context, r io.Reader, limit int64) (string, int64, error) {
	b.puts++
	return b.Blobs.Put(ctx, r, limit)
}

func base64Part(mediaType, content string) string {
	lines := regexp.MustCompile(`.{1,76}`).FindAllString(base64.StdEncoding.EncodeToString([]byte(content)), -1)
	return "Content-Type: " + mediaType + "\nContent-Transfer-Encoding: base64\n\n" + strings.Join(lines, "\n") + "\n"
}

func afterText(subtype, part string) string {
	return "Content-Type: multipart/" + subtype + "; boundary=b\n\n--b\n\nSee this.\n--b\n" + part + "\n--b--\n"
}

func TestTokenInMailRevokesLink(t *testing.T) {
	const html = "Content-Type: text/html\n\n"
	for name, rest := range map[string]string{
		"text":             "\nIs " + link + " genuine?",
		"bare token":       "\nMy code is " + token + ".",
		"encoded subject":  "Subject: =?utf-8?b?" + base64.StdEncoding.EncodeToString([]byte(link)) + "?=\n\nHelp",
		"wrapped quote":    "\n> > " + linkPrefix + tokenStart + "\n> > " + tokenEnd + "\n",
		"quoted-printable": "Content-Transfer-Encoding: quoted-printable\n\n" + strings.ReplaceAll(link, "_", "=\n=5F"),
		"href":             afterText("alternative", html+`<a href="`+strings.ReplaceAll(link, "_", "&#95;")+`">See this.</a>`),
		"word break":       html + linkPrefix + tokenStart + "<wbr>" + tokenEnd,
		"rewritten URL":    "\nhttps://filter.test/?url=https%3A%2F%2Fstaff.desk.test%2Flink%2F" + token + "&data=05",
		"UTF-16 file":      afterText("mixed", base64Part("application/vnd.ms-outlook", strings.ReplaceAll(link, "", "\x00"))),
		"nested messages":  afterText("mixed", base64Part("message/rfc822", afterText("mixed", base64Part("message/rfc822", base64Part("text/plain", link))))),
		"automatic reply":  "Auto-Submitted: auto-replied\n\nYou wrote: " + link,
	} {
		outcome, l := receiveAfterInvitation(t, "From: ana@staff.test\n"+rest)
		if outcome != desk.ResultNew || !l.Revoked {
			t.Errorf("%s: got outcome %q and link %+v, want a ticket and a revoked link", name, outcome, l)
		}
	}
}

func TestMailWithoutTokenKeepsLink(t *testing.T) {
	for name, rest := range map[string]string{
		"another token": "\n" + linkPrefix + tokenEnd + tokenStart,
		"out of office": "Auto-Submitted: auto-replied\nIn-Reply-To: <invitation@desk.test>\n\nBack on Monday.",
	} {
		if _, l := receiveAfterInvitation(t, "From: ana@staff.test\n"+rest); l.Revoked {
			t.Errorf("%s: got a revoked link, want it valid", name)
		}
	}
}

func TestBounceIsMatchedToNotice(t *testing.T) {
	const (
		failed   = "X-Failed-Recipients: ana@staff.test\n"
		headers  = "Content-Type: text/rfc822-headers\n\n"
		original = "Message-ID: <invitation@desk.test>\n"
		relayed  = "Message-ID: <1@relay.test>\nX-Refdesk-Notice: <invitation@desk.test>\n"
	)
	for name, tc := range map[string]struct{ rest, want string }{
		"attached header":     {failed + afterText("mixed", headers+original), desk.ResultReport},
		"header in the text":  {failed + "\n--- Below this line is a copy of the message.\n\n" + original, desk.ResultReport},
		"In-Reply-To":         {failed + "In-Reply-To: <invitation@desk.test>\n\nSorry.", desk.ResultReport},
		"replaced Message-ID": {failed + afterText("mixed", headers+relayed), desk.ResultReport},
		"unknown wording":     {"\nNi ellid danfon y neges.\n\n" + relayed, desk.ResultReport},
		"later in the thread": {failed + "References: <invitation@desk.test> <2@desk.test>\n\nSorry.", desk.ResultNew},
	} {
		outcome, l := receiveAfterInvitation(t, "From: MAILER-DAEMON@staff.test\nReturn-Path: <>\n"+tc.rest)
		if matched := tc.want == desk.ResultReport; outcome != tc.want || l.Revoked != matched {
			t.Errorf("%s: got outcome %q and revoked = %t, want %q and %t", name, outcome, l.Revoked, tc.want, matched)
		}
	}
}

func TestDelayWarningKeepsLinkOfItsNotice(t *testing.T) {
	for _, tc := range []struct {
		action, status, id, outcome string
		revoked                     bool
	}{
		{"delayed", "4.4.1", "invitation", desk.ResultReport, false},
		{"delayed", "4.4.1", "other", desk.ResultNew, true},
		{"failed", "5.1.1", "invitation", desk.ResultReport, true},
	} {
		report := "Content-Type: message/delivery-status\n\nReporting-MTA: dns; staff.test\n\n" +
			"Final-Recipient: rfc822; ana@staff.test\nAction: " + tc.action + "\nStatus: " + tc.status + "\n\n--b\n" +
			"Content-Type: message/rfc822\n\nMessage-ID: <" + tc.id + "@desk.test>\n\n" + link
		outcome, l := receiveAfterInvitation(t, "From: MAILER-DAEMON@staff.test\n"+afterText("report; report-type=delivery-status", report))
		if outcome != tc.outcome || l.Revoked != tc.revoked {
			t.Errorf("got outcome %q and revoked = %t, want %+v", outcome, l.Revoked, tc)
		}
	}
}
