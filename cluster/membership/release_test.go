// SPDX-License-Identifier: Apache-2.0

package membership

import "testing"

func TestUnicodeDifference(t *testing.T) {
	const (
		same    = `{"version":"0.17.0","hold":false,"unicode":"17.0.0"}`
		newer   = `{"version":"0.17.0","hold":false,"unicode":"18.0.0"}`
		unknown = `{"version":"0.16.0","hold":false}`
		differs = "17.0.0 on this node, 18.0.0 on n1"
	)

	for name, tc := range map[string]struct {
		announced []string
		want      string
	}{
		"no announcement":          {nil, ""},
		"the same version":         {[]string{same}, ""},
		"another version":          {[]string{newer}, differs},
		"no version":               {[]string{unknown}, ""},
		"a rollback":               {[]string{newer, unknown}, ""},
		"a malformed announcement": {[]string{newer, `{`}, differs},
	} {
		tracker := newPeerTracker()
		for _, data := range tc.announced {
			tracker.setRelease("n1", []byte(data))
		}

		if got := describeUnicodeDifference("17.0.0", tracker.announcedReleases()); got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}
