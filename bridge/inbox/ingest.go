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
	"refdesk/cluster/desk"
)

// Limits against mail loops.
const (
	mostServers = 30
	mostDesks   = 5
	oldMail     = 24 * time.Hour // older mail is not acknowledged
)

// ingest is the command that a mail becomes.
type ingest struct {
	desk.IngestMail
	staff *staffMail // nil = it came to no address that a member of staff got
}

// command is what is proposed.
func (x *ingest) command() desk.Command {
	if x.staff == nil {
		return &x.IngestMail
	}
	x.staff.Mail = x.IngestMail
	return &x.staff.IngestStaffMail
}

// stripped is the same mail with nothing in it that its sender chose.
func (x *ingest) stripped() *desk.IngestMail {
	return &desk.IngestMail{
		Group: x.Group, Mailbox: "mail", DedupeKey: x.DedupeKey, Department: x.Department, Blob: x.Blob, BlobSize: x.BlobSize,
		Kind: desk.MailAuto, Auth: desk.AuthUnknown, Problems: []string{"refused"}, Silent: true,
	}
}

// newIngest makes the command of a mail. It never fails: after a panic the command has what was found until then, and the entry
// says that the mail could not be read fully.
func (d *Inbox) newIngest(ctx context.Context, e Envelope, m *mail.Message, s *spool, own mail.Own) (x *ingest) {
	x = &ingest{IngestMail: desk.IngestMail{
		Group: e.Department, Mailbox: e.Mailbox, UIDValidity: e.UIDValidity, UID: e.UID, Department: e.Department,
		DedupeKey: dedupe(e.Department, m, s), Kind: desk.MailHuman, Auth: desk.AuthUnknown, Truncated: e.Cut,
	}}
	for _, p := range m.Problems {
		x.Problems = append(x.Problems, string(p))
	}
	if e.Cut {
		x.Problems = []string{"too large"} // which is why the rest is missing
		if e.Size > 0 {
			x.Problems[0] += fmt.Sprintf(": %d MB", (e.Size+500_000)/1_000_000)
		}
	}
	if e.Unreadable {
		x.Problems = []string{"not given out"}
	}
	defer func() {
		if recover() != nil {
			x.Problems, x.Silent = append(x.Problems, string(mail.ProblemCrash)), true
			d.cfg.Log.Error("the reading of a mail failed; it is kept")
		}
		x.Tidy()
		x.Text = strings.Clone(x.Text) // frees the part that Tidy cut off
	}()
	v := mail.Classify(m, own)
	x.Candidates = mail.Candidates(m, v, own)
	w := d.writerOf(m, v, x.Candidates, own)
	from := w.Address
	from.Addr = mail.StoredAddress(from.Addr)
	x.Others = w.others
	x.From, x.FromName, x.Subject, x.MessageID = from.Addr, from.Name, m.Subject, m.MessageID
	x.ReturnPath = mail.StoredAddress(returnPath(m, from))
	x.Text = m.Body()
	for _, a := range m.Attachments {
		f := desk.MailFile{Name: a.Name, Type: a.Type, Size: uint64(max(a.Size, 0)), Flagged: a.Flagged}
		if a.Cut && e.Cut {
			f.Size = 0 // a piece of it would pass for the whole
		}
		x.Files = append(x.Files, f)
	}
	x.Cc = d.furtherRecipients(m, own)
	x.Auth = mail.Authenticate(m, d.trust())
	x.Kind = v.Kind
	x.PassedOn = m.PassesOn() || d.isOwn(from.Addr, own) || w.shared
	x.Silent = d.silent(e, m, own) || x.Auth != desk.AuthPass && x.ReturnPath != "" && !sameMailbox(from.Addr, plainSender(x.ReturnPath))
	if w.human {
		x.Kind, x.Silent = desk.MailHuman, true // nothing automatic answers a form or a list
	}
	switch {
	case w.through:
		// A program sent it for a person, and knows no more of them than they typed.
		x.Silent = true
		if x.Auth == desk.AuthPass {
			x.Auth = desk.AuthNone
		}
	case v.Kind == desk.MailHuman && len(x.Cc) > 0 && d.isOwn(from.Addr, own):
		x.Kind = desk.MailColleague
		if x.Auth != desk.AuthPass && x.ReturnPath != "" && !(mail.Address{Addr: x.ReturnPath}).SameSite(d.cfg.Domain) {
			x.Auth = desk.AuthFail // it says that it is from here, and was sent from elsewhere
		}
	}
	for _, r := range v.Recipients {
		x.Reports = append(x.Reports, desk.MailReport{Address: r.Address, Status: r.Status, Hard: r.Hard()})
	}

	t := d.readThread(ctx, x)
	x.normaliseAddresses(t.addresses)
	x.NewSubject = !slices.ContainsFunc(t.subjects, func(earlier string) bool { return mail.SameTopic(m.Subject, earlier) })
	if len(t.texts) > 0 && (v.Kind == desk.MailHuman || w.human) {
		// Only what the ticket has already is folded away; of a first mail everything is shown.
		reply := m.Reply(mail.TrimOptions{Known: t.texts, Own: append(t.names, own.Addresses...)})
		if strings.TrimSpace(reply.Text) != "" || reply.Shown == mail.ShownNone {
			x.Text, x.Inline = reply.Text, reply.Shown == mail.ShownInline
		}
	}
	if more := m.ForwardedText(); more != "" && x.Kind == desk.MailHuman {
		x.Text = strings.TrimSpace(x.Text + "\n\n" + more)
	}
	if x.Subject == "" && x.Text == "" && len(x.Files) > 0 {
		x.Subject = x.Files[0].Name
	}
	if x.staff = d.readStaffMail(m, v, w, own); x.staff != nil {
		x.Text = x.staff.reply.Text
		x.staff.Note = x.staff.Note || e.Replayed
	}
	x.BodyHash = bodyHash(x.Text, s)
	return x
}

