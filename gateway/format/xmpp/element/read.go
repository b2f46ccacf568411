// SPDX-License-Identifier: Apache-2.0

package element

import (
	"bytes"
	"cmp"
	"encoding/xml"
	"errors"
	"io"
	"slices"
	"strings"
	"unicode/utf8"
)

// Limits limit the size of a stanza. Zero fields mean the defaults of DefaultLimits.
type Limits struct {
	Bytes    int // of one stanza, or of a stream header
	Depth    int // of nested elements, the stanza itself being 1
	Attrs    int // of one element, namespace declarations included
	Elements int // of one stanza: a tree takes more memory than its text
}

// DefaultLimits returns the limits of a stream after sign-in.
func DefaultLimits() Limits {
	return Limits{Bytes: 256 << 10, Depth: 64, Attrs: 64, Elements: 8 << 10}
}

func (l Limits) withDefaults() Limits {
	d := DefaultLimits()
	return Limits{
		Bytes:    cmp.Or(l.Bytes, d.Bytes),
		Depth:    cmp.Or(l.Depth, d.Depth),
		Attrs:    cmp.Or(l.Attrs, d.Attrs),
		Elements: cmp.Or(l.Elements, d.Elements),
	}
}

// largeStanza is the size in bytes above which the tokenizer's buffers are discarded after use.
const largeStanza = 4 << 10

// Reader reads stanzas from a stream. It is not safe for concurrent use. I/O errors are returned
// unchanged, and all others as *Error. After a parse error, only Restart may be called.
type Reader struct {
	in     input
	dec    *xml.Decoder
	limits Limits
	scope  scope
	root   xml.Name // as written, prefix and local name
	open   bool     // the root's start tag has been read
	prolog bool     // nothing of the document has been read yet
}

// NewReader returns a reader for the stream that begins with r's next byte.
func NewReader(r io.Reader, limits Limits) *Reader {
	rd := &Reader{in: input{r: r, buf: make([]byte, inputSize)}, limits: limits.withDefaults()}
	rd.Restart()
	return rd
}

// SetLimits changes the limits, starting with the next stanza.
func (r *Reader) SetLimits(l Limits) { r.limits = l.withDefaults() }

// Size returns the size in bytes of the last stanza that Next returned.
func (r *Reader) Size() int { return r.in.count }

// Restart starts a new document with the next byte, as after SASL (RFC 6120 §6.4.6). Bytes that
// were read ahead are kept.
func (r *Reader) Restart() {
	r.resetDecoder()
	r.scope = r.scope[:0]
	r.open = false
	r.prolog = true
}

// resetDecoder replaces the tokenizer, whose buffers may have grown. Between two stanzas it has no other
// state.
func (r *Reader) resetDecoder() { r.dec = xml.NewDecoder(&r.in) }

// Open reads the stream header. It returns the root element, without children, and the default
// namespace that it declares.
func (r *Reader) Open() (root *Element, content string, err error) {
	if err := r.seekTag(); err != nil {
		return nil, "", err
	}

	tok, err := r.token()
	if err != nil {
		return nil, "", err
	}
	if pi, ok := tok.(xml.ProcInst); ok && pi.Target == "xml" && r.prolog {
		r.prolog = false
		return r.Open()
	}

	start, ok := tok.(xml.StartElement)
	if !ok {
		return nil, "", unexpectedToken(tok)
	}

	root, err = r.startElement(start)
	if err != nil {
		return nil, "", err
	}

	r.root = start.Name
	r.open = true
	r.prolog = false
	content, _ = r.scope.lookup("")
	return root, content, nil
}

// Next returns the next complete child of the root. The error is ErrEnd after the root's end tag,
// io.EOF if the connection ends between two stanzas, and io.ErrUnexpectedEOF within one.
func (r *Reader) Next() (*Element, error) {
	if err := r.seekTag(); err != nil {
		return nil, err
	}

	tok, err := r.token()
	if err != nil {
		return nil, err
	}

	switch tag := tok.(type) {
	case xml.StartElement:
		el, err := r.readTree(tok)
		if r.in.count > largeStanza {
			r.resetDecoder()
		}
		return el, err
	case xml.EndElement:
		if !r.open || tag.Name != r.root {
			return nil, malformed("end tag without start tag")
		}
		r.open = false
		return nil, ErrEnd
	}

	return nil, unexpectedToken(tok)
}

// seekTag advances to the next tag and resets the byte count. It rejects other input at the first
// byte, so that a non-XML peer fails immediately.
func (r *Reader) seekTag() error {
	b, err := r.in.peek()
	if err != nil {
		return err
	}
	if b != '<' {
		return malformed("text outside of a stanza")
	}

	r.in.count = 0
	r.in.limit = r.limits.Bytes
	return nil
}

