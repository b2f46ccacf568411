// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/bridge/mail"
	"refdesk/bridge/mail/mimeparse"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

func (r *rig) forwardItems(ticket uint64) (items []desk.ForwardItem) {
	r.desk.Read(func(rd desk.Reader) error {
		t, err := rd.Ticket(ticket)
		if err == nil {
			items = rd.ForwardItems(t)
		}
		return err
	})
	return items
}

func TestForwardThroughPostfixAndDovecot(t *testing.T) {
	r := newReal(t)
	r.startBridge()

	asked := r.incoming(patronAddress, "I get error 403.", nil)
	asked.Files = []mail.File{
		{Name: "passport.txt", Type: "application/octet-stream", Data: []byte("private")},
		{Name: "error.txt", Type: "application/octet-stream", Data: []byte("missing affiliation")},
	}
	r.post.Inject(patronAddress, "help@desk.test", string(r.encode(asked)))
	r.waitForMail("alice", 1)
	parent := r.desk.Tickets()[0].Number

	x := &desk.ForwardTicket{Ticket: parent, To: []string{expertAddress}, Text: "Can you check?"}
	for _, item := range r.forwardItems(parent) {
		if item.Kind == desk.ItemMessage || item.File.Name == "error.txt" {
			x.Include = append(x.Include, item.ID)
		}
	}
	child := r.desk.Staff("ana", x).Ticket

	forward := r.waitForMail("bob", 1)
	assertSubject(t, forward, "Fwd: Journal access [#2]")
	raw := r.box.Mails("bob", "")[0]
	hasFile := len(forward.Attachments) == 1 && strings.Contains(raw, base64.StdEncoding.EncodeToString(asked.Files[1].Data))
	if !hasFile || !strings.Contains(forward.Text, "> I get error 403.") || strings.Contains(raw, patronAddress) {
		t.Errorf("want the question and error.txt without the patron's address, got:\n%s", raw)
	}

	r.answer(parent, "I have asked IT.")
	r.waitForMail("alice", 2)
	r.post.Inject(expertAddress, forward.ReplyTo[0].Addr, string(r.encode(r.incoming(expertAddress, "She was a leaver.", forward))))
	if e := r.waitForEntries(child, 3); e.Text != "She was a leaver." || e.Held != desk.NotHeld {
		t.Errorf("got reply %+v, want its own text, not held", e)
	}
	testenv.Eventually(t, "the parent reopens", func() bool { return r.desk.Tickets()[0].State == desk.TicketOpen })

	r.answer(child, "Thanks.")
	assertQuote(t, r.waitForMail("bob", 2), "She was a leaver.")
	r.answer(parent, "It is fixed.")
	answer := r.waitForMail("alice", 3)
	assertSubject(t, answer, "Re: Journal access")
	assertQuote(t, answer, "I get error 403.")
}

// audience is the patron or one outside team.
type audience struct {
	address string
	ticket  uint64
	known   []string      // the secrets that it wrote, or that staff chose to send it
	last    *mail.Message // the latest email that it received
}

// leakWorld runs random conversations in which every text, file, address, token and Message-ID is a
// unique secret.
type leakWorld struct {
	*rig
	random  *rand.Rand
	sides   []*audience // the patron is first
	secrets []string
	checked map[uint64]bool // by MailOut.ID
}

const leakPatronName = "Zelda Quillfeather"

// give registers secrets that only one side knows, or none if side is nil.
func (w *leakWorld) give(side *audience, secrets ...string) {
	w.secrets = append(w.secrets, secrets...)
	if side != nil {
		side.known = append(side.known, secrets...)
	}
}

func (w *leakWorld) newText(side *audience) string {
	text := fmt.Sprintf("secret%dx", len(w.secrets))
	w.give(side, text)
	return text
}

func (w *leakWorld) anySide() *audience { return w.sides[w.random.IntN(len(w.sides))] }

// encodedContent returns a test file's content as an email has it. The content is the file's name.
func encodedContent(name string) string { return base64.StdEncoding.EncodeToString([]byte(name)) }

