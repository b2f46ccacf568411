// SPDX-License-Identifier: Apache-2.0

package faqs

import (
	"bytes"
	"io"
	"net/http"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/export"
	"refdesk/gateway/web/staff/session"
)

// ExportFAQs handles GET /faqs/export/faqs.csv: the user's FAQs with their images, as the import reads
// them. With ?spreadsheet=1 it is meant for Excel instead.
func (p *Pages) ExportFAQs(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	return p.downloadFAQs(w, r, who, "faqs.csv", func(rd desk.Reader, out io.Writer, faqs []desk.FAQ) error {
		if r.URL.Query().Get("spreadsheet") == "1" {
			return export.WriteFAQSpreadsheet(out, faqs)
		}
		return export.WriteFAQs(r.Context(), rd, p.deps.Files, out, faqs)
	})
}

// ExportFAQRedirects handles GET /faqs/export/redirects.csv, which maps old URLs to new ones.
func (p *Pages) ExportFAQRedirects(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	return p.downloadFAQs(w, r, who, "redirects.csv", func(_ desk.Reader, out io.Writer, faqs []desk.FAQ) error {
		return export.WriteFAQRedirects(out, faqs, p.patronURL(""))
	})
}

func (p *Pages) downloadFAQs(
	w http.ResponseWriter, r *http.Request, who *session.Identity, name string, write func(desk.Reader, io.Writer, []desk.FAQ) error,
) error {
	var out bytes.Buffer
	err := p.View(r.Context(), who.Actor, func(rd desk.Reader) error {
		var faqs []desk.FAQ
		for _, q := range listedFAQs(rd, who) {
			faqs = append(faqs, *q)
		}
		return write(rd, &out, faqs)
	})
	if err != nil {
		return err
	}

	p.RecordExport(r.Context(), who, name)
	session.SetDownloadHeaders(w, name, "text/csv; charset=utf-8")
	_, _ = out.WriteTo(w) // fails only if the client has gone
	return nil
}
