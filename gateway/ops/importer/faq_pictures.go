// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/photo"
)

// dataURLRE matches an image embedded in Markdown: (data:image/png;picture=ID;base64,…). Only
// refdesk's own exports include the ID.
var dataURLRE = regexp.MustCompile(`\(data:(image/[a-z]+)` +
	`(?:;` + pictureParameter + `=([A-Za-z0-9_-]{22,64}))?;base64,([A-Za-z0-9+/=]+)\)`)

const pictureParameter = "picture"

// picture is an image extracted from an FAQ answer.
type picture struct {
	id      string
	content []byte
}

// EmbedPictures replaces the image references in an FAQ answer with data URLs, for export. read
// returns an image by ID, or no data if it was deleted.
func EmbedPictures(answer string, read func(id string) ([]byte, error)) (string, error) {
	for _, id := range desk.PictureIDs(answer) {
		content, err := read(id)
		if err != nil {
			return "", err
		}
		if len(content) == 0 {
			continue
		}

		data := fmt.Sprintf("(data:%s;%s=%s;base64,%s)",
			http.DetectContentType(content), pictureParameter, id, base64.StdEncoding.EncodeToString(content))
		answer = strings.ReplaceAll(answer, "("+desk.PictureScheme+id+")", data)
	}
	return answer, nil
}

// extractPictures replaces the data URLs in an FAQ answer with file references, and returns the
// images.
func extractPictures(answer string) (string, []picture) {
	var found []picture
	answer = dataURLRE.ReplaceAllStringFunc(answer, func(whole string) string {
		m := dataURLRE.FindStringSubmatch(whole)
		content, err := base64.StdEncoding.DecodeString(m[3])
		if err != nil || http.DetectContentType(content) != m[1] || len(content) > desk.MaxFile {
			return whole
		}

		p := picture{m[2], content}
		if p.id == "" { // from another system; a content hash keeps the ID stable across imports
			p.id = contentID(content)
		}

		found = append(found, p)
		return "(" + desk.PictureScheme + p.id + ")"
	})

	return answer, found
}

// noteMissingPictures warns if an FAQ refers to an image that neither the file nor the desk has.
func (p *Plan) noteMissingPictures(r desk.Reader, q *desk.FAQ, embedded []picture) {
	for _, id := range desk.PictureIDs(q.Answer) {
		if slices.ContainsFunc(embedded, func(x picture) bool { return x.id == id }) {
			continue
		}
		if f, err := r.File(id); err != nil || f.Gone() {
			p.Warn(0, "a picture in «%.80s» is not on this desk; add it again, or import a file from refdesk faq export", q.Question)
			return
		}
	}
}

func contentID(content []byte) string {
	sum := sha256.Sum256(content)
	return base64.RawURLEncoding.EncodeToString(sum[:])
}

// storePictures stores the images that the desk doesn't have yet.
func (d *Importer) storePictures(ctx context.Context, all []picture) error {
	for _, p := range all {
		f, err := desk.Read(ctx, d.Store, d.Actor, func(r desk.Reader) (*desk.File, error) { return r.File(p.id) })
		if desk.IgnoreNotFound(err) != nil {
			return err
		}
		if err == nil && !f.Gone() {
			continue
		}

		content, err := photo.Strip(bytes.NewReader(p.content))
		if err != nil {
			return fmt.Errorf("read a picture: %w", err)
		}

		hash, size, err := d.Files.Put(ctx, content, desk.MaxFile)
		err = errors.Join(err, content.Close())
		if err != nil {
			return fmt.Errorf("store a picture: %w", err)
		}

		contentType := http.DetectContentType(p.content)
		name := "picture." + strings.TrimPrefix(contentType, "image/")
		add := &desk.AddFile{File: p.id, Hash: hash, Name: name, Type: contentType, Size: uint64(size)}
		if _, err := d.Do(ctx, add); err != nil {
			return err
		}
	}
	return nil
}
