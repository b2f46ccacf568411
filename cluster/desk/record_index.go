// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"fmt"
	"reflect"
	"sync"
)

// structTypes maps tables to the struct types of their records.
var structTypes = sync.OnceValue(func() map[Table]reflect.Type {
	types := map[Table]reflect.Type{}
	for _, t := range recordTypes {
		types[t.zero.table()] = reflect.TypeOf(t.zero).Elem()
	}
	return types
})

// Decode decodes a record of a table and returns a pointer to it.
func Decode(t Table, data []byte) (any, error) {
	kind := structTypes()[t]
	if kind == nil {
		return nil, fmt.Errorf("desk: there is no table %s", t)
	}

	r := reflect.New(kind).Interface()
	if err := decode(data, r); err != nil {
		return nil, fmt.Errorf("record in table %s: %w", t, err)
	}
	return r, nil
}

// IndexEntries returns the index rows of an encoded record. Stores need it only to fill an index that is
// newer than the record; otherwise Apply tells them which rows change.
func IndexEntries(t Table, data []byte) ([]IndexEntry, error) {
	r, err := Decode(t, data)
	if err != nil {
		return nil, err
	}
	return indexEntries(r), nil
}
