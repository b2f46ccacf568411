// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"bytes"
	"fmt"
	"html"
	"net/http"
	"regexp"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/cluster/desk/locale"
)

// promiseChecks has the checks for each text of "What we keep". A check reads its periods from the page,
// and compares them with what the desk stores as time passes.
var promiseChecks = map[string][]func(*promise){
	"kept.chats":        {checkChats, checkMail, checkFiles},
	"kept.none":         {checkUnstoredDepartment},
	"kept.of":           {checkOtherDepartment},
	"kept.longer":       {checkChatsKeptLonger},
	"kept.optout":       {checkOptOut},
	"kept.optout.mail":  {checkOptOutTicket},
	"kept.optout.later": {checkOptOutAfterMerge},
	"kept.unanswered":   {checkUnansweredChat},
	"kept.mail.only":    {checkMail, checkFiles},
	"kept.closing":      {checkAutoClose},
	"kept.sms":          {checkSMS},
	"kept.searches":     {checkSearches},
	"kept.bans":         {checkBans},
	"kept.questions":    {checkRecordedQuestions},
	"kept.name":         {checkNameRemoved},
	"kept.name.older":   {checkOlderNames},
	"kept.rest":         {checkRemainingText},
	"kept.readers":      {checkReaders},
	"kept.shared":       {checkSharedDepartment},
	"kept.partners":     {checkPartners},
	"kept.else":         {checkIPAddress}, // and TestBrowserStoresNothingBeforeChat
	"kept.ask":          {checkExportAndErasure},

	"kept.invite": nil, // TestBrowserInvitation

	// These promise nothing.
	"kept.link":      nil,
	"kept.title":     nil,
	"kept.statement": nil,
	"kept.years":     nil,
	"kept.minutes":   nil,

	"kept.heading.text":    nil,
	"kept.heading.optout":  nil,
	"kept.heading.readers": nil,
	"kept.heading.other":   nil,
}

// promiseSettings are the desks on which the page differs.
var promiseSettings = []struct {
	name    string
	oldDesk string
	setUp   func(*promise)
	only    string // check only the texts with this prefix
}{
	{name: "defaults", setUp: func(*promise) {}},
	{name: "other periods", setUp: func(p *promise) {
		p.changeReference(func(d *desk.Department) {
			d.Retention = 30
			d.CloseAfter = 5
			d.RecordsText = true
		})
		p.set(desk.TextYearsSetting, "3")
		p.set(desk.TimeoutPrefix+"patron_resumable", "2h")
		p.must(p.store.Admin(&desk.SetSMSNumber{New: true, Sealed: []byte("sealed"), Settings: desk.SMSSettings{
			Number: promiseSMSNumber, Display: promiseSMSNumber, Gateway: desk.SMSDemo, Department: "reference", DailyCap: 1,
		}}))
	}},
	{name: "names kept longer than text", setUp: func(p *promise) {
		p.changeReference(func(d *desk.Department) { d.Retention = 500 })
		p.set(desk.TextYearsSetting, "1")
	}},
	{name: "no transcripts", setUp: func(p *promise) {
		p.changeReference(func(d *desk.Department) { d.NoStore = true })
		p.set(desk.TimeoutPrefix+"patron_resumable", "45m")
	}},
	{name: "consortium", only: "kept.partners", setUp: func(p *promise) { p.must(p.store.Consortium()) }},
	{name: "shared department", only: "kept.shared", setUp: func(p *promise) {
		p.must(p.store.Consortium())
		p.must(p.store.Admin(newOperator("eli", "east", "digital")))
		p.must(p.store.Admin(&desk.SetDepartment{Department: desk.Department{
			ID: "north", Name: "North desk", Default: true, AnsweredBy: []string{"digital"},
		}}))
	}},
	{name: "upgraded from level 6", oldDesk: "masked_ticket", only: "kept.name.older", setUp: func(*promise) {}},
}

