// SPDX-License-Identifier: Apache-2.0

package health

import (
	"cmp"
	"context"
	"encoding/json"
	"path/filepath"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/disk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/cmd/internal/node/datadir"
	"refdesk/gateway/ops/adminops"
)

var adminEmailJob = lifetime.Job{
	Name:   "problem emails",
	Impact: "Admins are not being emailed about problems. Check the mail accounts and the admins' email addresses.",
}

const (
	digestInterval = 24 * time.Hour
	emailStateName = "emails"
	emailStateFile = "problem-emails.json" // in the data directory
)

// emailState records what the admins were last emailed. It is replicated, and the sender also keeps
// it in a file, because a desk with a full disk or no quorum cannot commit.
type emailState struct {
	Version uint64    `json:"version"` // the copy with the higher one is current
	Digest  desk.Time `json:"digest"`  // when the last digest was sent
	Open    bool      `json:"open"`    // no recovery message has followed it
}

// next returns the state after the email that is due, and false if none is.
func (s emailState) next(a assessment, now desk.Time) (emailState, bool) {
	s.Version++
	dayPassed := s.Digest == 0 || now.Sub(s.Digest).Abs() >= digestInterval // the clock may have been set back

	switch {
	case !a.sender:
	case a.lasting && dayPassed:
		s.Digest = now
		s.Open = true
		return s, true
	case a.recovered && s.Open:
		s.Open = false
		return s, true
	}
	return emailState{}, false
}

// sendsEmail reports whether this node is the leader or, without a quorum, the first live voter.
func (r Status) sendsEmail() bool {
	if r.Quorum {
		return r.Leader == r.ID
	}
	return r.firstUp == r.ID
}

// alertRoute returns how problems reach an admin who is not signed in.
func (m *Monitor) alertRoute(ctx context.Context) (route adminops.AlertRoute, err error) {
	off, err := m.setting(ctx, desk.NoAdminEmailSetting)
	if err != nil {
		return route, err
	}

	route.HasTarget = m.Mail.HasProblemTarget(ctx)
	route.EmailOff = off != "" || m.Demo || m.Config.Desk.Trial
	route.CanSend = !m.Mail.IsMailStalled() && !m.Mail.Captured()
	route.Addresses, err = m.Mail.AdminAddresses(ctx)
	return route, err
}

func (m *Monitor) setting(ctx context.Context, name string) (string, error) {
	return desk.Get(ctx, m.Store, m.Store.Actor(), func(r desk.Reader) string { return r.Setting(name) })
}

// adminMailer holds the state of RunAdminEmails.
type adminMailer struct {
	*Monitor
	file    string
	state   emailState
	sendErr error // of the last attempt
	retryAt time.Time
}

// RunAdminEmails emails the admins a daily digest of lasting problems, and one message at recovery.
func (m *Monitor) RunAdminEmails(ctx context.Context) error {
	mailer := adminMailer{Monitor: m, file: filepath.Join(m.Config.Desk.Dir, emailStateFile)}
	if err := datadir.ReadJSON(mailer.file, &mailer.state); err != nil {
		m.Log.Warn("failed to read when admins were last emailed", "err", err)
	}

	for lifetime.Every(ctx, m.Timing.Interval) {
		adminEmailJob.Report(ctx, m.Log, mailer.runOnce(ctx))
	}
	return nil
}

func (m *adminMailer) runOnce(ctx context.Context) error {
	if err := m.syncState(ctx); err != nil {
		return err
	}

	a := m.history.assessment()
	next, due := m.state.next(a, desk.TimeOf(m.Store.Now()))
	if !due {
		return nil
	}

	route, err := m.alertRoute(ctx)
	canEmail := !route.EmailOff && route.CanSend && len(route.Addresses) > 0
	switch {
	case err != nil:
		return err
	case next.Open && (route.HasTarget || !canEmail):
		return nil
	case canEmail: // otherwise the recovery goes unannounced
		if err := m.send(ctx, route.Addresses, a.digest, !next.Open); err != nil {
			return err
		}
	}

	m.state = next
	data, err := json.Marshal(next)
	if err == nil {
		err = disk.WriteFile(m.file, data, 0o600)
	}
	return cmp.Or(m.syncState(ctx), err)
}

// syncState reconciles this node's state with the replicated one.
func (m *adminMailer) syncState(ctx context.Context) error {
	var shared emailState
	if err := m.Store.LoadHealthState(ctx, emailStateName, &shared); err != nil {
		return err
	}

	if shared.Version >= m.state.Version {
		m.state = shared
	} else if err := m.Store.SaveHealthState(ctx, emailStateName, m.state); err != nil {
		m.Log.Debug("failed to replicate when admins were last emailed", "err", err) // retried on the next run
	}
	return nil
}

// send emails a digest or the recovery message. After a failure it pauses, so
// that a wrong password does not lock the mail account.
func (m *adminMailer) send(ctx context.Context, addresses, digest []string, recovered bool) error {
	if m.sendErr != nil && time.Now().Before(m.retryAt) {
		return m.sendErr
	}

	library, err := m.setting(ctx, desk.NameSetting)
	if err != nil {
		return err
	}

	name := "The help desk at " + cmp.Or(library, "your library")
	subject := name + " has recovered"
	text := "The failures that prompted the last email are resolved. Problems are emailed at most once a day, so a new one may not be emailed until tomorrow."
	if !recovered {
		subject = name + " needs attention"
		text = subject + ":\n\n- " + strings.Join(digest, "\n\n- ") +
			"\n\nYou will get one email a day while something is failing, and one when that is resolved."
	} else if len(digest) > 0 {
		text += "\n\nStill open:\n\n- " + strings.Join(digest, "\n\n- ")
	}

	m.sendErr = m.Mail.EmailAdmins(ctx, addresses, subject, text)
	m.retryAt = time.Now().Add(m.Timing.Recovery)
	return m.sendErr
}
