// SPDX-License-Identifier: Apache-2.0

package console

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/datadriven"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/gateway/stafftext"
)

// TestTalks runs the conversations of testdata/talks. A talk is who types what where, one doing a line:
//
//	sally: queue                        at the desk's bot
//	sally@1: Good morning!              at chat 1's address; sally@t3 at ticket 3's
//	sally@1 (late 5m): Good morning!    with a delay stamp; also (key K), (got N), (got all), (reply), (pasted), (id X), (typing),
//	                                    (ring 1) in reply to the ring of chat 1,
//	                                    (buttons) on a page, (line 2) at a fixed line's address, (line 2, unseen) before its chat was known
//	sally@1 (device phone): !ok         from another device of the same session; (resend R) marks the copies of a message
//	sally@1 (corrects X): Good day!     in place of the message with (id X); also (retracts X)
//	Mia asks reference: How …?          a patron; "Mia is on URL" and "Mia has ADDRESS" before it say more
//	Mia says 1: Thanks!   Mia leaves 1   Mia goes   Mia is back   Mia is here in 1
//	Mia leaves her address in 1: ADDRESS   Mia rates 1 with 4   Mia receives 1   Mia sees 1
//	urgent contacts lena   wait 20s   ben connects   ben disconnects   ben goes away   no quorum   quorum
//	tag of reference renamed: OLD=NEW
//	the call in 1 reaches lena          in her client; "reaches lena by mail" or "reaches the matrix" by other ways
//	sally@1 offers   sally@1 form close   sally@1 fills close tags=a,b force=1
//	sally@1 intro    sally roster 1   sally merges 4 into 3
//	sally uploads form.pdf              then {sally/form.pdf} stands for its address
//	mail 3 from ADDRESS: text           a patron's mail to ticket 3; "held mail" from somebody new; "mail of 3 goes|fails"
//
// A "desk full" has custom fields, a saved reply, FAQs and a search, too. A "desk level=N" is held at an
// earlier feature level.
//
// The output follows each line: "reads" is the response, "is told" an event, "gets" a chat message, "is
// rung" a ring. go test -rewrite writes the files.
func TestTalks(t *testing.T) {
	datadriven.Walk(t, "testdata/talks", func(t *testing.T, path string) {
		w := newScriptRunner(t)
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			switch d.Cmd {
			case "desk":
				level := uint64(desk.Level)
				d.MaybeScanArgs(t, "level", &level)
				w = newScriptRunnerAt(t, level)
				if d.HasArg("full") {
					w.addFixtures()
				}
				return ""
			case "talk":
				w.t, w.s.t = t, t
				var out strings.Builder
				w.out = &out
				for line := range strings.Lines(d.Input) {
					w.runLine(strings.TrimSpace(line))
				}
				return out.String()
			}

			d.Fatalf(t, "unknown directive %q", d.Cmd)
			return ""
		})
	})
}

// scriptRunner executes a conversation script from testdata/talks against a desk.
type scriptRunner struct {
	t     *testing.T
	s     *deskStore
	c     *Console
	out   *strings.Builder
	seq   uint64
	n     int
	about map[string]*desk.OpenChat // what is known of patrons before they ask
	last  Response                  // to the latest typed message
}

func newScriptRunner(t *testing.T) *scriptRunner { return newScriptRunnerAt(t, desk.Level) }

func newScriptRunnerAt(t *testing.T, level uint64) *scriptRunner {
	s := newDeskStoreAt(t, level)
	s.populate()
	w := &scriptRunner{t: t, s: s, about: map[string]*desk.OpenChat{}}
	w.c = New(s, s.Now, w.options())
	if all := s.events(0); len(all) > 0 {
		w.seq = all[len(all)-1].Seq
	}
	return w
}

