// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"encoding/binary"
	"reflect"
	"sync/atomic"
)

// decodedChats caches recently decoded chats, by number. For each message, the sender, Apply and
// every subscriber load the same chat. An entry is used only for an identical encoding, so the cache
// needs no invalidation and cannot affect a result.
var decodedChats [512]atomic.Pointer[decodedChat]

// decodedChat is an immutable entry of decodedChats.
type decodedChat struct {
	data string
	chat Chat
}

// decodeCached is like decodeRecord, but decodes each version of a chat only once. Scans do not use
// it, because they would evict the open chats.
func decodeCached(src Source, data []byte, r record) bool {
	chat, ok := r.(*Chat)
	if !ok || len(data) == 0 {
		return decodeRecord(src, data, r)
	}

	number, _ := binary.Uvarint(data[1:]) // the first field
	slot := &decodedChats[number%uint64(len(decodedChats))]
	cached := slot.Load()
	if cached == nil || cached.data != string(data) {
		cached = &decodedChat{data: string(data)}
		if !decodeRecord(src, data, &cached.chat) {
			return false
		}
		slot.Store(cached)
	}

	*chat = cached.chat
	v := reflect.ValueOf(chat).Elem()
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
