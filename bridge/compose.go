// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"refdesk/bridge/mail"
	"refdesk/bridge/mail/mimeparse"
	"refdesk/cluster/desk"
	"refdesk/cluster/desk/locale"
	"refdesk/cluster/desk/rota"
	"refdesk/cluster/lib/lifetime"
)

// composeBatchSize is the maximum number of messages composed per pass.
const composeBatchSize = 200

// composePending composes messages for the ticket entries that are waiting for one.
func (b *Bridge) composePending(ctx context.Context) {
	composeBatch(ctx, b, composeJob, desk.Reader.MailsToCompose, func(e *desk.TicketEntry) error {
		return lifetime.ItemError("ticket", e.Ticket, b.compose(ctx, e))
	})
}

// thread holds the ticket data needed to compose a message.
type thread struct {
	seq     uint64 // the cursor at which it was read
	ticket  *desk.Ticket
	entry   *desk.TicketEntry
	wanted  bool                // the entry is waiting for its message
	before  []*desk.TicketEntry // earlier entries of the ticket
	subject subject
	locale  string // tag of the patron's language
	author  string // public name
	library string
	brand   brand
	address string            // the department's From address
	quote   *desk.Quote       // nil = none
	copied  *desk.TicketEntry // what the first email of a forward includes; otherwise nil
	keys    mail.Keyring      // signs the ticket's tokens
	plus    desk.MailTestOutcome
	zone    *time.Location
	due     time.Time // acknowledgements only: see answerDue

	repliesToDigest bool // acknowledgements only: the ticket is a reply to a queue notification

	files        []mail.File // attached by the author
	linked       []fileLink  // the author's files that the email has no room for
	ownSignature string      // the author's; "" = the default
}

// compose builds the message for an entry and commits its bytes. It starts again if the ticket is
// redacted meanwhile.
func (b *Bridge) compose(ctx context.Context, e *desk.TicketEntry) error {
	for {
		t, err := read(ctx, b, func(r desk.Reader) (*thread, error) { return b.readThread(r, e.Ticket, e.N) })
		if err != nil || !t.wanted {
			return err
		}

		err = b.composeThread(ctx, t)
		if !errors.Is(err, &desk.Error{Code: desk.Conflict, Field: desk.FieldEntry}) {
			return err
		}
	}
}

// composeThread renders and commits the message for t.entry.
func (b *Bridge) composeThread(ctx context.Context, t *thread) (err error) {
	e := t.entry
	if err := b.continueSubject(ctx, &t.subject); err != nil {
		return err
	}

	x := &desk.ComposeMail{
		Ticket:    e.Ticket,
		Entry:     e.N,
		MessageID: mail.WithEntryTime(t.keys.MessageID(e.Ticket, e.N, b.cfg.Domain), e.At),
		Date:      desk.TimeOf(b.cfg.Now()),
		From:      t.address,
		Seq:       t.seq,
	}

	t.files, t.linked, err = b.attachments(ctx, e)
	if err != nil {
		return b.failIfFileLost(ctx, x, err)
	}

	copied, err := b.copiedFiles(ctx, t.copied)
	if err != nil {
		return b.failIfFileLost(ctx, x, err)
	}

	d := b.draft(t, x)
	d.Files = append(d.Files, copied...)
	if err := stripLocations(d.Files); err != nil {
		return err
	}

	body, err := mail.Compose(d)
	if err == nil && len(body) > desk.MaxMail && len(d.Files) == 0 {
		d.HTML = "" // it only duplicates the text part
		body, err = mail.Compose(d)
	}

	switch {
	case err != nil:
		return err
	case len(body) <= desk.MaxMail:
		x.Body = body
	default:
		x.Blob, _, err = b.blobs.Put(ctx, bytes.NewReader(body), int64(len(body)))
		if err != nil {
			return fmt.Errorf("store large message: %w", err)
		}
	}

	_, err = b.propose(ctx, x)
	return err
}

// fileLink is a file that an email offers for download.
type fileLink struct{ name, url string }

