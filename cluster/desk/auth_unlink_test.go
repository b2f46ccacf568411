// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

// The issuers at which addCredentials links ana.
const (
	anaProvider  = "https://u"
	anaDirectory = "ldap://d"
)

// addEveryCredential extends addCredentials, and returns the hash of a "That wasn't me" link.
func (o *accountDesk) addEveryCredential() (notice string) {
	ana := desk.StaffActor("ana", "")
	o.must(o.s.Admin(&desk.SetWebPassword{Account: "rosa", PHC: o.phc()}))
	o.must(o.s.Admin(o.edit(func(p *desk.Staff) { p.Role = desk.RoleAdmin })))
	o.addCredentials()

	o.must(o.s.Admin(&desk.SetSetting{Setting: desk.Setting{Name: desk.StaffMailSetting, Value: desk.SettingOn}}))
	o.must(o.do(ana, &desk.SetStaffMail{Account: "ana", On: true}))
	o.must(o.do(ana, &desk.CreateOneTimeLink{Hash: o.hash(), Kind: desk.LinkReset, Account: "ben"}))
	o.must(o.s.Admin(&desk.SetStaffAddress{Account: "ana", Address: "ana@chat.example"}))
	return o.mails()[0].Hash
}

// storedCredentials lists what is left of addEveryCredential. The account must be enabled.
func (o *accountDesk) storedCredentials(notice string) string {
	out := strings.Fields(o.remaining())
	add := func(name string, present bool) {
		if present {
			out = append(out, name)
		}
	}

	o.read(func(r desk.Reader) error {
		p, err := r.StaffMember("ana")
		_, _, noticeErr := r.AccountChangeNotice(notice, o.s.Now())
		add("password", r.CanSignIn("ana", nil))
		add("factor", r.SecondFactor("ana") != nil)
		add("oidc", len(r.Identities(anaProvider)) > 0)
		add("ldap", len(r.Identities(anaDirectory)) > 0)
		add("email", p.Email != "")
		add("reply-address", r.StaffMail("ana") != nil)
		add("jid", r.StaffAddress("ana", "").State == desk.AddressConnected)
		add("colleague-link", len(r.OneTimeLinks("ben")) > 0)
		add("notice", noticeErr == nil)
		return err
	})
	return strings.Join(out, " ")
}

func TestCredentialsAfterAccessEnds(t *testing.T) {
	run := func(c desk.Command) func(*accountDesk, string) {
		return func(o *accountDesk, _ string) { o.must(o.s.Admin(c)) }
	}
	const blocked = "device password factor oidc ldap email reply-address jid notice"

	for name, c := range map[string]struct {
		end  func(o *accountDesk, notice string)
		want string
	}{
		"wrong OIDC user": {run(&desk.RemoveIdentity{Issuer: anaProvider, Subject: "1", WrongPerson: true}), ""},
		"wrong LDAP user": {run(&desk.RemoveIdentity{Issuer: anaDirectory, Subject: "1", WrongPerson: true}), ""},
		"wrong person":    {run(&desk.RemoveIdentity{Account: "ana", WrongPerson: true}), ""},
		"password reset": {
			func(o *accountDesk, _ string) { o.must(o.byLink(desk.LinkReset)) },
			"password factor oidc ldap email reply-address jid notice",
		},
		"same OIDC user": {
			run(&desk.RemoveIdentity{Issuer: anaProvider, Subject: "1"}),
			"device link stream password factor ldap email reply-address jid colleague-link notice",
		},
		"same LDAP user": {
			run(&desk.RemoveIdentity{Issuer: anaDirectory, Subject: "1"}),
			"password factor oidc reply-address jid",
		},
		"same user of a former directory": {
			run(&desk.RemoveIdentity{Issuer: anaDirectory, Subject: "1", Former: true}),
			"device link stream password factor oidc email reply-address jid colleague-link notice",
		},
		"disowned": {
			func(o *accountDesk, notice string) { o.must(o.node(&desk.DisownAccountChanges{Hash: notice})) },
			"factor email reply-address jid",
		},
		"disabled":           {run(&desk.DisableStaff{Account: "ana"}), blocked},
		"left the directory": {run(&desk.DisableIdentity{Issuer: anaDirectory, Subject: "1"}), blocked},
		"left the groups": {func(o *accountDesk, _ string) {
			for _, role := range []desk.Role{desk.RoleAdmin, 0} {
				o.must(o.node(&desk.AdmitIdentity{Issuer: anaProvider, Subject: "1", Account: "ana", Role: role, Managed: true, SignIn: true}))
			}
		}, blocked},
		"idle": {func(o *accountDesk, _ string) {
			o.must(o.s.Admin(&desk.SetSetting{Setting: desk.Setting{Name: desk.IdleDaysSetting, Value: "1"}}))
			o.must(o.node(&desk.DisableIdleAccounts{Issuer: anaProvider}))
			o.must(o.s.Advance(25 * time.Hour))
			o.must(o.node(&desk.DisableIdleAccounts{Issuer: anaProvider}))
		}, blocked},
	} {
		t.Run(name, func(t *testing.T) {
			o := newAccountDesk(t)
			notice := o.addEveryCredential()
			c.end(o, notice)

			o.must(o.s.Admin(o.edit(func(p *desk.Staff) {
				if want := c.want == blocked; p.Disabled != want {
					t.Errorf("disabled = %t, want %t", p.Disabled, want)
				}
				p.Disabled = false
			})))
			if got := o.storedCredentials(notice); got != c.want {
				t.Errorf("credentials = %q, want %q", got, c.want)
			}
		})
	}
}

