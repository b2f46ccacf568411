// SPDX-License-Identifier: Apache-2.0

package webtest

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"testing"
	"time"

	"refdesk/cluster/lib/testenv"
)

// WebKit is a window of WebKitGTK, which shares its engine with Safari, driven by WebDriver
// (https://w3c.github.io/webdriver/). It is not safe for concurrent use.
type WebKit struct {
	t   testing.TB
	url string // base URL of commands
}

// StartWebKit opens a window of the laptop size on a private display, until the test ends.
func StartWebKit(t testing.TB) *WebKit {
	t.Helper()
	testenv.Integration(t)
	testenv.NeedRealClock(t)
	for _, program := range []string{"WebKitWebDriver", "Xvfb"} {
		if _, err := exec.LookPath(program); err != nil {
			testenv.SkipMissing(t, program+" is not installed")
		}
	}

	port := strconv.Itoa(testenv.Ports(t, 1))
	driver := testenv.Command("WebKitWebDriver", "--host=127.0.0.1", "--port="+port)
	driver.Env = []string{
		"PATH=" + os.Getenv("PATH"),
		"HOME=" + webKitHome(t),
		"DISPLAY=" + startDisplay(t),
		"LANG=C.UTF-8",

		// Use no desktop services, graphics drivers or media plugins, even if they are installed.
		"DBUS_SESSION_BUS_ADDRESS=disabled:",
		"NO_AT_BRIDGE=1",
		"GSETTINGS_BACKEND=memory",
		"GIO_USE_PROXY_RESOLVER=dummy",
		"GST_PLUGIN_SYSTEM_PATH=",
		"WEBKIT_DISABLE_COMPOSITING_MODE=1",
		"WEBKIT_DISABLE_DMABUF_RENDERER=1",
	}
	t.Cleanup(func() { _ = driver.Wait() }) // runs after the process group is killed
	testenv.StartGroup(t, driver)

	b := &WebKit{t: t, url: "http://127.0.0.1:" + port + "/session"}
	capabilities := object{"alwaysMatch": object{"timeouts": object{"script": testenv.Timeout.Milliseconds()}}}
	var session struct{ SessionID string }
	if err := testenv.Poll(func() error { return b.call("", object{"capabilities": capabilities}, &session) }); err != nil {
		t.Fatalf("start WebKit: %v", err)
	}

	b.url += "/" + session.SessionID
	b.Resize(LaptopWidth, LaptopHeight)
	return b
}

// webKitHome returns a home directory whose GTK theme lets the toolbar shrink to PhoneWidth.
func webKitHome(t testing.TB) string {
	t.Helper()
	home := t.TempDir()
	dir := filepath.Join(home, ".config", "gtk-3.0")
	if err := os.MkdirAll(dir, 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(dir, "gtk.css"), []byte("button { padding-left: 0; padding-right: 0; }"), 0o600); err != nil {
		t.Fatal(err)
	}
	return home
}

// Resize sets the size of the viewport, and waits until the page has followed. The window cannot be
// much narrower than PhoneWidth.
func (b *WebKit) Resize(width, height int) {
	b.t.Helper()
	err := testenv.Poll(func() error {
		var got struct{ Width, Height, Toolbar int }
		err := b.evaluate(`new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(() =>
			done({width: innerWidth, height: innerHeight, toolbar: outerHeight - innerHeight}))))`, &got)
		if err != nil || got.Width == width && got.Height == height {
			return err
		}

		err = b.call("/window/rect", object{"width": width, "height": height + max(got.Toolbar, 0)}, nil)
		return errors.Join(err, fmt.Errorf("got %+v", got))
	})
	if err != nil {
		b.t.Fatalf("WebKit: resize to %d × %d: %v", width, height, err)
	}
}

