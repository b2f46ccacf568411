// SPDX-License-Identifier: Apache-2.0

package adminops

import (
	"context"

	"refdesk/cluster/desk"
)

// ScanPastChats starts a background search for frequent questions in a library's chats, unless one is
// running. The library "" stands for the departments outside any library.
func (m Manager) ScanPastChats(ctx context.Context, library string) error {
	_, err := m.Submit(ctx, &desk.StartFAQScan{Library: library})
	return err
}
