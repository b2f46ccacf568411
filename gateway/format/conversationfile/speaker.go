// SPDX-License-Identifier: Apache-2.0

package conversationfile

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
	"refdesk/cluster/lib/textutil"
	"refdesk/gateway/format/sheet"
)

// Names that other systems give to speakers by their role.
var (
	systemNames = sheet.NewVocabulary("system systeme sistema desk chatbot bot automessage automaticmessage libchat libanswers")
	patronNames = sheet.NewVocabulary("patron librarypatron libraryuser guest visitor customer client contact enduser " +
		"requester anonymous user student asker chatuser invitado visitante usuario cliente " +
		"anonimo invite visiteur usager anonyme gast besucher nutzer kunde anonym")
	staffWords = sheet.NewVocabulary("staff agent admin operator librarian library desk helpdesk reference support askus " +
		"auskunft bibliothek bibliothekar bibliothekarin bibliotheque bibliothecaire " +
		"biblioteca bibliotecario bibliotecaria agente")

	staffGreeting = lazyregexp.New(`(?:can|may) (?:i|we) (?:help|assist|do for)|^welcome|welcome to|one moment|` +
		`for (?:contacting|waiting|your question)|willkommen|ich (?:ihnen |dir )?helfen|bienven|vous aider|puedo ayudar`)
)

const (
	libraryH3lp = "libraryh3lp."
	// staffThreshold is the number of conversations from which a recurring name suggests staff.
	staffThreshold = 3
)

// sideNamed returns the side that a role such as "Guest 12" or "Info Desk" stands for, or "".
func sideNamed(name string) desk.From {
	switch {
	case patronNames[strings.TrimRight(sheet.Key(name), "0123456789")]:
		return desk.FromPatron
	case systemNames.Has(name):
		return desk.FromSystem
	case staffWords.HasWord(name) && !strings.Contains(name, "@"):
		return desk.FromStaff
	}
	return ""
}

// speaker is a distinct author in a conversation.
type speaker struct {
	name  string
	first string // their first message
	side  desk.From
}

// speakers records which side each author of a conversation is on.
type speakers struct {
	list    []*speaker // in order of appearance
	byName  map[string]*speaker
	guessed bool // the row did not settle every side
}

func (s *speakers) on(side desk.From) []*speaker {
	return slices.DeleteFunc(slices.Clone(s.list), func(x *speaker) bool { return x.side != side })
}

func (s *speakers) warning() warning {
	var sides []string
	for _, x := range s.list {
		sides = append(sides, fmt.Sprintf("«%.40s» as %s", x.name, x.side))
	}
	return warning{
		"the speakers are unclear, and were read as follows: %.300s; to correct this, put their names in the patron and staff columns",
		[]any{strings.Join(sides, ", ")},
	}
}

// identifySpeakers assigns each author to a side. It uses the row's evidence first, and then the
// rule that a conversation has one patron.
func (c *conversation) identifySpeakers(f *File) *speakers {
	s := &speakers{byName: map[string]*speaker{}}
	for _, msg := range c.messages {
		if msg.from != "" && (msg.author == "" || !c.rowPerMessage) {
			continue
		}

		key := strings.ToLower(msg.author)
		if s.byName[key] == nil {
			s.byName[key] = &speaker{name: msg.author, first: msg.text, side: cmp.Or(msg.from, c.sideOf(f, msg))}
			s.list = append(s.list, s.byName[key])
		}
		if x := s.byName[key]; msg.note && x.side == "" {
			x.side = desk.FromStaff
		}
	}

	s.followRenames(c.messages)
	unknown := s.on("")
	patrons := s.on(desk.FromPatron)
	staffSpoke := len(s.on(desk.FromStaff)) > 0
	for _, x := range unknown {
		x.side = desk.FromStaff
	}

	switch {
	case len(patrons) > 0:
		s.guessed = len(s.list) == 1 && isPartOf(patrons[0].name, c.assignee) // both may use this name
	case len(unknown) > 0:
		var patron *speaker
		patron, s.guessed = c.inferPatron(f, unknown, staffSpoke)
		if patron != nil {
			patron.side = desk.FromPatron
		}
	}
	return s
}

// isPatron reports whether author is exactly the row's patron or one of its Cc addresses.
func (c *conversation) isPatron(author string) bool {
	key := sheet.Key(author)
	local, _, _ := strings.Cut(author, "@")
	if key == "" || key == sheet.Key(c.Name) || (local == c.Name && strings.Contains(author, libraryH3lp)) {
		return true
	}
	if local == author {
		return false
	}

	_, addresses := parseAddresses(author)
	return slices.ContainsFunc(addresses, func(a string) bool { return strings.EqualFold(a, c.Email) || slices.Contains(c.Cc, a) })
}

// isQueue reports whether author is a queue, under whose name the assignee answers.
func (c *conversation) isQueue(author string) bool {
	local, domain, _ := strings.Cut(author, "@")
	inQueueDomain := strings.HasPrefix(domain, "chat.") && strings.Contains(domain, libraryH3lp)
	return inQueueDomain || (c.queue != "" && strings.EqualFold(local, c.queue))
}

