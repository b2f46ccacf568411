// SPDX-License-Identifier: Apache-2.0

package signon

import (
	"context"
	"fmt"
	"log/slog"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
)

// IdleDisabler disables accounts that haven't signed in through OIDC for desk.IdleDaysSetting days.
// Otherwise former staff would keep access, because XMPP clients use device passwords and never
// contact the provider.
type IdleDisabler struct {
	Provider  func() *OIDC  // returns nil if OIDC is not configured
	Directory func() string // the issuer whose accounts Sync manages; "" = none
	// Warn notifies a user that their account will soon be disabled. It is called on every check,
	// so it must deduplicate.
	Warn  func(context.Context, desk.SoonIdleAccount) error
	Store desk.Store
	Node  string
	Log   *slog.Logger
}

const idleCheckInterval = time.Hour

var idleJob = lifetime.Job{
	Name:   "inactive accounts",
	Impact: "Former staff who used single sign-on may keep access. Disable their accounts on the Staff page.",
}

// Run checks every hour until ctx ends. Only one node of the desk may run it at a time.
func (i *IdleDisabler) Run(ctx context.Context) error {
	idleJob.Repeat(ctx, i.Log, idleCheckInterval, func() error { return i.RunOnce(ctx, desk.TimeOf(lifetime.DeskTime(i.Store))) })
	return nil
}

// RunOnce warns the people whose accounts will soon be disabled, and disables those that are due.
func (i *IdleDisabler) RunOnce(ctx context.Context, now desk.Time) error {
	x := &desk.DisableIdleAccounts{Directory: i.Directory()}
	if provider := i.Provider(); provider != nil {
		x.Issuer = provider.Issuer()
	}

	var due bool
	var soon []desk.SoonIdleAccount
	err := i.Store.View(ctx, desk.NodeActor(i.Node), func(r desk.Reader) error {
		due = r.HasIdleAccounts(x, now)
		soon = r.SoonIdleAccount(x, now)
		return nil
	})
	if err != nil {
		return err
	}

	for _, who := range soon {
		if err := i.Warn(ctx, who); err != nil {
			i.Log.Info("failed to send account expiry warning", "staff", who.Account, "err", err)
		}
	}

	for due {
		result, err := i.Store.Do(ctx, desk.Request{Actor: desk.NodeActor(i.Node), Command: x})
		if err != nil {
			return fmt.Errorf("disable accounts: %w", err)
		}
		due = result.Value == desk.ResultMore
	}

	return nil
}
