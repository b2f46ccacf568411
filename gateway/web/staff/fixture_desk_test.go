// SPDX-License-Identifier: Apache-2.0

package staff

import (
	"context"
	"crypto/sha256"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"go.uber.org/goleak"
	"golang.org/x/net/html"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/gateway/account"
	"refdesk/gateway/directory"
	"refdesk/gateway/internal/kdf"
	"refdesk/gateway/web"
	"refdesk/gateway/web/files"
	"refdesk/gateway/web/staff/admin"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/web/webtest"
)

func TestMain(m *testing.M) {
	// Real password hashing would take a third of this package's time. It is tested in gateway/account.
	kdf.Argon2id = func(password, salt []byte, _, _ uint32, _ uint8, keyLen uint32) []byte {
		sum := sha256.Sum256(slices.Concat(salt, password))
		return sum[:keyLen]
	}
	goleak.VerifyTestMain(webtest.Main{M: m})
}

const password = "seven quiet reading rooms"

// hashed is the hash of password, made once.
var hashed = sync.OnceValues(func() (string, error) { return account.HashWebPassword(password) })

// library is the test fixture: desktest's desk with the staff pages, plus a trainee, a viewer and
// an admin.
type library struct {
	t       testing.TB
	store   *desktest.Store
	pages   *Pages
	frame   *web.Server
	mails   []desk.Letter
	mailErr error    // what mailing fails with
	answer  []string // what was answered as a patron: "ID text"
}

// accountsByRole returns one account of the fixture for each role.
func accountsByRole() map[desk.Role]string {
	return map[desk.Role]string{
		desk.RoleViewer: "vera", desk.RoleTrainee: "tia", desk.RoleOperator: "ana", desk.RoleLead: "lena", desk.RoleAdmin: "rosa",
	}
}

func newLibrary(t testing.TB, edit ...func(*session.Config, *Deps)) *library {
	t.Helper()
	store := desktest.NewStore()
	if err := store.Library(); err != nil {
		t.Fatal(err)
	}
	return upgradedLibrary(t, store, edit...)
}

// upgradedLibrary is like newLibrary, for a store with data from an older feature level.
func upgradedLibrary(t testing.TB, store *desktest.Store, edit ...func(*session.Config, *Deps)) *library {
	t.Helper()
	return libraryAtLevel(t, store, desk.Level, edit...)
}

func libraryAtLevel(t testing.TB, store *desktest.Store, level uint64, edit ...func(*session.Config, *Deps)) *library {
	t.Helper()
	l := &library{t: t, store: store}
	l.doAsAdmin(&desk.RaiseLevel{Level: level})
	for _, p := range []desk.Staff{
		{
			Account:     "tia",
			Name:        "Tia Moss",
			PublicName:  "Tia",
			Role:        desk.RoleTrainee,
			Departments: []string{"reference"},
		},
		{
			Account:     "vera",
			Name:        "Vera Kay",
			PublicName:  "Vera",
			Role:        desk.RoleViewer,
			Departments: []string{"reference"},
		},
		{Account: "rosa", Name: "Rosa Diaz", PublicName: "Rosa", Role: desk.RoleAdmin, Email: "rosa@library.example"},
	} {
		l.doAsAdmin(&desk.SetStaff{Staff: p, New: true})
	}

	phc, err := hashed()
	if err != nil {
		t.Fatal(err)
	}

	for _, a := range accountsByRole() {
		l.doAsAdmin(&desk.SetWebPassword{Account: a, PHC: phc})
	}

	l.frame, err = web.New(web.Config{
		PatronHosts: []string{"desk.example"}, StaffHosts: []string{"staff.desk.example", "staff.localhost"}, FilesHosts: []string{"files.localhost"},
		Nodes: []string{"https://desk.example"},
	})
	if err != nil {
		t.Fatal(err)
	}

	accounts, err := account.New(account.Config{Domain: "desk.example", Secret: []byte("0123456789abcdef")}, deviceStore{l.store})
	if err != nil {
		t.Fatal(err)
	}

	cfg := session.Config{
		Node: "n0", URL: "https://staff.desk.example", Now: func() time.Time { return l.store.Now().Std() },
	}

	deps := Deps{Frame: l.frame, Store: l.store, Accounts: accounts}
	deps.Tickets.Replier, deps.Admin.Mailer = (*fakeMailer)(l), (*fakeMailer)(l)
	deps.Admin.Connect = admin.Connect{
		Domain: "desk.example",
		Bot:    "desk@chat.desk.example",
		Host:   "xmpp.desk.example",
		Port:   5222,
		TLS:    5223,
	}

	deps.Admin.Webhooks = &fakeWebhooks{l: &l}
	deps.Admin.Push = &fakePush{store: l.store}
	deps.Admin.Cluster = noNodes{}
	deps.Admin.FAQSearch = emptyFAQSearch{}
	deps.Admin.Accounts = noMailServer{&fakeMailProvider{l: &l}}
	deps.Admin.Captured = func() bool { return deps.Tickets.Replier != nil }
	deps.Admin.FiguresFetched = func() {}
	kept := new(desktest.Blobs)
	deps.Admin.Patrons = directory.New("n0", l.store, kept)
	deps.Admin.Files = kept
	for _, f := range edit {
		f(&cfg, &deps)
	}

	if deps.Board.Files == nil {
		deps.Board.Files = files.New(files.Config{Node: "n0", URL: "https://files.localhost"}, l.frame, l.store, new(desktest.Blobs))
	}

	l.pages, err = New(cfg, deps)
	if err != nil {
		t.Fatal(err)
	}
	return l
}

