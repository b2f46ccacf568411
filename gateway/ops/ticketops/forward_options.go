// SPDX-License-Identifier: Apache-2.0

package ticketops

import (
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// ForwardOption is an item that a forward can include, as forms show it.
type ForwardOption struct {
	desk.ForwardItem
	Label    string
	Selected bool
}

// TooLarge reports whether the option is a file that no forward has room for.
func (o ForwardOption) TooLarge() bool { return o.File.Size > desk.MaxAttachedBytes }

// ForwardOptions lists what a forward of t can include. It preselects the conversation with the patron,
// unless that is confidential, and one message with its files: the given one, or the patron's latest.
func ForwardOptions(rd desk.Reader, t *desk.Ticket, message desk.EntryRef) []ForwardOption {
	items := rd.ForwardItems(t)
	confidential := rd.Confidential(t)
	hasTranscript := !confidential && slices.ContainsFunc(items, func(item desk.ForwardItem) bool {
		return item.Kind == desk.ItemTranscript && item.Source.Ticket == t.Number
	})
	if message.Entry == 0 && !confidential {
		for _, item := range items {
			if withPatron(t, item) && item.From == desk.FromPatron {
				message = item.Source
			}
		}
	}

	var options, patrons []ForwardOption
	for _, item := range items {
		option := ForwardOption{ForwardItem: item, Label: forwardLabel(rd, t, item)}
		inConversation := !confidential && withPatron(t, item)
		inMessage := message.Entry != 0 && item.Source == message

		switch item.Kind {
		case desk.ItemPatron:
			patrons = append(patrons, option)
			continue
		case desk.ItemTranscript, desk.ItemLink:
			option.Selected = inConversation
		case desk.ItemAnswer:
			option.Selected = inConversation && isChosenOption(rd, item.Text)
		case desk.ItemMessage:
			inTranscript := inConversation && item.InChat && hasTranscript
			option.Selected = (inConversation || inMessage) && !inTranscript
		case desk.ItemFile:
			option.Selected = inMessage
		}

		if option.TooLarge() {
			option.Selected = false
			option.Label += " (too large to forward)"
		}
		if item.MayRepeat {
			option.Selected = false
			option.Label += " (" + strings.ToLower(wording.MayRepeatRedacted) + ")"
		}
		options = append(options, option)
	}

	fitSelection(options)
	return slices.Concat(options, patrons)
}

// SelectedItems returns the IDs of the selected options.
func SelectedItems(options []ForwardOption) (ids []string) {
	for _, option := range options {
		if option.Selected {
			ids = append(ids, option.ID)
		}
	}
	return ids
}

// IncludedItems returns the IDs of the host's items that a forward included. A forward stores only their
// content, so an item that has changed since is left out.
func IncludedItems(rd desk.Reader, host, forward *desk.Ticket) (ids []string) {
	copied, err := rd.Entry(forward.Number, 1)
	if err != nil {
		return nil // its text has expired
	}

	sections := "\n" + copied.Text + "\n\n"
	for _, item := range rd.ForwardItems(host) {
		var included bool
		switch item.Kind {
		case desk.ItemFile:
			included = slices.Contains(copied.Copied, item.File)
		case desk.ItemPatron:
			included = strings.Contains(sections, "\nPatron: "+item.Text+"\n\n")
		default:
			included = strings.Contains(sections, "\n"+item.Text+"\n\n")
		}

		if included && item.At <= forward.Opened && !item.MayRepeat {
			ids = append(ids, item.ID)
		}
	}
	return ids
}

// maxPreselectedBytes leaves room for headings within the limit of a forward's text.
const maxPreselectedBytes = desk.MaxBody * 3 / 2

// fitSelection deselects the oldest messages after the question until the text fits in a forward.
func fitSelection(options []ForwardOption) {
	size := 0
	for _, option := range options {
		if option.Selected {
			size += len(option.Text)
		}
	}

	for i, option := range options {
		if size > maxPreselectedBytes && option.Selected && option.Kind == desk.ItemMessage && option.Source.Entry > 1 {
			options[i].Selected = false
			size -= len(option.Text)
		}
	}
}

// isChosenOption reports whether an answer is one that a form offers, as opposed to free text. The form
// may be any department's, because tickets are routed and transferred.
func isChosenOption(rd desk.Reader, answer string) bool {
	for _, d := range rd.DepartmentNames() {
		for _, question := range readDepartment(rd, d.ID).Questions {
			if slices.ContainsFunc(question.Choices, func(c string) bool { return wording.LabelledValue(question.Title(), c) == answer }) {
				return true
			}
		}
	}
	return false
}

// withPatron reports whether an item is part of the conversation between staff and the requester of t.
func withPatron(t *desk.Ticket, item desk.ForwardItem) bool {
	if item.Source.Ticket != t.Number {
		return item.Email != "" && desk.SameAddress(item.Email, t.Email)
	}
	return !fromThirdParty(t, item)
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
	case item.Kind == desk.ItemLink:
		return "Link"
	case item.Kind == desk.ItemAnswer:
		return wording.FirstWords(item.Text, 60)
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
