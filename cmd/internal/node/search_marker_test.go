// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"errors"
	"fmt"
	"html"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/node/adminapi"
)

// TestSearchFindsWhatPagesShow puts a marker into every field of some chats and tickets, and then
// merges, splits and moves them. After each step, every user must find exactly the markers that
// their pages show. Add new fields to retention_patron_test.go.
func TestSearchFindsWhatPagesShow(t *testing.T) {
	testenv.SkipIfShort(t)
	d := newAgingDesk(t)
	d.setUpLibrary()
	d.connectTwilio()
	d.connect("ana")
	d.admin("department add", desk.Department{ID: "archives", Name: "Archives"})
	d.as("admin", &desk.SetSetting{Setting: desk.Setting{Name: desk.StaffStatsSetting, Value: desk.SettingOn}})

	lead := d.newSearchUser("lena", desk.RoleLead, department)
	operator := d.newSearchUser("otto", desk.RoleOperator, department)
	archivist := d.newSearchUser("arne", desk.RoleLead, "archives")
	check := func(step string) {
		t.Helper()
		for _, u := range []*searchUser{lead, operator, archivist} {
			if err := testenv.Poll(u.compareSearchWithPages); err != nil { // files are indexed in the background
				t.Errorf("%s, as %s:\n%v", step, u.account, err)
			}
		}
	}

	chatter := d.newPatron(retained)
	chatter.openChat()
	chatter.answerChat()
	chatter.ticket = d.as("ana", &desk.OpenTicket{Chat: chatter.chat, Close: true, Force: true, Tags: []string{chatter.word("chat tag")}}).Ticket
	chatter.inChat("rating", map[string]any{"score": 2, "comment": chatter.word("rating comment")})

	mailer := d.newPatron(retained)
	mailer.sendEmail()
	mailer.answerTicket()
	mailer.forwardEverything()
	d.indexesFiles = true
	d.advance(5 * time.Minute) // past the undo period
	d.waitForDelivery()
	mailer.receiveForwardReplies()
	mailer.sendEmail()
	d.as("ana", &desk.TagTicket{Ticket: mailer.ticket, Tags: []string{mailer.word("ticket tag")}})

	asker := d.newPatron(retained)
	asker.askByForm()
	d.newPatron(retained).sendText("+12025550143")

	check("at first")
	lead.assertShown(true, "rating comment", "chat field", "page URL", "ticket field", "Cc", "forward subject", "note attachment", "trimmed text")
	operator.assertShown(false, "rating comment", "draft")
	archivist.assertShown(false, "given name")

	d.as("admin", &desk.MergeTickets{Ticket: mailer.ticket, Into: chatter.ticket})
	d.as("admin", &desk.MergeTickets{Ticket: chatter.ticket, Into: asker.ticket})
	check("after merging")

	entries := recordsOf[desk.TicketEntry](d)
	last := entries[slices.IndexFunc(entries, func(e *desk.TicketEntry) bool { return e.MessageID == mailer.messageID })]
	d.as("admin", &desk.SplitTicket{Ticket: last.Ticket, Entry: last.N})
	check("after splitting")

	d.as("admin", &desk.AssignTicket{Ticket: asker.ticket, Department: "archives"})
	check("after moving")
	archivist.assertShown(true, "chat note", "forward subject", "note attachment")
	operator.assertShown(false, "forward subject")

	d.as("admin", &desk.UnmergeTicket{Ticket: mailer.ticket})
	check("after unmerging")
	operator.assertShown(true, "forward subject")
}

// searchUser is a signed-in staff member who has no drafts.
type searchUser struct {
	desk    *agingDesk
	account string
	cookies []*http.Cookie
	shown   map[string]bool // origins of the markers on their pages at the last comparison
}

func (d *agingDesk) newSearchUser(account string, role desk.Role, department string) *searchUser {
	d.t.Helper()
	d.as("admin", &desk.SetStaff{Staff: desk.Staff{
		Account: account, Name: account, PublicName: account, Role: role, Departments: []string{department},
	}})
	d.admin("staff password", adminapi.PasswordArgs{Account: account, Password: adminPassword})

	u := &searchUser{desk: d, account: account}
	u.page("/sign-in", url.Values{"username": {account}, "password": {adminPassword}})
	return u
}

// page is like staffPage, in the user's session.
func (u *searchUser) page(path string, form url.Values) string {
	u.desk.t.Helper()
	browser := *u.desk
	browser.cookies = u.cookies
	body := browser.staffPage(path, form)
	u.cookies = browser.cookies
	return body
}

// pages returns the pages of all chats and tickets that the user may read, in lower case, by path.
func (u *searchUser) pages() map[string]string {
	d := u.desk
	pages := map[string]string{}
	d.must(d.node.ReplicatedStore().View(d.t.Context(), desk.StaffActor(u.account, ""), func(r desk.Reader) error {
		for _, chat := range r.Chats(desk.ChatFilter{State: desk.Closed}) {
			pages[fmt.Sprint("/chats/", chat.Number)] = ""
		}
		for _, ticket := range r.Tickets(desk.TicketFilter{}) {
			for _, part := range r.ThreadTickets(ticket) { // a merged subject is not shown, but must be found
				pages[fmt.Sprint("/tickets/", ticket.Number)] += part.Subject
			}
		}
		return nil
	}))

	for path := range pages {
		body := u.page(path, nil)
		for _, link := range forwardReplyLink.FindAllStringSubmatch(body, -1) { // it lists the forward's Cc
			body += u.page(html.UnescapeString(link[1]), nil)
		}
		pages[path] = strings.ToLower(pages[path] + body)
	}
	return pages
}

