// SPDX-License-Identifier: Apache-2.0

package adminapi

import (
	"context"
	"fmt"
	"io"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/safelink"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/replica"
	"refdesk/gateway/ops/export"
	"refdesk/gateway/ops/faqops"
	"refdesk/gateway/ops/importer"
)

// PageArgs are the arguments of the "faq list" and "canned list" commands.
type PageArgs struct{ After string } // slug or name to continue after; empty for the first page

// FAQListResult is a page of FAQs, sorted by slug. More is set unless it is the last page.
type FAQListResult struct {
	FAQs []desk.FAQ
	More bool
	URL  string // base URL of the patron pages
}

// maxPageBytes keeps a page well below the admin socket's 1 MiB response limit.
const maxPageBytes = 256 << 10

// addFAQ creates an FAQ.
func (s *Server) addFAQ(ctx context.Context, q desk.FAQ) (any, error) {
	return nil, faqops.Ops{Commit: s.manager().Submit}.Create(ctx, q, 0)
}

// listFAQs returns a page of the FAQs.
func (s *Server) listFAQs(ctx context.Context, a PageArgs) (FAQListResult, error) {
	found, err := desk.Get(ctx, s.Store, replica.Admin(), func(r desk.Reader) []*desk.FAQ {
		return r.FAQsAfter(a.After, maxPageBytes/(8<<10)+1)
	})
	page, more := firstPage(found, func(q *desk.FAQ) int { return len(q.Answer) + 8<<10 })
	out := FAQListResult{FAQs: []desk.FAQ{}, More: more, URL: s.Web.PatronURL(s.Config.HTTP.PublicURL)}
	for _, q := range page {
		out.FAQs = append(out.FAQs, *q)
	}
	return out, err
}

// firstPage returns as much of a list as fits on a page, and whether there is more.
func firstPage[T any](all []T, size func(T) int) (page []T, more bool) {
	total := 0
	for i, x := range all {
		total += size(x)
		if total > maxPageBytes {
			return all[:i], true
		}
	}
	return all, false
}

// setSavedReply creates or updates a shared saved reply.
func (s *Server) setSavedReply(ctx context.Context, savedReply desk.SavedReply) (any, error) {
	savedReply.Owner = ""
	savedReply.Text = safelink.Unwrap(savedReply.Text)
	return nil, s.Store.DoAsAdmin(ctx, &desk.SetSavedReply{SavedReply: savedReply})
}

// FAQPictureArgs are the arguments of "faq picture".
type FAQPictureArgs struct {
	ID     string
	Offset int64
}

// FAQPictureResult is a chunk of an image. More is set unless it is the last chunk.
type FAQPictureResult struct {
	Data []byte
	More bool
}

// faqPicture returns a chunk of an FAQ's image, or an empty result if the image was deleted.
func (s *Server) faqPicture(ctx context.Context, a FAQPictureArgs) (out FAQPictureResult, err error) {
	f, err := desk.Read(ctx, s.Store, replica.Admin(), func(r desk.Reader) (*desk.File, error) { return r.File(a.ID) })
	if err != nil || f.Gone() {
		return out, desk.IgnoreNotFound(err)
	}

	body, size, err := s.Store.Files.Open(ctx, f.Hash)
	if err != nil {
		return out, fmt.Errorf("open a picture: %w", err)
	}
	defer func() { _ = body.Close() }()

	if _, err := body.Seek(a.Offset, io.SeekStart); err != nil {
		return out, fmt.Errorf("read a picture: %w", err)
	}

	out.Data, err = io.ReadAll(io.LimitReader(body, maxPageBytes))
	out.More = a.Offset+int64(len(out.Data)) < size
	return out, err
}

// fetchFAQs fetches all FAQs and the URL of the patron pages from the node running in dir.
func fetchFAQs(ctx context.Context, dir string) (all []desk.FAQ, baseURL string, err error) {
	for after, more := "", true; more; {
		var part FAQListResult
		if err := ctl.Call(ctx, dir, "faq list", PageArgs{After: after}, &part); err != nil {
			return nil, "", err
		}

		baseURL = part.URL
		all = append(all, part.FAQs...)
		more = part.More && len(part.FAQs) > 0
		if more {
			after = part.FAQs[len(part.FAQs)-1].Slug
		}
	}
	return all, baseURL, nil
}

// WriteFAQRedirects writes the CSV that maps the old URLs of imported FAQs to their pages.
func WriteFAQRedirects(ctx context.Context, dir string, w io.Writer) error {
	all, baseURL, err := fetchFAQs(ctx, dir)
	if err != nil {
		return err
	}
	return export.WriteFAQRedirects(w, all, baseURL)
}

// ExportFAQs fetches all FAQs from the node running in dir, with images embedded in the answers.
func ExportFAQs(ctx context.Context, dir string) (all []desk.FAQ, err error) {
	all, _, err = fetchFAQs(ctx, dir)
	if err != nil {
		return nil, err
	}

	for i := range all {
		all[i].Answer, err = importer.EmbedPictures(all[i].Answer, func(id string) ([]byte, error) {
			return readPicture(ctx, dir, id)
		})
		if err != nil {
			return nil, err
		}
	}
	return all, nil
}

func readPicture(ctx context.Context, dir, id string) (content []byte, err error) {
	for more := true; more; {
		var part FAQPictureResult
		if err := ctl.Call(ctx, dir, "faq picture", FAQPictureArgs{ID: id, Offset: int64(len(content))}, &part); err != nil {
			return nil, err
		}
		content = append(content, part.Data...)
		more = part.More && len(part.Data) > 0
	}
	return content, nil
}

// SavedReplyListResult is a page of shared saved replies, sorted by name. More is set unless it is the
// last page.
type SavedReplyListResult struct {
	Replies []*desk.SavedReply
	More    bool
}

// listSavedReplies returns a page of the shared replies.
func (s *Server) listSavedReplies(ctx context.Context, a PageArgs) (r SavedReplyListResult, err error) {
	all, err := desk.Read(ctx, s.Store, replica.Admin(), func(r desk.Reader) ([]*desk.SavedReply, error) {
		return r.SavedReplies("")
	})
	all = slices.DeleteFunc(slices.Clone(all), func(k *desk.SavedReply) bool { return k.Name <= a.After })
	r.Replies, r.More = firstPage(all, func(k *desk.SavedReply) int { return len(k.Text) + len(k.Name) })
	return r, err
}
