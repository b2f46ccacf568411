// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

func TestSetWidgetLogo(t *testing.T) {
	s := newTestStore(t)
	w := desk.Widget{Department: "reference", Text: "Ask a librarian", Logo: "ignored"}

	for _, step := range []struct {
		command desk.SetWidget
		want    string
	}{
		{desk.SetWidget{Widget: w}, ""},
		{desk.SetWidget{Widget: w, Logo: []byte("first")}, "first"},
		{desk.SetWidget{Widget: w}, "first"},
		{desk.SetWidget{Widget: w, Logo: []byte("second"), RemoveLogo: true}, "second"},
		{desk.SetWidget{Widget: w, RemoveLogo: true}, ""},
	} {
		s.do(lena, &step.command)
		s.view(desk.Actor{}, func(r desk.Reader) {
			if got := string(r.WidgetLogo("reference")); got != step.want {
				t.Errorf("logo = %q, want %q", got, step.want)
			}

			got := r.Widget("reference")
			if got.Text != w.Text || got.Offset != 0 || (got.Logo == "") != (step.want == "") {
				t.Errorf("widget = %+v, want the saved fields and the hash of %q", got, step.want)
			}
		})
	}
}

func TestSetWidgetValidation(t *testing.T) {
	s := newTestStore(t)

	for _, x := range []desk.SetWidget{
		{Widget: desk.Widget{Text: strings.Repeat("é", desk.MaxWidgetText+1)}},
		{Widget: desk.Widget{InviteText: "two\nlines"}},
		{Widget: desk.Widget{Color: "red"}},
		{Widget: desk.Widget{Offset: desk.MaxWidgetOffset + 1}},
		{Widget: desk.Widget{Invite: desk.MaxInviteSeconds + 1}},
		{Logo: make([]byte, desk.MaxWidgetLogo+1)},
	} {
		x.Widget.Department = "reference"
		s.assertRefused(lena, &x, desk.Invalid)
	}

	longest := desk.Widget{Department: "reference", Text: strings.Repeat("é", desk.MaxWidgetText)}
	s.do(lena, &desk.SetWidget{Widget: longest})
	s.assertRefused(ana, &desk.SetWidget{Widget: longest}, desk.NotAllowed)
	s.assertRefused(lena, &desk.SetWidget{Widget: desk.Widget{Department: "nowhere"}}, desk.NotFound)
}
