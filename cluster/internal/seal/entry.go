// SPDX-License-Identifier: Apache-2.0

// Package seal encrypts the entries of a node's raft log. Each epoch of the log has a key of its
// own, which can be destroyed.
//
// An entry is sealed with AES-256-GCM. That makes erasure possible: entries that were truncated
// stay on the disk for a long time, but without their key they can't be read. It also detects every
// flipped bit, which the log's own format does not.
package seal

import (
	"crypto/aes"
	"crypto/cipher"
	"encoding/binary"
	"errors"
	"fmt"

	"github.com/hashicorp/raft"
)

// An entry's data in the log is
//
//	magic (4) · version (1) · epoch (8) · number within the epoch (8) · sealed: length of the extensions (uvarint),
//	extensions, data · tag (16)
//
// The number, big-endian, is the nonce. It never repeats under one key, because each process
// generates a new key before writing. The entry's index, term, type and time are authenticated too.
const (
	magic      = "\xe5rds"
	version    = 1
	headerSize = len(magic) + 1 + 8 + 8
	tagSize    = 16
	// Overhead is the most bytes that sealing adds to an entry.
	Overhead = headerSize + tagSize + binary.MaxVarintLen64
)

// Errors returned by Epochs.Open.
var (
	ErrDamaged = errors.New("integrity check failed")
	ErrNoKey   = errors.New("its epoch key is missing")
)

// header precedes the sealed part of an entry.
type header struct{ epoch, number uint64 }

func (h header) append(b []byte) []byte {
	b = append(append(b, magic...), version)
	b = binary.BigEndian.AppendUint64(b, h.epoch)
	return binary.BigEndian.AppendUint64(b, h.number)
}

// isSealed reports whether data begins like a sealed entry. Plain entries of older versions never do.
func isSealed(data []byte) bool {
	return len(data) >= len(magic) && string(data[:len(magic)]) == magic
}

// parseHeader reads the header and returns what follows it.
func parseHeader(data []byte) (header, []byte, error) {
	if len(data) < headerSize+tagSize || !isSealed(data) {
		return header{}, nil, ErrDamaged
	}
	if v := data[len(magic)]; v != version {
		return header{}, nil, fmt.Errorf("it uses encryption format %d, but this release supports %d: %w", v, version, ErrDamaged)
	}
	rest := data[len(magic)+1:]
	return header{binary.BigEndian.Uint64(rest), binary.BigEndian.Uint64(rest[8:])}, data[headerSize:], nil
}

func (h header) nonce() []byte {
	b := make([]byte, 4, 12)
	return binary.BigEndian.AppendUint64(b, h.number)
}

// additionalData returns the AEAD's associated data for an entry.
func (h header) additionalData(l *raft.Log) []byte {
	b := h.append(make([]byte, 0, headerSize+25))
	b = binary.BigEndian.AppendUint64(b, l.Index)
	b = binary.BigEndian.AppendUint64(b, l.Term)
	b = append(b, byte(l.Type))
	return binary.BigEndian.AppendUint64(b, uint64(l.AppendedAt.UnixNano()))
}

// sealEntry returns an encrypted copy of l.
func sealEntry(aead cipher.AEAD, h header, l *raft.Log) *raft.Log {
	plaintext := make([]byte, 0, binary.MaxVarintLen64+len(l.Extensions)+len(l.Data))
	plaintext = binary.AppendUvarint(plaintext, uint64(len(l.Extensions)))
	plaintext = append(append(plaintext, l.Extensions...), l.Data...)
	out := *l
	out.Extensions = nil
	out.Data = aead.Seal(h.append(make([]byte, 0, headerSize+len(plaintext)+tagSize)), h.nonce(), plaintext, h.additionalData(l))
	return &out
}

// openEntry decrypts sealed into l's Data and Extensions.
func openEntry(aead cipher.AEAD, h header, sealed []byte, l *raft.Log) error {
	if len(l.Extensions) > 0 {
		return ErrDamaged
	}

	plaintext, err := aead.Open(nil, h.nonce(), sealed, h.additionalData(l))
	if err != nil {
		return ErrDamaged
	}

	n, used := binary.Uvarint(plaintext)
	if used <= 0 || n > uint64(len(plaintext)-used) {
		return ErrDamaged
	}

	rest := plaintext[used:]
	l.Extensions = nil
	l.Data = nil
	if n > 0 {
		l.Extensions = rest[:n:n]
	}
	if uint64(len(rest)) > n {
		l.Data = rest[n:]
	}

	return nil
}

func newAEAD(key []byte) (cipher.AEAD, error) {
	block, err := aes.NewCipher(key)
	if err != nil {
		return nil, fmt.Errorf("create cipher: %w", err)
	}
	return cipher.NewGCM(block)
}
