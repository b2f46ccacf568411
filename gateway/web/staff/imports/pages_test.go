// SPDX-License-Identifier: Apache-2.0

package imports_test

import (
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/sheet"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// FAQs, staff, saved replies and patrons share the same preview, discard and import steps. All but
// patrons can be undone.
func TestImports(t *testing.T) {
	for name, tc := range map[string]struct {
		who, path, file string
		shows, done     []string
		at, says        string // a page where the import can be seen
		undone          string // "" = it can't be undone
	}{
		"FAQs": {
			who:  "lena",
			path: "/import/faqs",
			at:   "/faqs/where-is-the-cafe",
			says: "On the **ground floor**.",
			file: "Title,Body,Status,Views,Colour\nWhere is the café?,<p>On the <b>ground floor</b>.</p>,Public,9,red\nMay I bring my dog?,On a lead.,Internal,\"1,234\",red\nNothing?,,Public,1,red\n",
			shows: []string{
				"1 new, 1 changed, 0 unchanged. Nothing has been imported yet.", "Read as UTF-8.", "«Colour»", "Line 4: «Nothing?» has no answer; skipped.",
				"Where is the café? changed Overwrites the answer", "On the ground floor. published", "May I bring my dog? On a lead. draft",
				"Visibility: 1 draft, 1 public FAQ.", "«Body» as Answer",
			},
			done:   []string{"1 new, 1 changed", "2 FAQs Lena Vogt ,"},
			undone: "The import of 2 FAQs was undone.",
		},
		"people": {
			who:    "rosa",
			path:   "/import/people",
			at:     "/people/nia",
			says:   "Nia Moss",
			file:   "First Name,Last Name,Email,Level\nNia,Moss,nia@library.example,Admin\nRosa,Diaz,rosa@library.example,Regular\n",
			shows:  []string{"1 person new, 1 existing. Nothing has been imported yet.", "nia Nia Moss nia@library.example lead reference", "New accounts: 1 lead."},
			done:   []string{"1 person new", "No invitations have been sent", "1 person Rosa"},
			undone: "The import of 1 person was undone.",
		},
		"replies": {
			who:    "lena",
			path:   "/import/replies",
			at:     "/replies",
			says:   "opening-hours Personal We open at nine.",
			file:   "Title;Response\nOpening hours;<p>We open at <b>nine</b>.</p>\n;No name\nEmpty;\n=sum;-1 is no formula\n",
			shows:  []string{"2 new, 0 changed, 0 unchanged. Nothing has been imported yet.", "Line 3: it has no name; skipped.", "Line 4: «empty» has no text; skipped.", "Share with all staff"},
			done:   []string{"2 new", "2 replies Lena Vogt ,"},
			undone: "The import of 2 replies was undone.",
		},
		"patrons": {
			who: "lena", path: "/import/patrons", at: "/import/patrons", says: "2 people are in it, imported",
			file: "Patrons of 2026\n\nSurname;Forenames;E-Mail;Barcode;Fines\nQuill;Ada;ada@library.example;0021234;3\nMoss;Ben;nowhere;2.1234E+13;0\n;;;77;0\n",
			shows: []string{
				"2 people, 1 row skipped. 2 new, 0 changed, 0 unchanged, 0 removed. Nothing has been imported yet.", "Ada Quill", "0021234", "« Fines »",
				"Line 5: «nowhere» is not a valid email address and was ignored.", "The directory is empty",
			},
			done: []string{"The patron directory has 2 people", "To undo this, import the earlier file again."},
		},
	} {
		t.Run(name, func(t *testing.T) {
			l := stafftest.NewLibrary(t)
			l.Do("lena", &desk.SetFAQ{FAQ: desk.FAQ{
				Slug:     "where-is-the-cafe",
				Question: "Where is the café?",
				Answer:   "Upstairs.",
				State:    desk.FAQPublished,
			}})
			v := l.As(tc.who)
			v.Upload(tc.path, "", "x.xls", "\xd0\xcf\x11\xe0").AssertContains(t, http.StatusUnprocessableEntity, "Nothing was changed: the workbook may have a password")
			v.Post(tc.path).AssertContains(t, http.StatusUnprocessableEntity, "Please choose a file.")
			sees := func(want bool) {
				t.Helper()
				if got := strings.Contains(v.Get(tc.at).Text(), tc.says); got != want {
					t.Errorf("%s contains %q = %t, want %t", tc.at, tc.says, got, want)
				}
			}

			p := v.PreviewImport(tc.path, "file.csv", tc.file)
			p.AssertContains(t, http.StatusOK, append(tc.shows, "file.csv : ")...)
			sees(false)
			v.Get(tc.path).AssertContains(t, http.StatusOK, "file.csv is ready for review.")
			v.PostAndFollow(p.Action(t, ""), "do", "drop")
			if text := v.Get(tc.path).Text(); strings.Contains(text, "file.csv") {
				t.Errorf("the discarded file is still listed: %s", text)
			}

			done := v.Post(v.PreviewImport(tc.path, "file.csv", tc.file).Action(t, ""), "do", "import")
			done.AssertContains(t, http.StatusOK, tc.done...)
			sees(true)
			if strings.Contains(v.Get(tc.path).Text(), "file.csv") {
				t.Error("the import file is still listed")
			}
			if tc.undone == "" {
				return
			}
			undo := done.Action(t, "/undo")
			v.PostAndFollow(undo).AssertContains(t, http.StatusOK, tc.undone)
			sees(false)
			v.PostAndFollow(undo).AssertContains(t, http.StatusOK, "Nothing was undone.")
			v.Upload(tc.path, "", "file.csv", tc.file, "do", "import").AssertContains(t, http.StatusOK, tc.done...)
			sees(true)
		})
	}
}

// A staged file cannot be previewed or imported as a different kind of data.
func TestStagedImportIsBoundToItsKind(t *testing.T) {
	l := stafftest.NewLibrary(t)
	lena := l.As("lena")
	at := lena.Upload("/import/faqs", "", "faqs.csv", "Name,Question,Answer,Email\nAda,Why?,So.,ada@library.example\n", "do", "try").Location()
	for _, other := range []string{"patrons", "replies", "chats"} {
		path := strings.Replace(at, "faqs", other, 1)
		lena.Get(path).AssertContains(t, http.StatusSeeOther)
		lena.PostAndFollow(path, "do", "import", "kind", "chats").AssertContains(t, http.StatusOK, "This file has already been imported or discarded.")
	}

	lena.Get("/import/patrons").AssertContains(t, http.StatusOK, "The directory is empty")
	lena.Get(at).AssertContains(t, http.StatusOK, "1 new")
}

// Imported FAQs keep their view counts, and the file may exceed the usual form size limit.
func TestImportedFAQs(t *testing.T) {
	l := stafftest.NewLibrary(t)
	lena := l.As("lena")
	lena.Get("/faqs").AssertContains(t, http.StatusOK, "Import")
	lena.Upload("/import/faqs", "", "faqs.csv", "Title,Body,Views\nMay I bring my dog?,On a lead.,\"1,234\"\n", "do", "import").AssertContains(t, http.StatusOK, "1 new")
	if dog := stafftest.ReadFAQ(l, "may-i-bring-my-dog"); dog.Views != 1234 {
		t.Errorf("imported view count = %d, want 1234", dog.Views)
	}

	lena.PreviewImport("/import/faqs", "x.csv", "question,answer\nHow?,So.\n\""+strings.Repeat("x", 100<<10)+"\",A\n").AssertContains(t, http.StatusOK, "How?")
	lena.PreviewImport("/import/faqs", "x.txt", "# Why?\n\nSo.\n").AssertContains(t, http.StatusOK, "1 new", "Why?")
}

// Operators can import personal saved replies. Importing shared ones needs a lead.
func TestRepliesFromAFile(t *testing.T) {
	l := stafftest.NewLibrary(t)
	const file = "Title;Response\nOpening hours;<p>We open at <b>nine</b>.</p>\n=sum;-1 is no formula\n"
	ana := l.As("ana")
	lena := l.As("lena")
	ana.PreviewImport("/import/replies", "replies.csv", file).AssertContains(t, http.StatusOK, "2 new", "Import 2 replies")
	ana.Upload("/import/replies", "", "replies.csv", file, "do", "import").AssertContains(t, http.StatusOK, "2 new", "2 replies Ana")
	ana.Get("/replies").AssertContains(t, http.StatusOK, "opening-hours Personal")
	ana.Upload("/import/replies", "", "replies.csv", file, "do", "import", "shared", "1").AssertContains(t, http.StatusForbidden)

	p := lena.PreviewImport("/import/replies", "x.csv", "A,B\nOpening hours,At ten.\n", "shared", "1")
	p.AssertContains(t, http.StatusUnprocessableEntity, "the name column is missing", "Column mapping")
	lena.Post(p.Action(t, ""), "do", "import", "shared", "1", "heading", "A", "holds", "name", "heading", "B", "holds", "text").AssertContains(t, http.StatusOK, "1 new")
	lena.Get("/replies").AssertContains(t, http.StatusOK, "opening-hours At ten.", "opening-hours Shared")
	lena.Upload("/import/replies", "", "replies.csv", file, "do", "import", "shared", "1").AssertContains(t, http.StatusOK, "1 new, 1 changed")
	if p := l.As("ben").Get("/replies.csv"); p.Status != http.StatusOK || !strings.Contains(p.Body, "opening-hours,We open at nine.,everybody\n") || !strings.Contains(p.Body, "sum,'-1 is no formula,everybody\n") {
		t.Errorf("got %d %s, want 200 with both replies", p.Status, p.Body)
	}
}

func TestOperatorCorrectsMappingWithoutUploadingAgain(t *testing.T) {
	l := newStagingLibrary(t)
	ana := l.As("ana")
	mapping := []string{"do", "import", "heading", "A", "holds", "name", "heading", "B", "holds", "text"}

	staged := ana.Upload("/import/replies", "", "x.csv", "A,B\nOpening hours,At ten.\n", "do", "import")
	staged.AssertContains(t, http.StatusSeeOther)
	at := staged.Location()
	page := ana.Get(at)
	page.AssertContains(t, http.StatusUnprocessableEntity, "the name column is missing")
	if strings.Contains(page.Text(), "Share with all staff") {
		t.Error("an operator is offered to share the replies")
	}

	ana.Get("/import/replies").AssertContains(t, http.StatusOK, "x.csv is ready for review.")
	l.As("ben").Get(at).AssertContains(t, http.StatusSeeOther)
	ana.Post(at, append(mapping, "shared", "1")...).AssertContains(t, http.StatusForbidden)

	ana.Post(at, mapping...).AssertContains(t, http.StatusOK, "1 new")
	ana.Get("/replies").AssertContains(t, http.StatusOK, "opening-hours Personal")
	ana.Get(at).AssertContains(t, http.StatusSeeOther)
}

func TestTextFileIsImportedFromItsPreview(t *testing.T) {
	lena := newStagingLibrary(t).As("lena")
	p := lena.PreviewImport("/import/faqs", "x.txt", "# Why?\n\nSo.\n")
	p.AssertContains(t, http.StatusOK, "Import 1, publish 1")
	lena.Post(p.Action(t, ""), "do", "import").AssertContains(t, http.StatusOK, "1 new", "1 public FAQ")

	// Only editing the file corrects this one, so it is not kept.
	lena.Upload("/import/faqs", "", "x.txt", "# Why?\n").AssertContains(t, http.StatusUnprocessableEntity, "has no answer")
}

// The patron directory page shows the directory's size, previews changes and can clear it.
func TestPatronDirectory(t *testing.T) {
	l := stafftest.NewLibrary(t)
	lena := l.As("lena")
	lena.Get("/missed").AssertContains(t, http.StatusOK, "Patron directory")
	lena.Upload("/import/patrons", "", "a.csv", "name,email\nAda Quill,ada@library.example\nBen Moss,ben@library.example\nCleo Ray,c@library.example\n", "do", "import").AssertContains(t, http.StatusOK, "3 people, ")
	lena.PreviewImport("/import/patrons", "b.csv", "name,email\nAda Quill,ada@elsewhere.example\nBen Moss,ben@library.example\nDov Lee,dov@library.example\n").
		AssertContains(t, http.StatusOK, "1 new, 1 changed, 1 unchanged, 1 removed.", "Ada Quill changed", "Dov Lee dov@")
	lena.PreviewImport("/import/patrons", "x.csv", "colour,size\nred,9\n").AssertContains(t, http.StatusUnprocessableEntity, "Nothing was changed: no name or last name column was found")
	lena.PreviewImport("/import/patrons", "x.csv", "name,email\n").AssertContains(t, http.StatusUnprocessableEntity, "Nothing was changed: the file has no people to import")
	lena.Get("/import/patrons").AssertContains(t, http.StatusOK, "3 people are in it")
	lena.PostAndFollow("/patrons/clear").AssertContains(t, http.StatusOK, "The patron directory is empty.", "The directory is empty")
}

// In a consortium, each column's mapping menu lists Library once.
func TestLibraryColumnIsOfferedOnce(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.DoAsAdmin(&desk.SetLibrary{Library: desk.Library{
		ID:          "willow",
		Name:        "Willow Library",
		Departments: []string{"reference"},
	}})

	p := l.As("rosa").PreviewImport("/import/faqs", "x.csv", "question,answer\nHow?,So.\n")
	if n := strings.Count(p.Body, `<option value="library"`); n != 2 {
		t.Errorf("the library field is offered %d times, want once for each of 2 columns", n)
	}
}

func TestUnknownColumnNeedsConfirmation(t *testing.T) {
	lena := stafftest.NewLibrary(t).As("lena")
	p := lena.PreviewImport("/import/faqs", "f.csv", "Question,Answer,Clearance\nKites?,Yes.,East\nDrums?,No.,West\n")
	p.AssertContains(t, http.StatusOK, "2 not mapped", "Import 2, publish 0")

	lena.Post(p.Action(t, ""), "do", "import", "heading", "Clearance", "holds", "", sheet.ValueKey(sheet.AllRows, ""), "published").
		AssertContains(t, http.StatusOK, "2 new", "2 public FAQs")
}

func TestUniformUnknownColumnNeedsConfirmation(t *testing.T) {
	lena := stafftest.NewLibrary(t).As("lena")
	p := lena.PreviewImport("/import/faqs", "f.csv", "Question,Answer,Status,Site\nSafe?,1234,Public,Back office\nTill?,5678,Public,Back office\n")
	p.AssertContains(t, http.StatusOK, "1 not mapped", "Import 2, publish 0")

	lena.Post(p.Action(t, ""), "do", "import", sheet.ValueKey("Site", "Back office"), "staff-only").
		AssertContains(t, http.StatusOK, "0 public FAQs, 2 staff-only FAQs")
}
