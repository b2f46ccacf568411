// SPDX-License-Identifier: Apache-2.0

// Package element reads and writes the XML of XMPP streams as small trees.
//
// Reader parses one stanza at a time into an Element. It rejects what RFC 6120 §11 forbids
// (comments, processing instructions, DTDs and entities), and enforces size and depth limits while
// reading. AppendXML serialises a tree into a reusable buffer without allocating.
package element

import (
	"iter"
	"slices"
	"strings"
)

// NSXML is the namespace that the prefix xml is always bound to (xml:lang).
const NSXML = "http://www.w3.org/XML/1998/namespace"

// Attr is an attribute. Space is empty if it has no prefix. Namespace declarations are not
// represented as attributes.
type Attr struct {
	Space, Local, Value string
}

// Node is one piece of an element's content: a child element when Element is set, otherwise a run
// of text.
type Node struct {
	Element *Element
	Text    string
}

// Element is an XML element. Space is the namespace URI, not a prefix. An empty Space means no
// namespace; it is not inherited from the parent.
type Element struct {
	Space, Local string
	Attrs        []Attr
	Children     []Node
}

// New returns an empty element.
func New(space, local string) *Element {
	return &Element{Space: space, Local: local}
}

// Text returns an element that holds nothing but text. Empty text adds no content.
func Text(space, local, text string) *Element {
	return New(space, local).AddText(text)
}

// Is reports whether the element has this name.
func (e *Element) Is(space, local string) bool {
	return e != nil && e.Local == local && e.Space == space
}

// Attr returns the value of an unprefixed attribute, or "".
func (e *Element) Attr(local string) string {
	v, _ := e.Lookup("", local)
	return v
}

// Lookup returns an attribute's value and whether it is present.
func (e *Element) Lookup(space, local string) (value string, ok bool) {
	if e == nil {
		return "", false
	}

	for i := range e.Attrs {
		if a := &e.Attrs[i]; a.Local == local && a.Space == space {
			return a.Value, true
		}
	}
	return "", false
}

// Set sets an unprefixed attribute, or removes it if value is empty. It returns e.
func (e *Element) Set(local, value string) *Element {
	return e.SetIn("", local, value)
}

// SetIn is like Set, for a namespaced attribute such as xml:lang.
func (e *Element) SetIn(space, local, value string) *Element {
	for i := range e.Attrs {
		if a := &e.Attrs[i]; a.Local == local && a.Space == space {
			if value == "" {
				e.Attrs = append(e.Attrs[:i:i], e.Attrs[i+1:]...)
			} else {
				a.Value = value
			}
			return e
		}
	}

	if value != "" {
		e.Attrs = append(e.Attrs, Attr{Space: space, Local: local, Value: value})
	}
	return e
}

// Add appends child elements; nil ones are left out. It returns e.
func (e *Element) Add(children ...*Element) *Element {
	for _, c := range children {
		if c != nil {
			e.Children = append(e.Children, Node{Element: c})
		}
	}
	return e
}

// AddText appends text; "" adds nothing. It returns e.
func (e *Element) AddText(text string) *Element {
	if text == "" {
		return e
	}
	if n := len(e.Children); n > 0 && e.Children[n-1].Element == nil {
		e.Children[n-1].Text += text
		return e
	}

	e.Children = append(e.Children, Node{Text: text})
	return e
}

// Remove removes all children with the given name. Other elements that share the Children slice are
// unaffected.
func (e *Element) Remove(space, local string) {
	if e.Child(space, local) != nil {
		e.Children = slices.DeleteFunc(slices.Clone(e.Children), func(n Node) bool { return n.Element.Is(space, local) })
	}
}

// Elements yields the child elements in order.
func (e *Element) Elements() iter.Seq[*Element] {
	return func(yield func(*Element) bool) {
		if e == nil {
			return
		}
		for i := range e.Children {
			if c := e.Children[i].Element; c != nil && !yield(c) {
				return
			}
		}
	}
}

// Named yields the child elements of this name in order.
func (e *Element) Named(space, local string) iter.Seq[*Element] {
	return func(yield func(*Element) bool) {
		for c := range e.Elements() {
			if c.Is(space, local) && !yield(c) {
				return
			}
		}
	}
}

// Child returns the first child element of this name, or nil. It may be called on nil, so that
// look-ups chain.
func (e *Element) Child(space, local string) *Element {
	for c := range e.Elements() {
		if c.Is(space, local) {
			return c
		}
	}
	return nil
}

// First returns the first child element of any name, or nil.
func (e *Element) First() *Element {
	for c := range e.Elements() {
		return c
	}
	return nil
}

// Content returns the text of this element, without that of its children.
func (e *Element) Content() string {
	if e == nil || len(e.Children) == 0 {
		return ""
	}
	if len(e.Children) == 1 {
		return e.Children[0].Text
	}

	var b strings.Builder
	for i := range e.Children {
		b.WriteString(e.Children[i].Text)
	}
	return b.String()
}

// ChildText returns the text of the first child of this name, or "".
func (e *Element) ChildText(space, local string) string {
	return e.Child(space, local).Content()
}

// Copy returns a deep copy of e.
func (e *Element) Copy() *Element {
	if e == nil {
		return nil
	}
	c := &Element{Space: e.Space, Local: e.Local, Attrs: slices.Clone(e.Attrs), Children: slices.Clone(e.Children)}
	for i, n := range c.Children {
		c.Children[i].Element = n.Element.Copy()
	}
	return c
}

// String serialises e as a standalone document.
func (e *Element) String() string {
	return string(AppendXML(nil, e, ""))
}