func TestDisownUnlinksFirstIdentity(t *testing.T) {
	oidc := desk.AdmitIdentity{Issuer: anaProvider, Subject: "1", Account: "ana", Email: anaMail, EmailVerified: true, Role: operator}
	ldap := desk.AdmitIdentity{Issuer: anaDirectory, Subject: "1", Account: "ana", Role: operator}
	admit := func(o *accountDesk, x desk.AdmitIdentity) { o.must(o.node(&x)) }

	for name, c := range map[string]struct {
		user desk.AdmitIdentity
		link func(*accountDesk, desk.AdmitIdentity)
	}{
		"email":    {oidc, admit},
		"username": {ldap, admit},
		"invitation": {oidc, func(o *accountDesk, x desk.AdmitIdentity) {
			x.Invitation = o.hash()
			o.must(o.s.Admin(&desk.CreateOneTimeLink{Hash: x.Invitation, Kind: desk.LinkInvite, Account: "ana"}))
			admit(o, x)
		}},
		"admin": {oidc, func(o *accountDesk, x desk.AdmitIdentity) {
			o.must(o.node(&desk.RecordUsernameConflict{UsernameConflict: desk.UsernameConflict{Account: "ana", Issuer: x.Issuer, Subject: x.Subject}}))
			o.must(o.s.Admin(&desk.ResolveUsernameConflict{Account: "ana", Subject: x.Subject, Same: true}))
		}},
	} {
		for _, age := range []time.Duration{time.Hour, desk.DisownTTL} {
			t.Run(name+"/"+age.String(), func(t *testing.T) {
				o := newAccountDesk(t)
				user := c.user
				c.link(o, user)
				o.must(o.s.Advance(age))
				if desk.IsDirectory(user.Issuer) {
					user.Issuer = "ldap://moved"
					admit(o, user)
				}

				o.must(o.s.Admin(o.device("phone")))
				o.must(o.node(&desk.DisownAccountChanges{Hash: o.mails()[0].Hash}))
				if age == desk.DisownTTL {
					admit(o, user) // older links are kept
					return
				}

				conflict := &desk.Error{Code: desk.Exists}
				if err := o.node(&user); !errors.Is(err, conflict) {
					t.Errorf("next sign-in: got %v, want a conflict", err)
				}

				o.must(o.s.Admin(&desk.RemoveIdentity{Account: "ana", WrongPerson: true}))
				o.must(o.s.Admin(o.edit(func(p *desk.Staff) { p.Email = anaMail })))
				if err := o.node(&user); !errors.Is(err, conflict) {
					t.Errorf("sign-in once the account is unused again: got %v, want a conflict", err)
				}
			})
		}
	}
}

