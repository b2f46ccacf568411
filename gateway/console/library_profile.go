// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/format/markdown"
	"refdesk/gateway/wording"
)

// profileCommand shows a library's profile, which briefs the staff who answer its patrons. It exists
// only on desks shared by several libraries.
var profileCommand = command{
	name:     "profile",
	node:     "card",
	topic:    topicPatrons,
	args:     "[confirm]",
	label:    "Library profile",
	help:     "shows the profile of the patron's library: hours, fees and contacts",
	longHelp: "Send the bot !profile 42 for the profile of that chat's library, or just !profile for your own. Leads can confirm that the profile is up to date: !profile confirm.",
	minRole:  desk.RoleTrainee,
	scope:    scopeEither,
	number:   anyNumber,
	run:      showProfile,
	ticket:   ticketCommand{run: showProfile},
}

func showProfile(cc *commandContext, inv invocation) Response {
	var all []*desk.Library
	if inv.number() == 0 {
		all = read(cc, func(r desk.Reader) ([]*desk.Library, error) { return r.LibrariesOf(cc.me()) })
	} else if l := find(cc, func(r desk.Reader) (*desk.Library, error) { return r.LibraryOfChat(inv.number()) }); l != nil {
		all = append(all, l)
	}

	word := strings.ToLower(wording.OneLine(trimFullStop(inv.args)))
	switch {
	case cc.err != nil:
		return Response{}
	case word != "" && word != "confirm":
		return cc.refusef(notDone, "%s is no option of !profile.", echoInput(word)).withSteps(
			cc.step("See the library profile", "profile", inv.number()),
			typedOnly(cc.step("Confirm that it is up to date", "profile", inv.number()).withArgs("confirm")),
		)
	case len(all) == 0 && inv.chat != 0:
		return cc.refusef(notDone, "chat %d doesn't belong to a library with a profile.", inv.chat)
	case len(all) == 0 && inv.ticket != 0:
		return cc.refusef(notDone, "ticket %d doesn't belong to a library with a profile.", inv.ticket)
	case len(all) == 0:
		return cc.refusef(notDone, "you don't belong to a library with a profile.").
			withSteps(cc.exampleStep("See a chat's library profile", "profile", "NUMBER"))
	case word == "confirm" && len(all) > 1:
		return cc.refusef("Not confirmed", "you work for several libraries. Please use the Libraries page.").
			withLink("Libraries", cc.pageURL("/libraries"))
	case word == "confirm":
		return cc.do(inv, &desk.ConfirmLibraryProfile{Library: all[0].ID}, "Not confirmed").
			withText("The profile of %s is confirmed as up to date.", all[0].Name)
	}

	return cc.answerf("%s", strings.Join(mapSlice(all, cc.profileText), "\n\n"))
}

// profileText formats a library profile with its confirmation date, or a warning if it is out of date.
func (cc *commandContext) profileText(l *desk.Library) string {
	if l.Profile == "" {
		return l.Name + " has no profile yet. Its leads can add one on the Libraries page."
	}

	confirmed := get(cc, func(r desk.Reader) time.Time { return l.ProfileConfirmed.Std().In(rota.LibraryZone(r, l)) })
	head := fmt.Sprintf("%s, confirmed on %s by %s:",
		l.Name, confirmed.Format("2 January 2006"), cmp.Or(cc.publicName(l.ProfileBy), "an admin"))
	if cc.now.Sub(l.ProfileConfirmed) > desk.ProfileReviewInterval {
		head = fmt.Sprintf("%s. This profile may be out of date: it was last confirmed on %s.",
			l.Name, confirmed.Format("2 January 2006"))
	}
	return head + "\n" + markdown.Text(l.Profile, "")
}

// withProfile extends the answer to claiming a partner library's chat with that library's name and a
// step that shows its profile.
func (cc *commandContext) withProfile(a Response, chat uint64) Response {
	l := find(cc, func(r desk.Reader) (*desk.Library, error) { return r.LibraryOfChat(chat) })
	if l == nil || !get(cc, func(r desk.Reader) bool { return r.IsPartner(l.Departments[0]) }) {
		return a
	}

	a.Text += fmt.Sprintf(" You are answering for %s.", l.Name)
	if l.Profile == "" {
		return a
	}
	return a.withSteps(cc.step("See the library profile", "profile", chat))
}
