// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// MailKind is the kind of an incoming mail, as the mail front end classified it.
type MailKind string

// The kinds of mail.
const (
	MailOwn       MailKind = "own"       // a copy of an email that the desk sent
	MailBounce    MailKind = "bounce"    // DSN: delivery failed
	MailDelayed   MailKind = "delayed"   // DSN: delivery delayed
	MailDelivered MailKind = "delivered" // DSN: delivered
	MailOpened    MailKind = "opened"    // read receipt (RFC 8098)
	MailComplaint MailKind = "complaint" // abuse report (RFC 5965)
	MailAuto      MailKind = "auto"      // automatic reply or notification
	MailList      MailKind = "list"      // mailing list or bulk mail
	MailHuman     MailKind = "human"
	MailColleague MailKind = "colleague" // sent by staff from one of the desk's mailboxes to an outside address
)

// IsReport reports whether this kind is a report about another email.
func (k MailKind) IsReport() bool {
	return k == MailBounce || k == MailDelayed || k == MailDelivered || k == MailOpened || k == MailComplaint
}

func (k MailKind) byPerson() bool { return k == MailHuman || k == MailColleague }

// AuthState is the result of authenticating the sender of an email.
type AuthState string

// The authentication results, as determined by the mail front end.
const (
	AuthPass    AuthState = "pass"    // DMARC passed, or DKIM of the sender's own domain
	AuthFail    AuthState = "fail"    // DMARC failed
	AuthTemp    AuthState = "temp"    // temporary error during the check
	AuthNone    AuthState = "none"    // checked, but inconclusive
	AuthUnknown AuthState = "unknown" // no result from a trusted server
)

// suspect reports whether the sender may be forged: a check has failed, or couldn't be finished.
func (a AuthState) suspect() bool { return a == AuthFail || a == AuthTemp }

// CandidateKind is the evidence that links an incoming email to a ticket.
type CandidateKind string

// The candidate kinds, strongest first. Those that contain a token from the desk (token, own-id,
// ref) prove that the sender has seen an email of that ticket.
const (
	ByReport    CandidateKind = "report"     // the desk's envelope address or Message-ID in a report
	ByToken     CandidateKind = "token"      // a token in the recipient address
	ByOwnID     CandidateKind = "own-id"     // it references a Message-ID of the desk's
	ByForeignID CandidateKind = "foreign-id" // it references an earlier incoming email
	ByRef       CandidateKind = "ref"        // a token in the quoted text
	BySubject   CandidateKind = "subject"    // [#57]: proves nothing
)

// strong reports whether the kind proves that the sender has seen an email of the ticket.
func (k CandidateKind) strong() bool { return k == ByToken || k == ByOwnID || k == ByRef }

// MailCandidate is a ticket that an email may belong to.
type MailCandidate struct {
	Kind      CandidateKind
	Ticket    uint64 // 0 for ByForeignID, and for ByReport if only Mail is known
	Entry     uint64 // the entry replied to, if known
	Mail      uint64 // ByReport: the MailOut, if known
	MessageID string // ByForeignID: the referenced Message-ID
	Staff     bool   // ByToken: the token was issued to staff, not to the patron
}

func (c MailCandidate) malformed() bool {
	return !isPlainText(string(c.Kind), 16) || checkShort(c.MessageID, "", maxMessageID) != nil
}

// MailReport is the per-recipient part of a DSN.
type MailReport struct {
	Address string
	Status  string // RFC 3463, such as 5.1.1
	Hard    bool   // the address is invalid, as opposed to busy or over quota
}

