// SPDX-License-Identifier: Apache-2.0

package mailweek

import (
	"context"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"golang.org/x/net/html"

	"refdesk/bridge"
	"refdesk/bridge/mail"
	"refdesk/bridge/mailtest"
	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/auth"
	"refdesk/gateway/web"
	"refdesk/gateway/web/files"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/session"
)

const (
	mainAddress    = "desk@desk.test"
	digitalAddress = "digital@desk.test"
)

// week is a library's week by e-mail: a desk with its staff pages, and the mailboxes of the library and its patrons.
type week struct {
	t       *testing.T
	desk    *mailtest.Desk
	gmail   *mailtest.FakeServer
	pages   http.Handler
	cookies map[string]string
	sent    []sentByPatron
	forms   int
}

// sentByPatron is what a patron has written, and how their library has to react.
type sentByPatron struct {
	name, address, subject, id string
	settled                    string // why it needs no answer; "" = it does
}

func newWeek(t *testing.T) *week {
	t.Helper()
	w := &week{t: t, desk: mailtest.NewDesk(t), gmail: mailtest.StartGmail(t)}
	w.gmail.Add(digitalAddress, "digitalpw")
	blobs := &desktest.Blobs{}
	b, err := bridge.New(bridge.Config{
		Node: "n0", Domain: "desk.test", DeskKeys: []mail.Key{{ID: 'a', Secret: []byte("0123456789abcdef0123456789abcdef")}}, Dir: t.TempDir(), Now: w.desk.Now,
		TLS: w.gmail.Trust, Poll: time.Second, MaxPause: time.Second,
	}, w.desk, w.desk, blobs)
	if err != nil {
		t.Fatal(err)
	}
	admin := desk.Actor{Kind: desk.AdminKind, ID: "test"}
	for address, a := range map[string]desk.MailAccount{mainAddress: {ID: "main"}, digitalAddress: {ID: "digital", Departments: []string{"digital"}}} {
		a.Address, a.Server, a.IMAP, a.TLS, a.IMAPTLS, a.SignIn = address, mailtest.Loopback(w.gmail.SMTP), mailtest.Loopback(w.gmail.IMAP), "starttls", "tls", desk.MailPassword
		a.Provider = desk.ProviderGoogle
		name, _, _ := strings.Cut(address, "@")
		if err := b.SetAccount(t.Context(), admin, a, desk.MailSecrets{Password: name + "pw"}); err != nil {
			t.Fatal(err)
		}
	}
	w.openPages()
	ctx, cancel := context.WithCancel(t.Context())
	var running sync.WaitGroup
	running.Go(func() {
		if err := b.Run(ctx); err != nil {
			t.Error(err)
		}
	})
	t.Cleanup(func() { cancel(); running.Wait() })
	for _, id := range []string{"main", "digital"} { // what came before a mailbox is first read isn't the desk's
		if err := b.TestAccount(t.Context(), admin, id); err != nil {
			t.Fatal(err)
		}
		testenv.Eventually(t, "the account is tested", func() bool {
			var found desk.MailTestResult
			w.desk.Read(func(r desk.Reader) error {
				found = r.MailTestResult(id)
				return nil
			})
			return found.Arrived
		})
	}
	return w
}

// openPages mounts the staff pages, and has Ana sign in.
func (w *week) openPages() {
	w.t.Helper()
	frame, errFrame := web.New(web.Config{PatronHosts: []string{"desk.example"}, StaffHosts: []string{"staff.desk.example"}, Nodes: []string{"https://desk.example"}})
	accounts, errAccounts := auth.New(auth.Config{Domain: "desk.example", Secret: []byte("0123456789abcdef")}, noDevices{})
	if errFrame != nil || errAccounts != nil {
		w.t.Fatalf("creating the web server and accounts: %v, %v", errFrame, errAccounts)
	}
	cfg := session.Config{Node: "n0", URL: "https://staff.desk.example", Now: w.desk.Now}
	deps := staff.Deps{Frame: frame, Store: w.desk, Accounts: accounts}
	deps.Board.Files = files.New(files.Config{Node: "n0", URL: "http://files.localhost"}, frame, w.desk, new(desktest.Blobs))
	if _, err := staff.New(cfg, deps); err != nil {
		w.t.Fatal(err)
	}
	w.desk.Admin(&desk.SetStaff{Staff: desk.Staff{
		Account: "ana", Name: "Ana Lima", PublicName: "Ana", Email: "ana@staff.example", Role: desk.RoleOperator, Departments: []string{"reference", "digital"},
	}})
	w.pages = frame.Handler()
	w.signIn()
}

