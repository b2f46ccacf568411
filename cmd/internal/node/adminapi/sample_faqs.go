// SPDX-License-Identifier: Apache-2.0

package adminapi

import (
	"context"
	"errors"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/faqops"
)

var errDemoOnly = errors.New("sample data is only for the demo")

// sampleFAQUsage gives an existing FAQ the owner, review date, views and votes of q.
func (s *Server) sampleFAQUsage(ctx context.Context, q desk.FAQ) (any, error) {
	if isDemo := s.Config.HTTP.DemoPage; !isDemo {
		return nil, errDemoOnly
	}

	commands := []desk.Command{&desk.CountFAQViews{Slug: q.Slug, Views: q.Views}}
	for i := range q.Up + q.Down {
		commands = append(commands, &desk.VoteFAQ{Slug: q.Slug, Up: i < q.Up})
	}

	for _, c := range commands {
		if err := s.Store.DoAsAdmin(ctx, c); err != nil {
			return nil, err
		}
	}
	return nil, faqops.Ops{Commit: s.manager().Do}.SetReview(ctx, q.Slug, q.Owner, q.ReviewDue)
}

// featureSampleFAQ features an FAQ on the help centre's home page.
func (s *Server) featureSampleFAQ(ctx context.Context, slug string) (any, error) {
	if isDemo := s.Config.HTTP.DemoPage; !isDemo {
		return nil, errDemoOnly
	}
	return nil, s.Store.DoAsAdmin(ctx, &desk.FeatureFAQ{Slug: slug, Featured: true})
}

// SampleRevisionArgs describes an edit of an FAQ's answer in the demo's sample data.
type SampleRevisionArgs struct {
	Account  string // who edits
	Slug     string
	Old, New string
}

// reviseSampleFAQ replaces an FAQ's answer as a staff member. It does nothing unless the answer is
// still a.Old, so that it never overwrites an edit by the demo's user.
func (s *Server) reviseSampleFAQ(ctx context.Context, a SampleRevisionArgs) (any, error) {
	if isDemo := s.Config.HTTP.DemoPage; !isDemo {
		return nil, errDemoOnly
	}

	// A follower may not have applied the FAQ's latest change yet.
	if err := s.Store.Sync(ctx); err != nil {
		return nil, err
	}

	staff := desk.StaffActor(a.Account, "")
	stored, err := desk.Read(ctx, s.Store, staff, func(r desk.Reader) (*desk.FAQ, error) { return r.FAQ(a.Slug) })
	if err != nil || stored.Answer != a.Old {
		return nil, err
	}

	revised := *stored
	revised.Answer = a.New
	_, err = s.Store.Do(ctx, desk.Request{Actor: staff, Command: &desk.SetFAQ{FAQ: revised}})
	return nil, err
}
