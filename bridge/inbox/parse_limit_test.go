// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"context"
	"errors"
	"io"
	"strings"
	"sync"
	"testing"
	"time"
)

// With all slots taken, a message is not accepted, so its sender offers it again.
func TestReceiveWaitsForAParseSlot(t *testing.T) {
	r := newRig(t)
	message := func() io.Reader { return strings.NewReader(patronEmail("1", "Hello")) }

	var release func()
	for range maxConcurrentParses {
		end, err := beginParse(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		release = sync.OnceFunc(end)
		t.Cleanup(release)
	}

	ctx, cancel := context.WithTimeout(t.Context(), 100*time.Millisecond) // no slot may become free
	defer cancel()
	if _, err := r.inbox.Receive(ctx, Envelope{Mailbox: "smtp"}, message()); !errors.Is(err, context.DeadlineExceeded) {
		t.Fatalf("got %v, want a timeout", err)
	}

	release()
	if result, err := r.inbox.Receive(t.Context(), Envelope{Mailbox: "smtp"}, message()); err != nil || result.Replayed {
		t.Fatalf("got %+v, %v, want a new ticket", result, err)
	}
}
