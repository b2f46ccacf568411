// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"refdesk/bridge/oauth"
	"refdesk/cluster/desk"
	"refdesk/cluster/lifetime"
)

// The pauses between requests for tokens that a provider has refused.
const (
	refusedPause  = 5 * time.Minute  // somebody has to do something
	firstPause    = 10 * time.Second // the provider may be back soon; the pause doubles with each failure, up to refusedPause
	commitTime    = 15 * time.Second
	tokenWaitTime = 30 * time.Second // for a provider's answer
)

// keeper knows how an account's access token is. On the leader it renews it.
type keeper struct {
	keeps atomic.Bool // this node renews the token

	mu       sync.Mutex
	servers  [toRead + 1]verdict
	trouble  *oauth.Error
	since    time.Time
	failures int       // in a row
	again    time.Time // when the provider may be asked again
	version  uint64    // of the secret for which it gave nothing
	sending  trouble   // what the sender says
	sent     bool      // the server has answered the last e-mail as it should
}

// verdict is what a mail server has said of access tokens.
type verdict struct {
	accepted, refused string // the last token of either kind
	replaced          bool   // a refused token was replaced early, and no token has been accepted since
}

// trouble is something that keeps an account from working.
type trouble struct {
	why     string
	lasting bool
	since   time.Time
}

func (k *keeper) tokenProblem() error {
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.trouble == nil {
		return nil
	}
	return k.trouble
}

// judged notes whether a server has accepted a token.
func (k *keeper) judged(server serverUse, token string, accepted bool) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if accepted {
		k.servers[server] = verdict{accepted: token}
	} else {
		k.servers[server].refused = token
	}
}

// wantsEarly reports whether a token has to be replaced before its time. A server that refuses it gets one other token. If that one is refused
// too, the fault lies elsewhere, and more tokens would only make the provider take the desk for a program in a loop.
func (k *keeper) wantsEarly(token string) bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.keeps.Load() && slices.ContainsFunc(k.servers[:], func(v verdict) bool {
		return v.refused == token && (v.accepted == token || !v.replaced)
	})
}

// replaced notes that a token was replaced.
func (k *keeper) replaced(token string) {
	k.mu.Lock()
	defer k.mu.Unlock()
	for server, v := range k.servers {
		if token != "" && v.refused == token {
			k.servers[server].replaced = true
		}
	}
}

// keep renews the account's tokens until ctx ends.
func (a *mailAccount) keep(ctx context.Context) {
	a.keeps.Store(true)
	defer a.keeps.Store(false)
	for ctx.Err() == nil {
		if a.SignIn != desk.MailPassword {
			a.renew(ctx)
		}
		lifetime.Sleep(ctx, readEvery)
	}
}

// renew requests a new access token if the old one has come to 80 % of its life, or a server has refused it. What the provider issues is
// committed before anybody uses it, even when the term ends meanwhile: the old refresh token may be worth nothing by then.
func (a *mailAccount) renew(ctx context.Context) {
	x, version, err := a.secret(ctx)
	if errors.Is(err, errMoved) {
		return
	}
	if err != nil {
		a.of.b.warn(ctx, "read the tokens of a mail account", err, "account", a.ID)
		return
	}
	now := time.Now()
	if x.Tokens.Access != "" && now.Before(x.Tokens.Renew()) && !a.wantsEarly(x.Tokens.Access) {
		a.settled(version, nil)
		return
	}
	a.mu.Lock()
	early := version == a.version && now.Before(a.again)
	a.mu.Unlock()
	if early {
		return
	}
	whole, done := context.WithTimeout(context.WithoutCancel(ctx), commitTime+tokenWaitTime)
	defer done()
	got, err := a.of.b.clientOf(a.MailAccount, x).Renewed(whole, x.Tokens)
	if err == nil {
		a.replaced(x.Tokens.Access)
		x.Tokens = got
		err = a.of.keepSecret(whole, a.of.b.node(), a.ID, version, x)
	}
	if errors.Is(err, &desk.Error{Code: desk.Conflict}) { // somebody has signed in meanwhile
		err = nil
	}
	a.settled(version, err)
	if err != nil {
		a.of.b.warn(ctx, "renew the sign-in of a mail account", err, "account", a.ID)
	}
}

// keepSecret commits what an account signs in with, in place of the version that it was made from; 0 = of any.
func (s *mailAccounts) keepSecret(ctx context.Context, by desk.Actor, account string, was uint64, x mailSecret) error {
	sealed, err := s.b.seal(forSecret(account), x)
	if err != nil {
		return err
	}
	for ctx.Err() == nil { // a provider's refresh token may work only once: it must not be lost for a change of the leader
		_, err = s.b.store.Do(ctx, desk.Request{Actor: by, Command: &desk.SetMailSecret{Account: account, Replaces: was, Secret: sealed}})
		if !errors.Is(err, &desk.Error{Code: desk.NoQuorum}) {
			return err
		}
		lifetime.Sleep(ctx, readEvery)
	}
	return errors.Join(err, ctx.Err())
}

// settled notes how a renewal has ended.
func (a *mailAccount) settled(version uint64, err error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if err == nil {
		a.trouble, a.failures, a.again = nil, 0, time.Time{}
		return
	}
	why, ok := errors.AsType[*oauth.Error](err)
	if !ok {
		why = &oauth.Error{Why: err.Error()}
	}
	if a.trouble == nil {
		a.since = time.Now()
	}
	pause := max(min(firstPause<<min(a.failures, 10), refusedPause), why.After)
	if why.Final {
		pause = refusedPause
	}
	a.failures++
	a.trouble, a.version, a.again = why, version, time.Now().Add(pause)
}
