// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/egress"
	"refdesk/gateway/format/markdown"
)

const (
	// CopyTimeout limits how long one import downloads pictures. Repeating it copies the rest.
	CopyTimeout = 5 * time.Minute

	pictureTimeout = 20 * time.Second
)

// NewPictureClient returns a client for Importer.Web. It connects only to public addresses and the given
// private networks, also after a redirect.
func NewPictureClient(allowed func() []netip.Prefix) *http.Client {
	client := egress.NewClient(pictureTimeout, func(a netip.Addr) bool {
		return slices.ContainsFunc(allowed(), func(p netip.Prefix) bool { return p.Contains(a) })
	})
	client.CheckRedirect = nil // image hosts redirect to their CDNs
	return client
}

// copiedFile returns the ID of the file that an import has copied from source, or "".
func copiedFile(q *desk.FAQ, source string) string {
	if i := slices.IndexFunc(q.Copied, func(c desk.CopiedPicture) bool { return c.URL == source }); i >= 0 {
		return q.Copied[i].File
	}
	return ""
}

// reuseCopies makes q use the pictures that an earlier import has copied, and returns the URLs of the
// others.
func reuseCopies(q *desk.FAQ) (remote []string) {
	q.Answer = markdown.ReplaceRemotePictures(q.Answer, func(source string) string {
		id := copiedFile(q, source)
		if id == "" {
			remote = append(remote, source)
		}
		return id
	})
	return remote
}

// pictureFailure is a picture that could not be copied.
type pictureFailure struct {
	url string
	err error
}

// pictureCopier copies the remote pictures of one import. It is safe for concurrent use.
type pictureCopier struct {
	deadline func() time.Time // CopyTimeout after its first call

	mu     sync.Mutex
	failed map[int][]pictureFailure // by the position of the FAQ in the plan
}

func newPictureCopier() *pictureCopier {
	return &pictureCopier{
		deadline: sync.OnceValue(func() time.Time { return time.Now().Add(CopyTimeout) }),
		failed:   map[int][]pictureFailure{},
	}
}

// copy calls copyPictures for the FAQ at a position in the plan, and records the failures.
func (c *pictureCopier) copy(ctx context.Context, d *Importer, position int, q *desk.FAQ) {
	failed := d.copyPictures(ctx, q, c.deadline())

	c.mu.Lock()
	defer c.mu.Unlock()
	c.failed[position] = failed
}

// failures returns the pictures that were not copied, in the order of the plan.
func (c *pictureCopier) failures() (all []pictureFailure) {
	c.mu.Lock()
	defer c.mu.Unlock()

	for _, position := range slices.Sorted(maps.Keys(c.failed)) {
		all = append(all, c.failed[position]...)
	}
	return all
}

// copyPictures stores the remote pictures of q and makes it use them. Those that fail stay links.
func (d *Importer) copyPictures(ctx context.Context, q *desk.FAQ, deadline time.Time) (failed []pictureFailure) {
	for _, source := range slices.Compact(slices.Sorted(slices.Values(reuseCopies(q)))) {
		p, err := d.download(ctx, source, deadline)
		if err == nil {
			err = d.storePictures(ctx, []picture{p})
		}
		if err != nil {
			failed = append(failed, pictureFailure{source, err})
			continue
		}
		q.Copied = append(q.Copied, desk.CopiedPicture{URL: source, File: p.id})
	}

	reuseCopies(q)
	return failed
}

func (d *Importer) download(ctx context.Context, source string, deadline time.Time) (picture, error) {
	if time.Now().After(deadline) {
		return picture{}, errors.New("the import ran out of time; import the file again to copy the rest")
	}

	request, err := http.NewRequestWithContext(ctx, http.MethodGet, source, nil)
	if err != nil {
		return picture{}, err
	}

	response, err := d.Web.Do(request)
	if errors.Is(err, egress.ErrNotPublic) {
		return picture{}, fmt.Errorf("%w; an admin can allow its network with alarm.networks", egress.ErrNotPublic)
	}
	if e, ok := errors.AsType[*url.Error](err); ok {
		err = e.Err // the report already names the URL
	}
	if err != nil {
		return picture{}, err
	}
	defer func() { _ = response.Body.Close() }()

	if response.StatusCode != http.StatusOK {
		return picture{}, fmt.Errorf("the server answered with status %d", response.StatusCode)
	}

	content, err := io.ReadAll(io.LimitReader(response.Body, desk.MaxFile+1))
	switch {
	case err != nil:
		return picture{}, err
	case len(content) > desk.MaxFile:
		return picture{}, fmt.Errorf("it is larger than %d MB", desk.MaxFile>>20)
	case !strings.HasPrefix(http.DetectContentType(content), "image/"):
		return picture{}, errors.New("it is not a PNG, JPEG, GIF or WebP image")
	}
	return picture{contentID(content), content}, nil
}

// reportPictures leaves only the failed pictures in the plan's list, and says why they failed.
func (p *Plan) reportPictures(failed []pictureFailure) {
	p.Pictures = nil
	for _, f := range failed {
		if !slices.Contains(p.Pictures, f.url) {
			p.Pictures = append(p.Pictures, f.url)
			p.Warn(0, "the picture %.300s was not copied: %s", f.url, f.err)
		}
	}
}
