// SPDX-License-Identifier: Apache-2.0

package health

import (
	"context"

	"refdesk/cluster/desk"
)

// orphanedAccounts lists the accounts whose provider or directory was removed. They are not a problem,
// because the desk may have moved to local passwords on purpose.
func (m *Monitor) orphanedAccounts(ctx context.Context) ([]string, error) {
	return desk.Get(ctx, m.Store, m.Store.Actor(), func(r desk.Reader) (accounts []string) {
		for _, p := range r.OrphanedAccounts(m.SSO.Issuers()) {
			accounts = append(accounts, p.Account)
		}
		return accounts
	})
}
