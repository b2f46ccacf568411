// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Limits of a department's email rules.
const (
	MaxEmailRules = 50
	maxRulePhrase = 200 // bytes
)

// The values of [Error.Field] for an EmailRule, besides those of an OptionRoute. Their code is Invalid.
const (
	FieldEmailRules  = "email_rules" // too many, or a Number is 0 or repeated
	FieldRuleSender  = "rule_sender"
	FieldRulePhrase  = "rule_phrase"
	FieldRuleMatch   = "rule_match"   // it has neither Sender nor Phrase
	FieldRuleClose   = "rule_close"   // it closes tickets, but Sender is not a whole address
	FieldRuleRouting = "rule_routing" // it closes tickets, but also sets a department or an assignee
)

// EmailRule sorts an email that opens a ticket. Only the first of a department's rules that matches
// applies, even if it changes nothing, so a rule can be an exception to a later one.
type EmailRule struct {
	Number uint64 // identifies it within its department, whatever its position

	// What it matches, ignoring case. At least one is set.
	Sender string // an email address, or a domain without its subdomains
	Phrase string // whole words in the subject

	// What it does, as in an OptionRoute.
	Department string `departure:"skip"`
	Assignee   string `departure:"skip"`
	Tag        string

	Close bool // it makes a quiet ticket, if mayCloseUnseen allows that
}

// Route returns what the rule does to a ticket, other than closing it.
func (r EmailRule) Route() OptionRoute {
	return OptionRoute{Department: r.Department, Assignee: r.Assignee, Tag: r.Tag}
}

func (r EmailRule) hasWholeAddress() bool { return strings.Contains(r.Sender, "@") }

func (r EmailRule) matches(x *IngestMail) bool {
	_, domain, _ := strings.Cut(x.From, "@")
	fromSender := r.Sender == "" || sameAddress(r.Sender, x.From) || strings.EqualFold(r.Sender, domain)
	return fromSender && hasPhrase(foldPhrase(x.Subject), foldPhrase(r.Phrase))
}

// hasPhrase reports whether a folded subject has a folded phrase as whole words, so that "ill" matches
// neither "will" nor "illinois".
func hasPhrase(subject, phrase string) bool {
	for i := range subject {
		if strings.HasPrefix(subject[i:], phrase) && !isInsideWord(subject, i) && !isInsideWord(subject, i+len(phrase)) {
			return true
		}
	}
	return phrase == ""
}

// isInsideWord reports whether a byte offset in folded text is between two letters or two digits. It never
// is in scripts without case, which may lack spaces.
func isInsideWord(text string, offset int) bool {
	before, _ := utf8.DecodeLastRuneInString(text[:offset])
	after, _ := utf8.DecodeRuneInString(text[offset:])
	return (unicode.IsLower(before) && unicode.IsLower(after)) || (unicode.IsDigit(before) && unicode.IsDigit(after))
}

// foldPhrase normalises case, apostrophes and spacing, and treats hyphens as spaces. The round trip through
// upper case covers the Greek final sigma.
func foldPhrase(text string) string {
	words := strings.FieldsFunc(text, func(r rune) bool { return unicode.IsSpace(r) || strings.ContainsRune("-\u2010\u2011", r) })
	return strings.ToLower(strings.ToUpper(strings.ReplaceAll(strings.Join(words, " "), "’", "'")))
}

// checkEmailRules validates the new and changed rules of d. As in checkRoutes, a stored one may be stale.
func (s *state) checkEmailRules(d *Department) error {
	if len(d.EmailRules) > MaxEmailRules {
		return refuseField(Invalid, FieldEmailRules)
	}

	stored := loadOr(s.tx, &Department{ID: d.ID}).EmailRules
	taken := map[uint64]bool{0: true}
	for _, r := range d.EmailRules {
		if taken[r.Number] {
			return refuseField(Invalid, FieldEmailRules)
		}
		taken[r.Number] = true

		if slices.Contains(stored, r) {
			continue
		}
		if err := firstError(r.check(), s.checkRoute(d.ID, r.Route())); err != nil {
			return err
		}
	}
	return nil
}

