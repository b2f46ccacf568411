// SPDX-License-Identifier: Apache-2.0

package stafftest

import (
	"context"
	"net/netip"
	"reflect"
	"strconv"
	"sync"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/gateway/auth"
	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/ops/directory"
	"refdesk/gateway/web"
	"refdesk/gateway/web/files"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/account"
	"refdesk/gateway/web/staff/session"
)

// Password is the web password of the accounts in AccountsByRole.
const Password = "seven quiet reading rooms"

// Hashed returns the cached hash of Password.
var Hashed = sync.OnceValues(func() (string, error) { return auth.HashWebPassword(Password) })

// Library is the test fixture: desktest's desk with the staff pages, plus a trainee, a viewer and
// an admin.
type Library struct {
	T             testing.TB
	Store         *desktest.Store
	Pages         *staff.Pages
	Service       *session.Service
	Account       *account.Pages
	Frame         *web.Server
	Mails         []desk.SystemMail
	MailErr       error    // what mailing fails with
	PatronReplies []string // what was answered as a patron: "ID text"
}

// AccountsByRole returns one account of the fixture for each role.
func AccountsByRole() map[desk.Role]string {
	return map[desk.Role]string{
		desk.RoleViewer: "vera", desk.RoleTrainee: "tia", desk.RoleOperator: "ana", desk.RoleLead: "lena", desk.RoleAdmin: "rosa",
	}
}

// NewLibrary creates the fixture. The edit functions may change the pages' configuration and
// dependencies.
func NewLibrary(t testing.TB, edit ...func(*session.Config, *staff.Deps)) *Library {
	t.Helper()
	store := desktest.NewCurrentStore()
	if err := store.Library(); err != nil {
		t.Fatal(err)
	}
	return UpgradedLibrary(t, store, edit...)
}

// UpgradedLibrary is like NewLibrary, for a store with data from an older feature level.
func UpgradedLibrary(t testing.TB, store *desktest.Store, edit ...func(*session.Config, *staff.Deps)) *Library {
	t.Helper()
	return LibraryAtLevel(t, store, desk.Level, edit...)
}

// LibraryAtLevel is like UpgradedLibrary, but raises the store only to the given feature level.
func LibraryAtLevel(t testing.TB, store *desktest.Store, level uint64, edit ...func(*session.Config, *staff.Deps)) *Library {
	t.Helper()
	l := &Library{T: t, Store: store}
	l.DoAsAdmin(&desk.RaiseLevel{Level: level})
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
		l.DoAsAdmin(&desk.SetStaff{Staff: p, New: true})
	}

	phc, err := Hashed()
	if err != nil {
		t.Fatal(err)
	}

	for _, a := range AccountsByRole() {
		l.DoAsAdmin(&desk.SetWebPassword{Account: a, PHC: phc})
	}

	l.Frame, err = web.New(web.Config{
		PatronHosts: []string{"desk.example"}, StaffHosts: []string{"staff.desk.example", "staff.localhost"}, FilesHosts: []string{"files.localhost"},
		Nodes: []string{"https://desk.example"},
	})
	if err != nil {
		t.Fatal(err)
	}

	accounts, err := auth.New(auth.Config{Domain: "desk.example", Secret: []byte("0123456789abcdef")}, DeviceStore{l.Store})
	if err != nil {
		t.Fatal(err)
	}

	cfg := session.Config{
		Node: "n0", URL: "https://staff.desk.example", Now: func() time.Time { return l.Store.Now().Std() },
	}

	deps := staff.Deps{Frame: l.Frame, Store: l.Store, Accounts: accounts}
	deps.Tickets.Replier, deps.Mailer = (*fakeMailer)(l), (*fakeMailer)(l)
	deps.Admin.Connect = adminops.Connect{
		Domain: "desk.example",
		Bot:    "desk@chat.desk.example",
		Host:   "xmpp.desk.example",
		Port:   5222,
		TLS:    5223,
	}

	deps.Admin.Webhooks = &FakeWebhooks{L: &l}
	deps.Admin.Push = &FakePush{Store: l.Store}
	deps.Admin.Cluster = noNodes{}
	deps.Admin.FAQSearch = emptyFAQSearch{}
	deps.Admin.Accounts = noMailServer{&FakeMailProvider{L: &l}}
	deps.Admin.Captured = func() bool { return deps.Tickets.Replier != nil }
	deps.Admin.StatsFetched = func() {}
	kept := new(desktest.Blobs)
	deps.Admin.Patrons = directory.New("n0", l.Store, kept)
	deps.Admin.Files = kept
	for _, f := range edit {
		f(&cfg, &deps)
	}

	if deps.Board.Files == nil {
		deps.Board.Files = files.New(files.Config{Node: "n0", URL: "https://files.localhost"}, l.Frame, l.Store, new(desktest.Blobs))
	}

	l.Pages, err = staff.New(cfg, deps)
	if err != nil {
		t.Fatal(err)
	}

	l.Service = partOf[*session.Service](l.Pages, "service")
	l.Account = partOf[*account.Pages](l.Pages, "account")
	return l
}

