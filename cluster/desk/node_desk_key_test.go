// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// TestKeyRotationIsSequential: no node switches until all have stored the key, the designated node
// switches last, and only then is the new CA installed.
func TestKeyRotationIsSequential(t *testing.T) {
	s := desktest.NewCurrentStore()
	must(t, s.Library())
	for _, n := range []string{"n0", "n1", "n2", "n3"} {
		must(t, s.Admin(nodeUp(n, desk.Level)))
	}
	must(t, s.Admin(&desk.SetCA{Cert: []byte("old"), Key: []byte("k")}))
	first := strings.Repeat("ab", 32)
	second := strings.Repeat("cd", 32)
	begin := func(hash string) error {
		return s.Admin(&desk.ReplaceDeskKey{
			Hash:  hash,
			Cert:  []byte("new"),
			CA:    []byte("s"),
			Older: []byte("o"),
			Last:  "n0",
		})
	}
	confirm := func(node string, using bool) error {
		return s.Admin(&desk.ConfirmDeskKey{Node: node, Hash: first, Using: using})
	}
	assertErrorCode(t, "no hash", begin("x"), desk.Invalid)
	must(t, begin(first))
	must(t, begin(first)) // asked twice
	assertErrorCode(t, "two at once", begin(second), desk.Conflict)
	assertErrorCode(t, "a node of another desk", confirm("n9", false), desk.NotFound)

	var turns []string
	turn := func() string {
		var c *desk.KeyChange
		must(t, s.View(context.Background(), desk.NodeActor("n0"), func(r desk.Reader) error {
			c = r.KeyChange()
			return nil
		}))

		if c == nil {
			return "over"
		}
		return c.Turn
	}
	for _, n := range []string{"n1", "n0", "n2"} {
		must(t, confirm(n, false))
		if got := turn(); got != "" {
			t.Errorf("%s is to change before n3 has the key", got)
		}
	}
	must(t, confirm("n3", false))
	must(t, s.Admin(&desk.CreateJoinToken{Hash: second, Expires: s.Now().Add(time.Minute)}))
	assertErrorCode(t, "a machine joins meanwhile", s.Admin(&desk.AdmitNode{
		Token: second, Node: "n4", Address: "h:1", Key: first, Level: desk.Level,
	}), desk.Conflict)
	for range 2 {
		turns = append(turns, turn())
		must(t, confirm(turns[len(turns)-1], true))
	}
	must(t, s.Admin(&desk.RemoveNode{Node: "n3"})) // it is permanently down
	turns = append(turns, turn())
	if cert := caOf(t, s); cert != "old" {
		t.Errorf("the CA is %q while n0 has the old key", cert)
	}
	must(t, confirm("n0", true))
	if want := []string{"n1", "n2", "n0"}; !slices.Equal(turns, want) || turn() != "over" {
		t.Errorf("they changed in the order %v, want %v; then %s", turns, want, turn())
	}
	if cert := caOf(t, s); cert != "new" {
		t.Errorf("the CA is %q in the end", cert)
	}
	must(t, s.View(context.Background(), desk.NodeActor("n0"), func(r desk.Reader) error {
		k, err := r.DeskKey(first)
		if err == nil && string(k.Older) != "o" {
			t.Errorf("the older keys are %q", k.Older)
		}
		return err
	}))
	_, err := desk.Get(t.Context(), s, desk.StaffActor("ana", ""), desk.Reader.KeyChange)
	assertErrorCode(t, "staff read it", err, desk.NotAllowed)
	must(t, begin(second))
}

// TestRemovingPendingNodeEndsKeyRotation: the rotation does not wait for a removed node.
func TestRemovingPendingNodeEndsKeyRotation(t *testing.T) {
	s := desktest.NewCurrentStore()
	must(t, s.Library())
	hash := strings.Repeat("ab", 32)
	for _, n := range []string{"n0", "n1"} {
		must(t, s.Admin(nodeUp(n, desk.Level)))
	}

	must(t, s.Admin(&desk.ReplaceDeskKey{Hash: hash, Cert: []byte("new"), CA: []byte("s"), Older: []byte("o")}))
	must(t, s.Admin(&desk.ConfirmDeskKey{Node: "n0", Hash: hash, Using: true}))
	must(t, s.Admin(&desk.RemoveNode{Node: "n1"}))
	if cert := caOf(t, s); cert != "new" {
		t.Errorf("the CA is %q", cert)
	}
}

func caOf(t *testing.T, s *desktest.Store) string {
	t.Helper()
	var cert []byte
	must(t, s.View(context.Background(), desk.NodeActor("n0"), func(r desk.Reader) (err error) {
		cert, _, err = r.CA()
		return err
	}))
	return string(cert)
}
