// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// accountDesk is a desk with ana's account, and her mailboxes.
type accountDesk struct {
	t    rapid.TB
	s    *desktest.Store
	n    int
	here string // hash of the web session in which she acts
}

const anaMail = "ana@library.example"

func newAccountDesk(t rapid.TB) *accountDesk {
	o := &accountDesk{t: t, s: desktest.NewCurrentStore()}
	o.must(o.s.Library())
	o.must(o.s.Admin(&desk.SetStaff{New: true, Staff: desk.Staff{
		Account:    "rosa",
		Name:       "Rosa",
		PublicName: "Rosa",
		Role:       desk.RoleAdmin,
	}}))

	o.must(o.s.Admin(o.edit(func(p *desk.Staff) { p.Email = anaMail })))
	return o
}

func (o *accountDesk) must(err error) {
	o.t.Helper()
	if err != nil {
		o.t.Fatal(err)
	}
}

func (o *accountDesk) do(by desk.Actor, c desk.Command) error {
	_, err := o.s.Do(context.Background(), desk.Request{Actor: by, Command: c})
	return err
}

func (o *accountDesk) node(c desk.Command) error { return o.do(desk.NodeActor("n0"), c) }

func (o *accountDesk) read(f func(desk.Reader) error) {
	o.t.Helper()
	o.must(o.s.View(context.Background(), desk.NodeActor("n0"), f))
}

func (o *accountDesk) hash() string {
	o.n++
	return fmt.Sprintf("%x", sha256.Sum256(fmt.Append(nil, o.n)))
}

func (o *accountDesk) phc() string { return "$argon2id$v=19$" + o.hash() }

func (o *accountDesk) edit(f func(*desk.Staff)) *desk.SetStaff {
	x := new(desk.SetStaff)
	o.read(func(r desk.Reader) error {
		p, err := r.StaffMember("ana")
		x.Staff = *p
		return err
	})
	f(&x.Staff)
	return x
}

func (o *accountDesk) device(name string) *desk.AddDevice {
	short := make([]byte, 20)
	long := make([]byte, 32)
	return &desk.AddDevice{Device: desk.Device{
		Account:    "ana",
		Name:       name,
		Salt:       short,
		Iterations: 4096,
		Stored1:    short,
		Server1:    short,
		Stored256:  long,
		Server256:  long,
	}}
}

func (o *accountDesk) byLink(kind desk.OneTimeLinkKind) error {
	hash := o.hash()
	o.must(o.s.Admin(&desk.CreateOneTimeLink{Hash: hash, Kind: kind, Account: "ana"}))
	return o.node(&desk.RedeemOneTimeLink{Hash: hash, Kind: kind, Password: o.phc()})
}

// mails composes the emails that are due, like the leader's mail bridge.
func (o *accountDesk) mails() (due []*desk.AccountChangeNotice) {
	o.read(func(r desk.Reader) error {
		due = r.ChangeNoticesDue(o.s.Now(), 100)
		return nil
	})

	for _, n := range due {
		n.Hash = o.hash()
		x := &desk.QueueChangeNotice{
			Account: n.Account,
			Changes: uint64(len(n.Changes)),
			Hash:    n.Hash,
			Mail:    desk.QueueSystemMail{To: n.To, MessageID: "<" + n.Hash + "@x>", Body: []byte("x")},
		}

		o.must(o.node(x))
		if err := o.node(x); !errors.Is(err, &desk.Error{Code: desk.Ended}) {
			o.t.Fatalf("another leader writes the same mail: %v", err)
		}
	}

	return due
}

// addCredentials gives ana a password, a device, a second factor, two web sessions, an XMPP session and an
// unused link.
func (o *accountDesk) addCredentials() {
	o.must(o.s.Admin(&desk.SetWebPassword{Account: "ana", PHC: o.phc()}))
	o.must(o.s.Admin(o.device("phone")))
	o.must(o.s.Admin(&desk.SetSecondFactor{
		Account:  "ana",
		Secret:   []byte("a"),
		Recovery: []string{strings.Repeat("a", 64)},
	}))

	for _, issuer := range []string{"ldap://d", "https://u"} {
		o.must(o.node(&desk.AdmitIdentity{Issuer: issuer, Subject: "1", Account: "ana", Join: true}))
	}

	for range 2 {
		o.here = o.hash()
		o.must(o.node(&desk.OpenWebSession{Hash: o.here, Account: "ana"}))
	}

	o.must(o.s.Connect("ana"))
	o.must(o.s.Admin(&desk.CreateOneTimeLink{Hash: o.hash(), Kind: desk.LinkReset, Account: "ana"}))
	o.mails()
}