func TestPrivacyPageMatchesTheDesk(t *testing.T) {
	shown := map[string]bool{}
	for _, settings := range promiseSettings {
		newPromise := func(t *testing.T) *promise {
			p := &promise{testDesk: newTestDesk(t, options{oldDesk: settings.oldDesk})}
			settings.setUp(p)
			p.forgetDepartments()
			p.text = html.UnescapeString(string(p.call("GET", "/privacy", "", nil).body))
			return p
		}

		page := newPromise(t)
		for key, checks := range promiseChecks {
			values := page.placeholders(key)
			if checks == nil || values == nil || !strings.HasPrefix(key, settings.only) {
				continue
			}

			shown[key] = true
			for _, check := range checks {
				t.Run(settings.name+"/"+key, func(t *testing.T) {
					p := newPromise(t)
					p.values = values
					check(p)
				})
			}
		}
	}

	for key := range locale.Get("en").Pages {
		checks, listed := promiseChecks[key]
		switch {
		case !strings.HasPrefix(key, "kept.") || strings.Contains(key, ":"):
		case !listed:
			t.Errorf("%s has no entry in promiseChecks", key)
		case checks != nil && !shown[key]:
			t.Errorf("no desk in promiseSettings shows %s", key)
		}
	}
}

const (
	oneDay = 24 * time.Hour

	promiseSMSNumber = "+12025550100"

	patronName     = "Quenby"
	patronEmail    = "reader@patron.example"
	patronCard     = "29001234567"
	patronTopic    = "tithes"
	patronQuestion = "On " + patronTopic + ": I am " + patronName + ", card " + patronCard +
		", a nurse at 4 Elm Road. Zelda sent me https://example.org/maps"
)

// promise is a desk on which one text of the privacy page is checked.
type promise struct {
	*testDesk
	text    string            // the page
	values  map[string]string // of the text's placeholders
	elapsed time.Duration     // by pass
}

// placeholders returns the values with which the page shows a text, or nil if it does not.
func (p *promise) placeholders(key string) map[string]string {
	pattern := regexp.QuoteMeta(locale.Get("en").Pages[key])
	pattern = regexp.MustCompile(`\\\{(days|period|minutes)\\\}`).ReplaceAllString(pattern, `(?P<$1>\d+ [a-z]+)`)
	pattern = regexp.MustCompile(`\\\{(\w+)\\\}`).ReplaceAllString(pattern, `(?P<$1>[\w ]+)`)
	sentence := regexp.MustCompile(pattern)
	match := sentence.FindStringSubmatch(p.text)
	if match == nil {
		return nil
	}

	values := map[string]string{}
	for i, name := range sentence.SubexpNames() {
		values[name] = match[i]
	}
	return values
}

// period parses a placeholder's value, such as "90 days".
func (p *promise) period(placeholder string) time.Duration {
	p.t.Helper()
	var n time.Duration
	var unit string
	_, err := fmt.Sscan(p.values[placeholder], &n, &unit)
	p.must(err)

	units := map[string]time.Duration{"minute": time.Minute, "day": oneDay, "year": 8766 * time.Hour}
	return n * units[strings.TrimSuffix(unit, "s")]
}

// mailPeriod returns the page's retention period for email, for texts that give none of their own.
func (p *promise) mailPeriod() time.Duration {
	p.values = p.placeholders("kept.mail.only")
	if p.values == nil {
		p.values = p.placeholders("kept.chats")
	}
	return p.period("days")
}

func (p *promise) must(err error) {
	p.t.Helper()
	if err != nil {
		p.t.Fatal(err)
	}
}

func (p *promise) do(actor desk.Actor, c desk.Command) desk.Result {
	p.t.Helper()
	result, err := p.store.Do(p.t.Context(), desk.Request{Actor: actor, Command: c})
	p.must(err)
	return result
}

func (p *promise) set(name, value string) {
	p.t.Helper()
	p.must(p.store.Admin(&desk.SetSetting{Setting: desk.Setting{Name: name, Value: value}}))
}

// finish repeats a command until its last batch.
func (p *promise) finish(c desk.Command) {
	for more := true; more; {
		more = p.do(desk.NodeActor("n0"), c).Value == desk.ResultMore
	}
}

// pass lets time pass, and runs the expiry. A repeating timer fires only once.
func (p *promise) pass(d time.Duration) {
	p.elapsed += d
	p.store.Jump(d)
	p.advance(0)
	p.finish(&desk.Expire{})
}

func (p *promise) assertStored(want bool, words ...string) {
	p.t.Helper()
	var all []byte
	p.must(p.store.Read(func(src desk.ReadTx) error {
		for _, info := range desk.Tables() {
			for _, data := range src.Scan(info.Table, desk.Range{}) {
				all = append(all, data...)
			}
		}
		return nil
	}))

	for _, word := range words {
		if got := bytes.Contains(all, []byte(word)); got != want {
			p.t.Errorf("after %v: %q is stored = %t, want %t", p.elapsed, word, got, want)
		}
	}
}

