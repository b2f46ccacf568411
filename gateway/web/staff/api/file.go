// SPDX-License-Identifier: Apache-2.0

package api

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"io"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/photo"
	"refdesk/gateway/web"
	"refdesk/gateway/web/files"
	"refdesk/gateway/web/internal/input"
)

const (
	maxFiles    = 10
	maxFileName = 255 // characters
)

// ticketBody has room for desk.MaxFile bytes in base64, with line breaks.
var ticketBody = web.BodyLimit{
	Max:      15 << 20,
	Upload:   true,
	TooLarge: "The body can be up to 15 MB, with up to 10 MB of files.",
}

type fileRequest struct {
	Name    string `json:"name"`
	Content string `json:"content"` // base64
}

// decodeFiles validates attachments. As with other uploads, their types are detected, and photos
// lose their location.
func decodeFiles(sent []fileRequest) (out []desk.UploadedFile, err error) {
	if len(sent) > maxFiles {
		return nil, web.Invalid("files", fmt.Sprintf("Send at most %d files.", maxFiles))
	}

	total := 0
	for i, f := range sent {
		field := fmt.Sprintf("files.%d.", i)
		if input.IsBlank(f.Name) {
			return nil, web.Invalid(field+"name", "A file name is required.")
		}
		if err := checkLength(field+"name", f.Name, maxFileName); err != nil {
			return nil, err
		}

		data, err := base64.RawStdEncoding.DecodeString(strings.TrimRight(f.Content, "=\r\n"))
		if err != nil || len(data) == 0 {
			return nil, web.Invalid(field+"content", "Send the file in base64. It must not be empty.")
		}

		total += len(data)
		if total > desk.MaxFile {
			p := web.TooLarge("The files can be up to 10 MB in total.")
			p.Field = "files"
			return nil, p
		}

		if data, err = stripLocation(data); err != nil {
			return nil, web.Invalid(field+"content", "The image is damaged, so its location data cannot be removed.")
		}
		name := desk.FileName(f.Name)
		out = append(out, desk.UploadedFile{Name: name, Type: files.TypeOf(data, name), Data: data})
	}
	return out, nil
}

func stripLocation(data []byte) ([]byte, error) {
	stripped, err := photo.Strip(bytes.NewReader(data))
	if err != nil {
		return nil, err
	}
	defer func() { _ = stripped.Close() }()
	return io.ReadAll(stripped)
}

// attach stores uploads and references them in q.
func (c *call) attach(q *desk.AskQuestion, uploads []desk.UploadedFile) error {
	if len(uploads) == 0 {
		return nil
	}
	if c.Files == nil {
		return web.Unavailable(time.Minute, "This node cannot store files.")
	}

	kilobytes := 0
	for _, f := range uploads {
		kilobytes += len(f.Data)>>10 + 1
	}
	if ok, wait := c.storage.TakeMany(c.key.Hash, 1, kilobytes); !ok {
		return web.Throttled(wait, "An API key can upload 500 MB an hour.")
	}

	if err := c.Files.StoreUploads(c.r.Context(), q, uploads); err != nil {
		return err
	}
	if len(q.Files) != len(uploads) {
		return refusals[desk.FieldFile]
	}
	return nil
}
