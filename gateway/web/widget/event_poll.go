// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"time"

	"refdesk/cluster/desk"
)

// poll serves a long poll. It responds with the events after the cursor, waiting up to wait if
// there are none.
func (s *Service) poll(ctx context.Context, w http.ResponseWriter, p patron, after desk.Cursor, wait time.Duration) error {
	s.presence.touch(p)
	defer s.presence.touch(p)

	out := &pollWriter{chunkedResponse: chunkedResponse{w: w, contentType: "application/json"}}
	if err := s.pollEvents(ctx, out, p, after, wait); err != nil {
		return out.finish(err)
	}

	out.buf.WriteByte(']')
	if out.reset {
		out.buf.WriteString(`,"reset":true`)
	}
	out.buf.WriteString("}\n")
	return out.finish(nil)
}

// pollEvents writes the events of a long poll.
func (s *Service) pollEvents(ctx context.Context, out *pollWriter, p patron, after desk.Cursor, wait time.Duration) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()

	var timer *time.Timer // started after all existing events were read
	for more := true; more; {
		more = false
		for pg, err := range s.feed(ctx, p, after) {
			if pg.Reset && out.events > 0 {
				return nil // events were already sent; the next poll gets the reset
			}
			if err == nil {
				err = out.page(pg)
			}
			if timer != nil && errors.Is(err, context.Canceled) {
				return nil
			}
			if err != nil {
				return err
			}

			if pg.behind() {
				// Start another feed: its first page comes at once, even if there are no more events.
				after = pg.Cursor
				more = true
				break
			}
			if out.events > 0 || out.reset || wait == 0 {
				return nil
			}
			if timer == nil {
				timer = time.AfterFunc(wait, cancel)
				defer timer.Stop()
			}
		}
	}
	return nil
}

// pollWriter streams the response to a long poll, up to the last event.
type pollWriter struct {
	chunkedResponse
	events int // written so far
	reset  bool
}

func (w *pollWriter) page(pg eventPage) error {
	if w.events == 0 { // until the first event, a reset can still change the epoch
		w.buf.Reset()
		fmt.Fprintf(&w.buf, `{"epoch":%d,"events":[`, pg.Epoch)
	}
	w.reset = w.reset || pg.Reset

	var encoded bytes.Buffer
	encoder := json.NewEncoder(&encoded)
	encoder.SetEscapeHTML(false)
	for e, err := range pg.Events {
		if err != nil {
			return err
		}

		encoded.Reset()
		if w.events > 0 {
			encoded.WriteByte(',')
		}
		if err := encoder.Encode(e); err != nil {
			return err
		}
		if _, err := w.Write(bytes.TrimSpace(encoded.Bytes())); err != nil {
			return err
		}
		w.events++
	}
	return nil
}
