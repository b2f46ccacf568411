// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"errors"
	"net/url"
	"strconv"
	"strings"

	"mellium.im/xmpp/stanza"
	"mellium.im/xmpp/upload"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
	"refdesk/gateway/stafftext"
)

// fileURL returns the URL of a file, or "".
func (r *Router) fileURL(f *desk.File) string {
	if r.cfg.Files == nil || f.Gone() {
		return ""
	}
	return r.cfg.Files.Address(f)
}

// withFiles replaces the text of each file message with the file's name, size and URL.
func (r *Router) withFiles(rd desk.Reader, messages []*desk.ChatMessage) []*desk.ChatMessage {
	for i, m := range messages {
		if m.Kind != desk.FileMessage {
			continue
		}

		message := *m
		message.Text = stafftext.ChatMessageText(rd, m)
		if f, err := rd.ChatMessageFile(m.Chat, m.Number); err == nil {
			message.Text = strings.TrimSpace(message.Text + " " + r.fileURL(f))
		}
		messages[i] = &message
	}
	return messages
}

// transcriptMessages is like withFiles, for the chat transcript attached to a ticket.
func (r *Router) transcriptMessages(all []desk.TicketChatMessage) []*desk.ChatMessage {
	out := make([]*desk.ChatMessage, len(all))
	for i, x := range all {
		out[i] = x.Message
		if x.File != nil {
			message := *x.Message
			message.Text = strings.TrimSpace("File: " + x.File.Name + " " + r.fileURL(x.File))
			out[i] = &message
		}
	}

	return out
}

// withOOBURL appends the message's out-of-band URL (XEP-0066) to body, unless body already contains
// it.
func withOOBURL(el *element.Element, body string) string {
	address := xmpp.ReadOutOfBand(el)
	if address == "" || strings.Contains(body, address) {
		return body
	}
	return strings.TrimSpace(body + "\n" + address)
}

// shareFiles makes the uploads linked in body permanent. It returns false if the session ended
// before the outcome was known.
func (c *client) shareFiles(ctx context.Context, el *element.Element, body string) bool {
	if c.r.cfg.Files == nil || !strings.Contains(body, "://") {
		return true
	}

	for word := range strings.FieldsSeq(body) {
		id, ok := c.r.cfg.Files.Upload(c.m.account, word)
		if !ok {
			continue
		}
		// A rejection means that the file doesn't exist; the URL is then plain text.
		if _, ok := c.commit(ctx, el, desk.IdempotencyKey{}, &desk.ShareFile{File: id}); !ok {
			return false
		}
	}

	return true
}

// uploadSlot answers a request for an upload slot (XEP-0363 §5).
func uploadSlot(_ context.Context, q request) {
	var file upload.File
	if err := q.query.Decode(&file); err != nil || file.Size <= 0 || file.Name == "" {
		q.fail(q.iq, stanza.BadRequest, "an upload slot request needs a file name and a size in bytes")
		return
	}

	put, get, err := q.r.cfg.Files.Slot(q.m.account, file.Name, file.Type, uint64(file.Size))
	if err != nil {
		q.sendError(q.iq, slotError(err))
		return
	}

	putURL, putErr := url.Parse(put)
	getURL, getErr := url.Parse(get)
	if putErr != nil || getErr != nil {
		q.fail(q.iq, stanza.InternalServerError, "")
		return
	}
	q.result(q.iq, xmpp.Marshal(upload.Slot{PutURL: putURL, GetURL: getURL}))
}

// refuseFileTransfer rejects a peer-to-peer file transfer to a patron (XEP-0096) and explains the
// alternative, since clients only show a generic error.
func refuseFileTransfer(_ context.Context, q request) {
	q.fail(q.iq, stanza.ServiceUnavailable, "")
	if q.r.cfg.Files != nil {
		q.sendNotice(xmpp.Bare(q.iq.Attr("to")), "Not sent: patrons can't receive direct file transfers.\nGet an upload link: !upload")
	}
}

// slotError maps a rejected upload request to a stanza error (XEP-0363 §6).
func slotError(err error) *xmpp.StanzaError {
	switch refused, ok := errors.AsType[*desk.Error](err); {
	case !ok:
		return &xmpp.StanzaError{Condition: stanza.InternalServerError}
	case refused.Code == desk.Invalid && refused.Field == desk.FieldSize:
		return &xmpp.StanzaError{
			Condition: stanza.NotAcceptable,
			Text:      "the maximum file size is " + strconv.Itoa(desk.MaxFile>>20) + " MB",
			App: element.New(xmpp.NSUpload, "file-too-large").
				Add(element.Text(xmpp.NSUpload, "max-file-size", strconv.Itoa(desk.MaxFile))),
		}
	case refused.Code == desk.Busy:
		return &xmpp.StanzaError{
			Condition: stanza.ResourceConstraint, Text: "too many files at once; wait a moment",
			App: element.New(xmpp.NSUpload, "retry").Set("stamp", xmpp.FormatTimestamp(refused.At.Std())),
		}
	}
	return &xmpp.StanzaError{Condition: stanza.NotAllowed}
}