// assertKeptFor checks that the words are deleted when a period from the start of the check ends, and no sooner.
func (p *promise) assertKeptFor(period time.Duration, words ...string) {
	p.t.Helper()
	if period != p.elapsed {
		p.pass(period - p.elapsed - time.Minute)
		p.assertStored(true, words...)
		p.pass(time.Minute)
	}
	p.assertStored(false, words...)
}

func (p *promise) openChat(department string, optOut bool) uint64 {
	return p.do(desk.PatronActor("p1"), &desk.OpenChat{
		ID: "q", Department: department, Question: patronQuestion, Name: patronName, Email: patronEmail, Node: "n0", NoStore: optOut,
	}).Chat
}

func (p *promise) answerChat(account string, chat uint64) uint64 {
	p.as(account, &desk.ClaimChat{Chat: chat})
	result := p.as(account, &desk.PostChatMessage{Chat: chat, Kind: desk.TextMessage, Text: "Upstairs."})
	p.do(desk.PatronActor("p1"), &desk.LeaveChat{Chat: chat})
	p.as(account, &desk.CloseChat{Chat: chat, Tags: []string{"printing"}, SeenMessage: result.Seq})
	return chat
}

func (p *promise) endedChat(optOut bool) uint64 {
	return p.answerChat("ana", p.openChat("reference", optOut))
}

func (p *promise) receiveMail() uint64 {
	return p.do(desk.NodeActor("n0"), &desk.IngestMail{
		Group: "help", Department: "reference", DedupeKey: "1", Kind: desk.MailHuman, Auth: desk.AuthPass, Silent: true,
		From: patronEmail, FromName: patronName, Text: patronQuestion, BodyHash: desktest.FileHash("body"),
	}).Ticket
}

func (p *promise) closeTicket(ticket uint64) {
	p.as("ana", &desk.SetTicketState{Ticket: ticket, State: desk.TicketClosed, NoAnswer: true})
}

func checkChats(p *promise) {
	p.endedChat(false)
	p.assertKeptFor(p.period("days"), patronName, patronEmail, patronCard)
	p.assertKeptFor(p.period("period"), patronTopic)
}

func checkUnstoredDepartment(p *promise) {
	p.endedChat(false)
	p.assertKeptFor(p.period("minutes"), patronName, patronEmail, patronTopic)
}

func checkOtherDepartment(p *promise) {
	p.must(p.store.Connect("dora"))
	p.answerChat("dora", p.openChat("digital", false))
	p.assertKeptFor(p.period("days"), patronName)
	p.assertKeptFor(p.period("period"), patronTopic)
}

func checkChatsKeptLonger(p *promise) {
	chat := p.endedChat(false)
	ticket := p.as("ana", &desk.OpenTicket{Chat: chat}).Ticket
	p.set(desk.UrgentContactsSetting, "ana")
	p.as("ana", &desk.MarkUrgent{Chat: chat})
	p.pass(p.mailPeriod())
	p.assertStored(true, "Upstairs.", patronName)

	p.as("ana", &desk.ResolveUrgent{Chat: chat})
	p.closeTicket(ticket)
	p.assertKeptFor(2*p.mailPeriod(), patronName)
}

func checkOptOut(p *promise) {
	p.endedChat(true)
	p.assertKeptFor(p.period("minutes"), patronName, patronEmail, patronTopic)
}

func checkOptOutTicket(p *promise) {
	p.closeTicket(p.as("ana", &desk.OpenTicket{Chat: p.endedChat(true)}).Ticket)
	p.assertKeptFor(p.period("period"), patronTopic)
}

func checkOptOutAfterMerge(p *promise) {
	own := p.as("ana", &desk.OpenTicket{Chat: p.endedChat(true)}).Ticket
	other := p.as("ana", &desk.OpenTicket{Department: "reference", Text: "Maps?", Email: patronEmail}).Ticket
	p.as("ana", &desk.MergeTickets{Ticket: own, Into: other})
	p.as("ana", &desk.AddNote{Ticket: own, Text: "Globes?"})
	p.closeTicket(other)
	p.assertKeptFor(p.period("period"), "Globes?")
	p.assertStored(false, patronTopic)
}

