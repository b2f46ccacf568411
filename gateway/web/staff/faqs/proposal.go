// SPDX-License-Identifier: Apache-2.0

package faqs

import (
	"fmt"
	"net/http"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/richtext"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

const (
	draftsPath = "/faqs?show=draft"

	// maxProposalMessages limits how much of a conversation is read to prefill a proposal.
	maxProposalMessages = 200

	excludedSourceText = "FAQs can’t be proposed from urgent, anonymised or practice conversations, or from chats that are not kept."
)

type proposalData struct {
	form.ValidationError
	Number           uint64
	Source           string // URL of the chat or ticket
	Question, Answer string
	Stored           bool
	Unavailable      string // why there is no form

	auditKind string // what prefill has read
}

// ProposeFAQPage handles GET /faq-proposals/{chat}: a draft prefilled from that chat or ticket. A lead
// of its library gets the editor.
func (p *Pages) ProposeFAQPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	return p.showProposal(w, r, who, nil)
}

func (p *Pages) showProposal(w http.ResponseWriter, r *http.Request, who *session.Identity, formErr error) error {
	number, err := form.PathNumber(r, "chat")
	if err != nil {
		return err
	}

	data := proposalData{Number: number}
	var editor *faqForm
	err = p.View(r.Context(), who.Actor, func(rd desk.Reader) error {
		switch err := rd.CheckFAQSource(number); {
		case session.Refusal(err, desk.Ended) != nil:
			data.Unavailable = excludedSourceText
			return nil
		case err != nil:
			return err
		}

		if err := data.prefill(rd); err != nil {
			return err
		}
		if stored, _ := rd.FAQProposal(number); stored != nil && stored.By == who.Account {
			data.Stored = true
			data.Question = stored.Question
			data.Answer = stored.Answer
		}
		if formErr != nil {
			data.Question = r.PostFormValue("question")
			data.Answer = r.PostFormValue("answer")
		} else {
			editor = data.editorForm(rd, who)
		}
		return nil
	})
	if err != nil {
		return err
	}

	if data.auditKind != "" {
		p.RecordRead(r.Context(), who, data.auditKind, data.Number)
	}
	if editor != nil {
		return p.showFAQ(w, r, who, faqData{Form: *editor}, nil)
	}
	return p.Render(w, r, who, "faq_proposal", session.Page{Title: "Propose an FAQ", Section: "/faqs", Data: &data, Err: formErr})
}

// editorForm returns the editor's form for the conversation, or for its proposal if it has one. It
// returns nil if the user may only propose.
func (data *proposalData) editorForm(rd desk.Reader, who *session.Identity) *faqForm {
	library := ""
	if libraries := rd.FAQLibraries(data.Number); len(libraries) > 0 {
		library = libraries[0]
	}
	if !who.Lead() || !rd.CanWriteFAQs(library) {
		return nil
	}

	if f, err := proposalForm(rd, data.Number); err == nil {
		return &f
	}
	return &faqForm{Question: data.Question, Answer: data.Answer, Library: library, Owner: who.Account, Source: data.Number}
}

// checkFAQSource refuses a new FAQ from a conversation or a proposal until the user has confirmed its
// text. It also refuses one whose conversation was excluded while the form was open, as SetFAQ does for
// a proposal.
func (p *Pages) checkFAQSource(r *http.Request, who *session.Identity, f faqForm) error {
	if (f.Source != 0 || f.Proposal != 0) && !f.Confirmed {
		return form.Invalid("Confirm that the question and answer hold no personal details.", "confirmed").Err()
	}
	if f.Source == 0 {
		return nil
	}

	err := p.View(r.Context(), who.Actor, func(rd desk.Reader) error { return rd.CheckFAQSource(f.Source) })
	if session.Refusal(err, desk.Ended, desk.NotFound) != nil {
		return form.Invalid(excludedSourceText, "").Err()
	}
	return err
}

// prefill sets the patron's question and staff's replies, without the patron's known details. Notes
// are left out.
func (data *proposalData) prefill(rd desk.Reader) error {
	read := data.readTicket
	if _, err := rd.Chat(data.Number); err == nil {
		read = data.readChat
	}

	question, replies, err := read(rd)
	data.Question = desk.CutBytes(wording.OneLine(rd.MaskPatron(data.Number, question)), 500)
	data.Answer = strings.Join(replies, "\n\n")
	return err
}

