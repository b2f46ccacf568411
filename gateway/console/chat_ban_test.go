// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"
	"testing"

	"refdesk/cluster/desk"
)

func TestBanBlocksAddressOnlyOnRequest(t *testing.T) {
	for _, c := range []struct {
		typed   string
		form    map[string][]string
		blocked bool
		note    string
	}{
		{typed: "!ban"},
		{typed: "!ban ip", note: "ip"},
		{typed: "!ban IP address keeps changing", note: "IP address keeps changing"},
		{typed: "!ban -- ip lawyer", note: "-- ip lawyer"},
		{typed: "!ban he typed --ip", note: "he typed --ip"},
		{typed: "!ban --ip", blocked: true},
		{typed: "!ban 1 --IP came back", blocked: true, note: "came back"},
		{form: map[string][]string{varWhy: {"--ip"}}, note: "--ip"},
		{form: map[string][]string{varWhy: {"rude"}, varBanAddress: {"0"}}, note: "rude"},
		{form: map[string][]string{varWhy: {"rude"}, varBanAddress: {"true"}}, blocked: true, note: "rude"},
	} {
		s, bot := newClaimedDesk(t)
		in := Input{Actor: staff("sally"), Conversation: Conversation{Chat: 1}, Body: c.typed}
		var err error
		if c.form != nil {
			_, err = bot.Submit(t.Context(), in, "ban", c.form)
		} else {
			_, err = bot.Handle(t.Context(), in)
		}
		if err != nil {
			t.Fatal(err)
		}

		s.mustDo(desk.NodeActor("n0"), &desk.BanNetwork{Chat: 1, Mark: "school"})
		s.read(desk.NodeActor("n0"), func(r desk.Reader) error {
			if got := r.Banned([]string{"school"}, "reference", s.Now()); got != c.blocked {
				t.Errorf("%+v: address blocked = %t", c, got)
			}

			messages, err := r.ChatMessages(1, 0, 0)
			note := ""
			if i := slices.IndexFunc(messages, func(m *desk.ChatMessage) bool { return m.Kind == desk.NoteMessage }); i >= 0 {
				note = messages[i].Text
			}
			if note != c.note {
				t.Errorf("%+v: got the note %q", c, note)
			}
			return err
		})
	}
}

func TestSecondBanSaysHowToBlockAddress(t *testing.T) {
	sr := newScriptRunner(t)
	sr.assertTalk("Mia asks reference: Hi; sally: 1; sally@1: !ban rude")
	sr.assertTalk("sally@1: !ban --ip rude", "Not banned", "ban them in their next chat")
}