func TestWrongPersonSparesActorAndLastAdmin(t *testing.T) {
	o := newAccountDesk(t)
	o.addEveryCredential()
	x := &desk.RemoveIdentity{Issuer: anaProvider, Subject: "1", WrongPerson: true}
	conflict := &desk.Error{Code: desk.Conflict}

	if err := o.do(desk.StaffActor("ana", ""), x); !errors.Is(err, conflict) {
		t.Errorf("own account: got %v, want a conflict", err)
	}
	o.must(o.s.Admin(&desk.DisableStaff{Account: "rosa"}))
	if err := o.s.Admin(x); !errors.Is(err, conflict) {
		t.Errorf("last admin: got %v, want a conflict", err)
	}
}

// An emptied account counts as unused again, which must not let the same person in through the directory.
func TestWrongPersonIsNotLinkedByUsername(t *testing.T) {
	o := newAccountDesk(t)
	o.must(o.node(&desk.AdmitIdentity{Issuer: anaProvider, Subject: "1", Account: "kate", Role: operator}))
	o.must(o.s.Admin(&desk.RemoveIdentity{Issuer: anaProvider, Subject: "1", WrongPerson: true}))

	err := o.node(&desk.AdmitIdentity{Issuer: anaDirectory, Subject: "2", Account: "kate", Role: operator})
	if !errors.Is(err, &desk.Error{Code: desk.Exists}) {
		t.Errorf("directory user with the same username: got %v, want a conflict", err)
	}
}

func TestIdleExpiryAfterDirectoryIsRemoved(t *testing.T) {
	both := desk.DisableIdleAccounts{Issuer: university, Directory: anaDirectory}
	providerOnly := desk.DisableIdleAccounts{Issuer: university}

	for name, history := range map[string][]desk.DisableIdleAccounts{
		"removed":          {both, providerOnly},
		"replaced":         {both, {Issuer: university, Directory: "ldap://new"}},
		"removed twice":    {both, providerOnly, both, providerOnly},
		"rolled back once": {both, providerOnly, {Directory: anaDirectory}, providerOnly},
		"provider later":   {both, {}, {}, providerOnly},
	} {
		t.Run(name, func(t *testing.T) {
			p := newProvider(t, "rosa")
			must(t, p.s.Admin(&desk.SetSetting{Setting: desk.Setting{Name: desk.IdleDaysSetting, Value: "90"}}))
			link := func(account, issuer string) {
				p.assertAdmitted(account, operator, func(x *desk.AdmitIdentity) { x.Issuer, x.Join = issuer, true })
			}
			link("ana", anaDirectory)
			link("ben", anaDirectory)
			link("ben", university)

			check := func(x desk.DisableIdleAccounts, afterDays time.Duration) (warned []string) {
				must(t, p.s.Advance(afterDays*24*time.Hour))
				var due bool
				p.read(func(r desk.Reader) {
					due = r.HasIdleAccounts(&x, p.s.Now())
					for _, who := range r.SoonIdleAccount(&x, p.s.Now()) {
						warned = append(warned, who.Account)
					}
				})
				if due {
					must(t, p.s.Admin(&x))
				}
				return slices.Sorted(slices.Values(warned))
			}

			for _, x := range history {
				check(x, 200)
			}
			last := history[len(history)-1]
			if got := check(last, 85); !slices.Equal(got, []string{"ana", "ben"}) {
				t.Errorf("warned %q, want ana and ben", got)
			}
			check(last, 6)
			p.assertAccounts("after 91 days", "ana disabled, ben disabled, lena lead, ", "ana", "ben", "lena")
		})
	}
}

func TestWrongPersonLosesSignature(t *testing.T) {
	o := newAccountDesk(t)
	o.must(o.do(desk.StaffActor("ana", ""), &desk.SetStaffProfile{Account: "ana", PublicName: "Ana", Signature: "Write to x@u.example"}))
	o.must(o.s.Admin(&desk.RemoveIdentity{Account: "ana", WrongPerson: true}))

	o.read(func(r desk.Reader) error {
		if got := r.Signature("ana"); got != "" {
			t.Errorf("signature = %q, want none", got)
		}
		return nil
	})
}
