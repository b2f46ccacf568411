// SPDX-License-Identifier: Apache-2.0

package webtest

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/coder/websocket"
	"github.com/coder/websocket/wsjson"

	"refdesk/cluster/testenv"
)

// Firefox is a headless Firefox, driven by WebDriver BiDi (https://w3c.github.io/webdriver-bidi/). It is for what can differ between
// browsers, and for one test at a time.
type Firefox struct {
	conn    *websocket.Conn
	last    int      // id of the last command
	console []string // warnings and errors since the last tab was opened
}

type object = map[string]any

// firefoxPrefs keep Firefox on this machine, where names below localhost need no lookup. It keeps storage apart by site, as for its users.
const firefoxPrefs = `
user_pref("network.dns.disabled", true);
user_pref("network.proxy.type", 0);
user_pref("network.captive-portal-service.enabled", false);
user_pref("network.connectivity-service.enabled", false);
user_pref("network.cookie.cookieBehavior", 5);
user_pref("dom.ipc.processPrelaunch.enabled", false);
`

// StartFirefox starts a Firefox that ends with the test.
func StartFirefox(t testing.TB) *Firefox {
	t.Helper()
	testenv.Integration(t)
	testenv.NeedRealClock(t)
	path, err := exec.LookPath("firefox-esr")
	if err != nil {
		testenv.Missing(t, "firefox-esr is not installed")
	}
	profile := t.TempDir()
	if err := os.WriteFile(filepath.Join(profile, "user.js"), []byte(firefoxPrefs), 0o600); err != nil {
		t.Fatal(err)
	}
	cmd := testenv.Command(path, "--headless", "--no-remote", "--profile", profile, "--remote-debugging-port", "0", "--remote-allow-system-access")
	cmd.Env = append(os.Environ(), "HOME="+profile, "MOZ_CRASHREPORTER_DISABLE=1")
	t.Cleanup(func() { _ = cmd.Wait() }) // after its group was killed
	testenv.StartGroup(t, cmd)

	var server struct {
		Host string `json:"ws_host"`
		Port int    `json:"ws_port"`
	}
	testenv.Eventually(t, "Firefox listens", func() bool {
		data, err := os.ReadFile(filepath.Join(profile, "WebDriverBiDiServer.json"))
		return err == nil && json.Unmarshal(data, &server) == nil
	})
	ctx, cancel := context.WithTimeout(t.Context(), testenv.Patience)
	defer cancel()
	conn, _, err := websocket.Dial(ctx, fmt.Sprintf("ws://%s:%d/session", server.Host, server.Port), nil) //nolint:bodyclose // Dial closes it
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = conn.CloseNow() })
	conn.SetReadLimit(-1)
	f := &Firefox{conn: conn}
	f.must(t, "session.new", object{"capabilities": object{}}, nil)
	f.must(t, "session.subscribe", object{"events": []string{"log.entryAdded"}}, nil)
	return f
}

// call sends a command, and decodes its result into out unless that is nil. It notes what the console shows meanwhile.
func (f *Firefox) call(method string, params object, out any) error {
	ctx, cancel := context.WithTimeout(context.Background(), testenv.Patience)
	defer cancel()
	f.last++
	if err := wsjson.Write(ctx, f.conn, object{"id": f.last, "method": method, "params": params}); err != nil {
		return err
	}
	for {
		var m struct {
			ID             int
			Error, Message string
			Result         json.RawMessage
			Params         struct{ Level, Text string }
		}
		switch err := wsjson.Read(ctx, f.conn, &m); {
		case err != nil:
			return err
		case m.Error != "":
			return fmt.Errorf("%s: %s", m.Error, m.Message)
		case m.ID == f.last && out == nil:
			return nil
		case m.ID == f.last:
			return json.Unmarshal(m.Result, out)
		case m.Params.Level == "warn" || m.Params.Level == "error":
			f.console = append(f.console, m.Params.Text)
		}
	}
}

func (f *Firefox) must(t testing.TB, method string, params object, out any) {
	t.Helper()
	if err := f.call(method, params, out); err != nil {
		t.Fatalf("Firefox: %s: %v", method, err)
	}
}

// remoteValue is the value of an expression.
type remoteValue struct {
	Value    any
	SharedID string // of an element
}

