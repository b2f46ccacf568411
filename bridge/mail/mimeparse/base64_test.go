// SPDX-License-Identifier: Apache-2.0

package mimeparse

import (
	"bytes"
	"errors"
	"io"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"testing/iotest"
)

// referenceBase64 decodes bit by bit. Padding discards the bits that don't fill a byte.
func referenceBase64(in []byte) (out []byte) {
	var bits, count int
	for _, c := range in {
		if c == '=' {
			count = 0
		}

		value := strings.IndexByte("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/", c)
		if value < 0 {
			continue
		}

		bits = bits<<6 | value
		count += 6
		if count >= 8 {
			count -= 8
			out = append(out, byte(bits>>count))
		}
	}
	return out
}

// assertDecodesLikeReference reads in as a whole, and in pieces of the given size.
func assertDecodesLikeReference(t *testing.T, in []byte, size int) {
	t.Helper()
	want := referenceBase64(in)
	if got := decodeBase64(in); !bytes.Equal(got, want) {
		t.Fatalf("decodeBase64(%.80q): got %d bytes %.40x, want %d bytes %.40x", in, len(got), got, len(want), want)
	}

	var pieces []io.Reader
	for piece := range slices.Chunk(in, size) {
		pieces = append(pieces, bytes.NewReader(piece))
	}

	for name, tc := range map[string]struct {
		r   io.Reader
		err error
	}{
		"in pieces":     {io.MultiReader(pieces...), nil},
		"EOF with data": {iotest.DataErrReader(bytes.NewReader(in)), nil},
		"failing":       {io.MultiReader(bytes.NewReader(in), iotest.ErrReader(io.ErrClosedPipe)), io.ErrClosedPipe},
	} {
		got, err := io.ReadAll(decodeTransfer(tc.r, "base64"))
		if !bytes.Equal(got, want) || !errors.Is(err, tc.err) {
			t.Fatalf("%s (%d) of %.80q: got %d bytes, %v; want the reference's %d bytes, %v", name, size, in, len(got), err, len(want), tc.err)
		}
	}
}

func TestDamagedBase64DecodesLikeReference(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	damage := []string{"=", "==", "===", "A", "\r\n", " ", "-_", "\x00", "é", strings.Repeat("\n", base64Block)}

	for range 300 {
		content := make([]byte, random.IntN(3*base64Block))
		for i := range content {
			content[i] = byte(random.Uint32())
		}

		in := []byte(wrapped(content))
		for range random.IntN(8) {
			in = slices.Insert(in, random.IntN(len(in)+1), []byte(damage[random.IntN(len(damage))])...)
		}
		in = in[:len(in)-random.IntN(min(len(in), 6)+1)]

		assertDecodesLikeReference(t, in, 1+random.IntN(1<<random.IntN(14)))
	}
}

func FuzzBase64(f *testing.F) {
	for _, seed := range []string{"", "QQ==QUI=QUJD", "Q=UJD", "QU\r\nJ D!", "====", "QUJDR", "QUI=" + strings.Repeat("QUJD", base64Block)} {
		f.Add([]byte(seed), uint16(2))
	}
	f.Fuzz(func(t *testing.T, in []byte, size uint16) { assertDecodesLikeReference(t, in, int(size)+1) })
}

func BenchmarkBase64Attachment(b *testing.B) {
	content := make([]byte, 18<<20)
	_, _ = rand.NewChaCha8([32]byte{}).Read(content)
	in := wrapped(content)

	b.SetBytes(int64(len(in)))
	for b.Loop() {
		if n, err := io.Copy(io.Discard, decodeTransfer(strings.NewReader(in), "base64")); err != nil || n != int64(len(content)) {
			b.Fatalf("got %d bytes, %v; want %d", n, err, len(content))
		}
	}
}