// readTree reads the element that starts with tok. It uses an explicit stack, so that deep nesting
// cannot grow the goroutine's.
func (r *Reader) readTree(tok xml.Token) (*Element, error) {
	type level struct {
		el       *Element
		name     xml.Name
		scopeLen int // len(r.scope) before this element's declarations
	}

	var stack []level
	for elements := 0; ; {
		top := len(stack) - 1
		switch tok := tok.(type) {
		case xml.StartElement:
			if len(stack) >= r.limits.Depth {
				return nil, tooLarge("elements nested too deep")
			}

			elements++
			if elements > r.limits.Elements {
				return nil, tooLarge("too many elements")
			}

			scopeLen := len(r.scope)
			el, err := r.startElement(tok)
			if err != nil {
				return nil, err
			}
			if top >= 0 {
				stack[top].el.Add(el)
			}

			stack = append(stack, level{el, tok.Name, scopeLen})
		case xml.CharData:
			stack[top].el.AddText(string(tok))
		case xml.EndElement:
			if tok.Name != stack[top].name {
				return nil, malformed("mismatched end tag")
			}
			r.scope = r.scope[:stack[top].scopeLen]
			if top == 0 {
				return stack[top].el, nil
			}
			stack = stack[:top]
		default:
			return nil, unexpectedToken(tok)
		}

		var err error
		tok, err = r.token()
		if err != nil {
			return nil, err
		}
	}
}

// startElement converts a start tag to an element and resolves its prefixes.
func (r *Reader) startElement(t xml.StartElement) (*Element, error) {
	if len(t.Attr) > r.limits.Attrs {
		return nil, tooLarge("too many attributes")
	}

	var err error
	r.scope, err = r.scope.declare(t.Attr)
	if err != nil {
		return nil, err
	}

	space, ok := r.scope.lookup(t.Name.Space)
	if !ok || !validLocalName(t.Name) {
		return nil, malformed("bad name or unbound prefix")
	}

	el := &Element{Space: space, Local: t.Name.Local}
	for i, a := range t.Attr {
		if slices.ContainsFunc(t.Attr[:i], func(b xml.Attr) bool { return a.Name == b.Name }) {
			return nil, malformed("duplicate attribute")
		}
		if a.Name.Space == "xmlns" || (a.Name.Space == "" && a.Name.Local == "xmlns") {
			continue
		}

		space := ""
		if a.Name.Space != "" {
			space, ok = r.scope.lookup(a.Name.Space)
		}
		if !ok || !validLocalName(a.Name) {
			return nil, malformed("bad name or unbound prefix")
		}
		if _, duplicate := el.Lookup(space, a.Name.Local); duplicate {
			return nil, malformed("duplicate attribute")
		}

		el.Attrs = append(el.Attrs, Attr{Space: space, Local: a.Name.Local, Value: a.Value})
	}

	return el, nil
}

// validLocalName reports whether the local part of a name is itself a valid name. The tokenizer only
// checks prefix and local part together, and treats a second colon as a letter.
func validLocalName(n xml.Name) bool {
	if strings.Contains(n.Local, ":") {
		return false
	}
	if n.Space == "" {
		return true
	}
	if c := n.Local[0]; c < utf8.RuneSelf {
		return c == '_' || ('a' <= c|0x20 && c|0x20 <= 'z')
	}

	_, err := xml.NewDecoder(strings.NewReader("<" + n.Local + "/>")).RawToken()
	return err == nil
}

// token reads a raw token and classifies errors. The tokenizer sometimes hides the errors of its
// reader, so token checks the input first.
func (r *Reader) token() (xml.Token, error) {
	tok, err := r.dec.RawToken()
	if err == nil && tok != nil {
		if r.in.surrogate && hasReplacementChar(tok) {
			return nil, malformed("character reference to a surrogate")
		}
		r.in.surrogate = false
		return tok, nil
	}

	if r.in.err != nil {
		if errors.Is(r.in.err, io.EOF) {
			return nil, io.ErrUnexpectedEOF
		}
		return nil, r.in.err
	}

	syntax, ok := errors.AsType[*xml.SyntaxError](err)
	if !ok {
		if err != nil && strings.Contains(err.Error(), "encoding") {
			return nil, &Error{Kind: Encoding, Reason: "only UTF-8 is supported"}
		}
		return nil, malformed("bad XML declaration")
	}

	if name, ok := strings.CutPrefix(syntax.Msg, "invalid character entity &"); ok &&
		!strings.HasPrefix(name, "#") && strings.HasSuffix(name, ";") && name != ";" {
		return nil, restricted("entity reference")
	}
	return nil, malformed("syntax error")
}

// hasReplacementChar reports whether tok contains U+FFFD. That distinguishes a real surrogate
// reference from the same characters inside a CDATA section.
func hasReplacementChar(tok xml.Token) bool {
	switch tok := tok.(type) {
	case xml.CharData:
		return bytes.ContainsRune(tok, utf8.RuneError)
	case xml.StartElement:
		return slices.ContainsFunc(tok.Attr, func(a xml.Attr) bool { return strings.ContainsRune(a.Value, utf8.RuneError) })
	}
	return false
}

// unexpectedToken returns the error for a token where an element was expected.
func unexpectedToken(tok xml.Token) *Error {
	switch tok.(type) {
	case xml.Comment:
		return restricted("comment")
	case xml.ProcInst:
		return restricted("processing instruction")
	case xml.Directive:
		return restricted("document type")
	}
	return malformed("an element was expected")
}

// Parse parses a document that consists of one element. It is for WebSocket frames (RFC 7395),
// stored XML and tests.
func Parse(doc []byte, limits Limits) (*Element, error) {
	r := NewReader(bytes.NewReader(doc), limits)
	el, err := r.Next()
	switch {
	case err == io.EOF:
		return nil, malformed("no element")
	case err == io.ErrUnexpectedEOF:
		return nil, malformed("truncated document")
	case err != nil:
		return nil, err
	}

	if _, err := r.in.peek(); err != io.EOF {
		return nil, malformed("trailing data after the element")
	}
	return el, nil
}
