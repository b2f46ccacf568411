// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"
	"unicode"
)

// Values of TicketEntry.What for a patron's STOP and START.
const (
	SMSOptedOut = "sms-opted-out"
	SMSOptedIn  = "sms-opted-in"
)

// smsOptOut records that a phone must not be texted from one of the library's numbers.
type smsOptOut struct {
	PhoneHash string
	At        Time
}

func (o *smsOptOut) table() Table { return "sms-opt-out" }
func (o *smsOptOut) key() key     { return key("").word(o.PhoneHash) }

func optOutOf(src ReadTx, t *Ticket) *smsOptOut {
	return load[smsOptOut](src, key("").word(t.PhoneHash))
}

// smsKeyword is the meaning of a text that consists of one of the carriers' keywords. Such a text
// still waits for staff, because "Cancel" may be about a hold.
type smsKeyword uint8

const (
	smsNoKeyword smsKeyword = iota
	smsStop
	smsStart
)

func parseSMSKeyword(text string) smsKeyword {
	text = strings.TrimFunc(text, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })

	word := strings.ToUpper(strings.Map(func(r rune) rune {
		if unicode.IsSpace(r) || strings.ContainsRune(`.!-"“”`, r) {
			return -1
		}
		return r
	}, text))
	return exactSMSKeyword(word)
}

// exactSMSKeyword returns the meaning of a word in capitals.
func exactSMSKeyword(word string) smsKeyword {
	switch word {
	case "STOP", "STOPALL", "UNSUBSCRIBE", "CANCEL", "END", "QUIT", "REVOKE", "OPTOUT":
		return smsStop
	case "START", "UNSTOP", "YES":
		return smsStart
	}
	return smsNoKeyword
}

// IsSMSStop reports whether a text asks to opt out.
func IsSMSStop(text string) bool { return parseSMSKeyword(cleanText(text)) == smsStop }

// optOut applies a STOP that was sent at a time, unless a later START has overtaken it. It reports
// whether the patron could be texted until now.
func (s *state) optOut(t *Ticket, at Time) bool {
	if o := optOutOf(s.tx, t); o != nil {
		o.At = max(at, o.At)
		put(s, o)
		return false
	}

	// Only the gateway's times are comparable, and in doubt the STOP wins.
	isLaterStart := func(e *TicketEntry) bool {
		return e.Sent > at && parseSMSKeyword(e.Text) == smsStart
	}
	if slices.ContainsFunc(textsFrom(s.tx, t.Via.Number, t.Phone), isLaterStart) {
		return false
	}

	s.addSystemEntry(t, SMSOptedOut, "", 0)
	put(s, &smsOptOut{PhoneHash: t.PhoneHash, At: at})
	return true
}

// optIn applies a START that was sent at a time, unless a later STOP has overtaken it.
func (s *state) optIn(t *Ticket, at Time) {
	if o := optOutOf(s.tx, t); o != nil && at >= o.At {
		remove(s, o)
		s.addSystemEntry(t, SMSOptedIn, "", 0)
	}
}

// gatewayConfirms reports whether a number's gateway answers a STOP by itself. Twilio can be relied on
// only for the bare keyword.
func gatewayConfirms(n *SMSNumber, stop string) bool {
	loose := exactSMSKeyword(strings.ToUpper(stop)) != smsStop
	return n.Settings.Gateway != SMSKannel && !loose
}

// confirmOptOut queues the one text that may follow a STOP.
func (s *state) confirmOptOut(t *Ticket, text string) {
	if text == "" || t.Spam || !isPersonalPhone(t.Phone) {
		return
	}

	entry := s.sendAutomaticSMS(t, text).Entry
	if m := get[SMSOut](s, entryKey(t.Number, entry)); m != nil {
		m.ConfirmsOptOut = true
		put(s, m)
	}
}

// HasOptedOut reports whether there is an opt-out with an IngestSMS.PhoneHash. Nodes only.
func (r Reader) HasOptedOut(phoneHash string) bool {
	return r.require(NodeOperations) && load[smsOptOut](r.src, key("").word(phoneHash)) != nil
}

// markSMSGap records that the texts received since the backup are lost. Twilio's are fetched again,
// and Twilio enforces STOP itself.
func (s *state) markSMSGap() {
	for _, n := range find[SMSNumber](s, Range{}) {
		if n.Settings.Gateway == SMSKannel {
			n.LostAfter = s.now
			put(s, n)
		}
	}
}

// mayHaveLostStop reports whether a phone's last text may have been a STOP that a restore has lost.
func (n *SMSNumber) mayHaveLostStop(src ReadTx, phone string) bool {
	if n.LostAfter == 0 {
		return false
	}

	isLater := func(e *TicketEntry) bool { return e.At > n.LostAfter }
	return !slices.ContainsFunc(textsFrom(src, n.Settings.Number, phone), isLater)
}
