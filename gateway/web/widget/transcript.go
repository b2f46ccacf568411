// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"cmp"
	"fmt"
	"net/http"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/wording"
)

// transcript handles GET /chats/{chat}/transcript: the chat as plain text, in the patron's language and the department's time
// zone.
func (s *Service) transcript(w http.ResponseWriter, r *http.Request, p patron) error {
	if err := readBody(r, &struct{}{}); err != nil {
		return err
	}
	text, err := desk.Read(r.Context(), s.store, p.actor(), func(rd desk.Reader) (string, error) { return s.transcriptText(rd, p.chat) })
	if err != nil {
		return err
	}
	w.Header().Set("Content-Disposition", fmt.Sprintf(`attachment; filename="chat-%d.txt"`, p.chat))
	w.Header().Set("Cache-Control", "no-store")
	send(w, http.StatusOK, "text/plain; charset=utf-8", []byte(text))
	return nil
}

func (s *Service) transcriptText(rd desk.Reader, number uint64) (string, error) {
	chat, err := rd.Chat(number)
	if err != nil {
		return "", err
	}
	department, err := rd.Department(chat.Department)
	if err != nil {
		return "", err
	}
	lines, err := rd.Lines(number, 0, 0)
	if err != nil {
		return "", err
	}
	zone := rota.Zone(department)
	tag := s.server.Pages().Locale(chat.Locale)
	language := s.server.Pages().Language(tag)
	say := language.Pages
	var out strings.Builder
	opened := chat.Opened.Std().In(zone)
	fmt.Fprintf(&out, "%s – %s, %s %s\n\n", say.Isolate(department.PatronName()), language.Date(tag, opened), language.Time(tag, opened), opened.Format("MST"))
	day := language.Date(tag, opened)
	for _, l := range lines {
		if next := language.Date(tag, l.At.Std().In(zone)); next != day {
			day = next
			fmt.Fprintf(&out, "\n%s\n", day)
		}
		by, text := "", l.Text
		switch l.From {
		case desk.FromPatron:
			by = say["you"]
		case desk.FromStaff:
			by = cmp.Or(rd.PublicName(l.By), say["staff"])
			if action := wording.Action(text, say.Isolate(by)); action != text && l.Kind == desk.TextLine {
				by, text = "", action
			}
		}
		if by != "" {
			by = say.Isolate(by) + ": "
		}
		if l.Removed() {
			text = say["removed"]
		} else if l.Kind == desk.FileLine {
			text = say.Fill("file.named", "name", text)
		}
		// The further lines of a text are indented, so that none can be taken for another message.
		fmt.Fprintf(&out, "[%s] %s%s\n", language.Time(tag, l.At.Std().In(zone)), by, strings.ReplaceAll(text, "\n", "\n        "))
	}
	return out.String(), nil
}
