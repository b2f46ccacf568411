// SPDX-License-Identifier: Apache-2.0

package blobsync

import (
	"errors"
	"io"
	"strings"
	"testing"
	"testing/iotest"

	"refdesk/cluster/blob"
)

// What breaks off at one node goes on at the next, from there.
func TestPullResumesFromAnotherNode(t *testing.T) {
	const text = "0123456789"
	broken := errors.New("the line broke")
	gives := map[string]func(offset int64) (io.ReadCloser, int64, error){
		"breaks": func(at int64) (io.ReadCloser, int64, error) {
			return io.NopCloser(io.MultiReader(strings.NewReader(text[at:at+4]), iotest.ErrReader(broken))), 10, nil
		},
		"ends": func(at int64) (io.ReadCloser, int64, error) {
			return io.NopCloser(strings.NewReader(text[at : at+1])), 10, nil
		},
		"is dead": func(int64) (io.ReadCloser, int64, error) { return nil, 0, broken },
		"is another size by now": func(int64) (io.ReadCloser, int64, error) {
			return io.NopCloser(strings.NewReader("xxxxxxxxxxxxxx")), 14, nil
		},
		"is well": func(at int64) (io.ReadCloser, int64, error) {
			return io.NopCloser(strings.NewReader(text[at:])), 10, nil
		},
	}

	for _, tc := range []struct {
		nodes []holder
		want  string
		err   error
	}{
		{[]holder{{"is well", 10}}, text, nil},
		{[]holder{{"breaks", 10}, {"ends", 10}, {"is well", 10}}, text, nil},
		{[]holder{{"breaks", 10}, {"is dead", 10}, {"is another size by now", 10}, {"breaks", 10}, {"is well", 10}}, text, nil},
		{[]holder{{"ends", 10}, {"is well", 12}}, "0", errIncomplete},
		{[]holder{{"breaks", 10}, {"is dead", 10}}, "0123", broken},
		{[]holder{{"is dead", 10}}, "", errIncomplete},
		{[]holder{{"is well", 0}}, "", nil},
	} {
		rest := tc.nodes[1:]
		s := &resumingReader{size: tc.nodes[0].size, from: tc.nodes[0], next: func() (holder, bool) {
			if len(rest) == 0 {
				return holder{}, false
			}
			x := rest[0]
			rest = rest[1:]
			return x, true
		}, open: func(id string, offset int64) (io.ReadCloser, int64, error) { return gives[id](offset) }}

		if got, err := io.ReadAll(s); string(got) != tc.want || !errors.Is(err, tc.err) {
			t.Errorf("%v: got %q, %v, want %q, %v", tc.nodes, got, err, tc.want, tc.err)
		}
		s.close()
	}
}

// A node that sends rubbish and breaks off doesn't spoil what the others send.
func TestTryHolders(t *testing.T) {
	const text = "0123456789"
	sends := map[string]string{"rubbish and dies": "xxxx", "dies": text[:4], "well": text, "rubbish": "xxxxxxxxxx"}
	for _, tc := range []struct {
		nodes []string
		want  error
	}{
		{[]string{"well"}, nil},
		{[]string{"dies", "well"}, nil},
		{[]string{"rubbish", "well"}, nil},
		{[]string{"rubbish and dies", "well"}, nil},
		{[]string{"rubbish and dies", "dies", "well"}, nil},
		{[]string{"rubbish and dies", "dies"}, io.ErrUnexpectedEOF},
		{[]string{"rubbish"}, blob.ErrDamaged},
		{[]string{"rubbish", "rubbish"}, blob.ErrDamaged},
		{nil, nil},
	} {
		left := tc.nodes
		met, err := tryHolders(func() (holder, bool) {
			if len(left) == 0 {
				return holder{}, false
			}
			x := holder{left[0], int64(len(text))}
			left = left[1:]
			return x, true
		}, func(first holder, rest func() (holder, bool)) error {
			s := &resumingReader{size: first.size, from: first, next: rest, open: func(id string, offset int64) (io.ReadCloser, int64, error) {
				sent := strings.NewReader(sends[id])
				if _, err := sent.Seek(min(offset, sent.Size()), io.SeekStart); err != nil {
					return nil, 0, err
				}
				return io.NopCloser(io.MultiReader(sent, iotest.ErrReader(io.ErrUnexpectedEOF))), first.size, nil
			}}
			defer s.close()

			got, err := io.ReadAll(s)
			if err == nil && string(got) != text {
				err = blob.ErrDamaged
			}
			return err
		})
		if !errors.Is(err, tc.want) || met != len(tc.nodes) {
			t.Errorf("%q: met %d, %v", tc.nodes, met, err)
		}
	}

	calls := 0
	_, err := tryHolders(func() (holder, bool) { return holder{"n1", 1}, true }, func(holder, func() (holder, bool)) error {
		calls++
		return blob.ErrFull
	})
	if !errors.Is(err, blob.ErrFull) || calls != 1 {
		t.Errorf("no room here: asked %d nodes, %v", calls, err)
	}
}
