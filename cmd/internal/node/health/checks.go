// SPDX-License-Identifier: Apache-2.0

package health

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"refdesk/bridge"
	"refdesk/cluster/desk"
	"refdesk/cluster/membership"
	"refdesk/cmd/internal/node/preflight"
	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/xmpp/component"
)

// sharedURLProblems reports missing DNS records and a shared URL that reaches no node.
func (m *Monitor) sharedURLProblems() []problem {
	x := m.Prober.Failure()
	return nonEmpty(problem{
		topic: adminops.TopicAddress,
		title: "The desk's URL is unreachable",
		text:  cmp.Or(x.DNSProblem, x.SharedProblem),
	})
}

// failoverProblems reports that widgets cannot fail over to this node.
func (m *Monitor) failoverProblems() []problem {
	return nonEmpty(problem{
		local: true,
		title: "Patrons can't reach " + m.Store.NodeID,
		text:  m.Prober.Failure().FailoverProblem,
	})
}

// certificateProblems reports problems with the TLS certificate. An ACME certificate is shared, so
// its problems are not local to this node.
func (m *Monitor) certificateProblems() []problem {
	if m.Certs == nil {
		return nil
	}

	s := m.Certs.State()
	p := problem{
		topic: adminops.TopicCertificate,
		text:  s.Problem,
		title: "The desk's certificate needs attention",
		local: m.CurrentConfig().TLS.ACME.Email == "",
	}

	if s.Refused {
		p.title = "The desk's certificate isn't trusted"
	}
	return nonEmpty(p)
}

// proxyProblems reports a reverse proxy that is missing from http.trusted_proxies.
func (m *Monitor) proxyProblems() []problem {
	return nonEmpty(problem{
		topic: adminops.TopicAddress,
		local: true,
		title: "Nobody can sign in at " + m.Store.NodeID,
		text:  preflight.Proxy(m.CurrentConfig()),
	})
}

// linkGrace is how long the link may be down before it is reported, to allow for server restarts.
const linkGrace = 15 * time.Second

// linkProblems reports a failing component link. Only the node that holds the link knows of it.
func (m *Monitor) linkProblems(now time.Time) []problem {
	if m.Link.Component == nil {
		return nil
	}
	return nonEmpty(problem{
		local: true,
		title: "Chats aren't ringing on your XMPP server",
		text:  describeLink(m.Link.Component.Status(), m.Link.Settings().Server, m.Started, now),
	})
}

func describeLink(s component.Status, server string, started, now time.Time) string {
	switch {
	case s.Problem == "":
		return ""
	case s.Connected:
		return fmt.Sprintf("Chats aren't ringing on your XMPP server at %s: %s.", server, s.Problem)
	case now.Sub(cmp.Or(s.Since, started)) < linkGrace:
		return ""
	}
	return fmt.Sprintf("The desk isn't connected to your XMPP server at %s, so chats aren't ringing there: %s.", server, s.Problem)
}

// backupDirProblems reports an unwritable backup directory.
func (m *Monitor) backupDirProblems() []problem {
	reason := m.Backups.DirProblem()
	if reason == "" {
		return nil
	}

	return []problem{{
		topic: adminops.TopicBackup,
		local: true,
		title: m.Store.NodeID + " can't write backups",
		text:  bridge.DescribeBackupProblem(reason),
	}}
}

// backupProblems reports a failed or overdue nightly backup.
func (m *Monitor) backupProblems(ctx context.Context, members []membership.Member, now time.Time) []problem {
	b, _ := m.Backups.Status(ctx, members, now) // mailProblems reports an unreadable store
	if b == nil || b.Problem == "" {
		return nil
	}

	stored, _ := desk.Read(ctx, m.Store, m.Store.Actor(), desk.Reader.BackupStatus)
	return []problem{{topic: adminops.TopicBackup, hasEvent: stored.Problem != "", text: bridge.DescribeBackupProblem(b.Problem)}}
}

// reloadProblems reports a failed reload until one succeeds.
func (m *Monitor) reloadProblems() []problem {
	_, text := m.LastReload()
	return nonEmpty(problem{local: true, title: "The configuration of " + m.Store.NodeID + " has an error", text: text})
}

// webhookProblems reports webhooks whose deliveries fail.
func (m *Monitor) webhookProblems(ctx context.Context, now time.Time) (out []problem) {
	all, err := desk.Get(ctx, m.Store, m.Store.Actor(), desk.Reader.Webhooks)
	if err != nil {
		m.Log.Warn("failed to read webhooks", "err", err)
	}
	for _, w := range all {
		out = append(out, nonEmpty(problem{
			title:       "The webhook " + w.ID + " is failing",
			text:        m.Mail.DescribeWebhookProblem(w, now),
			failedAlert: slices.Equal(w.Types, []desk.WebhookType{desk.WebhookAlert}),
		})...)
	}
	return out
}
