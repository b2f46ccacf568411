// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// changesOf runs a command and returns the changes in its last audit entry.
func (l *auditLog) changesOf(c desk.Command) string {
	l.Helper()
	l.do(byAdmin, c)
	all := l.entries()
	a := all[len(all)-1]
	out := strings.TrimSpace(a.Of + " " + a.How)

	for _, c := range a.Changes {
		out += "; " + c.Field
		if c.From+c.To != "" {
			out += " " + c.From + ">" + c.To
		}
	}
	return out
}

func TestAuditRecordsChangedFields(t *testing.T) {
	l := newAuditLog(t)
	hana := func(role desk.Role, name string) desk.Command {
		return &desk.SetStaff{Staff: desk.Staff{
			Account:     "hana",
			Name:        name,
			PublicName:  "Hana",
			Role:        role,
			Departments: []string{"reference"},
		}}
	}

	setting := func(name, value string) desk.Command {
		return &desk.SetSetting{Setting: desk.Setting{Name: name, Value: value}}
	}

	mail := func(server string, version uint64) desk.Command {
		return &desk.SetMailAccount{Account: desk.MailAccount{
			ID:      "help",
			Address: "help@library.example",
			Server:  server,
			TLS:     "tls",
			SignIn:  desk.MailPassword,
			Version: version,
		}}
	}

	for _, x := range []struct {
		do   desk.Command
		want string
	}{
		{hana(desk.RoleOperator, "Hana Ito"), "staff hana added; role >operator; departments >reference"},
		{hana(desk.RoleAdmin, "Hana Sato"), "staff hana; role operator>admin; name"},
		{&desk.DisableStaff{Account: "hana"}, "staff hana; disabled no>yes"},
		{setting("clock.undo", "2m"), "setting clock.undo; value >2m"},
		{setting("clock.undo", ""), "setting clock.undo; value 2m>"},
		{setting("figures.address", "hash"), "setting figures.address; value"},
		{&desk.ChangeSites{Add: []string{"https://a.example", "https://b.example"}}, "setting sites; https://a.example >allowed; https://b.example >allowed"},
		{&desk.ChangeSites{Remove: []string{"https://a.example"}}, "setting sites; https://a.example allowed>"},
		{mail("a.example:465", 0), "mail account help added; SMTP server >a.example:465; SMTP encryption >tls; sign-in >password"},
		{&desk.SetMailSecret{Account: "help", Secret: []byte("sealed")}, "mail account help; password or token"},
		{mail("b.example:465", 1), "mail account help; SMTP server a.example:465>b.example:465; password or token"},
		{&desk.RemoveMailAccount{ID: "help"}, "mail account help removed; SMTP server b.example:465>; SMTP encryption tls>; sign-in password>"},
	} {
		if got := l.changesOf(x.do); got != x.want {
			t.Errorf("got  %s\nwant %s", got, x.want)
		}
	}

	if got := l.do(byNode, setting("mail.box.0a", "57")); got != nil {
		t.Errorf("how far a mailbox was read: %q", got)
	}
	l.verify()
}

// The audit log never contains a name, an address or a text that users typed, in any order of
// commands.
func TestAuditOmitsFreeText(t *testing.T) {
	rapid.Check(t, func(r *rapid.T) {
		l := newAuditLog(t)
		for range 8 {
			w := rapid.SampledFrom([]string{"xyzzy", "Xyzzy Smith", "xyzzy@b.example"}).Draw(r, "words")
			mail := desk.MailAccount{
				ID:      "help",
				Address: "xyzzy@b.example",
				Server:  "a.example:465",
				TLS:     "tls",
				SignIn:  desk.MailPassword,
				User:    w,
				Folder:  w,
			}

			mail.Version = rapid.Uint64Range(0, 1).Draw(r, "version")
			_ = l.s.Admin(rapid.SampledFrom([]desk.Command{
				&desk.SetStaff{Staff: desk.Staff{
					Account:    "hana",
					Name:       w,
					PublicName: w,
					Email:      w,
					Role:       desk.RoleLead,
				}},
				&desk.SetStaffAddress{Account: "ana", Address: w},
				&desk.SetDepartment{Department: desk.Department{ID: "maps", Name: w, Greeting: w}},
				&desk.SetLibrary{Library: desk.Library{ID: "north", Name: w, Profile: w, Helpline: w, URL: "https://b.example/xyzzy"}},
				&desk.RemoveLibrary{ID: "north"},
				&desk.SetMailAccount{Account: mail, Secret: []byte(w)},
				&desk.RemoveMailAccount{ID: "help"},
				&desk.SetSetting{Setting: desk.Setting{Name: desk.HelplineSetting, Value: w}},
				&desk.SetFAQ{FAQ: desk.FAQ{Slug: "xyzzy", Question: w, Answer: w, State: desk.FAQDraft}},
				&desk.DeleteFAQ{Slug: "xyzzy"},
				&desk.SetSecondFactor{Account: "ana", Secret: []byte(w)},
				&desk.AdmitIdentity{Issuer: "https://login.example", Subject: w, Login: w, Name: w, Account: "noa", Role: desk.RoleOperator},
			}).Draw(r, "command"))
		}

		for _, a := range l.entries() {
			if line := fmt.Sprintf("%+v", a); strings.Contains(strings.ToLower(line), "xyzzy") {
				r.Fatalf("an entry quotes it: %s", line)
			}
		}
	})
}

// A phone that keeps reconnecting doesn't fill the log, and opening a page is not a sign-in.
func TestAuditLogsXMPPSignInHourly(t *testing.T) {
	l := newAuditLog(t)
	for i, x := range []struct {
		after    time.Duration
		frontEnd string
		want     int
	}{{0, "xmpp", 1}, {59 * time.Minute, "xmpp", 0}, {time.Minute, desk.WebFrontEnd, 0}, {0, "xmpp", 1}} {
		must(t, l.s.Advance(x.after))
		open := &desk.OpenSession{
			ID:       desktest.SessionID(fmt.Sprint(i)),
			Account:  "ana",
			FrontEnd: x.frontEnd,
			Node:     "n0",
			Resource: "phone",
		}

		if got := l.do(byNode, open); len(got) != x.want {
			t.Errorf("step %d wrote %q", i, got)
		}
	}
}

// The counts of several nodes in one hour are added up, and unknown account names are dropped.
func TestAuditCountsAreAggregated(t *testing.T) {
	l := newAuditLog(t)
	since := l.s.Now()
	for _, name := range []string{"ana", "hunter2", "ana"} {
		count := desk.AuditCount{
			Since:   since,
			Until:   since.Add(time.Hour),
			What:    desk.AuditRefused,
			Account: name,
			Count:   3,
		}
		if got := l.do(byNode, &desk.AddAuditCounts{Counts: []desk.AuditCount{count}}); got != nil {
			t.Errorf("before the hour is over: %q", got)
		}
	}

	must(t, l.s.Advance(time.Hour+2*desk.AuditCountInterval))
	got := l.do(byNode, &desk.AddAuditCounts{})
	all := l.entries()
	if last := all[len(all)-1]; !slices.Equal(got, []string{"ana sign-in-refused"}) || last.Count != 6 || last.Since != since {
		t.Errorf("%q, the last is %+v", got, last)
	}
	l.verify()
}