// signIn gives Ana a new session.
func (w *week) signIn() {
	w.t.Helper()
	token, hash := auth.NewToken()
	if _, err := w.desk.Do(w.t.Context(), desk.Request{Actor: desk.NodeActor("n0"), Command: &desk.OpenWebSession{Hash: hash, Account: "ana"}}); err != nil {
		w.t.Fatal(err)
	}
	w.cookies = map[string]string{"__Host-refdesk": token}
}

// noDevices are the device passwords of a desk on which nobody uses an XMPP client.
type noDevices struct{}

func (noDevices) Devices(context.Context, string) ([]*desk.Device, bool, error) {
	return nil, false, nil
}

// --- what patrons do ---

// writes has a patron send a mail. Whoever it names in copy gets it, too.
func (w *week) writes(m weekMail, more ...string) string {
	w.t.Helper()
	name, address := m.person()
	id := fmt.Sprintf("<%d.%s>", len(w.sent)+1, address)
	to := m.to
	if to == "" {
		to = mainAddress
	}
	head := append([]string{
		"Authentication-Results: mx.google.com; dmarc=pass header.from=" + address[strings.Index(address, "@")+1:],
		"From: " + m.from, "To: " + to, "Subject: " + m.subject, "Date: " + w.desk.Now().Format(time.RFC1123Z), "Message-ID: " + id,
		"MIME-Version: 1.0", "Content-Type: text/plain; charset=utf-8", "Content-Transfer-Encoding: 8bit",
	}, more...)
	if m.cc != "" {
		head = append(head, "Cc: "+m.cc)
	}
	raw := strings.Join(head, "\r\n") + "\r\n\r\n" + strings.ReplaceAll(m.text, "\n", "\r\n") + "\r\n"
	for a := range strings.SplitSeq(strings.Trim(to+", "+m.cc, ", "), ", ") {
		w.gmail.Inject(address, a, raw)
	}
	w.sent = append(w.sent, sentByPatron{name: name, address: address, subject: m.subject, id: id})
	return id
}

// replies has a patron answer the newest mail of the library.
func (w *week) replies(from, text string, more ...string) {
	w.t.Helper()
	_, address := weekMail{from: from}.person()
	last := w.newest(address)
	w.writes(weekMail{from: from, to: last.ReplyTo[0].Addr, subject: "Re: " + last.Subject, text: text}, append(more, "In-Reply-To: "+last.MessageID, "References: "+strings.Join(append(last.References, last.MessageID), " "))...)
}

// settled says why the last thing that somebody wrote needs no answer.
func (w *week) settled(why string) { w.sent[len(w.sent)-1].settled = why }

// mailbox returns the library's mails in somebody's mailbox. Those that no person wrote are left out.
func (w *week) mailbox(address string) (out []*mail.Message) {
	for _, raw := range w.gmail.Mails(address, "") {
		m := mail.Parse(w.t.Context(), strings.NewReader(raw))
		if strings.HasSuffix(m.FromAddress().Addr, "@desk.test") && m.Header.Raw("Auto-Submitted") == "" {
			out = append(out, m)
		}
	}
	return out
}

// newest waits until somebody has a mail of the library, and returns the newest one.
func (w *week) newest(address string) *mail.Message {
	w.t.Helper()
	var all []string
	testenv.Eventually(w.t, address+" has a mail", func() bool {
		all = slices.DeleteFunc(w.gmail.Mails(address, ""), func(raw string) bool { return !strings.Contains(raw, "@desk.test") })
		return len(all) > 0
	})
	return mail.Parse(w.t.Context(), strings.NewReader(all[len(all)-1]))
}

