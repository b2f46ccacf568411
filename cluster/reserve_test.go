// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"bytes"
	"context"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"refdesk/cluster/consensus"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

// disks are what nodes find free on their disks.
type disks map[string]*atomic.Int64

func (x disks) tune(c *Config) {
	f := x[c.ID]
	c.freeSpace = func(string) (int64, error) { return f.Load(), nil }
}

func newDisks(ids ...string) disks {
	x := disks{}
	for _, id := range ids {
		x[id] = &atomic.Int64{}
		x[id].Store(2 * DefaultReserve)
	}
	return x
}

// syncBuffer is a log that several may write to and read.
type syncBuffer struct {
	mu sync.Mutex
	b  bytes.Buffer
}

func (l *syncBuffer) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.b.Write(p)
}

func (l *syncBuffer) has(text string) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return strings.Contains(l.b.String(), text)
}

// A node whose disk has less than the reserve refuses at once, goes on reading, says so, and
// recovers by itself.
func TestReserveOnOneNode(t *testing.T) {
	t.Parallel()
	x := newDisks("n0")
	var said syncBuffer
	d := startDesk(t, 1, func(c *Config) {
		x.tune(c)
		c.Log = slog.New(slog.NewTextHandler(&said, nil))
	})
	c := d.nodes["n0"]
	d.do("n0", setting("before", "x"))
	x["n0"].Store(DefaultReserve - 1)
	d.waitUntil("the node is full", func() bool { return d.status("n0").Full })
	_, err := c.Do(context.Background(), setting("during", "x"))
	if e, ok := err.(*desk.Error); !ok || e.Code != desk.NoQuorum || e.Field != "disk" {
		t.Errorf("got %v", err)
	}
	signIn := &desk.OpenWebSession{Hash: strings.Repeat("a", 64), Account: "nobody"}
	if _, err := c.Do(context.Background(), desk.Request{Actor: desk.NodeActor("n0"), Command: signIn}); !consensus.HasCode(err, desk.NotAllowed) {
		t.Errorf("a sign-in isn't looked at: %v", err)
	}
	if _, err := c.Do(context.Background(), desk.Request{Actor: admin(), Command: &desk.DisableStaff{Account: "nobody"}}); !desk.IsNotFound(err) {
		t.Errorf("disabling somebody isn't looked at: %v", err)
	}
	for _, command := range []desk.Command{
		&desk.AdmitIdentity{}, &desk.UseSecondFactor{}, &desk.RedeemOneTimeLink{}, &desk.DisableIdentity{},
		&desk.RemoveIdentity{}, &desk.ResolveUsernameConflict{}, &desk.DisownAccountChanges{}, &desk.SetWebPassword{},
		&desk.RevokeDevice{}, &desk.RevokeAPIKey{}, &desk.SetStaffAddress{}, &desk.RemoveWebhook{}, &desk.SetStaff{},
		&desk.SetSetting{Setting: desk.Setting{Name: desk.CampusOnlySetting}},
	} {
		_, err := c.Do(t.Context(), desk.Request{Actor: desk.NodeActor("n0"), Command: command})
		if e, ok := err.(*desk.Error); ok && e.Field == desk.FieldDisk {
			t.Errorf("%T = %v, want it to be exempt from the reserve", command, err)
		}
	}
	if !d.hasSetting("n0", "before") || d.hasSetting("n0", "during") {
		t.Error("what is there can't be read")
	}
	if !said.has("disk nearly full") {
		t.Error("the log doesn't tell")
	}
	x["n0"].Store(DefaultReserve + 1) // not enough to change its mind
	c.Consensus.CheckReserve()
	if !d.status("n0").Full {
		t.Error("it changes its mind with the first byte")
	}
	x["n0"].Store(2 * DefaultReserve)
	d.waitUntil("there is room", func() bool { return !d.status("n0").Full })
	d.do("n0", setting("during", "x")) // the same key: the refusal was not recorded
	d.kill("n0")

	x["n0"].Store(1) // a node with a full disk starts its front ends, for reading
	d.open("n0")
	d.waitReady()
	if !d.hasSetting("n0", "during") {
		t.Error("nothing can be read")
	}
	if _, err := d.nodes["n0"].Do(context.Background(), setting("later", "x")); !consensus.HasCode(err, desk.NoQuorum) {
		t.Errorf("got %v", err)
	}
}

// A full node that leads hands over, and the desk goes on without a refusal. A full follower
// changes nothing.
func TestReserveHandsOver(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	x := newDisks("n0", "n1", "n2")
	d := startDesk(t, 3, x.tune)
	was := d.leader()
	follower := d.other(was)
	x[follower].Store(1)
	d.waitUntil("the follower is full", func() bool { return d.status(follower).Full })
	d.do(follower, setting("through a full follower", "x"))
	x[follower].Store(2 * DefaultReserve)
	d.waitUntil("the follower has room", func() bool { return !d.status(follower).Full })
	began := time.Now()
	x[was].Store(1)

	for n := 0; d.nodes[was].Consensus.IsLeader(); n++ {
		_, err := d.nodes[follower].Do(timeoutContext(t), setting(fmt.Sprint("while it hands over ", n), "x"))
		if err != nil && time.Since(began) < consensus.HandOverTimeout { // on a busy machine it may take longer
			t.Fatal(err)
		}
	}

	d.waitUntil("another node leads, and it takes what the full one sends on", func() bool {
		ctx, cancel := context.WithTimeout(context.Background(), stepTimeout)
		defer cancel()
		_, err := d.nodes[was].Do(ctx, setting("after", "x"))
		return err == nil && d.leader() != was
	})

	d.waitConverged()
	// With all full, all refuse; with one that has room again, it goes on.
	for _, id := range d.ids {
		x[id].Store(1)
	}

	d.waitUntil("all are full", func() bool {
		return d.status("n0").Full && d.status("n1").Full && d.status("n2").Full
	})

	d.waitUntil("it is refused", func() bool {
		ctx, cancel := context.WithTimeout(context.Background(), stepTimeout)
		defer cancel()
		_, err := d.nodes["n0"].Do(ctx, setting("refused", "x"))
		return err != nil
	})

	for _, id := range d.ids {
		x[id].Store(2 * DefaultReserve)
	}

	d.waitUntil("all have room", func() bool {
		return !d.status("n0").Full && !d.status("n1").Full && !d.status("n2").Full
	})

	d.do("n0", setting("refused", "x"))
	d.waitConverged()
}
