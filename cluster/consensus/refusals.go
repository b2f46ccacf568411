// SPDX-License-Identifier: Apache-2.0

package consensus

import (
	"context"
	"errors"

	"refdesk/cluster/desk"
)

// diskFull returns the error for a command rejected because the disk is full.
func diskFull() *desk.Error { return &desk.Error{Code: desk.NoQuorum, Field: desk.FieldDisk} }

// olderNodes returns the error for a command that some node's release does not support. It is not
// stored under the idempotency key.
func olderNodes() *desk.Error { return new(*desk.ErrUpgradeRequired) }

// NoQuorum returns the error for a command that was not committed in time.
func NoQuorum() error { return &desk.Error{Code: desk.NoQuorum} }

// Stopping returns the error for a request to a node that is shutting down.
func Stopping() error { return &desk.Error{Code: desk.Stopping} }

// ContextError returns ctx.Err(), mapping an exceeded deadline to NoQuorum.
func ContextError(ctx context.Context) error {
	err := ctx.Err()
	if errors.Is(err, context.DeadlineExceeded) {
		return NoQuorum()
	}
	return err
}

// HasCode reports whether err is a *desk.Error with the given code.
func HasCode(err error, code desk.ErrorCode) bool {
	e, ok := errors.AsType[*desk.Error](err)
	return ok && e.Code == code
}
