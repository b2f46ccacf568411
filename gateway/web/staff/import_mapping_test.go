// SPDX-License-Identifier: Apache-2.0

package staff

import (
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/sheet"
)

const faqsBySite = "Question,Answer,Site,Author\nKites?,Yes.,Web,bokoro\nSafe?,1234,Intranet,\"Lima, Ana\"\n"

func TestImportValueMapping(t *testing.T) {
	l := newLibrary(t)
	l.doAsAdmin(&desk.RaiseLevel{Level: desk.Level})
	lena := l.as("lena")
	at := lena.upload("/import/faqs", "", "f.csv", faqsBySite).location()
	intranet := sheet.ValueKey("Site", "Intranet")
	lena.get(at).assertContains(t, http.StatusOK, "3 not mapped", "Use Ben Okoro", "Import 2, publish 0")
	lena.get(at+"?tab=rows&value="+intranet).assertContains(t, http.StatusOK, "Line 3: Safe?")
	lena.get(at+"?tab=rows&outcome=draft").assertContains(t, http.StatusOK, "Showing 2 of 2")
	lena.get(at+"?tab=warnings").assertContains(t, http.StatusOK, "«Web» in the column «Site» is not mapped")

	lena.post(at, "do", "import", intranet, "staff-only").assertContains(t, http.StatusOK, "1 draft, 0 public FAQs, 1 staff-only FAQ")
	if got := l.faq("kites"); got.State != desk.FAQDraft || got.Owner != "" {
		t.Errorf("got %+v, want a draft without an owner", got)
	}
}

func TestMappingOneColumnLeavesOthersUndecided(t *testing.T) {
	const file = "Question,Ours,Status,Shown\nKites?,Yes.,Published,Front\nSafe?,1234,Published,Back\n"
	lena := newLibrary(t).as("lena")
	at := lena.upload("/import/faqs", "", "f.csv", file).location()
	if got := lena.get(at).body; !strings.Contains(got, `name="undecided" value="Shown"`) {
		t.Fatalf("got %s, want the column Shown to be undecided", got)
	}

	columns := []string{"heading", "Ours", "holds", "answer", "undecided", "Ours", "heading", "Shown", "holds", ""}
	lena.postAndFollow(at, append(columns, "undecided", "Shown")...).assertContains(t, http.StatusOK, "2 not mapped", "Import 2, publish 0")

	ignored := lena.postAndFollow(at, columns...)
	ignored.assertContains(t, http.StatusOK, "Import 2, publish 2")
	if strings.Contains(ignored.body, `name="undecided"`) {
		t.Error("got an undecided column, want the choice to ignore it kept")
	}
}

func TestImportAsksAboutLibAnswersGroups(t *testing.T) {
	const file = "Question,Answer,Status,Group\nKites?,Yes.,Public,Ask us\nSafe?,1234,Public,Desk manual\n"
	lena := newLibrary(t).as("lena")
	at := lena.upload("/import/faqs", "", "f.csv", file).location()
	lena.get(at).assertContains(t, http.StatusOK, "2 not mapped", "Import 2, publish 0")
	lena.postAndFollow(at, sheet.ValueKey("Group", "Ask us"), "published").assertContains(t, http.StatusOK, "Import 2, publish 1")
}

func TestRotaValueMapping(t *testing.T) {
	const file = "Body,days,from,to\nOwl,mon,9,13\n"
	lena := newLibrary(t).as("lena")
	fields := []string{"review", "1", "heading", "Body", "holds", "who"}
	lena.upload("/rota/reference/preview", "", "r.csv", file, fields...).assertContains(t, http.StatusUnprocessableEntity, "Owl 1 row Not mapped")

	done := lena.upload("/rota/reference/import", "", "r.csv", file, append(fields, sheet.ValueKey("Body", "Owl"), "ana")...)
	lena.get(done.location()).assertContains(t, http.StatusOK, "1 added")
}

func TestBrowserImportMapping(t *testing.T) {
	v := newLive(t)
	v.doAsAdmin(&desk.RaiseLevel{Level: desk.Level})
	at := v.as("lena").upload("/import/faqs", "", "f.csv", faqsBySite).location()

	s := newScreen(t, v)
	s.signIn("lena")
	s.open(at)
	s.checkLayout("import-mapping")
	s.run(`$(".mapping .suggested").click()`)
	s.run(`Object.assign($("[aria-label='Import Web as']"), { value: "published" }).dispatchEvent(new Event("change", { bubbles: true }))`)
	s.waitFor(`$("[value=import]").textContent === "Import 2, publish 1" && $(".mapping .badge").textContent === "1 not mapped"`)
}

func TestBrowserRotaPreviewKeepsFile(t *testing.T) {
	s := newScreen(t, newLive(t))
	s.signIn("lena")
	s.open("/rota/reference?view=import")
	s.run(`(() => {
		const data = new DataTransfer();
		data.items.add(new File(["Body,days,from,to\nOwl,mon,9,13\n"], "r.csv"));
		$("#file").files = data.files;
		$("[data-mapping] [value=try]").click();
	})()`)
	s.waitFor(`$("#holds-0") !== null && $("#file").files.length === 1`)
}

func TestPreviewAsksAboutColumnsAndShowsOverwrites(t *testing.T) {
	lena := newLibrary(t).as("lena")
	lena.upload("/import/faqs", "", "f.csv", "Question,Answer\nKites?,No.\n", "do", "import")

	at := lena.upload("/import/faqs", "", "f.csv", "Question,Answer,Shelf\nKites?,Yes.,East\n").location()
	lena.get(at).assertContains(t, http.StatusOK, "this unrecognised column?", "Overwrites the answer «No.»", "stays published")
}
