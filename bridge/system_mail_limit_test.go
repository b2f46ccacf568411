// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"errors"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

// systemMailCounts counts the queued system emails by recipient.
func (r *rig) systemMailCounts() map[string]int {
	r.t.Helper()
	out := map[string]int{}
	err := r.b.view(r.t.Context(), func(rd desk.Reader) error {
		for _, m := range rd.MailsDue(desk.TimeOf(r.cfg.Now()), 100) {
			out[m.To[0]]++
		}
		return nil
	})
	if err != nil {
		r.t.Fatal(err)
	}

	return out
}

// QueueOnce deduplicates by ID and allows three emails per recipient per day, ignoring case and plus
// tags.
func TestSystemMailRateLimit(t *testing.T) {
	r := newRig(t)
	send := func(id, to string) error {
		return r.b.QueueOnce(t.Context(), desk.SystemMail{ID: id, To: to, Subject: "Your chat", Text: "https://desk.test/transcript/x"})
	}

	busy := &desk.Error{Code: desk.Busy, Field: "email"}
	for _, c := range []struct {
		name, id, to string
		after        time.Duration
		want         error
	}{
		{"the first", "a1", "noor@example.org", 0, nil},
		{"the same again", "a1", "noor@example.org", 5 * time.Minute, nil},
		{"the second", "a2", "Noor@Example.org", time.Hour, nil},
		{"the third", "a3", "noor+library@example.org", 0, nil},
		{"the fourth", "a4", "noor@example.org", 0, busy},
		{"the fourth, to a tagged address", "a4", "noor+b@example.org", 0, busy},
		{"one of the three again", "a2", "Noor@Example.org", 0, nil},
		{"somebody else's", "b1", "ida@example.org", 0, nil},
		{"the fourth, when the first is a day old", "a4", "noor@example.org", 23 * time.Hour, nil},
		{"the first again, on another day", "a1", "noor@example.org", 0, nil},
		{"the fifth", "a5", "noor@example.org", 0, busy},
	} {
		r.desk.Advance(c.after)
		if _, err := r.b.propose(t.Context(), &desk.Expire{}); err != nil { // as the leader does all the time
			t.Fatal(err)
		}
		if err := send(c.id, c.to); !errors.Is(err, c.want) {
			t.Errorf("%s: got %v, want %v", c.name, err, c.want)
		}
	}

	got := r.systemMailCounts()
	if got["noor@example.org"] != 2 || got["Noor@Example.org"] != 1 || got["noor+library@example.org"] != 1 || got["ida@example.org"] != 1 || len(got) != 4 {
		t.Errorf("queued: %v", got)
	}

	for _, to := range []string{
		"", "nobody", "a@b.example, c@d.example", "a@b.example\r\nBcc: c@d.example", "a b@c.example", "<a@b.example>", "a@b@c.example", "\"a\"@b.example",
		"a@b.example\x00", "a@" + strings.Repeat("b", 300) + ".example",
	} {
		if err := send("c1", to); !errors.Is(err, &desk.Error{Code: desk.Invalid}) {
			t.Errorf("%q: got %v, want Invalid", to, err)
		}
	}
}

// Concurrent calls neither exceed the daily limit nor queue an email twice.
func TestSystemMailRateLimitConcurrent(t *testing.T) {
	r := newRig(t)
	var wg sync.WaitGroup
	for i := range 100 {
		wg.Go(func() {
			err := r.b.QueueOnce(t.Context(), desk.SystemMail{
				ID:      "x" + strconv.Itoa(i%10),
				To:      "noor@example.org",
				Subject: "Your chat",
				Text:    "x",
			})
			if err != nil && !errors.Is(err, &desk.Error{Code: desk.Busy}) {
				t.Error(err)
			}
		})
	}

	wg.Wait()
	ids := map[string]bool{}
	err := r.b.view(t.Context(), func(rd desk.Reader) error {
		due := rd.MailsDue(desk.TimeOf(r.cfg.Now()), 100)
		for _, m := range due {
			ids[m.MessageID] = true
		}
		if len(due) != maxSystemMailsPerDay || len(ids) != maxSystemMailsPerDay {
			t.Errorf("got %d emails with %d IDs", len(due), len(ids))
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}
