// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"errors"
	"strings"
	"time"

	"refdesk/cluster/desk"
)

// PatronsArgs are the arguments of "patrons list", "patrons remove" and "patrons clear".
type PatronsArgs struct {
	Name    string // list: whom to look up, "" = nobody; remove: an e-mail address, a library id or a full name
	Library string // clear: whose directory; "" = all
}

// PatronsResult describes all patron directories together, and the last import. Count is 0 if there is none.
type PatronsResult struct {
	Count, Size uint64
	At          desk.Time
	By          string
	Found       []desk.Patron // by name
	Total       int           // how many fit
}

// shareTime limits how long a majority of the nodes may take to store a directory.
const shareTime = 10 * time.Minute

func (n *Node) clearPatrons(ctx context.Context, a PatronsArgs) (any, error) {
	if a.Library != "" {
		return nil, n.directory.Clear(ctx, adminActor(), strings.ToLower(a.Library))
	}
	lists, err := n.directory.Lists(ctx, adminActor())
	if desk.IsNotFound(err) {
		return nil, nil
	}
	for _, list := range lists {
		err = errors.Join(err, n.directory.Clear(ctx, adminActor(), list.Library))
	}
	return nil, err
}

// removePatron removes a person until the next import.
func (n *Node) removePatron(ctx context.Context, a PatronsArgs, report progress) (int, error) {
	ctx, cancel := context.WithTimeout(ctx, shareTime)
	defer cancel()
	report("the nodes share what is left", 0, 0)
	gone, err := n.directory.Remove(ctx, adminActor(), a.Name)
	if errors.Is(err, &desk.Error{Code: desk.Conflict, Field: "directory"}) {
		err = errors.New("an import got in first; try again")
	}
	return gone, err
}

func (n *Node) listPatrons(ctx context.Context, a PatronsArgs) (PatronsResult, error) {
	lists, err := n.directory.Lists(ctx, adminActor())
	if errors.Is(err, &desk.Error{Code: desk.NotFound, Field: "directory"}) {
		return PatronsResult{}, nil
	}
	if err != nil {
		return PatronsResult{}, err
	}
	var r PatronsResult
	for _, list := range lists {
		if r.Count, r.Size = r.Count+list.Count, r.Size+list.Size; list.At > r.At {
			r.At, r.By = list.At, list.By
		}
	}
	if a.Name != "" {
		if r.Found, r.Total, err = n.directory.LookUp(ctx, adminActor(), a.Name); err == nil && r.Total > 0 {
			err = n.doAsAdmin(ctx, &desk.NoteAccess{What: desk.AuditRead, Of: desk.AuditDirectory})
		}
	}
	return r, err
}
