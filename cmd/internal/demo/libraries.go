// SPDX-License-Identifier: Apache-2.0

package demo

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/gateway/format/faqfile"
)

// maxLibraries is the number of fictional libraries available.
const maxLibraries = 3

// partner is a fictional library that shares the desk with the main one.
type partner struct {
	library    desk.Library
	department desk.Department
	people     []adminapi.StaffArgs
	faqs       string // in faqfile's text format
	fees       string // text of its "fees" saved reply
}

// partners returns the n-1 partner libraries. Harbour Library is closed at now (in UTC), so that
// its partners answer its chats.
func partners(n int, now time.Time) []partner {
	all := []partner{
		{
			library: desk.Library{
				ID:            "harbour",
				Name:          "Harbour Library",
				Departments:   []string{"harbour"},
				Color:         "#7a1f3d",
				NamesPartners: true,
				Synonyms:      "Quay = reading room",
				Profile: "## Fees\n\nLate fees are 30p per day, up to £6. Under-18s are exempt.\n\n## Guest logins\n\n" +
					"Guests can collect a computer code from the front desk with photo ID. We can’t send codes.\n\n## Contacts\n\nOmar Haddad, on weekdays from 9 to 5.",
			},
			department: desk.Department{
				ID:          "harbour",
				Name:        "Harbour desk",
				Hours:       hoursClosedAt(now),
				Fallbacks:   []string{"#reference"},
				TagOptional: true,
			},
			people: []adminapi.StaffArgs{
				{Account: "olga", Name: "Olga Brandt", PublicName: "Olga", Role: "operator"},
				{Account: "omar", Name: "Omar Haddad", PublicName: "Omar", Role: "lead"},
			},
			faqs: "# How do I renew a book at Harbour Library?\nalso: extend a loan; renewal\nslug: renew-harbour\n\n" +
				"Call or visit the front desk, as we don’t offer online renewals yet. You can renew twice, for two weeks each time.\n\n" +
				"# Where is the reading room?\nslug: reading-room-harbour\n\nIt is on the first floor, overlooking the harbour.\n",
			fees: "Late fees at Harbour Library are 30p per day. Under-18s are exempt.",
		},
		{
			library: desk.Library{
				ID: "hillside", Name: "Hillside Library", Departments: []string{"hillside"}, Color: "#3b5a1e",
				Profile: "## Fees\n\nWe don’t charge any fees.\n\n## Contacts\n\nHana Sato, any day until 8 in the evening.",
			},
			department: desk.Department{
				ID:          "hillside",
				Name:        "Hillside desk",
				Hours:       rota.AlwaysOpen(),
				Fallbacks:   []string{"#reference"},
				TagOptional: true,
			},
			people: []adminapi.StaffArgs{
				{Account: "hana", Name: "Hana Sato", PublicName: "Hana", Role: "lead"},
			},
			faqs: "# How do I renew a book at Hillside Library?\nalso: extend a loan; renewal\nslug: renew-hillside\n\n" +
				"There’s no need to renew. You can keep a book until another reader requests it.\n",
			fees: "Hillside Library doesn’t charge any fees.",
		},
	}
	return all[:max(0, n-1)]
}

// homeID is the id of the first library.
const homeID = "willowmere"

// scopeFAQ assigns an FAQ to the main library, unless its answer applies to all libraries.
func scopeFAQ(q *desk.FAQ) {
	switch {
	case q.Question == "Who reads my chat?":
		q.Answer = strings.Replace(q.Answer, "Only library staff can read your chat.",
			"Your library’s staff can read your chat. If they are busy or off duty, a colleague at a partner library may answer. "+
				"Until they accept your chat, they see only its language and how long you have waited.", 1)
	case !slices.Contains(q.Topics, "referencing"):
		q.Library = homeID
	}
}

