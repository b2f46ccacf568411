// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"refdesk/bridge/mail"
	"refdesk/bridge/mailtest"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

// sentRig is a mailRig whose test files emails in the mailbox's Sent folder, as a provider does.
type sentRig struct {
	*mailRig
	names map[string]string // by Message-ID
}

// file waits for an email that contains text, and copies it to Sent under a name.
func (g *sentRig) file(name, text string) (raw, messageID string) {
	g.t.Helper()
	testenv.Eventually(g.t, "an email with "+text+" arrives", func() bool {
		for _, raw = range g.box.Mails("alice", "") {
			messageID = mail.Parse(g.t.Context(), strings.NewReader(raw)).MessageID
			if strings.Contains(raw, text) && g.names[messageID] == "" {
				return true
			}
		}
		return false
	})

	g.names[messageID] = name
	g.box.Drop("desk/.Sent", raw)
	return raw, messageID
}

// fileOwn adds an email that a person has sent from the mailbox.
func (g *sentRig) fileOwn(name, header, body string) {
	id := "<" + name + "@client.test>"
	g.names[id] = name
	g.box.Drop("desk/.Sent", "From: help@desk.test\r\nTo: alice+ann@patron.test\r\nMessage-ID: "+id+"\r\n"+header+"\r\n\r\n"+body)
}

// waitSent waits until Sent has exactly these emails, in alphabetical order.
func (g *sentRig) waitSent(want string) {
	g.t.Helper()
	err := poll(func() error {
		var got []string
		for _, raw := range g.box.Mails("desk", "Sent") {
			got = append(got, g.names[mail.Parse(g.t.Context(), strings.NewReader(raw)).MessageID])
		}

		slices.Sort(got)
		if strings.Join(got, " ") != want {
			return fmt.Errorf("got %v in Sent, want %s", got, want)
		}
		return nil
	})
	if err != nil {
		g.t.Fatal(err)
	}
}

func (g *sentRig) post(path string, pairs ...string) {
	g.t.Helper()
	staff := newWebClient(g.t)
	staff.signIn(g.Nodes[0], g.Operator(g.t, "ana"))
	staff.send(nodeURL(g.Nodes[0], "staff.localhost", path), "", nil, pairs...)
}

func TestSweepOfSentWithSplitAndRestore(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	box := mailtest.StartDovecot(t)
	server := mailtest.Loopback(mailtest.StartPostfix(t, box, "").MX)
	flags := append(mailFlags(server), mailboxFlags(t, box)...)
	g := &sentRig{&mailRig{box: box, rig: newRig(t, 1, demotest.Binary(t), false, nil, flags...)}, map[string]string{}}
	swept := &sweepRig{rig: g.rig, box: box}
	dir := g.nodes[0].dir
	reply := func(ticket, name string) (raw, messageID string) {
		t.Helper()
		g.post("/tickets/"+ticket+"/reply", "key", demotest.NewID(), "text", "Text of "+name+".", "sure", "1")
		return g.file(name, "Text of "+name+".")
	}

	ann := g.ask(0, "ann")
	g.file("ann-ack", "alice+ann@")
	raw, id := reply(ann, "ann-reply")
	g.post("/tickets/"+ann+"/forward", "to", "alice+team@patron.test", "text", "Please look for it.")
	g.file("ann-forward", "Please look for it.")
	g.fileOwn("own-reply", "In-Reply-To: "+id+"\r\nReferences: "+id, "One more thing.\r\n")
	g.fileOwn("own-forward", "Content-Type: message/rfc822", raw)

	t.Log("a notice goes without an erasure")
	g.mustRun("staff", "add", "zed", "--email", "alice+zed@patron.test", "--dir", dir)
	g.mustRun("staff", "invite", "zed", "--dir", dir)
	g.file("invitation", "alice+zed@")
	g.waitSent("ann-ack ann-forward ann-reply own-forward own-reply")

	t.Log("the reply in a ticket that was split off stays with that ticket")
	g.deliver(0, "ann", "help@desk.test", "Subject: Another\r\nIn-Reply-To: "+id, "And where are the maps?")
	var splits []string
	testenv.Eventually(t, "the second question can be split off", func() bool {
		splits = regexp.MustCompile(`/tickets/\d+/entries/\d+/split`).FindAllString(g.staffPage(0, "/tickets/"+ann), -1)
		return len(splits) > 0
	})
	g.post(slices.Max(splits))
	reply("3", "split-reply")

	g.mustRun("erase", "--ticket", ann, "--yes", "--dir", dir)
	swept.waitListed(0, "done")
	g.waitSent("own-forward own-reply split-reply")

	t.Log("what was sent after a backup stays, although its numbers are used again")
	saved := filepath.Join(t.TempDir(), "backup")
	g.mustRun("backup", saved, "--dir", dir)
	reply("3", "lost-reply")
	g.ask(0, "bob")
	g.file("lost-ack", "alice+bob@")

	g.shutDown(0)
	old := filepath.Join(t.TempDir(), "old")
	mustSucceed(t, os.Rename(dir, old))
	g.mustRun("restore", saved, dir, "--key", filepath.Join(old, "desk.key"))
	g.ensureRunning(0)

	reply("3", "new-reply")
	g.ask(0, "cy")
	g.file("new-ack", "alice+cy@")
	swept.erase(0, "alice+ann")
	const unmatched = "2 emails match no record and stay"
	swept.waitListed(0, "desk done ("+unmatched+")")
	if out := swept.erase(0, "alice+cy"); !strings.Contains(out, unmatched) {
		t.Errorf("got %q, want the number of unmatched emails", out)
	}

	swept.waitListed(0, "desk done ("+unmatched+")")
	g.waitSent("lost-ack lost-reply own-forward own-reply")
}
