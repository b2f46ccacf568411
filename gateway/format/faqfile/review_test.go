// SPDX-License-Identifier: Apache-2.0

package faqfile

import (
	"fmt"
	"reflect"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

func TestTableKeepsOwnerAndReviewDate(t *testing.T) {
	var faqs []desk.FAQ
	due := desk.TimeOf(time.Date(2027, 6, 3, 23, 0, 0, 0, time.UTC))
	for i, owner := range []string{"ana", "staff", "ana", "staff", ""} {
		slug := fmt.Sprint("q", i)
		faqs = append(faqs, desk.FAQ{Slug: slug, Question: slug, Answer: "Yes.", State: desk.FAQPublished, Owner: owner, ReviewDue: due})
	}

	var file strings.Builder
	const head = "question,answer,also,topics,slug,language,state,owner,review due\n"
	if err := WriteTable(&file, faqs); err != nil || !strings.HasPrefix(file.String(), head) {
		t.Fatalf("export = %q, %v; want it to start with %q", file.String(), err, head)
	}

	assertImport := func(staff ...*desk.Staff) {
		t.Helper()
		for _, review := range []bool{false, true} {
			got, err := Read(strings.NewReader(file.String()), Options{Staff: staff, Review: review})
			if err != nil || !reflect.DeepEqual(got.FAQs, faqs) {
				t.Errorf("import with review %v = %+v, %v; want %+v", review, got.FAQs, err, faqs)
			}
		}
	}
	assertImport(&desk.Staff{Account: "ana"}, &desk.Staff{Account: "staff"})

	for i := range faqs {
		faqs[i].Owner = ""
	}
	assertImport() // on a desk without these accounts
}

func TestEditedReviewDates(t *testing.T) {
	const file = "question,answer,also,state,Review due\nMaps?,Yes.,,published,2027-06-04\nFees?,No.,,published,soon\n"
	got, err := Read(strings.NewReader(file), Options{Table: true})
	if err != nil || len(got.FAQs) != 2 {
		t.Fatalf("import = %+v, %v; want two FAQs", got, err)
	}

	if date, want := formatReviewDate(got.FAQs[0].ReviewDue), "2027-06-04T10:00:00Z"; date != want {
		t.Errorf("review date = %s, want %s", date, want)
	}
	if want := "«soon» was left out"; got.FAQs[1].ReviewDue != 0 || !strings.Contains(fmt.Sprint(got.Report), want) {
		t.Errorf("import of an invalid date = %+v, want no date and the note %q", got, want)
	}
}
