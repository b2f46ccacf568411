// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
)

// MailKind is the kind of an incoming mail, as the mail front end classified it.
type MailKind string

// The kinds of mail.
const (
	MailOwn       MailKind = "own"       // a copy of a mail of ours
	MailBounce    MailKind = "bounce"    // a mail could not be delivered
	MailDelayed   MailKind = "delayed"   // … not yet
	MailDelivered MailKind = "delivered" // … was
	MailOpened    MailKind = "opened"    // … was displayed (RFC 8098)
	MailComplaint MailKind = "complaint" // the recipient wants no more mail (RFC 5965)
	MailAuto      MailKind = "auto"      // a program answered or notifies
	MailList      MailKind = "list"      // over a list or in bulk
	MailHuman     MailKind = "human"
	MailColleague MailKind = "colleague" // a person wrote it from one of the desk's own mailboxes, to somebody outside
)

// IsReport reports whether a mail of this kind tells what became of another one.
func (k MailKind) IsReport() bool {
	return k == MailBounce || k == MailDelayed || k == MailDelivered || k == MailOpened || k == MailComplaint
}

// AuthState is the result of authenticating the sender of a mail.
type AuthState string

// The results, as the mail front end found them.
const (
	AuthPass    AuthState = "pass"    // DMARC passed, or DKIM of the sender's own domain
	AuthFail    AuthState = "fail"    // DMARC failed
	AuthTemp    AuthState = "temp"    // could not be checked just now
	AuthNone    AuthState = "none"    // checked, nothing to go by
	AuthUnknown AuthState = "unknown" // nobody whom we trust has checked
)

// suspect reports whether the sender may be forged: a check has failed, or couldn't be finished.
func (a AuthState) suspect() bool { return a == AuthFail || a == AuthTemp }

// CandidateKind says why a mail may belong to a ticket.
type CandidateKind string

// The kinds, the surest first. Those with a code of ours in them (token, own-id, ref) prove that their sender has read
// mail of that ticket.
const (
	ByReport    CandidateKind = "report"     // an address or a returned Message-ID of ours, in a report
	ByToken     CandidateKind = "token"      // the address that the mail was sent to
	ByOwnID     CandidateKind = "own-id"     // it answers a mail of ours
	ByForeignID CandidateKind = "foreign-id" // it answers a mail that came in before
	ByRef       CandidateKind = "ref"        // a token in the quoted text
	BySubject   CandidateKind = "subject"    // [#57]: proves nothing
)

func (k CandidateKind) strong() bool { return k == ByToken || k == ByOwnID || k == ByRef }

// MailCandidate is a ticket that a mail may belong to.
type MailCandidate struct {
	Kind      CandidateKind
	Ticket    uint64 // 0 for ByForeignID, and for ByReport if only Mail is known
	Entry     uint64 // that it answers, if known
	Mail      uint64 // ByReport: the MailOut, if known
	MessageID string // ByForeignID: what to look for
	Staff     bool   // ByToken: of a member of staff, not of the patron
}

func (k MailCandidate) malformed() bool {
	return !plain(string(k.Kind), 16) || checkShort(k.MessageID, "", maxMessageID) != nil
}

// MailReport is what a delivery report says about one address.
type MailReport struct {
	Address string
	Status  string // RFC 3463, such as 5.1.1
	Hard    bool   // the address is no good, rather than busy or full
}

// IngestMail receives a mail that a front end has read and classified, and whose bytes a majority has. Apply looks the candidates up,
// follows merges and decides. The same mail again (Group and DedupeKey) changes nothing, for ever.
//
// The reply's Value says what became of it: "new", "linked" (new, linked to another), "entry", "held", "note", "variant",
// "report", "own"; Ticket and Entry say where.
type IngestMail struct {
	Group       string // the mailboxes that share their threads
	Mailbox     string
	UIDValidity uint64
	UID         uint64
	DedupeKey   string // hex SHA-256 of Group and of what all copies of a mail share: Message-ID, body, From, Date
	Department  string
	From        string
	FromName    string
	ReturnPath  string   // where an acknowledgement goes; "" = From
	Cc          []string // further recipients, without the desk's own addresses
	Subject     string
	MessageID   string // with its angle brackets, or ""
	Locale      string
	Text        string // what its writer wrote, at most MaxBody bytes
	Truncated   bool
	Blob        string // hash of the mail as it came
	BlobSize    uint64
	BodyHash    string // equal bodies have equal hashes
	Files       []MailFile
	Kind        MailKind
	Auth        AuthState
	Candidates  []MailCandidate
	Reports     []MailReport // of a bounce and its kin
	Problems    []string     // what could not be read
	Silent      bool         // the front end knows why it must not be acknowledged: old, no-reply, one of ours, …
	PassedOn    bool         `since:"4"` // From isn't its author: somebody forwarded it, or it came over one of the library's addresses, forms or lists

	Others     []OtherAddress `since:"5"`
	NewSubject bool           `since:"5"` // no mail of its thread has this subject
	Inline     bool           `since:"5"` // Text has answers between quoted lines
}

// The bounds of an IngestMail; together they keep it within MaxCommand.
const (
	maxMessageID  = 300
	maxCandidates = 24
	maxFiles      = 60
	maxReports    = 20
)

func (x *IngestMail) refers() []string { return []string{x.Blob} }

