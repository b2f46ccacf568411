// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"refdesk/bridge/mail"
	"refdesk/cluster/desk"
	"refdesk/cluster/desk/locale"
)

// composeAtOnce is how many wanted mails are looked at in one pass.
const composeAtOnce = 200

// composeWanted composes the mails of all entries that want one.
func (b *Bridge) composeWanted(ctx context.Context) {
	wanted := func(r desk.Reader) []*desk.TicketEntry { return r.MailsWanted(composeAtOnce) }
	for e := range pending(ctx, b, "the mails that are wanted", wanted) {
		if err := b.compose(ctx, e); err != nil {
			b.warn(ctx, "compose a mail", err, "ticket", e.Ticket, "entry", e.N)
		}
	}
}

// thread is all that a mail is made of.
type thread struct {
	ticket  *desk.Ticket
	entry   *desk.TicketEntry
	before  []*desk.TicketEntry // earlier entries of the ticket
	subject string              // of the first mail that went out, "" if none did
	writer  string              // public name
	library string
	address string // the department's
	quote   bool   // see desk.Reader.Quoting
	plus    desk.MailFact
}

// compose makes one mail and has the desk fix it.
func (b *Bridge) compose(ctx context.Context, e *desk.TicketEntry) error {
	t, err := read(ctx, b, func(r desk.Reader) (*thread, error) { return b.readThread(ctx, r, e) })
	if err != nil {
		return err
	}
	x := &desk.ComposeMail{
		Ticket: e.Ticket, Entry: e.N, MessageID: b.keys.MessageID(e.Ticket, e.N, b.cfg.Domain), Date: desk.At(b.cfg.Now()), From: t.address,
	}
	d := b.draft(t, x)
	if d.Files, err = b.attachments(ctx, e); err != nil {
		return err
	}
	body, err := mail.Compose(d)
	if err == nil && len(body) > desk.MaxMail && len(d.Files) == 0 {
		d.HTML = "" // says the same once more
		body, err = mail.Compose(d)
	}
	switch {
	case err != nil:
		return err
	case len(body) <= desk.MaxMail:
		x.Body = body
	default:
		if x.Blob, _, err = b.blobs.Put(ctx, bytes.NewReader(body), int64(len(body))); err != nil {
			return fmt.Errorf("keep a long mail: %w", err)
		}
	}
	_, err = b.propose(ctx, x)
	return err
}

// attachments reads the files that staff attached to an answer. The desk bounds them together (desk.MaxAttachedBytes).
func (b *Bridge) attachments(ctx context.Context, e *desk.TicketEntry) (out []mail.File, err error) {
	files, err := read(ctx, b, func(r desk.Reader) ([]*desk.File, error) { return r.Attached(e.Ticket, e.N) })
	if err != nil {
		return nil, err
	}
	for _, f := range files {
		data, err := b.readBlob(ctx, f.Hash, desk.MaxFile)
		if err != nil {
			return nil, fmt.Errorf("attach a file: %w", err)
		}
		out = append(out, mail.File{Name: f.Name, Type: f.Type, Data: data})
	}
	return out, nil
}

// readThread reads what a mail is made of.
func (b *Bridge) readThread(ctx context.Context, r desk.Reader, e *desk.TicketEntry) (*thread, error) {
	const most = 300 // entries; older ones give a reference at most
	t := &thread{entry: e}
	var err error
	if t.ticket, err = r.TicketItself(e.Ticket); err != nil { // not what it was merged into: that may be another patron's
		return nil, err
	}
	if t.before, err = r.Entries(e.Ticket, max(e.N, most)-most, most); err != nil {
		return nil, err
	}
	t.before = slices.DeleteFunc(t.before, func(o *desk.TicketEntry) bool { return o.N >= e.N })
	t.library = b.libraryName(r, t.ticket.Department)
	t.address = b.writesFrom(r, t.ticket.Department)
	t.plus = b.plus(r, t.address)
	wanted, allowed := r.Quoting(t.ticket)
	t.quote = wanted && allowed
	t.writer = r.PublicName(e.By)
	if err := b.linkFiles(r, e); err != nil {
		return nil, err
	}
	mails, err := r.TicketMails(e.Ticket)
	if err != nil {
		return nil, err
	}
	if len(mails) > 0 && len(mails[0].Body) > 0 {
		t.subject = mail.Parse(ctx, bytes.NewReader(mails[0].Body)).Subject
	}
	return t, nil
}

