// SPDX-License-Identifier: Apache-2.0

package console

import (
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// banAddressOption, before the reason, asks to block the IP address too. It is not a word, so that no
// reason can be mistaken for it.
const banAddressOption = "--ip"

const varBanAddress = "ip"

// sharedAddressWarning completes a sentence about blocking an IP address.
const sharedAddressWarning = "may shut out everyone who shares it, such as a whole school or the library's own Wi-Fi"

func banFields(*formView) []Field {
	return []Field{
		{Var: varWhy, Label: "Reason (saved as a note)", Type: TextSingle},
		{Var: varBanAddress, Label: "Also block their IP address, which " + sharedAddressWarning, Type: Boolean, Values: []string{"0"}},
	}
}

func readBanForm(inv *invocation, v formValues) string {
	inv.banAddress = v.checked(varBanAddress)
	return readReason(inv, v)
}

func banPatron(cc *commandContext, inv invocation) Response {
	why := wording.OneLine(inv.args)
	if first, rest := wording.CutWord(why); !inv.fromForm && strings.EqualFold(first, banAddressOption) {
		inv.banAddress = true
		why = rest

		// The option must not hide a number that was meant to name another chat.
		if other := cc.otherOpenChat(why, inv.chat); other != 0 {
			return cc.refusef("Not banned", "%d is another chat. To use !ban there, send the command to the bot.", other)
		}
	}

	text := "Chat %d is closed, and the patron is banned for 24 hours."
	if inv.banAddress {
		text += " Blocking their IP address " + sharedAddressWarning + "."
	} else {
		text += " The ban covers their browser, not their IP address."
	}

	ban := &desk.BanPatron{Chat: inv.chat, Why: why, Address: inv.banAddress}
	response, ok := cc.try(inv, ban, "Not banned")
	if !ok {
		if ban.Address && response.Refused != nil && response.Refused.Code == desk.Ended {
			response.Text += " To block the IP address of a patron who returns, ban them in their next chat with " + banAddressOption + "."
		}
		return response
	}

	response = response.withText(text, inv.chat)
	return cc.withMentions(response, why).withSteps(cc.step("Lift the ban", "unban", inv.chat))
}

// otherOpenChat returns the number that text starts with, if that is an open chat other than here.
func (cc *commandContext) otherOpenChat(text string, here uint64) uint64 {
	first, _ := wording.CutWord(text)
	n, ok := parseNumber(strings.TrimPrefix(wording.NormalizeWord(first), "#"))
	if !ok || uint64(n) == here || !cc.isOpenChat(uint64(n)) {
		return 0
	}
	return uint64(n)
}
