// SPDX-License-Identifier: Apache-2.0

package staff

import (
	"net/http"
	"regexp"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/sheet"
)

// previewImport uploads a file and returns its import preview.
func (v *visitor) previewImport(path, name, content string, pairs ...string) page {
	v.l.t.Helper()
	p := v.upload(path, "", name, content, append(pairs, "do", "try")...)
	if p.status == http.StatusSeeOther {
		p = v.get(p.location())
	}
	return p
}

var formActions = regexp.MustCompile(`action="(/import/[^"]+)"`)

// action returns the form action that ends with the given suffix.
func (p page) action(t *testing.T, end string) string {
	t.Helper()
	for _, m := range formActions.FindAllStringSubmatch(p.body, -1) {
		if strings.HasSuffix(m[1], end) {
			return m[1]
		}
	}
	t.Fatalf("no form leads to …%s:\n%s", end, p.text())
	return ""
}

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
				"2 people, 1 row skipped. 2 new, 0 changed, 0 unchanged, 0 removed. Nothing has been imported yet.", "Ada Quill", "0021234", "«Fines»",
				"Line 5: «nowhere» is not a valid email address and was ignored.", "The directory is empty",
			},
			done: []string{"The patron directory has 2 people", "To undo this, import the earlier file again."},
		},
	} {
		t.Run(name, func(t *testing.T) {
			l := newLibrary(t)
			l.do("lena", &desk.SetFAQ{FAQ: desk.FAQ{
				Slug:     "where-is-the-cafe",
				Question: "Where is the café?",
				Answer:   "Upstairs.",
				State:    desk.FAQPublished,
			}})
			v := l.as(tc.who)
			v.upload(tc.path, "", "x.xls", "\xd0\xcf\x11\xe0").assertContains(t, http.StatusUnprocessableEntity, "Nothing was changed: the old Excel format (.xls) is not supported")
			v.post(tc.path).assertContains(t, http.StatusUnprocessableEntity, "Please choose a file.")
			sees := func(want bool) {
				t.Helper()
				if got := strings.Contains(v.get(tc.at).text(), tc.says); got != want {
					t.Errorf("%s says %q: %t", tc.at, tc.says, got)
				}
			}

			p := v.previewImport(tc.path, "file.csv", tc.file)
			p.assertContains(t, http.StatusOK, append(tc.shows, "file.csv : ")...)
			sees(false)
			v.get(tc.path).assertContains(t, http.StatusOK, "file.csv is ready for review.")
			v.postAndFollow(p.action(t, ""), "do", "drop")
			if text := v.get(tc.path).text(); strings.Contains(text, "file.csv") {
				t.Errorf("the file was discarded: %s", text)
			}

			done := v.post(v.previewImport(tc.path, "file.csv", tc.file).action(t, ""), "do", "import")
			done.assertContains(t, http.StatusOK, tc.done...)
			sees(true)
			if strings.Contains(v.get(tc.path).text(), "file.csv") {
				t.Error("the desk still keeps the file")
			}
			if tc.undone == "" {
				return
			}
			undo := done.action(t, "/undo")
			v.postAndFollow(undo).assertContains(t, http.StatusOK, tc.undone)
			sees(false)
			v.postAndFollow(undo).assertContains(t, http.StatusOK, "Nothing was undone.")
			v.upload(tc.path, "", "file.csv", tc.file, "do", "import").assertContains(t, http.StatusOK, tc.done...)
			sees(true)
		})
	}
}

// A staged file cannot be previewed or imported as a different kind of data.
func TestStagedImportIsBoundToItsKind(t *testing.T) {
	l := newLibrary(t)
	lena := l.as("lena")
	at := lena.upload("/import/faqs", "", "faqs.csv", "Name,Question,Answer,Email\nAda,Why?,So.,ada@library.example\n", "do", "try").location()
	for _, other := range []string{"patrons", "replies", "chats"} {
		path := strings.Replace(at, "faqs", other, 1)
		lena.get(path).assertContains(t, http.StatusSeeOther)
		lena.postAndFollow(path, "do", "import", "kind", "chats").assertContains(t, http.StatusOK, "This file has already been imported or discarded.")
	}

	lena.get("/import/patrons").assertContains(t, http.StatusOK, "The directory is empty")
	lena.get(at).assertContains(t, http.StatusOK, "1 new")
}

// Imported FAQs keep their view counts, and the file may exceed the usual form size limit.
func TestImportedFAQs(t *testing.T) {
	l := newLibrary(t)
	lena := l.as("lena")
	lena.get("/faqs").assertContains(t, http.StatusOK, "Import")
	lena.upload("/import/faqs", "", "faqs.csv", "Title,Body,Views\nMay I bring my dog?,On a lead.,\"1,234\"\n", "do", "import").assertContains(t, http.StatusOK, "1 new")
	if dog := l.faq("may-i-bring-my-dog"); dog.Views != 1234 {
		t.Errorf("read %d times", dog.Views)
	}

	lena.previewImport("/import/faqs", "x.csv", "question,answer\nHow?,So.\n\""+strings.Repeat("x", 100<<10)+"\",A\n").assertContains(t, http.StatusOK, "How?")
	lena.previewImport("/import/faqs", "x.txt", "# Why?\n\nSo.\n").assertContains(t, http.StatusOK, "1 new", "Why?")
}