// linkFiles puts the addresses of files into an answer that was written in a chat: a mail has no room for the files themselves.
func (b *Bridge) linkFiles(r desk.Reader, e *desk.TicketEntry) error {
	lines, err := r.MailedLines(e.Ticket, e.N)
	if err != nil || len(lines) == 0 {
		return err
	}
	said := make([]string, len(lines))
	for i, l := range lines {
		said[i] = l.Line.Text
		if l.File != nil && b.cfg.FileURL != nil {
			said[i] += ":\n" + b.cfg.FileURL(l.File)
		}
	}
	e.Text = strings.Join(said, "\n")
	return nil
}

// writesFrom is the address in From of a department's mails: its own, unless its account may use no other than one.
func (b *Bridge) writesFrom(r desk.Reader, department string) string {
	own := b.addressOf(r, department)
	return cmp.Or(b.accounts.from(own).way.Config.From, own)
}

// addressOf is the address that a department writes from: help@ is the default department's.
func (b *Bridge) addressOf(r desk.Reader, department string) string {
	if a := b.accounts.ofDepartment(department); a.Address != "" {
		return a.Address
	}
	local := department
	for _, v := range r.Departments(desk.At(b.cfg.Now())) {
		switch {
		case v.Default && v.ID == department && local != "":
			local = "help"
		case v.ID == "help" && department != "help":
			return department + "@" + b.cfg.Domain // another department is called so
		}
	}
	return local + "@" + b.cfg.Domain
}

// draft makes the draft of the mail.
func (b *Bridge) draft(t *thread, x *desk.ComposeMail) mail.Draft {
	say := locale.Get(locale.Match(t.ticket.Locale))
	sum := sha256.Sum256([]byte(x.MessageID + strconv.FormatInt(int64(x.Date), 10)))
	d := mail.Draft{
		From: mail.Address{Name: t.library, Addr: t.address},
		Tag:  t.entry.Ticket, Date: x.Date.Std(), MessageID: x.MessageID, Boundary: "refdesk" + hex.EncodeToString(sum[:16]),
		Ticket: t.entry.Ticket, Instance: b.instance, Purpose: mail.Answer,
	}
	if t.plus != desk.MailFactNo {
		d.ReplyTo = mail.Address{Addr: mail.WithTag(t.address, b.keys.ReplyTag(t.entry.Ticket))}
	}
	d.To, d.Cc = recipients(t.entry.Recipients, t.ticket, d.From)
	d.InReplyTo, d.References = t.references()
	d.Subject, d.Reply = t.topic(say)
	values := []string{"number", strconv.FormatUint(t.entry.Ticket, 10), "library", t.library}
	text, quote := t.entry.Text, ""
	if t.entry.Purpose == desk.MailAck {
		d.Purpose, d.Hop = mail.Acknowledge, 1
		if !t.byMail() { // it answers no mail (RFC 3834 §5)
			d.Purpose = mail.Notification
		}
		text = say.Mail.Fill("question.text", values...) + "\n\n" + t.library
	} else {
		if t.writer != "" {
			d.From.Name = t.writer + " (" + t.library + ")"
			text += "\n\n" + signature(t.writer, t.library)
		}
		if t.quote {
			quote = t.question()
		}
	}
	if t.plus != desk.MailFactYes { // else the address leads back, and the text needs no line that does
		text += "\n\n" + say.Mail.Fill("answer.foot", values...) + "\n" + b.keys.RefTag(t.entry.Ticket)
	}
	if quote != "" { // last: mail programs take what stands below a quotation for new text
		text += "\n\n" + quote
	}
	d.Text = text
	d.HTML = asHTML(say, d.Text)
	return d
}

