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

// begins matches the beginning of what somebody said: "10:02:33 - Mia: ", "[3/14/2026 10:02 AM] Ana Ruiz (note): ".
var begins = regexp.MustCompile(`(?m)^[\[(]?(?:(\d{4}-\d{2}-\d{2}|\d{1,2}[/.-]\d{1,2}[/.-]\d{2,4}),?[ T]+)?(\d{1,2}:\d{2}(?::\d{2})?(?: ?[AaPp]\.?[Mm]\.?)?)[\])]?[ ,–—-]*([^:\n]{1,100}):(?: |$)`)

// noTime matches the same without a time: "Mia: ".
var noTime = regexp.MustCompile(`(?m)^([^:\n]{1,40}): `)

// spoken takes a transcript apart.
func spoken(text string, opened time.Time, o Options) (out []said) {
	if text == "" {
		return nil
	}
	marks := begins.FindAllStringSubmatchIndex(text, -1)
	if len(marks) == 0 {
		return untimed(text, opened)
	}
	if before := strings.TrimSpace(text[:marks[0][0]]); before != "" {
		out = append(out, said{at: opened, side: desk.FromSystem, text: before})
	}
	at := opened
	for i, m := range marks {
		day := ""
		if m[2] >= 0 {
			day = text[m[2]:m[3]]
		}
		at = moment(day, text[m[4]:m[5]], at, o)
		who, note := noted(text[m[6]:m[7]])
		if words := unindent(behind(text, marks, i)); words != "" {
			out = append(out, said{at: at, who: who, note: note, text: words})
		}
	}
	return out
}

// behind returns the text between a mark and the next one.
func behind(text string, marks [][]int, i int) string {
	if i+1 < len(marks) {
		text = text[:marks[i+1][0]]
	}
	return text[marks[i][1]:]
}

// unindent takes the blanks away with which the further lines of a message begin in refdesk's own export.
func unindent(text string) string {
	return strings.TrimSpace(strings.ReplaceAll(text, "\n    ", "\n"))
}

// noted takes off a name what says that only staff read it.
func noted(name string) (who string, note bool) {
	name = sheet.Clean(name)
	for _, mark := range []string{"(note)", "(internal note)", "(internal)"} {
		if bare, ok := strings.CutSuffix(strings.ToLower(name), mark); ok {
			return strings.TrimSpace(name[:len(bare)]), true
		}
	}
	return name, false
}

// moment is a time of day in a transcript, after the one before.
func moment(day, clock string, last time.Time, o Options) time.Time {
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
	if last.Sub(at) > 12*time.Hour { // it went on after midnight
		at = at.AddDate(0, 0, 1)
	}
	if at.Before(last) || at.After(o.Now) {
		return last
	}
	return at
}

// untimed takes a transcript apart that has names only. One that has neither stands as a whole.
func untimed(text string, opened time.Time) (out []said) {
	marks := noTime.FindAllStringSubmatchIndex(text, -1)
	names := map[string]bool{}
	for _, m := range marks {
		names[text[m[2]:m[3]]] = true
	}
	if len(marks) < 2 || len(names) > 6 || marks[0][0] != 0 {
		return []said{{at: opened, side: desk.FromSystem, text: text}}
	}
	for i, m := range marks {
		who, note := noted(text[m[2]:m[3]])
		if words := strings.TrimSpace(behind(text, marks, i)); words != "" {
			out = append(out, said{at: opened, who: who, note: note, text: words})
		}
	}
	return out
}

// Names under which systems show their own messages, and patrons who gave none.
const (
	systems = " system desk chatbot bot automessage automaticmessage libchat libanswers "
	patrons = " patron guest visitor customer anonymous user student asker chatuser invitado visitante invite gast besucher nutzer "
)

// oftenHeard is in how many conversations somebody has to speak to be staff, unless they are the patron.
const oftenHeard = 3

// lines decides who spoke.
func (c *conversation) lines(f *File) (out []desk.ImportedLine) {
	patron := "" // the one who is neither known nor staff
	for _, s := range c.said {
		if s.side == "" && patron == "" && c.side(f, s) == "" {
			patron = sheet.Key(s.who)
		}
	}
	most := desk.MaxText
	if c.ticket {
		most = desk.MaxBody / utf8.UTFMax
	}
	for _, s := range c.said {
		l := desk.ImportedLine{At: desk.At(s.at), From: c.side(f, s), Note: s.note}
		switch {
		case l.From == "" && sheet.Key(s.who) == patron:
			l.From = desk.FromPatron
		case l.From == "":
			l.From = desk.FromStaff
		}
		if l.From == desk.FromStaff {
			if l.By = f.member(s.who); partOf(s.who, c.answerer) {
				l.By = c.Staff
			}
		}
		if c.apart {
			c.name(s, &l)
		}
		for text := range pieces(s.text, most) {
			l.Text = text
			out = append(out, l)
		}
	}
	return out
}

// side says whose a message is; "" if that isn't known from its name alone.
func (c *conversation) side(f *File, s said) desk.From {
	name := sheet.Key(s.who)
	switch {
	case s.side != "":
		return s.side
	case s.note:
		return desk.FromStaff
	case name == "", name == sheet.Key(c.Name), name == sheet.Key(c.Email), strings.Contains(patrons, " "+strings.TrimRight(name, "0123456789")+" "):
		return desk.FromPatron
	case strings.Contains(systems, " "+name+" "):
		return desk.FromSystem
	case partOf(s.who, c.answerer), f.isStaff(f.member(s.who)), f.heard[name] >= oftenHeard:
		return desk.FromStaff
	}
	return ""
}

// partOf reports whether a name is another one, or a word of it: many sign with their first names.
func partOf(name, whole string) bool {
	for word := range strings.FieldsSeq(whole) {
		if sheet.Key(name) == sheet.Key(word) {
			return true
		}
	}
	return sheet.Key(name) == sheet.Key(whole) && name != ""
}

func (f *File) isStaff(account string) bool {
	return slices.ContainsFunc(f.o.Staff, func(p *desk.Staff) bool { return p.Account == account })
}

// member is the account of whom the file names, or the name where there is none. It never looks like an account that somebody may get.
func (f *File) member(name string) string {
	key := sheet.Key(name)
	if key == "" {
		return ""
	}
	local, _, mail := strings.Cut(strings.ToLower(name), "@")
	last, first, _ := strings.Cut(name, ",")
	turned := sheet.Key(first + last) // "Ruiz, Ana"
	for _, p := range f.o.Staff {
		if key == sheet.Key(p.Account) || turned == sheet.Key(p.Name) || key == sheet.Key(p.Name) || key == sheet.Key(p.PublicName) || strings.EqualFold(name, p.Email) || mail && local == p.Account {
			return p.Account
		}
	}
	if name = desk.CutBytes(sheet.Clean(name), 150); strings.Trim(name, "abcdefghijklmnopqrstuvwxyz0123456789.-_") == "" {
		return name + " (earlier)"
	}
	return name
}

// pieces cuts a text that is too long, at blanks if there are any.
func pieces(text string, most int) iter.Seq[string] {
	return func(yield func(string) bool) {
		for utf8.RuneCountInString(text) > most {
			end, n := 0, 0
			for i := range text {
				if n++; n > most {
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
