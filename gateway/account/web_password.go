// SPDX-License-Identifier: Apache-2.0

package account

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

	"refdesk/cluster/processors"
	"refdesk/gateway/internal/kdf"
)

// People choose web passwords themselves, so they are hashed with Argon2id (RFC 9106), at 19 MiB, two passes, one lane: the
// least that is recommended, for a desk's own machine with two cores.
const (
	argonTime   = 2
	argonMemory = 19 << 10 // KiB
	argonLanes  = 1
	argonSalt   = 16 // bytes
	argonKey    = 32 // bytes
)

// phcHead begins every hash, and names these parameters.
var phcHead = fmt.Sprintf("$argon2id$v=%d$m=%d,t=%d,p=%d$", argon2.Version, argonMemory, argonTime, argonLanes)

// The length limits of a web password, in code points.
const (
	MinWebPassword = 10
	MaxWebPassword = 200
)

// Reasons to refuse a new web password.
var (
	ErrTooShort = fmt.Errorf("account: a password has at least %d characters", MinWebPassword)
	ErrTooLong  = fmt.Errorf("account: a password has at most %d characters", MaxWebPassword)
	ErrCommon   = errors.New("account: that password is among the first that anybody tries")
	ErrInvalid  = errors.New("account: a password has no control characters")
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
		return "", ErrCommon
	}
	salt := make([]byte, argonSalt)
	rand.Read(salt) // never fails
	b64 := base64.RawStdEncoding.EncodeToString
	return phcHead + b64(salt) + "$" + b64(derive(p, salt)), nil
}

// isCommon reports whether a password is one repeated character, a row of the keyboard, or among the words that every list of
// passwords begins with.
func isCommon(p string) bool {
	lower := strings.ToLower(p)
	first, _ := utf8.DecodeRuneInString(lower)
	if strings.Trim(lower, string(first)) == "" {
		return true
	}
	for _, w := range []string{"password", "passwort", "contraseña", "motdepasse", "qwertyuiop", "1234567890", "letmein", "library", "welcome"} {
		rest := strings.Trim(strings.ReplaceAll(lower, w, ""), "0123456789!.-_ ")
		if strings.Contains(lower, w) && rest == "" {
			return true
		}
	}
	return false
}

// matches compares a password with a hash. An empty hash costs the same and never matches, so that the time doesn't tell who
// exists.
func matches(password, hash string) bool {
	salt, want, ok := parsePHC(hash)
	if !ok {
		salt, want = make([]byte, argonSalt), make([]byte, argonKey)
	}
	p, err := precis.OpaqueString.String(password)
	if err != nil || utf8.RuneCountInString(p) > MaxWebPassword {
		p, ok = "", false
	}
	return subtle.ConstantTimeCompare(derive(p, salt), want) == 1 && ok
}

// derive computes the key of a password, which keeps a processor busy for a while.
func derive(password string, salt []byte) []byte {
	defer processors.LongWork()()
	return kdf.Argon2id([]byte(password), salt, argonTime, argonMemory, argonLanes, argonKey)
}

// parsePHC parses a hash made by HashWebPassword. Other parameters than ours are not ours.
func parsePHC(s string) (salt, key []byte, ok bool) {
	rest, ours := strings.CutPrefix(s, phcHead)
	s64, k64, two := strings.Cut(rest, "$")
	if !ours || !two {
		return nil, nil, false
	}
	salt, err1 := base64.RawStdEncoding.DecodeString(s64)
	key, err2 := base64.RawStdEncoding.DecodeString(k64)
	return salt, key, err1 == nil && err2 == nil && len(salt) == argonSalt && len(key) == argonKey
}