// evaluate evaluates an expression in a tab, a frame, or the browser's own window.
func (f *Firefox) evaluate(in, expr string) (remoteValue, error) {
	var got struct {
		Result           remoteValue
		ExceptionDetails *struct{ Text string }
	}
	err := f.call("script.evaluate", object{"expression": expr, "target": object{"context": in}, "awaitPromise": false}, &got)
	if got.ExceptionDetails != nil {
		err = errors.New(got.ExceptionDetails.Text)
	}
	return got.Result, err
}

// contextTree lists windows or tabs with their frames.
type contextTree struct {
	Contexts []struct {
		Context  string
		Children []struct{ Context string }
	}
}

// FirefoxTab is a tab of 1280 × 800 pixels with its own cookies and storage.
type FirefoxTab struct {
	f  *Firefox
	t  testing.TB
	id string
}

// Tab opens a tab, which is closed when the test ends.
func (f *Firefox) Tab(t testing.TB) *FirefoxTab {
	t.Helper()
	var made struct{ UserContext, Context string }
	f.must(t, "browser.createUserContext", object{}, &made)
	user := object{"userContext": made.UserContext}
	t.Cleanup(func() { f.must(t, "browser.removeUserContext", user, nil) })
	f.must(t, "browsingContext.create", object{"type": "tab", "userContext": made.UserContext}, &made)
	f.console = nil
	b := &FirefoxTab{f, t, made.Context}
	b.Resize(1280, 800)
	return b
}

// BlockCookies chooses "Block all cookies" in the browser's settings, until the test ends.
func (b *FirefoxTab) BlockCookies() {
	b.t.Helper()
	var windows contextTree
	b.f.must(b.t, "browsingContext.getTree", object{"moz:scope": "chrome"}, &windows)
	set := func(behavior int) {
		if _, err := b.f.evaluate(windows.Contexts[0].Context, fmt.Sprintf(`Services.prefs.setIntPref("network.cookie.cookieBehavior", %d)`, behavior)); err != nil {
			b.t.Fatal(err)
		}
	}
	set(2)
	b.t.Cleanup(func() { set(5) })
}

// Resize sets the size of the page.
func (b *FirefoxTab) Resize(width, height int) {
	b.t.Helper()
	b.f.must(b.t, "browsingContext.setViewport", object{"context": b.id, "viewport": object{"width": width, "height": height}}, nil)
}

// Navigate loads an address as if it were typed.
func (b *FirefoxTab) Navigate(url string) {
	b.t.Helper()
	b.f.must(b.t, "browsingContext.navigate", object{"context": b.id, "url": url, "wait": "interactive"}, nil)
}

// Click clicks with the mouse on the element that an expression returns.
func (b *FirefoxTab) Click(expr string) {
	b.t.Helper()
	element, err := b.f.evaluate(b.id, expr)
	if err != nil {
		b.t.Fatal(err)
	}
	b.act("pointer",
		object{"type": "pointerMove", "x": 0, "y": 0, "origin": object{"type": "element", "element": object{"sharedId": element.SharedID}}},
		object{"type": "pointerDown", "button": 0}, object{"type": "pointerUp", "button": 0})
}

func (b *FirefoxTab) act(device string, actions ...object) {
	b.t.Helper()
	b.f.must(b.t, "input.performActions", object{"context": b.id, "actions": []object{{"type": device, "id": device, "actions": actions}}}, nil)
}

// Until waits until a JavaScript expression is true. The error says why it never was.
func (b *FirefoxTab) Until(expr string) error {
	return testenv.Poll(func() error { return b.holds(b.id, expr) })
}

// UntilInFrame is Until in the page's first frame, of whatever site.
func (b *FirefoxTab) UntilInFrame(expr string) error {
	return testenv.Poll(func() error {
		var tabs contextTree
		if err := b.f.call("browsingContext.getTree", object{"root": b.id}, &tabs); err != nil || len(tabs.Contexts[0].Children) == 0 {
			return errors.Join(err, errors.New("there is no frame"))
		}
		return b.holds(tabs.Contexts[0].Children[0].Context, expr)
	})
}

func (b *FirefoxTab) holds(in, expr string) error {
	got, err := b.f.evaluate(in, "Boolean("+expr+")")
	if is, _ := got.Value.(bool); err == nil && !is {
		return errors.New("not true")
	}
	return err
}

// Console lists the warnings and errors that scripts have written to the console, or thrown.
func (b *FirefoxTab) Console() []string {
	b.t.Helper()
	b.f.must(b.t, "session.status", object{}, nil) // reads what has come since the last command
	return b.f.console
}
