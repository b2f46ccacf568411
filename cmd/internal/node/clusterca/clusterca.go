// SPDX-License-Identifier: Apache-2.0

// Package clusterca manages the desk's own certificate authority (CA), which issues the
// certificates for mutual TLS between nodes.
package clusterca

import (
	"context"
	"errors"
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/egress"
	"refdesk/cluster/peer"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/keyring"
	"refdesk/cmd/internal/node/replica"
)

// Keeper reads and writes the CA in the store of a running node.
type Keeper struct {
	Store   *replica.Store
	DeskKey []byte // encrypts the CA's private key
}

// Set validates and stores the CA. It implements the "authority set" command.
func (k *Keeper) Set(ctx context.Context, a KeyPair) (any, error) {
	if _, err := peer.LoadCA(a); err != nil {
		return nil, err
	}
	return nil, k.Store.DoAsAdmin(ctx, sealCommand(k.DeskKey, a))
}

const caPurpose = "refdesk node authority"

// sealCommand returns the command that stores the CA with its private key encrypted.
func sealCommand(key []byte, a KeyPair) *desk.SetCA {
	return &desk.SetCA{Cert: a.Cert, Key: keyring.NewCipher(key, caPurpose).Seal(nil, nil, a.Key, a.Cert)}
}

// Generate creates a CA and the command that stores it.
func Generate(name string, key []byte) (*CA, *desk.SetCA, error) {
	a, err := NewCA(name, time.Now())
	if err != nil {
		return nil, nil, err
	}
	pair, err := a.KeyPair()
	return a, sealCommand(key, pair), err
}

// CodeMissing is the error code for a desk without a CA.
const CodeMissing = "no-authority"

// ReadSealed returns the CA's PEM certificate and its encrypted private key.
func (k *Keeper) ReadSealed(ctx context.Context) (cert, sealed []byte, err error) {
	err = k.Store.View(ctx, k.Store.Actor(), func(r desk.Reader) (err error) {
		cert, sealed, err = r.CA()
		return err
	})
	if desk.IsNotFound(err) {
		err = &ctl.Error{
			Code: CodeMissing,
			Text: "this desk has no cluster CA to sign node certificates (refdesk init creates one); its nodes are listed in its configuration",
		}
	}
	return cert, sealed, err
}

// Load returns the decrypted CA and its PEM certificate.
func (k *Keeper) Load(ctx context.Context) (*peer.CA, []byte, error) {
	cert, sealed, err := k.ReadSealed(ctx)
	if err != nil {
		return nil, nil, err
	}
	a, err := unseal(k.DeskKey, cert, sealed)
	return a, cert, err
}

// unseal decrypts a stored CA with the desk key.
func unseal(key, cert, sealed []byte) (*peer.CA, error) {
	box := keyring.NewCipher(key, caPurpose)
	if len(sealed) < box.Overhead() {
		return nil, errors.New("the cluster CA key is damaged")
	}

	plaintext, err := box.Open(nil, nil, sealed, cert)
	if err != nil {
		return nil, errors.New("the cluster CA key can't be decrypted: desk.key belongs to another desk")
	}
	return peer.LoadCA(peer.KeyPair{Cert: cert, Key: plaintext})
}

// CA is a desk's own CA. Pair is a certificate and its private key, both PEM-encoded.
type (
	CA      = peer.CA
	KeyPair = peer.KeyPair
)

// These functions are re-exported for setup and the demo, which may not import
// package peer.
var (
	NewCA            = peer.NewCA
	NewConstrainedCA = peer.NewConstrainedCA
	LoadCA           = peer.LoadCA
)

// ServerHosts returns the host names for a server certificate from the cluster CA: those in the
// configuration and the host of nodeURL.
func ServerHosts(cfg config.Config, nodeURL string) []string {
	d := cfg.Desk.Domain
	out := []string{d, cfg.ChatDomain(), "rooms." + d, cfg.HTTP.StaffHost, cfg.HTTP.FilesHost}
	for _, s := range []string{cfg.HTTP.PublicURL, nodeURL} {
		if host := egress.HostOf(s); host != "" {
			out = append(out, host)
		}
	}

	slices.Sort(out)
	return slices.Compact(out)
}
