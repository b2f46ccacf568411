// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/cluster/store"
)

// What is redacted stands on no node's disk soon after, and the desk goes on.
func TestErasedWordIsGone(t *testing.T) {
	t.Parallel()
	erasedWordIsGone(t, false)
}

// A node that is behind when the others purge their logs gets a copy, and never sees the event of
// the redaction.
func TestErasedWordIsGoneAfterACopy(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	erasedWordIsGone(t, true)
}

// deafPort is a node's port at which nothing arrives while it is deaf.
type deafPort struct {
	net.Listener
	deaf *atomic.Bool
}

type deafConn struct {
	net.Conn
	deaf *atomic.Bool
}

func (p deafPort) Accept() (net.Conn, error) {
	c, err := p.Listener.Accept()
	return deafConn{c, p.deaf}, err
}

func (c deafConn) Read(p []byte) (int, error) {
	n, err := c.Conn.Read(p)
	if c.deaf.Load() {
		return 0, net.ErrClosed
	}
	return n, err
}

func erasedWordIsGone(t *testing.T, oneIsAway bool) {
	deaf := map[string]*atomic.Bool{"n0": {}, "n1": {}, "n2": {}}
	var forgot sync.Map // the nodes that have cleared their front ends' files, such as the search index
	d := startDesk(t, 3, func(c *Config) {
		id := c.ID
		c.Listener = deafPort{c.Listener, deaf[id]}
		c.Forget = func(context.Context) error {
			forgot.Store(id, true)
			return nil
		}
	})

	leader := d.leader()
	d.do(leader, reference())
	word := "Xylophonist"
	d.do(leader, desk.Request{Actor: admin(), Command: &desk.SetStaff{New: true, Staff: desk.Staff{
		Account: "ana", Name: "Ana", PublicName: "Ana", Role: desk.RoleLead, Departments: []string{"reference"},
	}}})

	open := []desk.Interval{{From: desk.TimeOf(time.Now().Add(-time.Hour)), To: desk.TimeOf(time.Now().Add(time.Hour))}}
	d.do(leader, desk.Request{Actor: admin(), Command: &desk.SetCalendar{Calendar: desk.Calendar{Department: "reference", Open: open}}})
	session := "session-of-ana-0123456789"
	d.do(leader, desk.Request{Actor: d.nodes[leader].Consensus.Self(), Command: &desk.OpenSession{
		ID:       session,
		Account:  "ana",
		FrontEnd: "xmpp",
		Node:     leader,
		Resource: "r",
	}})

	ana := desk.StaffActor("ana", session)
	d.do(leader, desk.Request{Actor: ana, Command: &desk.SetShow{ID: session, Show: desk.ShowOnline}})
	patron := desk.PatronActor(strings.Repeat("ab", 32))
	chat := d.do(leader, desk.Request{Actor: patron, Command: &desk.OpenChat{
		ID:         "1",
		Department: "reference",
		Question:   "I am the " + word + " of the house.",
		Node:       leader,
	}}).Chat

	d.waitConverged()
	holds := func(id string) []string {
		places, err := d.nodes[id].FindOnDisk(t.Context(), strings.ToLower(word))
		if err != nil {
			t.Fatal(err)
		}
		return places
	}

	for _, id := range d.ids {
		if len(holds(id)) < 3 { // log, records, database
			t.Errorf("before: %s finds it in %v", id, holds(id))
		}
	}

	d.do(leader, desk.Request{Actor: ana, Command: &desk.ClaimChat{Chat: chat}})
	gone := func(id string) {
		err := testenv.Poll(func() error {
			if places := holds(id); len(places) > 0 {
				return fmt.Errorf("%s still has the word in %q", id, places)
			}
			if _, done := forgot.Load(id); !done {
				return fmt.Errorf("%s hasn't cleared the files of its front ends", id)
			}
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
	}

	away := d.other(leader)
	deaf[away].Store(oneIsAway)
	d.do(leader, desk.Request{Actor: ana, Command: &desk.RedactChatMessage{Chat: chat, Word: word}})
	for _, id := range d.ids {
		if id != away {
			gone(id)
		}
	}

	deaf[away].Store(false)
	gone(away)
	d.do(leader, setting("after", "x"))
	d.waitConverged()
	for _, id := range d.ids {
		d.kill(id)
	}

	for _, id := range d.ids {
		d.open(id)
	}

	d.waitReady()
	d.waitConverged()
	d.assertVerifies(d.leader())
}

func TestPurgeResumesAfterRestart(t *testing.T) {
	t.Parallel()
	const word = "xylophonist"
	for name, removal := range map[string]desk.Command{
		"redaction": &desk.RedactTicket{Ticket: 1, Word: word},
		"erasure":   &desk.Erase{Ticket: 1},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			d := startDesk(t, 1, func(c *Config) { c.purgeDelay = time.Hour })
			id := d.leader()
			d.do(id, reference())
			d.do(id, desk.Request{Actor: d.nodes[id].Consensus.Self(), Command: &desk.AskQuestion{
				ID: "1", Department: "reference", Question: "I am the " + word + ".", Name: "Ada", Email: "ada@patron.test",
			}})
			if d.nodes[id].missedPurge(t.Context()) {
				t.Error("a restart would purge, although nothing was removed")
			}
			d.do(id, desk.Request{Actor: admin(), Command: removal})

			isOnDisk := func() bool {
				places, err := d.nodes[id].FindOnDisk(t.Context(), word)
				if err != nil {
					t.Fatal(err)
				}
				return len(places) > 0
			}
			if !isOnDisk() {
				t.Fatal("the text was purged before the restart")
			}

			d.kill(id)
			var forgot atomic.Bool
			d.tune = func(c *Config) {
				c.Forget = func(context.Context) error {
					forgot.Store(true)
					return nil
				}
			}
			d.open(id)
			d.waitReady()
			d.waitUntil("the text is purged", func() bool { return forgot.Load() && !isOnDisk() })
			d.waitUntil("another restart would not purge", func() bool { return !d.nodes[id].missedPurge(t.Context()) })
		})
	}
}

