// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// nsTips is the account data namespace that lists the tips that an account has had.
const nsTips = "refdesk tips"

// welcomeTip names the greeting at an account's first sign-in.
const welcomeTip = "welcome"

// claimTip reports whether the account has yet to get the named tip. If so, the caller must send it
// and call recordTip.
func (c *client) claimTip(ctx context.Context, name string) bool {
	key := c.m.account + "/" + name
	if c.r.tipped.get(key) != 0 {
		return false
	}
	c.r.tipped.set(key, c.openedSeq)

	stored, ok := get(ctx, c.m, func(r desk.Reader) []byte { return r.AccountData(nsTips, name) })
	return ok && len(stored) == 0
}

// recordTip commits when a tip was sent. If that fails, another node may repeat the tip.
func (c *client) recordTip(ctx context.Context, name string) {
	sent := &desk.SetAccountData{Namespace: nsTips, Item: name, Data: []byte(c.r.now().Std().Format(time.RFC3339))}
	if _, err := c.r.store.Do(ctx, desk.Request{Actor: c.actor, Command: sent}); err != nil {
		c.r.log.Debug("failed to record tip", "staff", c.m.account, "err", err)
	}
}

// welcome greets an account the first time that it is online in an XMPP client.
func (c *client) welcome(ctx context.Context) (sent bool) {
	if !c.snapshot().acceptsMessages() || !c.claimTip(ctx, welcomeTip) {
		return false
	}

	const text = "Welcome! I'm the desk's bot.\nSee the commands: !help"
	c.send(ephemeral(c.r.notice(c.r.domains.Bot(), c.s.Bare(), text)))
	return true
}

// awayTip names the explanation of the away status, which is repeated after awayTipInterval.
const (
	awayTip         = "away"
	awayTipInterval = 24 * time.Hour
)

// explainAway warns staff on duty that chats still ring, although their client has gone away.
func (c *client) explainAway(ctx context.Context) {
	now := c.r.now()
	allowance, _ := get(ctx, c.m, func(r desk.Reader) time.Duration {
		last, _ := time.Parse(time.RFC3339, string(r.AccountData(nsTips, awayTip))) // zero if it was never sent
		state, _, err := r.Duty(c.m.account, now)
		if err != nil || state != desk.DutyOn || now.Std().Sub(last) < awayTipInterval {
			return 0
		}
		return r.Timeout(desk.TimeoutAutoAway)
	})
	if allowance == 0 || !c.snapshot().acceptsMessages() {
		return
	}

	text := "Chats still ring for you: Away takes effect only after " + wording.Duration(allowance) +
		", and your client may hide its alerts meanwhile.\nTake a break: !off 15m"
	c.recordTip(ctx, awayTip)
	c.send(ephemeral(c.r.notice(c.r.domains.Bot(), c.s.Bare(), text)))
}