// startDisplay starts an X server on a free display, and returns its name once it is ready.
func startDisplay(t testing.TB) string {
	t.Helper()
	reader, writer, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = reader.Close() })

	server := testenv.Command("Xvfb", "-displayfd", "3", "-screen", "0", "1600x1000x24", "-nolisten", "tcp", "-noreset")
	server.ExtraFiles = []*os.File{writer}
	t.Cleanup(func() { _ = server.Wait() })
	testenv.StartGroup(t, server)
	_ = writer.Close()

	var number string
	_ = reader.SetReadDeadline(time.Now().Add(testenv.Timeout))
	if _, err := fmt.Fscanln(reader, &number); err != nil {
		t.Fatalf("start Xvfb: %v", err)
	}
	return ":" + number
}

// call posts a command and decodes its value into out, which may be nil.
func (b *WebKit) call(path string, params object, out any) error {
	ctx, cancel := context.WithTimeout(b.t.Context(), testenv.Timeout)
	defer cancel()

	body, err := json.Marshal(params)
	if err != nil {
		return err
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, b.url+path, bytes.NewReader(body))
	if err != nil {
		return err
	}
	request.Close = true // a POST is not retried if a reused connection turns out to be closed

	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()

	var result struct{ Value json.RawMessage }
	switch err := json.NewDecoder(response.Body).Decode(&result); {
	case err != nil:
		return err
	case response.StatusCode != http.StatusOK:
		return fmt.Errorf("%s: %s", response.Status, result.Value)
	case out == nil:
		return nil
	}
	return json.Unmarshal(result.Value, out)
}

func (b *WebKit) mustCall(path string, params object, out any) {
	b.t.Helper()
	if err := b.call(path, params, out); err != nil {
		b.t.Fatalf("WebKit: %s: %v", path, err)
	}
}

func (b *WebKit) evaluate(expr string, out any) error {
	return b.call("/execute/sync", object{"script": "return (" + expr + ")", "args": []any{}}, out)
}

// Navigate loads url.
func (b *WebKit) Navigate(url string) {
	b.t.Helper()
	b.mustCall("/url", object{"url": url}, nil)
}

// webDriverKeys has WebDriver's codes for Tab, Enter and Escape.
var webDriverKeys = map[rune]rune{'\t': '\ue004', '\r': '\ue006', '\x1b': '\ue00c'}

// Type presses keys, wherever the focus is. "\t" is Tab, "\r" is Enter, and "\x1b" is Escape.
func (b *WebKit) Type(keys string) {
	b.t.Helper()
	var actions []object
	for _, key := range keys {
		if code, ok := webDriverKeys[key]; ok {
			key = code
		}
		actions = append(actions, object{"type": "keyDown", "value": string(key)}, object{"type": "keyUp", "value": string(key)})
	}
	b.mustCall("/actions", object{"actions": []object{{"type": "key", "id": "keyboard", "actions": actions}}}, nil)
}

// Until waits until a JavaScript expression is true, and returns the last failure on timeout.
func (b *WebKit) Until(expr string) error {
	return testenv.Poll(func() error { return b.checkTrue(expr) })
}

// UntilInFrame is like Until, but evaluates expr in the iframe that the expression frame returns.
func (b *WebKit) UntilInFrame(frame, expr string) error {
	return testenv.Poll(func() error {
		if err := b.enterFrame(frame); err != nil {
			return err
		}
		return errors.Join(b.checkTrue(expr), b.call("/frame", object{"id": nil}, nil))
	})
}

// enterFrame directs later commands to the iframe that the expression frame returns.
func (b *WebKit) enterFrame(frame string) error {
	var element object
	if err := b.evaluate(frame, &element); err != nil {
		return err
	}
	if element == nil {
		return errors.New("there is no frame")
	}
	return b.call("/frame", object{"id": element}, nil)
}

func (b *WebKit) checkTrue(expr string) error {
	var is bool
	err := b.evaluate("Boolean("+expr+")", &is)
	if err == nil && !is {
		return errors.New("not true")
	}
	return err
}
