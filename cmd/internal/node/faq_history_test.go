// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"net/url"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

func TestOldFAQTextStaysPrivateAndExpires(t *testing.T) {
	d := newAgingDesk(t)
	d.setUpLibrary()
	for _, q := range []desk.FAQ{
		{Slug: "fees", Question: "Fees?", Answer: "The code is zanzibar."},
		{Slug: "fees", Question: "Fees?", Answer: "See [the kiln](http://localhost/faq/kiln)."},
		{Slug: "kiln", Question: "Kiln?", Answer: "Ask at the studio."},
		{Slug: "loom", Question: "Loom?", Answer: "Ask in Zanzibar."},
	} {
		q.State = desk.FAQPublished
		q.Topics = []string{"Studio"}
		d.as("admin", &desk.SetFAQ{FAQ: q})
	}

	d.staffPage("/faqs/loom/delete", url.Values{})
	d.staffPage("/faqs/kiln/delete", url.Values{})
	d.assertText(d.staffPage("/faqs/fees", nil), "zanzibar")
	d.assertText(d.staffPage("/deleted-faqs", nil), "Kiln?", "Ask in Zanzibar.")
	d.assertText(d.staffPage("/broken-faq-links", nil), "http://localhost/faq/kiln", "Missing")

	d.staffPage("/deleted-faqs/2/restore", url.Values{})
	d.staffPage("/faqs/bulk/change", url.Values{"do": {"state:published"}, "faq": {"kiln"}})
	d.staffPage("/faqs/bulk/change", url.Values{"do": {"feature"}, "faq": {"kiln"}})
	d.staffPage("/faqs/bulk/rename-topic", url.Values{"topic": {"studio"}, "name": {"Crafts"}})
	d.awaitPublicText("/faq?topic=Crafts", "Kiln?")

	site := d.crawlHelpCentre()
	if strings.Contains(strings.ToLower(site), "zanzibar") {
		t.Error("the help centre shows old text")
	}
	if strings.Index(site, "Kiln?") > strings.Index(site, "Fees?") {
		t.Error("the featured FAQ is not the first on the home page")
	}

	d.advance(desk.FAQHistoryTTL + 2*time.Hour)
	testenv.Eventually(t, "the old text to expire", func() bool {
		return len(recordsOf[desk.FAQVersion](d))+len(recordsOf[desk.DeletedFAQ](d)) == 0
	})
}
