// SPDX-License-Identifier: Apache-2.0

// Package testenv keeps tests independent of the machine that runs them: of how busy it is, of the day, and of the programs that it has. It
// also sees to it that no process outlives the tests.
package testenv

import (
	"errors"
	"flag"
	"os"
	"testing"
	"time"
)

// Patience ends the wait for something that never happens. It promises no speed: a busy machine may need many times what a calm one does,
// and no test must fail for that. REFDESK_PATIENCE=10s shortens it, for work on a test that fails.
var Patience = func() time.Duration {
	if d, err := time.ParseDuration(os.Getenv("REFDESK_PATIENCE")); err == nil {
		return d
	}
	return 5 * time.Minute
}()

// reportTime is what a test needs to say what it waited for, before `go test` breaks everything off.
const reportTime = 30 * time.Second

var began = time.Now()

// Poll asks cond until it has no objection, and returns the last one when Patience is at an end. It is for what gives no other sign, such
// as another process. It asks soon at first, then four times a second: some conditions start a program.
func Poll(cond func() error) error {
	first := time.Now()
	end := first.Add(Patience)
	limit := flag.Lookup("test.timeout").Value.(flag.Getter).Get().(time.Duration)
	if last := began.Add(limit - reportTime); last.After(first) && last.Before(end) {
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

// Eventually polls until something has happened, and ends the test if it never does.
func Eventually(t testing.TB, what string, is func() bool) {
	t.Helper()
	err := Poll(func() error {
		if !is() {
			return errors.New("waited in vain for: " + what)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}
