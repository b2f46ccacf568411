// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"iter"
	"net/http"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/locale"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/web/ui"
	"refdesk/gateway/wording"
)

// transcript handles GET /chats/{chat}/transcript: the chat as plain text, in the patron's language
// and the department's time zone.
func (s *Service) transcript(w http.ResponseWriter, r *http.Request, p patron) error {
	if err := readBody(r, &struct{}{}); err != nil {
		return err
	}

	text, err := s.openTranscript(r.Context(), p)
	if err != nil {
		return err
	}

	w.Header().Set("Content-Disposition", fmt.Sprintf(`attachment; filename="chat-%d.txt"`, p.chat))
	out := &chunkedResponse{w: w, contentType: "text/plain; charset=utf-8"}
	for piece := range text.pieces {
		if _, err := io.WriteString(out, piece.Text); err != nil {
			return out.finish(err)
		}
	}
	return out.finish(text.err)
}

// transcriptText is a transcript that is read from the store as it is consumed, once.
type transcriptText struct {
	heading string
	lines   iter.Seq2[[]ui.TranscriptPiece, error]
	err     error // why pieces ended early
}

func (t *transcriptText) pieces(yield func(ui.TranscriptPiece) bool) {
	if !yield(ui.TranscriptPiece{Text: t.heading}) {
		return
	}
	for line, err := range t.lines {
		t.err = err
		if err != nil {
			return
		}

		for _, piece := range line {
			if !yield(piece) {
				return
			}
		}
	}
}

// openTranscript returns the transcript of the patron's chat up to its current last message.
func (s *Service) openTranscript(ctx context.Context, p patron) (*transcriptText, error) {
	chat, err := s.readChat(ctx, p.actor(), p.chat)
	if err != nil {
		return nil, err
	}
	department, err := desk.Read(ctx, s.store, p.actor(), func(rd desk.Reader) (*desk.Department, error) {
		return rd.Department(chat.Department)
	})
	if err != nil {
		return nil, err
	}

	zone := rota.Zone(department)
	tag := s.server.Pages().Locale(chat.Locale)
	language := s.server.Pages().Language(tag)
	opened := chat.Opened.Std().In(zone)
	day := language.Date(tag, opened)
	heading := fmt.Sprintf("%s – %s, %s %s\n\n",
		language.Pages.Isolate(department.PatronName()), day, language.Time(tag, opened), opened.Format("MST"))

	lines := readMessages(ctx, s.store, p, chat.MessageCount, func(rd desk.Reader, m *desk.ChatMessage) ([]ui.TranscriptPiece, error) {
		at := m.At.Std().In(zone)
		author, text := transcriptLine(rd, language.Pages, m)
		prefix := fmt.Sprintf("[%s] %s", language.Time(tag, at), author)
		if date := language.Date(tag, at); date != day {
			day = date
			prefix = "\n" + day + "\n" + prefix
		}

		url, err := s.offeredFile(rd, m)
		if url == "" {
			return []ui.TranscriptPiece{{Text: prefix + text + "\n"}}, err
		}
		return []ui.TranscriptPiece{{Text: prefix}, {Text: text, URL: url}, {Text: "\n"}}, nil
	})
	return &transcriptText{heading: heading, lines: lines}, nil
}

// offeredFile returns the URL of the file that staff sent in a message, or "". The patron's own uploads
// are not offered, because a transcript link goes to an unverified address.
func (s *Service) offeredFile(rd desk.Reader, m *desk.ChatMessage) (string, error) {
	if m.Kind != desk.FileMessage || m.From != desk.FromStaff || m.Removed() {
		return "", nil
	}

	f, err := rd.ChatMessageFile(m.Chat, m.Number)
	if err != nil || f.Gone() {
		return "", desk.IgnoreNotFound(err)
	}
	return s.cfg.Files.URL(f), nil
}

// transcriptLine formats the author and text of a message.
func transcriptLine(rd desk.Reader, texts locale.Texts, m *desk.ChatMessage) (author, text string) {
	text = m.Text
	switch m.From {
	case desk.FromPatron:
		author = texts["you"]
	case desk.FromStaff:
		author = cmp.Or(rd.PublicName(m.By), texts["staff"])
		if action := wording.Action(text, texts.Isolate(author)); action != text && m.Kind == desk.TextMessage {
			author = ""
			text = action
		}
	}
	if author != "" {
		author = texts.Isolate(author) + ": "
	}

	if m.Removed() {
		text = texts["removed"]
	} else if m.Kind == desk.FileMessage {
		text = texts.Fill("file.named", "name", text)
	}

	// Continuation lines are indented, so that none can pass for another message.
	return author, strings.ReplaceAll(text, "\n", "\n        ")
}
