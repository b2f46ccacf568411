// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"bytes"
	"fmt"
	"reflect"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestCodecRoundTrip(t *testing.T) {
	all := cmp.Exporter(func(reflect.Type) bool { return true })
	for _, kind := range recordTypes {
		full := fullRecord(kind)
		back := reflect.New(reflect.TypeOf(kind.zero).Elem()).Interface()
		if err := decode(encode(nil, full), back); err != nil {
			t.Errorf("decoding a record of %s: %v", kind.zero.table(), err)
		} else if diff := cmp.Diff(full, back, all, cmp.FilterPath(unwritten, cmp.Ignore())); diff != "" {
			t.Errorf("%s changes on its way: %s", kind.zero.table(), diff)
		}
	}

	names := map[string]bool{}
	for _, c := range Commands() {
		fill(c)
		back, err := DecodeCommand(EncodeCommand(nil, c))
		if err != nil {
			t.Errorf("decoding command %s: %v", CommandName(c), err)
		} else if diff := cmp.Diff(c, back, all); diff != "" {
			t.Errorf("%s changes on its way: %s", CommandName(c), diff)
		}

		if names[CommandName(c)] {
			t.Errorf("two commands are called %s", CommandName(c))
		}
		names[CommandName(c)] = true
	}
}

// unwritten matches the fields that are not encoded.
func unwritten(p cmp.Path) bool {
	f, ok := p.Last().(cmp.StructField)
	if !ok {
		return false
	}
	in := p.Index(-2).Type()
	x, _ := in.FieldByName(f.Name())
	return x.Tag.Get("desk") == "-"
}

// grown is a type as a newer version defines it, and old is the same type before that.
type (
	old struct {
		Name  string
		Parts []oldPart
		End   uint64
	}
	oldPart struct{ N uint64 }

	grown struct {
		Name   string
		Colour string `since:"4"`
		Parts  []grownPart
		End    uint64
	}
	grownPart struct {
		N    uint64
		Note string `since:"4"`
	}
)

func TestCodecSinceTags(t *testing.T) {
	before := encode(nil, &old{"a", []oldPart{{1}, {2}}, 3})
	plain := grown{Name: "a", Parts: []grownPart{{N: 1}, {N: 2}}, End: 3}
	if got := encode(nil, &plain); !bytes.Equal(got, before) {
		t.Errorf("without a new value the bytes are %x, before %x", got, before)
	}

	var read grown
	if err := decode(before, &read); err != nil || !reflect.DeepEqual(read, plain) {
		t.Errorf("an earlier encoding reads as %+v, %v", read, err)
	}

	for _, full := range []grown{
		{Name: "a", Colour: "red", Parts: []grownPart{{N: 1}, {N: 2}}, End: 3},
		{Name: "a", Parts: []grownPart{{N: 1}, {N: 2, Note: "x"}}, End: 3},
	} {
		data := encode(nil, &full)
		var back grown
		if err := decode(data, &back); err != nil || !reflect.DeepEqual(back, full) || data[0] != 4 {
			t.Errorf("%+v reads back as %+v, %v, from layout %d", full, back, err, data[0])
		}
		if got := encodeFirst(nil, &full); !bytes.Equal(got, before) {
			t.Errorf("%+v hashes as %x, before %x", full, got, before)
		}

		dropLater(&full, 4)
		if !reflect.DeepEqual(full, back) {
			t.Errorf("at its own level %+v became %+v", back, full)
		}

		dropLater(&full, 3)
		if !reflect.DeepEqual(full, plain) {
			t.Errorf("below its level it is still %+v", full)
		}
	}

	if err := decode([]byte{Level + 1, 0}, &read); err == nil {
		t.Error("a layout of a later program is read")
	}
}

// fullRecord is a record with a value in each of its fields.
func fullRecord(kind recordType) any {
	r := reflect.New(reflect.TypeOf(kind.zero).Elem()).Interface()
	fill(r)
	return r
}

// fill puts a different value into each exported field of what v points to, in stored order.
func fill(v any) {
	n := 0
	fillValue(reflect.ValueOf(v).Elem(), &n)
}

func fillValue(v reflect.Value, n *int) {
	*n++
	switch v.Kind() {
	case reflect.Struct:
		for _, f := range exportedFields(v.Type()) {
			count := n
			if _, later := f.Tag.Lookup("since"); later { // it changes no other field's value
				count = new(*n)
			}
			fillValue(v.FieldByIndex(f.Index), count)
		}
	case reflect.Array:
		for i := range v.Len() {
			fillValue(v.Index(i), n)
		}
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		fillValue(v.Index(0), n)
	case reflect.String:
		v.SetString(fmt.Sprintf("word-%d", *n))
	case reflect.Bool:
		v.SetBool(true)
	case reflect.Int64:
		v.SetInt(int64(*n))
	default:
		v.SetUint(uint64(*n))
	}
}
