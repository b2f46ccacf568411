// SPDX-License-Identifier: Apache-2.0

package node

import (
	"encoding/pem"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/peer"
	"refdesk/cluster/store"
	"refdesk/cmd/internal/config"
)

// identity returns the certificate that identifies the node to the others: the one that its configuration names, or one that it signs for
// itself. It can do that when the desk's authority is in its records, since it has the desk's key. So a restored desk grows whatever its
// configuration says, and a certificate that has run out keeps no node away.
//
// While the desk changes to a new key, nodes with certificates of its old authority and of the new one know each other.
func identity(cfg config.Config, keys keyring, log *slog.Logger) (*peer.Identity, error) {
	i, err := ownIdentity(cfg, keys, log)
	if err != nil || keys.next == nil {
		return i, err
	}
	other := keys.next.Cert
	if keys.changed() {
		if other, err = oldAuthority(cfg); err != nil {
			return nil, err
		}
	}
	if len(other) > 0 {
		err = i.TrustAuthorities(other)
	}
	return i, err
}

func ownIdentity(cfg config.Config, keys keyring, log *slog.Logger) (*peer.Identity, error) {
	named, errNamed := readIdentity(cfg.Cluster)
	a, ca, err := recordedAuthority(cfg, keys)
	switch {
	case err != nil && errNamed == nil && named != nil: // the records may be from before the desk's key, which came with the certificate
		return named, nil
	case err != nil:
		return nil, err
	case a == nil && errNamed == nil && named == nil:
		return nil, errors.New("the node has no certificate for the port to other nodes, and its desk has no authority to sign one; write cluster.ca, cert and key into the configuration, or take cluster.listen out")
	case a == nil || errNamed == nil && named != nil && named.Trusts(a.Fingerprint()):
		return named, errNamed
	}
	switch {
	case errNamed != nil:
		log.Warn("the certificate between nodes can't be used; the node signs its own", "file", cfg.Cluster.Cert, "err", errNamed)
	case named != nil: // as after rekey and recover
		log.Info("the desk has another authority than the certificate between nodes; the node signs its own", "file", cfg.Cluster.Cert)
	}
	pair, err := a.Node(cfg.Cluster.ID, time.Now())
	if err != nil {
		return nil, err
	}
	return peer.NewIdentity(cfg.Cluster.ID, ca, pair)
}

// readIdentity reads the certificate that the configuration names, or returns nil if it names none.
func readIdentity(c config.Cluster) (*peer.Identity, error) {
	if c.Cert == "" {
		return nil, nil
	}
	var files [3][]byte
	for i, name := range []string{c.CA, c.Cert, c.Key} {
		data, err := os.ReadFile(name)
		if err != nil {
			return nil, fmt.Errorf("read the node's certificate (cluster.ca, cluster.cert, cluster.key): %w", err)
		}
		files[i] = data
	}
	return peer.NewIdentity(c.ID, files[0], peer.Pair{Cert: files[1], Key: files[2]})
}

// recordedAuthority returns the authority that belongs to the node's key, and its certificate as PEM, before the node runs. It is nil
// where there are no records yet, or no authority in them.
func recordedAuthority(cfg config.Config, keys keyring) (a *peer.Authority, ca []byte, err error) {
	if keys.changed() && len(keys.next.Cert) > 0 {
		a, err = openAuthority(keys.key, keys.next.Cert, keys.next.Authority)
		return a, keys.next.Cert, err
	}
	ca, sealed, err := peekAuthority(cfg)
	if err != nil || ca == nil {
		return nil, nil, nil // whoever opens the records next says what is wrong with them
	}
	a, err = openAuthority(keys.key, ca, sealed)
	return a, ca, err
}

// oldAuthority returns the certificate, PEM, of the authority that nodes use until they have changed to the new key.
func oldAuthority(cfg config.Config) ([]byte, error) {
	ca, _, err := peekAuthority(cfg)
	if ca == nil && err == nil && cfg.Cluster.CA != "" {
		ca, err = os.ReadFile(cfg.Cluster.CA)
	}
	return ca, err
}

// peek reads the records of a node that doesn't run.
func peek(cfg config.Config, f func(desk.Reader) error) error {
	return store.Peek(filepath.Join(cfg.Desk.Dir, store.File), func(src desk.Source) error {
		return desk.View(src, desk.NodeActor(cfg.Cluster.ID), f)
	})
}

// peekAuthority reads the authority from them, or returns nil if there is none.
func peekAuthority(cfg config.Config) (ca, sealed []byte, err error) {
	err = peek(cfg, func(r desk.Reader) (err error) {
		ca, sealed, err = r.Authority()
		return err
	})
	if errors.Is(err, fs.ErrNotExist) || desk.IsNotFound(err) {
		return nil, nil, nil
	}
	return ca, sealed, err
}

// fingerprint returns the fingerprint of a certificate in PEM.
func fingerprint(cert []byte) (string, error) {
	block, _ := pem.Decode(cert)
	if block == nil {
		return "", errors.New("the desk's authority can't be read")
	}
	return peer.Fingerprint(block.Bytes), nil
}
