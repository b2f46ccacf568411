// SPDX-License-Identifier: Apache-2.0

package adminops

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// Erasure identifies what to erase: a chat, a ticket, or a person.
type Erasure struct {
	Chat, Ticket uint64
	Person       desk.Person
}

const tooShortToErase = "That is too short and would match too much text. Enter at least four letters or digits, or two Chinese, Japanese or Korean characters."

var erasureMessages = errorMessages{
	"email":  "Enter a valid email address, such as ana@library.example.",
	"name":   tooShortToErase,
	"card":   tooShortToErase,
	"phone":  "Enter the whole phone number with its country code, such as +1 202 555 0143.",
	"chat":   "There is no chat with that number.",
	"ticket": "There is no ticket with that number.",
}

func (e Erasure) command() (*desk.Erase, error) {
	p := desk.PersonByContact(wording.OneLine(e.Person.Email)) // forms have one field for both kinds of address
	p.Phone = cmp.Or(e.Person.Phone, p.Phone)
	p.Name = wording.OneLine(e.Person.Name)
	p.Card = wording.OneLine(e.Person.Card)
	if p.Phone != "" && p.Phone[0] != '+' { // it would match mentions, but miss their tickets
		return nil, invalid("email", erasureMessages["phone"])
	}

	hasNumber := e.Chat != 0 || e.Ticket != 0
	hasPerson := p != (desk.Person{})
	switch {
	case !hasNumber && !hasPerson:
		return nil, invalid("email", "Enter an email address, a name, or a chat or ticket number.")
	case hasNumber && hasPerson:
		return nil, invalid("number", "Enter either a person or a number. To erase both, do one at a time.")
	}
	return &desk.Erase{Chat: e.Chat, Ticket: e.Ticket, Person: p}, nil
}

// Validate checks that e selects either a number or a person. It reads no records.
func (e Erasure) Validate() error {
	_, err := e.command()
	return err
}

// erasureCommand returns the command for e, with the other people's names that it must keep.
func (m Manager) erasureCommand(ctx context.Context, e Erasure) (*desk.Erase, error) {
	x, err := e.command()
	if err == nil && x.Person.Name != "" {
		x.Person.Except, err = read(ctx, m, desk.Reader.NamesContaining, x.Person)
	}
	return x, err
}

func explainErasure(err error) error {
	if errors.Is(err, &desk.Error{Code: desk.Conflict, Field: desk.FieldMerge}) {
		return &ValidationError{Code: desk.Conflict, Field: "number", Text: unmergeAdvice(err)}
	}
	if e, ok := errors.AsType[*desk.Error](err); ok && e.Code == desk.Conflict && e.Field == desk.FieldStaff {
		return &ValidationError{
			Code:  e.Code,
			Field: "email",
			Text: "That email address belongs to " + e.Staff +
				", who is a staff member. Erase their chats and tickets by number, or disable the account first.",
		}
	}
	return erasureMessages.explain(err)
}

// unmergeAdvice explains the refusal of a number that is merged with other patrons' tickets.
func unmergeAdvice(err error) string {
	e, ok := errors.AsType[*desk.OtherPatronsError](err)
	switch {
	case !ok:
		return "It has just been merged with a ticket that may be another patron's. Try again to see which."
	case len(e.Unmerge) == 0:
		return "That ticket has already been erased. It was merged with " + listTickets(e.Others) + ", which may be another patron's."
	}
	return "It is merged with " + listTickets(e.Others) + ", which may be another patron's. Unmerge " + listTickets(e.Unmerge) +
		" first, or erase the patron by their email address or phone number."
}

// listTickets returns a text such as "ticket 2 and ticket 5".
func listTickets(numbers []uint64) string {
	var names []string
	for _, n := range numbers {
		names = append(names, fmt.Sprintf("ticket %d", n))
	}
	return wording.List(names)
}

// ErasurePreview describes what an erasure would delete.
type ErasurePreview struct {
	Tally   desk.ErasureTally
	InLog   bool // there are no records, but the Raft log has the person
	Uploads int  // see desk.Reader.CountErasedUploads

	Warning string // names the tickets and original emails that would be erased although they may be another patron's

	Mentions *desk.ErasureMentions // nil if there are none
}

// Empty reports whether there is nothing to erase.
func (p ErasurePreview) Empty() bool { return p.Tally.Records() == 0 && !p.InLog && p.Uploads == 0 }

// UnshownMentions describes the matches that Mentions only counts. It returns "" if there are none.
func (p ErasurePreview) UnshownMentions() (text string) {
	m := cmp.Or(p.Mentions, &desk.ErasureMentions{})
	if m.More > 0 {
		text = fmt.Sprintf("Only the first %d of %d matches are shown. ", len(m.Shown), len(m.Shown)+m.More)
	}
	if m.Hidden > 0 {
		text += fmt.Sprintf("Matches in drafts, staff messages and other records that can't be shown: %d.", m.Hidden)
	}
	return strings.TrimSpace(text)
}

// ReviewErasure counts the records and the uploaded import files that an erasure would delete, and
// lists what an admin should review. If there are no records, it asks logContains whether the person
// is in the Raft log, which also holds refused commands and overwritten values.
func (m Manager) ReviewErasure(
	ctx context.Context, e Erasure, logContains func(context.Context, ...string) (bool, error),
) (p ErasurePreview, kept []ErasureKeptItem, err error) {
	x, err := m.erasureCommand(ctx, e)
	if err != nil {
		return p, nil, err
	}

	plan, err := read(ctx, m, desk.Reader.PlanErasure, x)
	if err == nil && plan.Tally.Records() == 0 && logContains != nil {
		p.InLog, err = logContains(ctx, x.Person.SearchTerms()...)
	}
	if err != nil {
		return p, nil, explainErasure(err)
	}

	if len(plan.Mentions.Shown)+plan.Mentions.Hidden > 0 {
		p.Mentions = &plan.Mentions
	}
	p.Tally = plan.Tally
	p.Warning = strings.TrimSpace(inheritedWarning(plan.Inherited) + wording.SoleOriginalsAtRisk(plan.SoleOriginals))
	p.Uploads, err = read(ctx, m, desk.Reader.CountErasedUploads, x)
	return p, keptItems(plan.Review), err
}

func inheritedWarning(tickets []uint64) string {
	if len(tickets) == 0 {
		return ""
	}

	var names []string
	for _, n := range tickets {
		names = append(names, fmt.Sprintf("ticket %d", n))
	}
	return "This also erases what began under another email address, and may be another patron's. Review it first: " +
		strings.Join(names, ", ") + "."
}

// DescribeErasedUploads describes n uploaded import files for a confirmation. It returns "" for none.
func DescribeErasedUploads(n int) string {
	if n == 0 {
		return ""
	}
	return wording.Count(n, "file") + " uploaded for an import preview, which may mention the person"
}

// Erase starts an erasure and returns its number.
func (m Manager) Erase(ctx context.Context, e Erasure) (uint64, error) {
	x, err := m.erasureCommand(ctx, e)
	if err != nil {
		return 0, err
	}

	if x, err = read(ctx, m, desk.Reader.ListKept, x); err != nil {
		return 0, explainErasure(err)
	}

	// Don't use the form's idempotency key: its record would retain a hash of the email address.
	result, err := m.withoutKey().Do(ctx, x)
	if err != nil {
		return 0, explainErasure(err)
	}
	return strconv.ParseUint(result.Value, 10, 64)
}