func (sr *scriptRunner) options() Options {
	return Options{
		Address:       func(chat uint64) string { return fmt.Sprintf("c%d@chat.desk.example", chat) },
		SlotAddress:   func(line uint64) string { return fmt.Sprintf("line%d@chat.desk.example", line) },
		TicketAddress: func(ticket uint64) string { return fmt.Sprintf("t%d@chat.desk.example", ticket) },
		StaffURL:      func() string { return "https://staff.desk.example" },
		Files:         fakeFiles{},
		Codes:         fakeCodes{sr.s},
	}
}

// fakeSearcher answers every search with one chat and one ticket.
type fakeSearcher struct{ hits []desk.SearchHit }

func (f fakeSearcher) Search(_ context.Context, _ desk.Actor, query string, _ desk.SearchOptions) (desk.SearchResults, error) {
	switch {
	case strings.Contains(query, "nothing"):
		return desk.SearchResults{}, nil
	case query == "renew":
		faqs := []desk.FAQHit{faqHit("renew", "How do I renew a book?"), faqHit("fees", "What are late fees?")}
		return desk.SearchResults{Hits: f.hits, FAQs: faqs}, nil
	case query == "renwe":
		return desk.SearchResults{
			Hits:    f.hits[:1],
			FAQs:    []desk.FAQHit{faqHit("renew", "How do I renew a book?")},
			Remarks: []string{"This is for “renew”."},
		}, nil
	}
	return desk.SearchResults{Hits: f.hits}, nil
}

func (fakeSearcher) Progress() string { return "" }

func faqHit(slug, question string) desk.FAQHit {
	return desk.FAQHit{Slug: slug, Question: desk.Excerpt{Text: question}, Likely: true}
}

// fakeFAQs maps queries to their FAQ results.
type fakeFAQs map[string][]desk.FAQHit

func (q fakeFAQs) SearchFAQs(_ context.Context, text, _ string, _ []string, _ int) ([]desk.FAQHit, error) {
	return q[text], nil
}

func (fakeFAQs) Building() bool { return false }

func (fakeFAQs) StaffFAQs(context.Context, desk.Actor, uint64, string) ([]desk.FAQHit, error) {
	return nil, nil
}

// fakeAnswers suggests the same answers for every question that doesn't contain "nothing". At the bot, the
// question must also be about renewing.
type fakeAnswers []desk.SuggestedAnswer

func (a fakeAnswers) Suggest(_ context.Context, _ desk.Actor, number uint64, question string) ([]desk.SuggestedAnswer, error) {
	if strings.Contains(question, "nothing") || (number == 0 && !strings.Contains(question, "renew")) {
		return nil, nil
	}
	if number > 99 {
		return nil, &desk.Error{Code: desk.NotFound, Field: "chat"}
	}
	return slices.Clone(a), nil
}

func (fakeAnswers) SuggestFAQs(context.Context, desk.Actor, uint64) ([]desk.SuggestedAnswer, error) {
	return nil, nil
}

// fakeDirectory is a patron directory that matches last names.
type fakeDirectory []desk.Patron

func (r fakeDirectory) LookUp(_ context.Context, _ desk.Actor, text string) (found []desk.Patron, total int, err error) {
	switch text {
	case "x":
		return nil, 0, &desk.Error{Code: desk.Invalid, Field: "name"}
	case "everybody":
		return nil, 0, &desk.Error{Code: desk.Busy, Field: "lookups"}
	case "broken":
		return nil, 0, errors.New("the file is damaged")
	}

	for _, p := range r {
		if strings.Contains(strings.ToLower(p.FullName()+p.ID), strings.ToLower(text)) {
			found = append(found, p)
		}
	}

	if text == "smith" {
		return found, 1234, nil
	}
	return found, len(found), nil
}