// arrives waits until the desk has taken all mail in.
func (w *week) arrives() {
	w.t.Helper()
	testenv.Eventually(w.t, "the desk has read its mail", func() bool {
		return len(w.gmail.Mails(mainAddress, "")) == 0 && len(w.gmail.Mails(digitalAddress, "")) == 0
	})
}

// --- what Ana does, on her pages ---

func (w *week) request(r *http.Request) *httptest.ResponseRecorder {
	for name, value := range w.cookies {
		r.AddCookie(&http.Cookie{Name: name, Value: value})
	}
	r.Header.Set("Accept", "text/html")
	got := httptest.NewRecorder()
	w.pages.ServeHTTP(got, r)
	for _, c := range got.Result().Cookies() {
		w.cookies[c.Name] = c.Value
		if c.MaxAge < 0 {
			delete(w.cookies, c.Name)
		}
	}
	return got
}

// page opens a page.
func (w *week) page(path string) string {
	w.t.Helper()
	got := w.request(httptest.NewRequest(http.MethodGet, "https://staff.desk.example"+path, nil))
	if got.Code != http.StatusOK {
		w.t.Fatalf("GET %s: %d", path, got.Code)
	}
	return got.Body.String()
}

// press sends a form as a browser does: with what the page had filled in, and what she changes.
func (w *week) press(page, action string, change url.Values) string {
	w.t.Helper()
	fields, found := formFields(page, action)
	if !found {
		w.t.Fatalf("the page has no form for %s", action)
	}
	maps.Copy(fields, change)
	w.forms++
	fields.Set("key", fmt.Sprintf("week-form-%d", w.forms))
	r := httptest.NewRequest(http.MethodPost, "https://staff.desk.example"+action, strings.NewReader(fields.Encode()))
	r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	got := w.request(r)
	if got.Code == http.StatusSeeOther {
		return w.page(got.Header().Get("Location"))
	}
	return got.Body.String()
}

// formFields reads what a form would send if nobody changed it.
func formFields(page, action string) (url.Values, bool) {
	fields, in, found := url.Values{}, false, false
	area := ""
	for z := html.NewTokenizer(strings.NewReader(page)); ; {
		switch z.Next() {
		case html.ErrorToken:
			return fields, found
		case html.TextToken:
			if area != "" {
				fields.Add(area, string(z.Text()))
				area = ""
			}
		case html.EndTagToken:
			if name, _ := z.TagName(); string(name) == "form" {
				in = false
			}
		case html.StartTagToken, html.SelfClosingTagToken:
			t := z.Token()
			attr := map[string]string{}
			for _, a := range t.Attr {
				attr[a.Key] = a.Val
			}
			_, checked := attr["checked"]
			switch {
			case t.Data == "form":
				in = attr["action"] == action && !found
				found = found || in
			case in && t.Data == "textarea":
				area = attr["name"]
			case in && t.Data == "input" && (checked || attr["type"] != "checkbox" && attr["type"] != "radio") && attr["name"] != "":
				fields.Add(attr["name"], attr["value"])
			}
		}
	}
}

var (
	listRow = regexp.MustCompile(`(?s)<tr id="t-(\d+)"[^>]*>(.*?)</tr>`)
	tag     = regexp.MustCompile(`<[^>]*>`)
)

// list reads a list of tickets, all its pages: their rows by number.
func (w *week) list(state string) map[string]string {
	w.t.Helper()
	out := map[string]string{}
	for path := "/tickets?state=" + state; path != ""; {
		page := w.page(path)
		for _, row := range listRow.FindAllStringSubmatch(page, -1) {
			out[row[1]] = html.UnescapeString(strings.Join(strings.Fields(tag.ReplaceAllString(row[2], " ")), " "))
		}
		next := regexp.MustCompile(`<a href="([^"]*)" rel="next">`).FindStringSubmatch(page)
		if path = ""; next != nil {
			path = html.UnescapeString(next[1])
		}
	}
	return out
}

// find returns the number of the ticket whose row in a list has all of the words.
func (w *week) find(state string, words ...string) string {
	w.t.Helper()
	for n, row := range w.list(state) {
		if !slices.ContainsFunc(words, func(x string) bool { return !strings.Contains(row, x) }) {
			return n
		}
	}
	w.t.Fatalf("the list %q has no ticket of %q", state, words)
	return ""
}

