// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"
	"time"

	"refdesk/bridge/mail"
	"refdesk/bridge/mail/mimeparse"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/safelink"
)

// Limits against mail loops.
const (
	maxServerHops = 30
	maxDeskHops   = 5
	maxAckAge     = 24 * time.Hour // older mail is not acknowledged
)

// ingest holds the command built from an incoming message.
type ingest struct {
	desk.IngestMail
	staff *staffMail // set if the message carries a staff reply token
	links []string   // hashes of the invitation and reset links whose tokens it contains
}

// command returns the command to propose.
func (x *ingest) command() desk.Command {
	if x.staff == nil {
		return &x.IngestMail
	}
	x.staff.Mail = x.IngestMail
	return &x.staff.IngestStaffMail
}

// stripped returns the command without any sender-controlled fields.
func (x *ingest) stripped() *desk.IngestMail {
	return &desk.IngestMail{
		Group:      x.Group,
		Mailbox:    "mail",
		DedupeKey:  x.DedupeKey,
		Department: x.Department,
		Blob:       x.Blob,
		BlobSize:   x.BlobSize,
		Kind:       desk.MailAuto,
		Auth:       desk.AuthUnknown,
		Problems:   []string{"refused"},
		Silent:     true,

		NoQueueNotice: x.NoQueueNotice,
	}
}