// addFixtures adds the records that the scripts' commands need.
func (sr *scriptRunner) addFixtures() {
	withFields(sr.s)
	for _, savedReply := range []desk.SavedReply{
		{Name: "greeting", Text: "Good morning{name|}, this is {me}."},
		{Name: "hours", Text: "We are open until {until}."},
		{Name: "hold", Text: "One moment, please."},
	} {
		sr.s.admin(&desk.SetSavedReply{SavedReply: savedReply})
	}

	for _, q := range []desk.FAQ{
		{Slug: "renew", Question: "How do I renew a book?", Answer: "Sign in to **My account** and choose [Renew](https://library.example/renew).", Also: []string{"extend my loan"}, State: desk.FAQPublished},
		{
			Slug:     "fees",
			Question: "What are late fees?",
			Answer:   "* 20 cents a day\n* `5 euros` at most, also to *renew*",
			State:    desk.FAQPublished,
		},
		{Slug: "secret", Question: "How do I renew the renewals?", Answer: "A draft.", State: desk.FAQDraft},
	} {
		sr.s.admin(&desk.SetFAQ{FAQ: q})
	}

	o := sr.options()
	o.FAQLink = func(slug string) string { return "https://desk.example/faq/" + slug }
	o.Find = fakeSearcher{[]desk.SearchHit{
		{
			Number: 1,
			At:     sr.s.Now().Add(-time.Hour),
			Name:   "Mia – Reference",
			Text:   desk.Excerpt{Text: "how do I renew a book?"},
		},
		{
			Ticket: true,
			Number: 2,
			At:     sr.s.Now().Add(-48 * time.Hour),
			Name:   "Mia – Reference",
			Text:   desk.Excerpt{Text: "old maps"},
		},
	}}

	renew := faqHit("renew", "How do I renew a book?")
	fees := faqHit("fees", "What are late fees?")
	o.FAQs = fakeFAQs{"renew": {renew, fees}, "fees": {fees}, "late fees": {fees}}
	o.Answers = fakeAnswers{
		{Kind: desk.SuggestedFAQ, Title: "How do I renew a book?", Text: "Sign in to **My account**.", Slug: "renew"},
		{
			Kind:   desk.SuggestedPastAnswer,
			Title:  "Can I renew\nan atlas?",
			Text:   "An atlas renews by itself.",
			Number: 7,
			By:     "sally",
			At:     sr.s.Now().Add(-72 * time.Hour),
		},
		{Kind: desk.SuggestedSavedReply, Title: "greeting", Text: "Good morning{name|}, this is {me}."},
	}

	o.Directory = fakeDirectory{
		{Last: "Okafor", First: "Mia", Email: "mia@example.org", Phone: "01 234", ID: "S-0042", Group: "student"},
		{Last: "Okafor", First: "Noor", Phone: "01 235"},
		{Last: "Smith", First: "<b>\u202eAnn\n2  Bob", Email: "ann@example.org", ID: "77"},
	}

	sr.c = New(sr.s, sr.s.Now, o)
	sr.skipEvents()
}

// skipEvents discards the events so far.
func (sr *scriptRunner) skipEvents() {
	if all := sr.s.events(sr.seq); len(all) > 0 {
		sr.seq = all[len(all)-1].Seq
	}
}

var (
	typedLine  = regexp.MustCompile(`^([a-z]+)(?:@(t?\d+))?(?: \(([^)]*)\))?: (.*)$`)
	askedLine  = regexp.MustCompile(`^([a-z]+)(?:@(t?\d+))? (offers|form|fills|intro|roster)(?: (.*))?$`)
	patronLine = regexp.MustCompile(`^([A-Z][a-z]*) (asks|says|leaves her address in|leaves|goes|has|is back|is here in|rates|receives|sees)(?: ([^:]*?))?(?: with (\d))?(?:: (.*))?$`)
	pageLine   = regexp.MustCompile(`^([A-Z][a-z]*) is on (\S+)$`)
	mailLine   = regexp.MustCompile(`^(mail|held mail) (\d+) from (\S+): (.*)$`)
	mergeLine  = regexp.MustCompile(`^([a-z]+) merges (\d+) into (\d+)$`)
	wentLine   = regexp.MustCompile(`^mail of (\d+) (goes|fails|is deferred twice)$`)
	staffLine  = regexp.MustCompile(`^([a-z]+) (connects|disconnects|goes away)$`)
	callLine   = regexp.MustCompile(`^the call in (\d+) reaches (?:the ([a-z]+)|([a-z]+)( by mail)?)$`)
)

