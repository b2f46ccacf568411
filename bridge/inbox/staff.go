// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"bytes"
	"context"
	"crypto/rand"
	"fmt"
	"io"
	"slices"
	"strings"

	"refdesk/bridge/mail"
	"refdesk/bridge/mail/mimeparse"
	"refdesk/cluster/desk"
)

// staffMail is a staff member's reply to a ticket notification.
type staffMail struct {
	desk.IngestStaffMail
	reply       mail.StaffReply
	content     mail.Content
	files       []chosenFile
	attachments []mimeparse.Attachment
}

// chosenFile is an attachment to send to the patron.
type chosenFile struct {
	index int
	width int // see desk.StaffFile.Width
}

// isAnswer reports whether nothing so far keeps the email from the patron.
func (x *staffMail) isAnswer() bool { return x.Wrong == "" && x.Proven && !x.Note }

// readStaffMail parses m as a staff reply. It returns nil if m has no staff token or is a delivery
// report.
func readStaffMail(m *mail.Message, v mail.Verdict, w authorInfo, t mail.Thread, own mail.OwnIdentity, trust mimeparse.AuthTrust) *staffMail {
	tokens := mail.Tokens(m, own.Keys)
	i := slices.IndexFunc(tokens, func(t mail.Token) bool { return t.Staff != 0 })
	if i < 0 || !v.Ordinary() {
		return nil
	}

	x := &staffMail{attachments: m.Files()}
	x.content, x.reply = m.StaffContent(t, tokens[i].Ticket, own)
	x.Ticket = tokens[i].Ticket
	x.Number = tokens[i].Staff
	x.Note = x.reply.Note

	for _, id := range m.InReplyTo {
		if _, ours := own.Keys.ParseStaffMessageID(id); ours && len(x.Answers) < maxInReplyTo {
			x.Answers = append(x.Answers, id)
		}
	}

	// Form submissions are attributed to the unauthenticated Reply-To address, and list posts are
	// not replies to a patron, so neither counts as proven.
	direct := !w.relayed && !w.human
	x.Proven = direct && (mimeparse.DMARCPassed(&m.Message, trust) || mimeparse.SentWithinTenant(&m.Message, trust))

	withSetting := trust
	withSetting.Internal = true
	switch {
	case !x.Proven && direct && mimeparse.SentWithinTenant(&m.Message, withSetting):
		x.Wrong = desk.NotSentInternal
	case m.RepliesToNoReplyNotice(own):
		x.Wrong = desk.NotSentNoReply
	case x.reply.Mixed:
		x.Wrong = desk.NotSentQuote
	}
	if x.isAnswer() && v.Kind == desk.MailHuman {
		x.chooseFiles(m)
	}

	return x
}

// readNotification returns the text of the stored notification that m replies to, or "".
func (ib *Inbox) readNotification(ctx context.Context, m *mail.Message) string {
	for _, id := range m.InReplyTo[:min(len(m.InReplyTo), maxInReplyTo)] {
		body, err := desk.Get(ctx, ib.store, desk.NodeActor(ib.cfg.Node), func(r desk.Reader) []byte { return r.NotificationBody(id) })
		if err == nil && len(body) > 0 {
			return mail.Parse(ctx, bytes.NewReader(body)).Text
		}
	}
	return ""
}

// isPatronOf reports whether from is a participant of a ticket, and not staff. After a read error it
// returns false, so the email is kept as a note.
func (ib *Inbox) isPatronOf(ctx context.Context, ticket uint64, from string) bool {
	patron, err := desk.Get(ctx, ib.store, desk.NodeActor(ib.cfg.Node), func(r desk.Reader) bool {
		t, err := r.UnmergedTicket(ticket)
		isSender := func(p *desk.Staff) bool { return !p.Disabled && sameMailbox(p.Email, from) }
		return err == nil && t.HasParticipant(from) && !slices.ContainsFunc(r.StaffList(), isSender)
	})
	return err == nil && patron
}

// replyContent returns a patron's reply. One to a librarian's direct copy also quotes the notification, which
// is trimmed if possible, because the next answer may quote the patron's text to others.
func replyContent(m *mail.Message, t thread, own mail.OwnIdentity) mail.Content {
	content := m.ReplyContent(t.Thread)
	if t.withNotices && strings.Contains(content.Text, mail.StaffMailHeader) {
		if trimmed, ok := m.PatronContent(t.Thread, own); ok {
			return trimmed
		}
	}
	return content
}

func isStaffToken(c desk.MailCandidate) bool { return c.Staff }

// withoutStaffTokens replaces the staff tokens among candidates with the weakest reference to their ticket.
// They prove nothing about a patron.
func withoutStaffTokens(candidates []desk.MailCandidate, ticket uint64) []desk.MailCandidate {
	return append(slices.DeleteFunc(candidates, isStaffToken), desk.MailCandidate{Kind: desk.BySubject, Ticket: ticket})
}

// maxInReplyTo limits how many notifications one reply can refer to.
const maxInReplyTo = 5

// signatureTypes are the media types of S/MIME and PGP signatures.
var signatureTypes = []string{"application/pkcs7-signature", "application/x-pkcs7-signature", "application/pgp-signature"}

// chooseFiles selects the attachments to send to the patron. Inline images are included only if the
// reply text shows them, which excludes signature logos. winmail.dat is replaced by its contents.
func (x *staffMail) chooseFiles(m *mail.Message) {
	var size int64
	isTNEF := func(index int) bool { // Attachment.In is the container's index + 1
		return strings.HasSuffix(x.attachments[index].Type, "ms-tnef") || strings.EqualFold(x.attachments[index].Name, "winmail.dat")
	}

	for i, a := range x.attachments {
		switch {
		case a.Inline && !strings.Contains(x.reply.Text, "[picture: "+a.Name+"]"), slices.Contains(signatureTypes, a.Type),
			a.In == 0 && isTNEF(i) && slices.ContainsFunc(x.attachments, func(o mimeparse.Attachment) bool { return o.In == i+1 }),
			a.In != 0 && !isTNEF(a.In-1):
			continue
		}
		size += a.Size
		x.files = append(x.files, chosenFile{index: i})
	}

	if len(x.files) > desk.MaxAttachedFiles || size > desk.MaxAttachedBytes {
		x.files = nil
		x.Wrong = desk.NotSentFiles
	}

	for i, f := range x.files {
		x.files[i].width = m.PictureWidth(x.attachments[f.index])
	}
}

// storeFiles puts the files that go to the patron on a majority of the nodes.
func (ib *Inbox) storeFiles(ctx context.Context, x *staffMail, s *spool) error {
	open := func() (io.ReadCloser, error) { return io.NopCloser(s.reader()), nil }
	var attachments mail.Extractor
	defer attachments.Clear()

	for _, f := range x.files {
		var data bytes.Buffer
		if err := attachments.Extract(ctx, "", open, f.index, &data); err != nil {
			return fmt.Errorf("read reply attachment: %w", err)
		}

		size := int64(data.Len())
		hash, _, err := ib.blobs.Put(ctx, &data, size)
		if err != nil {
			return fmt.Errorf("store reply attachment: %w", err)
		}

		x.Files = append(x.Files, desk.StaffFile{
			ID:    rand.Text(),
			Hash:  hash,
			Name:  x.attachments[f.index].Name,
			Type:  x.attachments[f.index].Type,
			Size:  uint64(size),
			Width: uint64(f.width),
		})
	}

	return nil
}
