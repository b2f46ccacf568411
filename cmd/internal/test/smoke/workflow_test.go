// SPDX-License-Identifier: Apache-2.0

package smoke

import (
	"fmt"
	"net/http"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

func TestMain(m *testing.M) { demotest.Main(m) }

// TestChatToTicketAcrossFailover follows one question through three real nodes with Go clients and
// servers only: web chat to XMPP and back, a killed leader, a ticket over SMTP and IMAP, search,
// and a backup with its restore.
func TestChatToTicketAcrossFailover(t *testing.T) {
	t.Parallel()
	provider := startMemoryMail(t)
	r := demotest.Start(t, 3, provider.demoFlags...)
	bot := "desk@" + r.ChatDomain

	leader := r.Leader()
	survivor := r.Nodes[(leader+1)%3]
	ana := demotest.ConnectStaff(t, r, "ana", leader+2)
	r.Until("the department is online", func() error { return demotest.CheckOnline(http.DefaultClient, r.Nodes[leader].HTTP) })

	alice := demotest.NewPatron([]string{r.Nodes[leader].HTTP, survivor.HTTP}, 0)
	contact := map[string]string{"name": "Alice Wren", "email": "alice@patron.test"}
	if err := alice.OpenAs(t.Context(), "reference", "Do you have the 1921 survey map?", contact); err != nil {
		t.Fatal(err)
	}
	chat := "c" + alice.Chat + "@" + r.ChatDomain
	ana.WaitMessage(bot, "1921 survey map")
	ana.Say(bot, alice.Chat)
	ana.WaitMessage(chat, "1921 survey map")

	var answers []string
	exchange := func(question, answer string) {
		if err := alice.Post(t.Context(), question); err != nil {
			t.Fatal(err)
		}
		ana.WaitMessage(chat, question)
		ana.Say(chat, answer)
		answers = append(answers, answer)

		r.Until("the patron has each answer once", func() error {
			events, err := alice.History(t.Context(), survivor.HTTP)
			if problems := demotest.CheckAnswers(answers, events); err == nil && len(problems) > 0 {
				return fmt.Errorf("%q", problems)
			}
			return err
		})
	}
	exchange("It shows the harbour. "+demotest.ManyScripts, "I will look. "+demotest.ManyScripts)
	r.Kill(leader)
	exchange("Any luck?", "I need to ask the archivist.")

	ana.Say(chat, "!ticket Survey map of 1921")
	created := ana.WaitMessage(chat, " is now ticket ")
	number := regexp.MustCompile(` is now ticket (\d+)`).FindStringSubmatch(created)
	if number == nil {
		t.Fatalf("got %q, want a ticket's number", created)
	}
	ticket := number[1]
	thread := "t" + ticket + "@" + r.ChatDomain
	receipt := provider.waitSent()
	if !strings.Contains(receipt.Subject, "#"+ticket) {
		t.Fatalf("subject = %q, want it to contain #%s", receipt.Subject, ticket)
	}

	provider.deliverReply(receipt, "It is for a talk on lighthouses.")
	ana.WaitMessage(thread, "It is for a talk on lighthouses.")
	ana.Say(thread, "The map is on shelf 12.")
	ana.Say(thread, "!send")
	answer := provider.waitSent()
	if !strings.Contains(answer.Text, "shelf 12") || !slices.Contains(answer.References, receipt.MessageID) {
		t.Errorf("got %q with references %q, want the answer in the thread of %s", answer.Text, answer.References, receipt.MessageID)
	}

	var found string
	testenv.Eventually(t, "the search index has the patron's email and its answer", func() bool {
		ana.Say(bot, "find lighthouse") // only the email has this word
		found = ""
		for !strings.Contains(found, "No results") && !strings.Contains(found, "1 conversation") {
			found = ana.WaitMessage(bot, "")
		}
		return strings.Contains(found, "shelf 12")
	})
	if !strings.Contains(found, "Ticket "+ticket+", Alice Wren") {
		t.Errorf("search result = %q, want ticket %s", found, ticket)
	}

	data := r.DataDir((leader + 1) % 3)
	saved := filepath.Join(t.TempDir(), "saved")
	if code, out, errs := demotest.Run(t, "backup", saved, "--dir", data); code != 0 {
		t.Fatalf("backup: exit %d, %s%s", code, out, errs)
	}

	url, restored := demotest.Restore(t, r, saved, filepath.Join(data, "desk.key"))
	events, err := alice.History(t.Context(), url)
	if err != nil {
		t.Fatal(err)
	}
	for _, problem := range append(demotest.CheckHistory(alice.Acked, events), demotest.CheckAnswers(answers, events)...) {
		t.Errorf("the restored chat: %s", problem)
	}
	demotest.AssertVerifies(t, "--dir", restored)
}