// deviceStore provides the device passwords for XMPP authentication.
type deviceStore struct{ store desk.Store }

func (d deviceStore) Devices(ctx context.Context, account string) (found []*desk.Device, ok bool, err error) {
	err = d.store.View(ctx, desk.NodeActor("n0"), func(rd desk.Reader) error {
		found = rd.Devices(account)
		return nil
	})
	return found, len(found) > 0, err
}

// noNodes is a fake Cluster with an empty status.
type noNodes struct{}

func (noNodes) Nodes(context.Context) (admin.ClusterStatus, error) { return admin.ClusterStatus{}, nil }

func (noNodes) LogHolds(context.Context, ...string) (bool, error) { return false, nil }

// emptyFAQSearch is a fake FAQSearch that finds nothing and accepts any synonyms.
type emptyFAQSearch struct{}

func (emptyFAQSearch) Likely(string, []string, int) ([]string, bool) { return nil, false }

func (emptyFAQSearch) Unpaired(string) []int { return nil }

// noMailServer is the mail service of a node whose configuration names no server.
type noMailServer struct{ *fakeMailProvider }

func (noMailServer) Accounts(r desk.Reader) []*desk.MailAccount { return r.MailAccounts() }

// fakeMailer records the email that the pages send.
type fakeMailer library

func (p *fakeMailer) Notify(_ context.Context, n desk.Letter) error {
	if p.mailErr == nil {
		p.mails = append(p.mails, n)
	}
	return p.mailErr
}

func (p *fakeMailer) Reply(_ context.Context, mail uint64, text string) error {
	p.answer = append(p.answer, decimal(mail)+" "+text)
	return nil
}

// decimal writes a number for a form.
func decimal(n uint64) string { return strconv.FormatUint(n, 10) }

func ticketURL(n uint64) string { return "/tickets/" + decimal(n) }

// doAsAdmin commits a command as the admin.
func (l *library) doAsAdmin(c desk.Command) {
	l.t.Helper()
	if err := l.store.Admin(c); err != nil {
		l.t.Fatalf("command %s failed: %v", desk.CommandName(c), err)
	}
}

// do commits a command as account, or as the node if account is "".
func (l *library) do(account string, c desk.Command) desk.Reply {
	l.t.Helper()
	actor := desk.NodeActor("n0")
	if account != "" {
		actor = desk.StaffActor(account, desktest.SessionID(account))
	}

	r, err := l.store.Do(context.Background(), desk.Request{Actor: actor, Command: c})
	if err != nil {
		l.t.Fatalf("%s by %s: %v", desk.CommandName(c), account, err)
	}
	return r
}

// read reads the store with the node's permissions.
func (l *library) read(f func(desk.Reader) error) {
	l.t.Helper()
	if err := l.store.View(context.Background(), desk.NodeActor("n0"), f); err != nil {
		l.t.Fatal(err)
	}
}

// visitor is an in-process HTTP client with a cookie jar.
type visitor struct {
	l       *library
	base    string // "https://staff.desk.example"
	remote  string // "192.0.2.7:1234"
	accept  string
	cookies map[string]*http.Cookie
}

// visit returns an anonymous visitor.
func (l *library) visit() *visitor {
	return &visitor{l: l, base: "https://staff.desk.example", remote: "192.0.2.7:1234", accept: "text/html,*/*", cookies: map[string]*http.Cookie{}}
}

