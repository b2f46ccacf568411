// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"slices"
	"strings"

	"refdesk/cluster/desk"
)

// mostCandidates bounds what a command has to carry; the best come first.
const mostCandidates = 64

// Recipients are the addresses that the mail was sent to: those of the envelope, as far as the header tells, then To and
// Cc.
func (m *Message) Recipients() []Address {
	var all []Address
	for _, name := range []string{"Delivered-To", "X-Original-To", "Envelope-To", "X-Envelope-To", "X-Forwarded-To"} {
		all = append(all, addresses(m.Header.All(name))...)
	}
	return append(append(all, m.To...), m.Cc...)
}

// Candidates lists the tickets that a mail may belong to, the surest first. The domain looks them up, follows merges, and decides.
func Candidates(m *Message, v Verdict, own Own) []desk.MailCandidate {
	var all []desk.MailCandidate
	add := func(c desk.MailCandidate) {
		if !slices.Contains(all, c) {
			all = append(all, c)
		}
	}
	keys := own.Keys
	if v.Kind.IsReport() {
		if v.Out != 0 {
			add(desk.MailCandidate{Kind: desk.ByReport, Mail: v.Out})
		}
		if e, ok := keys.ParseMessageID(v.ReturnedID); ok {
			add(desk.MailCandidate{Kind: desk.ByReport, Ticket: e.Ticket, Entry: e.Entry})
		}
	}
	for _, t := range Tokens(m, keys) {
		all = append(all, desk.MailCandidate{Kind: desk.ByToken, Ticket: t.Ticket, Staff: t.Staff != 0})
	}
	ids := answered(m)
	for _, id := range ids {
		if e, ok := keys.ParseMessageID(id); ok {
			add(desk.MailCandidate{Kind: desk.ByOwnID, Ticket: e.Ticket, Entry: e.Entry})
		}
	}
	for _, id := range ids {
		if _, ok := keys.ParseMessageID(id); !ok && len(all) < mostCandidates/2 {
			add(desk.MailCandidate{Kind: desk.ByForeignID, MessageID: id})
		}
	}
	for _, match := range refTag().FindAllStringSubmatch(refText(m), 20) {
		if n := toNumber(match[1]); n != 0 && keys.verify(match[2], forReply, "", n) {
			add(desk.MailCandidate{Kind: desk.ByRef, Ticket: n})
		}
	}
	for _, match := range subjectTag().FindAllStringSubmatch(m.Subject, 5) {
		if n := toNumber(match[1]); n != 0 {
			add(desk.MailCandidate{Kind: desk.BySubject, Ticket: n})
		}
	}
	return all[:min(len(all), mostCandidates)]
}

// Tokens lists the desk's tokens in the addresses that a mail went to, then those in the Message-IDs of the mails to staff that it answers.
func Tokens(m *Message, keys Keyring) (all []Token) {
	add := func(t Token, ours bool) {
		if ours && len(all) < mostCandidates && !slices.Contains(all, t) {
			all = append(all, t)
		}
	}
	for _, a := range m.Recipients() {
		add(keys.ParseReplyAddress(a.Addr))
	}
	for _, id := range answered(m) {
		add(keys.ParseStaffMessageID(id))
	}
	return all
}

// answered are the Message-IDs that a mail answers, nearest first: In-Reply-To, then References from the right.
func answered(m *Message) []string {
	ids := slices.Clone(m.InReplyTo)
	for _, id := range slices.Backward(m.References) {
		if !slices.Contains(ids, id) {
			ids = append(ids, id)
		}
	}
	return ids[:min(len(ids), mostCandidates)]
}

// refText is where a token may stand: clients wrap it, so blanks within are dropped by the pattern and quotes here.
func refText(m *Message) string {
	text := m.Text
	if strings.TrimSpace(text) == "" {
		text = m.HTML
	}
	return text[:min(len(text), 256<<10)]
}
