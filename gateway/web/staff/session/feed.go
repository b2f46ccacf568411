// SPDX-License-Identifier: Apache-2.0

package session

import (
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/hex"
	"net/http"
	"strings"
)

// FeedLink is the state of a secret feed URL, for the calendar or for statistics.
type FeedLink struct {
	On      bool
	Address string // shown once, right after it was created
}

// NewFeedSecret generates a feed secret and its hash. Both are empty if the form revokes the URL.
func NewFeedSecret(r *http.Request) (secret string, hash []byte) {
	if r.PostFormValue("do") == "end" {
		return "", nil
	}
	secret = strings.ToLower(rand.Text())
	return secret, feedHash(secret)
}

// ValidFeedToken reports whether the token in the request path matches hash.
func ValidFeedToken(r *http.Request, hash []byte) bool {
	return subtle.ConstantTimeCompare(hash, feedHash(r.PathValue("token"))) == 1
}

func feedHash(secret string) []byte {
	sum := sha256.Sum256([]byte(secret))
	return []byte(hex.EncodeToString(sum[:]))
}