func (r EmailRule) check() error {
	switch {
	case r.Sender == "" && foldPhrase(r.Phrase) == "":
		return refuseField(Invalid, FieldRuleMatch)
	case r.Sender != "" && !r.validSender():
		return refuseField(Invalid, FieldRuleSender)
	case r.Phrase != "" && !isPlainText(r.Phrase, maxRulePhrase):
		return refuseField(Invalid, FieldRulePhrase)
	case r.Close && !r.hasWholeAddress(): // a domain or a subject would also catch people
		return refuseField(Invalid, FieldRuleClose)
	case r.Close && (r.Department != "" || r.Assignee != ""):
		return refuseField(Invalid, FieldRuleRouting)
	}
	return nil
}

// validSender also refuses wildcards and URLs, which would never match.
func (r EmailRule) validSender() bool {
	address := r.Sender
	if !r.hasWholeAddress() {
		address = "anyone@" + address
	}

	_, domain, _ := strings.Cut(address, "@")
	labels := strings.Split(domain, ".")
	isDomain := len(labels) > 1 && !slices.Contains(labels, "") && !strings.ContainsAny(domain, "/:")
	return ValidEmail(address) && isDomain && !strings.Contains(address, "*")
}

// emailRuleFor returns the rule for an email that may open a ticket, or nil. Replies, reports, spam, held
// email and imports have none.
func (s *state) emailRuleFor(x *IngestMail, m ticketMatch) *EmailRule {
	isReply := m.ticket != nil || s.repliedTicket(x, m) != 0
	if isReply || x.Kind.IsReport() || x.MarkedAsSpam || x.Auth.suspect() || x.NoQueueNotice {
		return nil
	}

	d := loadOr(s.tx, &Department{ID: intakeDepartment(s.tx, x.Department)})
	i := slices.IndexFunc(d.EmailRules, func(r EmailRule) bool { return r.matches(x) })
	if i < 0 || s.blockOf(x, d.ID) != nil {
		return nil
	}
	return &d.EmailRules[i]
}

// mailRoute is where an email's new ticket goes.
type mailRoute struct {
	department, assignee string
	tags                 []string

	from  string      // the department that received the email
	entry TicketEntry // names the rule; its What is "" if there is none
}

func (r mailRoute) closes() bool { return r.entry.What == ruleClosed }

// routeMail applies the email rules to x.
func (s *state) routeMail(x *IngestMail, m ticketMatch) mailRoute {
	from := intakeDepartment(s.tx, x.Department)
	route := mailRoute{department: from, from: from}
	rule := s.emailRuleFor(x, m)
	if rule == nil {
		return route
	}

	route.department, route.assignee, route.tags = s.combineRoutes(from, rule.Route())
	route.entry = TicketEntry{Kind: EntrySystem, From: FromSystem, What: ruleMatched, Text: rule.condition(), Target: from}
	switch {
	case x.KeepOpen && s.blockOf(x, route.department) != nil: // filing it as spam would close it
		route = mailRoute{department: from, from: from, entry: route.entry}
		route.entry.What = ruleBlocked
	case !rule.Close:
	case len(m.links) == 0 && s.mayCloseUnseen(x):
		route.entry.What = ruleClosed
	default:
		route.entry.What = ruleLeftOpen
	}
	return route
}

// mayCloseUnseen reports whether nothing in x itself suggests that it needs an answer.
func (s *state) mayCloseUnseen(x *IngestMail) bool {
	namesTicket := slices.ContainsFunc(x.Candidates, func(c MailCandidate) bool { return s.loadTicket(c.Ticket) != nil })
	return !x.KeepOpen && !x.PassedOn && !namesTicket && s.staffWithAddress(x.From) == ""
}

// isNextReport reports whether x is a new email although it refers to others, because rules have closed
// them all. Some systems put their reports in one thread. Each would reopen the last or, if it is marked as
// automatic, join it unseen even though no rule closes it.
func (s *state) isNextReport(x *IngestMail, m ticketMatch) bool {
	if m.ticket == nil {
		return false
	}

	for _, n := range append([]uint64{m.ticket.Number}, m.links...) {
		if !s.loadTicket(n).Quiet || s.ruleEntry(n).What != ruleClosed {
			return false
		}
	}
	return x.Kind != MailHuman || s.routeMail(x, ticketMatch{}).closes()
}

