// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/emersion/go-smtp"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

// sendWithFiles delivers an email that continues the patron's thread. Its attachments are named
// file-1.txt and so on.
func (p *patron) sendWithFiles(cc, text string, contents ...string) {
	p.t.Helper()
	const helpAddress = department + "@desk.test"
	previous := p.messageID
	p.messageID = "<" + p.newID() + "@patron.test>"
	lines := []string{
		"From: " + p.email, "To: " + helpAddress, "Cc: " + cc, "Subject: Locked out",
		"Message-ID: " + p.messageID, "References: " + previous, "Content-Type: multipart/mixed; boundary=part",
		"", "--part", "Content-Type: text/plain; charset=utf-8", "", text,
	}
	for i, content := range contents {
		lines = append(lines, "--part", fmt.Sprintf("Content-Disposition: attachment; filename=file-%d.txt", i+1), "", content)
	}

	client, err := smtp.Dial(p.cfg.Mail.Listen)
	p.must(err)
	defer client.Close()
	p.must(client.SendMail(p.email, []string{helpAddress}, strings.NewReader(strings.Join(lines, "\n")+"\n--part--")))
	p.findTicket()
}

// respelledNames returns names in several scripts, each with a sentence that spells it differently.
// The marker is a part of each name.
func respelledNames(marker func() string) map[string]string {
	latin, cyrillic, hindi, chinese := marker(), marker(), marker(), marker()
	return map[string]string{
		"José " + latin + "ñez":   "Ask Jose " + latin + "nez.",
		"Пётр " + cyrillic + "ёв": "Это ПЕТР " + cyrillic + "ев.",
		"राम " + hindi + "शर्मा":  "यह राम  " + hindi + "शर्मा की किताब है",
		"王小明 " + chinese:          "我是王小明" + chinese + "的同学",
	}
}

// nameScenarios have patrons whose names retention must find in another spelling.
func nameScenarios() []scenario {
	return []scenario{{name: "names with accents and in other scripts", ticket: desk.TicketClosed, run: func(p *patron) {
		for name, sentence := range respelledNames(func() string { return p.word("respelled name") }) {
			p.ticket = p.as("admin", &desk.OpenTicket{Department: department, Name: name, Email: p.email, Subject: sentence}).Ticket
			p.as("admin", &desk.AddNote{Ticket: p.ticket, Text: sentence})
			p.closeTicket()
		}
	}}}
}

// TestRedactionAndErasureLeaveOnlyOthersMarkers removes a password, an attachment, a person on Cc and
// some names from open tickets. Their markers must leave the disk, and all others must stay.
func TestRedactionAndErasureLeaveOnlyOthersMarkers(t *testing.T) {
	testenv.SkipIfShort(t)
	d := newAgingDesk(t)
	d.setUpLibrary()
	removed := func() string { return d.newMarker(retained, "removed") }

	careless := d.newPatron(openWork)
	password := removed()
	essay := careless.word("essay")
	careless.sendWithFiles("", careless.name+" has the password "+password, essay, removed())
	careless.answerTicket()
	careless.forwardEverything()
	careless.sendWithFiles("", "Any news?\n\nOn Monday, I wrote:\n> the password "+password)
	d.as("ana", &desk.AddDraftLine{Ticket: careless.ticket, Text: "Change " + password})

	student := d.newPatron(openWork)
	tutor := strings.ToLower(removed()) + "@uni.test"
	thesis := student.word("thesis")
	student.sendWithFiles(tutor, student.name, thesis)
	names := respelledNames(removed)
	for _, sentence := range names {
		d.as("admin", &desk.AddNote{Ticket: student.ticket, Text: sentence})
	}

	d.advance(time.Hour)
	d.waitForDelivery()
	d.assertStored(d.markers)

	redact := fmt.Sprintf("/tickets/%d/redact", careless.ticket)
	item := regexp.MustCompile(`value="([^"]+)".*file-2.txt`).FindStringSubmatch(d.staffPage(redact+"?entry=1", nil))
	if item == nil {
		t.Fatal("the Redact page does not offer the attachment")
	}
	d.previewAndRedact(redact, "word", password)
	d.staffPage(redact, url.Values{"item": {item[1]}})

	if preview := d.staffPage("/erase", url.Values{"email": {tutor}}); !strings.Contains(preview, "file-1.txt") {
		t.Errorf("the preview does not name the kept file:\n%s", preview)
	}
	d.as("admin", &desk.Erase{Person: desk.Person{Email: tutor}})
	for name := range names {
		d.as("admin", &desk.Erase{Person: desk.Person{Name: name}})
	}
	testenv.Eventually(t, "the erasures are confirmed", func() bool {
		return !slices.ContainsFunc(recordsOf[desk.Erasure](d), func(e *desk.Erasure) bool { return e.Done == 0 || e.Nodes[0].At == 0 })
	})

	d.assertGone(retained)
	d.assertStored(d.markersOf(openWork))
	d.assertConsistent()
	careless.assertAttachmentKept(essay)
	student.assertAttachmentKept(thesis)
}

