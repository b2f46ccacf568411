// SPDX-License-Identifier: Apache-2.0

package desk

import "encoding/binary"

// key builds a key that sorts by its parts: numbers are eight bytes, big-endian; words end with a
// zero byte.
type key string

func (k key) word(s string) key { return k + key(s) + "\x00" }

func (k key) num(n uint64) key {
	var b [8]byte
	binary.BigEndian.PutUint64(b[:], n)
	return k + key(b[:])
}
