// SPDX-License-Identifier: Apache-2.0

package imports_test

import (
	"context"
	"log/slog"
	"net/http"
	"strings"
	"sync"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/format/sheet"
	"refdesk/gateway/ops/importer"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

func newStagingLibrary(t *testing.T) *stafftest.Library {
	return stafftest.NewLibrary(t, func(_ *session.Config, deps *staff.Deps) { deps.Admin.Files = new(desktest.Blobs) })
}

func assertEncodingSelected(t *testing.T, page stafftest.Page, want string) {
	t.Helper()
	_, list, _ := strings.Cut(page.Body, `<select id="encoding"`)
	list, _, _ = strings.Cut(list, "</select>")
	if !strings.Contains(list, `value="`+want+`" selected`) {
		t.Errorf("got the list %q, want %q selected", list, want)
	}
}

func TestImportPreviewFollowsEncoding(t *testing.T) {
	rosa := newStagingLibrary(t).As("rosa")
	for _, tc := range []struct{ path, file string }{
		{"/import/faqs", "# Who is Juri\xe6?\nA cat.\n"},
		{"/import/faqs", "Question,Answer\nWhere is Juri\xe6?,Asleep.\n"},
		{"/import/replies", "name,text\ncat,Ask Juri\xe6.\n"},
		{"/import/people", "name,email\nPetra Juri\xe6,petra@library.test\n"},
		{"/import/chats", "Date,Name,Question\n2026-01-02 10:00,Juri\xe6,Fees?\n"},
	} {
		// An upload that would skip the preview gets one.
		upload := rosa.Upload(tc.path, "", "file.txt", tc.file, "do", "import")
		upload.AssertContains(t, http.StatusSeeOther)
		preview := upload.Location()
		page := rosa.Get(preview)
		page.AssertContains(t, http.StatusOK, "Juriæ", "Nothing has been imported yet.")
		assertEncodingSelected(t, page, "windows-1252")

		page = rosa.PostAndFollow(preview, sheet.EncodingKey, "utf-16le")
		page.AssertContains(t, http.StatusUnprocessableEntity, "neither UTF-8 nor utf-16le")
		assertEncodingSelected(t, page, "utf-16le")

		page = rosa.PostAndFollow(preview, sheet.EncodingKey, "windows-1250")
		assertEncodingSelected(t, page, "windows-1250")
		if got := page.Text(); !strings.Contains(got, "Jurić") || strings.Contains(got, "Juriæ") {
			t.Errorf("%s: got %s, want only Jurić", tc.path, got)
		}
	}
}

func TestChatImportStoresPresetOrChosenEncoding(t *testing.T) {
	for chosen, want := range map[string]string{"": "Juriæ", "windows-1250": "Jurić"} {
		t.Run(want, func(t *testing.T) {
			files := new(desktest.Blobs)
			l := stafftest.NewLibrary(t, func(_ *session.Config, deps *staff.Deps) { deps.Admin.Files = files })
			ctx, stop := context.WithCancel(t.Context())
			var worker sync.WaitGroup
			worker.Go(func() { _ = importer.NewWorker(l.Store, files, "n0", slog.New(slog.DiscardHandler)).Run(ctx) })
			defer worker.Wait()
			defer stop()

			rosa := l.As("rosa")
			opened := l.Store.Now().Std().AddDate(0, 0, -1).Format("2006-01-02 15:04")
			preview := rosa.Upload("/import/chats", "", "chats.csv", "Date,Name,Email,Question\n"+opened+",Juri\xe6,petra@patron.test,Fees?\n").Location()
			rosa.PostAndFollow(preview, "kind", "chats", sheet.EncodingKey, chosen).AssertContains(t, http.StatusOK, want)
			rosa.PostAndFollow(preview, "do", "import", "kind", "chats", sheet.EncodingKey, chosen)
			testenv.Eventually(t, "the import is done", func() bool {
				return strings.Contains(rosa.Get("/import/chats").Text(), "chats.csv was imported: 1 chat")
			})

			l.Read(func(rd desk.Reader) error {
				if got := rd.ChatsByEmail("petra@patron.test", 5); len(got) != 1 || got[0].Name != want {
					t.Errorf("got %+v, want one chat by %s", got, want)
				}
				return nil
			})
		})
	}
}

func TestPartlyUTF8FileHasNoPreset(t *testing.T) {
	lena := newStagingLibrary(t).As("lena")
	for _, path := range []string{"/import/faqs", "/import/chats"} {
		page := lena.PreviewImport(path, "file.csv", "Question,Answer\nJosé?,Yes\nZo\xeb?,No\n")
		page.AssertContains(t, http.StatusUnprocessableEntity, "line 3 is not UTF-8")
		assertEncodingSelected(t, page, "")
	}
}

func TestUndecodedConversationsAreStaged(t *testing.T) {
	lena := newStagingLibrary(t).As("lena")
	upload := lena.Upload("/import/chats", "", "file.csv", "Date,Question,Answer\n2020-03-16,José?,Yes\n2020-03-17,Zo\xeb?,No\n")
	upload.AssertContains(t, http.StatusSeeOther)

	lena.Get("/import/chats").AssertContains(t, http.StatusOK, "file.csv is ready for review.")
	lena.PostAndFollow(upload.Location(), sheet.EncodingKey, "windows-1252").AssertContains(t, http.StatusOK, "Zoë?", "Import 2 tickets")
}

func TestRotaUploadAsksForEncoding(t *testing.T) {
	const file = "who,days,from,to,place\nana,mon,9:00,13:00,Caf\x8e\n"
	lena := newStagingLibrary(t).As("lena")

	page := lena.Upload("/rota/reference/preview", "", "rota.csv", file)
	page.AssertContains(t, http.StatusOK, "CafŽ")
	assertEncodingSelected(t, page, "windows-1252")

	page = lena.Upload("/rota/reference/import", "", "rota.csv", file)
	page.AssertContains(t, http.StatusUnprocessableEntity, "Please check the encoding first.")

	saved := lena.Upload("/rota/reference/import", "", "rota.csv", file, sheet.EncodingKey, "macintosh")
	lena.Get(saved.Location()).AssertContains(t, http.StatusOK, "Rota imported", "Café")
}