// answers has Ana answer a ticket on its page, to whom the page has ticked, and to others whom she ticks.
func (w *week) answers(n, text string, others ...string) string {
	w.t.Helper()
	return w.answersFrom(w.page("/tickets/"+n), n, text, others...)
}

func (w *week) answersFrom(page, n, text string, others ...string) string {
	w.t.Helper()
	fields, _ := formFields(page, "/tickets/"+n+"/reply")
	return w.press(page, "/tickets/"+n+"/reply", url.Values{"text": {text}, "to": append(fields["to"], others...)})
}

// bulk ticks tickets in a list and presses one of the buttons below it.
func (w *week) bulk(state, action string, change url.Values, numbers ...string) string {
	w.t.Helper()
	page := w.page("/tickets?state=" + state)
	fields, _ := formFields(page, "/tickets/close")
	maps.Copy(fields, change)
	fields["ticket"] = numbers
	w.forms++
	fields.Set("key", fmt.Sprintf("week-form-%d", w.forms))
	r := httptest.NewRequest(http.MethodPost, "https://staff.desk.example"+action, strings.NewReader(fields.Encode()))
	r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	return w.page(w.request(r).Header().Get("Location"))
}

// says fails the test unless a page has some words.
func (w *week) says(page string, words ...string) {
	w.t.Helper()
	text := html.UnescapeString(strings.Join(strings.Fields(tag.ReplaceAllString(page, " ")), " "))
	for _, x := range words {
		if !strings.Contains(text, x) {
			w.t.Errorf("the page doesn't say %q:\n%s", x, text)
		}
	}
}