// fileClosedMail files an email that a rule closes in a quiet ticket. A flood goes to the last ticket that
// the same rule closed. That is never the sender's floodTicket, which collects any email.
func (s *state) fileClosedMail(x *IngestMail, route mailRoute, flood bool) (result Result) {
	s.silently(func() {
		t := s.recentClosedTicket(x.From, route)
		if flood && t != nil {
			result = s.addMailEntry(x, t, x.entry(), ResultEntry)
		} else {
			t, result = s.newMailTicket(x, x.entry(), ticketMatch{}, route)
		}
		s.recordSenderTicket(x, t)

		t.Quiet = true
		t.Waiting = nil
		s.setRestingState(t, TicketClosed)
		s.updateState(t)
	})

	result.Seq = s.meta.Seq
	return result
}

// recentClosedTicket returns a quiet ticket in which the rule of route has just filed a sender's email, or nil.
func (s *state) recentClosedTicket(email string, route mailRoute) *Ticket {
	for _, m := range slices.Backward(s.sender(email).Mails) {
		t := s.ticketForMail(m.Ticket)
		if t == nil || !t.Quiet || t.Spam || t.Department != route.department || s.now.Sub(m.At) >= floodWindow {
			continue
		}
		if e := s.ruleEntry(t.Number); e.What == ruleClosed && e.Text == route.entry.Text && sameAddress(t.Email, email) {
			return t
		}
	}
	return nil
}

// The What of the system entry that names a ticket's email rule. Its Text is the rule's condition, and its
// Target is the rule's department.
const (
	ruleMatched  = "rule-matched"
	ruleClosed   = "rule-closed"
	ruleLeftOpen = "rule-left-open" // the rule closes tickets, but not this one
	ruleBlocked  = "rule-blocked"   // the rule moves tickets to a department that has blocked the sender
)

// ruleEntry returns the entry that follows a ticket's first email, if it names a rule, or else an empty one.
func (s *state) ruleEntry(ticket uint64) *TicketEntry {
	if e := get[TicketEntry](s, entryKey(ticket, 2)); e != nil && e.namesRule() {
		return e
	}
	return &TicketEntry{}
}

func (e *TicketEntry) namesRule() bool {
	return e.What == ruleMatched || e.What == ruleClosed || e.What == ruleLeftOpen || e.What == ruleBlocked
}

// condition describes what the rule matches, without an address. Apply stores it, so a change requires a
// feature level.
func (r EmailRule) condition() string {
	var parts []string
	switch {
	case r.hasWholeAddress():
		parts = append(parts, "from this sender")
	case r.Sender != "":
		parts = append(parts, "from "+r.Sender)
	}
	if r.Phrase != "" {
		parts = append(parts, "with “"+r.Phrase+"” in the subject")
	}
	return strings.Join(parts, " ")
}

// EmailRuleText describes an entry that names an email rule. It returns "" for other entries.
func (r Reader) EmailRuleText(e *TicketEntry) string {
	if !e.namesRule() {
		return ""
	}

	rule := "the rule of " + cmp.Or(loadOr(r.src, &Department{ID: e.Target}).Name, "another department")
	if e.Text != "" { // retention or an erasure may have removed it
		rule += " for email " + e.Text
	}

	switch e.What {
	case ruleClosed:
		return "Closed without an acknowledgement by " + rule + "."
	case ruleLeftOpen:
		return "Not closed by " + rule + ", because it may need an answer."
	case ruleBlocked:
		return "Not moved by " + rule + ", because it may need an answer and the other department has blocked this sender."
	}
	return "Sorted by " + rule + "."
}

// removeEmailRules removes the rules of d that name the person's email address, and returns their number.
func (p Person) removeEmailRules(d *Department) uint64 {
	before := len(d.EmailRules)
	d.EmailRules = slices.DeleteFunc(slices.Clone(d.EmailRules), func(r EmailRule) bool {
		return p.Email != "" && (sameAddress(r.Sender, p.Email) || Person{Email: p.Email}.redactFrom(&r.Phrase))
	})
	return uint64(before - len(d.EmailRules))
}