// as returns a visitor with a session for the account, bypassing the sign-in form.
func (l *library) as(name string) *visitor {
	l.t.Helper()
	v := l.visit()
	token, hash := account.NewToken()
	l.do("", &desk.OpenWebSession{Hash: hash, Account: name})
	v.cookies["__Host-refdesk"] = &http.Cookie{Name: "__Host-refdesk", Value: token}
	return v
}

// page is a recorded HTTP response.
type page struct {
	status int
	header http.Header
	body   string
}

func (p page) location() string { return p.header.Get("Location") }

// get sends a GET request.
func (v *visitor) get(path string) page {
	return v.send(httptest.NewRequest(http.MethodGet, v.base+path, nil))
}

// post sends a form: pairs of name and value.
func (v *visitor) post(path string, pairs ...string) page {
	form := url.Values{}
	for i := 0; i+1 < len(pairs); i += 2 {
		form.Add(pairs[i], pairs[i+1])
	}
	r := httptest.NewRequest(http.MethodPost, v.base+path, strings.NewReader(form.Encode()))
	r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	return v.send(r)
}

// postAndFollow posts a form and follows the redirect.
func (v *visitor) postAndFollow(path string, pairs ...string) page {
	v.l.t.Helper()
	p := v.post(path, pairs...)
	if p.status != http.StatusSeeOther {
		v.l.t.Fatalf("POST %s: %d\n%s", path, p.status, p.text())
	}
	at, _, _ := strings.Cut(p.location(), "#")
	return v.get(at)
}

func (v *visitor) send(r *http.Request) page {
	r.RemoteAddr = v.remote
	r.Header.Set("Accept", v.accept)
	for _, c := range v.cookies {
		r.AddCookie(c)
	}

	w := httptest.NewRecorder()
	v.l.frame.Handler().ServeHTTP(w, r)
	resp := w.Result()
	for _, c := range resp.Cookies() {
		if c.MaxAge < 0 {
			delete(v.cookies, c.Name)
		} else {
			v.cookies[c.Name] = c
		}
	}

	return page{resp.StatusCode, resp.Header, w.Body.String()}
}

// text returns the page's text without markup, with whitespace collapsed.
func (p page) text() string {
	var b strings.Builder
	skip := 0
	z := html.NewTokenizer(strings.NewReader(p.body))
	for {
		switch z.Next() {
		case html.ErrorToken:
			if !errors.Is(z.Err(), io.EOF) {
				return z.Err().Error()
			}
			return strings.Join(strings.Fields(b.String()), " ")
		case html.StartTagToken:
			if n, _ := z.TagName(); string(n) == "head" || string(n) == "script" {
				skip++
			}
		case html.EndTagToken:
			if n, _ := z.TagName(); string(n) == "head" || string(n) == "script" {
				skip--
			}
			b.WriteByte(' ')
		case html.TextToken:
			if skip == 0 {
				b.Write(z.Text())
				b.WriteByte(' ')
			}
		}
	}
}

// assertContains fails the test unless the page has the status and contains all the strings.
func (p page) assertContains(t testing.TB, status int, words ...string) {
	t.Helper()
	if p.status != status {
		t.Errorf("status %d, want %d: %s", p.status, status, p.text())
	}

	text := html.UnescapeString(p.text())
	for _, w := range words {
		if !strings.Contains(text, w) {
			t.Errorf("the page does not say %q:\n%s", w, text)
		}
	}
}

// value is the value of the form's field with a name, "" if there is none.
func (p page) value(name string) string {
	for z := html.NewTokenizer(strings.NewReader(p.body)); ; {
		switch z.Next() {
		case html.ErrorToken:
			return ""
		case html.StartTagToken, html.SelfClosingTagToken:
			t := z.Token()
			attr := map[string]string{}
			for _, a := range t.Attr {
				attr[a.Key] = a.Val
			}
			if t.Data == "input" && attr["name"] == name {
				return attr["value"]
			}
		}
	}
}

// invite has a one-time link mailed, and returns it.
func (l *library) invite(by desk.Actor, account string, kind desk.LinkKind) (string, error) {
	x, err := l.pages.admin.Manager(by).Invite(l.t.Context(), account, kind, true)
	return x.Link, err
}

// setting returns what the form of a setting shows.
func (p page) setting(name string) string {
	_, p.body, _ = strings.Cut(p.body, `action="/settings/`+name+`"`)
	return p.value("value")
}
