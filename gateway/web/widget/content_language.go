// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"cmp"
	"context"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/locale"
)

// The sample of FAQs from which a library's language is detected.
const (
	languageSampleFAQs  = 15
	languageSampleBytes = 300 // of each answer
)

// contentLanguage returns the language of a department's labels, titles and topics, which are too
// short to detect one by one, or "" if it is unknown.
func (s *Service) contentLanguage(ctx context.Context, v departmentView) (string, error) {
	faqs, err := s.publishedFAQs(ctx, v.library())
	if err != nil {
		return "", err
	}

	texts := []string{v.form.title, v.form.prompt, v.widget.Text, v.Notice, v.Helpline}
	texts = append(texts, v.own.Unanswered, v.own.AfterChat, v.own.FormIntro, v.own.Receipt)
	for _, f := range v.questions {
		texts = append(texts, f.Label)
		texts = append(texts, f.Choices...)
	}
	return cmp.Or(locale.Detect(strings.Join(texts, "\n")), commonLanguage(faqs), v.widget.Locale), nil
}

// commonLanguage returns the most frequent language in an evenly spaced sample of faqs, or "".
func commonLanguage(faqs []*desk.FAQ) (common string) {
	counts := map[string]int{}
	for i := 0; i < len(faqs); i += len(faqs)/languageSampleFAQs + 1 {
		tag := faqLanguage(faqs[i])
		if tag == "" {
			continue
		}

		counts[tag]++
		if counts[tag] > counts[common] {
			common = tag
		}
	}
	return common
}

// faqLanguage returns an FAQ's stated or detected language, or "".
func faqLanguage(q *desk.FAQ) string {
	return cmp.Or(q.Language, locale.Detect(q.Question+"\n"+desk.CutBytes(q.Answer, languageSampleBytes)))
}
