// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestChatFormUsesCorrectedAddress(t *testing.T) {
	const wrong, right = "wrong@patron.example", "mia@patron.example"
	l := stafftest.NewLibrary(t)
	chat := l.OpenChat("p1", "Mia", "Is there a map?")
	l.Do("ana", &desk.ClaimChat{Chat: chat})
	n := l.Do("ana", &desk.OpenTicket{Chat: chat, Email: wrong}).Ticket
	l.Do("ana", &desk.SetTicketRequester{Ticket: n, Email: right})

	bot := console.New(l.Store, l.Store.Now, console.Options{})
	form, err := bot.Form(t.Context(), desk.StaffActor("ana", ""), console.Conversation{Chat: chat}, "ticket")
	if got := fmt.Sprint(form.Fields); err != nil || strings.Contains(got, wrong) || !strings.Contains(got, right) {
		t.Errorf("form = %s, %v, want only the address %s", got, err, right)
	}

	l.Do("ana", &desk.OpenTicket{Chat: chat, Answer: "Yes."})
	if got := l.NewestEntry(n).Recipients; !slices.Equal(got, []string{right}) {
		t.Errorf("recipients = %q, want %s", got, right)
	}
}
