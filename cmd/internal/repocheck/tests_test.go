// SPDX-License-Identifier: Apache-2.0

package repocheck

import (
	"bytes"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// testLines calls f with every line of the tests and of the packages that serve them, except those of testenv.
func testLines(t *testing.T, f func(file string, text []byte, n int, line string)) {
	t.Helper()
	files(t, func(name string, text []byte) {
		dir := path.Dir(name)
		if path.Ext(name) != ".go" || dir == "cluster/testenv" || !strings.HasSuffix(name, "_test.go") && !slices.Contains(testOnly(), dir) {
			return
		}
		for i, line := range strings.Split(string(text), "\n") {
			f(name, text, i+1, line)
		}
	})
}

func TestTestsLeaveNoProcess(t *testing.T) {
	bare := regexp.MustCompile(`\bexec\.Command(Context)?\(|\.SysProcAttr =\s`)
	testLines(t, func(file string, _ []byte, n int, line string) {
		if bare.MatchString(line) {
			t.Errorf("%s:%d: start it with testenv.Command and keep its process group, so that it ends with the tests", file, n)
		}
	})
}

// A time of a test's own is right where it is the subject: a fault's length, a pace, something that must not happen. Files that use synctest
// are left out, because its clock doesn't heed the machine.
func TestTestsArePatient(t *testing.T) {
	timed := regexp.MustCompile(`(time\.(After|AfterFunc|NewTimer|Sleep)|(With|Dial)Timeout|(Deadline\(|(deadline|end|limit) :?= )time\.Now\(\)\.Add)\(.*time\.(Millisecond|Second|Minute)`)
	testLines(t, func(file string, text []byte, n int, line string) {
		if timed.MatchString(line) && !strings.Contains(line, " // ") && !bytes.Contains(text, []byte(`"testing/synctest"`)) {
			t.Errorf("%s:%d: wait for what happens, within testenv.Patience, or say in a comment on this line why it has to be this time", file, n)
		}
	})
}
