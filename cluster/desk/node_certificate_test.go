// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"errors"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// All nodes share the ACME storage, only one at a time holds the lock, and no other actor can read it.
func TestSharedCertificateStorage(t *testing.T) {
	s := desktest.NewCurrentStore()
	must(t, s.Library())
	node := desk.NodeActor("n0")
	do := func(by desk.Actor, c desk.Command) error {
		t.Helper()
		_, err := s.Do(t.Context(), desk.Request{Actor: by, Command: c})
		return err
	}
	refused := func(err error, code desk.ErrorCode) {
		t.Helper()
		if !errors.Is(err, &desk.Error{Code: code}) {
			t.Errorf("got %v, want %s", err, code)
		}
	}
	names := func(path string) (out []string) {
		t.Helper()
		must(t, s.View(t.Context(), desk.NodeActor("n1"), func(r desk.Reader) error {
			for _, x := range r.CertificateItems(path) {
				out = append(out, x.Name+"="+string(x.Sealed))
			}
			return nil
		}))
		return out
	}
	refused(do(desk.StaffActor("lena", "s"), &desk.SetCertificateItem{Name: "a", Sealed: []byte("x")}), desk.NotAllowed)
	refused(s.View(t.Context(), desk.StaffActor("lena", "s"), func(r desk.Reader) error {
		_, err := r.CertificateItem("a/b")
		return err
	}), desk.NotAllowed)
	refused(do(node, &desk.SetCertificateItem{Name: "a", Sealed: make([]byte, 33<<10)}), desk.Invalid)
	for _, name := range []string{"a/b", "a/c/d", "ab"} {
		must(t, do(node, &desk.SetCertificateItem{Name: name, Sealed: []byte("1")}))
	}
	must(t, do(node, &desk.SetCertificateItem{Name: "a/b", Sealed: []byte("2")}))
	if got := names("a"); len(got) != 2 || got[0] != "a/b=2" || got[1] != "a/c/d=1" {
		t.Errorf("below a there are %q", got)
	}
	must(t, do(node, &desk.SetCertificateItem{Name: "a"}))
	if got := names(""); len(got) != 1 || got[0] != "ab=1" {
		t.Errorf("%q are left", got)
	}

	must(t, do(node, &desk.LockCertificate{Name: "order", Holder: "n0"}))
	must(t, do(node, &desk.LockCertificate{Name: "account", Holder: "n1"}))
	refused(do(node, &desk.LockCertificate{Name: "order", Holder: "n1"}), desk.Conflict)
	must(t, do(node, &desk.UnlockCertificate{Name: "order", Holder: "n1"}))
	refused(do(node, &desk.LockCertificate{Name: "order", Holder: "n1"}), desk.Conflict)
	must(t, do(node, &desk.UnlockCertificate{Name: "order", Holder: "n0"}))
	must(t, do(node, &desk.LockCertificate{Name: "order", Holder: "n1"}))
	must(t, s.Advance(desk.CertificateLockTTL))
	must(t, do(node, &desk.LockCertificate{Name: "order", Holder: "n2"}))
}