// assertAttachmentKept checks that the ticket's first file can be downloaded and is exported.
func (p *patron) assertAttachmentKept(content string) {
	p.t.Helper()
	if got := p.staffPage(fmt.Sprintf("/tickets/%d/entries/1/files/1", p.ticket), nil); got != content {
		p.t.Errorf("attachment = %q, want %q", got, content)
	}
	if !strings.Contains(p.exportPerson(), strings.ToLower(content)) {
		p.t.Error("the patron's export lacks the attachment")
	}
}

func TestNoteFileNeedsASession(t *testing.T) {
	d := newAgingDesk(t)
	d.setUpLibrary()
	p := d.newPatron(openWork)
	p.askByAPI()

	private := p.upload("note")
	sent := p.upload("reply")
	note := p.as("admin", &desk.AddNoteWithFiles{Note: desk.AddNote{Ticket: p.ticket, Text: "See the scan"}, Files: private})
	p.as("admin", &desk.ReplyWithFiles{Reply: desk.ReplyTicket{Ticket: p.ticket, Text: "Here"}, Files: sent})

	link := fmt.Sprintf("/tickets/%d/entries/%d/uploads/%s", p.ticket, note.Entry, private[0])
	if !strings.Contains(d.staffPage(fmt.Sprint("/tickets/", p.ticket), nil), link) {
		t.Errorf("the ticket's page lacks the link %s", link)
	}
	if got := d.staffPage(link, nil); !strings.HasPrefix(strings.ToLower(got), markerStem) {
		t.Errorf("got %q with a session, want the file", got)
	}

	for _, c := range []struct {
		host, path string
		served     bool
	}{
		{d.cfg.HTTP.FilesHost, "/f/" + sent[0], true},
		{d.cfg.HTTP.FilesHost, "/f/" + private[0], false},
		{d.cfg.HTTP.StaffHost, link, false},
	} {
		r := d.newRequest(c.path, "", nil)
		r.Host = c.host
		response, err := http.DefaultTransport.RoundTrip(r)
		d.must(err)
		d.must(response.Body.Close())
		if got := response.StatusCode == http.StatusOK; got != c.served {
			t.Errorf("%s without a session: got %s, want served = %t", c.path, response.Status, c.served)
		}
	}
}

// assertClosedTicketsEnded checks that the export has the closing time of every closed ticket.
func (d *agingDesk) assertClosedTicketsEnded() {
	d.t.Helper()
	export := d.export("/tickets.json")
	want := len(regexp.MustCompile(`"state": ?"closed"`).FindAllString(export, -1))
	if got := strings.Count(export, `"ended":`); got != want || want == 0 {
		d.t.Errorf("%d of %d closed tickets have an end, want all", got, want)
	}
}
