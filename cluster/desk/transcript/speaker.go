// SPDX-License-Identifier: Apache-2.0

package transcript

import (
	"iter"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/cluster/desk/sheet"
)

// timedPrefix matches the start of a transcript message, such as "10:02:33 - Mia: " or "[3/14/2026
// 10:02 AM] Ana Ruiz (note): ".
var timedPrefix = regexp.MustCompile(`(?m)^[\[(]?(?:(\d{4}-\d{2}-\d{2}|\d{1,2}[/.-]\d{1,2}[/.-]\d{2,4}),?[ T]+)?(\d{1,2}:\d{2}(?::\d{2})?(?: ?[AaPp]\.?[Mm]\.?)?)[\])]?[ ,–—-]*([^:\n]{1,100}):(?: |$)`)

// untimedPrefix matches the start of a message without a timestamp, such as "Mia: ".
var untimedPrefix = regexp.MustCompile(`(?m)^([^:\n]{1,40}): `)

// splitTranscript splits a transcript into messages.
func splitTranscript(text string, opened time.Time, o Options) (out []message) {
	if text == "" {
		return nil
	}

	prefixes := timedPrefix.FindAllStringSubmatchIndex(text, -1)
	if len(prefixes) == 0 {
		return splitUntimed(text, opened)
	}
	if before := strings.TrimSpace(text[:prefixes[0][0]]); before != "" {
		out = append(out, message{at: opened, from: desk.FromSystem, text: before})
	}

	at := opened
	for i, m := range prefixes {
		day := ""
		if m[2] >= 0 {
			day = text[m[2]:m[3]]
		}

		at = messageTime(day, text[m[4]:m[5]], at, o)
		author, note := cutNoteSuffix(text[m[6]:m[7]])
		if words := unindent(bodyAfter(text, prefixes, i)); words != "" {
			out = append(out, message{at: at, author: author, note: note, text: words})
		}
	}

	return out
}

// bodyAfter returns the text between prefix i and the next prefix.
func bodyAfter(text string, prefixes [][]int, i int) string {
	if i+1 < len(prefixes) {
		text = text[:prefixes[i+1][0]]
	}
	return text[prefixes[i][1]:]
}

// unindent removes the indentation of continuation lines in refdesk's own export.
func unindent(text string) string {
	return strings.TrimSpace(strings.ReplaceAll(text, "\n    ", "\n"))
}

// cutNoteSuffix removes a suffix such as "(note)" from an author name, and reports whether there
// was one.
func cutNoteSuffix(name string) (author string, note bool) {
	name = sheet.Clean(name)
	for _, suffix := range []string{"(note)", "(internal note)", "(internal)"} {
		if start := len(name) - len(suffix); start >= 0 && strings.EqualFold(name[start:], suffix) {
			return strings.TrimSpace(name[:start]), true
		}
	}
	return name, false
}

// messageTime parses a transcript timestamp. last is the previous message's time, which supplies a
// missing date and replaces an invalid timestamp.
func messageTime(day, clock string, last time.Time, o Options) time.Time {
	if day != "" {
		if at, err := rota.ParseMoment(day+" "+clock, o.Dates, o.Zone); err == nil && !at.After(o.Now) {
			return at
		}
		return last
	}

	last = last.In(o.Zone)
	at, err := rota.ParseMoment(last.Format(time.DateOnly)+" "+clock, o.Dates, o.Zone)
	if err != nil {
		return last
	}
	if last.Sub(at) > 12*time.Hour { // the chat continued past midnight
		at = at.AddDate(0, 0, 1)
	}
	if at.Before(last) || at.After(o.Now) {
		return last
	}

	return at
}

// splitUntimed splits a transcript that has author names but no timestamps. If it has neither, it
// becomes a single system message.
func splitUntimed(text string, opened time.Time) (out []message) {
	prefixes := untimedPrefix.FindAllStringSubmatchIndex(text, -1)
	names := map[string]bool{}
	for _, m := range prefixes {
		names[text[m[2]:m[3]]] = true
	}

	if len(prefixes) < 2 || len(names) > 6 || prefixes[0][0] != 0 {
		return []message{{at: opened, from: desk.FromSystem, text: text}}
	}

	for i, m := range prefixes {
		author, note := cutNoteSuffix(text[m[2]:m[3]])
		if words := strings.TrimSpace(bodyAfter(text, prefixes, i)); words != "" {
			out = append(out, message{at: opened, author: author, note: note, text: words})
		}
	}
	return out
}

