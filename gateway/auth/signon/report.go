// SPDX-License-Identifier: Apache-2.0

package signon

import (
	"context"
	"errors"
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
)

// reportInterval is the minimum time between identical reports for a user. Automated clients may
// sign in for every message they send.
const reportInterval = time.Hour

// Report records the groups and claim names received at a sign-in, to help admins debug group
// mappings. account is the desk account, or "" if access was denied.
func Report(ctx context.Context, store desk.Store, node, issuer, account string, p Person) error {
	report := desk.SignInReport{
		Issuer:  issuer,
		Subject: p.Subject,
		Account: account,
		Answer:  p.Answer,
		TooMany: errors.Is(p.Withheld, ErrTooManyGroups),
	}

	report.Claims, _ = truncateNames(p.Claims, desk.MaxReportedClaims)
	report.Groups, report.More = truncateNames(p.Groups, desk.MaxReportedGroups)
	all, err := desk.Get(ctx, store, desk.NodeActor(node), desk.Reader.SignInReports)
	duplicate := slices.ContainsFunc(all, func(a *desk.SignInReport) bool {
		sameUser := a.Issuer == issuer && a.Subject == p.Subject && a.Account == account
		sameGroups := a.Answer == report.Answer && slices.Equal(a.Groups, report.Groups)
		return sameUser && sameGroups && lifetime.DeskTime(store).Sub(a.At.Std()) < reportInterval
	})
	if duplicate || err != nil {
		return err
	}

	_, err = store.Do(ctx, desk.Request{Actor: desk.NodeActor(node), Command: &desk.ReportSignIn{Report: report}})
	return err
}

// truncateNames returns up to limit distinct names, shortened and sorted, and the number omitted.
func truncateNames(names []string, limit int) (kept []string, more uint64) {
	for _, n := range names {
		n = oneLine(n, desk.MaxReportedText/4) // a rune takes up to 4 bytes
		if n != "" {
			kept = append(kept, n)
		}
	}

	slices.Sort(kept)
	kept = slices.Compact(kept)
	if len(kept) > limit {
		return kept[:limit], uint64(len(kept) - limit)
	}
	return kept, 0
}
