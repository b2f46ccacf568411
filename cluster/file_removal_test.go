// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"crypto/rand"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/blob"
	"refdesk/cluster/consensus"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

// testChat is a claimed chat on a desk.
type testChat struct {
	*testDesk
	chat        uint64
	patron, ana desk.Actor
}

func startChat(t *testing.T, n int) *testChat {
	t.Helper()
	k := &testChat{testDesk: startDesk(t, n, nil), patron: desk.PatronActor(strings.Repeat("ab", 32))}
	on := k.leader()
	k.do(on, reference())
	k.do(on, desk.Request{Actor: admin(), Command: &desk.SetStaff{New: true, Staff: desk.Staff{
		Account: "ana", Name: "Ana", PublicName: "Ana", Role: desk.RoleLead, Departments: []string{"reference"},
	}}})

	open := []desk.Interval{{From: desk.TimeOf(time.Now().Add(-time.Hour)), To: desk.TimeOf(time.Now().Add(time.Hour))}}
	k.do(on, desk.Request{Actor: admin(), Command: &desk.SetCalendar{Calendar: desk.Calendar{Department: "reference", Open: open}}})
	session := "session-of-ana-0123456789"
	k.do(on, desk.Request{Actor: k.nodes[on].Consensus.Self(), Command: &desk.OpenSession{
		ID:       session,
		Account:  "ana",
		FrontEnd: "xmpp",
		Node:     on,
		Resource: "r",
	}})

	k.ana = desk.StaffActor("ana", session)
	k.do(on, desk.Request{Actor: k.ana, Command: &desk.SetShow{ID: session, Show: desk.ShowOnline}})
	k.chat = k.do(on, desk.Request{Actor: k.patron, Command: &desk.OpenChat{
		ID:         "1",
		Department: "reference",
		Question:   "Where?",
		Node:       on,
	}}).Chat

	k.do(on, desk.Request{Actor: k.ana, Command: &desk.ClaimChat{Chat: k.chat}})
	return k
}

func (k *testChat) postRequest(hash string) desk.Request {
	return desk.Request{Actor: k.patron, Command: &desk.PostFile{
		Chat: k.chat,
		File: rand.Text(),
		Hash: hash,
		Name: "a.pdf",
		Type: "a/b",
		Size: 1,
	}}
}

// post sends a file in the chat and returns its message.
func (k *testChat) post(id string, ref blob.Ref) uint64 {
	k.t.Helper()
	return k.do(id, k.postRequest(ref.Hash.String())).MessageNumber
}

func (k *testChat) redact(line uint64) {
	k.t.Helper()
	k.do(k.leader(), desk.Request{Actor: k.ana, Command: &desk.RedactChatMessage{Chat: k.chat, MessageNumber: line}})
}

// unpin lets time pass for a file on all running nodes.
func (d *testDesk) unpin(h blob.Hash) {
	d.t.Helper()
	for id, c := range d.nodes {
		if err := c.blobs.Unpin(h); err != nil {
			d.t.Errorf("unpinning the blob on %s: %v", id, err)
		}
	}
}

func (d *testDesk) waitFileCopies(what string, h blob.Hash, n int) {
	d.t.Helper()
	d.waitUntil(fmt.Sprintf("%s: on %d nodes", what, n), func() bool { return len(d.nodesWithFile(h)) == n })
}

func TestFileIsDeletedWithLastReference(t *testing.T) {
	t.Parallel()
	k := startChat(t, 3)
	ref := k.put("n0", 1, 1000)
	other := k.put("n1", 2, 1000)
	first := k.post("n0", ref)
	second := k.post("n1", ref)
	k.post("n2", other)
	k.waitFileCopies("both are spread", ref.Hash, 3)
	k.waitFileCopies("both are spread", other.Hash, 3)
	k.unpin(ref.Hash)
	k.unpin(other.Hash)
	k.redact(first)
	k.waitConverged()
	k.waitFileCopies("another line has it", ref.Hash, 3)
	k.redact(second)
	k.waitFileCopies("nobody has it", ref.Hash, 0)
	k.waitFileCopies("another file stays", other.Hash, 3)
	k.assertVerifies(k.leader())
}