// Author names that other systems use for automatic messages and for anonymous patrons.
const (
	systemNames    = " system desk chatbot bot automessage automaticmessage libchat libanswers "
	anonymousNames = " patron guest visitor customer anonymous user student asker chatuser invitado visitante invite gast besucher nutzer "
)

// staffThreshold is the number of conversations in which an unknown author must appear to count as
// staff.
const staffThreshold = 3

// lines attributes each message to the patron, staff or the system, and splits overlong messages.
func (c *conversation) lines(f *File) (out []desk.ImportedLine) {
	patron := "" // the first unclassified author
	for _, msg := range c.messages {
		if msg.from == "" && patron == "" && c.classify(f, msg) == "" {
			patron = sheet.Key(msg.author)
		}
	}

	limit := desk.MaxText
	if c.ticket {
		limit = desk.MaxBody / utf8.UTFMax
	}

	for _, msg := range c.messages {
		l := desk.ImportedLine{At: desk.At(msg.at), From: c.classify(f, msg), Note: msg.note}
		switch {
		case l.From == "" && sheet.Key(msg.author) == patron:
			l.From = desk.FromPatron
		case l.From == "":
			l.From = desk.FromStaff
		}

		if l.From == desk.FromStaff {
			l.By = f.resolveStaff(msg.author)
			if matchesName(msg.author, c.assignee) {
				l.By = c.Staff
			}
		}

		if c.rowPerMessage {
			c.inferParticipants(msg, &l)
		}

		for text := range splitText(msg.text, limit) {
			l.Text = text
			out = append(out, l)
		}
	}

	return out
}

// classify returns the sender type of a message, or "" if the author's name does not determine it.
func (c *conversation) classify(f *File, msg message) desk.From {
	name := sheet.Key(msg.author)
	switch {
	case msg.from != "":
		return msg.from
	case msg.note:
		return desk.FromStaff
	case name == "", name == sheet.Key(c.Name), name == sheet.Key(c.Email),
		strings.Contains(anonymousNames, " "+strings.TrimRight(name, "0123456789")+" "):
		return desk.FromPatron
	case strings.Contains(systemNames, " "+name+" "):
		return desk.FromSystem
	case matchesName(msg.author, c.assignee), f.isStaff(f.resolveStaff(msg.author)), f.authorCounts[name] >= staffThreshold:
		return desk.FromStaff
	}

	return ""
}

// matchesName reports whether name equals fullName or one word of it, since staff often use only
// their first name.
func matchesName(name, fullName string) bool {
	for word := range strings.FieldsSeq(fullName) {
		if sheet.Key(name) == sheet.Key(word) {
			return true
		}
	}
	return sheet.Key(name) == sheet.Key(fullName) && name != ""
}

func (f *File) isStaff(account string) bool {
	return slices.ContainsFunc(f.opts.Staff, func(p *desk.Staff) bool { return p.Account == account })
}

// resolveStaff returns the account that matches name. Without a match it returns the name, altered
// if necessary so that it cannot collide with a future account.
func (f *File) resolveStaff(name string) string {
	key := sheet.Key(name)
	if key == "" {
		return ""
	}

	local, _, isEmail := strings.Cut(strings.ToLower(name), "@")
	last, first, _ := strings.Cut(name, ",")
	reordered := sheet.Key(first + last) // "Ruiz, Ana"
	for _, p := range f.opts.Staff {
		sameName := reordered == sheet.Key(p.Name) || key == sheet.Key(p.Name) || key == sheet.Key(p.PublicName)
		sameEmail := strings.EqualFold(name, p.Email) || (isEmail && local == p.Account)
		if key == sheet.Key(p.Account) || sameName || sameEmail {
			return p.Account
		}
	}

	name = desk.CutBytes(sheet.Clean(name), 150)
	if strings.Trim(name, "abcdefghijklmnopqrstuvwxyz0123456789.-_") == "" {
		return name + " (earlier)"
	}
	return name
}

// splitText yields text in chunks of at most limit runes, breaking at whitespace where possible.
func splitText(text string, limit int) iter.Seq[string] {
	return func(yield func(string) bool) {
		for utf8.RuneCountInString(text) > limit {
			end, n := 0, 0
			for i := range text {
				n++
				if n > limit {
					end = i
					break
				}
			}

			if blank := strings.LastIndexAny(text[:end], " \n"); blank > end/2 {
				end = blank
			}
			if !yield(strings.TrimSpace(text[:end])) {
				return
			}
			text = strings.TrimSpace(text[end:])
		}
		if text != "" {
			yield(text)
		}
	}
}
