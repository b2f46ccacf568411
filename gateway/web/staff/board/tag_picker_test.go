// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"slices"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// Typing filters the tag picker, ignoring accents, and a space selects nothing. Practice chats use the
// same picker.
func TestBrowserTagsByTyping(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	v.DoAsAdmin(&desk.SetDepartment{Department: desk.Department{
		ID:      "reference",
		Name:    "Reference",
		Default: true,
		Hours:   rota.AlwaysOpen(),
		Tags:    []string{"card and account", "Éditions anciennes", "local history", "local newspapers", "printing", "renewals"},
	}})
	n := v.OpenChat("p1", "Mia", "Who built the bridge?")
	v.Do("ana", &desk.ClaimChat{Chat: n})
	v.Do("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Anna Quill, in 1921."})
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Click("#list-mine .chat-row")
	s.Click("[data-command=close]")
	const chosen = `all("dialog[open] .picks :checked").map((e) => e.value).join()`
	const marked = `$("dialog[open] .marked") && $("dialog[open] .marked").textContent.trim()`
	s.WaitFor(`$("dialog[open]") && document.activeElement === $("dialog[open] input[type=search]")`)
	s.Press("local ")
	s.WaitFor(marked + ` === "local history" && ` + chosen + ` === ""`)
	s.CheckLayout("tags")
	s.Press(kb.ArrowDown)
	s.WaitFor(marked + ` === "local newspapers"`)
	s.Press("history")
	s.WaitFor(marked + ` === "local history"`)
	s.Enter()
	s.WaitFor(chosen + ` === "local history" && $("dialog[open] input[type=search]").value === ""`)
	s.Press("editions")
	s.WaitFor(marked + ` === "Éditions anciennes"`)
	for range "editions" {
		s.Press(kb.Backspace)
	}
	s.Enter()
	s.WaitFor(`!$("dialog[open]") && $("#pane-facts").textContent.includes("closed")`)
	if chat := v.Chat(n); !slices.Equal(chat.Tags, []string{"local history"}) {
		t.Errorf("tags = %v, want [local history]", chat.Tags)
	}

	s.Do(chromedp.KeyEvent(kb.Escape))
	s.Click("#practise")
	s.WaitFor(`$("[accesskey=t]")`)
	s.Click("[accesskey=t]")
	s.WaitFor(`$("#pane-title").textContent.includes("Robin")`)
	s.Click("[data-command=close]")
	s.WaitFor(`all("dialog[open] .picks .pick").length === 6 && document.activeElement === $("dialog[open] input[type=search]")`)
}

func TestBrowserTagsBySearchAndClick(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	v.DoAsAdmin(&desk.SetDepartment{Department: desk.Department{
		ID:      "reference",
		Name:    "Reference",
		Default: true,
		Hours:   rota.AlwaysOpen(),
		Tags:    []string{"printing", "renewals"},
	}})
	s, chats := startShift(t, v, "Mia")
	s.Choose("close")
	s.Click("dialog[open] [type=search]")
	s.Press("renew")
	s.WaitFor(`$("dialog[open] [type=search]:invalid")`)

	s.Click("dialog[open] .marked")
	s.Click(formSubmit)
	s.WaitFor(`!$("dialog[open]")`)
	if got := v.Chat(chats[0]).Tags; !slices.Equal(got, []string{"renewals"}) {
		t.Errorf("tags = %v, want [renewals]", got)
	}
}

func TestBrowserTypedTagsExplainCommas(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	v.DoAsAdmin(&desk.SetDepartment{Department: desk.Department{ID: "reference", Name: "Reference", Default: true, Hours: rota.AlwaysOpen()}})
	n := v.OpenChat("p1", "Mia", "Who built the bridge?")
	v.Do("ana", &desk.ClaimChat{Chat: n})
	v.Do("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Anna Quill, in 1921."})
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Click("#list-mine .chat-row")

	s.Choose("tag")
	s.WaitFor(`$("dialog[open] textarea")?.ariaDescribedByElements?.[0].textContent === "Commas also separate tags."`)
	s.CheckLayout("typed-tags")

	s.Click("dialog[open] textarea")
	s.Press("bridges, local history")
	s.Run(`$("dialog[open] form").requestSubmit()`)
	s.WaitFor(`!$("dialog[open]")`)
	if got, want := v.Chat(n).Tags, []string{"bridges", "local history"}; !slices.Equal(got, want) {
		t.Errorf("tags = %q, want %q", got, want)
	}
}