// TestWeek simulates a week of email. At the end, every patron who needs a reply has received one or
// is still on the ticket list.
func TestWeek(t *testing.T) {
	t.Parallel()
	w := newWeek(t)
	mails := weekMails()
	for _, m := range mails {
		_, address := m.person()
		for _, a := range append(strings.Split(m.cc, ", "), address) {
			if a != "" && !strings.HasSuffix(a, "@patrn.test") {
				w.gmail.Add(a, "pw") // again for some, which changes nothing
			}
		}
	}
	for _, m := range mails {
		w.writes(m)
	}
	w.arrives()
	of := func(name string) string { return w.find("", name) }

	// Two ask the same, and get one answer, each by themselves.
	ruth, pablo := of("Ruth Adeyemi"), of("Pablo Ortiz")
	merge := "/tickets/" + pablo + "/merge"
	preview := w.press(w.page("/tickets/"+pablo), merge, url.Values{"into": {ruth}})
	w.says(preview, "different patrons", "ruth@patron.test")
	w.press(preview, merge, url.Values{"into": {ruth}, "preview": nil})
	w.answers(ruth, "Hello, on the 24th we are open from 9 to 12.", "ruth@patron.test", "pablo.ortiz@patron.test")
	for _, a := range []string{"ruth@patron.test", "pablo.ortiz@patron.test"} {
		m := w.newestAnswer(a, "open from 9 to 12")
		if raw := fmt.Sprint(m.To, m.Cc, m.Text); strings.Contains(raw, "ruth") && strings.Contains(raw, "pablo") {
			t.Errorf("%s reads the other's address: %s", a, raw)
		}
	}

	// A late "no": Ana has the page open, and her answer waits for a second look.
	owen := of("Owen Pritchard")
	open := w.page("/tickets/" + owen)
	w.replies("Owen Pritchard <owen@patron.test>", "Sorry, please do NOT renew them! I'm back on Tuesday and bring them.")
	w.arrives()
	w.says(w.answersFrom(open, owen, "All are renewed until January."), "Not sent yet", "do NOT renew")
	w.answers(owen, "Alright, nothing is renewed. See you on Tuesday.")
	w.newestAnswer("owen@patron.test", "nothing is renewed")

	// Three in copy, one of whom writes before there is an answer.
	vogt := of("Annelise Vogt")
	w.writes(weekMail{from: "Li Na <li.na@patron.test>", subject: "Re: Introduction for my seminar", text: "Mondays are bad for me, otherwise any day is fine."},
		"In-Reply-To: <4.a.vogt@uni.test>", "References: <4.a.vogt@uni.test>")
	w.sent[len(w.sent)-1].id = "<4.a.vogt@uni.test>" // a reply to all refers only to email that all have seen
	w.arrives()

	// Li Na is waiting but unticked, because the first email was not authenticated. So the page asks who gets the reply.
	w.says(w.page("/tickets/"+vogt), "li.na@patron.test has written")
	seminar := []string{"a.vogt@uni.test", "jonas.reuter@patron.test", "li.na@patron.test", "omar@patron.test"}
	w.answers(vogt, "What about Tuesday, 12 January, at two?", seminar...)
	for _, a := range seminar {
		w.newestAnswer(a, "12 January")
	}

	// An address with a typo, an answer that is unsent, an out-of-office reply, a forwarded question.
	w.answers(of("Hank Morris"), "We have it at the front desk.")
	w.desk.Admin(&desk.SetSetting{Setting: desk.Setting{Name: "clock.mail_hold", Value: "1h"}})
	priya := of("Priya Nair")
	w.answers(priya, "We don't have that journal.")
	undo := regexp.MustCompile(`/tickets/\d+/entries/\d+/undo`).FindString(w.page("/tickets/" + priya))
	w.press(w.page("/tickets/"+priya), undo, nil)
	w.desk.Admin(&desk.SetSetting{Setting: desk.Setting{Name: "clock.mail_hold", Value: "1ms"}})
	w.answers(of("Peter Kowalski"), "The newer one, of October.")
	w.newestAnswer("peter.kowalski@uni.test", "October")
	w.replies("Peter Kowalski <peter.kowalski@uni.test>", "I am out of office until 4 January.", "Auto-Submitted: auto-replied")
	w.settled("a program wrote it")
	w.answers(of("Ida Berg"), "Yes, without flash. Please tell Mr Sims, or send us his address.")

	// One question that came to two addresses, and one that is sent to the second a little later.
	if n := len(w.list("")); n == 0 || strings.Count(fmt.Sprint(w.list("")), "Yusuf Demir") != 1 {
		t.Errorf("Yusuf has %d tickets", strings.Count(fmt.Sprint(w.list("")), "Yusuf Demir"))
	}
	w.answers(of("Yusuf Demir"), "Please sign out on the Tolino and in again.")
	beth := mails[13]
	beth.to = digitalAddress
	w.desk.Advance(5 * time.Minute)
	w.writes(beth)
	w.arrives()
	if got := strings.Count(fmt.Sprint(w.list("")), "Beth Sorensen"); got != 2 {
		t.Errorf("Beth has %d tickets, want one in each department", got)
	}
	for range 2 {
		w.answers(of("Beth Sorensen"), "That of your university account.")
	}

	// "Never mind" closes both questions of Carol, once Ana has read them.
	carol := w.find("", "Carol Finch", "late fee")
	w.replies("Carol Finch <carol@patron.test>", "Never mind, the DVD was in the player and I see what the fee is for.")
	w.settled("she said so")
	for i := range w.sent {
		if w.sent[i].address == "carol@patron.test" {
			w.sent[i].settled = "never mind"
		}
	}
	w.arrives()
	w.page("/tickets/" + w.find("", "Carol Finch", "missing dvd"))
	w.says(w.press(w.page("/tickets/"+carol), "/tickets/close", nil), "2 tickets closed")

	// Spam, and the next one of the same sender.
	spam := of("Rankings Pro")
	w.press(w.page("/tickets/"+spam), "/tickets/"+spam+"/spam", nil)
	w.writes(weekMail{from: "Rankings Pro <hello@rankings.test>", subject: "Following up", text: "Did you get my last mail?"})
	w.arrives()
	if len(w.list("spam")) != 1 {
		t.Errorf("spam: %v", w.list("spam"))
	}

	// A ticket that is snoozed for four days. It comes back on the first open day from then on.
	sofia := of("Sofia Lindqvist")
	w.press(w.page("/tickets/"+sofia), "/tickets/"+sofia+"/postpone", url.Values{"until": {w.desk.Now().AddDate(0, 0, 4).Format(time.DateOnly)}})
	if !strings.Contains(fmt.Sprint(w.list("postponed")), "Sofia Lindqvist") {
		t.Error("Sofia isn't on the list of snoozed tickets")
	}

	// Many answers of the everyday kind, and two patrons who say thanks.
	for _, m := range mails[14:36] {
		name, _ := m.person()
		w.answers(of(name), "Dear "+name+", yes. Ask at the front desk, we are open until eight.")
	}
	w.replies("Dana Whitlock <dana@patron.test>", "Perfect, thank you!")
	w.settled("thanks")
	w.replies("Emil Krause <emil@patron.test>", "Vielen Dank!")
	w.settled("thanks")
	w.arrives()
	dana, emil, adam := of("Dana Whitlock"), of("Emil Krause"), of("Adam Fox")
	w.says(w.bulk("", "/tickets/close", nil, dana, emil, adam), "Nothing was changed", "a patron is waiting for a reply")
	w.says(w.bulk("", "/tickets/close", url.Values{"no-answer": {"1"}}, dana, emil), "2 tickets closed")

	// Hank's answer has come back, Priya's was taken back, and nobody has looked at the last mails yet.
	testenv.Eventually(t, "Hank is on the list again", func() bool { return strings.Contains(fmt.Sprint(w.list("")), "Hank Morris") })
	if waiting := w.list(""); len(waiting) != 2+len(mails[36:]) || !strings.Contains(fmt.Sprint(waiting), "Priya Nair") {
		t.Errorf("%d tickets wait: %v", len(waiting), waiting)
	}
	w.everybodyIsCaredFor()
	w.later(8 * 24 * time.Hour)
	if !strings.Contains(fmt.Sprint(w.list("")), "Sofia Lindqvist") {
		t.Error("Sofia's ticket isn't back")
	}
	w.everybodyIsCaredFor()
}

