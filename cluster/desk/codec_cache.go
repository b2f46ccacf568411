// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"reflect"
	"sync/atomic"
)

// Recently decoded records, by their key. For each message, the sender, Apply and every subscriber
// load the same chat, and each check of access loads a department. An entry is used only for an identical
// encoding, so the caches need no invalidation and cannot affect a result.
var (
	decodedChats       recordCache[Chat, *Chat]
	decodedDepartments recordCache[Department, *Department]
)

type recordCache[T any, P recordPointer[T]] [cacheSlots]atomic.Pointer[decodedRecord[T]]

// decodedRecord is an immutable entry of a recordCache.
type decodedRecord[T any] struct {
	data   string
	record T
}

// cacheSlots is prime, so that every byte of a key counts.
const cacheSlots = 509

// cacheSlot treats a key as a number, so that consecutive chats never evict each other.
func cacheSlot(k key) (slot int) {
	for i := range len(k) {
		slot = (slot<<8 | int(k[i])) % cacheSlots
	}
	return slot
}

// decodeCached is like decodeRecord, but decodes each version of a chat or department only once. Scans do
// not use it, because they would evict the open chats.
func decodeCached(src ReadTx, k key, data []byte, r record) bool {
	switch r := r.(type) {
	case *Chat:
		return decodedChats.decode(src, k, data, r)
	case *Department:
		return decodedDepartments.decode(src, k, data, r)
	}
	return decodeRecord(src, data, r)
}

// decode sets r to a deep copy of the cached record, which it first replaces unless it has the same data.
func (c *recordCache[T, P]) decode(src ReadTx, k key, data []byte, r P) bool {
	slot := &c[cacheSlot(k)]
	cached := slot.Load()
	if cached == nil || cached.data != string(data) {
		cached = &decodedRecord[T]{data: string(data)}
		if !decodeRecord(src, data, P(&cached.record)) {
			return false
		}
		slot.Store(cached)
	}

	*r = cached.record
	v := reflect.ValueOf(r).Elem()
	shapeOf(v.Type()).cloneSlices(v)
	return true
}

// cloneSlices turns a shallow copy into a deep one.
func (s *shape) cloneSlices(v reflect.Value) {
	if s.kind == reflect.Struct {
		for i := range s.fields {
			if f := &s.fields[i]; f.hasSlices {
				f.cloneSlices(v.Field(f.index))
			}
		}
		return
	}

	if s.kind == reflect.Slice && v.Len() > 0 {
		clone := reflect.MakeSlice(v.Type(), v.Len(), v.Len())
		reflect.Copy(clone, v)
		v.Set(clone)
	}
	if s.elem.hasSlices {
		for i := range v.Len() {
			s.elem.cloneSlices(v.Index(i))
		}
	}
}
