// SPDX-License-Identifier: Apache-2.0

package wording

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

func TestRefusal(t *testing.T) {
	chat := map[string]string{"staff": "Ben", "chat": "7", "number": "7", "tags": "50", "minutes": "30", "role": "a trainee"}
	ticket := map[string]string{"ticket": "8", "number": "8"}
	for _, c := range []struct {
		e      desk.Error
		values map[string]string
		want   string
	}{
		{desk.Error{Code: desk.NotFound, Field: "joined"}, chat, "you have not joined chat 7"},
		{desk.Error{Code: desk.NotFound, Field: "chat"}, chat, "chat 7 doesn't exist, or you don't have access to it"},
		{desk.Error{Code: desk.NotFound, Field: "chat"}, nil, "there is no such chat, or you don't have access to it"},
		{desk.Error{Code: desk.NotFound, Field: "account"}, nil, "there is no such account"},
		{desk.Error{Code: desk.NotFound}, chat, "that no longer exists"},
		{desk.Error{Code: desk.NotAllowed}, chat, "a trainee can't do that here"},
		{desk.Error{Code: desk.NotAllowed}, nil, "your role does not allow this; an admin can change it on the Staff page"},
		{desk.Error{Code: desk.Conflict, Staff: "$field"}, nil, "$field got there first"},
		{desk.Error{Code: desk.Conflict, Staff: "ben"}, chat, "Ben got there first"},
		{desk.Error{Code: desk.Exists, Field: "slug"}, nil, "that short name already exists"},
		{desk.Error{Code: desk.NeedsEmail}, ticket, "ticket 8 has no email address"},
		{desk.Error{Code: "new"}, nil, "something went wrong on our side"},
	} {
		if got := Refusal(&c.e, c.values); got != c.want {
			t.Errorf("%v: %q, want %q", &c.e, got, c.want)
		}
	}

	if got := RefusalSentence(&desk.Error{Code: desk.NeedsTag}); got != "The chat needs a tag first." {
		t.Errorf("as a sentence: %q", got)
	}
}

// TestEveryTemplateIsReachable: a clause names only what callers give, and each code has one that fits
// without any value.
func TestEveryTemplateIsReachable(t *testing.T) {
	values := map[string]string{}
	for name := range strings.FieldsSeq("staff field chat ticket number role tags minutes") {
		values[name] = name
	}

	for _, x := range refusals {
		if _, fits := x.expand(values); !fits {
			t.Errorf("%q names what nobody gives", x.text)
		}
		if got := Refusal(&desk.Error{Code: x.code}, nil); got == genericRefusal {
			t.Errorf("%s has no general clause", x.code)
		}
		if (Capitalize(x.text) == x.text && !strings.HasPrefix(x.text, "$")) || strings.HasSuffix(x.text, ".") {
			t.Errorf("%q is no clause", x.text)
		}
	}
}

func TestNoRefusalIsShadowed(t *testing.T) {
	catchAll := map[desk.ErrorCode]string{}
	for _, x := range refusals {
		if got, ok := catchAll[x.code]; ok {
			t.Errorf("got %q first, want %q to be reachable", got, x.text)
		}
		if x.fields == nil && !strings.Contains(x.text, "$") {
			catchAll[x.code] = x.text
		}
	}
}
