// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"bytes"
	"fmt"
	"net/http"
	"net/smtp"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	domain "refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/test/compat"
	"refdesk/cmd/internal/test/demotest"
	"refdesk/gateway/web/webtest"
)

// releaseBinary returns the path of the cached refdesk binary of an earlier release. It skips the test
// if the release is left to `make test-releases`.
func releaseBinary(t testing.TB, release compat.Release) string {
	t.Helper()
	testenv.Integration(t)
	return compat.Binary(t, moduleRoot, release)
}

// forReleases runs test as a parallel subtest for each distinct release.
func forReleases(t *testing.T, test func(*testing.T, compat.Release), releases ...compat.Release) {
	for _, release := range compat.Releases() {
		if slices.Contains(releases, release) {
			t.Run(release.Version, func(t *testing.T) {
				t.Parallel()
				test(t, release)
			})
		}
	}
}

// Upgrading from each release preserves open chats, files, tickets and sessions. The release's
// backup still verifies and restores.
func TestUpgradeFromRelease(t *testing.T) {
	t.Parallel()
	testenv.Integration(t)
	forReleases(t, upgradeRunningDesk, compat.Releases()...)
}

func upgradeRunningDesk(t *testing.T, release compat.Release) {
	d := fillDesk(t, startProgram(t, releaseBinary(t, release), 1))
	saved := filepath.Join(t.TempDir(), "saved")
	d.backUp(saved)
	backedUp := d.chat()

	d.phone.close() // or the node would wait for it to say goodbye
	d.Stop()
	d.Program = demotest.Binary(t)
	d.Restart(0)
	mustSucceed(t, d.patron.Post(t.Context(), "The one in the picture."))
	mustSucceed(t, d.phone.post(t.Context(), d.phone.chat, "That is Ben Nevis."))

	d.waitLevel(domain.Level)
	if err := checkListsTicket(d.runningDemo, d.staff, "gryphon"); err != nil {
		t.Error(err)
	}
	assertUpgradedData(t, d.runningDemo, release, d.chat(), saved, backedUp)
}

// usedDesk is a demo with a ticket and an open chat, and the clients that are signed in to it.
type usedDesk struct {
	*runningDemo
	patron  *demotest.Patron
	phone   *writer
	staff   *webClient
	picture []byte
}

// fillDesk gives a new demo a ticket and a chat with a picture.
func fillDesk(t *testing.T, r *runningDemo) *usedDesk {
	t.Helper()
	first := r.Nodes[0]
	d := &usedDesk{
		runningDemo: r,
		patron:      demotest.NewPatron([]string{first.HTTP}, 0),
		phone:       newWriter(t, r.Desk, "ana", "1", 0),
		staff:       newWebClient(t),
		picture:     webtest.Picture(100),
	}

	d.phone.signIn(t)
	r.Until("the department is online", func() error { return demotest.CheckOnline(http.DefaultClient, first.HTTP) })
	mustSucceed(t, d.patron.Open(t.Context(), "reference", "What is this mountain?"))

	d.phone.chat = "c" + d.patron.Chat + "@" + r.ChatDomain
	mustSucceed(t, d.phone.post(t.Context(), "desk@"+r.ChatDomain, d.patron.Chat))
	d.phone.acked = nil
	mustSucceed(t, d.phone.post(t.Context(), d.phone.chat, "Which one do you mean?"))
	d.staff.upload(r, first.HTTP+"/api/v1/chats/"+d.patron.Chat+"/files", d.patron.Opening["token"], "f1", "mountain.png", d.picture)

	d.staff.signIn(first, r.Operator(t, "ana"))
	emailTicket(t, r, d.staff, "gryphon")
	return d
}

// backUp makes a backup with the demo's own program.
func (d *usedDesk) backUp(to string) {
	d.T.Helper()
	if out, err := testenv.Command(d.Program, "backup", to, "--dir", d.DataDir(0)).CombinedOutput(); err != nil {
		d.T.Fatalf("backup: %v, %s", err, out)
	}
}