func checkUnansweredChat(p *promise) {
	p.do(desk.PatronActor("p1"), &desk.LeaveChat{Chat: p.openChat("reference", true)})
	other := p.do(desk.PatronActor("p2"), &desk.OpenChat{ID: "q", Department: "reference", Question: "Atlases?", NoStore: true}).Chat
	p.do(desk.PatronActor("p2"), &desk.LeaveChat{Chat: other})
	p.pass(oneDay)
	p.assertStored(true, "Atlases?")

	p.as("ana", &desk.DismissChat{Chat: other, Why: "Answered in person."})
	p.pass(oneDay)
	p.assertStored(false, "Atlases?")
	p.assertKeptFor(p.period("days"), patronTopic)
}

func checkMail(p *promise) {
	ticket := p.receiveMail()
	p.pass(oneDay)
	p.closeTicket(ticket)
	p.assertKeptFor(oneDay+p.period("days"), patronName, patronEmail, patronCard)
	p.assertKeptFor(oneDay+p.period("period"), patronTopic)
}

func checkAutoClose(p *promise) {
	ticket := p.receiveMail()
	p.must(p.asNode(&desk.IngestMail{ // staff answer from the library's mailbox
		Group: "help", Department: "reference", DedupeKey: "2", Kind: desk.MailColleague, Auth: desk.AuthPass,
		From: "ask@library.example", Cc: []string{patronEmail}, Text: "Upstairs.", BodyHash: desktest.FileHash("answer"),
		Candidates: []desk.MailCandidate{{Kind: desk.ByToken, Ticket: ticket}},
	}))

	p.pass(p.period("days") - time.Minute)
	for _, want := range []desk.TicketState{desk.TicketPending, desk.TicketClosed} {
		got, err := desk.Read(p.t.Context(), p.store, desk.NodeActor("n0"), func(rd desk.Reader) (*desk.Ticket, error) {
			return rd.Ticket(ticket)
		})
		p.must(err)
		if got.State != want {
			p.t.Errorf("after %v: state = %s, want %s", p.elapsed, got.State, want)
		}
		p.pass(time.Minute)
	}
}

func checkSMS(p *promise) {
	const phone = "+12025550199"
	code := desktest.FileHash("phone")
	text := func(id, body string) uint64 {
		return p.do(desk.NodeActor("n0"), &desk.IngestSMS{Number: promiseSMSNumber, ID: id, Phone: phone, PhoneHash: code, Text: body}).Ticket
	}

	ticket := text("1", patronQuestion)
	text("2", "STOP")
	p.closeTicket(ticket)
	p.assertKeptFor(p.mailPeriod(), phone, patronCard)
	p.assertKeptFor(p.period("period"), patronTopic)
	p.assertStored(true, code)

	if ticket := text("3", "START"); ticket != 0 {
		p.closeTicket(ticket)
	}
	p.pass(p.mailPeriod())
	p.assertStored(false, code)
}

func checkSearches(p *promise) {
	p.publish(sampleFAQs()...)
	p.call("GET", "/faq?q=quenby+tithes", "", nil)
	p.services[0].commitFAQCounts(p.t.Context())
	p.assertKeptFor(p.period("days"), "quenby tithes")
}

// TestBan covers shared IP addresses, and TestBrowserBan the browser's copy of the code.
func checkBans(p *promise) {
	code := desktest.FileHash("address")
	chat := p.openChat("reference", false)
	p.as("ana", &desk.ClaimChat{Chat: chat})
	p.as("ana", &desk.BanPatron{Chat: chat, Address: true})
	p.must(p.asNode(&desk.BanNetwork{Chat: chat, Mark: code}))

	assertBanned := func(want bool) {
		got, err := desk.Get(p.t.Context(), p.store, desk.NodeActor("n0"), func(rd desk.Reader) bool {
			return rd.Banned([]string{"p1"}, "reference", p.store.Now())
		})
		if err != nil || got != want {
			p.t.Errorf("after %v: banned = %t, %v; want %t", p.elapsed, got, err, want)
		}
	}
	assertBanned(true)
	p.assertKeptFor(24*time.Hour, code)
	assertBanned(false)
}

func checkFiles(p *promise) {
	hash := desktest.FileHash("passport")
	chat := p.openChat("reference", false)
	p.do(desk.PatronActor("p1"), &desk.PostFile{
		Chat: chat, ID: "f", File: desktest.FileID("p1", "passport"), Hash: hash, Name: "passport.png", Size: 5,
	})
	p.answerChat("ana", chat)

	period := p.mailPeriod()
	if values := p.placeholders("kept.none"); values != nil {
		p.values = values
		period = p.period("minutes")
	}
	p.assertKeptFor(period, patronName, "passport.png")
}

