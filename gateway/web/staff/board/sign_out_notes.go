// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// notePrefix precedes the field name of a chat or ticket to form that of its hand-over note. Each has
// its own note, because a shared one would put one patron's details into another's record.
const notePrefix = "note-"

// filesPrefix precedes the field name of a ticket's note to form that of its attachments.
const filesPrefix = "files-"

// noteFileChoices offers the files in the user's draft for a ticket's hand-over note.
func noteFileChoices(r *http.Request, rd desk.Reader, ticket uint64) (choices []form.Choice) {
	d := session.OrNil(rd.Draft(ticket))
	if d == nil {
		return nil
	}

	chosen := r.PostForm[filesPrefix+notePrefix+ticketField(ticket)]
	for _, part := range ticketops.DraftParts(rd, d) {
		for _, f := range part.Files {
			choices = append(choices, form.NewChoice(f.ID, f.Name, slices.Contains(chosen, f.ID)))
		}
	}
	return choices
}

// notePlace returns the chat or ticket of a note's field. ok is false for other fields.
func notePlace(field string) (conversation console.Conversation, ok bool) {
	rest, isNote := strings.CutPrefix(field, notePrefix)
	kind, digits, _ := strings.Cut(rest, "-")
	n, err := strconv.ParseUint(digits, 10, 53)
	ok = isNote && err == nil && n != 0

	if kind == "ticket" {
		return console.Conversation{Ticket: n}, ok
	}
	return consoleConversation(n), ok && kind == "chat"
}

// saveHandoverNotes adds the form's notes, while the user still has access to their chats and
// tickets. It removes saved notes from the form, which may be shown again, and stops at a refused one.
func (b *Board) saveHandoverNotes(r *http.Request, who *session.Identity) (saved bool, refused form.ValidationError, err error) {
	for _, field := range slices.Sorted(maps.Keys(r.PostForm)) {
		conversation, ok := notePlace(field)
		text := form.Text(r.PostFormValue(field))
		files := r.PostForm[filesPrefix+field]
		hasFiles := conversation.Ticket != 0 && len(files) > 0
		if !ok || (strings.TrimSpace(text) == "" && !hasFiles) {
			continue
		}

		a, err := b.RunConsole(r, who, conversation, func(ctx context.Context, in console.Input) (console.Response, error) {
			if in.ID != "" {
				in.ID += "-" + field
				in.Key = who.Key(in.ID)
			}
			if hasFiles {
				return b.saveNoteWithFiles(ctx, in, text, files)
			}
			return b.Console.Submit(ctx, in, "note", map[string][]string{"text": {text}})
		})
		if err != nil {
			return saved, refused, err
		}
		if a.Failed || a.Refused != nil {
			return saved, form.Invalid(a.ForWeb()+" Your shift has not ended.", field), nil
		}

		r.PostForm.Del(field)
		r.PostForm.Del(filesPrefix + field)
		saved = true
	}

	return saved, refused, nil
}

// saveNoteWithFiles is like the console's note command, which takes no files. They also stay in the draft.
func (b *Board) saveNoteWithFiles(ctx context.Context, in console.Input, text string, files []string) (console.Response, error) {
	note := ticketops.Note{Ticket: in.Conversation.Ticket, Text: cmp.Or(strings.TrimSpace(text), "Files from an unsent draft.")}
	_, _, err := b.Console.Tickets().For(in.Actor, noteRequest{b, in}).Note(ctx, note, files...)
	refused, ok := errors.AsType[*desk.Error](err)
	if !ok || desk.IsOutcomeUnknown(err) {
		return console.Response{}, err
	}

	reason := wording.RefusalSentence(refused)
	switch refused.Field {
	case desk.FieldAttached, desk.FieldReplyFiles:
		reason = "The files are too many or too large for one note. Untick some of them."
	case desk.FieldFile:
		reason = "One of its files is no longer available."
	}
	return console.Response{Failed: true, Text: "Note not saved. " + reason}, nil
}

// noteRequest implements ticketops.Request for one hand-over note.
type noteRequest struct {
	board *Board
	in    console.Input
}

// Commit commits the note, which is the request's only command.
func (n noteRequest) Commit(ctx context.Context, _ string, c desk.Command) (desk.Result, error) {
	return n.board.Do(ctx, n.in.Actor, n.in.Key, c)
}
