// SPDX-License-Identifier: Apache-2.0

package search

import (
	"crypto/sha256"
	"errors"
	"fmt"

	index "github.com/blevesearch/bleve_index_api"
)

// Stored fields that let the Follower skip work. A document without them is simply indexed again.
const (
	checksumField = "sum"    // Doc.checksum
	headerField   = "header" // Doc.header
)

// checksumOf returns a hash of all fields of a document.
func checksumOf(d Doc) string {
	text := d.Text
	d.Text = "" // quoting it would be slow

	h := sha256.New()
	fmt.Fprintf(h, "%#v%s", d, text)
	return string(h.Sum(nil)[:12])
}

// changedDocs returns those of docs that differ from their indexed version, with their checksums. It
// keeps those whose indexed version is about to be deleted.
func (x *Index) changedDocs(docs []Doc, deleted []string) (changed []Doc, err error) {
	gone := map[string]bool{}
	for _, id := range deleted {
		gone[id] = true
	}

	for _, d := range docs {
		indexed, err := x.storedValue(d, checksumField)
		if err != nil {
			return nil, err
		}

		d.checksum = checksumOf(d)
		if d.checksum != indexed || gone[d.ID] {
			changed = append(changed, d)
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
