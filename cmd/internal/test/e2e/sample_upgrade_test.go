// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	domain "refdesk/cluster/desk"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/test/compat"
	"refdesk/cmd/internal/test/demotest"
)

// sampleFAQPath is the staff page of the sample FAQ that has an earlier version.
const sampleFAQPath = "/faqs/how-do-i-book-a-group-room"

// level16Samples describes the sample data that needs feature level 16.
type level16Samples struct {
	FuturePeriods int
	StaffNotice   bool
	FeaturedFAQs  int
	FAQVersions   int
}

var allLevel16Samples = level16Samples{FuturePeriods: 1, StaffNotice: true, FeaturedFAQs: 1, FAQVersions: 1}

func (r *runningDemo) referenceDepartment() (d domain.Department) {
	r.T.Helper()
	if err := ctl.Call(r.T.Context(), r.DataDir(0), "department get", "reference", &d); err != nil {
		r.T.Fatal(err)
	}
	return d
}

func assertLevel16Samples(t *testing.T, r *runningDemo, want level16Samples) {
	t.Helper()
	if warning := regexp.MustCompile(`Could not .*sample.*`).FindString(r.Logs()); warning != "" {
		t.Fatalf("got %q, want no warning", warning)
	}

	lead := newWebClient(t)
	lead.signIn(r.Nodes[0], r.Operator(t, "lena"))
	count := func(path, text string) int {
		return strings.Count(string(lead.get(nodeURL(r.Nodes[0], "staff.localhost", path))), text)
	}

	r.Until("the sample data of level 16", func() error {
		got := level16Samples{
			StaffNotice:  count("/board", "colour printer") > 0,
			FeaturedFAQs: count("/faqs", ">Featured<"),
			FAQVersions:  count(sampleFAQPath, `class="faqhistory-version"`),
		}
		for _, period := range r.referenceDepartment().Periods {
			if period.First > domain.DayOf(time.Now().UTC())+7 {
				got.FuturePeriods++
			}
		}

		if diff := cmp.Diff(want, got); diff != "" {
			return fmt.Errorf("(-want +got):\n%s", diff)
		}
		return nil
	})
}

// A sample demo of 0.14.0 is refused while it is on hold. Once converted, it gets the newer sample data.
func TestDemoSampleDataAfterUpgrade(t *testing.T) {
	t.Parallel()
	r := startProgram(t, releaseBinary(t, compat.Version("0.14.0")), 1, "--time-zone", "UTC", "--sample-data")
	reopen := func() {
		r.Stop()
		r.Launch()
	}

	hold := filepath.Join(filepath.Dir(r.DataDir(0)), "hold")
	if err := os.WriteFile(hold, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	r.Stop()
	r.Program = demotest.Binary(t)
	assertExit(t, 1, "hold", r.Flags...)

	if err := os.Remove(hold); err != nil {
		t.Fatal(err)
	}
	reopen()
	assertLevel16Samples(t, r, allLevel16Samples)

	// The next start adds nothing twice, and postpones a summer that has passed.
	d := r.referenceDepartment()
	d.Periods[0].First = domain.DayOf(time.Date(2020, time.July, 1, 0, 0, 0, 0, time.UTC))
	d.Periods[0].Last = domain.DayOf(time.Date(2020, time.August, 31, 0, 0, 0, 0, time.UTC))
	if err := ctl.Call(t.Context(), r.DataDir(0), "department set", d, nil); err != nil {
		t.Fatal(err)
	}
	reopen()
	assertLevel16Samples(t, r, allLevel16Samples)
}
