// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/textutil"
	"refdesk/gateway/ops/colleague"
)

// isRemarkToColleague reports whether text, typed in a chat, starts by addressing a colleague of the
// chat's department by name. It leaves the name of another of the sender's patrons to wrongPatronWarning.
func (cc *commandContext) isRemarkToColleague(text string) bool {
	if cc.in.Conversation.Chat == 0 {
		return false
	}

	names := openingNames(text)
	if len(names) == 0 {
		return false
	}

	chat, d := cc.chat(cc.in.Conversation.Chat)
	me := cc.sender()
	if chat == nil || d == nil || me == nil {
		return false
	}

	colleagues := cc.colleaguesIn(chat, d, me)
	i := slices.IndexFunc(names, func(name string) bool {
		_, quality := colleague.Match(name, colleagues)
		return quality.Whole() && !hasAllWords(name, me.Account, me.Name, me.PublicName)
	})
	return i >= 0 && !cc.mayBePatronsName(chat, names[i]) && cc.wrongPatronWarning(text) == ""
}

// colleaguesIn returns the staff who answer a chat's department. For a practice chat, that is any of me's.
func (cc *commandContext) colleaguesIn(chat *desk.Chat, d *desk.Department, me *desk.Staff) []*desk.Staff {
	departments := d.AnsweringDepartments()
	if chat.Practice() {
		departments = me.Departments
	}

	answers := func(id string) bool { return slices.Contains(departments, id) }
	return slices.DeleteFunc(get(cc, desk.Reader.StaffList), func(p *desk.Staff) bool {
		return !slices.ContainsFunc(p.Departments, answers)
	})
}

// mayBePatronsName reports whether a name is short for that of a chat's patron, they have given it, or the
// sender has already addressed them by it. It may read all of the chat's messages.
func (cc *commandContext) mayBePatronsName(chat *desk.Chat, name string) bool {
	given := append([]string{chat.Name}, chat.OtherNames...)
	if matchesAllWords(name, given, strings.HasPrefix) {
		return true
	}

	given = append(given, chat.Email)
	for _, f := range chat.Fields {
		given = append(given, f.Value)
	}

	for _, m := range cc.chatMessages() {
		switch {
		case m.Kind != desk.TextMessage:
		case m.From == desk.FromPatron:
			given = append(given, m.Text)
		case m.By == cc.me() && slices.Contains(openingNames(m.Text), name):
			return true
		}
	}
	return hasAllWords(name, given...)
}

// hasAllWords reports whether each word of name occurs in one of texts, ignoring case and accents.
func hasAllWords(name string, texts ...string) bool {
	return matchesAllWords(name, texts, func(word, want string) bool { return word == want })
}

// matchesAllWords is like hasAllWords, but compares words with match.
func matchesAllWords(name string, texts []string, match func(word, want string) bool) bool {
	words := strings.FieldsFunc(textutil.Fold(strings.Join(texts, " ")), notLetter)
	for want := range strings.FieldsFuncSeq(textutil.Fold(name), notLetter) {
		if !slices.ContainsFunc(words, func(word string) bool { return match(word, want) }) {
			return false
		}
	}
	return true
}
