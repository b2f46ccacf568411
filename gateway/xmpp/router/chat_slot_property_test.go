// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"mellium.im/xmpp/stream"
	"pgregory.net/rapid"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
	"refdesk/gateway/notify/dispatch"
)

// slotWorld is a desk where ana has her chats in chat slots, on devices that read what comes when
// it suits them.
type slotWorld struct {
	*desktest.Store
	t       *rapid.T
	r       *Router
	member  dispatch.Subscriber
	at      desk.Cursor
	devices []*slotDevice
	typed   int
	chats   uint64
	chosen  map[string]bool // texts that she has sent after she read which chat has the slot
}

// slotDevice is a device and what its user has read there.
type slotDevice struct {
	w      *slotWorld
	name   string
	waits  []slotStanza // not read yet
	heard  []string     // all of them
	on     map[uint64]uint64
	drafts map[uint64]uint64 // by slot: the chat that somebody had in mind when they began to write
	held   map[uint64]string // by slot: a text that the device knows to be held
}

type slotStanza struct {
	el    *element.Element
	token any
}

func (d *slotDevice) ID() string                  { return strings.Repeat(d.name, 8) }
func (d *slotDevice) Account() string             { return "ana" }
func (d *slotDevice) Bare() string                { return "ana@" + domain }
func (d *slotDevice) JID() string                 { return d.Bare() + "/" + d.name }
func (d *slotDevice) Resource() string            { return d.name }
func (d *slotDevice) SetResource(string)          {}
func (d *slotDevice) Close(stream.Error)          {}
func (d *slotDevice) Done() <-chan struct{}       { return nil }
func (d *slotDevice) Device() (string, desk.Time) { return "", 0 }

func (d *slotDevice) HasQueued(context.Context, <-chan time.Time, func(*element.Element) bool) bool {
	return false
}

func (d *slotDevice) Send(el *element.Element, token any) error {
	d.waits = append(d.waits, slotStanza{el, token})
	if body := xmpp.Body(el); body != "" {
		d.heard = append(d.heard, body)
	}
	return nil
}

// Subscribe and SubscribeAll make the world the source of its router's events; settle hands them on.
func (w *slotWorld) Subscribe(_ context.Context, _ string, s dispatch.Subscriber) (desk.Cursor, func(), error) {
	w.member = s
	return w.at, func() {}, nil
}

func (w *slotWorld) SubscribeAll(context.Context, dispatch.Subscriber) (desk.Cursor, error) {
	return w.at, nil
}

// settle waits until the devices have been sent all that has happened.
func (w *slotWorld) settle() {
	var b desk.Batch
	err := w.Read(func(src desk.ReadTx) (err error) {
		b, err = desk.EventsAfter(src, desk.StaffActor("ana", ""), desk.TopicAccount("ana"), w.at, 0)
		return err
	})
	if err != nil {
		w.t.Fatal(err)
	}

	w.at = b.Cursor
	if w.member != nil {
		w.member.HandleEvents(b.Events)
		w.r.member("ana").await(context.Background(), func(context.Context) {})
	}
}

func (w *slotWorld) try(who desk.Actor, c desk.Command) error {
	_, err := w.Do(context.Background(), desk.Request{Actor: who, Command: c})
	w.settle()
	return err
}

func (w *slotWorld) must(err error) {
	if err != nil {
		w.t.Fatal(err)
	}
}

func newSlotWorld(t *rapid.T) *slotWorld {
	w := &slotWorld{Store: desktest.NewCurrentStore(), t: t, chosen: map[string]bool{}}
	w.must(w.Library())
	w.settle()

	r, err := New(Config{
		Domain: domain,
		Node:   "n0",
		Rings:  1 << 20,
		Now:    func() time.Time { return w.Now().Std() },
	}, w.Store, w, nil)

	w.must(err)
	w.r = r
	w.signIn()
	w.must(w.try(desk.StaffActor("ana", ""), &desk.SetSlotMode{Fixed: true}))
	return w
}

