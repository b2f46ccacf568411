// SPDX-License-Identifier: Apache-2.0

package health

import "strings"

// TrialWarning names the services through which a trial copy can still affect the real desk. It
// returns "" if there are none, or if the desk is not a trial copy.
func (m *Monitor) TrialWarning() string {
	if !m.Config.Desk.Trial {
		return ""
	}

	// A reload does not turn these on or off.
	cfg := m.CurrentConfig()
	cfg.Mail.Accounts = m.Config.Mail.Accounts
	cfg.Mail.Listen = m.Config.Mail.Listen
	cfg.XMPP.Component = m.Config.XMPP.Component

	live := cfg.LiveServices()
	if len(live) == 0 {
		return ""
	}
	return "It can still affect the real desk and its patrons. Still on: " + strings.Join(live, "; ") + "."
}

// trialSummary returns the status line of a trial copy.
func (m *Monitor) trialSummary() string {
	if warning := m.TrialWarning(); warning != "" {
		return "This is a trial copy (desk.trial). " + warning
	}
	return "This is a trial copy, restored from a backup (desk.trial)."
}
