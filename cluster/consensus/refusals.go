// SPDX-License-Identifier: Apache-2.0

package consensus

import (
	"errors"

	"refdesk/cluster/desk"
)

// diskFull returns the refusal of a command because the disk is full.
func diskFull() *desk.Error { return &desk.Error{Code: desk.NoQuorum, Field: "disk"} }

// olderNodes returns the refusal of a command that some node's program doesn't know yet. It isn't recorded with a key.
func olderNodes() *desk.Error { return &desk.Error{Code: desk.NoQuorum, Field: "version"} }

// NoQuorum returns the refusal of a command that no majority has committed in time.
func NoQuorum() error { return &desk.Error{Code: desk.NoQuorum} }

// Stopping returns the refusal of a node that is shutting down.
func Stopping() error { return &desk.Error{Code: desk.Stopping} }

// HasCode reports whether err is a refusal with a code.
func HasCode(err error, code desk.Code) bool {
	var e *desk.Error
	return errors.As(err, &e) && e.Code == code
}