// take opens a chat, which ana claims.
func (w *slotWorld) take() {
	w.chats++
	w.must(w.try(desk.PatronActor(fmt.Sprint("p", w.chats)), &desk.OpenChat{
		ID:         "q",
		Department: "reference",
		Question:   "?",
		Node:       "n0",
	}))
	w.must(w.try(desk.StaffActor("ana", ""), &desk.ClaimChat{Chat: w.chats}))
}

func (w *slotWorld) signIn() {
	d := &slotDevice{
		w:      w,
		name:   fmt.Sprint("device", len(w.devices)),
		on:     map[uint64]uint64{},
		drafts: map[uint64]uint64{},
		held:   map[uint64]string{},
	}

	w.must(w.r.Bind(context.Background(), d))
	w.devices = append(w.devices, d)
	w.r.Stanza(context.Background(), d, xmpp.Available("", "", "", ""), 0)
	w.settle()
}

func (w *slotWorld) end() {
	for _, d := range w.devices {
		w.r.End(d)
	}
	w.r.stop()
	w.r.work.Wait()
}

// told finds which chat a slot is said to have: by a chat's introduction, a reminder, or a refusal.
var told = regexp.MustCompile(`(?:NEW CHAT ON LINE \d\nChat |Line \d is chat |chat now, number )(\d+)`)

// read processes the next stanzas of a device.
func (d *slotDevice) read(n int) {
	var tokens []any
	for _, x := range d.waits[:n] {
		if x.token != nil {
			tokens = append(tokens, x.token)
		}

		body := xmpp.Body(x.el)
		if m, slot := told.FindStringSubmatch(body), d.w.r.domains.Conversation(x.el.Attr("from")).Slot; m != nil && slot != 0 {
			d.on[slot], _ = strconv.ParseUint(m[1], 10, 64)
			if text, ok := strings.CutPrefix(body, "[Desk] Not sent: "); ok {
				_, text, _ = strings.Cut(text, `Your text: "`)
				d.held[slot], _, _ = strings.Cut(text, `"`)
			}
		}
	}

	d.waits = d.waits[n:]
	d.w.r.Acked(d, tokens)
}

func (d *slotDevice) send(slot uint64, child *element.Element) {
	d.w.r.Stanza(context.Background(), d, xmpp.Message(xmpp.Chat, "", d.w.r.domains.SlotAddress(slot), newStanzaID(), "").Add(child), 0)
	d.w.settle()
}

// show has the device say with which priority it takes messages.
func (d *slotDevice) show(priority string) {
	d.w.r.Stanza(context.Background(), d, xmpp.Available("", "", "", "").Add(element.Text(xmpp.NSClient, "priority", priority)), 0)
	d.w.settle()
}

// say sends the text in a slot's field.
func (d *slotDevice) say(slot uint64, text string) {
	delete(d.drafts, slot)
	d.send(slot, element.Text(xmpp.NSClient, "body", text))
}

// write types a message for the chat that its writer has in mind.
func (d *slotDevice) write(slot uint64) {
	chat, began := d.drafts[slot]
	if !began {
		chat = d.on[slot]
	}

	d.w.typed++
	text := fmt.Sprintf("Line %d for chat %d.", d.w.typed, chat)
	before := len(d.heard)
	d.say(slot, text)
	if d.w.find(text) {
		return
	}

	for _, said := range d.heard[before:] {
		if strings.Contains(said, text) {
			return
		}
	}
	d.w.t.Fatalf("%q is lost: its writer reads %q", text, d.heard[before:])
}

// find reports whether a patron has a text, and fails if it is one that was meant for another.
func (w *slotWorld) find(text string) (found bool) {
	err := w.View(context.Background(), desk.NodeActor("n0"), func(r desk.Reader) error {
		for chat := uint64(1); chat <= w.chats; chat++ {
			messages, err := r.ChatMessages(chat, 0, 0)
			if err != nil {
				return err
			}

			for _, m := range messages {
				meant := strings.HasSuffix(m.Text, fmt.Sprintf("for chat %d.", chat))
				if m.From == desk.FromStaff && !meant && !w.chosen[m.Text] {
					w.t.Fatalf("the patron of chat %d reads %q", chat, m.Text)
				}
				found = found || m.Text == text
			}
		}
		return nil
	})

	w.must(err)
	return found
}

