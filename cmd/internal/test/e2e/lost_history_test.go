// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"refdesk/bridge/mail"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

// followUp replies to an email of the desk with every token that it carried, and returns the text.
func (g *mailRig) followUp(patron string, to *mail.Message) string {
	g.t.Helper()
	text := "Follow-up of " + patron
	g.deliver(0, patron, to.ReplyTo[0].Addr, "Subject: Re: "+to.Subject+"\r\nIn-Reply-To: "+to.MessageID, text+"\r\n\r\n"+to.Text)
	return text
}

func (g *mailRig) assertTicketHas(ticket, text string, want bool) {
	g.t.Helper()
	if got := strings.Contains(g.staffPage(0, "/tickets/"+ticket), text); got != want {
		g.t.Errorf("ticket %s contains %q: got %t, want %t", ticket, text, got, want)
	}
}

// assertLostTokensFail checks that a reply to a lost ticket opens the ticket after the stranger's.
func (g *mailRig) assertLostTokensFail(lost *mail.Message, strangers string) {
	g.t.Helper()
	number, err := strconv.Atoi(strangers)
	if err != nil {
		g.t.Fatal(err)
	}

	text := g.followUp("lost", lost)
	g.assertTicketHas(strangers, text, false)
	g.assertTicketHas(strconv.Itoa(number+1), text, true)
	g.assertTicketHas(strangers, g.followUp("stranger", g.answer(0, strangers)), true)
}

func TestRecoveryReusesNoTokens(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	g := newMailRig(t, 3, demotest.Binary(t))
	kept := g.ask(0, "kept")
	if objections := g.agree(); objections != nil {
		t.Fatalf("nodes did not converge: %v", objections)
	}

	g.shutDown(0)
	lostAnswer := g.answer(1, kept)
	lost := g.ask(1, "lost")
	lostMail := g.answer(1, lost)
	g.kill(1)
	g.kill(2)

	g.mustRun("recover", "--force", "-c", g.nodes[0].file)
	g.ensureRunning(0)
	strangers := g.ask(0, "stranger")
	if strangers == lost {
		t.Errorf("ticket number %s was used again", lost)
	}
	if id := g.answer(0, kept).MessageID; id == lostAnswer.MessageID {
		t.Errorf("Message-ID %s was used again", id)
	}

	g.assertLostTokensFail(lostMail, strangers)
	g.assertTicketHas(kept, g.followUp("kept", lostAnswer), true)
	demotest.AssertVerifies(t, "--dir", g.nodes[0].dir)
}

func TestRestoringTwiceReusesNoTokens(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	g := newMailRig(t, 1, demotest.Binary(t))
	kept := g.ask(0, "kept")
	keptMail := g.answer(0, kept)

	dir := g.nodes[0].dir
	saved := filepath.Join(t.TempDir(), "saved")
	g.mustRun("backup", saved, "--dir", dir)
	restore := func() {
		g.shutDown(0)
		old := filepath.Join(t.TempDir(), "old")
		if err := os.Rename(dir, old); err != nil {
			t.Fatal(err)
		}
		g.mustRun("restore", saved, dir, "--key", filepath.Join(old, "desk.key"))
		g.ensureRunning(0)
	}

	restore()
	lostMail := g.answer(0, g.ask(0, "lost"))
	restore()
	g.assertLostTokensFail(lostMail, g.ask(0, "stranger"))
	g.assertTicketHas(kept, g.followUp("kept", keptMail), true)
}