// newIngest builds the command for a message. It never fails: after a panic it returns the fields
// set so far, with mimeparse.ProblemCrash.
func (ib *Inbox) newIngest(ctx context.Context, e Envelope, m *mail.Message, s *spool, own mail.OwnIdentity, shared sharedMailbox) (x *ingest) {
	x = &ingest{IngestMail: desk.IngestMail{
		Group: e.Department, Mailbox: e.Mailbox, UIDValidity: e.UIDValidity, UID: e.UID, Department: e.Department,
		DedupeKey: dedupe(e.Department, m, s), Kind: desk.MailHuman, Auth: desk.AuthUnknown, Truncated: e.Cut,
		KeepOpen: true, // until it has been parsed
	}}

	for _, p := range m.Problems {
		x.Problems = append(x.Problems, string(p))
	}
	if e.Cut {
		x.Problems = []string{"too large"} // truncation explains any parse problems
		if e.Size > 0 {
			x.Problems[0] += fmt.Sprintf(": %d MB", (e.Size+500_000)/1_000_000)
		}
	}
	if e.Unreadable {
		x.Problems = []string{"not given out"}
	}

	defer func() {
		if recover() != nil {
			x.Problems = append(x.Problems, string(mimeparse.ProblemCrash))
			x.Silent = true
			ib.cfg.Log.Error("failed to parse message; original kept")
		}
		x.Sanitize()
		x.Text = strings.Clone(x.Text) // frees the part that Tidy cut off
		x.Trimmed = strings.Clone(x.Trimmed)
	}()

	v := mail.Classify(m, own)
	x.Candidates = mail.TicketCandidates(m, v, own)
	w := ib.authorOf(ctx, m, v, x.Candidates, own)
	from := w.Address
	from.Addr = mimeparse.StoredAddress(from.Addr)
	x.Others = w.others
	x.From = from.Addr
	x.FromName = from.Name
	x.Subject = m.Subject
	x.MessageID = m.MessageID
	x.ReturnPath = mimeparse.StoredAddress(returnPath(m, from))
	x.Text = m.Body()
	x.CharsetAssumed = m.CharsetAssumed()
	if m.Date.Year() > 1970 && m.Date.Before(ib.cfg.Now()) { // otherwise the sender's clock is wrong
		x.Date = desk.TimeOf(m.Date)
	}

	for _, a := range m.Files() {
		f := desk.MailFile{Name: a.Name, Type: a.Type, Size: uint64(max(a.Size, 0)), Flagged: a.Flagged}
		if a.Cut && e.Cut {
			f.Size = 0 // a piece of it would pass for the whole
		}
		x.Files = append(x.Files, f)
	}

	x.Cc = ib.otherRecipients(m, own)
	ib.route(x, m, shared)
	x.MarkedAsSpam = m.MarkedAsSpam()

	trust := ib.trust()
	trust.Internal = trust.Microsoft && ib.trustsInternal(ctx)
	x.Auth = mimeparse.Authenticate(&m.Message, trust)
	x.Kind = v.Kind
	x.NoQueueNotice = e.Imported || e.Replayed || ib.sentByDesk(m)
	x.PassedOn = m.IsForward() || ib.isOwn(from.Addr, own) || w.shared
	senderMismatch := x.ReturnPath != "" && !sameMailbox(from.Addr, stripBATV(x.ReturnPath))
	x.Silent = ib.suppressAck(e, m, own) || (x.Auth != desk.AuthPass && senderMismatch)
	if w.human {
		x.Kind = desk.MailHuman
		x.Silent = true // never auto-reply to a form or a list
	}

	switch {
	case w.relayed:
		// Authentication covers the form or list, not the person that it names.
		x.Silent = true
		if x.Auth == desk.AuthPass {
			x.Auth = desk.AuthNone
		}
	case v.Kind == desk.MailHuman && len(x.Cc) > 0 && ib.isOwn(from.Addr, own):
		x.Kind = desk.MailColleague
		if x.Auth != desk.AuthPass && x.ReturnPath != "" && !(mimeparse.Address{Addr: x.ReturnPath}).SameSite(ib.cfg.Domain) {
			x.Auth = desk.AuthFail // From is ours, but the envelope sender is external
		}
	}

	if v.Kind.IsReport() {
		x.ReportedID = m.ReportedID()
	}
	for _, r := range v.Recipients {
		x.Reports = append(x.Reports, desk.MailReport{Address: r.Address, Status: r.Status, Hard: r.IsHardBounce()})
	}

	token := slices.IndexFunc(x.Candidates, isStaffToken)
	t := ib.readThread(ctx, x, token >= 0)
	x.normaliseAddresses(t.addresses)
	t.Own = append(t.Own, own.Addresses...)
	t.Headers = slices.Concat(t.Headers, t.subjects, t.addresses, []string{x.FromName, x.From})

	switch {
	case token < 0 || !v.Ordinary():
	case ib.isPatronOf(ctx, x.Candidates[token].Ticket, x.From):
		x.Candidates = withoutStaffTokens(x.Candidates, x.Candidates[token].Ticket)
	default:
		t.Notification = ib.readNotification(ctx, m)
		x.staff = readStaffMail(m, v, w, t.Thread, own, trust)
	}
	if x.mayNeedAnswer(m, own, len(x.Candidates)+len(t.Texts) > 0) {
		x.Kind = desk.MailHuman
		x.Silent = true
	}

	switch {
	case x.staff != nil:
		x.setContent(x.staff.content, t)
	case len(t.Texts) > 0 && (x.Kind == desk.MailHuman || x.Kind == desk.MailColleague):
		x.setContent(replyContent(m, t, own), t)
	default: // a first or automatic message is shown with its quotes
		x.setContent(m.BodyContent(t.Thread), t)
	}

	x.RemotePictures = m.RemotePictures()
	if more := m.ForwardedText(); more != "" && x.Kind == desk.MailHuman {
		x.Text = strings.TrimSpace(x.Text + "\n\n" + more)
	}
	if x.Subject == "" && x.Text == "" && len(x.Files) > 0 {
		x.Subject = x.Files[0].Name
	}

	if x.staff != nil {
		x.Text = x.staff.reply.Text
		x.staff.Note = x.staff.Note || e.Replayed
		if x.staff.isAnswer() && ib.readStaff(ctx).has(x.From) { // anyone else's links stay protected
			x.Text = safelink.Unwrap(x.Text)
		}
	}

	x.Locale = languageOf(m, x.Text)
	x.BodyHash = bodyHash(x.Text, s)
	x.KeepOpen = e.Unreadable || ib.mustStayOpen(ctx, x, m)
	return x
}

// mustStayOpen returns the value of IngestMail.KeepOpen for a parsed message.
func (ib *Inbox) mustStayOpen(ctx context.Context, x *ingest, m *mail.Message) bool {
	resender := m.ResentFrom().Addr
	redirectedByStaff := resender != "" && ib.readStaff(ctx).has(resender)
	if redirectedByStaff || m.HasReplyPrefix() || ib.namesAnotherAuthor(x) {
		return true
	}
	return ib.cfg.SuggestsDanger != nil && (ib.cfg.SuggestsDanger(x.Subject) || ib.cfg.SuggestsDanger(x.Text))
}

