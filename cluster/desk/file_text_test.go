// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"context"
	"errors"
	"slices"
	"testing"

	"refdesk/cluster/desk"
)

// Text that staff send with a file becomes a separate message before it. Both are posted, or neither.
func TestFileIsPostedWithText(t *testing.T) {
	s := claimed(t)
	ana := desk.StaffActor("ana", "x")
	patron := desk.PatronActor("p1")
	with := func(text string, size uint64) *desk.PostFile {
		return newPostFile(1, func(x *desk.PostFile) { x.Text, x.Size = text, size })
	}

	r := desk.Request{
		Actor:   ana,
		Key:     desk.IdempotencyKey{Kind: desk.KeyStanza, Principal: "x", ID: desk.StanzaID(1)},
		Command: with("The form:", 1),
	}

	for range 2 {
		_, err := do(t, s, r)
		must(t, err)
	}

	for _, c := range []struct {
		who   desk.Actor
		x     *desk.PostFile
		field string
	}{
		{ana, with("Too large:", desk.MaxFile+1), "size"},
		{ana, with("\x00", 1), "text"},
		{patron, with("Mine:", 1), "text"},
	} {
		if _, err := do(t, s, desk.Request{Actor: c.who, Command: c.x}); !errors.Is(err, &desk.Error{Code: desk.Invalid, Field: c.field}) {
			t.Errorf("%q by %s: %v", c.x.Text, c.who.ID, err)
		}
	}

	var said []string
	must(t, s.View(context.Background(), patron, func(r desk.Reader) error {
		messages, err := r.ChatMessages(1, 0, 0)
		for _, m := range messages {
			said = append(said, string(m.Kind)+" "+m.Text)
		}
		return err
	}))

	if want := []string{"text Hello?", "text The form:", "file a"}; !slices.Equal(said, want) {
		t.Errorf("the patron reads %q, want %q", said, want)
	}
}
