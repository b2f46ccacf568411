// SPDX-License-Identifier: Apache-2.0

package adminapi

import (
	"context"
	"errors"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/node/jobs"
	"refdesk/cmd/internal/node/replica"
)

// PatronsArgs are the arguments of "patrons list", "patrons remove" and "patrons clear".
type PatronsArgs struct {
	Name    string // list: optional search text; remove: email address, library ID or full name
	Library string // clear: library whose directory to clear; empty for all
}

// PatronsResult describes all patron directories together, and the last import. Count is 0 if there
// is none.
type PatronsResult struct {
	Count, Size uint64
	At          desk.Time
	By          string
	Found       []desk.Patron // matches for Name
	Total       int           // total number of matches
}

// replicateTimeout limits how long a quorum may take to store a patron directory.
const replicateTimeout = 10 * time.Minute

func (s *Server) clearPatrons(ctx context.Context, a PatronsArgs) (any, error) {
	if a.Library != "" {
		return nil, s.Directory.Clear(ctx, replica.Admin(), strings.ToLower(a.Library))
	}

	lists, err := s.Directory.Lists(ctx, replica.Admin())
	if desk.IsNotFound(err) {
		return nil, nil
	}

	for _, list := range lists {
		err = errors.Join(err, s.Directory.Clear(ctx, replica.Admin(), list.Library))
	}
	return nil, err
}

// removePatron removes a person until the next import.
func (s *Server) removePatron(ctx context.Context, a PatronsArgs, report jobs.Reporter) (int, error) {
	ctx, cancel := context.WithTimeout(ctx, replicateTimeout)
	defer cancel()
	report("replicate the updated directory", 0, 0)
	removed, err := s.Directory.Remove(ctx, replica.Admin(), a.Name)
	if errors.Is(err, &desk.Error{Code: desk.Conflict, Field: desk.FieldDirectory}) {
		err = errors.New("an import changed the directory in the meantime; try again")
	}
	return removed, err
}

func (s *Server) listPatrons(ctx context.Context, a PatronsArgs) (PatronsResult, error) {
	lists, err := s.Directory.Lists(ctx, replica.Admin())
	if errors.Is(err, &desk.Error{Code: desk.NotFound, Field: desk.FieldDirectory}) {
		return PatronsResult{}, nil
	}
	if err != nil {
		return PatronsResult{}, err
	}

	var r PatronsResult
	for _, list := range lists {
		r.Count += list.Count
		r.Size += list.Size
		if list.At > r.At {
			r.At = list.At
			r.By = list.By
		}
	}

	if a.Name != "" {
		r.Found, r.Total, err = s.Directory.LookUp(ctx, replica.Admin(), a.Name)
		if err == nil && r.Total > 0 {
			err = s.Store.DoAsAdmin(ctx, &desk.RecordAccess{What: desk.AuditRead, Of: desk.AuditDirectory})
		}
	}
	return r, err
}
