// SPDX-License-Identifier: Apache-2.0

package web

import (
	"slices"
	"sync"
	"time"
)

// maxRefused is how many refused origins a node remembers: enough to find a site that was forgotten, too few to be worth
// flooding.
const maxRefused = 10

// RefusedSite is an origin whose page has tried to use the desk without being one of its sites.
type RefusedSite struct {
	Origin string
	At     time.Time // the latest attempt
}

// refusedSites remembers the latest refused origins, for whoever sets up the widget.
type refusedSites struct {
	mu    sync.Mutex
	sites []RefusedSite // the latest first
}

// RefuseSite notes that a page of an unlisted origin has tried to use the desk. Anything but a web origin is ignored.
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

// RefusedSites returns the origins that this node has refused since its start, the latest first, at most ten.
func (s *Server) RefusedSites() []RefusedSite {
	s.refused.mu.Lock()
	defer s.refused.mu.Unlock()
	return slices.Clone(s.refused.sites)
}
