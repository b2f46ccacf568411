// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"time"

	"refdesk/cluster/desk/internal/mask"
)

const (
	// FAQProposalTTL is how long a proposal waits for a lead at most.
	FAQProposalTTL = 90 * 24 * time.Hour
	// MaxFAQProposals limits the pending proposals of one staff member.
	MaxFAQProposals = 50

	// ResultProposalDeleted is the Value of a result if RedactChatMessage also deleted a proposal.
	// Staff is then its author.
	ResultProposalDeleted = "proposal-deleted"
)

// FAQProposal is a draft that a staff member has proposed from a chat or ticket. It may quote the
// patron, so it is deleted when that conversation is anonymised or erased. A lead turns it into an
// FAQ with SetFAQ.Proposal.
type FAQProposal struct {
	Number   uint64 // of the chat or ticket
	Question string `text:"words"`
	Answer   string `text:"words"`
	By       string `departure:"history"`
	At       Time
}

func (p *FAQProposal) table() Table { return "faq-proposal" }
func (p *FAQProposal) key() key     { return key("").num(p.Number) }

// proposalLibrary returns the library of a chat or ticket. ok is false if it must not be quoted: it
// is missing, anonymised, erased, urgent, unstored or a practice chat.
func proposalLibrary(src ReadTx, number uint64) (library string, ok bool) {
	restricted := func(chat *Chat) bool {
		return chat != nil && (chat.NoStore || load[UrgentChat](src, chat.key()) != nil)
	}

	var department string
	if chat := load[Chat](src, chatKey(number)); chat != nil {
		department = chat.Department
		ok = !chat.Masked && !restricted(chat)
	} else if t := load[Ticket](src, ticketKey(number)); t != nil {
		department = t.Department
		ok = !t.Masked() && !t.Erased() && !restricted(load[Chat](src, chatKey(t.Chat)))
	}

	if l := libraryOf(src, department); l != nil {
		library = l.ID
	}
	return library, ok && department != PracticeDepartment
}

// visibleTo reports whether who wrote the proposal or may turn it into an FAQ.
func (p *FAQProposal) visibleTo(src ReadTx, who AccessSubject) bool {
	library, ok := proposalLibrary(src, p.Number)
	isAuthor := who.Kind == StaffKind && who.ID == p.By && Can(who, ReadDirectory, AccessObject{})
	return ok && (isAuthor || Can(who, WriteFAQ, faqObject(src, library)))
}

// ProposeFAQ stores a proposal, or replaces the actor's own. A chat or ticket has at most one.
type ProposeFAQ struct {
	Number           uint64
	Question, Answer string
}

func (x *ProposeFAQ) apply(s *state) (Result, error) {
	who := s.actor()
	if err := (Reader{src: s.tx, who: &who}).CheckFAQSource(x.Number); err != nil {
		return Result{}, err
	}
	if !isPlainText(x.Question, 500) {
		return Result{}, refuseField(Invalid, "question")
	}
	if err := checkBody(x.Answer, "answer", false); err != nil {
		return Result{}, err
	}

	pending := 0
	for _, other := range find[FAQProposal](s, Range{}) {
		switch {
		case other.Number == x.Number && other.By != who.ID:
			return Result{}, refuseField(Exists, FieldFAQ)
		case other.Number != x.Number && other.By == who.ID:
			pending++
		}
	}
	if pending >= MaxFAQProposals {
		return Result{}, refuseField(Busy, FieldFAQ)
	}

	put(s, &FAQProposal{Number: x.Number, Question: x.Question, Answer: x.Answer, By: who.ID, At: s.now})
	return Result{}, nil
}

// DiscardFAQProposal deletes a proposal. Its author and the library's leads may do so.
type DiscardFAQProposal struct{ Number uint64 }

func (x *DiscardFAQProposal) apply(s *state) (Result, error) {
	p := get[FAQProposal](s, key("").num(x.Number))
	if p == nil || !p.visibleTo(s.tx, s.actor()) {
		return Result{}, refuseField(NotFound, FieldFAQ)
	}
	remove(s, p)
	return Result{}, nil
}

func (s *state) expireFAQProposals() int {
	return removeExpired(s, Range{}, func(p *FAQProposal) bool {
		_, ok := proposalLibrary(s.tx, p.Number)
		return !ok || s.now.Sub(p.At) >= FAQProposalTTL
	})
}

func (r *eraser) scrubFAQProposal(p *FAQProposal) {
	if _, ok := proposalLibrary(r.tx, p.Number); !ok {
		r.answers = append(r.answers, p.Answer)
		remove(r.state, p)
	} else if r.redact(p) {
		putRedacted(r, p)
	}
}

// redactFAQProposals removes a word, or a message if it is not nil, from the proposals of a chat and
// its ticket. An edited copy of a message cannot be recognised, so a proposal that may have one is
// deleted.
func (s *state) redactFAQProposals(chat *Chat, message *ChatMessage, word mask.Phrase) (result Result) {
	sources := []uint64{chat.Number}
	if t := ticketOf(s.tx, chat.Number); t != nil {
		sources = append(sources, t.Number, cmp.Or(mergeRoot(s.tx, t.Number), t).Number)
	}

	for _, number := range slices.Compact(sources) {
		switch p := get[FAQProposal](s, key("").num(number)); {
		case p == nil:
		case message == nil:
			p.Question, _ = s.redactText(p, p.Question, word)
			p.Answer, _ = s.redactText(p, p.Answer, word)
			put(s, p)
		case message.Kind == TextMessage && message.At <= p.At:
			remove(s, p)
			result = Result{Value: ResultProposalDeleted, Staff: p.By}
		}
	}
	return result
}

// CheckFAQSource returns nil if the actor may propose an FAQ from a chat or ticket. The error is Ended
// if the conversation must not be quoted.
func (r Reader) CheckFAQSource(number uint64) error {
	if r.who.Kind != StaffKind || r.who.Role < RoleTrainee {
		return refuse(NotAllowed)
	}
	if r.departmentOf(number) == "" {
		return refuseField(NotFound, FieldChat)
	}
	if _, ok := proposalLibrary(r.src, number); !ok {
		return refuseField(Ended, FieldChat)
	}
	return nil
}

// FAQProposals lists the proposals that the actor wrote or may turn into FAQs.
func (r Reader) FAQProposals() []*FAQProposal {
	return slices.DeleteFunc(scan[FAQProposal](r.src, Range{}), func(p *FAQProposal) bool {
		return !p.visibleTo(r.src, *r.who)
	})
}

// FAQProposal returns the proposal from a chat or ticket, and the library that it is for. It returns
// nil unless FAQProposals lists it.
func (r Reader) FAQProposal(number uint64) (p *FAQProposal, library string) {
	p = load[FAQProposal](r.src, key("").num(number))
	if p == nil || !p.visibleTo(r.src, *r.who) {
		return nil, ""
	}
	library, _ = proposalLibrary(r.src, number)
	return p, library
}

// MaskPatron masks a text as retention would in the given chat or ticket: the patron's names, email
// addresses and long numbers.
func (r Reader) MaskPatron(number uint64, text string) string {
	m := &masker{}
	if chat, err := r.Chat(number); err == nil {
		m.learnChat(r.src, chat)
	} else if t, err := r.Ticket(number); err == nil {
		m.learnTicket(r.src, t)
	}
	return m.Mask(text)
}
