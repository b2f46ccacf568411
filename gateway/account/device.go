// SPDX-License-Identifier: Apache-2.0

package account

import (
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"strings"

	"github.com/xdg-go/scram"

	"refdesk/cluster/desk"
)

// Iterations is the number of PBKDF2 iterations for new device passwords: the least that RFC 7677 §4 allows. More would protect
// passwords that people think up; these hold 80 random bits, which no number of iterations makes harder to guess. In SCRAM the
// client does this work; with PLAIN the server does it at a device's first login, about a millisecond each, so that a thousand
// logins stay within 1.2 seconds of CPU on either way.
const Iterations = 4096

// saltSize is the length of salts in bytes, those of decoys included.
const saltSize = 16

// alphabet has 32 characters, 5 bits each, and none that look alike.
const alphabet = "abcdefghijkmnpqrstuvwxyz23456789"

// NewPassword returns a random device password: four groups of four characters, 80 bits, as in "k7mp-x2ua-9crd-hh4w".
func NewPassword() string {
	var raw [16]byte
	rand.Read(raw[:]) // never fails (crypto/rand)
	for i, r := range raw {
		raw[i] = alphabet[r%32]
	}
	return inFours(string(raw[:]), '-')
}

// inFours writes a text in groups of four characters.
func inFours(s string, between byte) string {
	var b strings.Builder
	for i, r := range s {
		if i > 0 && i%4 == 0 {
			b.WriteByte(between)
		}
		b.WriteRune(r)
	}
	return b.String()
}

// NewDevice creates a random password for another device of an account, and the record that the desk keeps of it. existing are
// the account's devices: SCRAM names salt and iterations before it knows which device signs in, so all devices of an account
// share theirs. The password is shown once and stored nowhere.
func NewDevice(account, name string, existing []*desk.Device) (device *desk.Device, password string, err error) {
	salt, iterations := make([]byte, saltSize), Iterations
	rand.Read(salt) // never fails (crypto/rand)
	for _, d := range existing {
		if len(d.Salt) > 0 && d.Iterations > 0 {
			salt, iterations = d.Salt, int(d.Iterations)
			break
		}
	}
	password = NewPassword()
	device, err = Derive(account, name, password, salt, iterations)
	return device, password, err
}

// Derive computes what the desk stores of a password: the stored key and the server key of SCRAM (RFC 5802 §3) for both hashes.
// The password is taken as it is; device passwords are ASCII, which SASLprep leaves alone.
func Derive(account, name, password string, salt []byte, iterations int) (*desk.Device, error) {
	if password == "" || len(salt) == 0 || iterations < 1 || iterations > 1_000_000 {
		return nil, errors.New("account: derive keys: no password, no salt or a bad number of iterations")
	}
	d := &desk.Device{Account: account, Name: name, Salt: salt, Iterations: uint32(iterations)}
	var err error
	if d.Stored1, d.Server1, err = deriveKeys(scram.SHA1, password, salt, iterations); err != nil {
		return nil, err
	}
	if d.Stored256, d.Server256, err = deriveKeys(scram.SHA256, password, salt, iterations); err != nil {
		return nil, err
	}
	return d, nil
}

// deriveKeys returns the SCRAM StoredKey and ServerKey of a password, without applying SASLprep.
func deriveKeys(hash scram.HashGeneratorFcn, password string, salt []byte, iterations int) (stored, server []byte, err error) {
	client, err := hash.NewClientUnprepped("", password, "")
	if err != nil {
		return nil, nil, err
	}

	credentials, err := client.GetStoredCredentialsWithError(scram.KeyFactors{Salt: string(salt), Iters: iterations})
	return credentials.StoredKey, credentials.ServerKey, err
}

func hmacSHA256(key []byte, text string) []byte {
	mac := hmac.New(sha256.New, key)
	mac.Write([]byte(text))
	return mac.Sum(nil)
}