// later lets time pass, and fires the desk's timers as its leader does. Ana signs in again.
func (w *week) later(by time.Duration) {
	w.t.Helper()
	w.desk.Advance(by)
	for {
		var timer []desk.Timer
		if err := w.desk.Store.Read(func(src desk.ReadTx) error {
			timer = desk.NextTimer(src, 1)
			return nil
		}); err != nil {
			w.t.Fatal(err)
		}
		if len(timer) == 0 || timer[0].At > desk.TimeOf(w.desk.Now()) {
			break
		}
		if _, err := w.desk.Do(w.t.Context(), desk.Request{Actor: desk.NodeActor("n0"), Command: &desk.FireTimer{Timer: timer[0]}}); err != nil {
			w.t.Fatal(err)
		}
	}
	w.signIn()
}

// newestAnswer waits until somebody has an answer with some words.
func (w *week) newestAnswer(address, words string) (found *mail.Message) {
	w.t.Helper()
	testenv.Eventually(w.t, address+" has the answer “"+words+"”", func() bool {
		for _, m := range w.mailbox(address) {
			if strings.Contains(m.Text, words) {
				found = m
			}
		}
		return found != nil
	})
	return found
}

// everybodyIsCaredFor fails the test if somebody has written, has no answer to it in their mailbox, and stands on no list that brings their
// question back.
func (w *week) everybodyIsCaredFor() {
	w.t.Helper()
	waiting := func() (out []string) {
		lists := fmt.Sprint(w.list(""), w.list("postponed"), w.list("spam"))
		for _, s := range w.sent {
			answered := slices.ContainsFunc(w.answersTo(s.address), func(m *mail.Message) bool { return slices.Contains(m.References, s.id) })
			if s.settled == "" && !answered && !strings.Contains(lists, s.name) {
				out = append(out, fmt.Sprintf("%s, “%s”", s.name, s.subject))
			}
		}
		return out
	}
	var lost []string
	defer func() {
		for _, who := range lost {
			w.t.Errorf("nobody looks after %s", who)
		}
	}()
	testenv.Eventually(w.t, "all answers have arrived", func() bool { // or their patrons are on the list
		lost = waiting()
		return len(lost) == 0
	})
}

// answersTo is mailbox, also for those who have none.
func (w *week) answersTo(address string) []*mail.Message {
	if strings.HasSuffix(address, "@patrn.test") {
		return nil
	}
	return w.mailbox(address)
}
