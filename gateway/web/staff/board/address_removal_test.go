// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// typeInPanel replaces the email address in the Patron panel, without saving it.
func typeInPanel(s *stafftest.Screen, address string) {
	s.Click("#patron-edit")
	s.Click("#patron-email")
	s.Run(`document.activeElement.select()`)
	s.Press("\b" + address)
}

func TestBrowserAddressOnScreenIsUsed(t *testing.T) {
	v := stafftest.NewLive(t)
	n := v.OpenChat("p1", "Mia", "Books on tribunals?")
	v.Do("ana", &desk.ClaimChat{Chat: n})

	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Click(`#list-mine [data-chat="1"]`)
	setAddress := func(address string) {
		v.Do("ana", &desk.SetContact{Chat: n, Email: address})
		s.WaitFor(`$("#patron-email-value").textContent === "` + address + `"`)
	}

	setAddress("mia@employer.example")
	typeInPanel(s, "")
	s.Click("#patron-save")
	s.WaitFor(`$("#patron-email-value").textContent === "Not given" && $("#pane-lines").textContent.includes("is removed from chat 1")`)

	// The address arrives while the form is open, and is then deleted there.
	s.Choose("ticket")
	s.WaitFor(`$("` + formAddress + `")?.value === ""`)
	setAddress("mia@work.example")
	replaceAddress(s, "\b")
	s.WaitFor(`$("#replaced-address")?.textContent.includes("This removes the chat’s address, mia@work.example")`)
	s.Click(formSubmit)
	s.WaitFor(`$("#patron-email-value").textContent === "Not given" && $("#pane-facts").textContent.includes("needs an email address")`)

	setAddress("mia@hoem.example")
	typeInPanel(s, "mia@home.example")
	s.Choose("ticket")
	s.WaitFor(`$("` + formAddress + `")?.value === "mia@home.example"`)
	s.CheckLayout("unsaved-address-in-ticket-form")
	s.Click(formSubmit)
	s.WaitFor(`$("#patron-form").hidden && $("#patron-email-value").textContent === "mia@home.example"`)
}