// IngestMail files an email that a front end has parsed and classified, and whose blob is on a
// majority of the nodes. Apply resolves the candidates, following merges, to choose the ticket. It
// is idempotent on Group and DedupeKey, without expiry.
//
// The result's Value is the outcome: "new", "linked" (new, linked to another), "entry", "held",
// "note", "answer", "spam", "variant", "report" or "own". Ticket and Entry give the location.
type IngestMail struct {
	Group       string // the group of mailboxes within which threads are matched
	Mailbox     string
	UIDValidity uint64
	UID         uint64
	DedupeKey   string // hex SHA-256 of Group and of what does not change in transit
	Department  string
	From        string
	FromName    string
	ReturnPath  string   // where an acknowledgement goes; "" = From
	Cc          []string // further recipients, without the desk's own addresses
	Subject     string
	MessageID   string // with its angle brackets, or ""
	Locale      string
	Text        string // the author's text, at most MaxBody bytes
	Truncated   bool
	Blob        string // hash of the raw message
	BlobSize    uint64
	BodyHash    string // equal bodies have equal hashes
	Files       []MailFile
	Kind        MailKind
	Auth        AuthState
	Candidates  []MailCandidate
	Reports     []MailReport // for DSNs and other reports
	Problems    []string     // parse problems
	Silent      bool         // suppresses the acknowledgement: old, no-reply, from the desk itself, …
	PassedOn    bool         `since:"4"` // From is not the author: forwarded, or relayed by an alias, form or list

	Others     []OtherAddress `since:"5"`
	NewSubject bool           `since:"5"` // no mail of its thread has this subject
	Inline     bool           `since:"5"` // Text has replies interleaved with quoted lines

	RemotePictures uint64 `since:"7"` // number of images that the email would load from the web
	NoQueueNotice  bool   `since:"7"` // it is imported, or stems from the desk's own email

	Trimmed        string `since:"9"` // what Text omits, except quotes of the thread; at most MaxBody bytes
	MayRepeat      bool   `since:"9"` // it may have text that was redacted or erased from its thread
	QuotesRedacted bool   `since:"9"` // the original quotes a thread with RemovedContent
	QuoteMasked    bool   `since:"9"` // placeholders have replaced parts of its quote or subject
	ThreadSeq      uint64 `since:"9"` // the last event when the thread was read; 0 = it was not

	ReportedID string `since:"10"` // for a report: the Message-ID of the email that it is about

	Date Time `since:"11"` // from the Date header; 0 = unknown

	CharsetAssumed bool `since:"17"` // its charset label was missing or wrong, so characters may be wrong

	// Addressees lists the departments that its recipients name, among those that share its mailbox.
	Addressees   []string `since:"18"`
	MarkedAsSpam bool     `since:"18"` // by the mail server's filter

	// KeepOpen stops an EmailRule from closing it, or moving it into spam: it suggests danger, its subject
	// marks it as a reply, staff have redirected it, or it could not be parsed.
	KeepOpen bool `since:"18"`
}

// The bounds of an IngestMail; together they keep it within MaxLargeCommand.
const (
	maxMessageID  = 300
	maxCandidates = 24
	maxFiles      = 60
	maxReports    = 20
	maxAddressees = 20
)

// ProblemRecipients in [TicketEntry.Problems] means that some To or Cc addresses exceeded MaxCc.
const ProblemRecipients = "recipients"

func (x *IngestMail) fileHashes() []string { return []string{x.Blob} }

// Sanitize truncates, cleans or drops oversized and malformed fields, so that no sender can cause the
// command to be refused. Front ends call it before proposing. It leaves Department, Group and
// DedupeKey alone, since an invalid value there is a front-end bug.
func (x *IngestMail) Sanitize() {
	text := cleanText(x.Text)
	x.Text = CutBytes(text, MaxBody)
	x.Truncated = x.Truncated || len(x.Text) < len(text)
	x.tidyTrimmed()
	x.Subject = CutBytes(cleanLine(x.Subject), maxSubject)
	x.FromName = CutBytes(cleanLine(x.FromName), 200)
	x.Locale = CutBytes(cleanLine(x.Locale), 35)
	x.From = validEmailOrEmpty(x.From)
	x.ReturnPath = validEmailOrEmpty(x.ReturnPath)

	x.Cc = validEmails(x.Cc)
	if len(x.Cc) > MaxCc {
		x.Cc = x.Cc[:MaxCc]
		x.Problems = append([]string{ProblemRecipients}, x.Problems...)
	}

	x.Others = tidyOthers(x.Others)
	if !isPlainText(x.MessageID, maxMessageID) {
		x.MessageID = ""
	}
	if !isPlainText(x.ReportedID, maxMessageID) {
		x.ReportedID = ""
	}

	x.BodyHash = CutBytes(cleanLine(x.BodyHash), 64)
	if len(x.Files) > maxFiles {
		x.Problems = append([]string{"attachments"}, x.Problems...)
	}
	x.Files = firstN(slices.Clone(x.Files), maxFiles)
	for i := range x.Files {
		x.Files[i].Name = CutBytes(cleanLine(x.Files[i].Name), 120)
		x.Files[i].Type = CutBytes(cleanLine(x.Files[i].Type), 80)
	}

	x.Candidates = firstN(slices.DeleteFunc(slices.Clone(x.Candidates), MailCandidate.malformed), maxCandidates)
	x.Addressees = firstN(x.Addressees, maxAddressees)
	x.Reports = firstN(slices.Clone(x.Reports), maxReports)
	for i := range x.Reports {
		x.Reports[i].Address = validEmailOrEmpty(x.Reports[i].Address)
		x.Reports[i].Status = CutBytes(cleanLine(x.Reports[i].Status), 16)
	}

	x.Problems = firstN(slices.Clone(x.Problems), 20)
	for i := range x.Problems {
		x.Problems[i] = CutBytes(cleanLine(x.Problems[i]), 40)
	}
}

func firstN[T any](list []T, n int) []T { return list[:min(len(list), n)] }

// validEmailOrEmpty returns a if it is a valid email address, and otherwise "".
func validEmailOrEmpty(a string) string {
	if checkEmail(a) != nil {
		return ""
	}
	return a
}

// validEmails filters list to the valid email addresses.
func validEmails(list []string) []string {
	return slices.DeleteFunc(slices.Clone(list), func(a string) bool { return !ValidEmail(a) })
}

