// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"strings"
	"time"
)

// CertificateItem is an entry in the nodes' shared ACME storage: the CA account, a challenge
// response, or the certificate and its key.
type CertificateItem struct {
	Name   string // a path, such as "acme/ca.example/users/…"
	Sealed []byte // encrypted with a key derived from the desk key
	At     Time
}

func (x *CertificateItem) table() Table { return "certificate" }
func (x *CertificateItem) key() key     { return key("").word(x.Name) }

// certificateLock prevents two nodes from ordering a certificate at the same time.
type certificateLock struct {
	Name   string
	Holder string
	Until  Time // expiry, in case the holder dies
}

func (x *certificateLock) table() Table { return "certificatelock" }
func (x *certificateLock) key() key     { return key("").word(x.Name) }

// Limits on the ACME storage.
const (
	maxCertificateItems    = 500
	maxCertificateItemSize = 32 << 10
	maxCertificateName     = 500
	// CertificateLockTTL is the TTL of a certificate lock.
	CertificateLockTTL = 10 * time.Minute
)

// SetCertificateItem stores an item. If Sealed is empty, it deletes the item and all items with the
// prefix Name + "/".
type SetCertificateItem struct {
	Name   string
	Sealed []byte
}

func (x *SetCertificateItem) apply(s *state) (Result, error) {
	if !isPlainText(x.Name, maxCertificateName) {
		return Result{}, refuseField(Invalid, FieldName)
	}
	if len(x.Sealed) > maxCertificateItemSize {
		return Result{}, refuseField(Invalid, "item")
	}

	item := &CertificateItem{Name: x.Name, Sealed: x.Sealed, At: s.now}
	all := find[CertificateItem](s, Range{})
	if len(x.Sealed) == 0 {
		for _, other := range all {
			if other.Name == x.Name || strings.HasPrefix(other.Name, x.Name+"/") {
				remove(s, other)
			}
		}
		return Result{}, nil
	}

	if len(all) >= maxCertificateItems && get[CertificateItem](s, item.key()) == nil {
		return Result{}, refuseField(Busy, "item")
	}

	put(s, item)
	return Result{}, nil
}

// LockCertificate acquires a lock for Holder. It is a Conflict while another holder has it.
type LockCertificate struct {
	Name   string
	Holder string
}

func (x *LockCertificate) apply(s *state) (Result, error) {
	if !isPlainText(x.Name, maxCertificateName) || !isPlainText(x.Holder, 100) {
		return Result{}, refuseField(Invalid, FieldName)
	}

	for _, old := range find[certificateLock](s, Range{}) {
		switch {
		case old.Until <= s.now:
			remove(s, old)
		case old.Name == x.Name && old.Holder != x.Holder:
			return Result{}, refuseField(Conflict, "lock")
		}
	}

	put(s, &certificateLock{Name: x.Name, Holder: x.Holder, Until: s.now.Add(CertificateLockTTL)})
	return Result{}, nil
}

// UnlockCertificate releases a lock. It does nothing unless Holder still holds the lock.
type UnlockCertificate struct {
	Name   string
	Holder string
}

func (x *UnlockCertificate) apply(s *state) (Result, error) {
	if old := get[certificateLock](s, (&certificateLock{Name: x.Name}).key()); old != nil && old.Holder == x.Holder {
		remove(s, old)
	}
	return Result{}, nil
}

// CertificateItem returns the item with a name, or NotFound. Nodes only.
func (r Reader) CertificateItem(name string) (*CertificateItem, error) {
	return readOneAuthorized[CertificateItem](r, NodeOperations, (&CertificateItem{Name: name}).key(), "item")
}

// CertificateItems returns all items below a path, sorted by name. Nodes only.
func (r Reader) CertificateItems(path string) []*CertificateItem {
	if path != "" {
		path = strings.TrimSuffix(path, "/") + "/"
	}
	return scanAuthorized[CertificateItem](r, NodeOperations, Range{Prefix: path})
}