// namesAnotherAuthor reports whether an email may be a question that a form has sent from a general
// address. A vendor's Reply-To at its own site is no sign of that.
func (ib *Inbox) namesAnotherAuthor(x *ingest) bool {
	from := mimeparse.Address{Addr: x.From}
	return slices.ContainsFunc(x.Others, func(other desk.OtherAddress) bool {
		vendorsOwn := !from.SameSite(ib.cfg.Domain) && mimeparse.Address{Addr: other.Email}.SameSite(domainOf(from))
		return other.Kind == desk.AddressInText || (other.Kind == desk.AddressReplyTo && !vendorsOwn)
	})
}

// setContent sets the command's text and what was trimmed from it.
func (x *ingest) setContent(c mail.Content, t thread) {
	x.Subject = c.Subject
	x.NewSubject = !slices.ContainsFunc(t.subjects, func(earlier string) bool { return mail.SameSubject(c.Subject, earlier) })
	x.Text = c.Text
	x.Inline = c.Inline

	x.Trimmed = c.Trimmed
	x.MayRepeat = c.MayRepeat
	x.QuotesRedacted = c.QuotesRedacted
	x.QuoteMasked = c.QuoteMasked
	x.ThreadSeq = t.seq
}

// trust returns the trust settings extended with the desk's own Authentication-Results (see
// checkSender) and Received fields.
func (ib *Inbox) trust() mimeparse.AuthTrust {
	t := ib.cfg.Trust
	if ib.cfg.Learnt != nil && len(t.ServIDs) == 0 && !t.Microsoft {
		t = ib.cfg.Learnt()
	}
	t.Hosts = append(slices.Clone(t.Hosts), ib.cfg.Domain)
	t.ServIDs = append(slices.Clone(t.ServIDs), ib.cfg.Domain)
	return t
}

// trustsInternal reports whether an admin has chosen to trust mail from the own Microsoft 365 tenant.
func (ib *Inbox) trustsInternal(ctx context.Context) bool {
	value, err := desk.Get(ctx, ib.store, desk.NodeActor(ib.cfg.Node), func(r desk.Reader) string {
		return r.Setting(desk.TrustInternalSetting)
	})
	return err == nil && value == desk.SettingOn
}

// otherRecipients lists the external To and Cc addresses. It omits the mailing list, which must not
// be copied on replies.
func (ib *Inbox) otherRecipients(m *mail.Message, own mail.OwnIdentity) []string {
	var out []string
	group := groupOf(m)
	for _, a := range slices.Concat(m.To, m.Cc) {
		if a.Addr != "" && !ib.isOwn(a.Addr, own) && !a.Same(group.Addr) && len(out) < 100 {
			out = append(out, a.Addr)
		}
	}
	return out
}

// suppressAck reports whether the message must not get an automatic acknowledgement.
func (ib *Inbox) suppressAck(e Envelope, m *mail.Message, own mail.OwnIdentity) bool {
	now := ib.cfg.Now()
	from := m.FromAddress().Addr
	switch {
	case e.Replayed:
		return true
	case !e.Received.IsZero() && now.Sub(e.Received) > maxAckAge, !m.Date.IsZero() && now.Sub(m.Date) > maxAckAge:
		return true
	case m.AutoSubmitted() || m.MarkedAsSpam() || desk.IsNoReplyAddress(from) || ib.isOwn(from, own):
		return true
	case ib.sentByDesk(m):
		return true
	}

	_, desks := m.Hops()
	return desks > 1
}

// sentByDesk reports whether m carries this desk's header, which survives lists that rewrite From
// and Message-ID.
func (ib *Inbox) sentByDesk(m *mail.Message) bool {
	return ib.cfg.Instance != "" && m.Header.Raw("X-Refdesk-Instance") == ib.cfg.Instance
}

// bodyHash hashes the text with normalised whitespace, to detect auto-responder loops.
func bodyHash(text string, s *spool) string {
	var words []byte
	for word := range strings.FieldsSeq(text) {
		words = append(append(words, ' '), word...)
	}

	if len(words) > 0 {
		sum := sha256.Sum256(words[1:])
		return hex.EncodeToString(sum[:])
	}
	return hex.EncodeToString(s.bodyHash[:])
}
