// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"slices"
	"strings"

	"refdesk/bridge/mail/mimeparse"
	"refdesk/cluster/desk"
)

// maxCandidates bounds the size of the ingest command.
const maxCandidates = 64

// Recipients returns the envelope recipients recorded in the header, followed by To and Cc.
func (m *Message) Recipients() []mimeparse.Address {
	var all []mimeparse.Address
	for _, name := range []string{"Delivered-To", "X-Original-To", "Envelope-To", "X-Envelope-To", "X-Forwarded-To"} {
		all = append(all, mimeparse.ParseAddressList(m.Header.All(name))...)
	}
	return append(append(all, m.To...), m.Cc...)
}

// TicketCandidates lists the tickets that m may belong to, most reliable first. cluster/desk resolves
// them, follows merges and picks one.
func TicketCandidates(m *Message, v Verdict, own OwnIdentity) []desk.MailCandidate {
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

	ids := ancestorIDs(m)
	for _, id := range ids {
		if e, ok := keys.ParseMessageID(id); ok {
			add(desk.MailCandidate{Kind: desk.ByOwnID, Ticket: e.Ticket, Entry: e.Entry})
		}
	}

	for _, id := range ids {
		if _, ok := keys.ParseMessageID(id); !ok && len(all) < maxCandidates/2 {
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
	return all[:min(len(all), maxCandidates)]
}

// Tokens returns the valid tokens in m's recipients, followed by those in the Message-IDs of staff
// notifications that it replies to.
func Tokens(m *Message, keys Keyring) (all []Token) {
	add := func(t Token, ours bool) {
		if ours && len(all) < maxCandidates && !slices.Contains(all, t) {
			all = append(all, t)
		}
	}

	for _, a := range m.Recipients() {
		add(keys.ParseReplyAddress(a.Addr))
	}

	for _, id := range ancestorIDs(m) {
		add(keys.ParseStaffMessageID(id))
	}
	return all
}

// ancestorIDs returns In-Reply-To followed by References in reverse, so the nearest ancestor is
// first.
func ancestorIDs(m *Message) []string {
	ids := slices.Clone(m.InReplyTo)
	for _, id := range slices.Backward(m.References) {
		if !slices.Contains(ids, id) {
			ids = append(ids, id)
		}
	}
	return ids[:min(len(ids), maxCandidates)]
}

// refText returns the start of the body, to be searched for [ref:…] tokens.
func refText(m *Message) string {
	text := m.Text
	if strings.TrimSpace(text) == "" {
		text = m.HTML
	}
	return text[:min(len(text), 256<<10)]
}
