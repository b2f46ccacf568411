// SPDX-License-Identifier: Apache-2.0

package console

import (
	"context"
	"fmt"
	"maps"
	"testing"
	"time"

	"go.uber.org/goleak"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// deskStore adds the console tests' helpers to a desktest.Store, and records the requests it receives.
type deskStore struct {
	*desktest.Store
	t      testing.TB
	done   []desk.Request // what was proposed
	opened map[string]int // how many sessions each account has opened
}

func newDeskStore(t testing.TB) *deskStore { return newDeskStoreAt(t, desk.Level) }

func newDeskStoreAt(t testing.TB, level uint64) *deskStore {
	return &deskStore{Store: desktest.NewStoreAt(level), t: t, opened: map[string]int{}}
}

// clone returns an independent copy of the store, and a console for it.
func (s *deskStore) clone(t *testing.T) (*deskStore, *Console) {
	c := &deskStore{Store: s.Clone(), t: t, opened: maps.Clone(s.opened)}
	return c, New(c, c.Now, Options{Codes: fakeCodes{c}})
}

// fakeCodes implements AddressCodes with a fixed code and sends no email.
type fakeCodes struct{ s *deskStore }

func (c fakeCodes) SendCode(ctx context.Context, actor desk.Actor, number uint64) (desk.Result, error) {
	var chat *desk.Chat
	c.s.read(actor, func(r desk.Reader) (err error) {
		chat, err = r.Chat(number)
		return err
	})

	return c.s.Do(ctx, desk.Request{Actor: actor, Command: &desk.SendAddressCode{
		Chat:  number,
		Email: chat.Email,
		Hash:  desk.CodeHash(chat, "123456"),
		Text:  "We’ve sent a code to " + chat.Email,
	}})
}

func (s *deskStore) Do(ctx context.Context, r desk.Request) (desk.Result, error) {
	s.done = append(s.done, r)
	return s.Store.Do(ctx, r)
}

// events returns the events after the given sequence number.
func (s *deskStore) events(after uint64) []desk.Event {
	s.t.Helper()
	var b desk.Batch
	err := s.Read(func(src desk.ReadTx) (err error) {
		b, err = desk.EventsAfter(src, desk.NodeActor("n0"), desk.TopicAll(), desk.Cursor{Seq: after}, 1000)
		return err
	})
	if err != nil {
		s.t.Fatal(err)
	}
	return b.Events
}

// advance moves the clock forward and fires the timers that become due.
func (s *deskStore) advance(d time.Duration) {
	s.t.Helper()
	if err := s.Advance(d); err != nil {
		s.t.Fatal(err)
	}
}

// mustDo commits a command and fails the test if it is refused.
func (s *deskStore) mustDo(actor desk.Actor, c desk.Command) desk.Result {
	s.t.Helper()
	result, err := s.Do(context.Background(), desk.Request{Actor: actor, Command: c})
	if err != nil {
		s.t.Fatalf("%s by %s: %v", desk.CommandName(c), actor.ID, err)
	}
	return result
}

func (s *deskStore) admin(c desk.Command) {
	s.t.Helper()
	s.mustDo(desk.Actor{Kind: desk.AdminKind, ID: "test"}, c)
}

// populate fills the desk: departments reference (its tags), digital (any tag, may be closed
// without) and archive (any tag, needs one); operators sally, ben and bella, lead lena, trainee tom
// and viewer vera, all of reference; dora of digital. Sally and ben are connected.
func (s *deskStore) populate() {
	s.t.Helper()
	tags := []string{"renewals", "printing", "opening hours", "printers"}
	open := []desk.Interval{{From: desktest.Start.Add(-24 * time.Hour), To: desktest.Start.Add(8 * 7 * 24 * time.Hour)}}
	for _, d := range []desk.Department{
		{ID: "reference", Name: "Reference", Tags: tags, Default: true},
		{ID: "digital", Name: "Digital Learning", TagOptional: true},
		{ID: "archive", Name: "Archive"},
	} {
		s.admin(&desk.SetDepartment{Department: d})
		s.admin(&desk.SetCalendar{Calendar: desk.Calendar{Department: d.ID, Open: open}})
	}

	for _, p := range []desk.Staff{
		{
			Account:     "sally",
			Name:        "Sally Moss",
			PublicName:  "Sally",
			Role:        desk.RoleOperator,
			Departments: []string{"archive", "reference"},
		},
		{
			Account:     "ben",
			Name:        "Ben Okoro",
			PublicName:  "Ben",
			Role:        desk.RoleOperator,
			Departments: []string{"reference"},
		},
		{
			Account:     "bella",
			Name:        "Bella Ferri",
			PublicName:  "Bella",
			Role:        desk.RoleOperator,
			Departments: []string{"reference"},
		},
		{
			Account:     "lena",
			Name:        "Lena Vogt",
			PublicName:  "Lena",
			Role:        desk.RoleLead,
			Departments: []string{"reference"},
		},
		{
			Account:     "tom",
			Name:        "Tom Reed",
			PublicName:  "Tom",
			Role:        desk.RoleTrainee,
			Departments: []string{"reference"},
		},
		{
			Account:     "vera",
			Name:        "Vera Lind",
			PublicName:  "Vera",
			Role:        desk.RoleViewer,
			Departments: []string{"reference"},
		},
		{
			Account:     "dora",
			Name:        "Dora Nagy",
			PublicName:  "Dora",
			Role:        desk.RoleOperator,
			Departments: []string{"digital"},
		},
	} {
		s.admin(&desk.SetStaff{Staff: p, New: true})
	}

	s.connect("sally")
	s.connect("ben")
}

// connect opens a session for an account and shows it online.
func (s *deskStore) connect(account string) {
	s.t.Helper()
	s.opened[account]++
	s.admin(&desk.OpenSession{ID: s.session(account), Account: account, FrontEnd: "xmpp", Node: "n0", Resource: "desk"})
	s.show(account, desk.ShowOnline)
}

// session is the id of an account's newest session.
func (s *deskStore) session(account string) string {
	return fmt.Sprintf("%s-%d", desktest.SessionID(account), s.opened[account])
}

func (s *deskStore) show(account string, show desk.PresenceShow) {
	s.t.Helper()
	s.admin(&desk.SetShow{ID: s.session(account), Show: show})
}

func (s *deskStore) disconnect(account string) {
	s.t.Helper()
	s.admin(&desk.CloseSession{ID: s.session(account)})
}

func staff(account string) desk.Actor { return desk.StaffActor(account, desktest.SessionID(account)) }

func patronActor(name string) desk.Actor {
	return desk.PatronActor(fmt.Sprintf("token-of-%s", name))
}

// openChat opens a chat as a patron and returns its number.
func (s *deskStore) openChat(name string, x desk.OpenChat) uint64 {
	s.t.Helper()
	x.Name = name
	x.Node = "n0"
	if x.ID == "" {
		x.ID = "open-" + name
	}
	return s.mustDo(patronActor(name), &x).Chat
}

// read calls f with the actor's Reader.
func (s *deskStore) read(actor desk.Actor, f func(desk.Reader) error) {
	s.t.Helper()
	if err := s.View(context.Background(), actor, f); err != nil {
		s.t.Fatal(err)
	}
}

// staffTexts returns the messages that staff sent to a chat's patron.
func (s *deskStore) staffTexts(chat uint64) []string {
	s.t.Helper()
	var out []string
	s.read(desk.NodeActor("n0"), func(r desk.Reader) error {
		all, err := r.ChatMessages(chat, 0, 0)
		for _, m := range all {
			if m.Kind == desk.TextMessage && m.From == desk.FromStaff {
				out = append(out, m.Text)
			}
		}
		return err
	})

	return out
}
