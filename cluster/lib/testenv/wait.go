// SPDX-License-Identifier: Apache-2.0

// Package testenv makes tests independent of machine load, the date and installed software, and
// ensures that no process outlives them.
package testenv

import (
	"errors"
	"flag"
	"os"
	"testing"
	"time"
)

// Timeout is the timeout for anything that a test waits for. It is generous, so that no test fails
// on a busy machine. Set REFDESK_PATIENCE=10s to shorten it while debugging.
var Timeout = func() time.Duration {
	if d, err := time.ParseDuration(os.Getenv("REFDESK_PATIENCE")); err == nil {
		return d
	}
	return 5 * time.Minute
}()

// reportMargin lets a wait fail with its own message before the `go test` timeout.
const reportMargin = 30 * time.Second

var began = time.Now()

// Poll calls cond until it returns nil, or returns its last error after Timeout. Use it where
// there is no event to wait for. It backs off to four calls a second, because some conditions start
// a process.
func Poll(cond func() error) error {
	first := time.Now()
	end := first.Add(Timeout)
	limit := flag.Lookup("test.timeout").Value.(flag.Getter).Get().(time.Duration)
	if last := began.Add(limit - reportMargin); last.After(first) && last.Before(end) {
		end = last
	}

	for {
		err := cond()
		if err == nil || time.Now().After(end) {
			return err
		}
		time.Sleep(min(time.Millisecond+time.Since(first)/10, time.Second/4))
	}
}

// Eventually polls cond and fails the test if it never becomes true.
func Eventually(t testing.TB, what string, cond func() bool) {
	t.Helper()
	err := Poll(func() error {
		if !cond() {
			return errors.New("waited in vain for: " + what)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}
