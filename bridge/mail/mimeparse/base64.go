// SPDX-License-Identifier: Apache-2.0

package mimeparse

import (
	"bytes"
	"encoding/base64"
	"io"
)

// base64Alphabet is a table, because comparisons on compressed data defeat branch prediction.
var base64Alphabet = func() (has [256]bool) {
	for _, c := range []byte("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/") {
		has[c] = true
	}
	return has
}()

func inBase64(c byte) bool { return base64Alphabet[c] }

// decodeBase64 decodes leniently. It skips invalid characters and accepts padding anywhere.
func decodeBase64(b []byte) []byte { return appendDecoded(nil, compactBase64(bytes.Clone(b))) }

// compactBase64 removes everything but the alphabet and padding, in place (RFC 2045 §6.8).
func compactBase64(b []byte) []byte {
	n := 0
	for _, c := range b {
		if inBase64(c) || c == '=' {
			b[n] = c
			n++
		}
	}
	return b[:n]
}

// appendDecoded decodes the result of compactBase64. Padding ends a group, and the next starts after it.
func appendDecoded(out, compact []byte) []byte {
	for run := range bytes.SplitSeq(compact, []byte("=")) {
		if len(run)%4 == 1 { // less than a byte
			run = run[:len(run)-1]
		}
		out, _ = base64.RawStdEncoding.AppendDecode(out, run) // the input is now valid
	}
	return out
}

const base64Block = 4096

// base64Reader is decodeBase64 for a stream. Its result does not depend on how r splits the input.
type base64Reader struct {
	r       io.Reader
	err     error  // from r; returned after the last decoded byte
	unread  []byte // the rest of out
	carried int    // length of the incomplete group at the start of in

	in  [base64Block]byte
	out [base64Block / 4 * 3]byte
}

func (b *base64Reader) Read(p []byte) (int, error) {
	for len(b.unread) == 0 {
		if b.err != nil {
			return 0, b.err
		}
		b.decodeBlock()
	}

	n := copy(p, b.unread)
	b.unread = b.unread[n:]
	return n, nil
}

// decodeBlock reads once, and decodes all but an incomplete last group that more input may complete.
func (b *base64Reader) decodeBlock() {
	n, err := b.r.Read(b.in[b.carried:])
	b.err = err
	block := compactBase64(b.in[:b.carried+n])

	end := len(block)
	if err == nil {
		lastRun := block
		if bytes.IndexByte(block, '=') >= 0 { // much faster than LastIndexByte, and padding is rare
			lastRun = block[bytes.LastIndexByte(block, '=')+1:]
		}
		end -= len(lastRun) % 4
	}

	b.unread = appendDecoded(b.out[:0], block[:end])
	b.carried = copy(b.in[:], block[end:])
}
