// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"slices"
	"strings"

	"refdesk/bridge/mail/internal/mailtext"
	"refdesk/bridge/mail/mimeparse"
	"refdesk/cluster/desk/lazyregexp"
)

var (
	// forwardSubject matches prefixes such as "Fwd:". Danish "VS" is omitted, because it means "Re"
	// in Finnish.
	forwardSubject = lazyregexp.New(`(?i)^\s*(\[[^\]]{0,40}\]\s*)*(fwd?|wg|tr|rv|enc|i|vb|vl|pd|redir\.?|videresend|[iİ]̇?lt|doorst|tov(ábbítás)?|πρθ|转发|轉寄|転送|전달)\s*[:：]`)
	// forwardLine matches the word "forwarded" in a separator line.
	forwardLine = lazyregexp.New(`(?i)forward|weitergeleitet|transféré|transmis|réexpédié|reenvia|encaminhada|inoltrat|doorgestuurd|vidarebefordrat|videresend|välitetty|przekaz|przesłan|p[řr]eposl|пересыл|пересл|перенаправ|переадрес|[iİ]letil|[iİ]leti başlangıcı|továbbít|redirecționat|προωθη|proslijeđ|prosleđ|posredovan|edastatud|persiųst|pārsūt|转发|轉寄|転送|전달|מועבר|הועבר|معاد توجيه|محول`)
)

// newContentEnd returns the end of the quoted messages that are new to the thread, scanning from
// lines[quote] to the first known message. It returns quote if nothing is new.
func newContentEnd(lines []line, quote int, k history, o TrimOptions) int {
	end := quote
	for i, m := range quotedMails(lines, quote) {
		if i == maxQuotedMails {
			return len(lines)
		}

		above := mailtext.Clip(unwrap(lines[m.from:m.body]), 2000)
		start := m.body + skipBanner(lines[m.body:m.to])
		body := lines[start:contentEnd(lines, start, m.to)]
		switch ours := fromDesk(above, o.Own); {
		case lettersOf(unwrap(body)) == "":
		case (o.forwards || forwardLine().MatchString(above)) && !k.matchesMessage(body), !ours && !k.hasMost(body):
			end = m.to
		case !ours && k.newAbove(body) > 0: // the separator between two messages was not recognised
			return start + k.newAbove(body)
		default:
			return end
		}
	}

	return end
}

// fromDesk reports whether an attribution names the desk as the author. If own has no names, an
// attribution without an address also counts.
func fromDesk(above string, own []string) bool {
	author := hasAddress().FindString(above)
	named := false
	for _, o := range own {
		switch {
		case strings.Contains(o, "@"):
			if strings.EqualFold(o, withoutTag(author)) {
				return true
			}
		case o != "":
			named = true
			if strings.Contains(above, o) {
				return true
			}
		}
	}

	return author == "" && above != "" && !named
}

// withoutTag removes the +tag from an address.
func withoutTag(addr string) string {
	local, domain, _ := strings.Cut(addr, "@")
	local, _, _ = strings.Cut(local, "+")
	return local + "@" + domain
}

// ForwardedFrom returns the claimed author of the message that m forwards. For nested forwards it
// returns the original author.
func (m *Message) ForwardedFrom() (who mimeparse.Address) {
	if len(m.Forwarded) > 0 {
		if first := m.Forwarded[0].ForwardedFrom(); first.Addr != "" {
			return first
		}
		return m.Forwarded[0].FromAddress()
	}

	lines := textLines(trimmableStart(m.Text))
	bare := stripQuoting(lines)
	forwards := forwardSubject().MatchString(m.Subject)
	for _, q := range quotedMails(lines, 0) {
		head := bare[q.from:q.body]
		if len(head) == 0 {
			continue
		}

		// A note of one line above the separator counts as part of head.
		if !forwards && !slices.ContainsFunc(head, isForwardSeparator) {
			break
		}

		who = addressIn(unwrap(head))
		forwards = false
		who.Name = "" // the name cannot be delimited without a From field
		for i, l := range head {
			switch label, value := labelOf(l.plain); label {
			case labelFrom:
				who = addressIn(fromValue(head[i:]))
			case labelSubject:
				forwards = forwardSubject().MatchString(value)
			}
		}
	}
	return who
}

// isForwardSeparator reports whether l says "forwarded", and is not a header field.
func isForwardSeparator(l line) bool {
	label, _ := labelOf(l.plain)
	return label == labelNone && forwardLine().MatchString(mailtext.Clip(l.plain, 400))
}

// addressIn returns the first address in free text, with the preceding text as its name.
func addressIn(text string) mimeparse.Address {
	at := hasAddress().FindStringIndex(text)
	if at == nil {
		return mimeparse.Address{}
	}
	name := strings.TrimSuffix(strings.TrimSpace(text[:at[0]]), "mailto:")
	return mimeparse.Address{Name: strings.Trim(name, "\"'*<[( "), Addr: strings.Trim(text[at[0]:at[1]], "'*.")}
}

// ForwardedText returns the text of the attached messages, each preceded by its From, Date and
// Subject.
func (m *Message) ForwardedText() string {
	var all []string
	for _, f := range m.Forwarded {
		head := "Forwarded e-mail"
		fields := [][2]string{{"From", f.FromAddress().String()}, {"Date", f.Header.Text("Date")}, {"Subject", f.Subject}}
		for _, l := range fields {
			if l[1] != "" {
				head += "\n" + l[0] + ": " + l[1]
			}
		}
		all = append(all, strings.TrimSpace(head+"\n\n"+f.displayText()))
	}

	return strings.Join(all, "\n\n")
}

// IsForward reports whether the message forwards another one.
func (m *Message) IsForward() bool {
	return len(m.Forwarded) > 0 || m.HasForwardPrefix()
}

// HasForwardPrefix reports whether the subject starts with a prefix such as "Fwd:".
func (m *Message) HasForwardPrefix() bool { return forwardSubject().MatchString(m.Subject) }