// trust adds the desk itself to those whose word counts, see checkSender, and its line to those that may stand above the provider's verdict.
func (d *Inbox) trust() mail.AuthTrust {
	t := d.cfg.Trust
	if d.cfg.Learnt != nil && len(t.ServIDs) == 0 && !t.Microsoft {
		t = d.cfg.Learnt()
	}
	t.Hosts = append(slices.Clone(t.Hosts), d.cfg.Domain)
	t.ServIDs = append(slices.Clone(t.ServIDs), d.cfg.Domain)
	return t
}

// furtherRecipients lists whom else a mail went to. The list that it came over isn't one: it gets no copies of answers.
func (d *Inbox) furtherRecipients(m *mail.Message, own mail.Own) []string {
	var out []string
	group := groupOf(m)
	for _, a := range slices.Concat(m.To, m.Cc) {
		if a.Addr != "" && !d.isOwn(a.Addr, own) && !a.Same(group.Addr) && len(out) < 100 {
			out = append(out, a.Addr)
		}
	}
	return out
}

// silent reports whether there is a reason not to acknowledge a mail.
func (d *Inbox) silent(e Envelope, m *mail.Message, own mail.Own) bool {
	now := d.cfg.Now()
	from := m.FromAddress().Addr
	switch {
	case e.Replayed:
		return true
	case !e.Received.IsZero() && now.Sub(e.Received) > oldMail, !m.Date.IsZero() && now.Sub(m.Date) > oldMail:
		return true
	case m.AutoSubmitted() || desk.NobodyReads(from) || d.isOwn(from, own):
		return true
	case d.cfg.Instance != "" && m.Header.Raw("X-Refdesk-Instance") == d.cfg.Instance:
		return true
	}
	_, desks := m.Hops()
	return desks > 1
}

// dedupe is a hash of what doesn't change in transit. The same mail has the same key on any node and in any mailbox, whatever
// headers servers have added.
func dedupe(group string, m *mail.Message, s *spool) string {
	h := sha256.New()
	for _, part := range []string{
		group, strings.TrimSpace(m.MessageID), hex.EncodeToString(s.body[:]), strings.ToLower(m.FromAddress().Addr), strings.TrimSpace(m.Header.Raw("Date")),
	} {
		fmt.Fprintf(h, "%d:%s|", len(part), part)
	}
	return hex.EncodeToString(h.Sum(nil))
}

// bodyHash is the same for equal texts, so that programs that answer each other are noticed.
func bodyHash(text string, s *spool) string {
	var words []byte
	for word := range strings.FieldsSeq(text) {
		words = append(append(words, ' '), word...)
	}

	if len(words) > 0 {
		sum := sha256.Sum256(words[1:])
		return hex.EncodeToString(sum[:])
	}
	return hex.EncodeToString(s.body[:])
}