func (sr *scriptRunner) runLine(line string) {
	if line == "" || strings.HasPrefix(line, "#") {
		fmt.Fprintln(sr.out, line)
		return
	}

	fmt.Fprintln(sr.out, line)
	if d, ok := strings.CutPrefix(line, "wait "); ok {
		span, err := time.ParseDuration(d)
		if err != nil {
			sr.t.Fatal(err)
		}
		sr.s.advance(span)
	} else if m := staffLine.FindStringSubmatch(line); m != nil {
		map[string]func(string){
			"connects": sr.s.connect, "disconnects": sr.s.disconnect,
			"goes away": func(a string) { sr.s.show(a, desk.ShowDND) },
		}[m[2]](m[1])
	} else if m := callLine.FindStringSubmatch(line); m != nil {
		chat := parsePlace(m[1]).Chat
		reach := desk.HelpRecipient{Staff: m[3], By: m[2]}
		if m[4] != "" {
			reach.By = "mail"
		}

		if reach.By == "" {
			sr.s.mustDo(staff(m[3]), &desk.RingReceived{Chat: chat, Session: sr.s.session(m[3])})
		} else {
			sr.s.mustDo(desk.NodeActor("n0"), &desk.ReportHelpCall{Chat: chat, Recipient: reach})
		}
	} else if m := mergeLine.FindStringSubmatch(line); m != nil {
		sr.s.mustDo(staff(m[1]), &desk.MergeTickets{Ticket: parsePlace(m[2]).Chat, Into: parsePlace(m[3]).Chat})
	} else if line == "no quorum" {
		sr.s.Refuse(&desk.Error{Code: desk.NoQuorum})
	} else if line == "quorum" {
		sr.s.Refuse(nil)
	} else if m := uploadLine.FindStringSubmatch(line); m != nil {
		sr.s.mustDo(staff(m[1]), &desk.AddFile{
			File: uploadID(m[1], m[2]),
			Hash: desktest.FileHash(m[2]),
			Name: m[2],
			Type: "application/pdf",
			Size: uint64(1000 * len(m[2])),
		})
	} else if rename, ok := strings.CutPrefix(line, "tag of reference renamed: "); ok {
		was, now, _ := strings.Cut(rename, "=")
		sr.s.admin(&desk.RenameTag{Department: "reference", Was: was, Now: now})
	} else if contacts, ok := strings.CutPrefix(line, "urgent contacts "); ok {
		sr.s.admin(&desk.SetSetting{Setting: desk.Setting{Name: desk.UrgentContactsSetting, Value: contacts}})
	} else if m := mailLine.FindStringSubmatch(line); m != nil {
		sr.receiveMail(m[1], parsePlace(m[2]).Chat, m[3], m[4])
	} else if m := wentLine.FindStringSubmatch(line); m != nil {
		sr.deliverMail(parsePlace(m[1]).Chat, m[2])
	} else if m := typedLine.FindStringSubmatch(line); m != nil {
		sr.typeMessage(m[1], parsePlace(m[2]), m[3], expandUploads(strings.NewReplacer(`\n`, "\n", `\u2028`, "\u2028").Replace(m[4])))
	} else if m := askedLine.FindStringSubmatch(line); m != nil {
		sr.runRequest(m[1], parsePlace(m[2]), m[3], m[4])
	} else if m := pageLine.FindStringSubmatch(line); m != nil {
		sr.about[m[1]] = &desk.OpenChat{PageURL: m[2], PageTitle: "Renewing"}
	} else if m := patronLine.FindStringSubmatch(line); m != nil {
		sr.runPatronAction(m[1], m[2], m[3], m[4]+m[5])
	} else {
		sr.t.Fatalf("no such doing: %q", line)
	}

	sr.printEvents()
}