// isAssignee reports whether author could be the assignee.
func (c *conversation) isAssignee(f *File, author string) bool {
	assigned := func(s *desk.Staff) bool { return s.Account == c.Staff }
	return isPartOf(author, c.assignee) || slices.ContainsFunc(f.staff.byName[sheet.Key(author)], assigned)
}

// sideOf returns an author's side if the row or their first message shows it, and "" otherwise.
func (c *conversation) sideOf(f *File, msg message) desk.From {
	const minDistinctive = 12 // staff may also say "Hello"

	author := msg.author
	_, domain, _ := strings.Cut(author, "@")
	likePatron := isPartOf(author, c.Name)
	likeAssignee := c.isAssignee(f, author)

	switch {
	case c.isPatron(author), likePatron && !likeAssignee:
		return desk.FromPatron
	case c.isQueue(author), strings.HasPrefix(domain, libraryH3lp):
		return desk.FromStaff
	case strings.Contains(domain, "web.") && strings.Contains(domain, libraryH3lp):
		return desk.FromPatron
	case sideNamed(author) != "":
		return sideNamed(author)
	case f.staff.proves(author), author == c.assignee:
		return desk.FromStaff
	case len(c.question) >= minDistinctive && repeats(msg.text, c.question):
		return desk.FromPatron
	case likeAssignee && !likePatron:
		// If the assignee also writes under a fuller name, this is a different person.
		fuller := func(m message) bool {
			return m.from == "" && len(m.author) > len(author) && (c.isAssignee(f, m.author) || c.isQueue(m.author))
		}
		if !slices.ContainsFunc(c.messages[:min(len(c.messages), 50)], fuller) {
			return desk.FromStaff
		}
	}
	return ""
}

// inferPatron picks the patron among the authors whom the row doesn't identify. It returns nil if
// the patron wrote nothing after the initial question.
func (c *conversation) inferPatron(f *File, unknown []*speaker, staffSpoke bool) (patron *speaker, guessed bool) {
	named := c.Name != "" && sideNamed(c.Name) == ""
	askedBefore := c.messages[0].from == desk.FromPatron
	count := func(x *speaker) int { return f.authorCounts[sheet.Key(x.name)] }

	candidates := slices.DeleteFunc(slices.Clone(unknown), func(x *speaker) bool {
		return staffGreeting().MatchString(textutil.Fold(x.first))
	})
	if len(candidates) == 0 {
		return nil, !named
	}

	for _, x := range candidates {
		if isPartOf(x.name, c.Name) || isPartOf(c.Name, x.name) {
			return x, !staffSpoke
		}
	}

	first := candidates[0]
	answered := staffSpoke || len(candidates) < len(unknown)
	switch {
	case named && askedBefore && len(candidates) == 1 && !strings.ContainsAny(first.name, "@0123456789"):
		return nil, true
	case len(candidates) == 1 && (answered || !askedBefore):
		return first, false
	case len(candidates) == 1:
		if c.assignee != "" || count(first) >= staffThreshold || !strings.Contains(first.first, "?") {
			return nil, true
		}
		return first, true
	case !askedBefore && first.name == c.messages[0].author && (c.ticket || strings.Contains(first.first, "?")):
		return first, false // they opened the conversation with a question
	}

	if askedBefore && !answered { // the first speaker is probably responding
		candidates = append(candidates[1:], first)
	}
	if count(candidates[0]) < staffThreshold {
		return candidates[0], true
	}
	return slices.MinFunc(candidates, func(a, b *speaker) int { return count(a) - count(b) }), true
}

// staffAuthor returns the account or display name for a staff message.
func (c *conversation) staffAuthor(f *File, author string) string {
	if c.assignee == "" {
		return f.staff.resolve(author)
	}
	if c.isQueue(author) || c.isAssignee(f, author) {
		return c.Staff
	}

	// Another "Ben" in the conversation may work at a partner library.
	if s := f.staff.find(author); s != nil && (author == s.Account || sheet.IsFullName(author)) {
		return s.Account
	}
	return displayName(author)
}

// lines attributes each message to the patron, staff or the system, and splits overlong messages. A
// conversation with an assignee or a staff message counts as claimed.
func (c *conversation) lines(f *File) (out []desk.ImportedMessage) {
	limit := desk.MaxText
	if c.ticket {
		limit = desk.MaxBody / utf8.UTFMax
	}

	speakers := c.identifySpeakers(f)
	for _, msg := range c.messages {
		l := desk.ImportedMessage{At: desk.TimeOf(msg.at), From: msg.from, Note: msg.note}
		if msg.note {
			l.From = desk.FromStaff
		} else if l.From == "" {
			l.From = speakers.byName[strings.ToLower(msg.author)].side
		}
		if l.From == desk.FromStaff {
			l.By = c.staffAuthor(f, msg.author)
		}

		c.inferParticipants(msg, &l)
		for text := range splitText(msg.text, limit) {
			l.Text = text
			out = append(out, l)
		}
	}

	switch {
	case c.wait >= 0 && (c.Claimed != 0 || c.Staff != ""):
		c.Claimed = c.Opened.Add(c.wait)
	case c.Staff != "":
		c.Claimed = cmp.Or(c.Claimed, c.Opened)
	}
	return out
}
