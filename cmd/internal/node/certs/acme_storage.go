// SPDX-License-Identifier: Apache-2.0

package certs

import (
	"context"
	"crypto/cipher"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"strings"
	"sync"
	"time"

	"github.com/caddyserver/certmagic"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/cmd/internal/node/keyring"
)

// Storage implements certmagic.Storage on the replicated store, because the CA's challenge may
// reach any node.
type Storage struct {
	store desk.Store
	actor desk.Actor
	box   cipher.AEAD

	mu    sync.Mutex
	locks map[string]string // holder ID by name, for locks that this node holds
}

var _ certmagic.Storage = (*Storage)(nil)

// NewStorage returns a Storage that encrypts its items.
func NewStorage(store desk.Store, actor desk.Actor, keys *keyring.Sealer) *Storage {
	box := keys.Box(desk.SecretCertificate)
	return &Storage{store: store, actor: actor, box: box, locks: map[string]string{}}
}

func (s *Storage) do(ctx context.Context, c desk.Command) error {
	_, err := s.store.Do(ctx, desk.Request{Actor: s.actor, Command: c})
	return err
}

// Store implements certmagic.Storage.
func (s *Storage) Store(ctx context.Context, name string, value []byte) error {
	return s.do(ctx, &desk.SetCertificateItem{Name: name, Sealed: s.box.Seal(nil, nil, value, []byte(name))})
}

// Load implements certmagic.Storage.
func (s *Storage) Load(ctx context.Context, name string) ([]byte, error) {
	x, err := s.item(ctx, name)
	if err != nil {
		return nil, err
	}
	return s.open(x)
}

// item returns an encrypted item, or fs.ErrNotExist.
func (s *Storage) item(ctx context.Context, name string) (*desk.CertificateItem, error) {
	x, err := desk.Read(ctx, s.store, s.actor, func(r desk.Reader) (*desk.CertificateItem, error) {
		return r.CertificateItem(name)
	})
	if desk.IsNotFound(err) {
		err = fs.ErrNotExist
	}
	return x, err
}

func (s *Storage) open(x *desk.CertificateItem) ([]byte, error) {
	value, err := s.box.Open(nil, nil, x.Sealed, []byte(x.Name))
	if err != nil {
		return nil, fmt.Errorf("%s was encrypted with another desk's key", x.Name)
	}
	return value, nil
}

// Delete implements certmagic.Storage.
func (s *Storage) Delete(ctx context.Context, name string) error {
	return s.do(ctx, &desk.SetCertificateItem{Name: name})
}

// Exists implements certmagic.Storage.
func (s *Storage) Exists(ctx context.Context, name string) bool {
	_, err := s.Stat(ctx, name)
	return err == nil
}

// List implements certmagic.Storage.
func (s *Storage) List(ctx context.Context, dir string, recursive bool) (out []string, err error) {
	items, err := desk.Get(ctx, s.store, s.actor, func(r desk.Reader) []*desk.CertificateItem {
		return r.CertificateItems(dir)
	})
	for _, x := range items {
		name := x.Name
		if !recursive {
			first, _, _ := strings.Cut(strings.TrimPrefix(name[len(dir):], "/"), "/")
			name = path.Join(dir, first)
		}
		if len(out) == 0 || out[len(out)-1] != name {
			out = append(out, name)
		}
	}

	if err == nil && len(out) == 0 {
		err = fs.ErrNotExist
	}
	return out, err
}

// Stat implements certmagic.Storage.
func (s *Storage) Stat(ctx context.Context, name string) (certmagic.KeyInfo, error) {
	info := certmagic.KeyInfo{Key: name}
	x, err := s.item(ctx, name)
	if err == nil {
		info.Modified = x.At.Std()
		info.Size = int64(len(x.Sealed))
		info.IsTerminal = true
		return info, nil
	}
	if _, errBelow := s.List(ctx, name, true); errors.Is(err, fs.ErrNotExist) {
		err = errBelow
	}

	return info, err
}

// Lock implements certmagic.Storage: it waits until no other node has the lock.
func (s *Storage) Lock(ctx context.Context, name string) error {
	holder := s.actor.ID + " " + rand.Text()
	for {
		err := s.do(ctx, &desk.LockCertificate{Name: name, Holder: holder})
		if err == nil {
			s.mu.Lock()
			s.locks[name] = holder
			s.mu.Unlock()
		}

		if !errors.Is(err, &desk.Error{Code: desk.Conflict}) {
			return err
		}
		if !lifetime.Sleep(ctx, time.Second) {
			return ctx.Err()
		}
	}
}

// Unlock implements certmagic.Storage.
func (s *Storage) Unlock(ctx context.Context, name string) error {
	s.mu.Lock()
	holder := s.locks[name]
	delete(s.locks, name)
	s.mu.Unlock()
	return s.do(ctx, &desk.UnlockCertificate{Name: name, Holder: holder})
}
