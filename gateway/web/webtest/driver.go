// SPDX-License-Identifier: Apache-2.0

package webtest

import (
	"encoding/json"
	"image"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// Driver operates a page with the keyboard and the mouse, in the same way in every engine.
type Driver struct {
	// Navigate loads a URL.
	Navigate func(url string)

	// Until waits until a JavaScript expression is true, and returns the last failure on timeout.
	Until func(expr string) error

	// Evaluate returns the value of a JavaScript expression, which must be a string.
	Evaluate func(expr string) (string, error)

	// Press presses keys, one after the other.
	Press func(keys ...Key) error

	// Click moves the mouse to a point of the viewport, and clicks count times in quick succession.
	Click func(at image.Point, count int) error

	// Drag moves the mouse between two points with its button held, as when selecting text.
	Drag func(from, to image.Point) error
}

// Key is a character, or the name of a key such as "Enter", with its modifiers.
type Key struct {
	Name           string
	Shift, Control bool
}

// namedKeys has each key's code in WebDriver, and its virtual key code.
var namedKeys = map[string]struct {
	webDriver string
	virtual   int64
}{
	"Backspace": {"\ue003", 8}, "Tab": {"\ue004", 9}, "Enter": {"\ue006", 13}, "Escape": {"\ue00c", 27},
	"End": {"\ue010", 35}, "Home": {"\ue011", 36}, "Delete": {"\ue017", 46},
	"ArrowLeft": {"\ue012", 37}, "ArrowUp": {"\ue013", 38}, "ArrowRight": {"\ue014", 39}, "ArrowDown": {"\ue015", 40},
}

// Engines names the browser engines that StartDriver knows.
var Engines = []string{"Chromium", "Firefox", "WebKit"}

// StartDriver opens a page in one of the Engines, until the test ends.
func StartDriver(t testing.TB, engine string) Driver {
	t.Helper()
	switch engine {
	case "Firefox":
		return StartFirefox(t).Tab(t).driver()
	case "WebKit":
		return StartWebKit(t).driver()
	}
	return Start(t).Driver()
}

// Driver returns a Driver for the tab.
func (b *Browser) Driver() Driver {
	return Driver{
		Navigate: func(url string) { b.Do(chromedp.Navigate(url)) },
		Until:    b.Until,
		Evaluate: func(expr string) (string, error) { return chromedp.Run(b.Ctx, chromedp.Evaluate[string](expr)) },
		Press: func(keys ...Key) error {
			for _, key := range keys {
				b.press(key)
			}
			return nil
		},
		Click: func(at image.Point, count int) error {
			for n := range int64(count) {
				b.mouse("mousePressed", at, n+1)
				b.mouse("mouseReleased", at, n+1)
			}
			return nil
		},
		Drag: func(from, to image.Point) error {
			b.mouse("mousePressed", from, 1)
			b.mouse("mouseMoved", from.Add(to).Div(2), 0)
			b.mouse("mouseMoved", to, 0)
			b.mouse("mouseReleased", to, 1)
			return nil
		},
	}
}

func (b *Browser) mouse(kind input.DispatchMouseEventType, at image.Point, clicks int64) {
	b.t.Helper()
	call(b, input.DispatchMouseEvent, input.DispatchMouseEventParams{
		Type: kind, X: float64(at.X), Y: float64(at.Y), Button: "left", ClickCount: clicks,
	})
}

func (b *Browser) press(key Key) {
	b.t.Helper()
	event := input.DispatchKeyEventParams{Type: "keyDown", Key: key.Name, Text: key.Name}
	if named, ok := namedKeys[key.Name]; ok {
		event.Code = key.Name
		event.WindowsVirtualKeyCode = named.virtual
		event.Text = map[string]string{"Enter": "\r"}[key.Name]
	} else if r, _ := utf8.DecodeRuneInString(key.Name); kb.Keys[r] != nil {
		event.Code = kb.Keys[r].Code
		event.WindowsVirtualKeyCode = kb.Keys[r].Windows
	}

	if key.Shift {
		event.Modifiers |= int64(chromedp.ModifierShift)
	}
	if key.Control {
		event.Modifiers |= int64(chromedp.ModifierCtrl)
		event.Text = ""
	}

	call(b, input.DispatchKeyEvent, event)
	event.Type = "keyUp"
	event.Text = ""
	call(b, input.DispatchKeyEvent, event)
}

func (b *FirefoxTab) driver() Driver {
	perform := func(source object) error {
		return b.f.call("input.performActions", object{"context": b.id, "actions": []object{source}}, nil)
	}

	return Driver{
		Navigate: b.Navigate,
		Until:    b.Until,
		Evaluate: func(expr string) (string, error) {
			got, err := b.f.evaluate(b.id, expr)
			text, _ := got.Value.(string)
			return text, err
		},
		Press: func(keys ...Key) error { return perform(keyActions(keys)) },
		Click: func(at image.Point, count int) error { return perform(clickActions(at, count)) },
		Drag:  func(from, to image.Point) error { return perform(dragActions(from, to)) },
	}
}

func (b *WebKit) driver() Driver {
	perform := func(source object) error { return b.call("/actions", object{"actions": []object{source}}, nil) }

	// WebKitGTK can only press the keys of its keyboard layout, so other characters are inserted.
	press := func(keys ...Key) error {
		for len(keys) > 0 {
			n := slices.IndexFunc(keys, func(key Key) bool { return key.Name[0] >= utf8.RuneSelf })
			var err error
			switch n {
			case -1:
				return perform(keyActions(keys))
			case 0:
				n = 1
				err = b.evaluate(insertTextScript(keys[0].Name), nil)
			default:
				err = perform(keyActions(keys[:n]))
			}

			if err != nil {
				return err
			}
			keys = keys[n:]
		}
		return nil
	}

	// WebKitGTK counts presses at one place as a double click even if the mouse has left in between, so
	// a second gesture there waits until the double-click time of 400 ms has passed.
	var lastPress image.Point
	gesture := func(start image.Point, source object) error {
		if start.Sub(lastPress).In(image.Rect(-10, -10, 10, 10)) {
			pause := object{"type": "none", "id": "timer", "actions": []object{{"type": "pause", "duration": 500}}}
			if err := perform(pause); err != nil {
				return err
			}
		}

		lastPress = start
		return perform(source)
	}

	return Driver{
		Navigate: b.Navigate,
		Until:    b.Until,
		Evaluate: func(expr string) (text string, err error) {
			err = b.evaluate(expr, &text)
			return text, err
		},
		Press: press,
		Click: func(at image.Point, count int) error { return gesture(at, clickActions(at, count)) },
		Drag:  func(from, to image.Point) error { return gesture(from, dragActions(from, to)) },
	}
}

func insertTextScript(text string) string {
	quoted, _ := json.Marshal(text) // a string always encodes
	return `document.execCommand("insertText", false, ` + string(quoted) + `)`
}

// keyActions returns a WebDriver input source that presses keys.
func keyActions(keys []Key) object {
	const shift, control = "\ue008", "\ue009"

	actions := []object{}
	for _, key := range keys {
		var held []string
		if key.Control {
			held = append(held, control)
		}
		if key.Shift {
			held = append(held, shift)
		}
		if named, ok := namedKeys[key.Name]; ok {
			held = append(held, named.webDriver)
		} else {
			held = append(held, key.Name)
		}

		for _, value := range held {
			actions = append(actions, object{"type": "keyDown", "value": value})
		}
		for _, value := range slices.Backward(held) {
			actions = append(actions, object{"type": "keyUp", "value": value})
		}
	}
	return object{"type": "key", "id": "keyboard", "actions": actions}
}

var (
	pointerDown = object{"type": "pointerDown", "button": 0}
	pointerUp   = object{"type": "pointerUp", "button": 0}
)

func pointerMove(to image.Point) object {
	return object{"type": "pointerMove", "x": to.X, "y": to.Y, "duration": 0}
}

// mouseActions returns a WebDriver input source. The mouse comes from elsewhere, so that its clicks are
// not counted with earlier ones.
func mouseActions(start image.Point, actions ...object) object {
	return object{"type": "pointer", "id": "mouse", "actions": append([]object{pointerMove(image.Point{}), pointerMove(start)}, actions...)}
}

func clickActions(at image.Point, count int) object {
	return mouseActions(at, slices.Repeat([]object{pointerDown, pointerUp}, count)...)
}

func dragActions(from, to image.Point) object {
	return mouseActions(from, pointerDown, pointerMove(from.Add(to).Div(2)), pointerMove(to), pointerUp)
}

// Keys returns the keys that type a text, in which "\n" is Enter and "\t" is Tab.
func Keys(text string) (keys []Key) {
	for _, r := range text {
		keys = append(keys, Key{Name: strings.NewReplacer("\n", "Enter", "\t", "Tab").Replace(string(r))})
	}
	return keys
}
