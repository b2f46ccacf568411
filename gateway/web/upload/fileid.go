// SPDX-License-Identifier: Apache-2.0

package upload

import (
	"crypto/hmac"
	"crypto/rand"
	"encoding/base64"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/web"
)

// newFileID returns an unguessable ID for a file uploaded by account. Its MAC lets any node verify
// the owner, even before the file's record is replicated.
func newFileID(s web.SigningKey, account string) string {
	id := make([]byte, 16, 16+web.MACSize)
	_, _ = rand.Read(id) // never fails
	return base64.RawURLEncoding.EncodeToString(append(id, s.MAC("file", account, string(id))...))
}

// ownsFile reports whether newFileID generated id for account.
func ownsFile(s web.SigningKey, account, id string) bool {
	data, err := base64.RawURLEncoding.Strict().DecodeString(id)
	return err == nil && len(data) == 16+web.MACSize && hmac.Equal(data[16:], s.MAC("file", account, string(data[:16])))
}

// isSlotUpload reports whether a file was uploaded to a slot, even if the key has been rotated since.
func (s *Service) isSlotUpload(f *desk.File) bool {
	signed := func(key []byte) bool { return ownsFile(key, f.Owner, f.ID) }
	return signed(s.key) || slices.ContainsFunc(s.cfg.OlderKeys, signed)
}
