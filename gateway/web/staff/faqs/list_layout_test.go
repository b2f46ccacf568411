// SPDX-License-Identifier: Apache-2.0

package faqs_test

import (
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestBrowserFAQListBesideAChat(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	v.Do("lena", &desk.SetFAQ{FAQ: desk.FAQ{Slug: "renew", Question: "How do I renew a book?", Answer: "On your account page.", State: desk.FAQPublished}, New: true})
	v.Do("lena", &desk.ClaimChat{Chat: v.OpenChat("p1", "Mia", "Can I renew?")})
	s := stafftest.NewScreen(t, v)
	s.SignIn("lena")
	s.Resize(1280, 595)
	s.Open("/faqs")
	s.WaitFor(`$(".faqs-table td.owner").offsetWidth`)

	s.Click("#dock-chats .chip")
	s.WaitFor(`$("#pane").offsetWidth`)
	s.WaitFor(`$(".faqs-table tbody th").offsetWidth > 300 && !$(".faqs-table td.owner").offsetWidth`)
}