// remaining lists which of ana's credentials and sessions remain.
func (o *accountDesk) remaining() string {
	var out []string
	o.read(func(r desk.Reader) error {
		browsers := r.WebSessions("ana")
		devices := r.Devices("ana")
		links := r.OneTimeLinks("ana")
		status, e4 := r.StaffStatus("ana", o.s.Now())

		for what, is := range map[string]bool{
			"here":   slices.ContainsFunc(browsers, func(w *desk.WebSession) bool { return w.Hash == o.here }),
			"other":  slices.ContainsFunc(browsers, func(w *desk.WebSession) bool { return w.Hash != o.here }),
			"device": slices.ContainsFunc(devices, func(d *desk.Device) bool { return d.Name == "phone" }),
			"link":   slices.ContainsFunc(links, func(l *desk.OneTimeLink) bool { return l.Used == 0 }),
			"stream": status.Availability != desk.Unavailable,
		} {
			if is {
				out = append(out, what)
			}
		}

		return e4
	})

	slices.Sort(out)
	return strings.Join(out, " ")
}

// credentials returns a description of ana's credentials and role, and her address.
func (o *accountDesk) credentials() (text, address string) {
	o.read(func(r desk.Reader) error {
		p, e1 := r.StaffMember("ana")
		devices := r.Devices("ana")
		identities := r.IdentitiesOf("ana")
		text = fmt.Sprint(p.Role, p.Email, r.StaffAddress("ana", "").Address)
		address = p.Email
		if w, err := r.WebPassword("ana"); err == nil {
			text += w.PHC
		}

		f := r.SecondFactor("ana")
		if f != nil {
			text += fmt.Sprint(f.Secret, f.Recovery)
		}

		for _, d := range devices {
			text += d.Name
		}

		for _, id := range identities {
			if id.Issuer != "ldaps://d" { // the same directory
				text += id.Issuer
			}
		}
		return e1
	})
	return text, address
}

// accountChange is a test case: one command that changes an account.
type accountChange struct {
	do   func(o *accountDesk) error
	kind desk.ChangeKind
	left string
}

func accountChanges() map[string]accountChange {
	const all = "device here link other stream"
	changes := map[string]accountChange{
		"password by link":       {func(o *accountDesk) error { return o.byLink(desk.LinkReset) }, desk.PasswordReset, ""},
		"password by invitation": {func(o *accountDesk) error { return o.byLink(desk.LinkInvite) }, desk.PasswordReset, ""},
		"recovery code": {func(o *accountDesk) error {
			return o.node(&desk.UseSecondFactor{Account: "ana", Recovery: strings.Repeat("a", 64)})
		}, desk.RecoveryUsed, all},
		"the directory moves": {func(o *accountDesk) error {
			return o.node(&desk.AdmitIdentity{Issuer: "ldaps://d", Subject: "1", Account: "ana"})
		}, "", all},
		"provider joined": {func(o *accountDesk) error {
			return o.node(&desk.AdmitIdentity{Issuer: "https://p", Subject: "1", Account: "ana", Join: true, SignIn: true})
		}, desk.IdentityLinked, all},
	}

	for way, signIn := range map[string]bool{"comparison": false, "sign-in": true} {
		changes["address at a "+way] = accountChange{func(o *accountDesk) error {
			return o.node(&desk.AdmitIdentity{Issuer: "ldap://d", Subject: "1", Account: "ana", Email: o.hash() + "@x.example", SignIn: signIn})
		}, desk.EmailSet, "device here other stream"}
		changes["role at a "+way] = accountChange{func(o *accountDesk) error {
			return o.node(&desk.AdmitIdentity{Issuer: "ldap://d", Subject: "1", Account: "ana", Managed: true, Role: desk.RoleLead, OwnDepartments: true, SignIn: signIn})
		}, desk.RoleSet, "device link"}
	}

	for _, way := range []string{"her page", "an admin's page", "the command line"} {
		add := func(name string, kind desk.ChangeKind, left string, c func(o *accountDesk) desk.Command) {
			changes[name+" on "+way] = accountChange{func(o *accountDesk) error {
				return o.do(map[string]desk.Actor{
					"her page": desk.StaffActor("ana", o.here), "an admin's page": desk.StaffActor("rosa", "s"), "the command line": {Kind: desk.AdminKind, ID: "root"},
				}[way], c(o))
			}, kind, left}
		}

		step := "device link stream"
		if way == "her page" {
			step = "device here link stream"
		}

		add("password", desk.PasswordSet, "device here stream", func(o *accountDesk) desk.Command {
			return &desk.SetWebPassword{
				Account: "ana",
				PHC:     o.phc(),
				Keep:    o.here,
			}
		})

		add("device", desk.DeviceAdded, all, func(o *accountDesk) desk.Command { return o.device(o.hash()) })
		add("device revoked", desk.DeviceRevoked, "here link other stream", func(*accountDesk) desk.Command { return &desk.RevokeDevice{Account: "ana", Device: "phone"} })
		add("second step", desk.TwoFactorNew, step, func(o *accountDesk) desk.Command {
			return &desk.SetSecondFactor{Account: "ana", Secret: []byte(o.hash())}
		})
		add("second step off", desk.TwoFactorOff, step, func(*accountDesk) desk.Command { return &desk.RemoveSecondFactor{Account: "ana"} })
		if way == "her page" {
			continue
		}

		add("address", desk.EmailSet, "device here other stream", func(o *accountDesk) desk.Command {
			return o.edit(func(p *desk.Staff) { p.Email = o.hash() + "@x.example" })
		})
		add("role", desk.RoleSet, "device link", func(o *accountDesk) desk.Command { return o.edit(func(p *desk.Staff) { p.Role = p.Role%4 + 1 }) })
		add("XMPP address", desk.XMPPAddressSet, all, func(o *accountDesk) desk.Command {
			return &desk.SetStaffAddress{Account: "ana", Address: o.hash() + "@x.example"}
		})

		add("separated", desk.IdentityUnlinked, "device link stream", func(*accountDesk) desk.Command { return &desk.RemoveIdentity{Issuer: "https://u", Subject: "1"} })
		add("name", "", all, func(o *accountDesk) desk.Command { return o.edit(func(p *desk.Staff) { p.Name = o.hash() }) })
	}

	return changes
}