func parsePlace(n string) Conversation {
	digits, ticket := strings.CutPrefix(n, "t")
	number, _ := strconv.ParseUint(digits, 10, 64)
	if ticket {
		return Conversation{Ticket: number}
	}
	return Conversation{Chat: number}
}

// receiveMail adds an incoming email to a ticket.
func (sr *scriptRunner) receiveMail(how string, ticket uint64, from, text string) {
	sr.n++
	x := &desk.IngestMail{
		Group:      "help",
		Mailbox:    "INBOX",
		Department: "reference",
		From:       from,
		Subject:    "Re",
		Text:       text,
		Kind:       desk.MailHuman,
		Auth:       desk.AuthPass,
		BodyHash:   fmt.Sprintf("%064d", sr.n),
		Blob:       fmt.Sprintf("%064d", sr.n),
		DedupeKey:  fmt.Sprintf("%064d", sr.n),
		Candidates: []desk.MailCandidate{{Kind: desk.ByToken, Ticket: ticket}},
	}

	sr.s.mustDo(desk.NodeActor("n0"), x)
}

// deliverMail simulates the mail bridge sending a ticket's queued emails.
func (sr *scriptRunner) deliverMail(ticket uint64, how string) {
	var wanted []*desk.TicketEntry
	node := desk.NodeActor("n0")
	sr.s.read(node, func(r desk.Reader) error {
		wanted = r.MailsToCompose(10)
		return nil
	})

	for _, e := range wanted {
		if e.Ticket != ticket {
			continue
		}

		id := fmt.Sprintf("<t%d.%d.mac@library.example>", e.Ticket, e.N)
		m := sr.s.mustDo(node, &desk.ComposeMail{
			Ticket:    e.Ticket,
			Entry:     e.N,
			MessageID: id,
			From:      "bounce@library.example",
			Body:      []byte("Message-ID: " + id + "\r\n\r\nx\r\n"),
		}).Mail

		if how == "is deferred twice" {
			for range 2 {
				sr.s.mustDo(node, &desk.ClaimMail{ID: m})
				sr.s.mustDo(node, &desk.MailDeferred{ID: m, At: sr.s.Now(), Why: "greylisted"})
				sr.printEvents()
			}
			continue
		}

		sr.s.mustDo(node, &desk.ClaimMail{ID: m})
		if how == "fails" {
			sr.s.mustDo(node, &desk.MailFailed{ID: m, Why: "no such user", Hard: true})
			continue
		}

		sr.s.mustDo(node, &desk.MailDataSent{ID: m})
		sr.s.mustDo(node, &desk.MailSent{ID: m, QueueID: "q"})
	}
}

// input builds an Input from a script line's bracketed options.
func (sr *scriptRunner) input(account string, at Conversation, options string) Input {
	sr.n++
	in := Input{
		Actor: staff(account), Conversation: at, ID: fmt.Sprintf("m%d", sr.n),
		Key: desk.IdempotencyKey{Kind: desk.KeyStanza, Principal: "sm-" + account, ID: desk.StanzaID(uint32(1000 + sr.n))},
	}

	for o := range strings.SplitSeq(options, ", ") {
		name, value, _ := strings.Cut(o, " ")
		switch name {
		case "":
		case "typing":
			in.Typing = func(uint64) bool { return true }
		case "reply":
			in.Reply = true
		case "ring":
			in.Reply = true
			in.ReplyTo.Ring, _ = strconv.ParseUint(value, 10, 64)
		case "pasted":
			in.Pasted = true
		case "buttons", "corrects", "retracts": // see typed
		case "line":
			in.Slot, _ = strconv.ParseUint(value, 10, 64)
		case "unseen":
			in.Saw = func(desk.SlotUse) bool { return false }
		case "key":
			in.Key.ID = value
		case "id":
			in.ID = value
		case "resend":
			in.Resend = value
		case "device":
			in.Device = value
		case "got":
			n, err := strconv.ParseUint(value, 10, 64)
			if err != nil { // "got all"
				n = sr.seq
			}
			in.Got = func(uint64) uint64 { return n }
		case "late":
			d, err := time.ParseDuration(value)
			if err != nil {
				sr.t.Fatal(err)
			}
			in.Delayed = sr.s.Now().Add(-d)
		default:
			sr.t.Fatalf("unknown option %q", o)
		}
	}

	return in
}

