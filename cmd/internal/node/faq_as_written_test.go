// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"fmt"
	"net/url"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/gateway/console"
	"refdesk/gateway/format/faqfile"
)

const hoursPage = "https://lib.example/hours"

func (d *agingDesk) assertUnwrapped(what, text string) {
	d.t.Helper()
	if strings.Contains(text, "safelinks") || !strings.Contains(text, hoursPage) {
		d.t.Errorf("%s: got %.2000s, want %s without its wrapper", what, text, hoursPage)
	}
}

func TestSavingUnwrapsSafeLinks(t *testing.T) {
	d := newAgingDesk(t)
	d.setUpLibrary()
	link := safeLink(hoursPage)
	markup := `"<p>See <a href='` + link + `'>our hours</a></p>"`

	form := url.Values{"slug": {"typed"}, "question": {"Typed?"}, "answer": {"See [our hours](" + link + ")"}}
	d.staffPage("/faqs/new", form)
	d.importFAQs("question,answer\nPlain?,"+link+"\nMarkup?,"+markup, adminapi.ImportArgs{})

	d.saveForm("/replies", url.Values{"name": {"typed"}, "text": {link}, "text.es": {"Vea " + link}})
	d.admin("canned set", desk.SavedReply{Name: "command", Text: link})
	args := adminapi.ImportArgs{}
	args.Kind = desk.ImportedSavedReplies
	args.Name = "replies.csv"
	_, err := adminapi.Import(t.Context(), d.cfg.Desk.Dir, []byte("name,text\nimported,"+markup), args, func(string, int64, int64) {})
	d.must(err)

	texts := map[string]string{}
	for _, q := range recordsOf[desk.FAQ](d) {
		texts["FAQ "+q.Slug] = q.Answer
	}
	for _, reply := range recordsOf[desk.SavedReply](d) {
		texts[reply.Name] = reply.Text
	}
	for _, name := range []string{"FAQ typed", "FAQ plain", "FAQ markup", "typed", "typed.es", "command", "imported"} {
		d.assertUnwrapped(name, texts[name])
	}
}

func TestStoredAnswersReachPatronsAsWritten(t *testing.T) {
	d := newAgingDesk(t)
	d.setUpLibrary()
	link := safeLink(hoursPage)
	d.as("admin", &desk.SetSavedReply{SavedReply: desk.SavedReply{Name: "opening", Text: "See " + link}})
	d.as("admin", &desk.SetFAQ{FAQ: desk.FAQ{
		Slug:     "kiln",
		Question: "When is the kiln open?",
		Answer:   "1. See " + link + "\n6. Call [555-0100](tel:+15550100) now",
		Topics:   []string{"eBooks", "crafts"},
		State:    desk.FAQPublished,
	}})

	d.awaitPublicText("/faq?q=kiln", "When is the kiln open?")
	site := d.crawlHelpCentre()
	d.assertText(site, `<ol start="6">`, ">eBooks<", ">Crafts<")
	if strings.Contains(site, "EBooks") {
		t.Error("the help centre shows EBooks, want eBooks")
	}

	d.assertUnwrapped("the help centre", site)
	for _, path := range []string{"/faq?q=kiln", "/api/v1/faq-entries"} {
		_, _, body := d.fetchPublic("localhost", path)
		d.assertUnwrapped(path, body)
	}

	ticket := d.emailQuestions("Kiln")[0].Number
	bot := d.botAt(console.Conversation{})
	bot(fmt.Sprintf("!c %d opening show", ticket), `"See `+hoursPage+`"`)
	d.assertText(d.staffPage(fmt.Sprintf("/answers?chat=%d&q=kiln", ticket), nil), "1. See "+hoursPage+`\n6. Call 555-0100 now`)
}

func TestExportsUnwrapStoredSafeLinks(t *testing.T) {
	d := newAgingDesk(t)
	d.setUpLibrary()
	link := safeLink(hoursPage)
	d.as("admin", &desk.SetSavedReply{SavedReply: desk.SavedReply{Name: "opening", Text: "See " + link}})
	d.as("admin", &desk.SetFAQ{FAQ: desk.FAQ{
		Slug:     "kiln",
		Question: "When is the kiln open?",
		Answer:   "See [our hours](" + link + ") or " + link,
		State:    desk.FAQPublished,
	}})

	faqs, err := adminapi.ExportFAQs(t.Context(), d.cfg.Desk.Dir)
	d.must(err)
	var text strings.Builder
	d.must(faqfile.WriteText(&text, faqs))

	for _, file := range []struct {
		name, content string
		kind          desk.ImportKind
	}{
		{"faqs.txt", text.String(), desk.ImportedFAQs},
		{"faqs.csv", d.staffPage("/faqs/export/faqs.csv", nil), desk.ImportedFAQs},
		{"replies.csv", d.staffPage("/replies.csv", nil), desk.ImportedSavedReplies},
	} {
		d.assertUnwrapped(file.name, file.content)

		args := adminapi.ImportArgs{}
		args.Kind = file.kind
		args.Name = file.name
		got, err := adminapi.Import(t.Context(), d.cfg.Desk.Dir, []byte(file.content), args, func(string, int64, int64) {})
		d.must(err)
		if got.Changes > 0 || !strings.Contains(got.Summary, "unchanged") {
			t.Errorf("importing %s again: got %+v, want everything unchanged", file.name, got)
		}
	}
}

func TestTopicSpellingPrefersCapitals(t *testing.T) {
	d := newAgingDesk(t)
	d.setUpLibrary()
	for i, topic := range []string{"ill", "ILL", "ill"} {
		d.as("admin", &desk.SetFAQ{FAQ: desk.FAQ{
			Slug:     fmt.Sprint("loan-", i),
			Question: fmt.Sprintf("Where is loan %d?", i),
			Answer:   "On its way.",
			Topics:   []string{topic},
			State:    desk.FAQPublished,
		}})
	}

	d.awaitPublicText("/faq?q=loan", "Where is loan 2?")
	for _, path := range []string{"/faq", "/faq?view=all", "/faq?topic=ill", "/faq/loan-0", "/faq/loan-1"} {
		_, _, page := d.fetchPublic("localhost", path)
		if !strings.Contains(page, ">ILL<") || strings.Contains(page, ">Ill<") {
			t.Errorf("%s: got %.3000s, want the topic as ILL", path, page)
		}
	}
	d.assertText(d.staffPage("/faqs?topic=ill", nil), `value="ILL"`)
}
