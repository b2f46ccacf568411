// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"math/rand/v2"
	"reflect"
	"testing"
)

// clearInPlace zeroes a value, including the elements of its slices.
func clearInPlace(s *shape, v reflect.Value) {
	for _, f := range s.fields {
		clearInPlace(f.shape, v.Field(f.index))
	}
	for i := 0; s.elem != nil && i < v.Len(); i++ {
		clearInPlace(s.elem, v.Index(i))
	}
	v.SetZero()
}

func TestCachedRecordsAreIndependentCopies(t *testing.T) {
	t.Run("chat", assertCachesCopies[Chat])
	t.Run("department", assertCachesCopies[Department])
}

// assertCachesCopies loads many versions of one key, and changes each result.
func assertCachesCopies[T any, P recordPointer[T]](t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	s := shapeOf(reflect.TypeFor[T]())
	for range 200 {
		var stored, want T
		fillRandomly(r, s, reflect.ValueOf(&stored).Elem())
		data := encode(nil, P(&stored))
		if err := decode(data, P(&want)); err != nil {
			t.Fatal(err)
		}

		for i := range 3 {
			var got T
			if !decodeCached(nil, "key", data, P(&got)) || !reflect.DeepEqual(got, want) {
				t.Fatalf("load %d: got %+v, want %+v", i, got, want)
			}
			clearInPlace(s, reflect.ValueOf(&got).Elem())
		}
	}
}

func BenchmarkDecodeChat(b *testing.B) {
	data := encode(nil, &Chat{
		Number: 1, ID: "client-id", Token: "token-hash", Department: "reference", State: Claimed, Owner: "ana", Locale: "en",
		Opened: 1e12, Queued: 1e12, Since: 1e12, ClaimedAt: 1e12, MessageCount: 9, Attached: []string{"n0"}, Rung: []string{"ana", "ben"},
	})
	cached := func(src ReadTx, data []byte, r record) bool { return decodeCached(src, "key", data, r) }
	for name, decode := range map[string]func(ReadTx, []byte, record) bool{"plain": decodeRecord, "cached": cached} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				decode(nil, data, &Chat{})
			}
		})
	}
}
