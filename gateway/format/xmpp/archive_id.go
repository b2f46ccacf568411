// SPDX-License-Identifier: Apache-2.0

package xmpp

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"

	"refdesk/gateway/format/xmpp/element"
)

// ArchiveIDs generates the stanza IDs for one archive (XEP-0359). An ID is the message's encrypted
// sequence number, so it is the same on all nodes, hides the desk's traffic volume, and still works
// as a paging cursor after the message is deleted.
type ArchiveIDs struct {
	by    string
	block cipher.Block
}

// NewArchiveIDs returns the ID generator for the archive at the bare JID by. All nodes must use the
// same key.
func NewArchiveIDs(key []byte, by string) *ArchiveIDs {
	m := hmac.New(sha256.New, key)
	m.Write([]byte(by))
	block, err := aes.NewCipher(m.Sum(nil)[:16])
	if err != nil {
		panic(err) // unreachable: the key length is valid
	}
	return &ArchiveIDs{by: by, block: block}
}

// ID returns the stanza ID for a sequence number.
func (a *ArchiveIDs) ID(seq uint64) string {
	var b [aes.BlockSize]byte
	binary.BigEndian.PutUint64(b[8:], seq)
	a.block.Encrypt(b[:], b[:])
	return hex.EncodeToString(b[:])
}

// Seq decrypts an id. ok is false if it isn't from this archive.
func (a *ArchiveIDs) Seq(id string) (seq uint64, ok bool) {
	b, err := hex.DecodeString(id)
	if err != nil || len(b) != aes.BlockSize {
		return 0, false
	}
	a.block.Decrypt(b, b)
	return binary.BigEndian.Uint64(b[8:]), binary.BigEndian.Uint64(b) == 0
}

// Element returns the <stanza-id/> for a sequence number.
func (a *ArchiveIDs) Element(seq uint64) *element.Element {
	return element.New(NSStanzaID, "stanza-id").Set("by", a.by).Set("id", a.ID(seq))
}
