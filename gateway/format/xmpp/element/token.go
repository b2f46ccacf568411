// SPDX-License-Identifier: Apache-2.0

package element

import (
	"cmp"
	"encoding/xml"
	"errors"
	"io"
)

// FromTokens builds a tree from the first element in r. An element without a namespace inherits
// its parent's, and the root inherits space. Empty attributes are dropped.
//
// FromTokens enforces no limits. Use a [Reader] for untrusted input.
func FromTokens(r xml.TokenReader, space string) (*Element, error) {
	stack := []*Element{New(space, "")} // the open elements, starting with a dummy parent
	for {
		token, err := r.Token() // the last token may come together with io.EOF
		current := stack[len(stack)-1]

		switch t := token.(type) {
		case xml.StartElement:
			child := New(cmp.Or(t.Name.Space, current.Space), t.Name.Local)
			for _, a := range t.Attr {
				if a.Name.Space != "xmlns" && a.Name.Local != "xmlns" {
					child.SetIn(a.Name.Space, a.Name.Local, a.Value)
				}
			}
			current.Add(child)
			stack = append(stack, child)
		case xml.CharData:
			current.AddText(string(t))
		case xml.EndElement:
			stack = stack[:len(stack)-1]
			switch len(stack) {
			case 0:
				return nil, malformed("end tag without a start tag")
			case 1:
				return current, nil
			}
		}

		if errors.Is(err, io.EOF) {
			return nil, io.ErrUnexpectedEOF
		}
		if err != nil {
			return nil, err
		}
	}
}

// Decode unmarshals e into v, following the rules of [xml.Unmarshal].
func (e *Element) Decode(v any) error {
	return xml.Unmarshal(AppendXML(nil, e, ""), v)
}
