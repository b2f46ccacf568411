// SPDX-License-Identifier: Apache-2.0

package session

import (
	"net/http"

	"refdesk/cluster/desk"
)

// AcquireSemaphore blocks until it holds the semaphore or the request is cancelled.
func AcquireSemaphore(r *http.Request, sem chan struct{}) (release func(), err error) {
	select {
	case sem <- struct{}{}:
		return func() { <-sem }, nil
	case <-r.Context().Done():
		return nil, r.Context().Err()
	}
}

// AcquireStats waits until no other statistics query is running on this node.
func (s *Service) AcquireStats(r *http.Request) (release func(), err error) {
	return AcquireSemaphore(r, s.statsSem)
}

// ViewStats is like View, but runs one query at a time, because a long period can keep a core busy
// for seconds.
func (s *Service) ViewStats(r *http.Request, actor desk.Actor, read func(desk.Reader) error) error {
	release, err := s.AcquireStats(r)
	if err != nil {
		return err
	}
	defer release()
	return s.View(r.Context(), actor, read)
}