// attachments loads those files of a reply that its email carries, and returns links to the others
// without reading them.
func (b *Bridge) attachments(ctx context.Context, e *desk.TicketEntry) (out []mail.File, links []fileLink, err error) {
	files, err := read(ctx, b, func(r desk.Reader) ([]*desk.File, error) { return r.AttachedFiles(e.Ticket, e.N) })
	if err != nil {
		return nil, nil, err
	}

	attached, linked := desk.SplitLinkedFiles(e.Text, files)
	for _, f := range linked {
		if b.cfg.FileURL == nil {
			return nil, nil, errors.New("link a file: the bridge has no file URLs")
		}
		links = append(links, fileLink{f.Name, b.cfg.FileURL(&desk.File{ID: f.ID})}) // a name could make it wrap
	}

	for _, f := range attached {
		data, err := b.readBlob(ctx, f.Hash, desk.MaxFile)
		if err != nil {
			return nil, nil, fmt.Errorf("attach a file: %w", err)
		}
		out = append(out, mail.File{Name: f.Name, Type: f.Type, Data: data, Width: int(f.Width)})
	}
	return out, links, nil
}

// readThread loads the data needed to compose the message for entry n of a ticket.
func (b *Bridge) readThread(r desk.Reader, ticket, n uint64) (*thread, error) {
	const limit = 300 // older entries would only add to References
	e, err := r.Entry(ticket, n)
	if err != nil {
		return nil, err
	}

	t := &thread{seq: r.Cursor().Seq, entry: e, wanted: r.HasMailToCompose(e)}
	// Do not follow merges: the target may be another patron's ticket.
	t.ticket, err = r.UnmergedTicket(e.Ticket)
	if err != nil {
		return nil, err
	}

	t.before, err = r.Entries(e.Ticket, max(e.N, limit)-limit, limit)
	if err != nil {
		return nil, err
	}

	t.before = slices.DeleteFunc(t.before, func(o *desk.TicketEntry) bool { return o.N >= e.N })
	t.keys = b.keys.BoundTo(t.ticket.Opened)
	t.library = b.libraryName(r, t.ticket.Department)
	t.brand = readBrand(r, t.ticket)
	scope := r.MailScope(t.ticket.Department)
	t.address = b.fromAddressIn(r, scope, t.ticket.Department)
	t.plus = b.plusAddressing(r, scope, t.address)
	t.zone = rota.ZoneFor(r, t.ticket.Department)
	t.locale = t.patronLocale()
	t.quote = r.QuoteOf(t.ticket, e)
	t.copied = r.UnsentForwardEntry(t.ticket, e.N)
	t.author = r.PublicName(e.By)
	t.ownSignature = r.Signature(e.By)
	if e.Purpose == desk.MailAck {
		t.due = b.answerDue(r, t.ticket)
		t.repliesToDigest = len(t.before) > 0 && slices.ContainsFunc(t.before[0].References, b.isDigestID)
	}

	if err := b.linkFiles(r, e); err != nil {
		return nil, err
	}

	t.subject, err = t.chooseSubject(r)
	return t, err
}

// patronLocale returns the language for the parts of an email that staff did not write.
func (t *thread) patronLocale() string {
	question := ""
	if len(t.before) > 0 && t.before[0].From == desk.FromPatron {
		question = t.before[0].Body()
	}
	return locale.ForPatron(t.ticket.Locale, question)
}

// linkFiles adds download links to a reply that was written in a chat. Chat files can be too large
// to attach.
func (b *Bridge) linkFiles(r desk.Reader, e *desk.TicketEntry) error {
	messages, err := r.MailedMessages(e.Ticket, e.N)
	if err != nil || len(messages) == 0 {
		return err
	}

	texts := make([]string, len(messages))
	for i, l := range messages {
		texts[i] = l.Message.Text
		if l.File != nil && b.cfg.FileURL != nil {
			texts[i] += ":\n" + b.cfg.FileURL(l.File)
		}
	}

	e.Text = strings.Join(texts, "\n")
	return nil
}

// fromAddress returns the From address for a department's notices, which any account may send.
func (b *Bridge) fromAddress(r desk.Reader, department string) string {
	return b.fromAddressIn(r, nil, department)
}

// fromAddressIn returns the From address for a department: its own, unless the account is restricted
// to a single sender address.
func (b *Bridge) fromAddressIn(r desk.Reader, scope desk.MailScope, department string) string {
	own := b.addressOf(r, scope, department)
	return cmp.Or(b.accounts.within(scope).forAddress(own).route.Config.From, own)
}

