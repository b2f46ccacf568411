// SPDX-License-Identifier: Apache-2.0

package ticketops

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/redaction"
	"refdesk/gateway/wording"
)

// RedactionProblem says why nothing was redacted, in a sentence for staff.
type RedactionProblem string

func (p RedactionProblem) Error() string { return string(p) }

// RedactionItem is a message, attachment, trimmed text or original email that can be redacted.
type RedactionItem struct {
	ID       string
	Entry    *desk.TicketEntry
	File     string // its name, if the item is an attachment
	Original bool
	Trimmed  bool
}

// redactionID is the format of RedactionItem.ID: ticket, entry, file, and whether it is the original.
const redactionID = "%d-%d-%d-%t"

// trimmedPrefix turns the ID of an original into that of its trimmed text.
const trimmedPrefix = "trimmed-"

// selectItem makes x remove the RedactionItem with an ID.
func selectItem(x *desk.RedactTicket, id string) error {
	id, x.Trimmed = strings.CutPrefix(id, trimmedPrefix)
	_, err := fmt.Sscanf(id, redactionID, &x.Ticket, &x.Entry, &x.File, &x.Original)
	return err
}

// EntryItemID returns the ID of the RedactionItem that is a whole entry.
func EntryItemID(e desk.EntryRef) string {
	return fmt.Sprintf(redactionID, e.Ticket, e.Entry, 0, false)
}

// RedactionItems lists what can be redacted of an entry: all of it, each attachment, the trimmed text
// and the original.
func RedactionItems(rd desk.Reader, e *desk.TicketEntry) (items []RedactionItem) {
	id := func(file uint64, original bool) string {
		return fmt.Sprintf(redactionID, e.Ticket, e.N, file, original)
	}

	if e.Redactable() {
		items = append(items, RedactionItem{ID: id(0, false), Entry: e})
	}
	for _, f := range rd.EntryFiles(e) {
		items = append(items, RedactionItem{ID: id(f.N, false), Entry: e, File: f.Name})
	}
	if e.HasTrimmedText() {
		items = append(items, RedactionItem{ID: trimmedPrefix + id(0, true), Entry: e, Trimmed: true})
	}
	if e.Blob != "" && e.Kind != desk.EntrySystem {
		items = append(items, RedactionItem{ID: id(0, true), Entry: e, Original: true})
	}
	return items
}

// RedactionWarning names what else would be lost with the RedactionItem with an ID, in sentences with a
// leading space.
func RedactionWarning(rd desk.Reader, item string) string {
	x := &desk.RedactTicket{}
	if err := selectItem(x, item); err != nil {
		return ""
	}
	return wording.SoleOriginals(rd.SoleOriginalsDeletedBy(x))
}

// Redact permanently removes either a word from a ticket, or the RedactionItem with an ID.
// Validation errors in the input are a RedactionProblem. choice selects the matches of a word.
func (o Ops) Redact(ctx context.Context, ticket uint64, word, item string, choice redaction.Choice) (desk.Result, error) {
	x := &desk.RedactTicket{Ticket: ticket, Word: strings.TrimSpace(word), WholeWords: !choice.InWords, ThisTicket: choice.ThisTicket}
	if (x.Word == "") == (item == "") {
		return desk.Result{}, RedactionProblem("Either enter the text to redact, or choose a message or attachment.")
	}
	if item != "" {
		if err := selectItem(x, item); err != nil {
			return desk.Result{}, RedactionProblem("Choose a message or attachment from the list.")
		}
	}

	result, err := o.Commit(ctx, "", x)
	switch {
	case errors.Is(err, &desk.Error{Code: desk.NotFound, Field: desk.FieldWord}):
		err = RedactionProblem("No message contains that text. If it is inside an attachment or original email, redact that instead.")
	case errors.Is(err, &desk.Error{Code: desk.Invalid, Field: desk.FieldWord}):
		err = RedactionProblem("That text is too long. Enter a few words, or redact the whole message.")
	case errors.Is(err, &desk.Error{Code: desk.NotFound, Field: desk.FieldFile}):
		err = RedactionProblem("That attachment has already been removed.")
	case x.Trimmed && errors.Is(err, &desk.Error{Code: desk.NotFound, Field: desk.FieldEntry}):
		err = RedactionProblem("That trimmed text has already been removed.")
	}
	return result, err
}
