// SPDX-License-Identifier: Apache-2.0

package rotafile

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
	"refdesk/cluster/lib/textutil"
	"refdesk/gateway/format/sheet"
)

// phrases compiles alternatives that match whole, folded words.
func phrases(alternatives string) lazyregexp.Regexp {
	return lazyregexp.New(`\b(?:` + strings.ReplaceAll(strings.Join(strings.Fields(alternatives), "|"), "_", " ") + `)\b`)
}

// duties are the dutyWords that name the work itself.
const duties = "check_out drop_off off_(?:site|campus) out_of_hours meeting_room " +
	"(?:lunch|holiday)_(?:cover|shift|desk|hours) (?:lib)?chats? (?:help)?desk ref " +
	"reference shifts? duty rota info information enquir(?:y|ies) circ circulation " +
	"service front main remote wfh e?mail phones? tickets call backup " +
	"[a-z]*dienst [a-z]*schicht [a-z]*theke auskunft permanence accueil turno mostrador referencia guardia"

// The vocabulary of event titles, in English, French, German and Spanish. "_" stands for a space.
var (
	cancelledWords = phrases("cancel(?:l?ed)? declined deleted postponed abgesagt abgelehnt storniert entfallt " +
		"fallt_aus annulee? refusee? cancelad[oa] anulad[oa] rechazad[oa]")
	leaveWords = phrases("leave off out ooo oof away absent absence unavailable not_(?:available|working) " +
		"vacation holidays? pto toil sick sickness ill maternity paternity sabbatical " +
		"bereavement jury [a-z]*urlaub krank abwesend frei elternzeit gleittag conges? " +
		"absente maladie malade rtt vacances repos vacaciones baja permiso ausente libre " +
		"enferm[oa] fuera funeral furlough fmla personal_day comp_time [a-z]*ausgleich " +
		"mutterschutz recuperation asuntos_propios excedencia strike streik greve huelga")
	otherEventWords = phrases("meeting lunch birthday party training conference workshop interview appraisal " +
		"teaching dentist doctor appointment besprechung fortbildung schulung geburtstag arzt " +
		"dienstreise reunion formation anniversaire formacion cumpleanos medico")
	doubtWords = phrases("or not no needs? needed vertretung remplacement " +
		"without except maybe tbc tbd tentative was swaps? swapp(?:ed|ing) oder " +
		"nicht ohne tauscht? ou pas sans echange sin cambio al$")

	// dutyWords describe a shift. They take precedence, so "check-out desk" is not an absence.
	dutyWords = phrases(duties + " on at in and with the s mls mlis phd und mit et avec y con am pm " +
		"[0-9]+(?:am|pm|h[0-9]*)? library virtual online morning afternoon evening night weekend early late")
	dutyNouns = phrases(duties)

	// The substitute is named after replacedBy, and before replaces.
	replacedBy = phrases("(?:cover|covered|replaced|taken)_by vertreten_durch remplacee?_par (?:sustituid|cubiert)[oa]_por")
	replaces   = phrases("for covers covering replaces replacing instead_of place_of fur statt anstelle " +
		"vertritt pour remplace a_la_place por sustituye cubre en_lugar")

	titleToken = lazyregexp.New(`[\pL\pN]+|[:;/+&()\[\]|–—]|- `)
	symbols    = strings.NewReplacer("->", " replaced by ", "=>", " replaced by ", "→", " replaced by ", "?", " maybe ",
		" a/l", " leave", "(a/l", "(leave")
	// oneToOne matches meetings whose titles otherwise consist of dutyWords.
	oneToOne = lazyregexp.New(`\b1(?::|-2-|[ -](?:on|to)[ -])1\b|^(?:phone )?call with\b`)
)

// Limits on the work for one title.
const (
	maxTitleTokens = 200
	maxNameWords   = 6
)

// title is an event title or a table cell, split at the names of staff.
type title struct {
	text  string
	names []string // keys of staffMatcher.byName
	// gaps[i] holds the folded words before names[i], and the last gap those after all names. "|"
	// stands for punctuation and for words that describe the shift.
	gaps []string
}

func (m *staffMatcher) parseTitle(text, place string) title {
	t := title{text: text}
	local := sheet.Words(m.department.Name + " " + truncate(place))
	var gap []string
	endGap := func() {
		words := strings.Fields(dutyWords().ReplaceAllString(strings.Join(gap, " "), "|"))
		for i, word := range words {
			if slices.Contains(local, word) && checkLabel(word) == nil && !replaces().MatchString(word) {
				words[i] = "|"
			}
		}
		t.gaps = append(t.gaps, strings.Join(words, " "))
		gap = nil
	}

	folded := oneToOne().ReplaceAllString(textutil.Fold(text), "meeting")
	tokens := titleToken().FindAllString(symbols.Replace(folded), maxTitleTokens)
	for len(tokens) > 0 {
		n := min(len(tokens), maxNameWords)
		for n > 0 && m.byName[strings.Join(tokens[:n], " ")] == nil {
			n--
		}

		if n > 0 {
			endGap()
			t.names = append(t.names, strings.Join(tokens[:n], " "))
		} else {
			gap = append(gap, cmp.Or(sheet.Key(tokens[0]), "|"))
		}
		tokens = tokens[max(n, 1):]
	}

	endGap()
	return t
}

