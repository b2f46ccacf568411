// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"net/http"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/ops/redaction"
	"refdesk/gateway/web/staff/session"
)

const redactCommand = "redact"

// matchField is a read-only field whose values are the text before a match, the match, and the text after.
const matchField console.FieldType = "match"

func hiddenField(name, value string) console.Field {
	return console.Field{Var: name, Type: console.Hidden, Values: []string{value}}
}

// previewForm returns the form that shows an answer's matches and confirms them.
func previewForm(a console.Response) console.Form {
	p := redaction.View{RedactionPreview: a.Preview}
	f := console.Form{
		Title:        "Redact text",
		Instructions: strings.TrimSpace(a.Text + " " + p.Summary() + " This can’t be undone."),
		Fields:       []console.Field{hiddenField("text", p.Word), hiddenField(redaction.FieldMatches, strconv.Itoa(p.Total()))},
	}

	list := func(inWord bool) {
		for _, m := range p.Matches {
			if m.InWord == inWord {
				f.Fields = append(f.Fields, console.Field{Type: matchField, Values: []string{m.Before, m.Text, m.After}})
			}
		}
	}

	list(false)
	if p.InWords > 0 {
		f.Fields = append(f.Fields, console.Field{Var: redaction.FieldInWords, Type: console.Boolean, Label: p.InWordsLabel()})
		list(true)
	}
	return f
}

// RemoveMessagePage handles GET /chats/{chat}/remove?line=N, which asks before a message or file is removed.
func (b *Board) RemoveMessagePage(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	number, _ := strconv.ParseUint(r.FormValue("line"), 10, 64)
	messages, err := desk.Read(r.Context(), b.Store, who.Actor, func(rd desk.Reader) ([]*desk.ChatMessage, error) {
		return rd.ChatMessages(n, max(number, 1)-1, 1)
	})
	if err != nil {
		return err
	}
	if len(messages) == 0 || messages[0].Number != number {
		return &desk.Error{Code: desk.NotFound, Field: desk.FieldChatMessage}
	}
	b.RecordRead(r.Context(), who, desk.AuditChat, n)

	f := console.Form{Title: "Remove message", Instructions: "This can’t be undone.", Fields: []console.Field{
		{Type: console.Fixed, Values: []string{messages[0].Text}},
		hiddenField("line", strconv.FormatUint(number, 10)),
		hiddenField("back", cmp.Or(r.FormValue("back"), session.ChatURL(n))),
	}}
	if messages[0].Kind == desk.FileMessage {
		f.Title = "Remove file"
	}
	return b.showCommandForm(w, r, who, n, newFormView(redactCommand, f), nil)
}
