// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

func (s *testStore) reference() (d *desk.Department) {
	s.view(node, func(r desk.Reader) { d = must1(r.Department("reference")) })
	return d
}

// After any renames and separations, every name leads to a current one, whose TagNames include it. A
// rename moves all names of its tag and no others.
func TestRandomTagRenames(t *testing.T) {
	names := []string{"renewals", "Renewals", "printing", "loans", "LOANS", "fines", "maps"}
	random := rand.New(rand.NewPCG(1, 1))
	pick := func() string { return names[random.IntN(len(names))] }

	s := newTestStore(t)
	chains := 0
	for range 400 {
		before := s.reference()
		was, now := before.CurrentTag(pick()), pick()
		nowIsFree := strings.EqualFold(before.CurrentTag(now), now) || before.MatchesTag([]string{was}, now)
		switch {
		case len(before.FormerTags) > 0 && random.IntN(3) == 0:
			s.do(lena, &desk.SeparateTag{Department: "reference", Name: before.FormerTags[random.IntN(len(before.FormerTags))].Was})
		case was != now && nowIsFree:
			s.do(lena, &desk.RenameTag{Department: "reference", Was: was, Now: now})
			for _, name := range names {
				want := before.CurrentTag(name)
				if strings.EqualFold(want, was) {
					want = now
				}
				if got := s.reference().CurrentTag(name); !strings.EqualFold(got, want) {
					t.Fatalf("%s to %s after %v: %s is %s, want %s", was, now, before.FormerTags, name, got, want)
				}
			}
		}

		d := s.reference()
		for _, name := range names {
			current := d.CurrentTag(name)
			isName := func(other string) bool { return strings.EqualFold(other, name) }
			if d.CurrentTag(current) != current || !slices.ContainsFunc(d.TagNames(current), isName) {
				t.Fatalf("%v: %s is %s, which is %s and has the names %v", d.FormerTags, name, current, d.CurrentTag(current), d.TagNames(current))
			}
			for _, other := range d.TagNames(current) {
				if got := d.CurrentTag(other); !strings.EqualFold(got, current) {
					t.Fatalf("%v: %s has the name %s, which belongs to %s", d.FormerTags, current, other, got)
				}
			}
		}
		if relisted := d.RelistedTags(); len(relisted) > 0 {
			t.Fatalf("the list %v has the earlier names %v", d.Tags, relisted)
		}
		if slices.ContainsFunc(d.FormerTags, func(f desk.FormerTag) bool { return !strings.EqualFold(d.CurrentTag(f.Was), f.Now) }) {
			chains++
		}
	}

	if chains == 0 {
		t.Error("no tag was renamed twice")
	}
}

func TestRenameIsRefusedAtTheLimit(t *testing.T) {
	s := newTestStore(t)
	for i := range desk.MaxFormerTags {
		s.do(lena, &desk.RenameTag{Department: "reference", Was: fmt.Sprint("old ", i), Now: "printing"})
	}

	s.assertRefused(lena, &desk.RenameTag{Department: "reference", Was: "renewals", Now: "loans"}, desk.Busy)
	if got := s.reference().CurrentTag("old 0"); got != "printing" {
		t.Errorf("the first earlier name: got %q, want printing", got)
	}
}

func TestSplitTags(t *testing.T) {
	d := &desk.Department{Tags: []string{"print, scan", "maps"}, FormerTags: []desk.FormerTag{{Was: "copy,fax", Now: "print, scan"}}}
	for text, want := range map[string]string{
		"maps, photos":          "maps|photos",
		" ,old maps,, ":         "old maps",
		"maps, Print, Scan, x":  "maps|Print, Scan|x",
		"copy,fax":              "copy,fax",
		"print, maps, scan":     "print|maps|scan",
		"maps,1,000 club":       "maps|1,000 club",
		"1,000,000, 200":        "1,000,000|200",
		"2025,2026,x,100":       "2025|2026|x|100",
		strings.Repeat(",", 99): "",
	} {
		if got := strings.Join(d.SplitTags(text), "|"); got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}

func FuzzSplitTags(f *testing.F) {
	f.Add("maps, print, scan,, old maps")
	d := &desk.Department{Tags: []string{"print, scan"}}
	withoutSeparators := func(s string) string { return strings.Join(strings.Fields(strings.ReplaceAll(s, ",", " ")), " ") }

	f.Fuzz(func(t *testing.T, text string) {
		tags := d.SplitTags(text)
		if slices.Contains(tags, "") || withoutSeparators(strings.Join(tags, ",")) != withoutSeparators(text) {
			t.Errorf("%q: got %q, want all its words and no empty tag", text, tags)
		}
	})
}
