// SPDX-License-Identifier: Apache-2.0

package admin_test

import (
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestBrowserFAQListBesideAChat(t *testing.T) {
	v := stafftest.NewLive(t)
	v.Do("lena", &desk.SetFAQ{FAQ: desk.FAQ{Slug: "renew", Question: "How do I renew a book?", Answer: "On your account page.", State: desk.FAQPublished}, New: true})
	s := stafftest.NewScreen(t, v)
	s.SignIn("rosa")
	s.Resize(1280, 595)
	s.Open("/faqs")
	s.WaitFor(`$(".faqs-table td.owner").offsetWidth`)

	s.Run(`document.body.classList.add("beside")`)
	s.WaitFor(`$(".faqs-table tbody th").offsetWidth > 300 && !$(".faqs-table td.owner").offsetWidth`)
}
