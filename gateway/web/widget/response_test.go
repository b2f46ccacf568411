// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"

	"refdesk/cluster/desk"
)

// hookedRecorder calls a function after each write.
type hookedRecorder struct {
	*httptest.ResponseRecorder
	wrote func()
}

func (w hookedRecorder) Write(b []byte) (int, error) {
	defer w.wrote()
	return w.ResponseRecorder.Write(b)
}

// TestLongChatIsStreamed redacts the last message once the response has begun. A handler that had read
// the whole chat into memory would still send the old text.
func TestLongChatIsStreamed(t *testing.T) {
	for _, tt := range []struct{ name, call, accept string }{
		{"poll", "/events", ""},
		{"stream", "/events", "text/event-stream"},
		{"transcript", "/transcript", ""},
	} {
		t.Run(tt.name, func(t *testing.T) {
			h := newTestDesk(t, options{})
			number, path, token := h.openClaimed()
			text := strings.Repeat("x", desk.MaxText)
			for range 30 {
				h.as("ana", &desk.PostChatMessage{Chat: number, Kind: desk.TextMessage, Text: text})
			}
			for range 2 * batchSize { // a whole batch has nothing for the patron
				h.as("ana", &desk.PostChatMessage{Chat: number, Kind: desk.NoteMessage, Text: "private"})
			}
			h.as("ana", &desk.PostChatMessage{Chat: number, Kind: desk.TextMessage, Text: "Goodbye Willowmere"})

			ctx, cancel := context.WithCancel(t.Context())
			defer cancel()
			r := httptest.NewRequestWithContext(ctx, get, "http://localhost"+path+tt.call, nil)
			r.Header.Set("Authorization", "Bearer "+token)
			r.Header.Set("Accept", tt.accept)

			w := httptest.NewRecorder()
			redact := sync.OnceFunc(func() { h.as("ana", &desk.RedactChatMessage{Chat: number, Word: "Willowmere"}) })
			h.services[0].server.Handler().ServeHTTP(hookedRecorder{w, func() {
				redact()
				if tt.accept != "" && strings.Contains(w.Body.String(), "Goodbye") {
					cancel()
				}
			}}, r)

			for part, want := range map[string]int{text: 30, "Goodbye [redacted]": 1, "private": 0} {
				if got := strings.Count(w.Body.String(), part); got != want {
					t.Errorf("got %.20q %d times, want %d", part, got, want)
				}
			}
		})
	}
}

func TestChunkedResponseFailure(t *testing.T) {
	failure := errors.New("read failed")
	w := httptest.NewRecorder()
	out := &chunkedResponse{w: w}

	fmt.Fprint(out, "short")
	if err := out.finish(failure); !errors.Is(err, failure) || w.Body.Len() != 0 {
		t.Errorf("before the first chunk: got %v and %q, want the error and no body", err, w.Body)
	}

	defer func() {
		if got := recover(); got != http.ErrAbortHandler {
			t.Errorf("after the first chunk: got panic %v, want ErrAbortHandler", got)
		}
	}()
	fmt.Fprint(out, strings.Repeat("x", chunkSize))
	_ = out.finish(failure)
}
