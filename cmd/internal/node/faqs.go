// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"fmt"
	"io"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/ctl"
	"refdesk/gateway/importer"
)

// PageArgs are the arguments of "faq list" and "canned list".
type PageArgs struct{ After string } // a slug or a name; "" = from the beginning

// FAQListResult is a page of the FAQs, sorted by slug. More says that others follow.
type FAQListResult struct {
	FAQs []desk.FAQ
	More bool
}

// faqListBytes limits a page: a message of the admin socket holds 1 MiB.
const faqListBytes = 256 << 10

// addFAQ creates an FAQ.
func (n *Node) addFAQ(ctx context.Context, q desk.FAQ) (any, error) {
	return nil, n.doAsAdmin(ctx, &desk.SetFAQ{FAQ: q, New: true})
}

// listFAQs returns a page of the FAQs.
func (n *Node) listFAQs(ctx context.Context, a PageArgs) (FAQListResult, error) {
	found, err := desk.Get(ctx, n.store, adminActor(), func(r desk.Reader) []*desk.FAQ { return r.FAQsAfter(a.After, faqListBytes/(8<<10)+1) })
	page, more := firstPage(found, func(q *desk.FAQ) int { return len(q.Answer) + 8<<10 })
	out := FAQListResult{FAQs: []desk.FAQ{}, More: more}
	for _, q := range page {
		out.FAQs = append(out.FAQs, *q)
	}
	return out, err
}

// firstPage returns as much of a list as fits on a page, and whether there is more.
func firstPage[T any](all []T, size func(T) int) (page []T, more bool) {
	total := 0
	for i, x := range all {
		if total += size(x); total > faqListBytes {
			return all[:i], true
		}
	}
	return all, false
}

// setCanned creates or changes a reply for everybody.
func (n *Node) setCanned(ctx context.Context, canned desk.Canned) (any, error) {
	canned.Owner = ""
	return nil, n.doAsAdmin(ctx, &desk.SetCanned{Canned: canned})
}

// FAQPictureArgs are the arguments of "faq picture".
type FAQPictureArgs struct {
	ID     string
	Offset int64
}

// FAQPictureResult is a part of a picture. More says that others follow.
type FAQPictureResult struct {
	Data []byte
	More bool
}

// faqPicture returns a part of a picture that an answer shows, nothing if it is gone.
func (n *Node) faqPicture(ctx context.Context, a FAQPictureArgs) (out FAQPictureResult, err error) {
	f, err := desk.Read(ctx, n.store, adminActor(), func(r desk.Reader) (*desk.File, error) { return r.File(a.ID) })
	if err != nil || f.Gone() {
		return out, desk.IgnoreNotFound(err)
	}
	body, size, err := n.store.Files.Open(ctx, f.Hash)
	if err != nil {
		return out, fmt.Errorf("open a picture: %w", err)
	}
	defer func() { _ = body.Close() }()
	if _, err := body.Seek(a.Offset, io.SeekStart); err != nil {
		return out, fmt.Errorf("read a picture: %w", err)
	}
	out.Data, err = io.ReadAll(io.LimitReader(body, faqListBytes))
	out.More = a.Offset+int64(len(out.Data)) < size
	return out, err
}

// ExportFAQs reads all FAQs of the desk whose node runs in a data directory, with their pictures in the answers.
func ExportFAQs(ctx context.Context, dir string) (all []desk.FAQ, err error) {
	for after, more := "", true; more; {
		var part FAQListResult
		if err := ctl.Call(ctx, dir, "faq list", PageArgs{After: after}, &part); err != nil {
			return nil, err
		}
		all = append(all, part.FAQs...)
		if more = part.More && len(part.FAQs) > 0; more {
			after = part.FAQs[len(part.FAQs)-1].Slug
		}
	}
	for i := range all {
		all[i].Answer, err = importer.EmbedPictures(all[i].Answer, func(id string) ([]byte, error) { return readPicture(ctx, dir, id) })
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
		content, more = append(content, part.Data...), part.More && len(part.Data) > 0
	}
	return content, nil
}

// CannedListResult is a page of the shared replies, sorted by name. More says that others follow.
type CannedListResult struct {
	Replies []*desk.Canned
	More    bool
}

// listCanned returns a page of the shared replies.
func (n *Node) listCanned(ctx context.Context, a PageArgs) (r CannedListResult, err error) {
	all, err := desk.Read(ctx, n.store, adminActor(), func(r desk.Reader) ([]*desk.Canned, error) { return r.Canned("") })
	all = slices.DeleteFunc(slices.Clone(all), func(k *desk.Canned) bool { return k.Name <= a.After })
	r.Replies, r.More = firstPage(all, func(k *desk.Canned) int { return len(k.Text) + len(k.Name) })
	return r, err
}
