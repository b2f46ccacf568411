// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

func TestResealSecretComparesAndSwaps(t *testing.T) {
	s := desktest.NewCurrentStore()
	must(t, s.Library())
	must(t, s.Admin(&desk.SetCertificateItem{Name: "item", Sealed: []byte("one")}))
	reseal := func(kind desk.SecretKind, id, from, to string) error {
		return s.Admin(&desk.ResealSecret{Kind: kind, ID: id, Old: []byte(from), New: []byte(to)})
	}

	must(t, reseal(desk.SecretCertificate, "item", "one", "two"))
	must(t, reseal(desk.SecretCertificate, "item", "one", "old"))
	must(t, reseal(desk.SecretCertificate, "removed", "one", "two"))
	assertErrorCode(t, "different length", reseal(desk.SecretCertificate, "item", "two", ""), desk.Invalid)
	assertErrorCode(t, "unknown kind", reseal("other", "item", "two", "six"), desk.Invalid)

	got, err := desk.Get(t.Context(), s, desk.NodeActor("n0"), desk.Reader.SealedSecrets)
	must(t, err)
	if len(got) != 1 || string(got[0].Sealed) != "two" {
		t.Errorf("got secrets %q, want only the item, sealed as two", got)
	}
}
