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

const faqsBySite = "Question,Answer,Site,Author\nKites?,Yes.,Web,bokoro\nSafe?,1234,Intranet,\"Lima, Ana\"\n"

func TestImportValueMapping(t *testing.T) {
	l := stafftest.NewLibrary(t)
	lena := l.As("lena")
	at := lena.Upload("/import/faqs", "", "f.csv", faqsBySite).Location()
	intranet := sheet.ValueKey("Site", "Intranet")
	lena.Get(at).AssertContains(t, http.StatusOK, "3 not mapped", "Use Ben Okoro", "Import 2, publish 0")
	lena.Get(at+"?tab=rows&value="+intranet).AssertContains(t, http.StatusOK, "Line 3: Safe?")
	lena.Get(at+"?tab=rows&outcome=draft").AssertContains(t, http.StatusOK, "Showing 2 of 2")
	lena.Get(at+"?tab=warnings").AssertContains(t, http.StatusOK, "«Web» in the column «Site» is not mapped")

	lena.Post(at, "do", "import", intranet, "staff-only").AssertContains(t, http.StatusOK, "1 draft, 0 public FAQs, 1 staff-only FAQ")
	if got := stafftest.ReadFAQ(l, "kites"); got.State != desk.FAQDraft || got.Owner != "" {
		t.Errorf("got %+v, want a draft without an owner", got)
	}
}

func TestMappingOneColumnLeavesOthersUndecided(t *testing.T) {
	const file = "Question,Ours,Status,Shown\nKites?,Yes.,Published,Front\nSafe?,1234,Published,Back\n"
	lena := stafftest.NewLibrary(t).As("lena")
	at := lena.Upload("/import/faqs", "", "f.csv", file).Location()
	if got := lena.Get(at).Body; !strings.Contains(got, `name="undecided" value="Shown"`) {
		t.Fatalf("got %s, want the column Shown to be undecided", got)
	}

	columns := []string{"heading", "Ours", "holds", "answer", "undecided", "Ours", "heading", "Shown", "holds", ""}
	lena.PostAndFollow(at, append(columns, "undecided", "Shown")...).AssertContains(t, http.StatusOK, "2 not mapped", "Import 2, publish 0")

	ignored := lena.PostAndFollow(at, columns...)
	ignored.AssertContains(t, http.StatusOK, "Import 2, publish 2")
	if strings.Contains(ignored.Body, `name="undecided"`) {
		t.Error("got an undecided column, want the choice to ignore it kept")
	}
}

func TestImportAsksAboutLibAnswersGroups(t *testing.T) {
	const file = "Question,Answer,Status,Group\nKites?,Yes.,Public,Ask us\nSafe?,1234,Public,Desk manual\n"
	lena := stafftest.NewLibrary(t).As("lena")
	at := lena.Upload("/import/faqs", "", "f.csv", file).Location()
	lena.Get(at).AssertContains(t, http.StatusOK, "2 not mapped", "Import 2, publish 0")
	lena.PostAndFollow(at, sheet.ValueKey("Group", "Ask us"), "published").AssertContains(t, http.StatusOK, "Import 2, publish 1")
}

func TestRotaValueMapping(t *testing.T) {
	const file = "Body,days,from,to\nOwl,mon,9,13\n"
	lena := stafftest.NewLibrary(t).As("lena")
	fields := []string{"review", "1", "heading", "Body", "holds", "who"}
	lena.Upload("/rota/reference/preview", "", "r.csv", file, fields...).AssertContains(t, http.StatusUnprocessableEntity, "Owl 1 row Not mapped")

	done := lena.Upload("/rota/reference/import", "", "r.csv", file, append(fields, sheet.ValueKey("Body", "Owl"), "ana")...)
	lena.Get(done.Location()).AssertContains(t, http.StatusOK, "1 added")
}

func TestBrowserImportMapping(t *testing.T) {
	v := stafftest.NewLive(t)
	at := v.As("lena").Upload("/import/faqs", "", "f.csv", faqsBySite).Location()

	s := stafftest.NewScreen(t, v)
	s.SignIn("lena")
	s.Open(at)
	s.CheckLayout("import-mapping")
	s.Run(`$(".mapping .suggested").click()`)
	s.Run(`Object.assign($("[aria-label='Import Web as']"), { value: "published" }).dispatchEvent(new Event("change", { bubbles: true }))`)
	s.WaitFor(`$("[value=import]").textContent === "Import 2, publish 1" && $(".mapping .badge").textContent === "1 not mapped"`)
}

