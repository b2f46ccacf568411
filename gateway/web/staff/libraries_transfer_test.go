// SPDX-License-Identifier: Apache-2.0

package staff_test

import (
	"archive/zip"
	"context"
	"net/http"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/conversationfile"
	"refdesk/gateway/ops/importer"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func lacks(t *testing.T, p stafftest.Page, words ...string) {
	t.Helper()
	for _, w := range words {
		if strings.Contains(p.Body, w) {
			t.Errorf("the page reveals %q", w)
		}
	}
}

// A ticket can be assigned only within its library or to a partner, and its library still sees where
// it is.
func TestATicketIsOfferedToPartners(t *testing.T) {
	c := newConsortium(t)
	nora := c.As("nora")
	path := stafftest.TicketURL(c.ticket)
	nora.Get(path).AssertContains(t, http.StatusOK, "South desk", "Sam of South")
	lacks(t, nora.Get(path), "East desk", "Eve of East")
	lacks(t, nora.Get("/departments"), "East desk")
	lacks(t, nora.Get("/tickets/new"), "East desk")
	nora.Post("/tickets/new", "key", "k0", "department", "east", "subject", "Maps").AssertContains(t, http.StatusUnprocessableEntity, "a library that yours doesn")
	lacks(t, c.As("sue").Get("/widget"), "North desk")
	if p := nora.PostAndFollow(path+"/assign", "key", "k1", "to", "eve"); !strings.Contains(p.Text(), "t a partner") {
		t.Errorf("assigning to a non-partner was not refused: %s", p.Text())
	}

	nora.PostAndFollow(path+"/assign", "key", "k2", "department", "south").AssertContains(t, http.StatusOK, "Assigned to South desk")
	lacks(t, nora.Get(path), `value="north" aria-current`) // so that she can take it back
}

func TestLeadsManageTheirStaff(t *testing.T) {
	c := newConsortium(t)
	nora := c.As("nora")
	path := "/libraries/north/people/nils"
	nora.Get(path).AssertContains(t, http.StatusOK, "Edit nils", "Disable this account")
	nora.SaveAndFollow(path, "key", "k1", "name", "Nils Berg", "role", "lead", "departments", "north").AssertContains(t, http.StatusOK, "Nils Berg was updated")
	nora.Get("/libraries/north/people/sam").AssertContains(t, http.StatusNotFound)
	nora.PostAndFollow(path+"/disable", "key", "k2").AssertContains(t, http.StatusOK, "Nils Berg is signed out everywhere")
}

func TestAddingSecondLibraryAsksForFAQOwner(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.DoAsAdmin(&desk.SetFAQ{FAQ: desk.FAQ{
		Slug:     "print",
		Question: "Printing?",
		Answer:   "Mail it.",
		State:    desk.FAQPublished,
	}})

	rosa := l.As("rosa")
	lacks(t, rosa.Get("/libraries"), "Choose their owner.")
	rosa.PostAndFollow("/libraries", "key", "k1", "name", "First", "departments", "reference")
	rosa.Get("/libraries").AssertContains(t, http.StatusOK, "The desk has 1 FAQ without a library. Choose their owner.")
	rosa.PostAndFollow("/libraries", "key", "k2", "name", "Second", "departments", "digital", "whose", "first").AssertContains(t, http.StatusOK, "First now owns 1 FAQ")
	lacks(t, rosa.Get("/libraries"), "Content without a library")
}

// Another desk can read a library's export, and removing the library shows the consequences first.
func TestLibraryExport(t *testing.T) {
	c := newConsortium(t)
	c.Do("", &desk.AskQuestion{ID: "s", Department: "south", Question: "Southern?", Email: "s@patron.test"})
	c.Do("nils", &desk.ClaimChat{Chat: c.chat})
	c.Do("nils", &desk.CloseChat{Chat: c.chat, Force: true})
	rosa := c.As("rosa")
	body := rosa.Get("/libraries/north/export.zip").Body
	z, err := zip.NewReader(strings.NewReader(body), int64(len(body)))
	if err != nil {
		t.Fatal(err)
	}

	other := stafftest.NewLibrary(t)
	admin := desk.Actor{Kind: desk.AdminKind}
	other.DoAsAdmin(&desk.SetDepartment{Department: desk.Department{ID: "north", Name: "North desk"}})
	d := &importer.Importer{
		Store: other.Store,
		Actor: admin,
		Do: func(ctx context.Context, x desk.Command) (desk.Result, error) {
			return other.Store.Do(ctx, desk.Request{Actor: admin, Command: x})
		},
	}

	for name, want := range map[string]struct {
		kind desk.ImportKind
		rows int
	}{
		"chats.csv": {desk.ImportedChats, 2}, "tickets.csv": {desk.ImportedChats, 1}, "faqs.csv": {desk.ImportedFAQs, 1},
		"replies.csv": {desk.ImportedSavedReplies, 1}, "people.csv": {desk.ImportedStaff, 2},
	} {
		f, err := z.Open(name)
		if err != nil {
			t.Fatal(err)
		}
		plan, err := d.Plan(t.Context(), want.kind, &importer.File{Body: f, Import: desk.Import{Name: name, At: c.Store.Now()}})
		if err != nil || len(plan.Rows) != want.rows || plan.Skipped > 0 {
			t.Errorf("reimporting %s: got %+v, %v; want every row", name, plan, err)
		}
	}

	tickets, err := z.Open("tickets.csv")
	if err != nil {
		t.Fatal(err)
	}
	if f, err := conversationfile.Read(tickets, conversationfile.Options{Zone: time.UTC, Now: c.Store.Now().Std()}); err != nil || f.Kind != desk.ImportedTickets {
		t.Errorf("the exported tickets cannot be imported as tickets: %v", err)
	}

	rosa.Get("/libraries/north/remove").AssertContains(t, http.StatusOK, "stay private", "1 open ticket and 1 urgent chat", "directory of 1 person is removed")
	rosa.Get("/libraries/north/remove?to=east").AssertContains(t, http.StatusOK, "The contacts of East Library can read its 1 urgent chat", "The FAQs become drafts", "Transfer data to East Library and remove library")
	rosa.PostAndFollow("/libraries/north/remove", "key", "k1").AssertContains(t, http.StatusOK, "The library was removed")
}

// FAQs transferred from a removed library become drafts, so that they are reviewed before patrons see
// them.
func TestInheritedFAQsAreDrafts(t *testing.T) {
	c := newConsortium(t)
	c.DoAsAdmin(&desk.SetFAQ{FAQ: desk.FAQ{
		Slug:     "north-fees",
		Question: "Are there fees?",
		Answer:   "No.",
		State:    desk.FAQPublished,
		Library:  "north",
	}})

	c.DoAsAdmin(&desk.RemoveLibrary{ID: "north", To: "east"})
	c.Read(func(rd desk.Reader) error {
		faq, err := rd.FAQ("north-fees")
		if err == nil && (faq.Library != "east" || faq.State != desk.FAQDraft) {
			t.Errorf("the FAQ is %s in library %s, want a draft in east", faq.State, faq.Library)
		}
		return err
	})
}
