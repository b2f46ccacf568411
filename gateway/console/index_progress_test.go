// SPDX-License-Identifier: Apache-2.0

package console

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

type fillingIndex struct{ desk.Searcher }

func (fillingIndex) Progress() string { return "The index is 40% done." }

func TestAnswersShowIndexProgress(t *testing.T) {
	s := desktest.NewCurrentStore()
	if err := s.Library(); err != nil {
		t.Fatal(err)
	}

	in := Input{Actor: desk.StaffActor("ana", ""), Body: "!answers globes"}
	got, err := New(s, s.Now, Options{Find: fillingIndex{}}).Handle(t.Context(), in)
	if want := "40% done. No matching answers"; err != nil || !strings.Contains(got.Text, want) {
		t.Errorf("got %q, %v; want %q", got.Text, err, want)
	}
}
