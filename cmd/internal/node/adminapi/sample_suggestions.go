// SPDX-License-Identifier: Apache-2.0

package adminapi

import (
	"context"
	"errors"
	"slices"
	"strings"

	"refdesk/cluster/desk"
)

// SampleSuggestionsArgs describes the FAQ suggestions in the demo's sample data.
type SampleSuggestionsArgs struct {
	Library  string            // whose pages were searched, and whose chats to scan
	Searches map[string]int    // unanswered searches and their counts
	Answered map[string]string // FAQ slugs, by words from the question of a recent chat
	Frequent [][]string        // questions without an FAQ, each as the words of its variants
}

// sampleChatsRead is how many of the newest chats are compared with SampleSuggestionsArgs.
const sampleChatsRead = 300

// addSampleSuggestions fills the FAQs' Suggestions view. It makes up searches, so only the demo
// accepts it.
func (s *Server) addSampleSuggestions(ctx context.Context, a SampleSuggestionsArgs) (desk.Result, error) {
	if !s.isDemo() {
		return desk.Result{}, errors.New("only a demo without a mail account takes sample suggestions")
	}

	commands, err := desk.Get(ctx, s.Store, s.Store.Actor(), a.proposals)
	if err != nil {
		return desk.Result{}, err
	}
	for query, count := range a.Searches {
		for range count {
			commands = append(commands, &desk.CountFAQMiss{Query: query, Library: a.Library})
		}
	}

	for _, c := range commands {
		_, err := s.Store.Do(ctx, desk.Request{Actor: s.Store.Actor(), Command: c})
		if desk.IgnoreHidden(err) != nil { // the FAQ may have been deleted, or the chat anonymised
			return desk.Result{}, err
		}
	}

	return desk.Result{}, s.reportSampleScan(ctx, a)
}

// reportSampleScan starts a scan of past chats and finishes it with a.Frequent. A real scan would
// list hundreds of variants of the few scripts from which the sample chats are generated.
func (s *Server) reportSampleScan(ctx context.Context, a SampleSuggestionsArgs) error {
	questions, err := desk.Get(ctx, s.Store, s.Store.Actor(), a.frequentQuestions)
	if err != nil {
		return err
	}
	if err := s.manager().ScanPastChats(ctx, a.Library); err != nil {
		return err
	}

	// If a lead has scanned before, this report is ignored and the real scan runs.
	report := &desk.ReportFAQScan{Library: a.Library, Number: 1, Percent: 100, Questions: questions}
	_, err = s.Store.Do(ctx, desk.Request{Actor: s.Store.Actor(), Command: report})
	return err
}

// frequentQuestions counts the answered chats for each item of Frequent. The newest is its example.
func (a SampleSuggestionsArgs) frequentQuestions(r desk.Reader) []desk.MinedQuestion {
	found := make([]desk.MinedQuestion, len(a.Frequent))
	for _, chat := range slices.Backward(r.ChatsBefore(0, sampleChatsRead)) {
		for line, text := range r.OpeningQuestions(chat) {
			inText := func(words string) bool { return strings.Contains(text, words) }
			for i, variants := range a.Frequent {
				if chat.Answered && slices.ContainsFunc(variants, inText) {
					found[i] = desk.MinedQuestion{Chat: chat.Number, MessageNumber: line, Count: found[i].Count + 1}
				}
			}
		}
	}
	return slices.DeleteFunc(found, func(q desk.MinedQuestion) bool { return q.Count == 0 })
}

// proposals proposes the newest matching chat for each item of Answered.
func (a SampleSuggestionsArgs) proposals(r desk.Reader) (commands []desk.Command) {
	proposed := map[string]bool{}
	for _, chat := range r.ChatsBefore(0, sampleChatsRead) {
		for line, text := range r.OpeningQuestions(chat) {
			for words, slug := range a.Answered {
				if chat.Answered && !proposed[slug] && strings.Contains(text, words) {
					proposed[slug] = true
					commands = append(commands, &desk.ProposePhrasing{Slug: slug, Number: chat.Number, Entry: line})
				}
			}
		}
	}
	return commands
}
