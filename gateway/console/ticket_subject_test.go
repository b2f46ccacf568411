// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"
	"testing"

	"refdesk/cluster/desk"
)

func TestSuggestedSubjectOmitsPreChatAnswers(t *testing.T) {
	s, c := newClaimedDesk(t)
	s.admin(&desk.SetCustomField{Department: "reference", PreChat: true, Field: desk.CustomField{Name: "login"}})
	chat := s.openChat("Ida", desk.OpenChat{Department: "reference", Question: "Hello,\nany maps?\n\nlogin: iwells"})
	s.mustDo(staff("sally"), &desk.ClaimChat{Chat: chat})

	form, err := c.Form(t.Context(), staff("sally"), Conversation{Chat: chat}, "ticket")
	if err != nil {
		t.Fatal(err)
	}

	subject := form.Fields[slices.IndexFunc(form.Fields, func(f Field) bool { return f.Label == "Subject" })]
	if want := []string{"Hello, any maps?"}; !slices.Equal(subject.Values, want) {
		t.Errorf("got subject %q, want %q", subject.Values, want)
	}
}
