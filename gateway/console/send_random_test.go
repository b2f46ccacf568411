// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/stafftext"
)

var (
	markerRE = regexp.MustCompile(`marker\d+x`)

	// suggestionRE matches a complete command in a text, with its label. Placeholders are in capitals.
	suggestionRE = regexp.MustCompile(`(?m)([^.\n]*): (![a-z0-9]+!?(?: [a-z0-9]+)*)(?:\.(?: |$)|$)`)

	// rejectionRE matches the answers to a command that was not understood or could not be done.
	rejectionRE = regexp.MustCompile(`^(Nothing was (done|sent|changed)|Not [a-z]+:|How many|Which chat|That list|The last list)|no tag`)
)

// randomTalk is Sally's random conversation in one chat or ticket.
type randomTalk struct {
	*scriptRunner
	place   Conversation
	log     []string
	reached map[string]int

	offered string // the marker of the text that the last answer held
	missing int    // texts kept out of the draft that Sally has not been asked about
}

func TestRandomConversations(t *testing.T) {
	slips := []string{"note %s", "tag %s, rude", "!ntoe %s", "Thanks.\nUrgent %s", "/%s\n!close", "Bye !note %s"}
	others := []string{
		"Let me check.", "One more thing.", "!tag printers", "!tags", "!faq renew", "!faq 1 show", "!1", "!c", "!c greeting show",
		"!answers", "!who", "!help", "!queue", "!mine", "!missed", "!wait 2", "!note busy", "!reply", "!status",
	}

	reached := map[string]int{}
	for seed := range testenv.Size(24, 100) {
		r := rand.New(rand.NewPCG(uint64(seed), 1))
		talk := newRandomTalk(t, []Conversation{{Chat: 1}, {Ticket: 3}}[seed%2], reached)
		for i := range 40 {
			switch n := r.IntN(20); {
			case n < 5:
				talk.say(fmt.Sprintf(slips[r.IntN(len(slips))], fmt.Sprintf("marker%dx", i)))
			case n < 9:
				talk.say("!send")
			case n < 10: // failover
				talk.c = New(talk.s, talk.s.Now, talk.c.opts)
			default:
				talk.say(others[r.IntN(len(others))])
			}
		}

		talk.say("Anything else?")
		talk.wait(20 * time.Minute)
	}

	for _, state := range []string{"released", "withheld", "asked", "emailed", "!send held 1", "!faq 1", "!1", "!wait 1 3", "!followup 1"} {
		if reached[state] == 0 {
			t.Errorf("never reached %q; got %v", state, reached)
		}
	}
}

func newRandomTalk(t *testing.T, conversation Conversation, reached map[string]int) *randomTalk {
	talk := &randomTalk{scriptRunner: newScriptRunner(t), place: conversation, reached: reached}
	talk.s.openChat("Mia", desk.OpenChat{Department: "reference", Question: "How do I renew?"})
	talk.s.openChat("Noor", desk.OpenChat{Department: "reference", Question: "Hello?"})
	talk.s.mustDo(staff("sally"), &desk.ClaimChat{Chat: 1})
	addTicket3(talk.s)
	talk.addFixtures()
	return talk
}

func (talk *randomTalk) fail(format string, args ...any) {
	talk.t.Fatalf("%s, after:\n%s", fmt.Sprintf(format, args...), strings.Join(talk.log, "\n"))
}

func (talk *randomTalk) typeAt(c *Console, conversation Conversation, body string) Response {
	in := talk.input("sally", conversation, "")
	in.Body = body
	return handle(talk.t, c, in)
}

// markers returns the markers that have reached the chat's patron or the draft.
func (talk *randomTalk) markers() (found []string, hasDraft bool) {
	texts := talk.s.staffTexts(1)
	talk.s.read(staff("sally"), func(r desk.Reader) error {
		if d, err := r.Draft(3); err == nil {
			texts = append(texts, d.Lines...)
			hasDraft = d.HasReply()
		}
		return nil
	})
	return markerRE.FindAllString(strings.Join(texts, " "), -1), hasDraft
}

// say types a message, and checks what it has released.
func (talk *randomTalk) say(body string) {
	before, hadDraft := talk.markers()
	mails := talk.s.countMails(3)
	a := talk.typeAt(talk.c, talk.place, body)
	talk.log = append(talk.log, "> "+body, a.ForXMPP())

	after, _ := talk.markers()
	released := strings.Join(slices.DeleteFunc(after, func(m string) bool { return slices.Contains(before, m) }), " ")
	next := markerRE.FindString(body)
	switch {
	case body == "!send" && talk.place.Chat != 0:
		if released != talk.offered {
			talk.fail("!send released %q, want %q", released, talk.offered)
		}
		talk.reached[map[bool]string{true: "released", false: "withheld"}[released != ""]]++
	case body == "!1" && talk.place.Ticket != 0 && released != "" && released == talk.offered:
		talk.missing = max(0, talk.missing-1)
	case released != "":
		talk.fail("%q released %q", body, released)
	case body == "!send" && hadDraft:
		emailed := talk.s.countMails(3) > mails
		if emailed != (talk.missing == 0) {
			talk.fail("emailed = %v with %d texts left out", emailed, talk.missing)
		}
		talk.reached[map[bool]string{true: "emailed", false: "asked"}[emailed]]++
		talk.missing = 0
		if !emailed {
			next = talk.offered
		}
	case body == "!send":
		next = talk.offered
	case next != "":
		talk.missing++
	}

	talk.offered = next
	talk.trySuggestions(talk.place, a.ForXMPP())
}

// wait lets time pass, and tries the suggestions in Sally's notifications.
func (talk *randomTalk) wait(d time.Duration) {
	const step = 15 * time.Second
	talk.skipEvents()
	for range d / step {
		talk.s.advance(step)
		for _, e := range talk.s.events(talk.seq) {
			talk.seq = e.Seq
			var text string
			talk.s.read(staff("sally"), func(r desk.Reader) error {
				text = stafftext.EventForXMPP(r, "sally", e).Text
				return nil
			})

			var conversation Conversation
			if e.Chat == 1 {
				conversation.Chat = 1
			}
			talk.trySuggestions(conversation, text)
		}
	}
}

// trySuggestions types each command that text suggests, on a copy of the desk.
func (talk *randomTalk) trySuggestions(shownAt Conversation, text string) {
	for _, m := range suggestionRE.FindAllStringSubmatch(text, -1) {
		c := talk.forkConsole()
		conversation := shownAt
		if strings.HasSuffix(m[1], "the bot") {
			conversation = Conversation{}
		}
		if a := talk.typeAt(c, conversation, m[2]); a.Refused != nil || a.Held || (rejectionRE.MatchString(a.Text) && !asksBeforeSending(a)) {
			talk.fail("%q suggests %q, which answers %q", text, m[2], a.Text)
		}
		talk.reached[m[2]]++
	}
}
