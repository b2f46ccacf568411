// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"html/template"
	"io"
	"net/http"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/session"
)

// htmlPart returns the HTML part of a reply or acknowledgement. It returns "" for other emails, whose
// links may be personal.
func (p *Pages) htmlPart(r *http.Request, who *session.Identity, m *desk.MailOut) (template.HTML, error) {
	if p.deps.MailHTML == nil || (m.Purpose != desk.MailAnswer && m.Purpose != desk.MailAck) {
		return "", nil
	}

	attached, err := desk.Read(r.Context(), p.Store, who.Actor, func(rd desk.Reader) ([]*desk.File, error) {
		return rd.AttachedFiles(m.Ticket, m.Entry)
	})
	if err != nil {
		return "", desk.IgnoreHidden(err)
	}

	return p.deps.MailHTML(r.Context(), m.Body, func(name string) string {
		for _, f := range attached {
			if f.Name == name {
				return p.deps.Files.URL(f)
			}
		}
		return ""
	}), nil
}

// loadLargeBody sets the Body of an email that is stored as a blob. If that fails, the page refers to
// the ticket instead.
func (p *Pages) loadLargeBody(r *http.Request, m *desk.MailOut) {
	if m.Blob == "" || p.deps.Originals == nil {
		return
	}

	raw, _, err := p.deps.Originals.Open(r.Context(), m.Blob)
	if err != nil {
		p.logStreamError(r, err)
		return
	}
	defer func() { _ = raw.Close() }()

	body, err := io.ReadAll(raw)
	p.logStreamError(r, err)
	if err == nil {
		m.Body = body
	}
}
