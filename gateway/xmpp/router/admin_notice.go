// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"strings"

	"refdesk/cluster/desk"
)

// NotifyAdmins sends a message from the bot to the admins who are connected to this node. It does not
// block, and works without a quorum.
func (r *Router) NotifyAdmins(text string) {
	for _, m := range r.allMembers() {
		m.post(func(ctx context.Context) {
			if !m.isAdmin(ctx) {
				return
			}
			for _, c := range m.reachable() {
				c.tellProblems(text)
			}
		})
	}
}

// sendAdminNotice sends Config.AdminNotice to a client that has come online.
func (c *client) sendAdminNotice(ctx context.Context) {
	if c.r.cfg.AdminNotice == nil || !c.snapshot().acceptsMessages() || !c.m.isAdmin(ctx) {
		return
	}
	if text := c.r.cfg.AdminNotice(ctx); text != "" {
		c.tellProblems(text)
	}
}

// inAdminNotice reports whether e is about a problem that sendAdminNotice is going to list.
func (m *member) inAdminNotice(ctx context.Context, e desk.Event) bool {
	mailStopped := e.Kind == desk.MailAccountProblem && e.N == 0
	if m.r.cfg.AdminNotice == nil || (!mailStopped && e.Kind != desk.BackupProblem) || !m.isAdmin(ctx) {
		return false
	}

	cause, _ := read(ctx, m, func(r desk.Reader) (string, error) {
		if mailStopped {
			return r.MailAccountStatus(e.Value).Problem, nil
		}
		status, err := r.BackupStatus()
		return status.Problem, err
	})
	return cause != "" && strings.Contains(m.r.cfg.AdminNotice(ctx), strings.TrimRight(cause, "."))
}

func (m *member) isAdmin(ctx context.Context) bool {
	p, ok := read(ctx, m, func(r desk.Reader) (*desk.Staff, error) { return r.StaffMember(m.account) })
	return ok && p.Role == desk.RoleAdmin && !p.Disabled
}

func (c *client) tellProblems(text string) {
	c.send(ephemeral(c.r.notice(c.r.domains.Bot(), c.s.Bare(), text)))
}
