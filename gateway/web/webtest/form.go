// SPDX-License-Identifier: Apache-2.0

package webtest

import (
	"cmp"
	"maps"
	"net/url"
	"strings"
	"testing"

	"golang.org/x/net/html"
)

// Form is what a browser without JavaScript submits for a form that the user has not changed.
type Form struct {
	Fields url.Values // text boxes, lists and hidden fields
	Ticked url.Values // checkboxes and radio buttons
}

// ReadForm returns the last POST form of a page that has the action.
func ReadForm(t testing.TB, page, action string) Form {
	t.Helper()
	root, err := html.Parse(strings.NewReader(page))
	if err != nil {
		t.Fatal(err)
	}

	var found *html.Node
	for n := range root.Descendants() {
		if a := attributes(n); n.Data == "form" && a.Get("method") == "post" && a.Get("action") == action {
			found = n
		}
	}
	if found == nil {
		t.Fatalf("the page has no form for %q:\n%s", action, page)
	}

	f := Form{Fields: url.Values{}, Ticked: url.Values{}}
	f.addControls(found)
	return f
}

// With returns the submitted values after the user has changed some. A nil value unticks a checkbox.
func (f Form) With(changes url.Values) url.Values {
	values := url.Values{}
	maps.Copy(values, f.Fields)
	maps.Copy(values, f.Ticked)
	maps.Copy(values, changes)
	return values
}

func (f Form) addControls(parent *html.Node) {
	for n := range parent.ChildNodes() {
		a := attributes(n)
		name := a.Get("name")
		kind := a.Get("type")

		switch {
		case n.Type != html.ElementNode || n.Data == "template" || a.Has("disabled"):
		case name == "":
			f.addControls(n)
		case n.Data == "textarea" && n.FirstChild != nil:
			f.Fields.Add(name, n.FirstChild.Data)
		case n.Data == "select":
			f.Fields.Add(name, selectedOption(n))
		case kind == "checkbox" || kind == "radio":
			if a.Has("checked") {
				f.Ticked.Add(name, cmp.Or(a.Get("value"), "on"))
			}
		case n.Data == "textarea" || (n.Data == "input" && kind != "file" && kind != "submit"):
			f.Fields.Add(name, a.Get("value"))
		default:
			f.addControls(n)
		}
	}
}

func selectedOption(list *html.Node) (value string) {
	first := true
	for n := range list.Descendants() {
		if a := attributes(n); n.Type == html.ElementNode && n.Data == "option" && (first || a.Has("selected")) {
			value = a.Get("value")
			first = false
		}
	}
	return value
}

func attributes(n *html.Node) url.Values {
	all := url.Values{}
	for _, a := range n.Attr {
		all.Add(a.Key, a.Val)
	}
	return all
}
