// SPDX-License-Identifier: Apache-2.0

package ticketops

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
)

// Forward is the first message of a forward, with what it includes.
type Forward desk.ForwardTicket

// Forward starts a side conversation with a team outside the desk. The result's Ticket is its number.
func (o Ops) Forward(ctx context.Context, x Forward) (desk.Result, error) {
	if err := o.checkAddresses(ctx, x.To...); err != nil {
		return desk.Result{}, err
	}

	_, err := o.Get(ctx, x.Ticket, func(rd desk.Reader, t *desk.Ticket) error {
		x.Subject = cmp.Or(x.Subject, ForwardSubject(rd, t))

		// The offset must not depend on the clock, or a retry would be a different command.
		_, seconds := t.Opened.Std().In(rota.ZoneFor(rd, t.Department)).Zone()
		x.UTCOffset = time.Duration(seconds) * time.Second
		return checkFileSizes(rd, t, x)
	})
	if err != nil {
		return desk.Result{}, err
	}
	return o.Commit(ctx, "", (*desk.ForwardTicket)(&x))
}

// FileTooLargeError names a file that no forward has room for.
type FileTooLargeError struct{ Name string }

// Error omits the name, because errors are logged.
func (*FileTooLargeError) Error() string { return "a file is too large to forward" }

// Unwrap returns a refusal, for entry points that have no more specific message.
func (*FileTooLargeError) Unwrap() error {
	return &desk.Error{Code: desk.Busy, Field: desk.FieldAttached}
}

// checkFileSizes returns a FileTooLargeError for the first such file that x includes or attaches.
func checkFileSizes(rd desk.Reader, t *desk.Ticket, x Forward) error {
	for _, item := range rd.ForwardItems(t) {
		if item.File.Size > desk.MaxAttachedBytes && slices.Contains(x.Include, item.ID) {
			return &FileTooLargeError{item.File.Name}
		}
	}

	for _, id := range x.Files {
		if f, err := rd.Upload(id); err == nil && f.Size > desk.MaxAttachedBytes {
			return &FileTooLargeError{f.Name}
		}
	}
	return nil
}

// AbandonForward stops waiting for the answer to a forward.
func (o Ops) AbandonForward(ctx context.Context, forward uint64) (desk.Result, error) {
	return o.Commit(ctx, "", &desk.AbandonForward{Ticket: forward})
}

// ForwardSubject returns the default subject. That of a confidential ticket is withheld, because it
// usually is the beginning of the question. So is one that may repeat redacted text.
func ForwardSubject(rd desk.Reader, t *desk.Ticket) string {
	if rd.Confidential(t) || rd.SubjectMayRepeat(t) {
		return fmt.Sprintf("Ticket %d", t.Number)
	}
	return desk.ForwardSubject(t)
}
