// SPDX-License-Identifier: Apache-2.0

package node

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
	"refdesk/cluster/lifetime"
)

// certificateRecords stores in the desk's records what an order of a certificate needs, so that each node has it: whoever signs may ask any
// of them. It implements certmagic.Storage.
type certificateRecords struct {
	store desk.Store
	by    desk.Actor
	box   cipher.AEAD

	mu    sync.Mutex
	locks map[string]string // who holds a lock that was taken here, by its name
}

var _ certmagic.Storage = (*certificateRecords)(nil)

// newCertificateRecords returns storage that encrypts its items.
func newCertificateRecords(store desk.Store, by desk.Actor, keys *sealing) *certificateRecords {
	box := keys.box(desk.SecretCertificate)
	return &certificateRecords{store: store, by: by, box: box, locks: map[string]string{}}
}

func (s *certificateRecords) do(ctx context.Context, c desk.Command) error {
	_, err := s.store.Do(ctx, desk.Request{Actor: s.by, Command: c})
	return err
}

// Store implements certmagic.Storage.
func (s *certificateRecords) Store(ctx context.Context, name string, value []byte) error {
	return s.do(ctx, &desk.SetCertificateItem{Name: name, Sealed: s.box.Seal(nil, nil, value, []byte(name))})
}

// Load implements certmagic.Storage.
func (s *certificateRecords) Load(ctx context.Context, name string) ([]byte, error) {
	x, err := s.item(ctx, name)
	if err != nil {
		return nil, err
	}
	return s.open(x)
}

// item reads a sealed item; fs.ErrNotExist if there is none.
func (s *certificateRecords) item(ctx context.Context, name string) (*desk.CertificateItem, error) {
	x, err := desk.Read(ctx, s.store, s.by, func(r desk.Reader) (*desk.CertificateItem, error) { return r.CertificateItem(name) })
	if desk.IsNotFound(err) {
		err = fs.ErrNotExist
	}
	return x, err
}

func (s *certificateRecords) open(x *desk.CertificateItem) ([]byte, error) {
	value, err := s.box.Open(nil, nil, x.Sealed, []byte(x.Name))
	if err != nil {
		return nil, fmt.Errorf("%s was sealed with another desk's key", x.Name)
	}
	return value, nil
}

// Delete implements certmagic.Storage.
func (s *certificateRecords) Delete(ctx context.Context, name string) error {
	return s.do(ctx, &desk.SetCertificateItem{Name: name})
}

// Exists implements certmagic.Storage.
func (s *certificateRecords) Exists(ctx context.Context, name string) bool {
	_, err := s.Stat(ctx, name)
	return err == nil
}

// List implements certmagic.Storage.
func (s *certificateRecords) List(ctx context.Context, dir string, recursive bool) (out []string, err error) {
	items, err := desk.Get(ctx, s.store, s.by, func(r desk.Reader) []*desk.CertificateItem { return r.CertificateItems(dir) })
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
func (s *certificateRecords) Stat(ctx context.Context, name string) (certmagic.KeyInfo, error) {
	info := certmagic.KeyInfo{Key: name}
	x, err := s.item(ctx, name)
	if err == nil {
		info.Modified, info.Size, info.IsTerminal = x.At.Std(), int64(len(x.Sealed)), true
		return info, nil
	}
	if _, errBelow := s.List(ctx, name, true); errors.Is(err, fs.ErrNotExist) {
		err = errBelow
	}
	return info, err
}

// Lock implements certmagic.Storage: it waits until no other node has the lock.
func (s *certificateRecords) Lock(ctx context.Context, name string) error {
	holder := s.by.ID + " " + rand.Text()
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
func (s *certificateRecords) Unlock(ctx context.Context, name string) error {
	s.mu.Lock()
	holder := s.locks[name]
	delete(s.locks, name)
	s.mu.Unlock()
	return s.do(ctx, &desk.UnlockCertificate{Name: name, Holder: holder})
}
