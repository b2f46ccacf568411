// SPDX-License-Identifier: Apache-2.0

package repocheck

import (
	"bytes"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// eachTestLine calls f for every line of the tests and test helper packages, except testenv.
func eachTestLine(t *testing.T, f func(file string, text []byte, n int, line string)) {
	t.Helper()
	eachSourceFile(t, func(name string, text []byte) {
		dir := path.Dir(name)
		isTestCode := strings.HasSuffix(name, "_test.go") || slices.Contains(testOnly(), dir)
		if path.Ext(name) != ".go" || dir == "cluster/lib/testenv" || !isTestCode {
			return
		}
		for i, line := range strings.Split(string(text), "\n") {
			f(name, text, i+1, line)
		}
	})
}

func TestTestsLeaveNoProcess(t *testing.T) {
	bare := regexp.MustCompile(`\bexec\.Command(Context)?\(|\.SysProcAttr =\s`)
	eachTestLine(t, func(file string, _ []byte, n int, line string) {
		if bare.MatchString(line) {
			t.Errorf("%s:%d: start it with testenv.Command and keep its process group, so that it ends with the tests", file, n)
		}
	})
}

// Hard-coded durations make tests flaky, so each needs a comment that justifies it: the length of a
// fault, a rate, or a wait for something that must not happen. Files that use synctest are exempt,
// since its clock is virtual.
func TestNoUnexplainedTimeouts(t *testing.T) {
	timed := regexp.MustCompile(`(time\.(After|AfterFunc|NewTimer|Sleep)|(With|Dial)Timeout|(Deadline\(|(deadline|end|limit) :?= )time\.Now\(\)\.Add)\(.*time\.(Millisecond|Second|Minute)`)
	eachTestLine(t, func(file string, text []byte, n int, line string) {
		unexplained := strings.Contains(line, "time.") && timed.MatchString(line) && !strings.Contains(line, " // ")
		if unexplained && !bytes.Contains(text, []byte(`"testing/synctest"`)) {
			t.Errorf("%s:%d: wait for an event within testenv.Timeout, or justify the duration in a comment on this line", file, n)
		}
	})
}

// A target that did not opt in would pass by skipping its integration tests.
func TestEveryMakeTargetOptsInToIntegrationTests(t *testing.T) {
	makefile, err := os.ReadFile("../../../../Makefile")
	if err != nil {
		t.Fatal(err)
	}

	got := regexp.MustCompile(`.*REFDESK_INTEGRATION.*`).FindAllString(string(makefile), -1)
	if want := []string{"export REFDESK_INTEGRATION := 1"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
