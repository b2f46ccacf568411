// SPDX-License-Identifier: Apache-2.0

package mailadapter

import (
	"bytes"
	"context"
	"html/template"
	"io"
	"strings"

	"refdesk/bridge/mail"
	"refdesk/bridge/mail/mimeparse"
	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/tickets"
)

// Originals gives access to tickets' emails as they were received.
type Originals struct {
	desk.Blobs
	attachments mail.Extractor
}

// Read implements tickets.Originals.
func (o *Originals) Read(ctx context.Context, hash string, picture func(file int) string) ([]tickets.MailView, error) {
	raw, _, err := o.Open(ctx, hash)
	if err != nil {
		return nil, err
	}
	defer func() { _ = raw.Close() }()

	m := mail.Parse(ctx, raw)
	pages := []tickets.MailView{mailView(m, m.Attachments, 0, picture)}
	forwarded := 0
	for i, a := range m.Attachments {
		if forwarded < len(m.Forwarded) && a.In == 0 && (a.Type == "message/rfc822" || a.Type == "message/global") {
			pages = append(pages, mailView(m.Forwarded[forwarded], m.Attachments, i+1, picture))
			forwarded++
		}
	}

	return pages, nil
}

// HTMLPart implements tickets.Deps.MailHTML.
func HTMLPart(ctx context.Context, raw []byte, picture func(name string) string) template.HTML {
	m := mail.Parse(ctx, bytes.NewReader(raw))
	if m.HTML == "" {
		return ""
	}
	return mailView(m, m.Attachments, 0, func(file int) string { return picture(m.Attachments[file].Name) }).Body
}

// mailView renders an email for display. parent is the 1-based number of the attachment that holds
// a forwarded message, or 0 for the outer message.
func mailView(m *mail.Message, files []mimeparse.Attachment, parent int, picture func(file int) string) tickets.MailView {
	page := m.SafeHTML(func(id string) string {
		for i, a := range files {
			if a.In == parent && strings.EqualFold(a.ContentID, id) {
				return picture(i)
			}
		}
		return ""
	})

	v := tickets.MailView{Subject: m.Subject, Remote: page.Remote, Body: template.HTML(page.HTML)} //nolint:gosec // our own tags
	for _, f := range []tickets.MailField{
		{Name: "From", Value: formatField(m.From)},
		{Name: "Reply to", Value: formatField(m.ReplyTo)},
		{Name: "To", Value: formatField(m.To)},
		{Name: "Copy to", Value: formatField(m.Cc)},
		{Name: "Date", Value: m.Header.Text("Date")},
	} {
		if f.Value != "" {
			v.Fields = append(v.Fields, f)
		}
	}

	return v
}

// maxShownAddresses limits how many addresses a header field shows.
const maxShownAddresses = 30

func formatField(all []mimeparse.Address) string {
	if len(all) > maxShownAddresses {
		return FormatAddresses(all[:maxShownAddresses]) + ", …"
	}
	return FormatAddresses(all)
}

// FormatAddresses returns the addresses as a comma-separated list.
func FormatAddresses(all []mimeparse.Address) string {
	var names []string
	for _, a := range all {
		names = append(names, a.String())
	}
	return strings.Join(names, ", ")
}

// Attachment implements tickets.Originals.
func (o *Originals) Attachment(ctx context.Context, hash string, file int, w io.Writer) error {
	return o.attachments.Extract(ctx, hash, func() (io.ReadCloser, error) {
		f, _, err := o.Open(ctx, hash)
		return f, err
	}, file, w)
}
