// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

func TestFileNames(t *testing.T) {
	for _, c := range []struct{ rule, name, want string }{
		{"a name stays", "Plan 2 – été.PDF", "Plan 2 – été.PDF"},
		{"a path goes", `/etc/../C:\x\y.txt`, "y.txt"},
		{"a Windows path goes", `C:\x\y.doc`, "y.doc"},
		{"a slash in a name is replaced", `Fees 3/2025 A\B.pdf`, "Fees 3_2025 A_B.pdf"},
		{"invisible characters go, joiners stay", "a\u200bb\u200cc.txt", "ab\u200cc.txt"},
		{"a path alone is no name", "../..", "file"},
		{"nothing is no name", " \x00\r\n", "file"},
		{"what turns the writing goes", "invoice\u202egpj.exe", "invoicegpj.exe"},
		{"control characters go", "a\x1b[2J\u0085b\xff.txt", "a[2J b\uFFFD.txt"},
		{"what other systems can't save", `a<b>:"|?*.txt`, "a_b______.txt"},
		{"hidden files show", "..bashrc", "bashrc"},
		{"a card number goes", "4111111111111111.pdf", "[card number].pdf"},
		{"a long name keeps its ending", strings.Repeat("é", 200) + ".pdf", strings.Repeat("é", 58) + ".pdf"},
		{"a long ending is none", "a." + strings.Repeat("b", 200), "a." + strings.Repeat("b", 118)},
	} {
		t.Run(c.rule, func(t *testing.T) {
			if got := desk.FileName(c.name); got != c.want {
				t.Errorf("%q became %q, want %q", c.name, got, c.want)
			}
		})
	}
}

func FuzzFileName(f *testing.F) {
	f.Add("a/b.txt")
	f.Add(strings.Repeat("\u202e.", 300))
	f.Fuzz(func(t *testing.T, name string) {
		got := desk.FileName(name)
		if got == "" || len(got) > 140 || strings.ContainsAny(got, "/\\\x00\n\u202e") || got == "." || got == ".." {
			t.Errorf("%q became %q", name, got)
		}
	})
}

// newPostFile returns the PostFile that a front end would propose for a patron's file.
func newPostFile(n int, change func(*desk.PostFile)) *desk.PostFile {
	x := &desk.PostFile{
		Chat: 1,
		ID:   fmt.Sprint(n),
		File: desktest.FileID("p1", fmt.Sprint(n)),
		Hash: desktest.FileHash(fmt.Sprint(n)),
		Name: "a",
		Type: "a/b",
		Size: 1,
	}

	if change != nil {
		change(x)
	}
	return x
}

func TestFilesAreRefused(t *testing.T) {
	s := claimed(t)
	patron := desk.PatronActor("p1")
	for _, c := range []struct {
		rule   string
		change func(*desk.PostFile)
		field  string
	}{
		{"more than 10 MB", func(x *desk.PostFile) { x.Size = desk.MaxFile + 1 }, "size"},
		{"without a hash", func(x *desk.PostFile) { x.Hash = "" }, "hash"},
		{"a hash in capitals", func(x *desk.PostFile) { x.Hash = strings.ToUpper(x.Hash) }, "hash"},
		{"an id that can be guessed", func(x *desk.PostFile) { x.File = "1" }, "file"},
		{"an id that is a path", func(x *desk.PostFile) { x.File = "../" + x.File }, "file"},
	} {
		_, err := do(t, s, desk.Request{Actor: patron, Command: newPostFile(0, c.change)})
		if !errors.Is(err, &desk.Error{Code: desk.Invalid, Field: c.field}) {
			t.Errorf("%s: got %v, want Invalid for field %q", c.rule, err, c.field)
		}
	}

	if _, err := do(t, s, desk.Request{Actor: patron, Command: newPostFile(0, func(x *desk.PostFile) { x.Upload = x.File })}); !errors.Is(err, &desk.Error{Code: desk.NotFound}) {
		t.Errorf("a patron sends an upload: %v", err)
	}
	if _, err := do(t, s, desk.Request{Actor: patron, Command: &desk.AddFile{File: newPostFile(0, nil).File, Hash: newPostFile(0, nil).Hash}}); !errors.Is(err, &desk.Error{Code: desk.NotAllowed}) {
		t.Errorf("a patron uploads: %v", err)
	}
}

