// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"errors"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/peer"
	"refdesk/cmd/internal/ctl"
)

// setAuthority stores the authority that signs the certificates of the desk's nodes.
func (n *Node) setAuthority(ctx context.Context, a Pair) (any, error) {
	if _, err := peer.LoadAuthority(a); err != nil {
		return nil, err
	}
	return nil, n.doAsAdmin(ctx, sealAuthority(n.keys.key, a))
}

const authorityPurpose = "refdesk node authority"

// sealAuthority returns the command that stores the authority.
func sealAuthority(key []byte, a Pair) *desk.SetAuthority {
	return &desk.SetAuthority{Cert: a.Cert, Key: sealer(key, authorityPurpose).Seal(nil, nil, a.Key, a.Cert)}
}

// newSealedAuthority creates an authority, and the command that stores it.
func newSealedAuthority(name string, key []byte) (*Authority, *desk.SetAuthority, error) {
	a, err := NewAuthority(name, time.Now())
	if err != nil {
		return nil, nil, err
	}
	pair, err := a.Pair()
	return a, sealAuthority(key, pair), err
}

// noAuthority is the code of the refusal by a desk that has none.
const noAuthority = "no-authority"

// readAuthority reads the authority's certificate, PEM, and its sealed key.
func (n *Node) readAuthority(ctx context.Context) (cert, sealed []byte, err error) {
	err = n.store.View(ctx, n.actor(), func(r desk.Reader) (err error) {
		cert, sealed, err = r.Authority()
		return err
	})
	if desk.IsNotFound(err) {
		err = &ctl.Error{Code: noAuthority, Text: "this desk has no authority of its own that could sign a node's certificate (refdesk init makes one); its nodes are listed in its configuration"}
	}
	return cert, sealed, err
}

// authority opens the desk's authority.
func (n *Node) authority(ctx context.Context) (*peer.Authority, []byte, error) {
	cert, sealed, err := n.readAuthority(ctx)
	if err != nil {
		return nil, nil, err
	}
	a, err := openAuthority(n.keys.key, cert, sealed)
	return a, cert, err
}

// openAuthority opens the authority in the records.
func openAuthority(key, cert, sealed []byte) (*peer.Authority, error) {
	box := sealer(key, authorityPurpose)
	if len(sealed) < box.Overhead() {
		return nil, errors.New("the key of the desk's authority is damaged")
	}
	open, err := box.Open(nil, nil, sealed, cert)
	if err != nil {
		return nil, errors.New("the key of the desk's authority can't be opened: desk.key is not this desk's")
	}
	return peer.LoadAuthority(peer.Pair{Cert: cert, Key: open})
}
