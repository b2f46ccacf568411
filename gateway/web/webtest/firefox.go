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

	"refdesk/cluster/lib/testenv"
)

// Firefox is a headless Firefox, driven by WebDriver BiDi (https://w3c.github.io/webdriver-bidi/).
// Use it for behaviour that differs between browsers. It is not safe for concurrent use.
type Firefox struct {
	conn    *websocket.Conn
	lastID  int      // id of the last command
	console []string // warnings and errors since the last tab was opened
}

type object = map[string]any

// firefoxPrefs disables DNS and background traffic (*.localhost needs no lookup), and partitions
// storage by site, as Firefox does for real users.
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
		testenv.SkipMissing(t, "firefox-esr is not installed")
	}

	profile := t.TempDir()
	if err := os.WriteFile(filepath.Join(profile, "user.js"), []byte(firefoxPrefs), 0o600); err != nil {
		t.Fatal(err)
	}

	cmd := testenv.Command(path, "--headless", "--no-remote", "--profile", profile,
		"--remote-debugging-port", "0", "--remote-allow-system-access")
	cmd.Env = append(os.Environ(), "HOME="+profile, "MOZ_CRASHREPORTER_DISABLE=1")
	t.Cleanup(func() { _ = cmd.Wait() }) // runs after the process group is killed
	testenv.StartGroup(t, cmd)

	var server struct {
		Host string `json:"ws_host"`
		Port int    `json:"ws_port"`
	}
	testenv.Eventually(t, "Firefox listens", func() bool {
		data, err := os.ReadFile(filepath.Join(profile, "WebDriverBiDiServer.json"))
		return err == nil && json.Unmarshal(data, &server) == nil
	})

	ctx, cancel := context.WithTimeout(t.Context(), testenv.Timeout)
	defer cancel()
	endpoint := fmt.Sprintf("ws://%s:%d/session", server.Host, server.Port)
	conn, _, err := websocket.Dial(ctx, endpoint, nil) //nolint:bodyclose // Dial closes it
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = conn.CloseNow() })
	conn.SetReadLimit(-1)

	f := &Firefox{conn: conn}
	f.mustCall(t, "session.new", object{"capabilities": object{}}, nil)
	f.mustCall(t, "session.subscribe", object{"events": []string{"log.entryAdded"}}, nil)
	return f
}

// call sends a command and decodes its result into out, which may be nil. It records console
// messages that arrive in the meantime.
func (f *Firefox) call(method string, params object, out any) error {
	ctx, cancel := context.WithTimeout(context.Background(), testenv.Timeout)
	defer cancel()

	f.lastID++
	if err := wsjson.Write(ctx, f.conn, object{"id": f.lastID, "method": method, "params": params}); err != nil {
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
		case m.ID == f.lastID && out == nil:
			return nil
		case m.ID == f.lastID:
			return json.Unmarshal(m.Result, out)
		case m.Params.Level == "warn" || m.Params.Level == "error":
			f.console = append(f.console, m.Params.Text)
		}
	}
}

func (f *Firefox) mustCall(t testing.TB, method string, params object, out any) {
	t.Helper()
	if err := f.call(method, params, out); err != nil {
		t.Fatalf("Firefox: %s: %v", method, err)
	}
}

// remoteValue is the value of an expression.
type remoteValue struct {
	Value    any
	SharedID string // set if the value is an element
}

// evaluate evaluates an expression in a tab, a frame, or the browser's own window.
func (f *Firefox) evaluate(contextID, expr string) (remoteValue, error) {
	var got struct {
		Result           remoteValue
		ExceptionDetails *struct{ Text string }
	}

	params := object{"expression": expr, "target": object{"context": contextID}, "awaitPromise": false}
	err := f.call("script.evaluate", params, &got)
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
	var created struct{ UserContext, Context string }
	f.mustCall(t, "browser.createUserContext", object{}, &created)
	user := object{"userContext": created.UserContext}
	t.Cleanup(func() { f.mustCall(t, "browser.removeUserContext", user, nil) })
	f.mustCall(t, "browsingContext.create", object{"type": "tab", "userContext": created.UserContext}, &created)

	f.console = nil
	b := &FirefoxTab{f, t, created.Context}
	b.Resize(1280, 800)
	return b
}

// BlockCookies chooses "Block all cookies" in the browser's settings, until the test ends.
func (b *FirefoxTab) BlockCookies() {
	b.t.Helper()
	var windows contextTree
	b.f.mustCall(b.t, "browsingContext.getTree", object{"moz:scope": "chrome"}, &windows)
	set := func(behavior int) {
		script := fmt.Sprintf(`Services.prefs.setIntPref("network.cookie.cookieBehavior", %d)`, behavior)
		if _, err := b.f.evaluate(windows.Contexts[0].Context, script); err != nil {
			b.t.Fatal(err)
		}
	}

	set(2)
	b.t.Cleanup(func() { set(5) })
}

// Resize sets the size of the page.
func (b *FirefoxTab) Resize(width, height int) {
	b.t.Helper()
	viewport := object{"width": width, "height": height}
	b.f.mustCall(b.t, "browsingContext.setViewport", object{"context": b.id, "viewport": viewport}, nil)
}

// Navigate loads url and waits until the document is interactive.
func (b *FirefoxTab) Navigate(url string) {
	b.t.Helper()
	b.f.mustCall(b.t, "browsingContext.navigate", object{"context": b.id, "url": url, "wait": "interactive"}, nil)
}

// Click clicks with the mouse on the element that an expression returns.
func (b *FirefoxTab) Click(expr string) {
	b.t.Helper()
	element, err := b.f.evaluate(b.id, expr)
	if err != nil {
		b.t.Fatal(err)
	}

	origin := object{"type": "element", "element": object{"sharedId": element.SharedID}}
	b.act("pointer",
		object{"type": "pointerMove", "x": 0, "y": 0, "origin": origin},
		object{"type": "pointerDown", "button": 0}, object{"type": "pointerUp", "button": 0})
}

func (b *FirefoxTab) act(device string, actions ...object) {
	b.t.Helper()
	source := object{"type": device, "id": device, "actions": actions}
	b.f.mustCall(b.t, "input.performActions", object{"context": b.id, "actions": []object{source}}, nil)
}

// Until waits until a JavaScript expression is true, and returns the last failure on timeout.
func (b *FirefoxTab) Until(expr string) error {
	return testenv.Poll(func() error { return b.checkTrue(b.id, expr) })
}

// UntilInFrame is like Until but evaluates expr in the page's first frame, even if cross-origin.
func (b *FirefoxTab) UntilInFrame(expr string) error {
	return testenv.Poll(func() error {
		var tabs contextTree
		err := b.f.call("browsingContext.getTree", object{"root": b.id}, &tabs)
		if err != nil || len(tabs.Contexts[0].Children) == 0 {
			return errors.Join(err, errors.New("there is no frame"))
		}
		return b.checkTrue(tabs.Contexts[0].Children[0].Context, expr)
	})
}

func (b *FirefoxTab) checkTrue(contextID, expr string) error {
	got, err := b.f.evaluate(contextID, "Boolean("+expr+")")
	if is, _ := got.Value.(bool); err == nil && !is {
		return errors.New("not true")
	}
	return err
}

// Console lists the warnings and errors that scripts have written to the console, or thrown.
func (b *FirefoxTab) Console() []string {
	b.t.Helper()
	b.f.mustCall(b.t, "session.status", object{}, nil) // drains pending log events
	return b.f.console
}