var (
	forwardReplyLink = regexp.MustCompile(`href="(/tickets/\d+\?side=\d+)`)
	hitLink          = regexp.MustCompile(`<a href="(/(?:chats|tickets)/\d+)"`)
)

func (u *searchUser) compareSearchWithPages() (err error) {
	pages := u.pages()
	u.shown = map[string]bool{}
	for i, m := range u.desk.markers {
		word := u.desk.visibleMarker(i)
		var want []string
		for path, body := range pages {
			if strings.Contains(body, word) {
				want = append(want, path)
				u.shown[m.origin] = true
			}
		}

		if m.origin == ": trimmed text" { // it is shown, but must not be indexed
			want = nil
		}

		// The quotes prevent spelling correction, which would find the other markers.
		_, results, _ := strings.Cut(u.page("/search?q=%22"+m.word+"%22", nil), `id="results"`)
		var got []string
		for _, link := range hitLink.FindAllStringSubmatch(results, -1) {
			got = append(got, link[1])
		}

		// A page also lists the patron's other tickets, so not every page with the marker is a hit.
		unexpected := slices.ContainsFunc(got, func(path string) bool { return !slices.Contains(want, path) })
		if unexpected || (len(got) == 0 && len(want) > 0) {
			err = errors.Join(err, fmt.Errorf("%s%s: got %q, want %q", m.word, m.origin, got, want))
		}
	}
	return err
}

// visibleMarker returns the word of marker i or, if that is the content of a file, of the file's name.
func (d *agingDesk) visibleMarker(i int) string {
	m := d.markers[i]
	for _, neighbour := range d.markers[max(i-1, 0):min(i+2, len(d.markers))] {
		if strings.HasSuffix(m.origin, "attachment") && neighbour.origin == m.origin+" name" {
			return neighbour.word
		}
	}
	return m.word
}

func (u *searchUser) assertShown(want bool, fields ...string) {
	u.desk.t.Helper()
	for _, field := range fields {
		if got := u.shown[": "+field]; got != want {
			u.desk.t.Errorf("%s sees the %s: got %v, want %v", u.account, field, got, want)
		}
	}
}

func TestSearchResultsAndLinks(t *testing.T) {
	testenv.SkipIfShort(t)
	d := newAgingDesk(t)
	d.setUpLibrary()
	d.connectTwilio()
	d.connect("ana")
	tags := regexp.MustCompile(`<[^>]*>`)
	assertText := func(path string, texts ...string) {
		t.Helper()
		for _, want := range texts {
			d.waitForText(want, func() string { return tags.ReplaceAllString(d.staffPage(path, nil), "") })
		}
	}
	assertLacks := func(path, text string) {
		t.Helper()
		if strings.Contains(d.staffPage(path, nil), text) {
			t.Errorf("%s: got a page with %q, want one without", path, text)
		}
	}
	link := func(path, label string) string {
		t.Helper()
		found := regexp.MustCompile(`href="([^"]*)">` + label).FindStringSubmatch(d.staffPage(path, nil))
		if found == nil {
			t.Fatalf("%s: got no link, want %q", path, label)
		}
		return html.UnescapeString(found[1])
	}

	assertLacks("/search", `name="in"`)
	ticket := d.as("ana", &desk.OpenTicket{Department: department, Email: "ida@patron.test", Subject: "Old maps", Text: "Where?"}).Ticket
	d.as("ana", &desk.ReplyTicket{Ticket: ticket, Text: "In the **basement**.", Formatted: true})
	assertText("/search?q=basement", fmt.Sprint("Ticket #", ticket), "Old maps", "Phone or desk", "na: In the basement.")
	assertText("/search?q=basement&in=chats", "Try another tab")
	assertText("/search?q=basement+tag:mpas", "“tag:mpas” matches no chat or ticket")
	assertLacks("/search?q=basement+tag:mpas", "another tab")

	first := d.textLibrary("+12025550143", "Do you lend globes?", "")
	d.textLibrary("+12025550143", "Are there lockers?", "")
	second := d.as("ana", &desk.SplitTicket{Ticket: first, Entry: 2}).Ticket
	d.as("ana", &desk.SetTicketState{Ticket: first, State: desk.TicketClosed, NoAnswer: true})
	assertText(fmt.Sprint("/tickets/", second), "Do you lend globes?")
	assertText(link(fmt.Sprint("/tickets/", second), "All tickets from this number"), "of 2 results", "SMS")

	p := d.newPatron(retained)
	p.openChat()
	p.answerChat()
	p.closeChat()
	p.inChat("rating", map[string]any{"score": 2, "comment": "Too slow"})
	transcript := fmt.Sprint("/chats/", p.chat)
	assertText("/search?q=rating:2", "No results", "per-person statistics.")
	assertLacks(transcript, "2/5")
	assertLacks("/search", "2/5")
	assertLacks("/figures", "All rated chats")

	d.as("admin", &desk.SetSetting{Setting: desk.Setting{Name: desk.StaffStatsSetting, Value: desk.SettingOn}})
	assertText(transcript, "2/5. “Too slow”")
	assertText(link("/figures?staff=ana&department="+department, "Chats rated 1 or 2"), "Rated 2/5: Too slow")
}