func TestBrowserImportsStagedFile(t *testing.T) {
	for _, tc := range []struct{ name, who, path, file string }{
		{"own-replies", "ana", "/import/replies", "Name,Text\nhours,We open at nine.\n"},
		{"faq-text", "lena", "/import/faqs", "# Do you lend kites?\n\nYes.\n"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			v := stafftest.NewLive(t)
			at := v.As(tc.who).Upload(tc.path, "", "file.txt", tc.file).Location()

			s := stafftest.NewScreen(t, v)
			s.SignIn(tc.who)
			s.Open(at)
			s.CheckLayout("import-" + tc.name)
			s.Run(`$("[value=import]").click()`)
			s.WaitFor(`$(".planned caption")?.textContent === "Imported"`)
		})
	}
}

func TestBrowserRotaPreviewKeepsFile(t *testing.T) {
	s := stafftest.NewScreen(t, stafftest.NewLive(t))
	s.SignIn("lena")
	s.Open("/rota/reference?view=import")
	s.Run(`(() => {
		const data = new DataTransfer();
		data.items.add(new File(["Body,days,from,to\nOwl,mon,9,13\n"], "r.csv"));
		$("#file").files = data.files;
		$("[data-mapping] [value=try]").click();
	})()`)
	s.WaitFor(`$("#holds-0") !== null && $("#file").files.length === 1`)
}

func TestPreviewAsksAboutColumnsAndShowsOverwrites(t *testing.T) {
	lena := stafftest.NewLibrary(t).As("lena")
	lena.Upload("/import/faqs", "", "f.csv", "Question,Answer\nKites?,No.\n", "do", "import")

	at := lena.Upload("/import/faqs", "", "f.csv", "Question,Answer,Shelf\nKites?,Yes.,By the door on the east side\n").Location()
	lena.Get(at).AssertContains(t, http.StatusOK, "this unrecognised column?", "Overwrites the answer «No.»", "stays published")
}

func TestImportAsksAboutColumnOfSentences(t *testing.T) {
	lena := stafftest.NewLibrary(t).As("lena")
	at := lena.Upload("/import/chats", "", "t.csv", "Date,Subject,Enquiry\n2020-03-16,Atlas,Do you hold the tithe map?\n").Location()
	if got := lena.Get(at).Body; !strings.Contains(got, `value="?" selected`) || strings.Contains(got, `name="undecided"`) {
		t.Fatalf("got %s, want no default for the column Enquiry", got)
	}

	fields := []string{"kind", "tickets", "heading", "Enquiry", "holds"}
	lena.PostAndFollow(at, append(fields, "?")...).AssertContains(t, http.StatusUnprocessableEntity, "«Enquiry» may hold")
	lena.PostAndFollow(at, append(fields, "")...).AssertContains(t, http.StatusOK, "Patron: Atlas")
	lena.PostAndFollow(at, append(fields, "message")...).AssertContains(t, http.StatusOK, "Patron: Do you hold")
}

func TestTallyNeedsAChoiceForEachColumnOfCounts(t *testing.T) {
	lena := stafftest.NewLibrary(t).As("lena")
	at := lena.Upload("/import/questions", "", "t.csv", "Date,Maps,Fees\n2020-03-16,12,9\n2020-03-17,4,6\n", "do", "import").Location()
	if got := lena.Get(at).Body; strings.Count(got, `value="?" selected`) != 2 || strings.Contains(got, `value="import"`) {
		t.Fatalf("got %s, want no default for Maps and Fees, and no Import button", got)
	}

	choose := func(do, maps, fees string) []string {
		return []string{"do", do, "heading", "Maps", "holds", maps, "heading", "Fees", "holds", fees}
	}
	lena.Post(at, choose("import", "?", "?")...).AssertContains(t, http.StatusUnprocessableEntity, "«Maps», «Fees» may hold numbers")
	lena.Post(at, choose("import", "", "?")...).AssertContains(t, http.StatusUnprocessableEntity, "«Fees» may hold numbers")
	lena.Post(at, choose("import", "topic heading", "?")...).AssertContains(t, http.StatusUnprocessableEntity, "«Fees» may hold numbers")
	lena.PostAndFollow(at, choose("try", "", "")...).AssertContains(t, http.StatusOK, "Import 2 questions")
	lena.Post(at, choose("import", "topic heading", "topic heading")...).AssertContains(t, http.StatusOK, "31 new")
}

func TestBrowserTallyMapping(t *testing.T) {
	v := stafftest.NewLive(t)
	at := v.As("lena").Upload("/import/questions", "", "t.csv", "Date,Maps,Fees,Total\n2020-03-16,12,9,21\n2020-03-17,4,6,10\n").Location()

	s := stafftest.NewScreen(t, v)
	s.SignIn("lena")
	s.Open(at)
	s.CheckLayout("import-tally")
	s.Run(`$("#holds-1").value = $("#holds-2").value = "topic heading"`)
	s.Run(`$("#holds-2").dispatchEvent(new Event("change", { bubbles: true }))`)
	s.WaitFor(`$("[value=import]")?.textContent === "Import 31 questions"`)
}
