// SPDX-License-Identifier: Apache-2.0

package search

import (
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"reflect"
	"strconv"
	"time"

	index "github.com/blevesearch/bleve_index_api"
)

// Stored fields that let the Indexer skip work. A document without them is simply indexed again.
const (
	checksumField = "sum"    // Doc.checksum
	headerField   = "header" // Doc.header
)

// checksumOf returns a hash of all fields of a document.
func checksumOf(d *Doc) string {
	sum := sha256.Sum256(appendValue(make([]byte, 0, 2048), reflect.ValueOf(d).Elem()))
	return string(sum[:12])
}

// appendValue appends an unambiguous encoding of v. It is several times as fast as fmt's %#v.
func appendValue(b []byte, v reflect.Value) []byte {
	switch {
	case v.Kind() == reflect.String:
		return append(binary.AppendUvarint(b, uint64(v.Len())), v.String()...)
	case v.Kind() == reflect.Bool:
		return strconv.AppendBool(b, v.Bool())
	case v.CanInt():
		return binary.AppendVarint(b, v.Int())
	case v.CanUint():
		return binary.AppendUvarint(b, v.Uint())
	case v.Kind() == reflect.Slice:
		b = binary.AppendUvarint(b, uint64(v.Len()))
		for i := range v.Len() {
			b = appendValue(b, v.Index(i))
		}
		return b
	case v.Type() == reflect.TypeFor[time.Time]():
		return binary.AppendVarint(b, v.Interface().(time.Time).UnixMilli())
	}

	for i := range v.NumField() {
		b = appendValue(b, v.Field(i))
	}
	return b
}

// changedDocs returns those of docs that differ from their indexed version, with their checksums. It
// keeps those whose indexed version is about to be deleted.
func (x *Index) changedDocs(docs []Doc, deleted []string) (changed []Doc, err error) {
	gone := map[string]bool{}
	for _, id := range deleted {
		gone[id] = true
	}

	changed = make([]Doc, 0, len(docs))
	for i := range docs {
		d := &docs[i]
		indexed, err := x.storedValue(*d, checksumField)
		if err != nil {
			return nil, err
		}

		d.checksum = checksumOf(d)
		if d.checksum != indexed || gone[d.ID] {
			changed = append(changed, *d)
		}
	}
	return changed, nil
}

// storedValue returns a stored field of the indexed version of d, or "" if there is none.
func (x *Index) storedValue(d Doc, name string) (value string, err error) {
	g := x.generation()
	g.closeMu.RLock()
	defer g.closeMu.RUnlock()

	sh := g.allShards()[shardName(d.Time)]
	if sh == nil || g.closed.Load() {
		return "", nil
	}

	snap, err := sh.snapshot()
	if err != nil {
		return "", err
	}

	doc, err := snap.Document(d.ID)
	if doc != nil {
		doc.VisitFields(func(f index.Field) {
			if f.Name() == name {
				value = string(f.Value())
			}
		})
	}
	return value, errors.Join(err, snap.Close())
}