// addressOf returns a department's email address. The default department uses help@.
func (b *Bridge) addressOf(r desk.Reader, scope desk.MailScope, department string) string {
	if a := b.accounts.within(scope).forDepartment(department); a.Address != "" {
		return a.Address
	}

	local := department
	for _, v := range r.Departments(desk.TimeOf(b.cfg.Now())) {
		switch {
		case v.Default && v.ID == department && local != "":
			local = "help"
		case v.ID == "help" && department != "help":
			return department + "@" + b.cfg.Domain // help@ belongs to another department
		}
	}

	return local + "@" + b.cfg.Domain
}

// draft builds the headers and body of an outgoing ticket message.
func (b *Bridge) draft(t *thread, x *desk.ComposeMail) mail.Draft {
	sum := sha256.Sum256([]byte(x.MessageID + strconv.FormatInt(int64(x.Date), 10)))
	d := mail.Draft{
		From:      mimeparse.Address{Name: t.library, Addr: t.address},
		Subject:   t.subject.text,
		Reply:     t.subject.reply,
		Date:      x.Date.Std(),
		MessageID: x.MessageID,
		Boundary:  "refdesk" + hex.EncodeToString(sum[:16]),
		Ticket:    t.entry.Ticket,
		Instance:  b.instance,
		Purpose:   mail.Answer,
	}

	if t.plus != desk.MailTestNo {
		d.ReplyTo = mimeparse.Address{Addr: mail.WithTag(t.address, t.keys.ReplyTag(t.entry.Ticket))}
	}

	d.To, d.Cc = recipients(t.entry.Recipients, t.ticket, d.From)
	d.InReplyTo, d.References = t.references()
	if t.subject.numbered {
		d.Tag = t.entry.Ticket
	}
	if t.mustOmitPatronText() {
		d.To[0].Name = ""
	}

	if t.entry.Purpose == desk.MailAck {
		d.Purpose = mail.Acknowledge
		d.Hop = 1
		if !t.startedByEmail() { // not a response to an email (RFC 3834 §5)
			d.Purpose = mail.Notification
		}
	} else if t.author != "" {
		d.From.Name = t.author + " (" + t.library + ")"
	}

	d.Files = t.files
	t.writeBody(&d, locale.Get(t.locale))
	return d
}

// recipients returns the To and Cc addresses. Invalid addresses are omitted here, and reported to
// staff when the message is sent.
func recipients(all []string, ticket *desk.Ticket, self mimeparse.Address) (to, cc []mimeparse.Address) {
	for _, a := range all {
		switch {
		case !mail.IsSendableAddress(a):
		case len(to) > 0:
			cc = append(cc, mimeparse.Address{Addr: a})
		case strings.EqualFold(a, ticket.Email):
			to = []mimeparse.Address{{Name: ticket.Name, Addr: a}}
		default:
			to = []mimeparse.Address{{Addr: a}}
		}
	}

	if len(to) == 0 {
		to = []mimeparse.Address{self}
	}
	return to, cc
}

// needsFooter reports whether the body must identify the ticket. With plus addressing, Reply-To
// does that instead.
func (t *thread) needsFooter() bool { return t.plus != desk.MailTestYes }

// startedByEmail reports whether the ticket's first entry is an incoming email.
func (t *thread) startedByEmail() bool {
	return len(t.before) > 0 && t.before[0].Kind == desk.EntryMailIn
}

// mustOmitPatronText reports whether the email is automatic and its address unverified. Anyone could
// otherwise use a form or a forged sender to relay text through the library.
func (t *thread) mustOmitPatronText() bool {
	return t.entry.Purpose == desk.MailAck && !t.ticket.Verified
}

func signature(own, writer, library string) string { return cmp.Or(own, writer+"\n"+library) }

// endsWithLines reports whether the last lines of text are those of end, ignoring blank lines and spacing.
func endsWithLines(text, end string) bool {
	normalise := func(s string) string {
		var b strings.Builder
		for line := range strings.Lines(s) {
			if words := strings.Fields(line); len(words) > 0 {
				b.WriteString("\n" + strings.Join(words, " "))
			}
		}
		return b.String()
	}
	return strings.HasSuffix(normalise(text), normalise(end))
}

// libraryName returns the library name shown in a department's emails.
func (b *Bridge) libraryName(r desk.Reader, department string) string {
	if l := r.LibraryOf(department); l != nil {
		return l.Name
	}
	return cmp.Or(b.local.Load().FromName, r.Setting(desk.NameSetting), b.cfg.Domain)
}
