// SPDX-License-Identifier: Apache-2.0

package auth

import (
	"crypto/rand"
	"crypto/subtle"
	"encoding/base64"
	"errors"
	"fmt"
	"strings"
	"unicode/utf8"

	"golang.org/x/crypto/argon2"
	"golang.org/x/text/secure/precis"

	"refdesk/gateway/auth/kdf"
)

// Users choose their own web passwords, so these are hashed with Argon2id (RFC 9106). The
// parameters are the recommended minimum, to suit a two-core server.
const (
	argonTime   = 2
	argonMemory = 19 << 10 // KiB
	argonLanes  = 1
	argonSalt   = 16 // bytes
	argonKey    = 32 // bytes
)

// phcPrefix starts every hash and encodes these parameters.
var phcPrefix = fmt.Sprintf("$argon2id$v=%d$m=%d,t=%d,p=%d$", argon2.Version, argonMemory, argonTime, argonLanes)

// The length limits of a web password, in code points.
const (
	MinWebPassword = 10
	MaxWebPassword = 200
)

// Reasons to refuse a new web password.
var (
	ErrTooShort       = fmt.Errorf("account: a password must have at least %d characters", MinWebPassword)
	ErrTooLong        = fmt.Errorf("account: a password must have at most %d characters", MaxWebPassword)
	ErrCommonPassword = errors.New("account: that password is too common")
	ErrInvalid        = errors.New("account: a password must not contain control characters")
)

// HashWebPassword returns the hash of a web password, in the PHC string format.
func HashWebPassword(password string) (string, error) {
	p, err := precis.OpaqueString.String(password) // RFC 8265 §4.2
	if err != nil {
		return "", ErrInvalid
	}

	switch n := utf8.RuneCountInString(p); {
	case n < MinWebPassword:
		return "", ErrTooShort
	case n > MaxWebPassword:
		return "", ErrTooLong
	case isCommon(p):
		return "", ErrCommonPassword
	}

	salt := make([]byte, argonSalt)
	rand.Read(salt) // never fails
	b64 := base64.RawStdEncoding.EncodeToString
	return phcPrefix + b64(salt) + "$" + b64(deriveArgon2(p, salt)), nil
}

// isCommon reports whether a password is a single repeated character, or a common word or keyboard
// row padded with digits and punctuation.
func isCommon(p string) bool {
	lower := strings.ToLower(p)
	first, _ := utf8.DecodeRuneInString(lower)
	if strings.Trim(lower, string(first)) == "" {
		return true
	}

	for _, w := range []string{
		"password", "passwort", "contraseña", "motdepasse", "qwertyuiop", "1234567890", "letmein", "library", "welcome",
	} {
		rest := strings.Trim(strings.ReplaceAll(lower, w, ""), "0123456789!.-_ ")
		if strings.Contains(lower, w) && rest == "" {
			return true
		}
	}
	return false
}

// verifyPassword compares a password with a hash. An empty hash never matches but takes as long, so
// that timing doesn't reveal which accounts exist.
func verifyPassword(password, hash string) bool {
	salt, want, ok := parsePHC(hash)
	if !ok {
		salt = make([]byte, argonSalt)
		want = make([]byte, argonKey)
	}

	p, err := precis.OpaqueString.String(password)
	if err != nil || utf8.RuneCountInString(p) > MaxWebPassword {
		p = ""
		ok = false
	}
	return subtle.ConstantTimeCompare(deriveArgon2(p, salt), want) == 1 && ok
}

// deriveArgon2 computes a password's Argon2id key. It is CPU-intensive.
func deriveArgon2(password string, salt []byte) []byte {
	return kdf.Argon2id([]byte(password), salt, argonTime, argonMemory, argonLanes, argonKey)
}

// parsePHC parses a hash from HashWebPassword. It rejects any other parameters.
func parsePHC(s string) (salt, key []byte, ok bool) {
	rest, hasPrefix := strings.CutPrefix(s, phcPrefix)
	s64, k64, hasKey := strings.Cut(rest, "$")
	if !hasPrefix || !hasKey {
		return nil, nil, false
	}

	salt, err1 := base64.RawStdEncoding.DecodeString(s64)
	key, err2 := base64.RawStdEncoding.DecodeString(k64)
	return salt, key, err1 == nil && err2 == nil && len(salt) == argonSalt && len(key) == argonKey
}
