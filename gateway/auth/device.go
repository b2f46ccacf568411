// SPDX-License-Identifier: Apache-2.0

package auth

import (
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"strings"

	"github.com/xdg-go/scram"

	"refdesk/cluster/desk"
)

// Iterations is the PBKDF2 iteration count for new device passwords, the minimum that RFC 7677 §4
// allows. A higher count only helps weak passwords, and these have 80 random bits. With SCRAM the
// client does the work. With PLAIN the server spends about a millisecond on a device's first login,
// so a thousand logins cost at most 1.2 seconds of CPU.
const Iterations = 4096

// saltSize is the length in bytes of real and decoy salts.
const saltSize = 16

// alphabet has 32 characters, 5 bits each, and none that look alike.
const alphabet = "abcdefghijkmnpqrstuvwxyz23456789"

// NewPassword returns a random device password: four groups of four characters, 80 bits, as in
// "k7mp-x2ua-9crd-hh4w".
func NewPassword() string {
	var raw [16]byte
	rand.Read(raw[:]) // never fails (crypto/rand)
	for i, r := range raw {
		raw[i] = alphabet[r%32]
	}
	return groupByFour(string(raw[:]), '-')
}

// groupByFour inserts sep after every fourth character.
func groupByFour(s string, sep byte) string {
	var b strings.Builder
	for i, r := range s {
		if i > 0 && i%4 == 0 {
			b.WriteByte(sep)
		}
		b.WriteRune(r)
	}
	return b.String()
}

// NewDevice generates a password for a new device and returns it with the record to store. The
// password itself is never stored. The new device reuses the salt and iteration count of the
// existing ones, because SCRAM sends them before it knows which device is signing in.
func NewDevice(account, name string, existing []*desk.Device) (device *desk.Device, password string, err error) {
	salt := make([]byte, saltSize)
	iterations := Iterations
	rand.Read(salt) // never fails (crypto/rand)
	for _, d := range existing {
		if len(d.Salt) > 0 && d.Iterations > 0 {
			salt = d.Salt
			iterations = int(d.Iterations)
			break
		}
	}

	password = NewPassword()
	device, err = Derive(account, name, password, salt, iterations)
	return device, password, err
}

// Derive computes a password's SCRAM StoredKey and ServerKey (RFC 5802 §3) for SHA-1 and SHA-256.
// It skips SASLprep, which has no effect on ASCII device passwords.
func Derive(account, name, password string, salt []byte, iterations int) (*desk.Device, error) {
	if password == "" || len(salt) == 0 || iterations < 1 || iterations > 1_000_000 {
		return nil, errors.New("account: derive keys: no password, no salt or a bad number of iterations")
	}

	d := &desk.Device{Account: account, Name: name, Salt: salt, Iterations: uint32(iterations)}
	var err error
	d.Stored1, d.Server1, err = deriveKeys(scram.SHA1, password, salt, iterations)
	if err != nil {
		return nil, err
	}

	d.Stored256, d.Server256, err = deriveKeys(scram.SHA256, password, salt, iterations)
	if err != nil {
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