// What is revoked and who is notified depend on the change, not on the command that made it.
func TestAccountChangeSideEffects(t *testing.T) {
	for name, c := range accountChanges() {
		t.Run(name, func(t *testing.T) {
			o := newAccountDesk(t)
			o.addCredentials()
			o.must(c.do(o))
			if left := o.remaining(); left != c.left {
				t.Errorf("left: %q, want %q", left, c.left)
			}

			var got, want []string
			for _, n := range o.mails() {
				got = append(got, fmt.Sprint(n.To, len(n.Changes), n.Changes[0].Kind))
			}

			if _, now := o.credentials(); c.kind != "" {
				want = slices.Compact([]string{fmt.Sprint(anaMail, 1, c.kind), fmt.Sprint(now, 1, c.kind)})
			}
			if !slices.Equal(slices.Sorted(slices.Values(got)), slices.Sorted(slices.Values(want))) {
				t.Errorf("told %q, want %q", got, want)
			}
		})
	}
}

// After any changes, each address that the account had before or after one is notified within an hour.
// A command that changes nothing sends no notice, and each address is rate-limited.
func TestAccountOwnerIsNotified(t *testing.T) {
	changes := accountChanges()
	names := slices.Sorted(maps.Keys(changes))
	rapid.Check(t, func(t *rapid.T) {
		o := newAccountDesk(t)
		o.addCredentials()
		want := map[string]int{}
		got := map[string]int{}
		sent := map[string][]desk.Time{}

		read := func() {
			for _, n := range o.mails() {
				got[n.To] += len(n.Changes)
				if slices.ContainsFunc(n.Changes, func(c desk.AccountChange) bool { return c.Kind == desk.EmailSet }) {
					continue // that notice is never delayed
				}
				sent[n.To] = append(sent[n.To], o.s.Now())
				if at := sent[n.To]; len(at) > 5 && o.s.Now().Sub(at[len(at)-6]) < time.Hour {
					t.Fatalf("six mails within an hour to %s", n.To)
				}
			}
		}

		for _, name := range rapid.SliceOfN(rapid.SampledFrom(names), 1, 15).Draw(t, "changes") {
			before, old := o.credentials()
			_ = changes[name].do(o) // some sequences are refused
			if after, now := o.credentials(); after != before {
				for _, to := range slices.Compact([]string{old, now}) {
					want[to]++
				}
			}

			o.must(o.s.Advance(time.Duration(rapid.IntRange(0, 10).Draw(t, "minutes")) * time.Minute))
			read()
		}

		o.must(o.s.Advance(time.Hour))
		read()
		if !maps.Equal(got, want) {
			t.Fatalf("told of %v changes, want %v", got, want)
		}
	})
}

