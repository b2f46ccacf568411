// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/hkdf"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"refdesk/cmd/internal/test/compat"
)

// A backup's database is a megabyte of ciphertext, which does not compress. An archive therefore has the
// plaintext of each part, and the checksum of what the release wrote. Encryption is deterministic, so
// sealing the plaintext again gives exactly those bytes.
//
// This file has its own copy of the format, so that a change in package backup cannot alter old backups.

const (
	sealedHeader    = "RDBK\x01"
	sealedChunkSize = 64 << 10
)

var sealedParts = []string{"desk.db.sealed", "files.sealed"}

// sealedBackup is a backup in a directory, with the key of its desk.
type sealedBackup struct {
	t        *testing.T
	dir      string
	key      []byte
	manifest struct {
		Salt   string
		Config []byte
	}
}

// storedBackupIn returns the backup among the contents of a compat.Desk archive.
func storedBackupIn(t *testing.T, dir string) *sealedBackup {
	t.Helper()
	b := &sealedBackup{t: t, dir: filepath.Join(dir, storedBackup)}
	b.key = b.read(filepath.Join(dir, storedDemo, "desk.key"))
	mustSucceed(t, json.Unmarshal(b.read(filepath.Join(b.dir, "manifest.json")), &b.manifest))
	return b
}

func (b *sealedBackup) read(path string) []byte {
	b.t.Helper()
	data, err := os.ReadFile(path)
	mustSucceed(b.t, err)
	return data
}

// unseal replaces each part with its plaintext and checksum.
func (b *sealedBackup) unseal() {
	b.t.Helper()
	for _, part := range sealedParts {
		path := filepath.Join(b.dir, part)
		sealed := b.read(path)
		mustSucceed(b.t, errors.Join(
			os.WriteFile(path+".plain", b.decrypt(part, sealed), 0o600),
			os.WriteFile(path+".sha256", fmt.Appendf(nil, "%x", sha256.Sum256(sealed)), 0o600),
			os.Remove(path),
		))
	}

	if config := b.manifest.Config; len(config) > 0 { // it stays sealed, so the archive's own check misses it
		mustSucceed(b.t, compat.CheckNoLocalPath(b.decrypt("configuration", config)))
	}
}

// reseal is the inverse of unseal.
func (b *sealedBackup) reseal() {
	b.t.Helper()
	for _, part := range sealedParts {
		path := filepath.Join(b.dir, part)
		sealed := b.encrypt(part, b.read(path+".plain"))
		if got, want := fmt.Sprintf("%x", sha256.Sum256(sealed)), string(b.read(path+".sha256")); got != want {
			b.t.Fatalf("checksum of %s: got %s, want the release's %s", part, got, want)
		}
		mustSucceed(b.t, errors.Join(os.WriteFile(path, sealed, 0o600), os.Remove(path+".plain"), os.Remove(path+".sha256")))
	}
}

func (b *sealedBackup) encrypt(part string, plain []byte) []byte {
	aead := b.cipherOf(part)
	sealed := []byte(sealedHeader)
	chunks := slices.Collect(slices.Chunk(plain, sealedChunkSize))
	for i, chunk := range chunks {
		sealed = aead.Seal(sealed, chunkNonce(i, len(chunks)), chunk, nil)
	}
	return sealed
}

func (b *sealedBackup) decrypt(part string, sealed []byte) (plain []byte) {
	b.t.Helper()
	aead := b.cipherOf(part)
	chunks := slices.Collect(slices.Chunk(sealed[len(sealedHeader):], sealedChunkSize+aead.Overhead()))
	for i, chunk := range chunks {
		var err error
		if plain, err = aead.Open(plain, chunkNonce(i, len(chunks)), chunk, nil); err != nil {
			b.t.Fatalf("decrypt %s: %v", part, err)
		}
	}
	return plain
}

func (b *sealedBackup) cipherOf(part string) cipher.AEAD {
	b.t.Helper()
	salt, err := hex.DecodeString(b.manifest.Salt)
	mustSucceed(b.t, err)
	key, err := hkdf.Key(sha256.New, b.key, salt, "refdesk backup "+part, 32)
	mustSucceed(b.t, err)
	block, err := aes.NewCipher(key)
	mustSucceed(b.t, err)
	aead, err := cipher.NewGCM(block)
	mustSucceed(b.t, err)
	return aead
}

// chunkNonce returns the nonce of chunk i of n, for parts of up to 256 chunks.
func chunkNonce(i, n int) []byte {
	nonce := make([]byte, 12)
	if i == n-1 {
		nonce[3] = 1
	}
	nonce[11] = byte(i)
	return nonce
}