func (x *IngestMail) check() error {
	if err := checkCc(x.Cc); err != nil {
		return err
	}

	switch {
	case slices.ContainsFunc(x.Candidates, MailCandidate.malformed):
		return refuseField(Invalid, "candidates")
	case !isPlainText(x.Group, 64):
		return refuseField(Invalid, "group")
	case !isPlainText(x.DedupeKey, 64):
		return refuseField(Invalid, "dedupe_key")
	case !isPlainText(string(x.Kind), 16) || !isPlainText(string(x.Auth), 16):
		return refuseField(Invalid, "verdict")
	case !slices.Equal(x.Others, tidyOthers(x.Others)):
		return refuseField(Invalid, "others")
	case len(x.Cc) > MaxCc || len(x.Candidates) > maxCandidates || len(x.Files) > maxFiles || len(x.Reports) > maxReports,
		len(x.Addressees) > maxAddressees:
		return refuseField(Invalid, FieldSize)
	}

	return firstError(
		checkShort(x.Mailbox, "mailbox", 200),
		checkEmail(x.From),
		checkShort(x.FromName, "from_name", 200),
		checkEmail(x.ReturnPath),
		checkShort(x.Subject, FieldSubject, maxSubject),
		checkShort(x.MessageID, "message_id", maxMessageID),
		checkShort(x.ReportedID, "message_id", maxMessageID),
		checkShort(x.Locale, "locale", 35),
		checkBody(x.Text, FieldText, true),
		checkBody(x.Trimmed, FieldText, true),
		checkShort(x.Blob, "blob", 64),
		checkShort(x.BodyHash, "body", 64),
	)
}

func (x *IngestMail) apply(s *state) (Result, error) {
	return x.receiveOnce(s, func() Result {
		switch {
		case x.Kind == MailOwn, isDigestID(s.tx, x.MessageID): // a team alias may include the desk
			return s.receiveOwnCopy(x)
		case x.Kind.IsReport():
			return s.receiveReport(x)
		}
		return s.receiveMail(x)
	})
}

// receiveOnce calls receive unless the mail was received before, and records the outcome.
func (x *IngestMail) receiveOnce(s *state, receive func() Result) (Result, error) {
	if err := x.check(); err != nil {
		return Result{}, err
	}

	in := &MailIn{Group: x.Group, Dedupe: x.DedupeKey}
	if known := get[MailIn](s, in.key()); known != nil {
		return Result{Ticket: known.Ticket, Entry: known.Entry, Value: known.Outcome, Replayed: true}, nil
	}
	if get[Department](s, departmentKey(x.Department)) == nil {
		return Result{}, refuseField(NotFound, FieldDepartment)
	}

	in.Mailbox = x.Mailbox
	in.UIDValidity = x.UIDValidity
	in.UID = x.UID
	in.At = s.now

	s.revokeAnsweredLinks(x)
	s.queuePolicy = x.queuePolicy(s.tx)
	before := s.meta.Seq
	result := receive()
	s.settleRedactedQuote(x, before)

	in.Ticket = result.Ticket
	in.Entry = result.Entry
	in.Outcome = result.Value
	put(s, in)
	s.recordMailActivity(true)
	return result, nil
}

// MailIn is the permanent deduplication record of a received email, with its outcome. It holds none
// of the email's content.
type MailIn struct {
	Group       string
	Dedupe      string
	Mailbox     string
	UIDValidity uint64
	UID         uint64
	At          Time
	Outcome     string
	Ticket      uint64
	Entry       uint64
}

func (m *MailIn) table() Table { return "mail-in" }
func (m *MailIn) key() key     { return key("").word(m.Group).word(m.Dedupe) }

// mailID maps the Message-ID of an incoming email to its entry, for threading replies.
type mailID struct {
	MessageID string
	Group     string
	From      string
	Ticket    uint64
	Entry     uint64
	At        Time
}

const mailIDTable Table = "mail-id"

func mailIDKey(id, group string) key { return key("").word(id).word(group) }
func (m *mailID) table() Table       { return mailIDTable }
func (m *mailID) key() key           { return mailIDKey(m.MessageID, m.Group) }

func (m *mailID) entries() []IndexEntry { return []IndexEntry{{byChat, string(ticketKey(m.Ticket))}} }

// ProtectedMailHint explains an entry for which IsProtectedMail holds.
const ProtectedMailHint = "This email is signed or encrypted in a way that the desk cannot read, so it shows no text. " +
	"Ask the sender to send it again without that."

// protectedTypes are the media types of S/MIME (RFC 8551 §3.2) and PGP/MIME (RFC 3156 §4) that enclose a
// whole message.
var protectedTypes = []string{"application/pkcs7-mime", "application/x-pkcs7-mime", "application/pgp-encrypted"}

// IsProtectedMail reports whether e has no text because it is inside a signed or encrypted attachment.
func (e *TicketEntry) IsProtectedMail() bool {
	return e.Text == "" && slices.ContainsFunc(e.Files, func(f MailFile) bool {
		return slices.Contains(protectedTypes, f.Type) || lower(f.Name) == "smime.p7m"
	})
}
