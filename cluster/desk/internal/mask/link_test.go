// SPDX-License-Identifier: Apache-2.0

package mask

import (
	"testing"

	"pgregory.net/rapid"
)

func TestMaskingInLinks(t *testing.T) {
	m := maskerFor("Tova")
	m.LearnNumbers("My card is 7700 123 456, or try 88001234. I want record 5512345 and 39015012345678.", true)
	m.LearnNumbers("Try 6612345.", false)
	m.LearnNumbers("library card: A40417", true)

	for _, text := range []string{
		"https://find.example/permalink/01X/alma990012345670101, or call «555\u00a0010\u00a09911»",
		"(guides.example/c.php?g=5512345&p=6612345) www.find.example?id=1234567",
		"https://books.example/cgi/pt?id=mdp.39015012345678;seq=7",
		"https://archive.example/web/20200101120000/http://a.example/",
		"https://repo.example/items/0b1c2d3e-1234-5678-9012-123456789012",
		"https://db.example/docview/2212345678?accountid=1234567&sid=primo",
		"https://maps.example/@51.5012345,-0.1412345,17z",
		"https://proxy.example/login?url=https%3A%2F%2Fdb.example%2Fstable%2F12345678",
		"https://help.example/reset/your-password.html",
		"请看https://find.example/1234567电话«13800138000»",
		"https://a.example/r/1234567?to=«kim@mail.example»&from=«kim%2540mail.example»&n=1",
		"https://a.example/r;jsessionid=«AB12»?id=1234567&access_token=«abc»#pin=«1234»",
		"https://a.example/?next=%2Fr%3Ftoken%3D«abc»%26id%3D1234567",
		"https://«kim:secret»@a.example/1234567",
		"https://a.example/reset/«9f8e7d6c5b4a» https://a.example/x/«eyJhbGc.eyJzdWI.c2ln»",
		"https://a.example/x/«7700123456»?q=«8800-1234»&r=A«40417»&id=177001234569",
		"https://a.example/patroninfo~S1/«1234567»/items?patron_id=«42»&barcode=«21234000099999»",
		"https://wa.me/«15550109911» https://a.example/?n=«%2B15550109911»",
		"«kim@mail.example/5550109911», A«40417»",
	} {
		assertMasks(t, m.Mask, Personal, text)
	}
}

func TestAnyRecordNumberInLinkSurvives(t *testing.T) {
	link := rapid.StringMatching(`(https://|www\.)?find\.example/(record/|alma|c\.php\?g=|pt\?id=mdp\.)[13-9]\d{6,18}(&p=\d{7})?`)
	rapid.Check(t, func(t *rapid.T) {
		text := "See " + link.Draw(t, "link") + "."
		m := maskerFor("Alma")
		m.LearnNumbers(text, true)

		live, _ := Cards(text)
		if got := m.Mask(live); got != text {
			t.Fatalf("got %q, want %q", got, text)
		}
	})
}