// The same content is put again while the last record that had it goes.
func TestFilePutAgainIsKept(t *testing.T) {
	t.Parallel()
	k := startChat(t, 3)
	ref := k.put("n0", 1, 1000)
	line := k.post("n0", ref)
	k.waitFileCopies("it is spread", ref.Hash, 3)
	k.unpin(ref.Hash)
	if again := k.put("n1", 1, 1000); again != ref {
		t.Fatal("other content")
	}

	k.redact(line)
	k.waitConverged()
	k.post("n1", ref)
	k.waitConverged()
	k.unpin(ref.Hash)

	for id, c := range k.nodes {
		c.Files.Remove(ref.Hash.String())
		if err := c.Files.WaitRemoved(timeoutContext(t)); err != nil {
			t.Errorf("%s still means to remove it: %v", id, err)
		}
	}

	if got := k.nodesWithFile(ref.Hash); len(got) < 2 {
		t.Errorf("it is on %v", got)
	}

	for _, id := range k.ids {
		k.assertServesFile(id, ref)
	}
}

func TestUnreferencedFilesAreDeleted(t *testing.T) {
	t.Parallel()
	k := startChat(t, 3)
	orphan := k.put("n0", 1, 1000)
	named := k.put("n0", 2, 1000)
	k.post("n0", named)
	k.waitFileCopies("it is spread", orphan.Hash, 3)
	k.unpin(named.Hash)
	k.waitConverged() // a node that lags behind asks for files that others know of

	sweep := func(id string, pin time.Duration) int {
		n, err := k.nodes[id].Files.ForgetUnreferenced(pin)
		if err != nil {
			t.Fatal(err)
		}
		return n
	}

	if n := sweep("n1", blob.PinTTL); n != 0 {
		t.Errorf("%d were swept, one of them pinned", n)
	}

	k.unpin(orphan.Hash)
	if n := sweep("n1", blob.PinTTL); n != 1 {
		t.Errorf("%d were swept, want 1", n)
	}

	k.waitFileCopies("nobody has it", orphan.Hash, 0)
	if len(k.nodesWithFile(named.Hash)) < 2 {
		t.Error("a file in a chat was swept")
	}
}

// A node was away, or died between the commit and the removal, or gets a copy of the records: at
// its start it has what its records say.
func TestFilesAfterAStart(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	k := startChat(t, 3)
	gone := k.put("n0", 1, 1000)
	lacks := k.put("n0", 2, 1000)
	line := k.post("n0", gone)
	k.post("n0", lacks)
	k.waitFileCopies("both are spread", gone.Hash, 3)
	k.waitFileCopies("both are spread", lacks.Hash, 3)
	k.unpin(gone.Hash)
	k.waitConverged()
	away := k.other(k.leader())
	k.kill(away)
	k.redact(line)
	k.waitFileCopies("the others have it no more", gone.Hash, 1)
	disk := k.disk(away)
	if err := errors.Join(disk.Unpin(lacks.Hash), disk.Remove(lacks.Hash)); err != nil {
		t.Fatal(err)
	}

	for id, c := range k.nodes { // no log tells of it any more
		k.waitUntil(id+" purges its log", func() bool {
			err := c.Consensus.Purge(t.Context())
			if err != nil && !consensus.HasCode(err, desk.NoQuorum) { // a busy machine may have no majority for a while
				t.Fatalf("Purge on %s returned %v, want nil or NoQuorum", id, err)
			}
			return err == nil
		})
	}

	k.open(away)
	k.waitReady()
	if k.nodes[away].Consensus.InstalledSnapshotCount() == 0 {
		t.Error("it got no copy")
	}

	k.waitFileCopies("it has it no more", gone.Hash, 0)
	k.waitFileCopies("it got what it lacked", lacks.Hash, 3)

	// It died between the commit and the removal, while the file was still pinned.
	k.kill(away)
	disk = k.disk(away)
	if _, err := disk.Put(t.Context(), random(1, 1000), 0); err != nil {
		t.Fatal(err)
	}

	k.open(away)
	k.waitReady()
	k.waitFileCopies("it is swept", gone.Hash, 0)
}

func TestCommandsRequireExistingFiles(t *testing.T) {
	t.Parallel()
	k := startChat(t, 3)
	for _, hash := range []string{strings.Repeat("0", 64), "../../desk.db"} {
		_, err := k.nodes["n1"].Do(t.Context(), k.postRequest(hash))
		if !errors.Is(err, &desk.Error{Code: desk.NotFound, Field: "file"}) {
			t.Errorf("%s: got %v, want NotFound", hash, err)
		}
	}

	// It is on one node alone, as after a Put without a majority.
	ref, err := k.nodes["n0"].blobs.Put(t.Context(), random(1, 1000), 0)
	if err != nil {
		t.Fatal(err)
	}

	k.post("n1", ref)
	if got := k.nodesWithFile(ref.Hash); len(got) < 2 {
		t.Errorf("a record refers to it and it is on %v", got)
	}
}