// partOf returns an unexported pointer field of the pages. An accessor would become part of the
// stable API, and export_test.go is not visible to the tests of subpackages.
func partOf[T any](pages *staff.Pages, name string) T {
	field := reflect.ValueOf(pages).Elem().FieldByName(name)
	return reflect.NewAt(field.Type().Elem(), field.UnsafePointer()).Interface().(T)
}

// Decimal formats a number for a form or URL.
func Decimal(n uint64) string { return strconv.FormatUint(n, 10) }

// DoAsAdmin commits a command as the admin.
func (l *Library) DoAsAdmin(c desk.Command) {
	l.T.Helper()
	if err := l.Store.Admin(c); err != nil {
		l.T.Fatalf("command %s failed: %v", desk.CommandName(c), err)
	}
}

// Do commits a command as account, or as the node if account is "".
func (l *Library) Do(account string, c desk.Command) desk.Result {
	l.T.Helper()
	actor := desk.NodeActor("n0")
	if account != "" {
		actor = desk.StaffActor(account, desktest.SessionID(account))
	}

	r, err := l.Store.Do(context.Background(), desk.Request{Actor: actor, Command: c})
	if err != nil {
		l.T.Fatalf("%s by %s: %v", desk.CommandName(c), account, err)
	}
	return r
}

// Read reads the store with the node's permissions.
func (l *Library) Read(f func(desk.Reader) error) {
	l.T.Helper()
	if err := l.Store.View(context.Background(), desk.NodeActor("n0"), f); err != nil {
		l.T.Fatal(err)
	}
}

// Invite emails a one-time link and returns it.
func (l *Library) Invite(by desk.Actor, account string, kind desk.OneTimeLinkKind) (string, error) {
	x, err := l.Service.AdminManager(by).Invite(l.T.Context(), account, kind, true)
	return x.Link, err
}

// CanAuthenticate reports whether a device password is accepted for XMPP.
func (l *Library) CanAuthenticate(name, password string) bool {
	l.T.Helper()
	x, err := NewAccountService(l.T, l).Begin(auth.Plain, netip.MustParseAddr("192.0.2.7"))
	if err != nil {
		l.T.Fatal(err)
	}
	_, done, err := x.Next(context.Background(), []byte("\x00"+name+"\x00"+password))
	return done && err == nil
}

// DoAsPatron commits a command as a patron.
func (l *Library) DoAsPatron(patron string, c desk.Command) desk.Result {
	l.T.Helper()
	r, err := l.Store.Do(context.Background(), desk.Request{Actor: PatronActor(patron), Command: c})
	if err != nil {
		l.T.Fatalf("command %s failed: %v", desk.CommandName(c), err)
	}
	return r
}

// MakeConsortium adds the libraries of desktest.Store.Consortium.
func (l *Library) MakeConsortium() {
	l.T.Helper()
	if err := l.Store.Consortium(); err != nil {
		l.T.Fatal(err)
	}

	phc, err := Hashed()
	if err != nil {
		l.T.Fatal(err)
	}

	for _, a := range []string{"nils", "nora", "sam", "sue"} {
		l.DoAsAdmin(&desk.SetWebPassword{Account: a, PHC: phc})
	}
}

// AdvanceClock moves the desk's clock forward.
func (l *Library) AdvanceClock(d time.Duration) {
	l.T.Helper()
	if err := l.Store.Advance(d); err != nil {
		l.T.Fatal(err)
	}
}

// NewAccountService returns an account service without recorded failures.
func NewAccountService(t testing.TB, l *Library) *auth.Service {
	t.Helper()
	s, err := auth.New(auth.Config{Domain: "desk.example", Secret: []byte("0123456789abcdef")}, DeviceStore{l.Store})
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// ReadFAQ returns the stored FAQ with the given slug.
func ReadFAQ(l *Library, slug string) *desk.FAQ {
	l.T.Helper()
	var q *desk.FAQ
	l.Read(func(rd desk.Reader) (err error) {
		q, err = rd.FAQ(slug)
		return err
	})
	return q
}

// NewLibraryWithChatURL is like NewLibrary, with a separate URL for the patron pages.
func NewLibraryWithChatURL(t *testing.T) *Library {
	return NewLibrary(t, func(_ *session.Config, d *staff.Deps) { d.Admin.ChatURL = "https://chat.desk.example" })
}
