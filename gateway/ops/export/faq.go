// SPDX-License-Identifier: Apache-2.0

package export

import (
	"archive/zip"
	"context"
	"io"
	"time"

	"refdesk/cluster/desk"
)

// PictureReader returns the image source for importer.EmbedPictures.
func PictureReader(ctx context.Context, rd desk.Reader, blobs desk.Blobs) func(id string) ([]byte, error) {
	return func(id string) ([]byte, error) {
		f, err := rd.File(id)
		if err != nil || f.Gone() || !rd.MayViewPicture(f) {
			return nil, desk.IgnoreHidden(err)
		}

		content, _, err := blobs.Open(ctx, f.Hash)
		if err != nil {
			return nil, err
		}
		defer func() { _ = content.Close() }()
		return io.ReadAll(content)
	}
}

// writeFAQProposals adds any proposals and approved phrasings from a person's own chats and tickets.
func (x Exporter) writeFAQProposals(ctx context.Context, actor desk.Actor, z *zip.Writer, email string, numbers []uint64) error {
	type exported struct {
		Number   uint64    `json:"number"`
		Question string    `json:"question"`
		Answer   string    `json:"answer"`
		At       time.Time `json:"at"`
	}

	var phrasings []string
	all, err := desk.Get(ctx, x.Store, actor, func(rd desk.Reader) (all []exported) {
		var own []uint64
		for _, number := range numbers {
			if t, err := rd.UnmergedTicket(number); err == nil && !desk.SameAddress(t.Email, email) && !desk.PersonByContact(email).HasPhone(t.Phone) {
				continue // another patron's ticket
			}

			own = append(own, number)
			if p, _ := rd.FAQProposal(number); p != nil {
				all = append(all, exported{number, p.Question, p.Answer, p.At.Std()})
			}
		}

		phrasings = rd.ApprovedPhrasings(own)
		return all
	})
	if err == nil && len(phrasings) > 0 {
		err = writeJSON(z, "faq-phrasings.json", phrasings)
	}
	if err != nil || len(all) == 0 {
		return err
	}
	return writeJSON(z, "faq-proposals.json", all)
}
