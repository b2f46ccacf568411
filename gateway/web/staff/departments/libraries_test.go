// SPDX-License-Identifier: Apache-2.0

package departments_test

import (
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// The profile of the patron's library is shown beside the chat.
func TestFeesAreAnsweredFromLibraryProfile(t *testing.T) {
	v := stafftest.NewLive(t)
	v.MakeConsortium()
	v.DoAsAdmin(&desk.SetLibrary{Library: desk.Library{
		ID:          "north",
		Name:        "North Library",
		Departments: []string{"north"},
		Profile:     "## Fees\n\nTwo crowns a day.",
	}})

	if err := v.Store.Connect("nils"); err != nil {
		t.Fatal(err)
	}

	v.Do("nils", &desk.ClaimChat{Chat: stafftest.AskNorth(v.Library)})
	s := stafftest.NewScreen(t, v)
	s.SignIn("nils")
	s.Click("#list-mine .chat-row")
	s.WaitFor(`/Two crowns a day/.test($("#home-card")?.innerText) && $("#home-name").innerText === "North Library"`)
	s.CheckLayout("card")
}

// A partner's operator sees the question only after claiming the chat.
func TestQuestionAppearsOnceClaimed(t *testing.T) {
	v := stafftest.NewLive(t)
	v.MakeConsortium()
	if err := v.Store.Connect("sam"); err != nil {
		t.Fatal(err)
	}

	chat := stafftest.AskNorth(v.Library)
	s := stafftest.NewScreen(t, v)
	s.SignIn("sam")
	s.Click("#list-waiting .chat-row")
	s.WaitFor(`$("#home-name")?.innerText === "North Library" && !/What are the fees/.test(document.body.innerText)`)
	v.Do("sam", &desk.ClaimChat{Chat: chat})
	s.WaitFor(`/What are the fees/.test($("li.patron")?.innerText)`)
}

// A library's own leads can confirm its profile, partners can read it, and other libraries get 404.
func TestLeadsConfirmLibraryProfile(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.MakeConsortium()
	path := "/libraries/north/card"
	l.As("sam").Get(path).AssertContains(t, http.StatusOK, "North Library", "Fees: none.", "Last confirmed")
	if p := l.As("sam").Get(path); strings.Contains(p.Body, "confirm it") {
		t.Error("Sam is offered to confirm another library's profile")
	}

	l.As("eve").Get(path).AssertContains(t, http.StatusNotFound)
	if p := l.As("sue").Post("/libraries/north/confirm"); p.Status != http.StatusForbidden {
		t.Errorf("confirming another library's profile: status = %d, want 403", p.Status)
	}

	nora := l.As("nora")
	nora.Get(path).AssertContains(t, http.StatusOK, "Is it still up to date?")
	nora.PostAndFollow("/libraries/north/confirm", "key", "k1").AssertContains(t, http.StatusOK, "The library profile is marked as up to date")
	l.Read(func(r desk.Reader) error {
		north, err := r.Library("north")
		if err == nil && north.ProfileBy != "nora" {
			t.Errorf("profile confirmed by %q, want nora", north.ProfileBy)
		}
		return err
	})
}

// Accepting a transfer grants access to the library's profile, even for staff who are not its fallback staff.
func TestChatGrantsAccessToLibraryProfile(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.MakeConsortium()
	l.DoAsAdmin(&desk.SetDepartment{Department: desk.Department{
		ID:        "north",
		Name:      "North desk",
		Fallbacks: []string{"emil"},
	}})

	for _, a := range []string{"nils", "eve"} {
		if err := l.Store.Connect(a); err != nil {
			t.Fatal(err)
		}
	}

	chat := stafftest.AskNorth(l)
	l.Do("nils", &desk.ClaimChat{Chat: chat})
	card := "/libraries/north/card?chat=" + stafftest.Decimal(chat)
	l.As("eve").Get(card).AssertContains(t, http.StatusNotFound)
	l.Do("nils", &desk.TransferChat{Chat: chat, To: "eve"})
	l.Do("eve", &desk.AcceptTransfer{Chat: chat})
	if p := l.As("eve").Get("/chats/" + stafftest.Decimal(chat)); !strings.Contains(p.Body, `href="`+card+`"`) {
		t.Errorf("the chat page does not link to the library profile: %s", p.Text())
	}

	l.As("eve").Get(card).AssertContains(t, http.StatusOK, "Fees: none.")
}

// Leads see and export their own library's cooperative coverage. Admins see it too, but operators do
// not.
func TestLibraryStatistics(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.MakeConsortium()
	if err := l.Store.Connect("nils"); err != nil {
		t.Fatal(err)
	}

	chat := stafftest.AskNorth(l)
	l.Do("nils", &desk.ClaimChat{Chat: chat})
	l.As("nora").Get("/figures").AssertContains(t, http.StatusOK, "Cooperative coverage", "North Library September 2026 1 1 0 0 0")
	file := l.As("nora").Get("/figures/libraries.csv")
	if want := "\ufeffMonth,Library,Chats,Answered at home,Answered by partners,Not answered,Answered for partners,Who answered,For whom\n2026-09,North Library,1,1,0,0,0,,\n"; file.Body != want {
		t.Errorf("the file is %q, want %q", file.Body, want)
	}

	l.As("rosa").Get("/figures").AssertContains(t, http.StatusOK, "Cooperative coverage")
	for _, a := range []string{"sue", "nils"} {
		if strings.Contains(l.As(a).Get("/figures").Body, "Cooperative coverage") {
			t.Errorf("%s sees North's statistics", a)
		}
	}
}

// Leads can edit their library's FAQs. Shared FAQs are read-only, and other libraries' FAQs are
// hidden.
func TestLeadsWriteFAQsOfTheirLibrary(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.MakeConsortium()
	l.DoAsAdmin(&desk.SetFAQ{FAQ: desk.FAQ{
		Slug:     "how-do-i-renew",
		Question: "How do I renew?",
		Answer:   "Online.",
		State:    desk.FAQPublished,
	}})

	nora := l.As("nora")
	nora.PostAndFollow("/faqs/new", "question", "How do I renew?", "answer", "Twice.", "library", "north", "state", "published", "key", "k1").AssertContains(t, http.StatusOK, "The FAQ is published.", "Published for North Library")
	nora.Get("/faqs").AssertContains(t, http.StatusOK, "North Library", "all")
	nora.Get("/faqs/how-do-i-renew-north").AssertContains(t, http.StatusOK, "For patrons of North Library Owner")
	shared := nora.Get("/faqs/how-do-i-renew")
	shared.AssertContains(t, http.StatusOK, "Published for all libraries")
	if strings.Contains(shared.Body, "<textarea") {
		t.Error("Nora can edit a shared FAQ")
	}
	if strings.Contains(l.As("sue").Get("/faqs").Body, "how-do-i-renew-north") {
		t.Error("Sue's list includes another library's FAQ")
	}
}

// Admins add and remove libraries. Leads can edit only their own library's profile and settings.
func TestLibrariesPage(t *testing.T) {
	l := stafftest.NewLibrary(t)
	rosa := l.As("rosa")
	rosa.Get("/departments").AssertContains(t, http.StatusOK, "Do several libraries share this desk?")
	rosa.Get("/libraries").AssertContains(t, http.StatusOK, "If this desk is for one library, you can ignore this page")
	if strings.Contains(rosa.Get("/figures").Body, `href="/libraries"`) {
		t.Error("the menu links to Libraries on a desk without libraries")
	}
	rosa.Post("/libraries", "name", "Harbour Library", "key", "k0").AssertContains(t, http.StatusUnprocessableEntity, "choose at least one department")
	rosa.PostAndFollow("/libraries", "name", "Harbour Library", "departments", "reference", "key", "k1").AssertContains(t, http.StatusOK, "Next, write the library profile")
	rosa.Post("/libraries", "name", "Harbour library", "departments", "digital", "key", "k2").AssertContains(t, http.StatusUnprocessableEntity, "A library with that name already exists")

	l.MakeConsortium()
	lena := l.As("lena") // leads the reference desk
	lena.Get("/libraries").AssertContains(t, http.StatusOK, "Harbour Library", "No profile yet")
	if strings.Contains(lena.Get("/libraries").Body, "North Library") {
		t.Error("Lena's list includes another library")
	}
	lena.Get("/libraries/north").AssertContains(t, http.StatusForbidden)
	l.Do("", &desk.ChangeSites{Add: []string{"https://www.harbour.example"}})
	const button = `aria-label="Remove https://www.harbour.example"`
	if !strings.Contains(rosa.Get("/widget").Body, button) {
		t.Error("Rosa can't remove a website")
	}
	if p := lena.Get("/widget"); !strings.Contains(p.Body, "ask an admin to add or remove one") || strings.Contains(p.Body, button) {
		t.Error("Lena is offered to remove a website that may belong to another library")
	}
	change := []string{"card", "Fees: none.", "url", "WWW.harbour.example", "ring", "30", "color", "#7A1F3D", "own", "", "name", "Mine", "key"}
	lena.Save("/libraries/harbour-library", "ring", "soon", "key", "k3").AssertContains(t, http.StatusUnprocessableEntity, "a number of seconds")
	lena.SaveAndFollow("/libraries/harbour-library", append(change, "k4")...).AssertContains(t, http.StatusOK, "Harbour Library was saved")
	l.Read(func(r desk.Reader) error {
		x, err := r.Library("harbour-library")
		if err == nil && (x.Name != "Harbour Library" || x.Profile != "Fees: none." || x.URL != "https://www.harbour.example" || x.RingFallback != 30 || x.Color != "#7a1f3d") {
			t.Errorf("saved library = %+v, want the submitted values", x)
		}
		return err
	})
	if p := lena.PostBlank("/libraries/north", append(change, "k5")...); p.Status != http.StatusForbidden {
		t.Errorf("editing another library: status = %d, want 403", p.Status)
	}
	if p := lena.Get("/widget?department=reference"); p.Value("color") != "#7a1f3d" {
		t.Errorf("widget colour = %s, want #7a1f3d", p.Value("color"))
	}
	rosa.PostAndFollow("/libraries/harbour-library/remove", "key", "k6").AssertContains(t, http.StatusOK, "Its departments are still there")
}

// A desk with one library shows no consortium controls.
func TestSingleLibraryHidesConsortiumFeatures(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.DoAsAdmin(&desk.SetFAQ{FAQ: desk.FAQ{
		Slug:     "renew",
		Question: "How do I renew?",
		Answer:   "Online.",
		State:    desk.FAQPublished,
	}})

	chat := l.OpenChat("p1", "Mia", "Fees?")
	rosa := l.As("rosa")
	for _, path := range []string{"/figures", "/faqs", "/faqs/renew", "/faqs/new", "/chats/" + stafftest.Decimal(chat), "/import/faqs"} {
		p := rosa.Get(path)
		for _, word := range []string{"Cooperative coverage", "For patrons of", "All libraries", "all libraries", `name="library"`, "/libraries/", `data-label="Library"`} {
			if p.Status != http.StatusOK || strings.Contains(p.Body, word) {
				t.Errorf("%s: status = %d, want 200 and a page without %q", path, p.Status, word)
			}
		}
	}

	rosa.Get("/libraries/north/card").AssertContains(t, http.StatusNotFound)
}

// A library's lead is offered no controls for desk-wide data or another library's data.
func TestPagesRespectTenantScope(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.MakeConsortium()
	l.DoAsAdmin(&desk.SetSavedReply{SavedReply: desk.SavedReply{Name: "hello", Text: "Welcome!"}})
	l.Do("nora", &desk.SetPatrons{Hash: strings.Repeat("a", 64), Count: 1, Size: 1})

	for path, offer := range map[string]string{
		"/synonyms": `action="/synonyms"`, "/widget": `action="/widget/sites"`, "/replies": `action="/replies/delete"`, "/import/patrons": `action="/patrons/clear"`,
	} {
		if p := l.As("sue").Get(path); p.Status != http.StatusOK || strings.Contains(p.Body, offer) {
			t.Errorf("%s as a lead: status = %d, want 200 and a page without %s", path, p.Status, offer)
		}
	}

	l.As("sue").Get("/synonyms").AssertContains(t, http.StatusOK, "ask an admin")
	l.As("sue").Get("/import/patrons").AssertContains(t, http.StatusOK, "The directory is empty")
	l.Do("sue", &desk.SetSavedReply{SavedReply: desk.SavedReply{Name: "fees", Text: "None."}})
	if p := l.As("sue").Get("/replies"); strings.Count(p.Body, `action="/replies/delete"`) != 1 {
		t.Error("a lead must be offered to delete only her own library's saved reply")
	}
}
