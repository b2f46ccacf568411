// SPDX-License-Identifier: Apache-2.0

package mask

import (
	"strings"
	"testing"
)

func TestDoubtfulMatchesAreKeptAndListed(t *testing.T) {
	name := Person{Name: "Mark Long", Email: "mark.long@own.test"}
	short := Person{Card: "730419"}
	long := Person{Card: "21234000567890"}

	for _, tc := range []struct {
		person          Person
		marked, similar string
	}{
		{name, "If it takes too long, mark it as lost.", "long, mark"},
		{name, "Before long, Mark came. Long, mark it.", "long, Mark|Long, mark"},
		{name, "IF IT TAKES TOO LONG, MARK IT", "LONG, MARK"},
		{name, "«Long, Mark» or «LONG, MARK»; i am «mark long», «Mark\nLong», «mark.long@own.test»", ""},
		{name, "give it to Mark\r\n \r\nLong loans are", "Mark ¶ Long"},
		{name, "«Mark_Long».pdf, scan_«MÁRK_LONG»_2.pdf, Denmark_Long", ""},
		{name, "Mark_Long@other.test John_Mark_Long x.test/Mark_Long", "Mark_Long|Mark_Long|Mark_Long"},
		{name, "Mark J. Long, or Mark J Long; Mark.Long mark_long; mark a long one", "Mark J. Long|Mark J Long|Mark.Long|mark_long"},
		{Person{Name: "Mark J. Long"}, "«Mark J. Long» or Mark Long", "Mark Long"},
		{Person{Name: "Long, Mark"}, "«long, mark»", ""},
		{short, "Pages 730-419, 730\n\n419, 730.419, no730419, 17304190", "730-419|730 ¶ 419|730.419|730419"},
		{short, "«730 419», 730419.5 or 555-730419", "730419.5|555-730419"},
		{Person{Card: "1-7304"}, "«1-7304», «17304», 173-04", "173-04"},
		{Person{Card: "A7304"}, "«a-7304»", ""},
		{long, "no«21234000567890»x, 921234000567890", ""},
		{long, "«2123.4000.5678.90»", ""},
	} {
		p := tc.person
		p.WholeName = true
		p.Inverted = true
		assertMasks(t, func(text string) string {
			if p.Filter()([]byte(text)) {
				text, _ = p.Redact(text)
			}
			return text
		}, Redacted, tc.marked)

		text := strings.NewReplacer("«", "", "»", "").Replace(tc.marked)
		if got := strings.Join(p.Similar(text), "|"); got != tc.similar || !p.NearFilter()([]byte(text)) {
			t.Errorf("Similar(%q) = %q, want %q and a match of NearFilter", text, got, tc.similar)
		}
	}
}

func TestEarlierLevelsHaveNoNearForms(t *testing.T) {
	assertMasks(t, func(text string) string {
		text, _ = Person{Name: "Mark Long", Card: "730419"}.Redact(text)
		return text
	}, Redacted, "«Mark\n\nLong» «730-419» Mark_Long")
}

func TestFilterSkipsAddressOfPersonWithSameName(t *testing.T) {
	if (Person{Name: "Mark Long", WholeName: true}).Filter()([]byte("mark.long@x.test mark_long@x.test")) {
		t.Error("the filter matches")
	}
}
