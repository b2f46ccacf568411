// SPDX-License-Identifier: Apache-2.0

package web

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"strconv"
	"strings"
	"time"
)

// MACSize is the length of the MACs in URLs: 128 bits.
const MACSize = 16

// SigningKey is the key that signs data in URLs, so that any node can check a URL that another one
// made. All nodes share the same 32 secret bytes.
type SigningKey []byte

// MAC returns the MAC of a purpose and fields. None of them may contain a NUL.
func (s SigningKey) MAC(purpose string, fields ...string) []byte {
	h := hmac.New(sha256.New, s)
	h.Write([]byte(purpose + "\x00" + strings.Join(fields, "\x00")))
	return h.Sum(nil)[:MACSize]
}

// Sign returns one element of a URL path that holds an expiry time, the fields and their MAC. The
// fields are signed, not encrypted.
func (s SigningKey) Sign(purpose string, until time.Time, fields ...string) string {
	fields = append([]string{strconv.FormatInt(until.Unix(), 36)}, fields...)
	return base64.RawURLEncoding.EncodeToString(append(s.MAC(purpose, fields...), strings.Join(fields, "\x00")...))
}

// Verify checks a token that Sign created for the same purpose, and returns its expiry time and n
// fields. The caller must check the expiry.
func (s SigningKey) Verify(purpose, token string, n int) (until time.Time, fields []string, ok bool) {
	data, err := base64.RawURLEncoding.Strict().DecodeString(token)
	if err != nil || len(data) < MACSize {
		return time.Time{}, nil, false
	}

	fields = strings.Split(string(data[MACSize:]), "\x00")
	if !hmac.Equal(data[:MACSize], s.MAC(purpose, fields...)) || len(fields) != n+1 {
		return time.Time{}, nil, false
	}

	seconds, err := strconv.ParseInt(fields[0], 36, 64)
	return time.Unix(seconds, 0), fields[1:], err == nil
}