// doings are drawn; those in front come more often.
var doings = []string{"write", "end", "wait", "take", "read all", "write", "begin", "read", "take", "end", "wait", "ask", "take unheard", "send", "close", "pass", "back", "device"}

// For any order of delivery and reading, text typed for one patron never reaches the next patron in the
// same slot unless the sender confirms it, and no text is lost silently.
func TestSlotReuseNeverMisdelivers(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		w := newSlotWorld(t)
		defer w.end()

		ana := desk.StaffActor("ana", "")
		w.take()
		w.take() // these two stay, so that the others often come to a slot that had another chat
		for range rapid.IntRange(20, 60).Draw(t, "steps") {
			d := w.devices[rapid.IntRange(0, len(w.devices)-1).Draw(t, "device")]
			slot := uint64(rapid.IntRange(3, 4).Draw(t, "line"))
			chat := uint64(rapid.IntRange(3, int(max(w.chats, 3))).Draw(t, "chat"))
			switch what := rapid.SampledFrom(doings).Draw(t, "what"); what {
			case "take":
				w.take()
			case "take unheard": // while a device takes no messages
				d.show("-1")
				w.take()
				d.show("0")
			case "end":
				_ = w.try(ana, &desk.CloseChat{Chat: chat, Tags: []string{"renewals"}})
			case "pass":
				_ = w.try(ana, &desk.ReleaseChat{Chat: chat})
			case "ask": // the patron goes on
				_ = w.try(desk.PatronActor(fmt.Sprint("p", chat)), &desk.PostChatMessage{
					Chat: chat,
					ID:   fmt.Sprint(w.Now()),
					Kind: desk.TextMessage,
					Text: "And?",
				})
			case "back":
				_ = w.try(ana, &desk.ReopenChat{Chat: chat})
			case "wait":
				w.must(w.Advance(time.Duration(rapid.IntRange(1, 20).Draw(t, "minutes")) * time.Minute))
				w.settle()
			case "begin":
				if _, began := d.drafts[slot]; !began {
					d.drafts[slot] = d.on[slot]
					d.send(slot, element.New(xmpp.NSChatStates, "composing"))
				}
			case "write":
				d.write(slot)
			case "read":
				d.read(rapid.IntRange(0, len(d.waits)).Draw(t, "stanzas"))
			case "read all":
				d.read(len(d.waits))
			case "send":
				if text := d.held[slot]; text != "" {
					w.chooseHeld()
					d.say(slot, "!send")
				}
			case "close": // meant for the chat that the device shows
				open := w.open()
				d.say(slot, "!close! renewals")
				for n := range open {
					if now := w.open(); !now[n] && n != d.on[slot] {
						t.Fatalf("the writer meant chat %d, and chat %d is over", d.on[slot], n)
					}
				}
			case "device":
				if len(w.devices) < 3 {
					w.signIn()
				}
			}
		}

		w.find("")
	})
}

// chooseHeld notes that what is held is sent on purpose: there is one text for each chat.
func (w *slotWorld) chooseHeld() {
	err := w.View(context.Background(), desk.StaffActor("ana", ""), func(r desk.Reader) error {
		for chat := uint64(1); chat <= w.chats; chat++ {
			if held, err := r.HeldText(chat); err == nil {
				w.chosen[held.Text] = true
			}
		}
		return nil
	})
	w.must(err)
}

// open are the chats that ana has.
func (w *slotWorld) open() map[uint64]bool {
	out := map[uint64]bool{}
	err := w.View(context.Background(), desk.NodeActor("n0"), func(r desk.Reader) error {
		for _, chat := range r.Chats(desk.ChatFilter{Owner: "ana"}) {
			out[chat.Number] = true
		}
		return nil
	})

	w.must(err)
	return out
}
