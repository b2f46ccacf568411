// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"refdesk/gateway/console"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// notePrefix precedes the field name of a chat or ticket to form that of its hand-over note. Each has
// its own note, because a shared one would put one patron's details into another's record.
const notePrefix = "note-"

// notePlace returns the chat or ticket of a note's field. ok is false for other fields.
func notePlace(field string) (place console.Place, ok bool) {
	rest, isNote := strings.CutPrefix(field, notePrefix)
	kind, digits, _ := strings.Cut(rest, "-")
	n, err := strconv.ParseUint(digits, 10, 53)
	ok = isNote && err == nil && n != 0

	if kind == "ticket" {
		return console.Place{Ticket: n}, ok
	}
	return consolePlace(n), ok && kind == "chat"
}

// saveHandoverNotes adds the form's notes, while the user still has access to their chats and
// tickets. It removes saved notes from the form, which may be shown again, and stops at a refused one.
func (b *Board) saveHandoverNotes(r *http.Request, who *session.Identity) (saved bool, refused form.Mistake, err error) {
	for _, field := range slices.Sorted(maps.Keys(r.PostForm)) {
		place, ok := notePlace(field)
		text := form.Text(r.PostFormValue(field))
		if !ok || strings.TrimSpace(text) == "" {
			continue
		}

		a, err := b.Ask(r, who, place, func(ctx context.Context, in console.Input) (console.Answer, error) {
			if in.ID != "" {
				in.ID += "-" + field
				in.Key = who.Key(in.ID)
			}
			return b.Console.Submit(ctx, in, "note", map[string][]string{"text": {text}})
		})
		if err != nil {
			return saved, refused, err
		}
		if a.Failed || a.Refused != nil {
			return saved, form.Wrong(a.OnPage()+" Your shift has not ended.", field), nil
		}

		r.PostForm.Del(field)
		saved = true
	}

	return saved, refused, nil
}
