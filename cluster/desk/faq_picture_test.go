// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"testing"
	"time"

	"refdesk/cluster/desk"
)

// A picture is kept as long as an answer uses it, and for some time after that, so that a change can
// be undone.
func TestPicturesOfFAQs(t *testing.T) {
	s := newTestStore(t)
	plan := s.upload(lena, "plan.png", 100)
	unused := s.upload(lena, "unused.png", 100)

	kept := func(id string) bool {
		must(t, s.Admin(&desk.Expire{}))
		var f *desk.File
		s.view(node, func(r desk.Reader) { f = must1(r.File(id)) })
		return !f.Gone()
	}

	write := func(slug, answer string) {
		s.do(lena, &desk.SetFAQ{FAQ: desk.FAQ{
			Slug:     slug,
			Question: "Where is it?",
			Answer:   answer,
			State:    desk.FAQPublished,
		}})
	}

	write("one", "Here: ![Plan]("+desk.PictureScheme+plan+")")
	write("two", "There: ![Plan]("+desk.PictureScheme+plan+") ![x]("+desk.PictureScheme+"short)")
	must(t, s.Advance(400*24*time.Hour))
	if !kept(plan) || kept(unused) {
		t.Errorf("a year later the picture is kept: %t, one that no answer shows: %t", kept(plan), kept(unused))
	}

	write("one", "On the first floor.")
	must(t, s.Advance(400*24*time.Hour))
	if !kept(plan) {
		t.Error("another answer shows it yet")
	}

	s.do(lena, &desk.DeleteFAQ{Slug: "two"})
	must(t, s.Advance(24*time.Hour))
	if !kept(plan) {
		t.Error("it is gone at once")
	}

	must(t, s.Advance(100*24*time.Hour))
	if kept(plan) {
		t.Error("it is kept for ever")
	}
}
