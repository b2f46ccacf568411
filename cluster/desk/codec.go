// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"encoding/binary"
	"errors"
	"fmt"
	"reflect"
	"strconv"
	"sync"
)

// Records, commands, events and results have one canonical encoding, which follows from their types: a
// struct is encoded as its exported fields in order, a number as a varint, a string as its length and
// bytes, a slice as its length and elements, a command as its name and fields. Fields tagged
// `desk:"-"` are left out.
//
// Field order defines the format: a released field must keep its position and type. Its name isn't
// stored. The order is that of the declaration, except for the records in codec_order.go. A new field
// may go anywhere and is tagged with the feature level that introduces it:
//
//	Language string `since:"4"`
//
// The first byte of an encoding is its layout: the feature level of the newest field that has a
// value. So a value that uses no new fields keeps its bytes and hash when the level rises. Below
// their level, new fields are cleared (dropLater), so that older nodes never see them.

// errEncoding is returned for any corrupt encoding.
var errEncoding = errors.New("desk: corrupt encoding")

// firstLayout is the layout that contains only the fields without a since tag.
const firstLayout = 1

// minSinceLevel is the lowest level allowed in a since tag.
const minSinceLevel = 4

// encode appends the encoding of what v points to.
func encode(dst []byte, v any) []byte {
	if dst == nil {
		dst = make([]byte, 0, 128) // growing to this size would take five allocations
	}

	x := reflect.ValueOf(v).Elem()
	s := shapeOf(x.Type())
	layout := s.layout(x)
	return s.append(append(dst, layout), x, layout)
}

// encodeFirst appends the encoding without fields that were added later, for hashes that must never
// change.
func encodeFirst(dst []byte, v any) []byte {
	x := reflect.ValueOf(v).Elem()
	return shapeOf(x.Type()).append(append(dst, firstLayout), x, firstLayout)
}

// decode decodes data into the zero value that v points to. Trailing or missing bytes and layouts
// above Level are errors.
func decode(data []byte, v any) error {
	if len(data) == 0 {
		return errEncoding
	}
	if data[0] > Level || data[0] < firstLayout {
		return fmt.Errorf("desk: layout %d, but this release supports up to %d", data[0], Level)
	}

	x := reflect.ValueOf(v).Elem()
	r := reader{data[1:], data[0], nil}
	shapeOf(x.Type()).read(&r, x)
	if r.err == nil && len(r.buf) != 0 {
		r.err = errEncoding
	}
	return r.err
}

// dropLater clears the fields of what v points to that were added after a feature level.
func dropLater(v any, level uint64) {
	x := reflect.ValueOf(v).Elem()
	if s := shapeOf(x.Type()); uint64(s.newest) > level {
		s.dropLater(x, level)
	}
}

// DropLaterFields clears the fields of a command that were added after a feature level, because
// older nodes can't read them.
func DropLaterFields(x Command, level uint64) { dropLater(x, level) }

// shape describes how to encode the values of a type.
type shape struct {
	kind   reflect.Kind
	elem   *shape  // of a slice or an array
	fields []field // of a struct
	newest uint8   // highest since tag within the type, or 0; Level for the Command interface

	hasSlices bool // it is or contains a slice
	zeroByte  bool // the single byte 0 decodes to its zero value
}

type field struct {
	*shape
	index int
	since uint8 // the level that introduced it; 0 = untagged
	text  textField
}

var shapes sync.Map // reflect.Type → *shape

func shapeOf(t reflect.Type) *shape {
	if s, ok := shapes.Load(t); ok {
		return s.(*shape)
	}
	s, _ := shapes.LoadOrStore(t, newShape(t))
	return s.(*shape)
}

// newShape panics for a type that has no encoding, so every test that uses the type finds it.
func newShape(t reflect.Type) *shape {
	s := &shape{kind: t.Kind()}
	switch s.kind {
	case reflect.Bool, reflect.String, reflect.Int64, reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64:
		s.zeroByte = true
	case reflect.Interface:
		s.newest = Level
	case reflect.Slice, reflect.Array:
		s.elem = shapeOf(t.Elem())
		s.newest = s.elem.newest
		s.hasSlices = s.kind == reflect.Slice || s.elem.hasSlices
		s.zeroByte = s.kind == reflect.Slice && s.elem.kind != reflect.Uint8
	case reflect.Struct:
		for _, f := range exportedFields(t) {
			if f.Tag.Get("desk") == "-" {
				continue
			}

			since := uint64(0)
			if tag, ok := f.Tag.Lookup("since"); ok {
				var err error
				since, err = strconv.ParseUint(tag, 10, 8)
				if err != nil || since < minSinceLevel || since > Level {
					panic(fmt.Sprintf("desk: %s.%s is tagged with level %q", t, f.Name, tag))
				}
			}

			inner := shapeOf(f.Type)
			s.fields = append(s.fields, field{inner, f.Index[0], uint8(since), parseTextField(f.Tag.Get("text"))})
			s.newest = max(s.newest, uint8(since), inner.newest)
			s.hasSlices = s.hasSlices || inner.hasSlices
		}
	default:
		panic(fmt.Sprintf("desk: %s has no encoding", t))
	}

	return s
}

