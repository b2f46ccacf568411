// SPDX-License-Identifier: Apache-2.0

package testenv

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/lib/lifetime"
)

// WaitJobFails waits until the last run of a background job has failed with an error that contains
// want.
func WaitJobFails(t testing.TB, jobs *lifetime.Jobs, name, want string) {
	t.Helper()
	waitJob(t, jobs, name, func(err error) bool { return err != nil && strings.Contains(err.Error(), want) })
}

// WaitJobSucceeds waits until the last run of a background job has succeeded.
func WaitJobSucceeds(t testing.TB, jobs *lifetime.Jobs, name string) {
	t.Helper()
	waitJob(t, jobs, name, func(err error) bool { return err == nil })
}

// AssertNoPanic fails the test if a running node has recovered from a panic in desk.Apply.
func AssertNoPanic(t testing.TB, jobs *lifetime.Jobs) {
	t.Helper()
	for _, job := range jobs.Status(time.Now()) {
		if job.Name == "apply" && job.Err != nil {
			t.Error(job.Err)
		}
	}
}

func waitJob(t testing.TB, jobs *lifetime.Jobs, name string, match func(error) bool) {
	t.Helper()
	err := Poll(func() error {
		for _, job := range jobs.Status(time.Now()) {
			if job.Name != name {
				continue
			}
			if match(job.Err) {
				return nil
			}
			return fmt.Errorf("job %q has the unexpected outcome %q", name, fmt.Sprint(job.Err))
		}
		return fmt.Errorf("job %q has not reported", name)
	})
	if err != nil {
		t.Fatal(err)
	}
}
