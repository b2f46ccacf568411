// SPDX-License-Identifier: Apache-2.0

package export

import (
	"context"
	"io"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/faqfile"
	"refdesk/gateway/ops/faqops"
	"refdesk/gateway/ops/importer"
)

// WriteFAQs writes a CSV that the import reads. It embeds the images, also in the elements of faqs.
func WriteFAQs(ctx context.Context, rd desk.Reader, files desk.Blobs, w io.Writer, faqs []desk.FAQ) (err error) {
	picture := PictureReader(ctx, rd, files)
	for i := range faqs {
		faqs[i].Answer, err = importer.EmbedPictures(faqs[i].Answer, picture)
		if err != nil {
			return err
		}
	}
	return faqfile.WriteTable(w, faqs)
}

// WriteFAQSpreadsheet is like WriteFAQs, but writes the BOM that Excel needs, and only refers to the
// images, which would overflow a cell.
func WriteFAQSpreadsheet(w io.Writer, faqs []desk.FAQ) error {
	if _, err := io.WriteString(w, "\ufeff"); err != nil {
		return err
	}
	return faqfile.WriteTable(w, faqs)
}

// WriteFAQRedirects writes a CSV that maps the old URLs of published FAQs to their pages under baseURL.
func WriteFAQRedirects(w io.Writer, faqs []desk.FAQ, baseURL string) error {
	return faqfile.WriteRedirects(w, faqs, strings.TrimSuffix(baseURL, "/")+faqops.PagePath)
}
