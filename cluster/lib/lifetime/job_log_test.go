// SPDX-License-Identifier: Apache-2.0

package lifetime

import (
	"errors"
	"log/slog"
	"strings"
	"testing"
)

func TestJobRecoveryIsLoggedOnce(t *testing.T) {
	var out strings.Builder
	log := slog.New(slog.NewTextHandler(&out, nil))
	ctx := WithJobs(t.Context(), &Jobs{})
	for _, err := range []error{nil, errors.New("down"), nil, nil} {
		Job{Name: "sync"}.Report(ctx, log, err)
	}

	if got := strings.Count(out.String(), "background job recovered"); got != 1 {
		t.Errorf("got %d recoveries in %s, want 1", got, &out)
	}
}
