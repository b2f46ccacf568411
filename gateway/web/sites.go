// SPDX-License-Identifier: Apache-2.0

package web

import (
	"slices"
	"sync"
	"time"
)

// maxRefused is how many refused origins a node remembers: enough to find a site that was
// forgotten, too few to be worth flooding.
const maxRefused = 10

// RefusedSite is an origin whose request was rejected because it is not in Config.Sites.
type RefusedSite struct {
	Origin string
	At     time.Time // the latest attempt
}

// refusedSites records recently rejected origins, to help admins set up the widget.
type refusedSites struct {
	mu    sync.Mutex
	sites []RefusedSite // the latest first
}

// RefuseSite records a rejected origin. It ignores values that are not HTTP(S) origins.
func (s *Server) RefuseSite(origin string) {
	u, ok := ParseURL(origin)
	if !ok || len(origin) > 253 {
		return
	}

	x := &s.refused
	x.mu.Lock()
	defer x.mu.Unlock()

	known := slices.DeleteFunc(x.sites, func(o RefusedSite) bool { return o.Origin == originOf(u) })
	x.sites = append([]RefusedSite{{originOf(u), time.Now()}}, known[:min(len(known), maxRefused-1)]...)
}

// RefusedSites returns the origins that this node has refused since its start, the latest first, at
// most ten.
func (s *Server) RefusedSites() []RefusedSite {
	s.refused.mu.Lock()
	defer s.refused.mu.Unlock()
	return slices.Clone(s.refused.sites)
}