// checkLabel returns an error if a status or category marks an entry as cancelled or as leave.
func checkLabel(label string) error {
	return checkWords(label, dutyWords().ReplaceAllString(strings.Join(sheet.Words(label), " "), "|"))
}

func checkWords(text, words string) error {
	switch {
	case cancelledWords().MatchString(words):
		return fmt.Errorf("«%s» is cancelled", truncate(text))
	case leaveWords().MatchString(words):
		return fmt.Errorf("«%s» is leave, not a shift", truncate(text))
	}
	return nil
}

// substitute reduces "Sam for Bea (sick)" to the part that names who works.
func (t title) substitute() (working title, ok bool) {
	for i, gap := range t.gaps {
		if m := replacedBy().FindStringIndex(gap); m != nil {
			return title{t.text, t.names[i:], slices.Concat([]string{gap[m[1]:]}, t.gaps[i+1:])}, true
		}

		// "for" may also introduce a purpose, as in "Sam for chat" and "Chat for students: Sam".
		m := replaces().FindStringIndex(gap)
		if m == nil || (i == 0 && strings.HasSuffix(gap, "|") && len(gap) > m[1]+len(" |")) {
			continue
		}
		if len(t.names) > 0 {
			before := coverVerbs().ReplaceAllString(gap[:m[0]], "|")
			if i == len(t.names) && checkWords("", gap) != nil {
				return t, false
			}
			return title{t.text, t.names[:i], slices.Concat(t.gaps[:i], []string{before})}, true
		}
	}
	return t, false
}

var possessive = lazyregexp.New(`(?i)['’]s (?:shift|slot|hours)`)

var coverVerbs = phrases("is cover sub subs subbing fills filling stands standing vertretung")

// assign returns the staff who work an entry. byAddress holds those identified by email address,
// who take precedence unless the title names a substitute.
func (m *staffMatcher) assign(text, place string, byAddress []*desk.Staff) (staff []*desk.Staff, warning string, err error) {
	if s := m.byMail[strings.TrimSpace(text)]; s != nil && len(byAddress) == 0 {
		return []*desk.Staff{s}, "", nil
	}

	whole := m.parseTitle(text, place)
	t, substituted := whole.substitute()
	words := strings.Join(t.gaps, " | ")
	if all := strings.Join(whole.gaps, " | "); cancelledWords().MatchString(all) {
		words = all
	}
	if err := checkWords(text, words); err != nil {
		return nil, "", err
	}

	switch {
	case len(whole.names)+len(byAddress) == 0:
		return nil, "", fmt.Errorf("«%s» does not match a staff member", truncate(text))
	case otherEventWords().MatchString(words):
		return nil, "", fmt.Errorf("«%s» does not look like a shift; if it is one, map it to a person", truncate(text))
	case len(byAddress) > 0 && !substituted:
		return byAddress, "", nil
	case len(t.names) == 0, doubtWords().MatchString(words), !t.namesStandAlone():
		return nil, "", fmt.Errorf("«%s» does not clearly name who is on duty; map it to a person", truncate(text))
	}

	var names []string
	for _, name := range t.names {
		s, err := m.choose(name)
		if err != nil {
			return nil, "", err
		}
		staff = append(staff, s)
		names = append(names, s.Name)
	}

	if substituted || strings.Trim(words, "| ") != "" {
		warning = fmt.Sprintf("«%s» was read as a shift for %s", truncate(text), strings.Join(names, " and "))
	}
	slices.SortFunc(staff, func(a, b *desk.Staff) int { return strings.Compare(a.Account, b.Account) })
	return slices.Compact(staff), warning, nil
}

// namesStandAlone reports whether no unknown word could change who is meant. Next to a first name,
// such a word may be another person's surname. Between two names, it may say that only one works.
// Directly after a full name, it may say what that person does instead.
func (t title) namesStandAlone() bool {
	for i, name := range t.names {
		before := strings.TrimSpace(t.gaps[i])
		after := strings.TrimSpace(t.gaps[i+1])
		if i > 0 && strings.Trim(before, "| ") != "" {
			return false
		}

		if len(t.names) > 1 && possessive().MatchString(t.text) { // "Sam (Bea's shift)"
			return false
		}
		if after != "" && !strings.Contains(after, "|") {
			return false
		}

		touched := (before != "" && !strings.HasSuffix(before, "|")) || (after != "" && !strings.HasPrefix(after, "|"))
		if touched && !sheet.IsFullName(name) {
			return false
		}
	}
	return true
}
