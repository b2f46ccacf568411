// SPDX-License-Identifier: Apache-2.0

package router

import "testing"

func TestRingWarnsOfDanger(t *testing.T) {
	h := newTestDesk(t, 1)
	ana := h.online("ana", 0)
	h.openChat("p1", "I want to end my life.")
	ana.receive(bot, "May be in danger: Ida asks")
}

func TestTypedEmailIsOffered(t *testing.T) {
	h := newTestDesk(t, 1)
	ana := h.online("ana", 0)
	p := h.openChat("p1", "Is it in? I am ida@uni.exmaple")
	ana.write(bot, "1")
	ana.receive(c1, "Use it: !email ida@uni.exmaple")
	ana.write(c1, "!email ida@uni.exmaple")
	ana.receive(c1, "The email address is now")

	h.say(p, 1, "Sorry, ida@uni.example.")
	ana.receive(c1, "Use it: !email ida@uni.example")
}
