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
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/photo"
)

// embedded is a picture within the Markdown of an answer: (data:image/png;picture=ID;base64,…). An export adds the ID.
var embedded = regexp.MustCompile(`\(data:(image/[a-z]+)(?:;` + pictureParameter + `=([A-Za-z0-9_-]{22,64}))?;base64,([A-Za-z0-9+/=]+)\)`)

const pictureParameter = "picture"

// picture is one that an answer shows.
type picture struct {
	id      string
	content []byte
}

// EmbedPictures puts the pictures that the desk keeps for an answer into its text, so that a file carries them. read returns one by its id, or
// nothing if it is gone.
func EmbedPictures(answer string, read func(id string) ([]byte, error)) (string, error) {
	for _, id := range desk.Pictures(answer) {
		content, err := read(id)
		if err != nil {
			return "", err
		}
		if len(content) == 0 {
			continue
		}
		data := fmt.Sprintf("(data:%s;%s=%s;base64,%s)", http.DetectContentType(content), pictureParameter, id, base64.StdEncoding.EncodeToString(content))
		answer = strings.ReplaceAll(answer, "("+desk.PictureScheme+id+")", data)
	}
	return answer, nil
}

// takePictures replaces the pictures in an answer's text by references to files of the desk, and returns them.
func takePictures(answer string) (string, []picture) {
	var found []picture
	answer = embedded.ReplaceAllStringFunc(answer, func(whole string) string {
		m := embedded.FindStringSubmatch(whole)
		content, err := base64.StdEncoding.DecodeString(m[3])
		if err != nil || http.DetectContentType(content) != m[1] || len(content) > desk.MaxFile {
			return whole
		}
		p := picture{m[2], content}
		if p.id == "" { // of another system; the same file has the same id when it is imported again
			sum := sha256.Sum256(content)
			p.id = base64.RawURLEncoding.EncodeToString(sum[:])
		}
		found = append(found, p)
		return "(" + desk.PictureScheme + p.id + ")"
	})
	return answer, found
}

// keepPictures gives the desk the pictures of an answer that it doesn't have.
func (d *Desk) keepPictures(ctx context.Context, all []picture) error {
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
		kind := http.DetectContentType(p.content)
		name := "picture." + strings.TrimPrefix(kind, "image/")
		if _, err := d.Do(ctx, &desk.AddFile{File: p.id, Hash: hash, Name: name, Type: kind, Size: uint64(size)}); err != nil {
			return err
		}
	}
	return nil
}