// Adding and inviting staff sends no notice. Setting up the account then sends one.
func TestAccountSetupLimitsNotices(t *testing.T) {
	o := newAccountDesk(t)
	o.must(o.s.Admin(o.edit(func(p *desk.Staff) { p.Role = desk.RoleLead })))
	o.must(o.node(&desk.AdmitIdentity{Issuer: "ldap://d", Subject: "2", Account: "nia", Email: "nia@library.example", Role: desk.RoleOperator}))
	o.must(o.byLink(desk.LinkInvite))

	for _, c := range []desk.Command{o.device("phone"), o.device("laptop"), &desk.SetSecondFactor{Account: "ana", Secret: []byte("a")}} {
		o.must(o.do(desk.StaffActor("ana", "s"), c))
		if early := o.mails(); len(early) > 0 {
			t.Fatalf("told of %+v", early[0])
		}
	}

	o.must(o.s.Advance(15 * time.Minute))
	if mails := o.mails(); len(mails) != 1 || len(mails[0].Changes) != 3 {
		t.Errorf("afterwards: %+v", mails)
	}
}

// The link in the owner's email revokes all of an intruder's access, even if the intruder used their
// own link first.
func TestDisownAccountChanges(t *testing.T) {
	o := newAccountDesk(t)
	o.addCredentials()
	disown := func(hash string) error { return o.node(&desk.DisownAccountChanges{Hash: hash}) }
	o.must(o.s.Admin(o.edit(func(p *desk.Staff) { p.Email = "thief@x.example" })))
	first := o.mails()
	o.must(disown(first[1].Hash))
	o.must(o.byLink(desk.LinkReset))
	o.must(o.s.Admin(o.device("phone")))
	o.must(o.node(&desk.AdmitIdentity{Issuer: "https://p", Subject: "1", Account: "ana", Join: true}))
	o.must(o.node(&desk.OpenWebSession{Hash: o.hash(), Account: "ana"}))
	later := o.mails()
	o.must(disown(first[0].Hash))
	ways, address := o.credentials()
	if left := o.remaining(); first[0].To != anaMail || left != "" || address != "" || strings.Contains(ways, "argon2id") || strings.Contains(ways, "https://p") {
		t.Errorf("left %q of %q", left, ways)
	}

	for name, hash := range map[string]string{"a used link": first[0].Hash, "the thief's link": later[0].Hash, "no link": ""} {
		if err := disown(hash); !errors.Is(err, &desk.Error{Code: desk.NotFound}) {
			t.Errorf("%s: got %v, want NotFound", name, err)
		}
	}

	o.must(o.s.Admin(o.edit(func(p *desk.Staff) { p.Email = anaMail })))
	old := o.mails()
	o.must(o.s.Advance(desk.DisownTTL))
	if err := disown(old[0].Hash); !errors.Is(err, &desk.Error{Code: desk.NotFound}) {
		t.Errorf("an old link: %v", err)
	}
}

// The notice of an address change is sent at once, even after the rate limit has been reached.
func TestEmailAccountChangeNoticeIsImmediate(t *testing.T) {
	o := newAccountDesk(t)
	o.addCredentials()
	for i := range 6 {
		o.must(o.s.Admin(o.device(fmt.Sprint("laptop ", i))))
		o.mails()
	}

	o.must(o.s.Admin(&desk.SetStaff{Staff: desk.Staff{
		Account:    "ana",
		Name:       "Ana",
		PublicName: "Ana",
		Role:       desk.RoleOperator,
		Email:      "other@x.example",
	}}))

	if !slices.ContainsFunc(o.mails(), func(n *desk.AccountChangeNotice) bool { return n.To == anaMail }) {
		t.Error("the old address hears nothing")
	}
}

func TestDisownRevokesIntrudersLinks(t *testing.T) {
	for _, addresses := range [][]string{
		{"thief@x.example", "thief@y.example"},
		{"thief@x.example", anaMail},
		{"thief@x.example", anaMail, "Thief@x.example"},
	} {
		o := newAccountDesk(t)
		o.addCredentials()
		o.must(o.do(ana, &desk.SetAccountData{
			Namespace: desk.CalendarNamespace,
			Item:      "address",
			Data:      []byte("hash"),
		}))
		var notices []*desk.AccountChangeNotice
		for _, address := range addresses {
			o.must(o.s.Admin(o.edit(func(p *desk.Staff) { p.Email = address })))
			notices = append(notices, o.mails()...)
		}

		o.must(o.node(&desk.DisownAccountChanges{Hash: notices[0].Hash}))

		for _, n := range notices {
			if err := o.node(&desk.DisownAccountChanges{Hash: n.Hash}); !desk.IsNotFound(err) {
				t.Errorf("%v: link sent to %s: got %v, want not found", addresses, n.To, err)
			}
		}
		o.must(o.s.View(t.Context(), ana, func(r desk.Reader) error {
			if got := r.AccountData(desk.CalendarNamespace, "address"); len(got) > 0 {
				t.Errorf("calendar link = %q, want none", got)
			}
			return nil
		}))
	}
}