// layout returns the lowest layout that can hold a value.
func (s *shape) layout(v reflect.Value) uint8 {
	lowest := uint8(firstLayout)
	if s.newest == 0 {
		return lowest
	}

	switch s.kind {
	case reflect.Interface:
		v = v.Elem().Elem()
		return shapeOf(v.Type()).layout(v)
	case reflect.Slice, reflect.Array:
		for i := range v.Len() {
			lowest = max(lowest, s.elem.layout(v.Index(i)))
		}
	case reflect.Struct:
		for i := range s.fields {
			f := &s.fields[i]
			if max(f.since, f.newest) <= lowest {
				continue
			}

			x := v.Field(f.index)
			if f.since > lowest && !x.IsZero() {
				lowest = f.since
			}
			lowest = max(lowest, f.layout(x))
		}
	}

	return lowest
}

func (s *shape) dropLater(v reflect.Value, level uint64) {
	if uint64(s.newest) <= level {
		return
	}
	switch s.kind {
	case reflect.Interface:
		dropLater(v.Interface(), level)
	case reflect.Slice, reflect.Array:
		for i := range v.Len() {
			s.elem.dropLater(v.Index(i), level)
		}
	case reflect.Struct:
		for _, f := range s.fields {
			x := v.Field(f.index)
			if uint64(f.since) <= level {
				f.dropLater(x, level)
			} else if !x.IsZero() { // avoid writing to a command that an earlier attempt already cleared
				x.SetZero()
			}
		}
	}
}

func (s *shape) append(b []byte, v reflect.Value, layout uint8) []byte {
	switch s.kind {
	case reflect.String:
		x := v.String()
		return append(binary.AppendUvarint(b, uint64(len(x))), x...)
	case reflect.Bool:
		if v.Bool() {
			return append(b, 1)
		}
		return append(b, 0)
	case reflect.Int64:
		return binary.AppendVarint(b, v.Int())
	case reflect.Interface:
		x := v.Elem().Elem()
		name := CommandName(v.Interface().(Command))
		b = append(binary.AppendUvarint(b, uint64(len(name))), name...)
		return shapeOf(x.Type()).append(b, x, layout)
	case reflect.Slice:
		b = binary.AppendUvarint(b, uint64(v.Len()))
		if s.elem.kind == reflect.Uint8 {
			return append(b, v.Bytes()...)
		}
		fallthrough
	case reflect.Array:
		for i := range v.Len() {
			b = s.elem.append(b, v.Index(i), layout)
		}
		return b
	case reflect.Struct:
		for i := range s.fields {
			if f := &s.fields[i]; f.since <= layout {
				b = f.append(b, v.Field(f.index), layout)
			}
		}
		return b
	}
	return binary.AppendUvarint(b, v.Uint())
}

// reader holds the rest of an encoding that is being read.
type reader struct {
	buf    []byte
	layout uint8
	err    error
}

func (r *reader) fail() { r.err, r.buf = errEncoding, nil }

func (r *reader) number() uint64 {
	v, n := binary.Uvarint(r.buf)
	if n <= 0 {
		r.fail()
		return 0
	}
	r.buf = r.buf[n:]
	return v
}

// bytes reads a length and returns that many bytes, which share the encoding's memory.
func (r *reader) bytes() []byte {
	n := r.number()
	if n > uint64(len(r.buf)) {
		r.fail()
		return nil
	}
	b := r.buf[:n]
	r.buf = r.buf[n:]
	return b
}

func (s *shape) read(r *reader, v reflect.Value) {
	switch s.kind {
	case reflect.String:
		v.SetString(string(r.bytes()))
	case reflect.Bool:
		x := r.number()
		if x > 1 {
			r.fail()
		}
		v.SetBool(x == 1)
	case reflect.Int64:
		x, n := binary.Varint(r.buf)
		if n <= 0 {
			r.fail()
			return
		}
		r.buf = r.buf[n:]
		v.SetInt(x)
	case reflect.Interface:
		name := string(r.bytes())
		if r.err != nil {
			return
		}

		x := newCommand(name)
		if x == nil {
			r.err = fmt.Errorf("%w (%.40q)", ErrUnknownCommand, name)
			return
		}

		c := reflect.ValueOf(x)
		shapeOf(c.Type().Elem()).read(r, c.Elem())
		v.Set(c)
	case reflect.Slice:
		s.readSlice(r, v)
	case reflect.Array:
		for i := range v.Len() {
			s.elem.read(r, v.Index(i))
		}
	case reflect.Struct:
		for i := range s.fields {
			switch f := &s.fields[i]; {
			case f.since > r.layout || r.err != nil:
			case f.zeroByte && len(r.buf) > 0 && r.buf[0] == 0: // most fields are empty
				r.buf = r.buf[1:]
			default:
				f.read(r, v.Field(f.index))
			}
		}
	default:
		x := r.number()
		if v.OverflowUint(x) {
			r.fail()
			return
		}
		v.SetUint(x)
	}
}

// readSlice reads a slice. An empty one becomes nil, except for bytes.
func (s *shape) readSlice(r *reader, v reflect.Value) {
	if s.elem.kind == reflect.Uint8 {
		v.SetBytes(append([]byte{}, r.bytes()...))
		return
	}

	n := r.number()
	if n > uint64(len(r.buf)) { // every element has at least one byte
		r.fail()
		return
	}

	v.SetZero()
	if n == 0 {
		return
	}

	v.Grow(int(n))
	v.SetLen(int(n))
	v.SetCap(int(n)) // so that appends to copies of a record don't share a backing array
	for i := 0; i < int(n) && r.err == nil; i++ {
		s.elem.read(r, v.Index(i))
	}
}
