// SPDX-License-Identifier: Apache-2.0

package adminapi

import (
	"context"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/node/replica"
)

// listLibraries reads all libraries.
func (s *Server) listLibraries(ctx context.Context, _ struct{}) ([]*desk.Library, error) {
	return desk.Get(ctx, s.Store, replica.Admin(), desk.Reader.Libraries)
}

// RemovalArgs are the arguments of "library plan" and "library remove".
type RemovalArgs struct {
	ID string
	To string // library that inherits the removed one's data, if any
}

func (s *Server) planRemoval(ctx context.Context, a RemovalArgs) ([]string, error) {
	return s.manager().PlanRemoval(ctx, a.ID, a.To)
}

func (s *Server) removeLibrary(ctx context.Context, a RemovalArgs) (any, error) {
	return nil, s.manager().RemoveLibrary(ctx, a.ID, a.To)
}

func (s *Server) listUnowned(ctx context.Context, _ struct{}) (string, error) {
	return s.manager().DescribeUnowned(ctx)
}