func (sr *scriptRunner) typeMessage(account string, at Conversation, options, body string) {
	in := sr.input(account, at, options)
	in.Body = body
	done := len(sr.s.done)
	handle := sr.c.Handle

	for o := range strings.SplitSeq(options, ", ") {
		switch name, id, _ := strings.Cut(o, " "); name {
		case "buttons":
			handle = sr.c.ForWeb().Handle
		case "corrects":
			handle = func(ctx context.Context, in Input) (Response, error) { return sr.c.Correct(ctx, in, id) }
		case "retracts":
			handle = func(ctx context.Context, in Input) (Response, error) { return sr.c.Retract(ctx, in, id) }
		}
	}

	response, err := handle(context.Background(), in)
	sr.last = response
	if options == "buttons" {
		response = onPage(response)
	}

	sr.printAnswer(account, response, err)
	sr.assertOneKeyedCommand(done)
}

// onPage renders an answer as the web UI would, with its buttons in square brackets.
func onPage(a Response) Response {
	text := a.ForWeb()
	for _, s := range a.Buttons() {
		text += fmt.Sprintf(" [%s: %s]", s.Label, s.Command)
	}

	a.Text = text
	a.Unsent = ""
	a.Choices = nil
	a.Next = nil
	return a
}

// assertOneKeyedCommand checks that a call made at most one command with the stanza's key.
func (sr *scriptRunner) assertOneKeyedCommand(before int) {
	var keyed []string
	for _, r := range sr.s.done[before:] {
		if r.Key.Kind == desk.KeyStanza {
			keyed = append(keyed, desk.CommandName(r.Command))
		}
	}

	if len(keyed) > 1 && keyed[0] != "HoldText" { // a repeat may be asked after as both, see hold
		sr.t.Errorf("one call made the keyed commands %v", keyed)
	}
}

func (sr *scriptRunner) printAnswer(account string, a Response, err error) {
	switch {
	case err != nil:
		fmt.Fprintf(sr.out, "  nothing is decided: %v\n", err)
	case a.Open != 0:
		fmt.Fprintf(sr.out, "  %s reads: %s\n  (ticket %d opens)\n", account, a.ForXMPP(), a.Open)
	case a.Text != "":
		fmt.Fprintf(sr.out, "  %s reads: %s\n", account, strings.ReplaceAll(a.ForXMPP(), "\n", "\n    | "))
	case !a.Posted:
		fmt.Fprintf(sr.out, "  %s reads nothing\n", account)
	}
	if a.Held {
		fmt.Fprintln(sr.out, "  (held)")
	}
}

