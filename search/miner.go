// SPDX-License-Identifier: Apache-2.0

package search

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
)

// Miner runs the scans that leads request with desk.StartFAQScan. It finds the questions that past
// chats ask most often. It runs on the leader only.
type Miner struct {
	FAQs  *FAQs
	Store desk.Store
	Node  string // the node's ID
	Log   *slog.Logger

	// Exclude reports whether a chat is too sensitive to quote.
	Exclude func(desk.Reader, *desk.Chat) (bool, error)
}

const (
	minerPollInterval = 2 * time.Second
	minerRetryDelay   = time.Minute
	minerBatchSize    = 200 // chats per read transaction
)

var minerJob = lifetime.Job{
	Name:   "FAQ mining",
	Impact: "“Find in past chats” on the FAQs page does not finish.",
}

// Run serves requests for scans until ctx is done.
func (m *Miner) Run(ctx context.Context) error {
	for delay := minerPollInterval; lifetime.Sleep(ctx, delay); {
		err := m.RunOnce(ctx)
		minerJob.Report(ctx, m.Log, err)

		delay = minerPollInterval
		if err != nil {
			delay = minerRetryDelay
		}
	}
	return nil
}

// RunOnce runs the scans that have been requested.
func (m *Miner) RunOnce(ctx context.Context) error {
	scans, err := desk.Get(ctx, m.Store, desk.NodeActor(m.Node), desk.Reader.RunningFAQScans)
	for _, state := range scans {
		err = errors.Join(err, m.scan(ctx, state))
	}
	return err
}

func (m *Miner) scan(ctx context.Context, state *desk.FAQScan) error {
	s := &chatScan{Miner: m, library: state.Library, groups: newQuestionGroups(maxQuestionGroups), included: map[string]bool{}}
	for percent := uint64(0); ; {
		if err := cmp.Or(m.Store.View(ctx, desk.NodeActor(m.Node), s.readBatch), ctx.Err()); err != nil {
			return err
		}
		if s.done {
			return m.report(ctx, s.result(ctx, state.Number))
		}

		if now := 100 * (s.highest - s.cursor) / s.highest; now > percent {
			percent = now
			if err := m.report(ctx, &desk.ReportFAQScan{Library: s.library, Number: state.Number, Percent: percent}); err != nil {
				return err
			}
		}
	}
}

func (m *Miner) report(ctx context.Context, report *desk.ReportFAQScan) error {
	if ctx.Err() != nil { // the report may be incomplete
		return ctx.Err()
	}
	_, err := m.Store.Do(ctx, desk.Request{Actor: desk.NodeActor(m.Node), Command: report})
	return err
}

// chatScan is one pass over a library's chats, from the highest number down.
type chatScan struct {
	*Miner
	groups   *questionGroups
	reviewed map[uint64]bool
	library  string
	included map[string]bool // whether a department belongs to library

	highest, cursor uint64 // chat numbers
	done            bool
}

func (s *chatScan) readBatch(r desk.Reader) error {
	if s.reviewed == nil {
		s.reviewed = r.ReviewedChats()
	}

	chats := r.ChatsBefore(s.cursor, minerBatchSize)
	for _, chat := range chats {
		s.highest = max(s.highest, chat.Number)
		s.cursor = chat.Number
		if err := s.readChat(r, chat); err != nil {
			return err
		}
	}

	s.done = len(chats) < minerBatchSize
	return nil
}

// readChat counts the patron's first turn that is more than a greeting.
func (s *chatScan) readChat(r desk.Reader, chat *desk.Chat) error {
	included, known := s.included[chat.Department]
	if !known {
		included = cmp.Or(r.LibraryOf(chat.Department), &desk.Library{}).ID == s.library
		s.included[chat.Department] = included
	}
	if !included {
		return nil
	}

	for line, text := range r.OpeningQuestions(chat) {
		g := gistOf(s.FAQs.languages[0], s.FAQs.withoutOwnName(text, s.library))
		if len(g.keywords) == 0 {
			continue
		}
		if excluded, err := s.Exclude(r, chat); excluded || err != nil {
			return err
		}

		s.groups.add(&questionGroup{
			MinedQuestion: desk.MinedQuestion{Chat: chat.Number, MessageNumber: line, Count: 1},
			gist:          g,
			department:    chat.Department,
			text:          text,
			reviewed:      s.reviewed[chat.Number],
		})
		break
	}
	return nil
}

// result returns the final report. It stops early if ctx is done.
func (s *chatScan) result(ctx context.Context, number uint64) *desk.ReportFAQScan {
	report := &desk.ReportFAQScan{Library: s.library, Number: number, Percent: 100}
	for _, g := range s.groups.ranked() {
		if ctx.Err() != nil || !s.worthReviewing(ctx, g) {
			continue
		}
		if len(report.Questions) == desk.MaxMinedQuestions {
			report.Truncated = true
			break
		}
		report.Questions = append(report.Questions, g.MinedQuestion)
	}
	return report
}

// worthReviewing reports whether a question is new to the leads, and search suggests no FAQ for it.
func (s *chatScan) worthReviewing(ctx context.Context, g *questionGroup) bool {
	o := FAQOptions{Limit: 1, Libraries: []string{s.library}}
	return !g.reviewed && !s.FAQs.answer(g.text, o, s.FAQs.backgroundEncoder(ctx)).Good
}