// What was refused never came into the records. It leaves the log all the same.
func TestRejectedCommandsArePurgedFromLog(t *testing.T) {
	t.Parallel()
	d := startDesk(t, 1, func(c *Config) { c.purgeDelay = 10 * time.Millisecond })
	id := d.leader()
	const address = "glockenspieler@patron.test"
	d.waitUntil("the log of the start was purged", func() bool {
		first, err := d.nodes[id].wal.FirstIndex()
		return err == nil && first != 1
	})

	_, err := d.nodes[id].Do(t.Context(), desk.Request{Actor: d.nodes[id].Consensus.Self(), Command: &desk.AskQuestion{
		ID: "1", Department: "nowhere", Question: "Is the hall warm?", Name: "Ada", Email: address,
	}})
	if !errors.Is(err, &desk.Error{Code: desk.NotFound}) {
		t.Fatalf("a question to no department: %v", err)
	}

	d.waitUntil("the log has forgotten it", func() bool {
		held, err := d.nodes[id].LogContains(t.Context(), "Nobody", address)
		return err == nil && !held
	})
}

// What left the records because its term was over leaves the log, too, without anybody's doing.
func TestExpiredDataIsPurgedFromLog(t *testing.T) {
	t.Parallel()
	var ahead atomic.Int64
	d := startDesk(t, 1, func(c *Config) {
		c.purgeDelay = 10 * time.Millisecond
		c.Now = func() time.Time { return time.Now().Add(time.Duration(ahead.Load())) }
	})

	id := d.leader()
	d.do(id, reference())
	const word = "xylophonist"
	ticket := d.do(id, desk.Request{Actor: d.nodes[id].Consensus.Self(), Command: &desk.AskQuestion{
		ID: "1", Department: "reference", Question: "Is the hall warm?", Name: "Ada", Email: word + "@patron.test",
	}}).Ticket

	d.do(id, desk.Request{Actor: admin(), Command: &desk.SetTicketState{
		Ticket:   ticket,
		State:    desk.TicketClosed,
		NoAnswer: true,
	}})

	holds := func() []string {
		places, err := d.nodes[id].FindOnDisk(t.Context(), word)
		if err != nil {
			t.Fatal(err)
		}
		return places
	}
	if len(holds()) == 0 {
		t.Fatal("it is nowhere: nothing is tried")
	}

	d.kill(id)
	ahead.Store(int64(100 * 24 * time.Hour))
	d.open(id)
	d.waitReady()
	d.do(id, desk.Request{Actor: admin(), Command: &desk.ConfirmTime{Time: desk.TimeOf(d.nodes[id].Now())}})
	d.do(d.leader(), desk.Request{Actor: d.nodes[id].Consensus.Self(), Command: &desk.Expire{}})
	d.waitUntil("the log has forgotten it", func() bool { return len(holds()) == 0 })
}

// TestSearchingTheDiskKeepsTheLocks: a process that closes a file loses its locks on it. Another
// program, such as refdesk check, then removes the database's write-ahead log when it has had its
// look.
func TestSearchingTheDiskKeepsTheLocks(t *testing.T) {
	d := startDesk(t, 1, nil)
	id := d.leader()
	d.do(id, reference())
	if _, err := d.nodes[id].FindOnDisk(t.Context(), "xylophonist"); err != nil {
		t.Fatal(err)
	}

	locks, err := os.ReadFile("/proc/locks")
	if err != nil {
		t.Skip("this system doesn't list its locks")
	}

	for _, name := range []string{store.File, store.File + "-shm"} {
		info, err := os.Stat(filepath.Join(d.nodes[id].cfg.Dir, name))
		if err != nil {
			t.Fatal(err)
		}
		if !strings.Contains(string(locks), fmt.Sprintf(":%d ", info.Sys().(*syscall.Stat_t).Ino)) {
			t.Errorf("%s isn't locked any more", name)
		}
	}
}
