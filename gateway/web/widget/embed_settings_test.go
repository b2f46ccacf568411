// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"reflect"
	"sync/atomic"
	"testing"

	"refdesk/cluster/desk"
)

var embedScripts = []string{"/widget.js", "/inline.js", "/faq.js"}

// change applies admin commands, and has the nodes read the departments anew.
func (h *testDesk) change(commands ...desk.Command) {
	h.t.Helper()
	for _, c := range commands {
		if err := h.store.Admin(c); err != nil {
			h.t.Fatalf("%s: %v", desk.CommandName(c), err)
		}
	}
	h.forgetDepartments()
}

// servedSettings returns the settings in the script at path.
func (h *testDesk) servedSettings(path string) (settings obj) {
	h.t.Helper()
	h.forgetDepartments()
	script := h.call("GET", path, "", nil).body
	start := bytes.Index(script, []byte(`{"department":`))
	if start < 0 {
		h.t.Fatalf("%s has no settings", path)
	}

	if err := json.NewDecoder(bytes.NewReader(script[start:])).Decode(&settings); err != nil {
		h.t.Fatalf("%s: %v", path, err)
	}
	return settings
}

func TestEmbedScriptsCarrySettings(t *testing.T) {
	h := newTestDesk(t, options{})
	const text = `"</script>\ __SAVED_SETTINGS__`
	h.change(&desk.SetWidget{Widget: desk.Widget{
		Department: "reference", Text: text, Color: "#7a1f3d", Left: true, Locale: "es",
		Invite: 30, InviteText: "__BUTTON_NAMES__", Email: "ask@library.example",
	}})
	h.open("A waiting chat is no part of the settings.")

	want := obj{
		"department": "reference", "text": text, "color": "#7a1f3d", "side": "left", "offset": 0.0, "locale": "es",
		"invite": 30.0, "inviteText": "__BUTTON_NAMES__",
	}
	for _, script := range embedScripts {
		for _, query := range []string{"reference", "+REFERENCE&ver=6.8", "", "unknown", "%22%3C"} {
			if got := h.servedSettings(script + "?for=" + query); !reflect.DeepEqual(got, want) {
				t.Errorf("%s?for=%s: settings = %v, want %v", script, query, got, want)
			}
		}

		if got := h.servedSettings(script + "?for=digital"); got["department"] != "digital" || got["text"] != nil || got["offset"] != 28.0 {
			t.Errorf("%s?for=digital: settings = %v, want its defaults", script, got)
		}
	}
}

func TestEmbedScriptsInheritColor(t *testing.T) {
	h := newConsortium(t)
	check := func(department string, want any) {
		t.Helper()
		if got := h.servedSettings("/widget.js?for=" + department)["color"]; got != want {
			t.Errorf("%s: colour = %v, want %v", department, got, want)
		}
	}

	check("south", nil)
	h.change(&desk.SetSetting{Setting: desk.Setting{Name: desk.ColorSetting, Value: "#223388"}})
	check("south", "#223388")
	check("north", "#7a1f3d")
	h.change(&desk.SetWidget{Widget: desk.Widget{Department: "north", Color: "#ffcc00"}})
	check("north", "#ffcc00")
}

func TestEmbedScriptCaching(t *testing.T) {
	h := newTestDesk(t, options{})
	revalidate := func(path string, earlier httpResult) int {
		return h.call("GET", path, "", nil, func(r *http.Request) { r.Header.Set("If-None-Match", earlier.header.Get("ETag")) }).status
	}

	for _, script := range embedScripts {
		path := script + "?for=reference"
		static := h.call("GET", script, "", nil)
		configured := h.call("GET", path, "", nil)
		if got := configured.header.Get("Cache-Control"); got != "private, max-age=60" {
			t.Errorf("%s: Cache-Control = %q, want private for a minute", path, got)
		}
		if got := static.header.Get("Cache-Control"); got != "public, max-age=300" {
			t.Errorf("%s: Cache-Control = %q, want public for five minutes", script, got)
		}
		if got := revalidate(path, configured); got != http.StatusNotModified {
			t.Errorf("%s, unchanged: status = %d, want 304", path, got)
		}

		h.change(&desk.SetWidget{Widget: desk.Widget{Department: "reference", Text: script}})
		if got := revalidate(path, configured); got != http.StatusOK {
			t.Errorf("%s, changed: status = %d, want 200", path, got)
		}
		if !bytes.Equal(h.call("GET", script+"?ver=2", "", nil).body, static.body) {
			t.Errorf("%s changed with the settings, want it static", script)
		}
	}
}

// unreadableStore is a store whose reads can be made to fail.
type unreadableStore struct {
	desk.Store
	failing atomic.Bool
}

func (s *unreadableStore) View(ctx context.Context, actor desk.Actor, f func(desk.Reader) error) error {
	if s.failing.Load() && actor == (desk.Actor{}) {
		return errors.New("disk failure")
	}
	return s.Store.View(ctx, actor, f)
}

func TestEmbedScriptsWithoutReadableSettings(t *testing.T) {
	store := new(unreadableStore)
	h := newTestDesk(t, options{store: func(s desk.Store) desk.Store {
		store.Store = s
		return store
	}})
	store.failing.Store(true)

	for _, script := range embedScripts {
		got := h.call("GET", script+"?for=reference", "", nil)
		if got.status != http.StatusOK || !bytes.Equal(got.body, h.call("GET", script, "", nil).body) {
			t.Errorf("%s: status = %d, want 200 and the static script", script, got.status)
		}
		if got := got.header.Get("Cache-Control"); got != "private, max-age=60" {
			t.Errorf("%s: Cache-Control = %q, want private for a minute", script, got)
		}
	}
}

func TestButtonTextWhileClosed(t *testing.T) {
	h := newTestDesk(t, options{})
	check := func(state, department string, wantClosed bool) {
		t.Helper()
		texts, closed := h.servedSettings("/widget.js?for=" + department)["closedTexts"].(obj)
		if closed != wantClosed {
			t.Errorf("%s: closed = %t, want %t", state, closed, wantClosed)
		}
		if closed && (texts["en"] != "Send a question" || texts["zh-hant"] != "傳送問題") {
			t.Errorf("%s: texts = %v, want translations of “Send a question”", state, texts)
		}
	}

	check("online", "reference", false)
	h.show("ana", desk.ShowDND)
	check("busy", "reference", false)
	h.as("ana", &desk.SetDuty{})
	check("no one is on duty", "reference", true)
	h.changeReference(addPartner)
	check("a partner service is offered", "reference", false)

	check("closed", "digital", true)
	h.change(&desk.SetDepartment{Department: desk.Department{ID: "digital", Name: "Digital Learning", TicketsOnly: true}})
	check("tickets only", "digital", false)
}