func checkRecordedQuestions(p *promise) {
	p.as("ana", &desk.RecordQuestion{Department: "reference", Channel: desk.ChannelDesk, Text: patronTopic})
	p.must(p.store.Admin(&desk.Erase{Person: desk.Person{Email: patronEmail}}))
	p.finish(&desk.ContinueErasure{})
	p.assertKeptFor(p.period("days"), patronTopic)
}

func checkNameRemoved(p *promise) {
	p.endedChat(false)
	p.closeTicket(p.receiveMail())
	p.assertKeptFor(p.mailPeriod(), patronName)
}

func checkOlderNames(p *promise) {
	p.pass(p.mailPeriod())
	p.assertStored(false, patronEmail)
	p.assertStored(true, patronName)
}

func checkRemainingText(p *promise) {
	p.closeTicket(p.receiveMail())
	p.assertKeptFor(p.mailPeriod(), patronEmail)
	p.assertKeptFor(p.period("period"), "Zelda", "4 Elm Road", "https://example.org/maps", "a nurse")
}

// accessCheck returns a function that asserts whether an account can read a chat and a ticket.
func (p *promise) accessCheck(chat, ticket uint64) func(account string, wantChat, wantTicket bool) {
	return func(account string, wantChat, wantTicket bool) {
		p.must(p.store.View(p.t.Context(), desk.StaffActor(account, ""), func(rd desk.Reader) error {
			_, errChat := rd.Chat(chat)
			_, errTicket := rd.Ticket(ticket)
			if (errChat == nil) != wantChat || (errTicket == nil) != wantTicket {
				p.t.Errorf("%s reads the chat: %v, the ticket: %v; want access %t, %t", account, errChat, errTicket, wantChat, wantTicket)
			}
			return nil
		}))
	}
}

func checkReaders(p *promise) {
	admin := newOperator("root", "digital")
	admin.Staff.Role = desk.RoleAdmin
	p.must(p.store.Admin(admin))

	assertReads := p.accessCheck(p.endedChat(false), p.receiveMail())
	assertReads("ben", true, true)
	assertReads("root", true, true)
}

func checkSharedDepartment(p *promise) {
	if got := p.values["libraries"]; got != "East Library" {
		p.t.Errorf("got libraries %q, want East Library", got)
	}

	p.must(p.store.Connect("nils"))
	ticket := p.as("nils", &desk.OpenTicket{Department: "north", Text: "Maps?"}).Ticket
	assertReads := p.accessCheck(p.openChat("north", false), ticket)
	assertReads("eli", true, true)
	assertReads("eve", false, false)
}

func checkPartners(p *promise) {
	if got := p.values["libraries"]; got != "South Library" {
		p.t.Errorf("got partners %q, want South Library", got)
	}

	p.must(p.store.Connect("sam"))
	chat := p.openChat("north", false)
	ticket := p.as("nils", &desk.OpenTicket{Department: "north", Text: "Maps?"}).Ticket
	assertReads := p.accessCheck(chat, ticket)

	p.advance(time.Minute)
	p.as("sam", &desk.ClaimChat{Chat: chat})
	assertReads("sam", true, false)
	assertReads("sue", false, false)

	p.as("nils", &desk.AssignTicket{Ticket: ticket, Department: "south"})
	assertReads("sue", false, true)
	assertReads("eve", false, false)
}

func checkIPAddress(p *promise) {
	p.open("Atlases?")
	form := obj{"id": "question-0123456789", "department": "reference", "question": patronTopic, "email": patronEmail}
	if a := p.call("POST", "/api/v1/questions", "", form); a.status != http.StatusCreated {
		p.t.Fatalf("form: got %d %s, want 201", a.status, a.body)
	}

	p.assertStored(true, "Atlases?", patronTopic)
	p.assertStored(false, "127.0.0.1")
}

func checkExportAndErasure(p *promise) {
	p.endedChat(false)
	p.receiveMail()
	p.must(p.store.View(p.t.Context(), desk.NodeActor("n0"), func(rd desk.Reader) error {
		chats, tickets, err := rd.NumbersByEmail(patronEmail)
		if len(chats) != 1 || len(tickets) != 1 {
			p.t.Errorf("an export finds chats %v and tickets %v, want one of each", chats, tickets)
		}
		return err
	}))

	p.must(p.store.Admin(&desk.Erase{Person: desk.Person{Email: patronEmail}}))
	p.finish(&desk.ContinueErasure{})
	p.assertStored(false, patronName, patronEmail, patronTopic)
}
