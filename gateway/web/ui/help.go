// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"maps"
	"net/url"
	"strings"
	"time"

	"refdesk/cluster/desk"
)

// HelpShell is the data of the help centre's page shell, whose parts are in templates/help.html.
type HelpShell struct {
	Params    url.Values // query parameters that links between the pages carry over
	Canonical string     // absolute URL; "" for none
	Home      bool       // the home page, which has its own search box
	Query     string     // text of the search box
	Notice    string     // the department's greeting or offline message
	Outage    string     // its outage notice, shown as a warning
	Holiday   string     // name of the day on which it is closed
	Ask       AskPanel
	NoWidget  bool // the URL may hold a secret, which a chat started on this page would record
}

// URL returns a link to path with Params and the given name-value pairs.
func (h HelpShell) URL(path string, pairs ...string) string {
	query := url.Values{}
	maps.Copy(query, h.Params)
	for i := 0; i+1 < len(pairs); i += 2 {
		query.Set(pairs[i], pairs[i+1])
	}
	return strings.TrimSuffix(path+"?"+query.Encode(), "?")
}

// AskPanel lists the ways to reach a department. Empty fields are omitted.
type AskPanel struct {
	Department string // slug; "" omits the whole panel
	Heading    string
	ButtonText string // of the widget; "" = the default
	Chat       *ChatStatus
	Form       string // URL of the question form
	ReplyBy    string // when a question sent now is due, from Frame.Due
	Email      string
	Phone      string
	SMS        SMSNumber
	Partner    PartnerService
}

// PartnerService is a link to an outside service, such as a co-operative's chat. The zero value
// means none.
type PartnerService struct{ Label, URL string }

// Shown reports whether the panel has anything to offer.
func (p AskPanel) Shown() bool {
	hasContact := p.Form != "" || p.Email != "" || p.Phone != "" || p.SMS != ""
	return p.Department != "" && (hasContact || p.Chat != nil || p.OffersPartner())
}

// OffersPartner reports whether the panel links to the partner service.
func (p AskPanel) OffersPartner() bool { return p.Partner.URL != "" && !p.ChatOpen() }

// ChatOpen reports whether the panel offers a chat.
func (p AskPanel) ChatOpen() bool { return p.Chat != nil && p.Chat.Open }

// Dial returns Phone for a tel: URL (RFC 3966), without spacing or a trunk prefix such as "(0)".
func (p AskPanel) Dial() string {
	number := p.Phone
	if strings.HasPrefix(number, "+") {
		number = strings.Replace(number, "(0)", "", 1)
	}

	return strings.Map(func(c rune) rune {
		if strings.ContainsRune("+0123456789", c) {
			return c
		}
		return -1
	}, number)
}

// ChatStatus is the translated status and opening hours of a department's chat.
type ChatStatus struct {
	Open          bool
	URL           string
	Status, Until string
	Zone          string
	Hours         []HoursRow
}

// HoursRow is a date or a range of weekdays, with its opening hours.
type HoursRow struct {
	Days  string
	Name  string // of a special day, if patrons may see it
	Times []string
}

// When formats a future time in its own zone: "13:00", "13:00 tomorrow" or with the date.
func (f Frame) When(at, now time.Time) string {
	clock := f.language.Time(f.Locale, at)
	now = now.In(at.Location())

	switch at.Format(time.DateOnly) {
	case now.Format(time.DateOnly):
		return clock
	case now.AddDate(0, 0, 1).Format(time.DateOnly):
		return f.T.Fill("centre.tomorrow", "time", clock)
	}
	return f.T.Fill("centre.date", "time", clock, "date", f.language.Date(f.Locale, at))
}

// Due formats a reply time in its own zone. It gives the time of day only for the next few hours,
// and otherwise the day: "13:00", "tomorrow", "Monday" or a date.
func (f Frame) Due(at, now time.Time) string {
	const (
		soon = 6 * time.Hour
		step = 15 * time.Minute // rounded up, since it is an aim
	)
	if at.Sub(now) <= soon {
		rounded := at.Truncate(time.Minute).Add(step - time.Minute).Truncate(step)
		return f.T.Fill("due.time", "time", f.language.Time(f.Locale, rounded))
	}

	at = at.Add(-time.Second) // midnight belongs to the day that it ends
	switch days := desk.DayOf(at) - desk.DayOf(now.In(at.Location())); {
	case days == 0:
		return f.T["due.today"]
	case days == 1:
		return f.T["due.tomorrow"]
	case days < 7:
		return f.T["on."+strings.ToLower(at.Weekday().String())]
	}
	return f.T.Fill("due.date", "date", f.language.Date(f.Locale, at))
}
