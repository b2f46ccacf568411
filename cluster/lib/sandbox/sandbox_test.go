// SPDX-License-Identifier: Apache-2.0

package sandbox

import (
	"errors"
	"io"
	"os"
	"runtime"
	"strings"
	"testing"
	"time"
)

// TestMain is the program that does the work, too.
func TestMain(m *testing.M) {
	if len(os.Args) > 1 {
		if work := works()[os.Args[1]]; work != nil {
			runtime.GOMAXPROCS(64) // as on a large machine
			os.Exit(Serve(os.Args, work))
		}
	}
	os.Exit(m.Run())
}

func works() map[string]func(io.Reader, io.Writer) error {
	return map[string]func(io.Reader, io.Writer) error{
		"copy":   func(in io.Reader, out io.Writer) error { _, err := io.Copy(out, in); return err },
		"refuse": func(io.Reader, io.Writer) error { return errors.New("it is upside down") },
		"ramble": func(io.Reader, io.Writer) error { return errors.New(strings.Repeat("x", 100*maxRefusal)) },
		"crash":  func(io.Reader, io.Writer) error { panic("a fault") },
		"loop": func(io.Reader, io.Writer) error {
			for n := 0; ; n++ {
				runtime.KeepAlive(n)
			}
		},
		"grow": func(io.Reader, io.Writer) error {
			var all [][]byte
			for {
				all = append(all, make([]byte, 16<<20))
				for i := 0; i < 16<<20; i += 4096 {
					all[len(all)-1][i] = 1
				}
			}
		},
		"look": func(_ io.Reader, out io.Writer) error {
			_, err := os.Open(os.DevNull)
			if err == nil || len(os.Environ()) > 0 {
				return errors.New("it opens files, or knows the environment")
			}
			if runtime.GOMAXPROCS(0) > maxProcessors {
				return errors.New("it uses as many threads as it likes")
			}

			_, err = io.WriteString(out, "nothing")
			return err
		},
	}
}

func TestWork(t *testing.T) {
	program, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}

	for word, want := range map[string]struct {
		out string
		err error
	}{
		"copy": {"a file", nil}, "refuse": {"", Refusal("it is upside down")}, "crash": {"", ErrFailed}, "loop": {"", ErrFailed}, "grow": {"", ErrFailed}, "look": {"nothing", nil},
		"ramble": {"", Refusal(strings.Repeat("x", maxRefusal))},
	} {
		if runtime.GOOS != "linux" && (word == "grow" || word == "look") {
			continue
		}

		var out strings.Builder
		err := Task{
			Program:    program,
			Subcommand: word,
			Memory:     256 << 20,
			Time:       time.Second,
		}.Run(t.Context(), strings.NewReader("a file"), &out)
		if out.String() != want.out || !errors.Is(err, want.err) {
			t.Errorf("task %s = %q, %.100v; want %q, %v", word, out.String(), err, want.out, want.err)
		}
	}

	if err := (Task{Program: program + "-not-there", Time: time.Second}).Run(t.Context(), strings.NewReader(""), io.Discard); err == nil || errors.Is(err, ErrFailed) {
		t.Errorf("a program that isn't there: %v", err)
	}
}
