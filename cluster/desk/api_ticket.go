// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// ChannelAPI is the channel of a ticket that was created with an API key.
const ChannelAPI Channel = "api"

// AuditCreated is the AuditEntry.What for a ticket that was created with an API key.
const AuditCreated = "created"

// ResultAcknowledged is the Value of SubmitTicket's result if an acknowledgement was queued.
const ResultAcknowledged = "acknowledged"

// UploadedFile is an attachment that has not been stored yet.
type UploadedFile struct {
	Name, Type string
	Data       []byte
}

// SubmitTicket creates a ticket with an API key. It is routed like a question from the
// department's web form, but needs no email address, and can have values that only staff may set.
type SubmitTicket struct {
	Form        AskQuestion // its ID is unused, and its text can have MaxBody bytes
	Subject     string      // "" = the question's first words
	Tags        []string
	Fields      []FieldValue // staff fields
	Assignee    string       // overrides the form's routes
	Acknowledge bool

	// Digest identifies the client's request. A retry has the same digest, although its files are
	// stored under another hash.
	Digest string
}

func (x *SubmitTicket) fileHashes() []string { return x.Form.fileHashes() }
func (x *SubmitTicket) asSent() Command      { return &SubmitTicket{Digest: x.Digest} }

func (x *SubmitTicket) apply(s *state) (Result, error) {
	k := s.actor().apiKey
	if !k.Allows(ScopeCreateTickets, x.Form.Department) || k.Expired(s.now) {
		return Result{}, refuse(NotAllowed)
	}

	d := get[Department](s, departmentKey(x.Form.Department))
	if err := x.check(s, d); err != nil {
		return Result{}, err
	}

	t := x.Form.open(s, x.Assignee)
	t.Channel = ChannelAPI
	if x.Subject != "" {
		t.Subject, _ = s.maskLiveCards(x.Subject)
	}
	if err := s.addTags(t, d, x.Tags); err != nil {
		return Result{}, err
	}
	if refusal := s.setValues(d, &t.Fields, x.Fields); refusal != nil {
		return Result{}, refusal
	}
	put(s, t)

	if x.Acknowledge {
		s.acknowledge(t, t.Email, mailAcksPerDay, mailAcksPerDay)
	}
	s.audit(AuditEntry{By: s.env.Actor.ID, What: AuditCreated, Of: AuditTicket, Ref: t.Number})

	result := Result{Seq: s.meta.Seq, Ticket: t.Number, Entry: t.Entries}
	if t.Acked {
		result.Value = ResultAcknowledged
	}
	return result, nil
}

func (x *SubmitTicket) check(s *state, d *Department) error {
	q := &x.Form
	unnamed := func(f MailFile) bool { return !isPlainText(f.Name, maxSubject) }

	switch {
	case d == nil:
		return refuseField(NotFound, FieldDepartment)
	case !takesQuestions(s.tx, d.ID):
		return refuseField(Invalid, FieldArchived)
	case x.Assignee != "" && !s.mayKeepTicket(x.Assignee, &Ticket{Department: d.ID}):
		return refuseField(Invalid, FieldTo)
	case isHexHash(q.Blob) != (len(q.Files) > 0), len(q.Files) > maxFiles, slices.ContainsFunc(q.Files, unnamed):
		return refuseField(Invalid, FieldFile)
	}

	return firstError(
		checkBody(q.Question, FieldText, false),
		checkShort(x.Subject, FieldSubject, maxSubject),
		checkShort(q.Name, FieldName, 200),
		checkEmail(q.Email),
		checkShort(q.Locale, "locale", 35),
	)
}
