// SPDX-License-Identifier: Apache-2.0

package certs

import (
	"context"
	"errors"
	"io/fs"
	"path"
	"slices"

	"refdesk/cluster/membership"
)

// A usage is what a node needs the ACME certificate for. Each node publishes its own as the empty
// item usageDir/ID/USAGE, so that all nodes agree on which of them places the orders.
type usage string

const (
	usageNone  usage = "" // ACME is off, or the node has no TLS listener
	usageXMPP  usage = "xmpp"
	usageHTTPS usage = "https"

	usageDir = "refdesk/nodes"
)

// usagesByPriority puts HTTPS first, because only those nodes order the web host names and offer
// the TLS-ALPN-01 challenge.
var usagesByPriority = []usage{usageHTTPS, usageXMPP}

func (u usage) item(node string) string { return path.Join(usageDir, node, string(u)) }

func (r *Renewer) ownUsage() usage {
	switch {
	case r.Certs == nil || r.Certs.acme.client() == nil || len(r.Config.Hosts()) == 0:
		return usageNone
	case r.Config.HTTP.TLSListen == "":
		return usageXMPP
	}
	return usageHTTPS
}

// isOrderer publishes this node's usage and reports whether the node places the cluster's orders.
func (r *Renewer) isOrderer(ctx context.Context) (bool, error) {
	own := r.ownUsage()
	items, err := publishUsage(ctx, r.Storage, r.Store.NodeID, own)
	if err != nil || own == usageNone {
		return false, err
	}

	members, err := r.Store.Members.List(ctx)
	return chooseOrderer(members, items) == r.Store.NodeID, err
}

// publishUsage stores a node's usage if it has changed, and returns the items of all nodes.
func publishUsage(ctx context.Context, storage *Storage, node string, own usage) ([]string, error) {
	items, err := storage.List(ctx, usageDir, true)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}

	var errs []error
	for _, u := range usagesByPriority {
		switch i := slices.Index(items, u.item(node)); {
		case u == own && i < 0:
			errs = append(errs, storage.Store(ctx, u.item(node), nil))
			items = append(items, u.item(node))
		case u != own && i >= 0:
			errs = append(errs, storage.Delete(ctx, u.item(node)))
			items = slices.Delete(items, i, i+1)
		}
	}
	return items, errors.Join(errs...)
}

// chooseOrderer picks a member with the highest usage: the leader if possible, and otherwise the
// first that is up. It returns "" while they are all down, because any other node would replace the
// shared certificate with one that lacks their names.
func chooseOrderer(members []membership.Member, items []string) string {
	for _, u := range usagesByPriority {
		found := false
		chosen := ""
		for _, m := range members {
			if !slices.Contains(items, u.item(m.ID)) {
				continue
			}

			found = true
			if m.Leads || (m.Up && chosen == "") {
				chosen = m.ID
			}
		}

		if found {
			return chosen
		}
	}
	return ""
}
