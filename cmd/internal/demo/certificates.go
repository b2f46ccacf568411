// SPDX-License-Identifier: Apache-2.0

package demo

import (
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"slices"
	"time"

	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/clusterca"
	"refdesk/cmd/internal/node/keyring"

	"github.com/google/renameio/v2"
)

// signer loads the demo's CA, creating it if needed.
func (p *plan) signer() (*clusterca.CA, error) {
	cert, err := os.ReadFile(p.path("ca.pem"))
	if errors.Is(err, fs.ErrNotExist) {
		return p.newCA()
	}

	key, keyErr := os.ReadFile(p.path("ca.key"))
	if err := errors.Join(err, keyErr); err != nil {
		return nil, fmt.Errorf("read the demo's certificate authority: %w; start with another --dir", err)
	}

	a, err := clusterca.LoadCA(clusterca.KeyPair{Cert: cert, Key: key})
	if err != nil {
		return nil, fmt.Errorf("read the demo's certificate authority in %s: %w; start with another --dir", p.dir, err)
	}
	return a, nil
}

// newCA creates a CA that is valid only for the demo's hosts, since users add it to their system.
func (p *plan) newCA() (*clusterca.CA, error) {
	c, err := p.effectiveConfig(0)
	if err != nil {
		return nil, err
	}

	hosts := slices.Concat(p.hosts(), clusterca.ServerHosts(c, ""))
	slices.Sort(hosts)
	a, err := clusterca.NewConstrainedCA(deskName+" demo", slices.Compact(hosts), time.Now())
	if err != nil {
		return nil, err
	}

	pair, err := a.KeyPair()
	if err != nil {
		return nil, err
	}
	return a, savePair(p.path("ca.pem"), p.path("ca.key"), pair)
}

// savePair writes a certificate and its key. The key goes first, since an existing certificate
// marks the pair as complete.
func savePair(cert, key string, pair clusterca.KeyPair) error {
	if err := save(key, pair.Key, 0o600); err != nil {
		return err
	}
	return save(cert, pair.Cert, 0o644)
}

func save(file string, data []byte, mode fs.FileMode) error {
	if err := renameio.WriteFile(file, data, mode); err != nil {
		return fmt.Errorf("write %s: %w; choose another directory with --dir", file, err)
	}
	return nil
}

// write creates node i's key, certificates and configuration. It keeps existing files, except for
// the configuration, which reflects the current flags.
func (p *plan) write(i int, a *clusterca.CA) error {
	m := p.members[i]
	if err := os.MkdirAll(m.data(), 0o700); err != nil {
		return fmt.Errorf("create directory: %w; choose another with --dir", err)
	}
	if err := p.writeDeskKey(m); err != nil {
		return err
	}

	for _, c := range []struct {
		name string
		make func() (clusterca.KeyPair, error)
	}{
		{"server", func() (clusterca.KeyPair, error) { return a.Server(p.hosts(), time.Now()) }},
		{"node", func() (clusterca.KeyPair, error) { return a.Node(m.id, time.Now()) }},
	} {
		cert := filepath.Join(m.dir, c.name+".pem")
		if _, err := os.Stat(cert); err == nil {
			continue
		}

		pair, err := c.make()
		if err != nil {
			return err
		}
		if err := savePair(cert, filepath.Join(m.dir, c.name+".key"), pair); err != nil {
			return err
		}
	}

	return p.writeConfig(i)
}

// hosts returns the host names and addresses of the demo's services.
func (p *plan) hosts() []string {
	d := p.options.Domain
	out := []string{d, "chat." + d, "rooms." + d, "localhost", "staff.localhost", "files.localhost", "127.0.0.1", "::1"}
	for _, a := range []string{p.options.HTTPS, p.options.XMPP, p.options.XMPPS} {
		if host, _, err := net.SplitHostPort(a); err == nil && host != "" {
			out = append(out, host)
		}
	}

	slices.Sort(out)
	return slices.Compact(out)
}

// writeDeskKey writes the key that all nodes of the desk share into a node's directory.
func (p *plan) writeDeskKey(m member) error {
	file := filepath.Join(m.data(), keyring.File)
	if _, err := os.Stat(file); err == nil {
		return nil
	}

	shared := p.path(keyring.File)
	key, err := os.ReadFile(shared)
	if errors.Is(err, fs.ErrNotExist) {
		key = make([]byte, 32)
		rand.Read(key) // never fails
		err = save(shared, key, 0o600)
	}

	if err != nil {
		return fmt.Errorf("generate the desk's key: %w", err)
	}
	return save(file, key, 0o600)
}

// effectiveConfig returns a node's configuration with the overrides of --set.
func (p *plan) effectiveConfig(i int) (config.Config, error) {
	c := p.config(i)
	return config.Parse("", c.Encode(), p.options.Set...)
}

// writeConfig writes a node's configuration with the overrides of --set; a wrong one is reported
// before anything starts.
func (p *plan) writeConfig(i int) error {
	c, err := p.effectiveConfig(i)
	if err != nil {
		return err
	}
	return save(p.members[i].file, c.Encode(), 0o600)
}
