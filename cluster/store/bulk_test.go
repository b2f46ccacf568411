// SPDX-License-Identifier: Apache-2.0

package store

import (
	"math/rand/v2"
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

func TestConcatKeepsBytesAndKeyOrder(t *testing.T) {
	s, err := Open(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()

	tx, err := s.Begin()
	if err != nil {
		t.Fatal(err)
	}
	records := make([]string, 256)
	for _, i := range rand.Perm(len(records)) {
		key := string([]byte{byte(i)})
		records[i] = strings.Repeat(key+"\x00\xff", 1+4*i)
		tx.Put("chat", key, []byte(records[i]), nil, nil)
	}
	if err := tx.Commit(); err != nil {
		t.Fatal(err)
	}

	err = s.View(t.Context(), func(src desk.ReadTx) error {
		for _, span := range [][2]int{{0, 255}, {127, 128}, {9, 9}} {
			got := src.(desk.BulkReadTx).Concat("chat", records[span[0]][:1], records[span[1]][:1])
			if want := strings.Join(records[span[0]+1:span[1]+1], ""); got != want {
				t.Errorf("span %v: got %.40q (%d bytes), want %.40q (%d bytes)", span, got, len(got), want, len(want))
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}