// Tidy makes a mail fit the limits of the command: it cuts, cleans or drops over-long and malformed parts, so that nothing that a stranger
// sends is refused. Front ends call it before they propose. A wrong Department, Group or DedupeKey is the front end's own fault and stays.
func (x *IngestMail) Tidy() {
	text := cleanText(x.Text)
	x.Text = CutBytes(text, MaxBody)
	x.Truncated = x.Truncated || len(x.Text) < len(text)
	x.Subject, x.FromName = CutBytes(cleanLine(x.Subject), maxSubject), CutBytes(cleanLine(x.FromName), 200)
	x.Locale = CutBytes(cleanLine(x.Locale), 35)
	x.From, x.ReturnPath = address(x.From), address(x.ReturnPath)
	x.Cc = firstN(addresses(x.Cc), MaxCc)
	x.Others = tidyOthers(x.Others)
	if !plain(x.MessageID, maxMessageID) {
		x.MessageID = ""
	}
	x.BodyHash = CutBytes(cleanLine(x.BodyHash), 64)
	x.Files = firstN(slices.Clone(x.Files), maxFiles)
	for i := range x.Files {
		x.Files[i].Name, x.Files[i].Type = CutBytes(cleanLine(x.Files[i].Name), 120), CutBytes(cleanLine(x.Files[i].Type), 80)
	}
	x.Candidates = firstN(slices.DeleteFunc(slices.Clone(x.Candidates), MailCandidate.malformed), maxCandidates)
	x.Reports = firstN(slices.Clone(x.Reports), maxReports)
	for i := range x.Reports {
		x.Reports[i].Address, x.Reports[i].Status = address(x.Reports[i].Address), CutBytes(cleanLine(x.Reports[i].Status), 16)
	}
	x.Problems = firstN(slices.Clone(x.Problems), 20)
	for i := range x.Problems {
		x.Problems[i] = CutBytes(cleanLine(x.Problems[i]), 40)
	}
}

func firstN[T any](list []T, n int) []T { return list[:min(len(list), n)] }

// address returns a text if it could be an e-mail address, and otherwise "".
func address(a string) string {
	if checkEmail(a) != nil {
		return ""
	}
	return a
}

// addresses returns those of some texts that could be e-mail addresses.
func addresses(list []string) []string {
	return slices.DeleteFunc(slices.Clone(list), func(a string) bool { return !ValidEmail(a) })
}

func (x *IngestMail) check() error {
	if err := checkCc(x.Cc); err != nil {
		return err
	}
	switch {
	case slices.ContainsFunc(x.Candidates, MailCandidate.malformed):
		return refuseField(Invalid, "candidates")
	case !plain(x.Group, 64):
		return refuseField(Invalid, "group")
	case !plain(x.DedupeKey, 64):
		return refuseField(Invalid, "dedupe_key")
	case !plain(string(x.Kind), 16) || !plain(string(x.Auth), 16):
		return refuseField(Invalid, "verdict")
	case !slices.Equal(x.Others, tidyOthers(x.Others)):
		return refuseField(Invalid, "others")
	case len(x.Cc) > MaxCc || len(x.Candidates) > maxCandidates || len(x.Files) > maxFiles || len(x.Reports) > maxReports:
		return refuseField(Invalid, "size")
	}
	return firstError(
		checkShort(x.Mailbox, "mailbox", 200), checkEmail(x.From), checkShort(x.FromName, "from_name", 200), checkEmail(x.ReturnPath),
		checkShort(x.Subject, "subject", maxSubject), checkShort(x.MessageID, "message_id", maxMessageID),
		checkShort(x.Locale, "locale", 35), checkBody(x.Text, "text", true), checkShort(x.Blob, "blob", 64), checkShort(x.BodyHash, "body", 64),
	)
}

func (x *IngestMail) apply(s *state) (Reply, error) {
	return x.receiveOnce(s, func() Reply {
		switch {
		case x.Kind == MailOwn:
			return s.receiveOwnCopy(x)
		case x.Kind.IsReport():
			return s.receiveReport(x)
		}
		return s.receiveMail(x)
	})
}

// receiveOnce calls receive unless the mail was received before, and records the outcome.
func (x *IngestMail) receiveOnce(s *state, receive func() Reply) (Reply, error) {
	if err := x.check(); err != nil {
		return Reply{}, err
	}
	k := &MailIn{Group: x.Group, Dedupe: x.DedupeKey}
	if known := get[MailIn](s, k.key()); known != nil {
		return Reply{Ticket: known.Ticket, Entry: known.Entry, Value: known.Outcome, Again: true}, nil
	}
	if get[Department](s, departmentKey(x.Department)) == nil {
		return Reply{}, refuseField(NotFound, "department")
	}
	k.Mailbox, k.UIDValidity, k.UID, k.At = x.Mailbox, x.UIDValidity, x.UID, s.now
	reply := receive()
	k.Ticket, k.Entry, k.Outcome = reply.Ticket, reply.Entry, reply.Value
	put(s, k)
	s.noteMail(true)
	return reply, nil
}

// MailIn records for good that a mail was received, and what became of it. It holds nothing of the mail itself.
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

// mailID leads from the Message-ID of somebody else's mail to its entry, so that an answer to the mail finds the ticket.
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
