// SPDX-License-Identifier: Apache-2.0

package imports_test

import (
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestImportNamesWhatIsWrong(t *testing.T) {
	rosa := stafftest.NewLibrary(t).As("rosa")
	rosa.PreviewImport("/import/people", "s.csv", "Nia Moss,nia@library.example\nRaj Rao,raj@library.example\n").
		AssertContains(t, http.StatusOK, "the headings seem to be missing")
	rosa.PreviewImport("/import/replies", "r.csv", "Text\nWelcome!\n").
		AssertContains(t, http.StatusUnprocessableEntity, "add a column headed «name»")
	rosa.PreviewImport("/import/faqs", "f.csv", "Question,Answer\nKites?,"+strings.Repeat("a", desk.MaxBody+1)).
		AssertContains(t, http.StatusOK, "the limit of 32 KiB")
	rosa.PreviewImport("/import/questions", "q.csv", "Date,Maps,Phone\n2020-03-16,2,2\n",
		"heading", "Maps", "holds", "topic heading", "heading", "Phone", "holds", "channel heading").
		AssertContains(t, http.StatusUnprocessableEntity, "must be of one kind")
}

func TestPreviewShowsRowsKindAndIgnoredColumn(t *testing.T) {
	page := stafftest.NewLibrary(t).As("lena").PreviewImport("/import/chats", "t.csv", "Date,Question,Answer,Shelf\n2020-03-16,Atlas?,Yes,East\n")
	text := page.Text()
	_, result, _ := strings.Cut(text, "Check the result")
	if rows, _, ok := strings.Cut(result, "Import 1 ticket"); !ok || !strings.Contains(rows, "Patron: Atlas?") {
		t.Errorf("got %q, want the row above a button that names tickets", result)
	}
	if got := strings.Count(strings.ReplaceAll(text, " ", ""), "«Shelf»"); got != 1 {
		t.Errorf("got %d mentions of the ignored column, want 1", got)
	}
}

func TestRotaPreviewShowsFirstWeekOfGrid(t *testing.T) {
	stafftest.NewLibrary(t).As("lena").
		Upload("/rota/reference/preview", "", "r.csv", "Week,Time,Tue\n2099-01-05,11-1,Ana\n", "review", "1", "heading", "Tue", "holds", "day heading").
		AssertContains(t, http.StatusOK, "First week, from 6 January 2099 Tue 6 Jan 11:00-13:00 Ana")
}
