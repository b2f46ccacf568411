// SPDX-License-Identifier: Apache-2.0

package session

import (
	"net/http"
	"time"

	"refdesk/cluster/desk"
)

// importTimeout is how long a request may take to wait for earlier imports, read its file and respond.
const importTimeout = 10 * time.Minute

// ExtendImportDeadline gives a request the time to wait in the importer's queue.
func ExtendImportDeadline(w http.ResponseWriter) {
	_ = http.NewResponseController(w).SetWriteDeadline(time.Now().Add(importTimeout)) // unsupported by test recorders
}

// AcquireStats waits until no other statistics query is running on this node.
func (s *Service) AcquireStats(r *http.Request) (release func(), err error) {
	select {
	case s.statsSem <- struct{}{}:
		return func() { <-s.statsSem }, nil
	case <-r.Context().Done():
		return nil, r.Context().Err()
	}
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