// recipients are To and Cc of the header. An address that can't stand there is left out; sending refuses it with a word
// to staff.
func recipients(all []string, ticket *desk.Ticket, self mail.Address) (to, cc []mail.Address) {
	for _, a := range all {
		switch {
		case !mail.Sendable(a):
		case len(to) > 0:
			cc = append(cc, mail.Address{Addr: a})
		case strings.EqualFold(a, ticket.Email):
			to = []mail.Address{{Name: ticket.Name, Addr: a}}
		default:
			to = []mail.Address{{Addr: a}}
		}
	}
	if len(to) == 0 {
		to = []mail.Address{self}
	}
	return to, cc
}

// byMail says whether the ticket began with a mail.
func (t *thread) byMail() bool {
	return len(t.before) > 0 && t.before[0].Kind == desk.EntryMailIn
}

// topic is the subject, which stays the same over the thread. An address that has proved nothing gets none of the
// patron's words: a form could write to strangers with them. Its own mail is answered with its own subject.
func (t *thread) topic(say *locale.Language) (subject string, reply bool) {
	switch {
	case t.byMail() && (t.entry.Purpose == desk.MailAnswer || t.ticket.Verified):
		return t.ticket.Subject, true
	case t.subject != "":
		return t.subject, true
	case t.ticket.Verified:
		return t.ticket.Subject, false
	}
	return say.Mail.Fill("question.subject", "library", t.library), false
}

// references are the ids that mail programs thread by: of all mails in the ticket, and the patron's last one.
func (t *thread) references() (inReplyTo string, ids []string) {
	own := ""
	for _, e := range t.before {
		switch {
		case e.MessageID == "" || e.Held != desk.NotHeld || e.Auto || e.Mail == desk.OutUndone:
			continue
		case e.Kind == desk.EntryMailIn:
			inReplyTo = e.MessageID
		default:
			own = e.MessageID
		}
		ids = append(ids, e.MessageID)
	}
	inReplyTo = cmp.Or(inReplyTo, own)
	// Compose appends what the mail answers; it is the last then.
	return inReplyTo, slices.DeleteFunc(ids, func(id string) bool { return id == inReplyTo })
}

// question quotes the last words of the answer's first recipient, or of another one who had written them to the first, too. What else was
// written in the ticket isn't for them.
func (t *thread) question() string {
	to := t.entry.Recipients
	has := func(list []string, addr string) bool {
		return slices.ContainsFunc(list, func(a string) bool { return strings.EqualFold(a, addr) })
	}
	for _, e := range slices.Backward(t.before) {
		author := cmp.Or(e.Email, t.ticket.Email)
		gets := len(to) > 0 && has(to, author) && (has(to[:1], author) || has(e.Cc, to[0]))
		if gets && e.From == desk.FromPatron && !e.Auto && e.Held == desk.NotHeld && strings.TrimSpace(e.Text) != "" {
			return quoted(t.ticket.Locale, e.At.Std(), e.Text)
		}
	}
	return ""
}

// Signature is what stands below the answers that a member of staff writes in a department's tickets: their public name, and the library's.
func (b *Bridge) Signature(r desk.Reader, account, department string) (string, error) {
	writer := r.PublicName(account)
	if writer == "" {
		return "", nil
	}
	return signature(writer, b.libraryName(r, department)), nil
}

func signature(writer, library string) string { return writer + "\n" + library }

// libraryName is the library as a department's patrons read it in mails.
func (b *Bridge) libraryName(r desk.Reader, department string) string {
	if l := r.LibraryOf(department); l != nil {
		return l.Name
	}
	return cmp.Or(b.local.Load().FromName, r.Setting(desk.NameSetting), b.cfg.Domain)
}
