// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"strings"

	"refdesk/cluster/desk"
)

// TellAdmins sends a message from the bot to the admins who are connected to this node. It does not
// block, and works without a quorum.
func (r *Router) TellAdmins(text string) {
	for _, m := range r.allMembers() {
		m.post(func(ctx context.Context) {
			for _, c := range m.reachable() {
				c.tellIfAdmin(ctx, text)
			}
		})
	}
}

// sendAdminNotice sends Config.AdminNotice to a client that has come online.
func (c *client) sendAdminNotice(ctx context.Context) {
	if c.r.cfg.AdminNotice == nil || !c.snapshot().acceptsMessages() {
		return
	}
	if text := c.r.cfg.AdminNotice(ctx); text != "" {
		c.tellIfAdmin(ctx, text)
	}
}

// inAdminNotice reports whether e is about a problem that sendAdminNotice is going to list.
func (m *member) inAdminNotice(ctx context.Context, e desk.Event) bool {
	mailStopped := e.Kind == desk.MailAccountProblem && e.N == 0
	if m.r.cfg.AdminNotice == nil || (!mailStopped && e.Kind != desk.BackupProblem) {
		return false
	}

	cause, _ := read(ctx, m, func(r desk.Reader) (string, error) {
		if p, err := r.StaffMember(m.account); err != nil || p.Role != desk.RoleAdmin {
			return "", err
		}
		if mailStopped {
			return r.MailAccountStatus(e.Value).Problem, nil
		}
		status, err := r.BackupStatus()
		return status.Problem, err
	})
	return cause != "" && strings.Contains(m.r.cfg.AdminNotice(ctx), strings.TrimRight(cause, "."))
}

func (c *client) tellIfAdmin(ctx context.Context, text string) {
	p, ok := read(ctx, c.m, func(r desk.Reader) (*desk.Staff, error) { return r.StaffMember(c.m.account) })
	if ok && p.Role == desk.RoleAdmin && !p.Disabled {
		c.send(ephemeral(c.r.notice(c.r.domains.Bot(), c.s.Bare(), text)))
	}
}
