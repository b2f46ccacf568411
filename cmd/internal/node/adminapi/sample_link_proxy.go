// SPDX-License-Identifier: Apache-2.0

package adminapi

import (
	"context"
	"errors"

	"refdesk/cluster/desk"
)

// setSampleLinkProxy stores a made-up proxy, so only the demo accepts it.
func (s *Server) setSampleLinkProxy(ctx context.Context, x desk.SetLinkProxy) (any, error) {
	if !s.isDemo() {
		return nil, errors.New("only a demo without a mail account takes a sample proxy")
	}
	return s.Store.Do(ctx, desk.Request{Actor: desk.Actor{Kind: desk.AdminKind}, Command: &x})
}