func TestChatFileLimits(t *testing.T) {
	s := claimed(t)
	patron := desk.PatronActor("p1")
	ana := desk.StaffActor("ana", "x")
	full := &desk.Error{Code: desk.Busy, Field: "files"}
	for i := range 20 {
		_, err := do(t, s, desk.Request{Actor: patron, Command: newPostFile(i, nil)})
		must(t, err)
	}

	if _, err := do(t, s, desk.Request{Actor: patron, Command: newPostFile(20, nil)}); !errors.Is(err, full) {
		t.Errorf("the patron's 21st: %v", err)
	}

	large := func(x *desk.PostFile) { x.Size = desk.MaxFile }
	for i := range 9 {
		_, err := do(t, s, desk.Request{Actor: ana, Command: newPostFile(30+i, large)})
		must(t, err)
	}

	if _, err := do(t, s, desk.Request{Actor: ana, Command: newPostFile(40, large)}); !errors.Is(err, full) {
		t.Errorf("more than 100 MB: %v", err)
	}
}

// A retry through another node has another file ID. The first attempt's record is kept.
func TestPostFileIsIdempotent(t *testing.T) {
	s := claimed(t)
	patron := desk.PatronActor("p1")
	first := newPostFile(1, nil)
	r := desk.Request{Actor: patron, Key: desk.IdempotencyKey{Kind: desk.KeyPatron, Principal: "p1", ID: "1"}, Command: first}
	one, err := do(t, s, r)
	must(t, err)
	r.Command = newPostFile(1, func(x *desk.PostFile) { x.File = desktest.FileID("p1", "another node") })
	again, err := do(t, s, r)
	must(t, err)
	if !again.Replayed || again.MessageNumber != one.MessageNumber {
		t.Errorf("the repeat answers %+v, at first %+v", again, one)
	}

	must(t, s.View(t.Context(), patron, func(r desk.Reader) error {
		f, err := r.ChatMessageFile(1, again.MessageNumber)
		if err == nil && f.ID != first.File {
			t.Errorf("the line's file is %s, want %s", f.ID, first.File)
		}
		if _, err := r.ChatMessageFile(1, 1); !errors.Is(err, &desk.Error{Code: desk.NotFound}) {
			t.Errorf("the file of a line of text: %v", err)
		}
		return err
	}))

	must(t, s.View(t.Context(), desk.PatronActor("p2"), func(r desk.Reader) error {
		if _, err := r.ChatFiles(1); !errors.Is(err, &desk.Error{Code: desk.NotFound}) {
			t.Errorf("another patron lists the files: %v", err)
		}
		_, err := r.File(first.File) // by its URL
		return err
	}))
}

// A command releases a file exactly when it removes the last reference to it.
func TestFileReleasedWithLastReference(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		m := library(t)
		names := []string{"a.pdf", "b.pdf", "c.pdf"}
		for _, env := range envelopes(t) {
			before := map[string]bool{}
			for _, n := range names {
				before[n] = desk.FileReferenced(m, desktest.FileHash(n))
			}

			_, events, err := desk.Apply(m, env)
			var refusal *desk.Error
			if err != nil && !errors.As(err, &refusal) {
				t.Fatal(err)
			}

			gone := map[string]bool{}
			for _, e := range events {
				if e.Kind == desk.FileGone {
					gone[e.Value] = true
				}
			}

			_, asked := env.Command.(*desk.ForgetFiles)
			for _, n := range names {
				h := desktest.FileHash(n)
				if now := desk.FileReferenced(m, h); (now && gone[h]) || (before[n] && !now && !gone[h]) || (!before[n] && gone[h] && !asked) {
					t.Fatalf("%s: %s was referred to: %v, is: %v, gone: %v", desk.CommandName(env.Command), n, before[n], now, gone[h])
				}
			}
		}

		p, err := desk.Verify(m)
		if err != nil || len(p.Problems) > 0 {
			t.Fatalf("Verify = %v, %v; want no problems", p.Problems, err)
		}
	})
}

func TestFilesAfter(t *testing.T) {
	s := claimed(t)
	want := map[string]bool{}
	for i := range 15 {
		x := newPostFile(i, func(x *desk.PostFile) { x.Hash = desktest.FileHash(fmt.Sprint(i % 7)) })
		want[x.Hash] = true
		_, err := do(t, s, desk.Request{Actor: desk.PatronActor("p1"), Command: x})
		must(t, err)
	}

	must(t, s.Read(func(src desk.ReadTx) error {
		last := ""
		for found := desk.ReferencedFiles(src, "", 3); len(found) > 0; found = desk.ReferencedFiles(src, last, 3) {
			for _, h := range found {
				if h <= last || !want[h] {
					t.Errorf("%s follows %s", h, last)
				}
				delete(want, h)
				last = h
			}
		}

		return nil
	}))

	if len(want) > 0 {
		t.Errorf("not found: %v", want)
	}
}
