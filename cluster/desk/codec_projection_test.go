// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"math/rand/v2"
	"reflect"
	"strings"
	"testing"
)

// fillRandomly sets about half of the encoded values in v.
func fillRandomly(r *rand.Rand, s *shape, v reflect.Value) {
	switch {
	case s.kind == reflect.Struct:
		for _, f := range s.fields {
			if r.IntN(2) == 0 {
				fillRandomly(r, f.shape, v.Field(f.index))
			}
		}
	case s.kind == reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1+r.IntN(3), 3))
		for i := range v.Len() {
			fillRandomly(r, s.elem, v.Index(i))
		}
	case s.kind == reflect.String:
		v.SetString(strings.Repeat("\x00é", r.IntN(70)))
	case s.kind == reflect.Bool:
		v.SetBool(true)
	case v.CanInt():
		v.SetInt(int64(r.Uint64()) >> r.IntN(64))
	default:
		v.SetUint(r.Uint64() >> r.IntN(64)) // panics for a kind that projections don't support
	}
}

func assertProjects[T any](t *testing.T, p *projection[T], names []string, data []byte) {
	t.Helper()
	var whole T
	rest, err := p.decode(string(data) + "next")
	if decode(data, &whole) != nil {
		return
	}
	if err != nil || rest != "next" {
		t.Fatalf("got rest %q and error %v, want the next record", rest, err)
	}

	for _, name := range names {
		got := reflect.ValueOf(p.record).FieldByName(name).Interface()
		want := reflect.ValueOf(whole).FieldByName(name).Interface()
		if !reflect.DeepEqual(got, want) {
			t.Fatalf("%T.%s: got %v, want %v", whole, name, got, want)
		}
	}
}

func checkProjection[T any](t *testing.T, names []string) {
	r := rand.New(rand.NewPCG(1, 2))
	p := newProjection[T](names...)
	for range 300 {
		var record T
		fillRandomly(r, shapeOf(reflect.TypeFor[T]()), reflect.ValueOf(&record).Elem())
		dropLater(&record, 1+r.Uint64N(Level))

		data := encode(nil, &record)
		assertProjects(t, p, names, data)
		if _, err := p.decode(string(data[:r.IntN(len(data))])); err == nil {
			t.Fatal("got no error for a truncated record")
		}
	}
}

func TestProjectionMatchesDecode(t *testing.T) {
	checkProjection[Chat](t, countedChatFields)
	checkProjection[Ticket](t, countedTicketFields)
	checkProjection[firstWait](t, []string{"At"})
}

func TestChatStatsUsesOnlyProjectedFields(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	p := newProjection[Chat](countedChatFields...)
	for i := range 300 {
		var chat Chat
		fillRandomly(r, shapeOf(reflect.TypeOf(chat)), reflect.ValueOf(&chat).Elem())
		chat.State = []ChatState{Waiting, Claimed, Missed, Closed}[i%4]

		_, err := p.decode(string(encode(nil, &chat)))
		if got, want := chatStats(&p.record, nil), chatStats(&chat, nil); err != nil || got != want {
			t.Fatalf("got %+v (%v), want %+v", got, err, want)
		}
	}
}

func FuzzProjection(f *testing.F) {
	f.Add(encode(nil, &Chat{Number: 300, Name: "Mia", Tags: []string{"maps"}, Helped: true}))
	f.Fuzz(func(t *testing.T, data []byte) {
		assertProjects(t, newProjection[Chat](countedChatFields...), countedChatFields, data)
	})
}
