// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"errors"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// verificationFixture is a chat whose patron was sent a code.
type verificationFixture struct {
	t      *testing.T
	s      *desktest.Store
	patron desk.Actor
	ana    desk.Actor
	chat   uint64
}

func startVerifying(t *testing.T) *verificationFixture {
	v := &verificationFixture{t: t, s: desktest.NewCurrentStore(), patron: desk.PatronActor("p1"), ana: desk.StaffActor("ana", "x")}
	must(t, v.s.Library())
	must(t, v.s.Connect("ana"))
	result, err := do(t, v.s, desk.Request{Actor: v.patron, Command: &desk.OpenChat{
		ID: "1", Department: "reference", Question: "Hello?", Email: "mia@example.org", Node: "n0",
	}})

	must(t, err)
	v.chat = result.Chat
	v.must(v.ana, &desk.ClaimChat{Chat: v.chat})
	return v
}

func (v *verificationFixture) must(who desk.Actor, c desk.Command) {
	v.t.Helper()
	_, err := do(v.t, v.s, desk.Request{Actor: who, Command: c})
	must(v.t, err)
}

func (v *verificationFixture) record() (chat *desk.Chat) {
	v.t.Helper()
	must(v.t, v.s.View(v.t.Context(), v.ana, func(r desk.Reader) (err error) {
		chat, err = r.Chat(v.chat)
		return err
	}))
	return chat
}

func (v *verificationFixture) send(email, code string) error {
	_, err := do(v.t, v.s, desk.Request{Actor: v.ana, Command: &desk.SendAddressCode{
		Chat: v.chat, Email: email, Hash: desk.CodeHash(v.record(), code), Text: "We have sent you a code.",
	}})
	return err
}

func (v *verificationFixture) postAsPatron(text string) {
	v.must(v.patron, &desk.PostChatMessage{Chat: v.chat, ID: text, Kind: desk.TextMessage, Text: text})
}

func TestAddressCodeFormats(t *testing.T) {
	for text, want := range map[string]bool{
		"123456": true, "123 456": true, "It's 123-456, I think.": true, "１２３４５６": true, "١٢٣٤٥٦": true,
		"123457": false, "12345": false, "1234567": false, "It came!": false,
	} {
		t.Run(text, func(t *testing.T) {
			v := startVerifying(t)
			must(t, v.send("mia@example.org", "123456"))
			v.postAsPatron(text)
			if v.record().Verified != want {
				t.Errorf("verified: %v, want %v", !want, want)
			}
		})
	}
}

// A code becomes invalid after several wrong attempts, when it expires, or when the address changes.
func TestCodesCantBeGuessed(t *testing.T) {
	for rule, before := range map[string]func(*verificationFixture){
		"five wrong ones": func(v *verificationFixture) {
			for _, wrong := range []string{"000001", "000002", "000003", "000004", "000005"} {
				v.postAsPatron(wrong)
			}
		},
		"half an hour later": func(v *verificationFixture) { must(v.t, v.s.Advance(30*time.Minute)) },
		"another address": func(v *verificationFixture) {
			v.must(v.patron, &desk.SetContact{Chat: v.chat, Email: "noor@example.org"})
		},
		"another code": func(v *verificationFixture) { must(v.t, v.send("mia@example.org", "654321")) },
	} {
		t.Run(rule, func(t *testing.T) {
			v := startVerifying(t)
			must(t, v.send("mia@example.org", "123456"))
			before(v)
			v.postAsPatron("123456")
			if v.record().Verified {
				t.Error("the code still counts")
			}
		})
	}
}

func TestVerifiedAddresses(t *testing.T) {
	v := startVerifying(t)
	if err := v.send("mia@elsewhere.example", "123456"); !errors.Is(err, &desk.Error{Code: desk.Conflict, Field: "email"}) {
		t.Errorf("a code for an address that isn't the chat's: %v", err)
	}

	must(t, v.send("mia@example.org", "123456"))
	v.postAsPatron("123456")
	if err := v.send("mia@example.org", "123456"); !errors.Is(err, &desk.Error{Code: desk.Exists, Field: "verified"}) {
		t.Errorf("a code for a verified address: %v", err)
	}

	v.must(v.patron, &desk.SetContact{Chat: v.chat, Email: "Mia@Example.org"})
	if !v.record().Verified {
		t.Error("the same address in other letters isn't verified")
	}

	v.must(v.patron, &desk.SetContact{Chat: v.chat, Email: "noor@example.org"})
	if v.record().Verified {
		t.Error("another address is verified by what was proved for the first")
	}

	for range 4 {
		must(t, v.send("noor@example.org", "123456"))
	}

	if err := v.send("noor@example.org", "123456"); !errors.Is(err, &desk.Error{Code: desk.Busy, Field: "code"}) {
		t.Errorf("the sixth code: %v", err)
	}
}
