// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// RequestHelp tells the webhooks that subscribe to HelpRequestedType that the actor wants a
// colleague's help, with a chat, a ticket or neither. It carries no text, because nothing can be
// erased from a team's channel.
type RequestHelp struct {
	Chat   uint64
	Ticket uint64
}

func (x *RequestHelp) apply(s *state) (Result, error) {
	if s.staffActor() == "" {
		return Result{}, refuse(NotAllowed)
	}

	e := Event{Kind: HelpRequested, Staff: s.staffActor()}
	switch {
	case x.Chat != 0 && x.Ticket != 0:
		return Result{}, refuseField(Invalid, FieldTicket)
	case x.Chat != 0:
		chat, err := s.chat(x.Chat, AnnotateChat)
		if err != nil {
			return Result{}, err
		}
		e.Chat = chat.Number
		e.Department = chat.Department
	case x.Ticket != 0:
		t, err := s.conversation(x.Ticket)
		if err != nil {
			return Result{}, err
		}
		e.Ticket = t.Number
		e.Department = t.Department
	default:
		if err := s.authorize(MessageStaff, AccessObject{}); err != nil {
			return Result{}, err
		}
	}

	hooks := helpWebhooks(s.tx, e.Staff, e.Chat, e.Department)
	if len(hooks) == 0 {
		return Result{}, refuseField(NotFound, "webhook")
	}

	result := s.emit(e)
	e.Seq = result.Seq
	for _, w := range hooks {
		s.queueWebhookMessage(w, &e, HelpRequestedType)
	}
	return result, nil
}

// helpWebhooks returns the webhooks that get an account's request for help in a department or, if
// that is "", in any of the account's departments. None gets a request from a practice chat.
func helpWebhooks(src ReadTx, account string, chat uint64, department string) []*Webhook {
	if loadOr(src, &Chat{Number: chat}).Practice() {
		return nil
	}

	departments := loadOr(src, &Staff{Account: account}).Departments
	if department != "" {
		departments = loadOr(src, &Department{ID: department}).AnsweringDepartments()
	}

	return slices.DeleteFunc(scan[Webhook](src, Range{}), func(w *Webhook) bool {
		wanted := func(id string) bool { return w.wants(HelpRequestedType, id) }
		return !wanted("") && !slices.ContainsFunc(departments, wanted)
	})
}

// HelpChannel is what any staff member may know of a webhook that gets requests for help.
type HelpChannel struct {
	Kind    WebhookKind
	Failing bool // its last delivery failed
}

// HelpChannels returns where RequestHelp would send the reader's request. department is that of its
// chat or ticket, or "" if it has neither.
func (r Reader) HelpChannels(chat uint64, department string) (channels []HelpChannel) {
	if r.who.Kind != StaffKind || r.authorize(MessageStaff, AccessObject{}) != nil {
		return nil
	}

	for _, w := range helpWebhooks(r.src, r.who.ID, chat, department) {
		status := loadOr(r.src, &WebhookStatus{ID: w.ID})
		channels = append(channels, HelpChannel{Kind: w.Kind, Failing: status.Since != 0})
	}
	return channels
}