// hoursClosedAt returns daily opening hours that start about two hours after now.
func hoursClosedAt(now time.Time) (week []desk.OpeningSpan) {
	from := uint16((now.Hour()+2)%24) * 60
	for day := range uint8(7) {
		week = append(week, desk.OpeningSpan{Weekday: day, From: from, To: min(from+8*60, 1440)})
	}
	return week
}

// partnerPeople lists the staff of the other libraries.
func partnerPeople(n int) (out []adminapi.StaffArgs) {
	for _, x := range partners(n, time.Time{}) {
		for _, who := range x.people {
			who.Departments = x.library.Departments
			out = append(out, who)
		}
	}
	return out
}

// addLibraries creates the main library and its partners, unless libraries already exist. It must
// run before the shared replies and FAQs are added, or the libraries would adopt them.
func (s *seeder) addLibraries(others []partner) {
	if len(others) == 0 {
		return
	}

	var existing []desk.Library
	s.call("libraries", "library list", nil, &existing)
	if len(existing) > 0 {
		return
	}

	home := desk.Library{
		ID:      homeID,
		Name:    deskName,
		Profile: "## Fees\n\nLate fees are 20p per day, up to £10 per book.\n\n## Contacts\n\nLena Vogt.",
	}

	for _, d := range departments() {
		home.Departments = append(home.Departments, d.ID)
	}

	all := []desk.Library{home}
	for _, x := range others {
		s.add("department "+x.department.ID, "department add", x.department)
		all = append(all, x.library)
	}

	for _, l := range all {
		s.call("library "+l.ID, "library set", l, nil)
	}

	for _, x := range append(others, partner{library: home, fees: "Late fees at Willowmere are 20p per day."}) {
		s.call("replies of "+x.library.ID, "canned set", desk.SavedReply{Name: "fees", Text: x.fees}, nil)
		s.call("replies of "+x.library.ID, "library adopt", x.library.ID, nil)
	}

	for _, x := range others {
		questions, err := faqfile.ReadText(strings.NewReader(x.faqs))
		s.err = cmp.Or(s.err, err)
		for _, q := range questions {
			q.Library = x.library.ID
			q.Language = "en"
			s.add("FAQs of "+x.library.ID, "faq add", q)
		}
	}
}

// consortiumTour returns the part of the welcome text that demonstrates partner libraries.
func (d Desk) consortiumTour() string {
	if len(d.Partners) == 0 {
		return ""
	}

	var b strings.Builder
	fmt.Fprintf(&b, "  Several libraries share this desk. See how one answers for another in the evening:\n\n")
	fmt.Fprintf(&b, "  4. A patron of Harbour Library, which is closed at the moment:  %s/chat/harbour\n     Ask what a late book costs.\n\n", d.HTTP)
	for i, step := range []string{
		d.Operators[0].account() + "'s page rings at once, without the question. Claim the chat: Harbour's profile is beside it,\n" +
			"the saved reply “fees” is Harbour's, and the patron sees which library you work for.",
		"Transfer it to Reference, and claim it again: it is still Harbour's. Under More, call for help.",
		"Sign in as omar, who leads Harbour Library. The chat is under Urgent, and Statistics shows who answered.\n" +
			"In the chat, under More, send the partner a correction.",
		"As omar, create a ticket and transfer it: Willowmere is offered, Hillside isn't, and you can still see it.\n" +
			"Settings > Libraries has Harbour's contacts, synonyms and staff. Import a patron directory: it is Harbour's alone.",
		"As " + adminAccount + ", under Libraries, make all three partners: reference harbour hillside.\n" +
			"Then open Harbour Library, and see what removing it would do.",
	} {
		fmt.Fprintf(&b, "  %d. %s\n\n", 5+i, strings.ReplaceAll(step, "\n", "\n     "))
	}

	fmt.Fprintf(&b, "  Staff of the other libraries:\n")
	for _, o := range d.Partners {
		fmt.Fprintf(&b, "       %-18s password %s   (%s)\n", o.account(), o.WebPassword, o.Role)
	}

	b.WriteString("\n")
	return b.String()
}
