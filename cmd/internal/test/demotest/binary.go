// SPDX-License-Identifier: Apache-2.0

package demotest

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"refdesk/cluster/lib/testenv"
)

// program is the binary under test, built once.
var program = sync.OnceValues(func() (string, error) {
	dir, err := os.MkdirTemp("", "refdesk-e2e-")
	if err != nil {
		return "", err
	}
	bin := filepath.Join(dir, "refdesk")
	if out, err := testenv.Command("go", "build", "-ldflags=-s -w", "-o", bin, "refdesk/cmd/refdesk").CombinedOutput(); err != nil {
		return "", errors.Join(fmt.Errorf("build refdesk: %w\n%s", err, out), os.RemoveAll(dir))
	}
	built = dir
	return bin, nil
})

var built string // folder of the binary, removed by Main

// Main runs a package's tests, removes the binary and exits. Call it from TestMain.
func Main(m interface{ Run() int }) {
	code := m.Run()
	if built != "" {
		os.RemoveAll(built)
	}
	os.Exit(code)
}

// Binary returns the path of the refdesk binary, which it builds on first use.
func Binary(t testing.TB) string {
	t.Helper()
	bin, err := program()
	if err != nil {
		t.Fatal(err)
	}
	return bin
}

// Run runs the binary and waits for it to exit.
func Run(t testing.TB, args ...string) (code int, stdout, stderr string) {
	t.Helper()
	cmd := testenv.Command(Binary(t), args...)
	var out, errs bytes.Buffer
	cmd.Stdout, cmd.Stderr = &out, &errs
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	late := time.AfterFunc(testenv.Timeout, func() { _ = cmd.Process.Kill() })
	defer late.Stop()
	err := cmd.Wait()
	var exit *exec.ExitError
	if err != nil && !errors.As(err, &exit) {
		t.Fatal(err)
	}
	return cmd.ProcessState.ExitCode(), out.String(), errs.String()
}