// replyMarkdown converts a reply to part of an answer. It masks first, since escapes could hide a name.
func (data *proposalData) replyMarkdown(rd desk.Reader, text string, formatted bool) string {
	return richtext.Markdown(richtext.Message{Text: rd.MaskPatron(data.Number, text), Formatted: formatted})
}

func (data *proposalData) readChat(rd desk.Reader) (question string, replies []string, err error) {
	chat, err := rd.Chat(data.Number)
	if err != nil {
		return "", nil, err
	}

	data.auditKind = desk.AuditChat
	data.Source = session.ChatURL(chat.Number)
	if message := rd.WaitingQuestion(chat); message != nil {
		question = message.Body()
	}

	messages, err := rd.ChatMessages(chat.Number, 0, maxProposalMessages)
	for _, m := range messages {
		if m.Kind == desk.TextMessage && m.From == desk.FromStaff && !m.Redacted {
			replies = append(replies, data.replyMarkdown(rd, m.Body(), false))
		}
	}
	return question, replies, err
}

func (data *proposalData) readTicket(rd desk.Reader) (question string, replies []string, err error) {
	t, err := rd.Ticket(data.Number)
	if err != nil {
		return "", nil, err
	}

	data.Number = t.Number // it may have been merged
	data.auditKind = desk.AuditTicket
	data.Source = fmt.Sprint("/tickets/", t.Number)

	entries, err := rd.Entries(t.Number, 0, maxProposalMessages)
	for _, e := range entries {
		if e.Kind == desk.EntryPublic && e.From == desk.FromStaff && !e.Withdrawn() {
			replies = append(replies, data.replyMarkdown(rd, e.Body(), e.Formatted))
		}
	}
	return t.Subject, replies, err
}

// ProposeFAQ handles POST /faq-proposals/{chat}. With discard, it deletes the proposal.
func (p *Pages) ProposeFAQ(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	number, err := form.PathNumber(r, "chat")
	if err != nil {
		return err
	}
	if r.PostFormValue("discard") != "" {
		err := p.faqOps(r, who).DiscardProposal(r.Context(), number)
		return p.FinishDelete(w, r, draftsPath, "The proposal was discarded.", err)
	}

	err = p.faqOps(r, who).Propose(r.Context(), number, form.Field(r, "question"), form.Text(r.PostFormValue("answer")))
	if err != nil {
		return p.showProposal(w, r, who, session.Explain(err, proposalError, desk.Invalid, desk.Exists, desk.Busy, desk.Ended))
	}
	return p.RedirectWithSuccess(w, r, draftsPath, "Your draft is waiting here for a lead to review it.")
}

func proposalError(e *desk.Error) form.ValidationError {
	switch e.Code {
	case desk.Exists:
		return form.Invalid("A colleague has already proposed an FAQ from this conversation.", "question")
	case desk.Busy:
		return form.Invalid(fmt.Sprintf("You have %d proposals waiting. Ask a lead to review them first.", desk.MaxFAQProposals), "question")
	}
	return faqFormError(e)
}

// proposalRows returns the proposals for the All and Drafts tabs. Leads open them in the editor.
func proposalRows(rd desk.Reader, f faqFilter) (rows []faqRow) {
	for _, proposal := range rd.FAQProposals() {
		_, library := rd.FAQProposal(proposal.Number)
		q := &desk.FAQ{Question: proposal.Question, Answer: proposal.Answer, Owner: proposal.By, Library: library}
		path := "/faq-proposals/"
		if rd.CanWriteFAQs(library) {
			path = "/faqs/new?proposal="
		}

		if f.finds(q) {
			rows = append(rows, faqRow{FAQ: q, URL: fmt.Sprint(path, proposal.Number), Proposed: true})
		}
	}
	return rows
}

// proposalForm returns the editor's form for a proposal.
func proposalForm(rd desk.Reader, number uint64) (faqForm, error) {
	proposal, library := rd.FAQProposal(number)
	if proposal == nil {
		return faqForm{}, &desk.Error{Code: desk.NotFound, Field: desk.FieldFAQ}
	}
	return faqForm{Question: proposal.Question, Answer: proposal.Answer, Library: library, Owner: proposal.By, Proposal: number}, nil
}
