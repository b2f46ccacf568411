// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"bytes"
	"context"
	"errors"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// assertErrorCode asserts that err has the given code, or is nil if the code is empty.
func assertErrorCode(t *testing.T, rule string, err error, want desk.ErrorCode) {
	t.Helper()
	if (want == "" && err != nil) || (want != "" && !errors.Is(err, &desk.Error{Code: want})) {
		t.Errorf("%s: got %v, want %q", rule, err, want)
	}
}

func nodeUp(node string, level uint64) *desk.NodeUp {
	return &desk.NodeUp{Node: node, Incarnation: "one", Address: node + ".example:7400", Level: level}
}

func TestRemovingNodes(t *testing.T) {
	s := desktest.NewCurrentStore()
	must(t, s.Library())
	must(t, s.Admin(nodeUp("n0", 1)))
	assertErrorCode(t, "the last node stays", s.Admin(&desk.RemoveNode{Node: "n0"}), desk.Conflict)
	must(t, s.Admin(nodeUp("n1", 1)))

	_, err := do(t, s, desk.Request{Actor: desk.NodeActor("n1"), Command: &desk.OpenSession{
		ID:       "aaaaaaaaaaaaaaaa",
		Account:  "ana",
		FrontEnd: "xmpp",
		Node:     "n1",
		Resource: "r",
	}})

	must(t, err)
	must(t, s.Admin(&desk.RemoveNode{Node: "n1"}))
	must(t, s.Admin(&desk.RemoveNode{Node: "n1"}))
	assertErrorCode(t, "a removed node doesn't come up", s.Admin(nodeUp("n1", 1)), desk.Ended)
	must(t, s.Admin(&desk.RemoveNode{Node: "n2"})) // one that never came up

	must(t, s.View(context.Background(), desk.NodeActor("n0"), func(r desk.Reader) error {
		nodes := r.Nodes()
		if len(nodes) != 1 || nodes[0].ID != "n0" || nodes[0].Address != "n0.example:7400" {
			t.Errorf("nodes: %+v", nodes)
		}

		gone := r.RemovedNodes()
		if len(gone) != 2 {
			t.Errorf("removed: %+v", gone)
		}

		for _, x := range r.Sessions("ana") {
			if x.Node == "n1" && !x.Lost {
				t.Error("a session of the removed node is not lost")
			}
		}
		return nil
	}))

	_, err = do(t, s, desk.Request{Actor: desk.StaffActor("ana", ""), Command: &desk.RemoveNode{Node: "n0"}})
	assertErrorCode(t, "operators take no node out", err, desk.NotAllowed)
}

func TestTheLevelRisesOnlyWhenEveryNodeKnowsIt(t *testing.T) {
	s := desktest.NewStoreAt(desk.Floor)
	must(t, s.Library())
	must(t, s.Admin(nodeUp("n0", desk.Level)))
	must(t, s.Admin(nodeUp("n1", desk.Floor)))
	assertErrorCode(t, "n1 is older", s.Admin(&desk.RaiseLevel{Level: desk.Level}), desk.Conflict)
	must(t, s.Admin(&desk.RemoveNode{Node: "n1"}))
	must(t, s.Admin(&desk.RaiseLevel{Level: desk.Level}))
	must(t, s.Admin(&desk.RaiseLevel{Level: desk.Floor})) // late: nothing

	must(t, s.Read(func(src desk.ReadTx) error {
		level := desk.FeatureLevel(src)
		if level != desk.Level {
			t.Errorf("the level is %d", level)
		}
		return nil
	}))

	token := strings.Repeat("a", 64)
	must(t, s.Admin(&desk.CreateJoinToken{Hash: token, Expires: s.Now() + 60_000}))
	admit := &desk.AdmitNode{Token: token, Node: "n2", Address: "n2:1", Key: token, Level: desk.Floor}
	assertErrorCode(t, "an older program joins", s.Admin(admit), desk.Invalid)
}

func TestClusterCAIsSetOnce(t *testing.T) {
	s := desktest.NewCurrentStore()
	must(t, s.Library())
	must(t, s.Admin(&desk.SetCA{Cert: []byte("c"), Key: []byte("k")}))
	must(t, s.Admin(&desk.SetCA{Cert: []byte("c"), Key: []byte("k2")}))
	assertErrorCode(t, "another one", s.Admin(&desk.SetCA{Cert: []byte("d"), Key: []byte("k")}), desk.Exists)
	assertErrorCode(t, "none", s.Admin(&desk.SetCA{}), desk.Invalid)

	must(t, s.View(context.Background(), desk.NodeActor("n0"), func(r desk.Reader) error {
		cert, key, err := r.CA()
		if !bytes.Equal(cert, []byte("c")) || !bytes.Equal(key, []byte("k")) {
			t.Errorf("CA() = %q, %q, want c, k", cert, key)
		}
		return err
	}))

	must(t, s.View(context.Background(), desk.StaffActor("ana", ""), func(r desk.Reader) error {
		_, _, err := r.CA()
		assertErrorCode(t, "staff read it", err, desk.NotAllowed)
		return nil
	}))
}

func TestRecoveringRaisesTheEpoch(t *testing.T) {
	s := desktest.NewCurrentStore()
	must(t, s.Library())
	for _, n := range []string{"n0", "n1", "n2"} {
		must(t, s.Admin(nodeUp(n, 1)))
	}

	var before, after desk.Cursor
	read := func(to *desk.Cursor) {
		must(t, s.Read(func(src desk.ReadTx) error {
			*to = desk.CurrentCursor(src)
			return nil
		}))
	}

	read(&before)
	must(t, s.Admin(&desk.RecoverDesk{Keep: "n1"}))
	read(&after)
	if after.Epoch != before.Epoch+1 || after.Seq != before.Seq+1_000_000+2 {
		t.Errorf("before %+v, after %+v", before, after)
	}

	must(t, s.View(context.Background(), desk.NodeActor("n1"), func(r desk.Reader) error {
		nodes := r.Nodes()
		if len(nodes) != 1 || nodes[0].ID != "n1" {
			t.Errorf("nodes: %+v", nodes)
		}
		return nil
	}))
}
