// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// IsHelpCall reports whether e starts, widens or repeats a call for help.
func (e *Event) IsHelpCall() bool {
	return e.Kind == UrgencyChanged && (e.Value == ValueMarked || e.Value == HelpCalled || e.Value == HelpRepeated)
}

// pushRecipients returns the accounts that e rings or brings a message.
func (r Reader) pushRecipients(e Event) []string {
	switch e.Kind {
	case ChatMessagePosted:
		message, err := r.ChatMessage(e.Chat, e.MessageNumber)
		if err == nil && message.From == FromPatron {
			return e.Audience.Staff
		}
	case WakeMissed:
		return []string{e.Staff}
	case DirectMessageSent:
		if m := load[DirectMessage](r.src, key("").num(e.Ref)); m != nil && m.Body != "" {
			return []string{e.To}
		}
	}
	return e.rungAccounts()
}

// PushDevicesFor returns the XMPP devices to notify of an event. Those that seem awake need it
// only if the event remains Unacknowledged. Nodes only.
func (r Reader) PushDevicesFor(e Event) (asleep, awake []*PushDevice) {
	if !r.require(NodeOperations) || len(pushDomains(r.src)) == 0 {
		return nil, nil
	}

	recipients := r.pushRecipients(e)
	for _, d := range scan[PushDevice](r.src, Range{}) {
		wanted := slices.Contains(recipients, d.Account)
		switch {
		case e.IsHelpCall():
			wanted = r.wantsPush(d.Account, e.At, r.calledForHelp(e.Chat, e.At))
		case e.Kind == WakeMissed:
			wanted = wanted && loadDuty(r.src, d.Account).Lapsed
		case e.Kind == ChatRang && d.Standby.Missed: // it may have a signal again
			wanted = wanted || r.wantsPush(d.Account, e.At, r.answersChat(e.Chat, e.At))
		}

		switch {
		case !wanted || d.Standby.Availability == Unavailable:
		case !d.enabled(r.src) || !load[Staff](r.src, staffKey(d.Account)).enabled():
		case d.awake(r.src):
			awake = append(awake, d)
		default:
			asleep = append(asleep, d)
		}
	}
	return asleep, awake
}

// WebPushSubscriptionsFor is like PushDevicesFor, for the browsers of the staff whom e addresses directly.
func (r Reader) WebPushSubscriptionsFor(e Event) (asleep, awake []*WebPushSubscription) {
	if !r.require(NodeOperations) || r.Setting(PushSetting) == "" {
		return nil, nil
	}

	for _, account := range r.pushRecipients(e) {
		if canBeCalled(r.src, account) {
			awake = append(awake, pushBrowsersOf(r.src, account)...)
		} else {
			asleep = append(asleep, pushBrowsersOf(r.src, account)...)
		}
	}
	return asleep, awake
}

// Unacknowledged reports whether an event is still relevant, and none of the account's clients has
// confirmed it. Nodes only.
func (r Reader) Unacknowledged(account string, e Event) bool {
	if !r.require(NodeOperations) {
		return false
	}

	chat := loadOr(r.src, &Chat{Number: e.Chat})
	switch {
	case e.Kind == ChatRang:
		return chat.State == Waiting && !slices.Contains(chat.RingAcked, account) && !slices.Contains(chat.Declined, account)
	case e.Kind == TransferOffered && chat.Offer.To != account:
		return false
	}
	return loadOr(r.src, &position{Account: account}).Seq < e.Seq
}