func (sr *scriptRunner) runRequest(account string, at Conversation, verb, rest string) {
	ctx := context.Background()
	switch verb {
	case "offers":
		for _, i := range sr.c.Commands(ctx, staff(account), at) {
			fmt.Fprintf(sr.out, "  %s: %s\n", i.Name, i.Label)
		}
	case "form":
		f, err := sr.c.Form(ctx, staff(account), at, rest)
		if err != nil {
			fmt.Fprintf(sr.out, "  %v\n", err)
			return
		}

		fmt.Fprintf(sr.out, "  %s. %s\n", f.Title, f.Instructions)
		for _, x := range f.Fields {
			fmt.Fprintf(sr.out, "  %s\n", formatField(x))
		}
	case "fills":
		words := strings.Fields(rest)
		values := map[string][]string{}
		for _, word := range words[1:] {
			name, v, _ := strings.Cut(word, "=")
			values[name] = strings.Split(strings.ReplaceAll(v, "_", " "), ",")
		}
		a, err := sr.c.Submit(ctx, sr.input(account, at, ""), words[0], values)
		sr.printAnswer(account, a, err)
	case "intro", "roster":
		if at.Ticket != 0 {
			sr.ticketIntro(account, at.Ticket)
			return
		}

		number := at.Chat
		if verb == "roster" {
			number = parsePlace(rest).Chat
		}

		sr.s.read(staff(account), func(r desk.Reader) error {
			chat, err := r.Chat(number)
			if err != nil {
				return err
			}

			d, err := r.Department(chat.Department)
			if err != nil {
				return err
			}

			all, err := r.ChatMessages(chat.Number, 0, 0)
			text := stafftext.RosterName(chat, d, account, stafftext.PublicNames(r))
			if verb == "intro" {
				text = stafftext.Intro(r, sr.c.Site(), account, chat, "", all, sr.s.Now())
			}

			fmt.Fprintf(sr.out, "  | %s\n", strings.ReplaceAll(text, "\n", "\n  | "))
			return err
		})
	}
}

func (sr *scriptRunner) ticketIntro(account string, number uint64) {
	sr.s.read(staff(account), func(r desk.Reader) error {
		ticket, err := r.Ticket(number)
		if err != nil {
			return err
		}

		all, err := r.Entries(number, 0, 0)
		if err != nil {
			return err
		}

		said, err := r.TicketChatMessages(number, 0)
		chat := make([]*desk.ChatMessage, len(said))
		for i, x := range said {
			chat[i] = x.Message
		}

		view := sr.c.ReadTicketView(r, account, ticket)
		view.Entries = all
		view.Chat = chat
		fmt.Fprintf(sr.out, "  | %s\n", strings.ReplaceAll(stafftext.TicketIntro(view, stafftext.PublicNames(r)), "\n", "\n  | "))
		return err
	})
}

func formatField(f Field) string {
	s := fmt.Sprintf("[%s] %s (%s)", f.Var, f.Label, f.Type)
	if f.Required {
		s += " required"
	}

	for _, o := range f.Options {
		s += fmt.Sprintf("\n      %s = %s", o.Value, o.Label)
	}

	if len(f.Values) > 0 {
		s += fmt.Sprintf("\n      filled in: %s", strings.Join(f.Values, ", "))
	}
	return s
}

func (sr *scriptRunner) runPatronAction(name, verb, object, text string) {
	if sr.about[name] == nil {
		sr.about[name] = &desk.OpenChat{}
	}

	about := sr.about[name]
	text = strings.ReplaceAll(text, `\n`, "\n")
	chat := parsePlace(object).Chat
	sr.n++

	switch verb {
	case "has":
		about.Email = object
	case "asks":
		x := *about
		x.Department, x.Question, x.ID = object, text, fmt.Sprintf("q%d", sr.n)
		sr.s.openChat(name, x)
	case "says":
		sr.s.mustDo(patronActor(name), &desk.PostChatMessage{
			Chat: chat,
			ID:   fmt.Sprintf("p%d", sr.n),
			Kind: desk.TextMessage,
			Text: text,
		})
	case "leaves her address in":
		sr.s.mustDo(patronActor(name), &desk.SetContact{Chat: chat, Email: text})
	case "is here in":
		sr.s.mustDo(patronActor(name), &desk.PatronIsHere{Chat: chat})
	case "receives", "sees":
		sr.s.mustDo(patronActor(name), &desk.MarkSeen{Chat: chat, Seq: sr.seq, Shown: verb == "sees"})
	case "rates":
		sr.s.mustDo(patronActor(name), &desk.RateChat{Chat: chat, Score: parsePlace(text).Chat})
	case "leaves":
		sr.s.mustDo(patronActor(name), &desk.LeaveChat{Chat: chat})
	case "goes":
		sr.s.mustDo(patronActor(name), &desk.DetachPatron{Chat: chat, Node: "n0"})
	case "is back":
		sr.s.mustDo(patronActor(name), &desk.AttachPatron{Chat: chat, Node: "n0"})
	}
}

