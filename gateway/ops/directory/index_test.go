// SPDX-License-Identifier: Apache-2.0

package directory

import (
	"fmt"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

func buildIndex(t testing.TB, people []desk.Patron) *index {
	t.Helper()
	x, err := newIndex(string(Encode(people)))
	if err != nil {
		t.Fatal(err)
	}
	return x
}

func TestSearch(t *testing.T) {
	x := buildIndex(t, []desk.Patron{
		{Last: "Okafor", First: "Mia", Email: "mia@example.org", ID: "S-0042"},
		{Last: "Okafor", First: "Noor", Email: "noor@example.org", ID: "S-0043"},
		{Last: "Müller", First: "Zoë", Email: "Zoe.M@example.org"},
		{Last: "O'Brien", First: "Sean"},
		{Last: "van der Berg", First: "Anna-Lena"},
		{Last: "Smith", First: "Anna"},
		{Last: "Anna", First: "Smitha"},
		{Last: "Smithson", First: "Paul"},
		{Last: "Wiśniewska", First: "Łucja"},
		{Last: "王", First: "小明"},
	})
	for _, tc := range []struct{ rule, text, want string }{
		{"a last name", "okafor", "Mia Okafor, Noor Okafor"},
		{"the beginning of one", "oka", "Mia Okafor, Noor Okafor"},
		{"first name first", "Mia Okafor", "Mia Okafor"},
		{"last name first", "Okafor, Mia", "Mia Okafor"},
		{"only beginnings", "ok no", "Noor Okafor"},
		{"no accents", "muller zoe", "Zoë Müller"},
		{"accents where there are none", "Smïth", "Anna Smith, Paul Smithson, Smitha Anna"},
		{"two letters for one", "mueller", "Zoë Müller"},
		{"letters that have no accent to lose", "lucja wisniewska", "Łucja Wiśniewska"},
		{"an apostrophe", "obrien", "Sean O'Brien"},
		{"another apostrophe", "O’Brien", "Sean O'Brien"},
		{"parts of names", "berg lena", "Anna-Lena van der Berg"},
		{"whole words before beginnings, last names before first", "anna smith", "Anna Smith, Smitha Anna"},
		{"a letter too many", "okaffor", "Mia Okafor, Noor Okafor"},
		{"two letters the wrong way round", "simth", "Anna Smith"},
		{"two letters wrong", "okaffar", ""},
		{"a slip in the second word", "mia okafur", "Mia Okafor"},
		{"an address", "MIA@example.org", "Mia Okafor"},
		{"its beginning", "zoe.m@", "Zoë Müller"},
		{"an id", "S-0042", "Mia Okafor"},
		{"an id as it is typed", "s 0042", "Mia Okafor"},
		{"the beginning of an id", "s004", "Mia Okafor, Noor Okafor"},
		{"another script", "王小", ""},
		{"another script, apart", "小明 王", "小明 王"},
		{"nobody", "zebra", ""},
		{"nothing", " - ", ""},
	} {
		t.Run(tc.rule, func(t *testing.T) {
			found, _ := x.search(tc.text)
			var names []string
			for _, p := range found {
				names = append(names, p.FullName())
			}
			if d := cmp.Diff(tc.want, strings.Join(names, ", ")); d != "" {
				t.Errorf("search(%q) (-want +got):\n%s", tc.text, d)
			}
		})
	}
}

func TestSearchTotal(t *testing.T) {
	var people []desk.Patron
	for i := range 25 {
		people = append(people, desk.Patron{Last: "Smith", First: fmt.Sprintf("A%c", 'a'+i)})
	}
	found, total := buildIndex(t, people).search("smith")
	if len(found) != maxResults || total != 25 || found[0].First != "Aa" {
		t.Errorf("%d of %d, first %q", len(found), total, found[0].First)
	}
}

func TestIndexRejectsUnknownFormat(t *testing.T) {
	good := string(Encode([]desk.Patron{{Last: "Quill"}}))
	for _, text := range []string{"", "Last,Id\nQuill,1\n", good + "x", good + "Quill\n", good[:len(good)-1], good + "\t\t\t\t\t\t\n"} {
		if _, err := newIndex(text); err == nil {
			t.Errorf("%q was read", text)
		}
	}
}

// generatePatrons returns n patrons with a realistic name distribution: a few are common, most are
// rare.
func generatePatrons(n int) []desk.Patron {
	syllables := strings.Fields("an be co da el fi go ha in jo ka li mo na ol pe qui ra su to ul vi wa xe yo zu")
	word := func(n int) string {
		w := ""
		for ; n > 0; n /= len(syllables) {
			w += syllables[n%len(syllables)]
		}
		return strings.ToUpper(w[:1]) + w[1:]
	}

	var out []desk.Patron
	for i := range n {
		last := word(1 + i%(1+i/3))
		first := word(30 + i*7%900)
		out = append(out, desk.Patron{
			Last:  last,
			First: first,
			Email: fmt.Sprintf("%s.%s%d@students.example.edu", first, last, i),
			Phone: fmt.Sprintf("+44 20 %08d", i),
			ID:    fmt.Sprintf("21234%09d", i),
			Group: "undergraduate",
		})
	}

	return out
}

// A directory of 200,000 people is read in seconds and searched in milliseconds. The bounds are
// wide: the machine has other things to do.
func TestLargeDirectory(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds")
	}

	file := string(Encode(generatePatrons(200_000)))
	var before, after runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&before)
	start := time.Now()
	x, err := newIndex(file)
	if err != nil {
		t.Fatal(err)
	}

	read := time.Since(start)
	runtime.GC()
	runtime.ReadMemStats(&after)
	start = time.Now()
	for _, q := range []string{"a", "anbe", "quizu", "anne smith", "xxxxxxxx", "212340000", "x@"} {
		x.search(q)
	}

	t.Logf("a file of %d MB, read in %v, %d MB beside it; a search takes %v",
		len(file)>>20, read, (after.HeapAlloc-before.HeapAlloc)>>20, time.Since(start)/7)
	if max(read, time.Since(start)) > testenv.Timeout {
		t.Error("that is too slow")
	}
	runtime.KeepAlive(x)
}