// receive ingests an email from one side. It may copy another side or use that side's token, and is
// admitted if it is held.
func (w *leakWorld) receive(from *audience) desk.Result {
	d := w.incoming(from.address, w.newText(from), from.last)
	w.give(from, d.MessageID)
	for range w.random.IntN(3) {
		name := w.newText(from)
		w.give(from, encodedContent(name))
		d.Files = append(d.Files, mail.File{Name: name, Type: "application/octet-stream", Data: []byte(name)})
	}

	patron := w.sides[0]
	if from == patron {
		d.From.Name = leakPatronName
	}
	if other := w.anySide(); other != from && other.last != nil && (from == patron || other == patron) {
		if w.random.IntN(2) == 0 {
			d.To = other.last.ReplyTo
		} else {
			d.Cc = []mimeparse.Address{{Addr: other.address}}
		}
	}

	result := w.ingestDraft(d)
	w.desk.Staff("ana", &desk.AcceptHeldEntry{Ticket: result.Ticket, Entry: result.Entry})
	return result
}

// forward sends a random selection to a new team, and checks that all of it arrives.
func (w *leakWorld) forward() {
	team := &audience{address: fmt.Sprintf("team%d@uni.test", len(w.sides))}
	w.give(team, team.address)
	x := &desk.ForwardTicket{Ticket: w.sides[0].ticket, To: []string{team.address}, Text: w.newText(team)}

	for _, item := range w.forwardItems(x.Ticket) {
		if strings.HasPrefix(item.Text, "Note") {
			w.t.Fatalf("a note is offered: %+v", item)
		}
		if w.random.IntN(2) == 0 {
			continue
		}

		x.Include = append(x.Include, item.ID)
		ticked := item.Text + " " + item.File.Name + " " + encodedContent(item.File.Name)
		for _, secret := range w.secrets {
			if strings.Contains(ticked, secret) {
				team.known = append(team.known, secret)
			}
		}
	}

	sent := w.desk.Staff("ana", x)
	team.ticket = sent.Ticket
	w.sides = append(w.sides, team)

	w.b.composePending(w.t.Context())
	m, raw := w.parsed(sent.Ticket, sent.Entry)
	for _, secret := range team.known {
		if !strings.Contains(m.Text+string(raw), secret) {
			w.t.Fatalf("ticked %s is missing from:\n%s", secret, raw)
		}
	}
}

// assertNoLeak checks every new email.
func (w *leakWorld) assertNoLeak() {
	w.b.composePending(w.t.Context())
	for _, side := range w.sides {
		for _, out := range w.desk.Mails(side.ticket) {
			if w.checked[out.ID] {
				continue
			}
			w.checked[out.ID] = true
			if !slices.Equal(out.To, []string{side.address}) {
				w.t.Fatalf("got recipients %v, want only %s", out.To, side.address)
			}

			m, raw := w.parsed(out.Ticket, out.Entry)
			side.last = m
			unfolded := m.Text + string(bytes.ReplaceAll(raw, []byte("=\r\n"), nil))
			for _, secret := range w.secrets {
				if strings.Contains(unfolded, secret) && !slices.Contains(side.known, secret) {
					w.t.Fatalf("%s leaked to %s in:\n%s", secret, side.address, raw)
				}
			}
			w.give(side, m.MessageID, m.ReplyTo[0].Addr, w.keysOf(side.ticket).RefTag(side.ticket))
		}
	}
}

func (w *leakWorld) step() {
	side := w.anySide()
	switch w.random.IntN(7) {
	case 0:
		w.forward()
	case 1:
		w.desk.Staff("ana", &desk.AddNote{Ticket: w.sides[0].ticket, Text: "Note " + w.newText(nil)})
	case 2, 3:
		w.receive(side)
	case 4: // try to quote an entry of another side
		if other := w.anySide(); other != side {
			choice := desk.QuoteChoice{Entry: desk.EntryRef{Ticket: other.ticket, Entry: 1 + w.random.Uint64N(4)}}
			w.desk.Staff("ana", &desk.ReplyTicket{Ticket: side.ticket, Text: w.newText(side), Quote: choice})
		}
	default:
		w.answer(side.ticket, w.newText(side))
	}
}

func TestForwardsLeakNothing(t *testing.T) {
	seeds := uint64(40)
	if testing.Short() {
		seeds = 10
	}

	for seed := range seeds {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			patron := &audience{address: patronAddress}
			w := &leakWorld{rig: newRig(t), random: rand.New(rand.NewPCG(seed, 0)), sides: []*audience{patron}, checked: map[uint64]bool{}}
			w.give(patron, patronAddress, leakPatronName)
			patron.ticket = w.receive(patron).Ticket
			w.assertNoLeak()
			w.forward()

			for range 30 {
				w.assertNoLeak()
				w.desk.Advance(time.Minute)
				w.step()
			}
			w.assertNoLeak()
		})
	}
}
