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
	"refdesk/cmd/internal/test/compat"
	"refdesk/gateway/web/webtest"
)

// Upgrading from each release preserves open chats, files, tickets and sessions. The release's
// backup still verifies and restores.
func TestUpgradeFromRelease(t *testing.T) {
	t.Parallel()
	testenv.Integration(t)
	for _, release := range compat.Releases() {
		t.Run(release.Commit[:7], func(t *testing.T) {
			t.Parallel()
			r := startProgram(t, releaseBinary(t, release.Commit), 1)
			first := r.Nodes[0]
			phone := newWriter(t, r.desk, "ana", "1", 0)
			phone.signIn(t)
			r.until("the department is online", func() error { return checkOnline(http.DefaultClient, first.HTTP) })
			p := newPatron([]string{first.HTTP}, 0)
			answers := func(text string) {
				t.Helper()
				if err := phone.post(t.Context(), phone.chat, text); err != nil {
					t.Fatal(err)
				}
			}
			if err := p.open(t.Context(), "reference", "What is this mountain?"); err != nil {
				t.Fatal(err)
			}
			phone.chat = "c" + p.chat + "@" + r.ChatDomain
			if err := phone.post(t.Context(), "desk@"+r.ChatDomain, p.chat); err != nil {
				t.Fatal(err)
			}
			phone.acked = nil
			answers("Which one do you mean?")
			s, picture := newWebClient(t), webtest.Picture(100)
			s.upload(r, first.HTTP+"/api/v1/chats/"+p.chat+"/files", p.opening["token"], "f1", "mountain.png", picture)
			if err := smtp.SendMail(r.SMTP, nil, "ada@patron.test", []string{"help@localhost"}, []byte(mailWith("ada@patron.test", "gryphon"))); err != nil {
				t.Fatal(err)
			}
			s.signIn(first, r.operator(t, "ana"))
			hasTicket := func() error {
				if page := s.get(nodeURL(r.Nodes[0], "staff.localhost", "/tickets")); !bytes.Contains(page, []byte("Scores for gryphons")) {
					return fmt.Errorf("the tickets are %.500s", page)
				}
				return nil
			}
			r.until("the mail is a ticket", hasTicket)
			saved := filepath.Join(t.TempDir(), "saved")
			if out, err := testenv.Command(r.program, "backup", saved, "--dir", r.data(0)).CombinedOutput(); err != nil {
				t.Fatalf("backup: %v, %s", err, out)
			}

			backedUp := *p
			answersBackedUp := phone.acked

			phone.close() // or the node would wait for it to say goodbye
			r.stop()
			r.program = binary(t)
			r.restart(0)
			if err := p.post(t.Context(), "The one in the picture."); err != nil {
				t.Fatal(err)
			}
			answers("That is Ben Nevis.")
			r.until("the desk has the level of this program", func() error {
				if level := r.status(0).Nodes[0].Level; level != domain.Level {
					return fmt.Errorf("it has %d", level)
				}
				return nil
			})
			if err := hasTicket(); err != nil {
				t.Error(err)
			}
			whole := func(url string, p *patron, answers []string) {
				t.Helper()
				events, err := p.history(t.Context(), url)
				if err != nil {
					t.Fatal(err)
				}
				wrong := append(checkHistory(p.acked, events), checkAnswers(answers, events)...)
				if !slices.ContainsFunc(events, func(e event) bool { return e.Kind == "file" }) {
					wrong = append(wrong, "the file is missing")
				}
				for _, e := range events {
					if e.Kind == "file" && !bytes.Equal(s.get(e.File), picture) {
						wrong = append(wrong, "the file has other bytes")
					}
				}
				if len(wrong) > 0 {
					t.Errorf("the chat at %s: %s", url, strings.Join(wrong, "; "))
				}
			}
			whole(r.Nodes[0].HTTP, p, phone.acked)
			key := filepath.Join(r.data(0), "desk.key")
			assertVerifies(t, "--dir", r.data(0))
			assertVerifies(t, saved, "--key", key)

			url, home := restored(t, r, saved, key)
			whole(url, &backedUp, answersBackedUp)
			assertVerifies(t, "--dir", home)

			again := filepath.Join(t.TempDir(), "again")
			if code, out, errs := refdesk(t, "backup", again, "--dir", r.data(0)); code != 0 {
				t.Fatalf("backup: exit %d, %s%s", code, out, errs)
			}
			assertVerifies(t, again, "--key", key)

			// Once upgraded, the desks of all releases have the same kind of backup.
			if release.Commit == compat.FirstRelease || release.Commit == compat.LastRelease {
				url, home := restored(t, r, again, key)
				whole(url, p, phone.acked)
				assertVerifies(t, "--dir", home)
			}
		})
	}
}
