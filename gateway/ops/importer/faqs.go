// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/safelink"
	"refdesk/gateway/format/faqfile"
	"refdesk/gateway/format/markdown"
	"refdesk/gateway/ops/faqops"
	"refdesk/gateway/wording"
)

const publicFAQ = "public FAQ"

var faqAccess = map[desk.FAQState]string{
	desk.FAQPublished: publicFAQ,
	desk.FAQStaffOnly: "staff-only FAQ",
	desk.FAQDraft:     "draft",
}

// planFAQs plans an FAQ import. An existing FAQ changes only in the fields that the file has.
func planFAQs(ctx context.Context, d *Importer, f *File) (*Plan, error) {
	isSpreadsheet := slices.Contains([]string{".csv", ".tsv", ".xlsx", ".xls", ".ods"},
		strings.ToLower(filepath.Ext(f.Name)))
	o, err := d.faqOptions(ctx, f, f.Table || isSpreadsheet)
	if err != nil {
		return &Plan{}, err
	}

	t, err := faqfile.Read(f.Body, o)
	p := &Plan{Report: t.Report, accessLabel: "Visibility", access: map[string]int{publicFAQ: 0}}
	if err != nil {
		return p, &FileError{err}
	}

	return p, d.view(ctx, func(r desk.Reader) error {
		var rows []*faqRow
		var faqs []*desk.FAQ
		for _, row := range p.matchFAQs(r, t) {
			row.Answer = safelink.Unwrap(row.Answer)
			p.convertPlainAnswer(row)
			if row.stored == nil || p.mergeFAQ(r, row) {
				rows = append(rows, row)
				faqs = append(faqs, &row.FAQ)
			}
		}

		var copier *pictureCopier
		if f.CopyPictures && d.Web != nil {
			copier = newPictureCopier()
			p.finish = func() { p.reportPictures(copier.failures()) }
		}

		links := faqops.NewLinkRewriter(slices.Concat(r.FAQsFor(0), faqs))
		for _, q := range rows {
			var remaining []string
			q.Answer, remaining = links.Rewrite(&q.FAQ)
			for _, link := range remaining {
				p.Warn(0, "«%.80s» still links to the old site: %.300s", q.Question, link)
			}

			if err := p.addFAQ(r, f.ID, q.FAQ, q.stored, copier); err != nil {
				return err
			}
		}

		slices.Sort(p.Pictures)
		p.Pictures = slices.Compact(p.Pictures)
		return nil
	})
}

// convertPlainAnswer makes sure that an answer in plain text loses no characters unnoticed.
func (p *Plan) convertPlainAnswer(row *faqRow) {
	if !row.source.Plain {
		return
	}

	answer, doubtful := markdown.FromCell(row.Answer)
	row.Answer = answer
	if doubtful {
		p.Warn(row.source.Line, "some characters in the answer to «%.80s» are read as Markdown; check its page, "+
			"and put a backslash before any that are missing", row.Question)
	}
}

// addFAQ plans the import of one FAQ. old is nil if it is new, and copier is nil if remote pictures stay
// links.
func (p *Plan) addFAQ(r desk.Reader, importID string, q desk.FAQ, old *desk.FAQ, copier *pictureCopier) error {
	if q.State == desk.FAQPublished && q.OldID+q.OldURL != "" {
		p.Redirects++
	}

	var pictures []picture
	q.Answer, pictures = extractPictures(q.Answer)
	p.noteMissingPictures(r, &q, pictures)
	remote := reuseCopies(&q)
	p.Pictures = append(p.Pictures, remote...)

	isNew := old == nil
	copies := copier != nil && len(remote) > 0
	if !isNew && !copies && faqops.SameContent(*old, q) {
		p.Same++
		return nil
	}

	c := change{name: q.Question, isNew: isNew, access: faqAccess[q.State]}
	if reason := exceededLimit(&q); reason != "" {
		p.skipChange(c, reason)
		return nil
	}
	if reason, refused := itemRefusal(faqops.CheckAnswer(old, q.Answer)); refused {
		p.skipChange(c, reason)
		return nil
	}

	position := len(p.changes)
	c.command = faqops.ImportCommand(importID, q)
	c.prepare = func(ctx context.Context, d *Importer) (desk.Command, error) {
		if copier != nil {
			copier.copy(ctx, d, position, &q)
		}
		return faqops.ImportCommand(importID, q), d.storePictures(ctx, pictures)
	}

	row := Row{ID: q.Slug, Cells: []string{q.Question, wording.FirstWords(q.Answer, previewTextLen), string(q.State)}}
	if !isNew {
		row.Overwrites = overwritten(old, &q)
	}
	return p.add(r, c, row)
}

// exceededLimit names the size limit for which the desk would refuse an FAQ, or returns "".
func exceededLimit(q *desk.FAQ) string {
	switch {
	case len(q.Answer) > desk.MaxBody:
		return fmt.Sprintf("the answer is over the limit of %d KiB, or about 32,000 characters in English; shorten or split it", desk.MaxBody>>10)
	case len(q.Question) > desk.MaxFAQQuestion:
		return fmt.Sprintf("the question is over the limit of %d characters in English, or fewer in other scripts; shorten it", desk.MaxFAQQuestion)
	}
	return ""
}
