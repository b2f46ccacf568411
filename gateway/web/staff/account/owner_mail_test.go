// SPDX-License-Identifier: Apache-2.0

//go:build !quick

package account

import (
	"errors"
	"log/slog"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/gateway/web/staff/session"
)

// Requests that anyone can make neither raise nor clear the problem.
func TestSignInMailFailureStaysUntilAnEmailIsQueued(t *testing.T) {
	var jobs lifetime.Jobs
	ctx := lifetime.WithJobs(t.Context(), &jobs)
	p := &Pages{Service: &session.Service{}}
	p.Log = slog.New(slog.DiscardHandler)

	for _, want := range []error{errors.New("disk full"), nil} {
		p.reportSignInMail(ctx, want)
		for _, ignored := range []error{errNothingToSend, &desk.Error{Code: desk.NotFound}, &desk.Error{Code: desk.Busy}} {
			p.reportSignInMail(ctx, ignored)
			if got := jobs.Status(time.Now()); len(got) != 1 || got[0].Err != want {
				t.Errorf("after %q: got jobs %+v, want one with the outcome %v", ignored, got, want)
			}
		}
	}
}
