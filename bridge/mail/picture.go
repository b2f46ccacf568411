// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"net/url"
	"path"
	"slices"
	"strings"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"

	"refdesk/bridge/mail/mimeparse"
	"refdesk/cluster/desk/lazyregexp"
)

// maxIconPixels is the declared width or height up to which a picture counts as an icon or a logo.
const maxIconPixels = 40

// dataPicture matches the start of a picture in a data URL (RFC 2397).
var dataPicture = lazyregexp.New(`(?i)^data:(image/(?:png|jpeg|gif|webp));base64,`)

// pictureID returns the Content-ID that an img element refers to, or "" for a remote picture. A data
// URL has an ID derived from its content.
func pictureID(t html.Token) string {
	src := strings.TrimSpace(attr(t, "src"))
	if dataPicture().MatchString(src) {
		return fmt.Sprintf("data-%.12x", sha256.Sum256([]byte(src)))
	}

	scheme, id, _ := strings.Cut(src, ":")
	if !strings.EqualFold(scheme, "cid") {
		return ""
	}
	if decoded, err := url.PathUnescape(id); err == nil && !strings.ContainsAny(decoded, " []\r\n") { // RFC 2392 §2
		return decoded
	}
	return id
}

// picture writes a placeholder for an inline image. Message.namePictures fills in the file name.
func (r *renderer) picture(t html.Token) {
	id := pictureID(t)
	if id == "" || r.skip > 0 || strings.ContainsAny(id, "[]\r\n") {
		return
	}

	mark := "[cid:" + id + "]"
	r.text(mark)

	isIcon := slices.ContainsFunc([]string{"width", "height"}, func(name string) bool {
		pixels, declared := intAttr(t, name)
		return declared && pixels <= maxIconPixels
	})
	if !isIcon {
		r.references = append(r.references, strings.ToLower(mark))
	}
}

// addDataPictures lists the pictures in data URLs as attachments. They come last, and not from
// attached messages, because stored entries refer to the other attachments by position.
func (m *Message) addDataPictures(to mimeparse.Destination) {
	if !strings.Contains(m.HTML, "data:") {
		return
	}

	seen := map[string]bool{}
	for t := range tokens(m.HTML) {
		src := strings.TrimSpace(attr(t, "src"))
		head := dataPicture().FindStringSubmatch(src)
		if t.DataAtom != atom.Img || head == nil {
			continue
		}

		id := pictureID(t)
		encoded := strings.TrimRight(strings.Join(strings.Fields(src[len(head[0]):]), ""), "=")
		data, err := base64.RawStdEncoding.DecodeString(encoded)
		if err != nil || seen[id] {
			continue
		}
		seen[id] = true

		index := len(m.Attachments)
		if index >= mimeparse.MaxAttachments {
			m.AddProblem(mimeparse.ProblemAttachments)
			return
		}

		kind := strings.ToLower(head[1])
		_, _ = to(0, index).Write(data) // the extraction records its own errors
		m.Attachments = append(m.Attachments, mimeparse.Attachment{
			Name: mimeparse.DefaultFileName(index+1, kind), Type: kind, ContentID: id, Inline: true, Size: int64(len(data)),
		})
	}
}

// Files returns Attachments with the names that the text's placeholders use. Clients call every pasted
// picture "image.png", so pictures with a Content-ID are numbered until their names are unique.
func (m *Message) Files() []mimeparse.Attachment {
	type scopedName struct {
		in   int
		name string
	}
	placeable := func(a mimeparse.Attachment) bool { return a.ContentID != "" && strings.HasPrefix(a.Type, "image/") }

	taken := map[scopedName]bool{}
	for _, a := range m.Attachments {
		if !placeable(a) {
			taken[scopedName{a.In, a.Name}] = true
		}
	}

	files := slices.Clone(m.Attachments)
	for i, a := range m.Attachments {
		ext := path.Ext(a.Name)
		for n := 2; placeable(a) && taken[scopedName{a.In, files[i].Name}]; n++ {
			files[i].Name = fmt.Sprintf("%s-%d%s", strings.TrimSuffix(a.Name, ext), n, ext)
		}
		taken[scopedName{a.In, files[i].Name}] = true
	}
	return files
}

// cidPlaceholder matches inline image placeholders, which Outlook also writes in plain text.
var cidPlaceholder = lazyregexp.New(`\[cid:([^\[\]\s]{1,300})\]`)

// namePictures replaces cid placeholders with the images' file names.
func (m *Message) namePictures(text string) string {
	const maxNamed = 1000

	files := m.Files()
	count := 0
	return cidPlaceholder().ReplaceAllStringFunc(text, func(mark string) string {
		count++
		if count > maxNamed {
			return "[picture]"
		}

		id := mark[len("[cid:") : len(mark)-1]
		for _, a := range files {
			if strings.EqualFold(a.ContentID, id) {
				return "[picture: " + a.Name + "]"
			}
		}
		return "[picture]"
	})
}
