// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"context"
	"fmt"
	"testing"

	"refdesk/cluster/desk"
)

func TestIsOutcomeUnknown(t *testing.T) {
	for err, want := range map[error]bool{
		nil: false, &desk.Error{Code: desk.Conflict}: false, fmt.Errorf("post: %w", &desk.Error{Code: desk.NotAllowed}): false,
		context.Canceled: true, &desk.Error{Code: desk.Stopping}: true, fmt.Errorf("post: %w", &desk.Error{Code: desk.NoQuorum}): true,
	} {
		if desk.IsOutcomeUnknown(err) != want {
			t.Errorf("%v: want %t", err, want)
		}
	}
}
