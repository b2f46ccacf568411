// SPDX-License-Identifier: Apache-2.0

package demo

import (
	_ "embed"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/demo/sample"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/gateway/format/faqfile"
)

// sampleFAQText holds the staff-only FAQs and the drafts.
//
//go:embed sample_faqs.md
var sampleFAQText string

// addSampleFAQs fills the tabs of the FAQs page.
func (p *plan) addSampleFAQs(s *seeder) error {
	unpublished, err := faqfile.ReadText(strings.NewReader(sampleFAQText))
	if err != nil {
		return err
	}

	owners := slices.Sorted(maps.Keys(sample.Staff()))
	year, month, day := time.Now().In(s.zone).Date()
	inDays := func(n int) desk.Time { return desk.TimeOf(time.Date(year, month, day+n, 0, 0, 0, 0, s.zone)) }

	for i, q := range unpublished {
		q.Language = "en"
		q.Owner = owners[i%len(owners)]
		if q.State == desk.FAQStaffOnly {
			q.ReviewDue = inDays(40*i - 3)
		}
		if len(p.saved.Partners) > 0 {
			q.Library = homeID
		}
		s.add("FAQ "+q.Slug, "faq add", q)
	}

	for i, q := range []desk.FAQ{
		{Slug: "how-do-i-renew-a-book", Views: 1284, Up: 15, Down: 1, ReviewDue: inDays(140)},
		{Slug: "how-do-i-reach-the-databases-from-home", Views: 976, Up: 8, Down: 1, ReviewDue: inDays(58)},
		{Slug: "how-do-i-book-a-group-room", Views: 811, Up: 10, Down: 1, ReviewDue: inDays(-9)},
		{Slug: "a-journal-article-is-behind-a-paywall", Views: 640, Up: 6, Down: 1, ReviewDue: inDays(174)},
		{Slug: "how-do-i-print", Views: 598, Up: 3, Down: 4, ReviewDue: inDays(0)},
		{Slug: "are-you-open-on-public-holidays", Views: 455, Up: 4, ReviewDue: inDays(78)},
		{Slug: "how-can-i-pay-a-fine", Views: 392, Up: 4, Down: 1, ReviewDue: inDays(127)},
		{Slug: "what-is-an-interlibrary-loan", Views: 188, Up: 2, ReviewDue: inDays(107)},
	} {
		q.Owner = owners[i%len(owners)]
		s.call("FAQ "+q.Slug, "sample faq", q, nil)
	}
	return s.err
}

// featureSampleFAQ features an FAQ that has too few views to be among the popular questions.
func featureSampleFAQ(s *seeder) error {
	const slug = "are-you-open-on-public-holidays"
	s.call("FAQ "+slug, "sample feature", slug, nil)
	return s.err
}

// revisedRoomAnswer replaces an answer of faqs.md, and shows most of the editor's formatting.
const revisedRoomAnswer = `Group rooms are free, and you can book one up to two weeks in advance.

1. Go to [Rooms](https://willowmere.example/rooms) on our website and enter your library card number.
2. Choose a room and a time, for up to two hours.
3. Click **Book**. We will email you the door code.

## Our rooms

| Rooms | Seats | Equipment |
| --- | --- | --- |
| 1 to 3, ground floor | 4 | Whiteboard |
| 4 to 6, first floor | 10 | Whiteboard, screen and webcam |

If you are more than **15 minutes** late, the room may be given to another group.`

// addSampleFAQHistory has the lead rewrite an answer, so that its FAQ has an earlier version.
func addSampleFAQHistory(s *seeder) error {
	const slug = "how-do-i-book-a-group-room"

	all, err := faqs()
	if err != nil {
		return err
	}

	i := slices.IndexFunc(all, func(q desk.FAQ) bool { return q.Slug == slug })
	if i < 0 {
		return fmt.Errorf("the demo has no FAQ %s", slug)
	}

	revision := adminapi.SampleRevisionArgs{Account: "lena", Slug: slug, Old: all[i].Answer, New: revisedRoomAnswer}
	s.call("FAQ "+slug, "sample revision", revision, nil)
	return s.err
}
