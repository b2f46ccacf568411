// SPDX-License-Identifier: Apache-2.0

package signon

import (
	"context"
	"errors"
	"slices"
	"time"

	"refdesk/cluster/desk"
)

// reportAgain is after which time the same report about somebody is recorded again. Programs can sign in for every message that they
// send.
const reportAgain = time.Hour

// Report records what an issuer said about somebody who has signed in there, so that admins see which groups came. account is the desk's,
// or "" if they weren't let in.
func Report(ctx context.Context, store desk.Store, node, issuer, account string, p Person) error {
	report := desk.SignInReport{
		Issuer: issuer, Subject: p.Subject, Account: account, Answer: p.Answer, TooMany: errors.Is(p.Withheld, ErrTooManyGroups),
	}
	report.Claims, _ = reported(p.Claims, desk.MaxReportedClaims)
	report.Groups, report.More = reported(p.Groups, desk.MaxReportedGroups)
	all, err := desk.Get(ctx, store, desk.NodeActor(node), desk.Reader.SignInReports)
	known := slices.ContainsFunc(all, func(a *desk.SignInReport) bool {
		return a.Issuer == issuer && a.Subject == p.Subject && a.Account == account && a.Answer == report.Answer && slices.Equal(a.Groups, report.Groups) &&
			time.Since(a.At.Std()) < reportAgain
	})
	if known || err != nil {
		return err
	}
	_, err = store.Do(ctx, desk.Request{Actor: desk.NodeActor(node), Command: &desk.ReportSignIn{Report: report}})
	if errors.Is(err, &desk.Error{Code: desk.NoQuorum, Field: "version"}) {
		return nil // there are nodes of an older program yet
	}
	return err
}

// reported returns the names that a report can hold, sorted, and how many others there are.
func reported(names []string, most int) (kept []string, more uint64) {
	for _, n := range names {
		if n = oneLine(n, desk.MaxReportedText/4); n != "" { // a character has at most 4 bytes
			kept = append(kept, n)
		}
	}
	slices.Sort(kept)
	kept = slices.Compact(kept)
	if len(kept) > most {
		return kept[:most], uint64(len(kept) - most)
	}
	return kept, 0
}
