// SPDX-License-Identifier: Apache-2.0

package clusterca

import (
	"errors"
	"fmt"
	"log/slog"
	"os"
	"time"

	"refdesk/cluster/peer"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/datadir"
	"refdesk/cmd/internal/node/keyring"
)

// Identity returns the node's certificate for peer connections. It uses the configured one if that
// is valid, and otherwise issues one from the stored CA. A restored desk can therefore add nodes
// regardless of its configuration.
//
// During a key rotation, the identity trusts both the old and the new CA.
func Identity(cfg config.Config, keys keyring.Ring, log *slog.Logger) (*peer.Identity, error) {
	i, err := ownIdentity(cfg, keys, log)
	if err != nil || keys.Next == nil {
		return i, err
	}

	other := keys.Next.Cert
	if keys.UsesNext() {
		other, err = previousCA(cfg)
		if err != nil {
			return nil, err
		}
	}

	if len(other) > 0 {
		err = i.TrustCAs(other)
	}
	return i, err
}

func ownIdentity(cfg config.Config, keys keyring.Ring, log *slog.Logger) (*peer.Identity, error) {
	joined, err := datadir.ReadJoined(cfg.Desk.Dir)
	if err != nil {
		return nil, err
	}

	a, ca, err := storedCA(cfg, keys)
	deskCA := ca != nil || joined != nil // a node that has just joined has no database yet
	configured, errConfigured := configuredIdentity(cfg.Cluster, deskCA)
	switch {
	// The database may predate the desk key, which was delivered with the certificate.
	case err != nil && errConfigured == nil && configured != nil:
		return configured, nil
	case err != nil:
		return nil, err
	case a == nil && errConfigured == nil && configured == nil:
		return nil, errors.New("the node has no peer certificate, and there is no cluster CA to sign one; set cluster.ca, cert and key, or remove cluster.listen")
	case a == nil:
		return configured, errConfigured
	}

	switch {
	case errConfigured != nil:
		log.Warn("the peer certificate is unusable; issuing a new one",
			"file", cfg.Cluster.Cert, "err", errConfigured)
	case configured == nil:
	case !configured.Trusts(a.Fingerprint()): // expected after rekey and recover
		log.Info("the peer certificate was not signed by the cluster CA; issuing a new one",
			"file", cfg.Cluster.Cert)
	default:
		return configured, nil
	}

	pair, err := a.Node(cfg.Cluster.ID, time.Now())
	if err != nil {
		return nil, err
	}
	return peer.NewDeskIdentity(cfg.Cluster.ID, ca, pair)
}

// configuredIdentity reads the configured peer certificate, or returns nil if there is none. deskCA
// means that the desk has its own CA instead of an operator's.
func configuredIdentity(c config.Cluster, deskCA bool) (*peer.Identity, error) {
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

	pair := peer.KeyPair{Cert: files[1], Key: files[2]}
	if deskCA {
		return peer.NewDeskIdentity(c.ID, files[0], pair)
	}
	return peer.NewIdentity(c.ID, files[0], pair)
}

// storedCA returns the CA for the current desk key and its PEM certificate, before the node starts.
// It returns nil if there is no database or no CA in it.
func storedCA(cfg config.Config, keys keyring.Ring) (a *peer.CA, ca []byte, err error) {
	if keys.UsesNext() && len(keys.Next.Cert) > 0 {
		a, err = unseal(keys.Current, keys.Next.Cert, keys.Next.CA)
		return a, keys.Next.Cert, err
	}

	ca, sealed, err := datadir.ReadCA(cfg)
	if err != nil || ca == nil {
		return nil, nil, nil // cluster.Open reports an unreadable database
	}

	a, err = unseal(keys.Current, ca, sealed)
	return a, ca, err
}

// previousCA returns the PEM certificate of the CA that nodes use until they switch to the new key.
func previousCA(cfg config.Config) ([]byte, error) {
	ca, _, err := datadir.ReadCA(cfg)
	if ca == nil && err == nil && cfg.Cluster.CA != "" {
		ca, err = os.ReadFile(cfg.Cluster.CA)
	}
	return ca, err
}

// CheckIdentity validates the node's peer certificate. If the data directory does not exist yet, it
// checks only the configured files.
func CheckIdentity(cfg config.Config) error {
	if cfg.Cluster.Listen == "" {
		return nil
	}

	keys, err := keyring.Load(cfg)
	if err != nil {
		if _, errStat := os.Stat(cfg.Desk.Dir); errStat == nil {
			return err
		}
		_, err = configuredIdentity(cfg.Cluster, false)
		return err
	}

	_, err = Identity(cfg, keys, slog.New(slog.DiscardHandler))
	return err
}
