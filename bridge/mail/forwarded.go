// SPDX-License-Identifier: Apache-2.0

package mail

import "strings"

var (
	// What programs put before the subject of a mail that they forward. Danish "VS" is left out: in Finnish it answers.
	forwardSubject = pattern(`(?i)^\s*(\[[^\]]{0,40}\]\s*)*(fwd?|wg|tr|rv|enc|i|vb|vl|pd|redir\.?|videresend|[iİ]̇?lt|doorst|tov(ábbítás)?|πρθ|转发|轉寄|転送|전달)\s*[:：]`)
	// … and in the line above it.
	forwardLine = pattern(`(?i)forward|weitergeleitet|transféré|transmis|réexpédié|reenvia|encaminhada|inoltrat|doorgestuurd|vidarebefordrat|videresend|välitetty|przekaz|przesłan|p[řr]eposl|пересыл|пересл|перенаправ|переадрес|[iİ]letil|[iİ]leti başlangıcı|továbbít|redirecționat|προωθη|proslijeđ|prosleđ|posredovan|edastatud|persiųst|pārsūt|转发|轉寄|転送|전달|מועבר|הועבר|معاد توجيه|محول`)
)

// newEnd gives the end of what a quote holds that its thread doesn't have yet: the newest mails in it, down to the first that is one of the
// thread's. It is the quote's beginning if that is the newest.
func newEnd(lines []line, quote int, k known, o TrimOptions) int {
	end := quote
	for i, m := range quotedMails(lines, quote) {
		if i == maxQuotedMails {
			return len(lines)
		}

		above := clip(joined(lines[m.from:m.body]), 2000)
		start := m.body + withoutBanner(lines[m.body:m.to])
		body := lines[start:withoutSignature(lines, start, m.to)]
		switch ours := fromDesk(above, o.Own); {
		case lettersOf(joined(body)) == "":
		case (o.forwards || forwardLine().MatchString(above)) && !k.mail(body), !ours && !k.most(body):
			end = m.to
		case !ours && k.newAbove(body) > 0: // the line between two mails wasn't known for one
			return start + k.newAbove(body)
		default:
			return end
		}
	}
	return end
}

// fromDesk reports whether a client's line names one of the desk's names or addresses as the writer. A line without an address is believed if
// the desk's names aren't known.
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

// withoutTag is an address without what stands behind its +.
func withoutTag(addr string) string {
	local, domain, _ := strings.Cut(addr, "@")
	local, _, _ = strings.Cut(local, "+")
	return local + "@" + domain
}

// ForwardedFrom returns who wrote the mail that a message forwards, as far as the message says; of several forwards in a row, the first mail's.
func (m *Message) ForwardedFrom() (who Address) {
	if len(m.Forwarded) > 0 {
		if first := m.Forwarded[0].ForwardedFrom(); first.Addr != "" {
			return first
		}
		return m.Forwarded[0].FromAddress()
	}

	lines := textLines(trimmableStart(m.Text))
	bare, forwards := withoutMarks(lines), forwardSubject().MatchString(m.Subject)
	for _, q := range quotedMails(lines, 0) {
		head := bare[q.from:q.body]
		if len(head) == 0 {
			continue
		}
		if !forwards && !forwardLine().MatchString(clip(head[0].plain, 400)) {
			break
		}
		who, forwards = addressIn(joined(head)), false
		who.Name = "" // without a field, nobody knows where it begins
		for i, l := range head {
			switch label, value := labelOf(l.plain); label {
			case labelFrom:
				if i+1 < len(head) && !strings.Contains(value, "@") {
					if next, _ := labelOf(head[i+1].plain); next == labelNone { // it was wrapped
						value += " " + head[i+1].plain
					}
				}
				who = addressIn(value)
			case labelSubject:
				forwards = forwardSubject().MatchString(value)
			}
		}
	}
	return who
}

// addressIn finds the first address in a text as mail programs show it to people, and takes what stands before it for the name.
func addressIn(text string) Address {
	at := hasAddress().FindStringIndex(text)
	if at == nil {
		return Address{}
	}
	name := strings.TrimSuffix(strings.TrimSpace(text[:at[0]]), "mailto:")
	return Address{Name: strings.Trim(name, "\"'*<[( "), Addr: strings.Trim(text[at[0]:at[1]], "'*.")}
}