// printEvents prints the notifications caused by the last script line.
func (sr *scriptRunner) printEvents() {
	for _, e := range sr.s.events(sr.seq) {
		sr.seq = e.Seq
		if e.Audience.Patron && e.Kind == desk.ChatMessagePosted {
			sr.printPatronMessage(e)
		}

		var told []string
		sr.s.read(desk.NodeActor("n0"), func(r desk.Reader) error {
			for _, p := range r.StaffList() {
				reach := r.Availability(p.Account, sr.s.Now())
				named := slices.Contains(e.Audience.Staff, p.Account)
				served := slices.ContainsFunc(e.Audience.Departments, func(d string) bool { return slices.Contains(p.Departments, d) })
				if reach != desk.Unavailable && (named || served) {
					told = append(told, p.Account)
				}
			}
			return nil
		})
		for _, account := range told {
			sr.printEventFor(account, e, slices.Contains(e.Audience.Staff, account))
		}
	}
}

// printEventFor prints an event as one staff member sees it.
func (sr *scriptRunner) printEventFor(account string, e desk.Event, named bool) {
	err := sr.s.View(context.Background(), staff(account), func(r desk.Reader) error {
		switch {
		case e.Kind == desk.ChatRang && named:
			chat, err := r.Chat(e.Chat)
			if err != nil {
				return err
			}

			ring, err := stafftext.ReadRing(r, account, chat, sr.s.Now())
			fmt.Fprintf(sr.out, "  %s is rung: %s\n", account, strings.ReplaceAll(ring.ForXMPP(), "\n", "\n    | "))
			return err
		case e.Kind == desk.ChatMessagePosted && named && e.Staff != account:
			m, err := r.ChatMessage(e.Chat, e.MessageNumber)
			if err != nil {
				return err
			}
			fmt.Fprintf(sr.out, "  %s@%d gets: %s\n", account, e.Chat, stafftext.FormatChatMessage(r, account, m))
		}

		if e.Kind == desk.EntryAdded && named && e.Staff != account && e.N == 0 {
			x, err := r.Entry(e.Ticket, e.Entry)
			if err != nil {
				return err
			}
			if text := stafftext.EntryText(r, account, x); text != "" {
				fmt.Fprintf(sr.out, "  %s@t%d gets: %s\n", account, e.Ticket, strings.ReplaceAll(text, "\n", "\n    | "))
			}
		}

		if e.Kind == desk.DirectMessageSent && e.To == account {
			m, err := r.DirectMessage(e.Ref)
			if err != nil {
				return err
			}
			fmt.Fprintf(sr.out, "  %s gets of %s: %s\n", account, m.From, m.Body)
		}

		if text := stafftext.EventForXMPP(r, account, e).Text; text != "" {
			fmt.Fprintf(sr.out, "  %s is told: %s\n", account, strings.ReplaceAll(text, "\n", "\n    | "))
		}
		return nil
	})
	if err != nil && !errors.Is(err, &desk.Error{Code: desk.NotFound}) {
		sr.t.Fatal(err)
	}
}

// printPatronMessage prints a staff message as the patron sees it.
func (sr *scriptRunner) printPatronMessage(e desk.Event) {
	var name, token string
	sr.s.read(desk.NodeActor("n0"), func(r desk.Reader) error {
		chat, err := r.Chat(e.Chat)
		if err == nil {
			name = chat.Name
			token = chat.Token
		}
		return err
	})

	sr.s.read(desk.PatronActor(token), func(r desk.Reader) error {
		m, err := r.ChatMessage(e.Chat, e.MessageNumber)
		if err == nil && m.From != desk.FromPatron {
			fmt.Fprintf(sr.out, "  %s gets: %s\n", name, strings.ReplaceAll(m.Text, "\n", `\n`))
		}
		return err
	})
}
