// SPDX-License-Identifier: Apache-2.0

package ticketops

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
)

// Forward starts a side conversation with a team outside the desk. The reply's Ticket is its number.
func (o Ops) Forward(ctx context.Context, x desk.ForwardTicket) (desk.Reply, error) {
	if err := o.checkAddresses(ctx, x.To...); err != nil {
		return desk.Reply{}, err
	}

	_, err := o.Get(ctx, x.Ticket, func(rd desk.Reader, t *desk.Ticket) error {
		x.Subject = cmp.Or(x.Subject, ForwardSubject(rd, t))

		// The offset must not depend on the clock, or a retry would be a different command.
		_, seconds := t.Opened.Std().In(rota.ZoneFor(rd, t.Department)).Zone()
		x.UTCOffset = time.Duration(seconds) * time.Second
		return nil
	})
	if err != nil {
		return desk.Reply{}, err
	}
	return o.Commit(ctx, "", &x)
}

// ForwardSubject returns the default subject. That of a confidential ticket is withheld, because it
// usually is the beginning of the question.
func ForwardSubject(rd desk.Reader, t *desk.Ticket) string {
	if rd.Confidential(t) {
		return fmt.Sprintf("Ticket %d", t.Number)
	}
	return desk.ForwardSubject(t)
}

// ForwardOption is an item that a forward can include, as forms show it.
type ForwardOption struct {
	desk.ForwardItem
	Label    string
	Selected bool
}

// ForwardOptions lists what a forward of t can include. It preselects one message and its files:
// the given one or, by default, the patron's latest unless it is confidential.
func ForwardOptions(rd desk.Reader, t *desk.Ticket, message desk.EntryRef) (options []ForwardOption) {
	items := rd.ForwardItems(t)
	if message.Entry == 0 && !rd.Confidential(t) {
		for _, item := range items {
			if item.Source.Ticket == t.Number && item.From == desk.FromPatron && !fromThirdParty(t, item) {
				message = item.Source
			}
		}
	}

	var patrons []ForwardOption
	for _, item := range items {
		option := ForwardOption{ForwardItem: item, Label: forwardLabel(rd, t, item)}
		option.Selected = message.Entry != 0 && item.Source == message
		if item.Kind == desk.ItemPatron {
			patrons = append(patrons, option)
		} else {
			options = append(options, option)
		}
	}
	return slices.Concat(options, patrons)
}

// fromThirdParty reports whether an item's author is neither staff nor the requester of t.
func fromThirdParty(t *desk.Ticket, item desk.ForwardItem) bool {
	isQuestion := item.Source == desk.EntryRef{Ticket: t.Number, Entry: 1}
	return item.Email != "" && !isQuestion && !desk.SameAddress(item.Email, t.Email)
}

func forwardLabel(rd desk.Reader, t *desk.Ticket, item desk.ForwardItem) string {
	switch {
	case item.Kind == desk.ItemFile:
		return item.File.Name
	case item.Kind == desk.ItemTranscript:
		return "Chat transcript"
	case item.Kind == desk.ItemPatron && item.Source.Ticket == t.Number:
		return "Patron’s name and address"
	case item.Kind == desk.ItemPatron:
		return item.Text
	case item.From == desk.FromStaff && item.By != "":
		return "Reply by " + rd.PublicName(item.By)
	case item.From == desk.FromStaff:
		return "Reply"
	case fromThirdParty(t, item):
		return "Message from " + item.Email
	case item.Source.Entry == 1:
		return "Question"
	}
	return "Patron’s message"
}