// emailTicket sends an email about a word, and waits until it is a ticket.
func emailTicket(t *testing.T, r *runningDemo, staff *webClient, word string) {
	t.Helper()
	const from = "ada@patron.test"
	mustSucceed(t, smtp.SendMail(r.SMTP, nil, from, []string{"help@localhost"}, []byte(mailWith(from, word))))
	r.Until("the email is a ticket", func() error { return checkListsTicket(r, staff, word) })
}

func checkListsTicket(r *runningDemo, staff *webClient, word string) error {
	subject := "Scores for " + word + "s"
	if page := staff.get(nodeURL(r.Nodes[0], "staff.localhost", "/tickets")); !bytes.Contains(page, []byte(subject)) {
		return fmt.Errorf("got tickets %.500s, want %q among them", page, subject)
	}
	return nil
}

func (r *runningDemo) waitLevel(want uint64) {
	r.T.Helper()
	r.Until(fmt.Sprint("the desk has level ", want), func() error {
		var s state
		err := ctl.Call(r.T.Context(), r.DataDir(0), "status", nil, &s)
		if err == nil && s.Level != want {
			return fmt.Errorf("it has %d", s.Level)
		}
		return err
	})
}

// ackedChat is what a desk has acknowledged of a chat. Committed archives contain it as JSON.
type ackedChat struct {
	Number   string
	Token    string
	Messages []ackedMessage // the patron's
	Answers  []string
	Picture  []byte
}

type ackedMessage struct {
	ID, Text string
	Seq      uint64
}

func (d *usedDesk) chat() ackedChat {
	c := ackedChat{Number: d.patron.Chat, Token: d.patron.Opening["token"], Answers: slices.Clone(d.phone.acked), Picture: d.picture}
	for _, a := range d.patron.Acked {
		c.Messages = append(c.Messages, ackedMessage{a.ID, a.Text, a.Seq})
	}
	return c
}

// assertServedBy checks that the patron can read the whole chat at a node's URL.
func (c ackedChat) assertServedBy(t *testing.T, url string) {
	t.Helper()
	p := demotest.NewPatron([]string{url}, 0)
	p.Chat = c.Number
	p.Opening = map[string]string{"token": c.Token}
	for _, m := range c.Messages {
		p.Acked = append(p.Acked, demotest.Ack{ID: m.ID, Text: m.Text, Seq: m.Seq})
	}

	events, err := p.History(t.Context(), url)
	mustSucceed(t, err)

	wrong := append(demotest.CheckHistory(p.Acked, events), demotest.CheckAnswers(c.Answers, events)...)
	if !slices.ContainsFunc(events, func(e demotest.Event) bool { return e.Kind == "file" }) {
		wrong = append(wrong, "the file is missing")
	}
	for _, e := range events {
		if e.Kind == "file" && !bytes.Equal(newWebClient(t).get(e.File), c.Picture) {
			wrong = append(wrong, "the file has other bytes")
		}
	}
	if len(wrong) > 0 {
		t.Errorf("the chat at %s: %s", url, strings.Join(wrong, "; "))
	}
}

// assertUpgradedData checks an upgraded desk that has chat, the release's backup in saved that has
// backedUp, and a new backup.
func assertUpgradedData(t *testing.T, r *runningDemo, release compat.Release, chat ackedChat, saved string, backedUp ackedChat) {
	t.Helper()
	key := filepath.Join(r.DataDir(0), "desk.key")
	assertRestores := func(backup string, want ackedChat) {
		t.Helper()
		url, home := demotest.Restore(t, r.Demo, backup, key)
		want.assertServedBy(t, url)
		demotest.AssertVerifies(t, "--dir", home)
	}

	chat.assertServedBy(t, r.Nodes[0].HTTP)
	demotest.AssertVerifies(t, "--dir", r.DataDir(0))
	demotest.AssertVerifies(t, saved, "--key", key)
	assertRestores(saved, backedUp)

	again := filepath.Join(t.TempDir(), "again")
	r.mustRun("backup", again, "--dir", r.DataDir(0))
	demotest.AssertVerifies(t, again, "--key", key)

	// Once upgraded, the desks of all releases have the same kind of backup.
	if release == compat.FirstRelease() || release == compat.LastRelease() {
		assertRestores(again, chat)
	}
}