// Operators can import personal saved replies. Importing shared ones needs a lead.
func TestRepliesFromAFile(t *testing.T) {
	l := newLibrary(t)
	const file = "Title;Response\nOpening hours;<p>We open at <b>nine</b>.</p>\n=sum;-1 is no formula\n"
	ana := l.as("ana")
	lena := l.as("lena")
	ana.previewImport("/import/replies", "replies.csv", file).assertContains(t, http.StatusOK, "2 new", "Please choose the file again.")
	ana.upload("/import/replies", "", "replies.csv", file, "do", "import").assertContains(t, http.StatusOK, "2 new", "2 replies Ana")
	ana.get("/replies").assertContains(t, http.StatusOK, "opening-hours Personal")
	ana.upload("/import/replies", "", "replies.csv", file, "do", "import", "shared", "1").assertContains(t, http.StatusForbidden)

	p := lena.previewImport("/import/replies", "x.csv", "A,B\nOpening hours,At ten.\n", "shared", "1")
	p.assertContains(t, http.StatusUnprocessableEntity, "the name or text column is missing", "Column mapping")
	lena.post(p.action(t, ""), "do", "import", "shared", "1", "heading", "A", "holds", "name", "heading", "B", "holds", "text").assertContains(t, http.StatusOK, "1 new")
	lena.get("/replies").assertContains(t, http.StatusOK, "opening-hours At ten.", "opening-hours Shared")
	lena.upload("/import/replies", "", "replies.csv", file, "do", "import", "shared", "1").assertContains(t, http.StatusOK, "1 new, 1 changed")
	if p := l.as("ben").get("/replies.csv"); p.status != http.StatusOK || !strings.Contains(p.body, "opening-hours,We open at nine.,everybody\n") || !strings.Contains(p.body, "sum,'-1 is no formula,everybody\n") {
		t.Errorf("got %d %s, want 200 with both replies", p.status, p.body)
	}
}

// The patron directory page shows the directory's size, previews changes and can clear it.
func TestPatronDirectory(t *testing.T) {
	l := newLibrary(t)
	lena := l.as("lena")
	lena.get("/missed").assertContains(t, http.StatusOK, "Patron directory")
	lena.upload("/import/patrons", "", "a.csv", "name,email\nAda Quill,ada@library.example\nBen Moss,ben@library.example\nCleo Ray,c@library.example\n", "do", "import").assertContains(t, http.StatusOK, "3 people, ")
	lena.previewImport("/import/patrons", "b.csv", "name,email\nAda Quill,ada@elsewhere.example\nBen Moss,ben@library.example\nDov Lee,dov@library.example\n").
		assertContains(t, http.StatusOK, "1 new, 1 changed, 1 unchanged, 1 removed.", "Ada Quill changed", "Dov Lee dov@")
	lena.previewImport("/import/patrons", "x.csv", "colour,size\nred,9\n").assertContains(t, http.StatusUnprocessableEntity, "Nothing was changed: no name or last name column was found")
	lena.previewImport("/import/patrons", "x.csv", "name,email\n").assertContains(t, http.StatusUnprocessableEntity, "Nothing was changed: the file has no people to import")
	lena.get("/patrons").assertContains(t, http.StatusSeeOther)
	lena.get("/import/patrons").assertContains(t, http.StatusOK, "3 people are in it")
	lena.postAndFollow("/patrons/clear").assertContains(t, http.StatusOK, "The patron directory is empty.", "The directory is empty")
}

// In a consortium, each column's mapping menu lists Library once.
func TestLibraryColumnIsOfferedOnce(t *testing.T) {
	l := newLibrary(t)
	l.doAsAdmin(&desk.SetLibrary{Library: desk.Library{
		ID:          "willow",
		Name:        "Willow Library",
		Departments: []string{"reference"},
	}})

	p := l.as("rosa").previewImport("/import/faqs", "x.csv", "question,answer\nHow?,So.\n")
	if n := strings.Count(p.body, `<option value="library"`); n != 2 {
		t.Errorf("it is offered %d times for two columns", n)
	}
}

func TestUnknownColumnNeedsConfirmation(t *testing.T) {
	lena := newLibrary(t).as("lena")
	p := lena.previewImport("/import/faqs", "f.csv", "Question,Answer,Clearance\nKites?,Yes.,East\nDrums?,No.,West\n")
	p.assertContains(t, http.StatusOK, "2 not mapped", "Import 2, publish 0")

	lena.post(p.action(t, ""), "do", "import", "heading", "Clearance", "holds", "", sheet.ValueKey(sheet.AllRows, ""), "published").
		assertContains(t, http.StatusOK, "2 new", "2 public FAQs")
}
