// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

func TestPurgeFailureIsReported(t *testing.T) {
	t.Parallel()
	var repaired atomic.Bool
	d := startDesk(t, 1, func(c *Config) {
		c.purgeDelay = 10 * time.Millisecond
		c.Forget = func(context.Context) error {
			if repaired.Load() {
				return nil
			}
			return errors.New("the index is read-only")
		}
	})

	c := d.nodes["n0"]
	c.erased.Set()
	testenv.WaitJobFails(t, c.Jobs(), "purge", "read-only")
	repaired.Store(true)
	testenv.WaitJobSucceeds(t, c.Jobs(), "purge")
}

func TestCalendarFailureIsReported(t *testing.T) {
	t.Parallel()
	d := startDesk(t, 1, func(c *Config) {
		c.Calendars = func(context.Context, time.Time) ([]desk.Command, error) {
			return []desk.Command{reference().Command}, errors.New("unknown time zone")
		}
	})

	c := d.nodes["n0"]
	testenv.WaitJobFails(t, c.Jobs(), "calendars", "unknown time zone")
	if got, err := desk.Get(t.Context(), c, admin(), desk.Reader.DepartmentNames); err != nil || len(got) != 1 {
		t.Errorf("got departments %v, %v, want the other command to be committed", got, err)
	}
}

func TestTimerFailureIsReported(t *testing.T) {
	t.Parallel()
	free := newDisks("n0")
	d := startDesk(t, 1, free.tune)
	c := d.nodes["n0"]
	d.do("n0", reference())
	d.do("n0", desk.Request{Actor: admin(), Command: &desk.SetStaff{New: true, Staff: desk.Staff{
		Account: "ana", Name: "Ana", PublicName: "Ana", Role: desk.RoleLead, Departments: []string{"reference"},
	}}})

	// The department opens or closes every second, which keeps setting Ana's duty timer.
	calendar := desk.Calendar{Department: "reference"}
	for i := range time.Duration(100) {
		from := desk.TimeOf(time.Now()).Add(2 * i * time.Second)
		calendar.Open = append(calendar.Open, desk.Interval{From: from, To: from.Add(time.Second)})
	}
	session := strings.Repeat("s", 30)
	d.do("n0", desk.Request{Actor: c.Consensus.Self(), Command: &desk.OpenSession{ID: session, Account: "ana", FrontEnd: "xmpp", Node: "n0", Resource: "r"}})
	d.do("n0", desk.Request{Actor: desk.StaffActor("ana", session), Command: &desk.SetShow{ID: session, Show: desk.ShowOnline}})
	d.do("n0", desk.Request{Actor: admin(), Command: &desk.SetCalendar{Calendar: calendar}})

	free["n0"].Store(0)
	testenv.WaitJobFails(t, c.Jobs(), "timers", "disk")
	free["n0"].Store(2 * DefaultReserve)
	testenv.WaitJobSucceeds(t, c.Jobs(), "timers")
}

func TestLostFileIsReported(t *testing.T) {
	t.Parallel()
	k := startChat(t, 1)
	c := k.nodes["n0"]
	ref := k.put("n0", 1, 1000)
	k.post("n0", ref)

	name := ref.Hash.String()
	path := filepath.Join(k.dir, "n0", "blobs", name[:2], name[2:])
	backup, err := os.ReadFile(path)
	if err := errors.Join(err, os.Truncate(path, 999), c.Files.Scrub(t.Context(), 0)); err != nil {
		t.Fatal(err)
	}
	testenv.WaitJobFails(t, c.Jobs(), "file inventory", name)

	if err := os.WriteFile(path, backup, 0o600); err != nil {
		t.Fatal(err)
	}
	c.Files.RecordsChanged()
	testenv.WaitJobSucceeds(t, c.Jobs(), "file inventory")
}

func TestFileDeletionFailureIsReported(t *testing.T) {
	t.Parallel()
	d := startDesk(t, 1, nil)
	c := d.nodes["n0"]

	// Even root cannot unlink a directory that has contents.
	name := strings.Repeat("ab", 32)
	path := filepath.Join(d.dir, "n0", "blobs", name[:2], name[2:])
	old := time.Unix(1, 0)
	if err := errors.Join(os.MkdirAll(filepath.Join(path, "x"), 0o700), os.Chtimes(path, old, old)); err != nil {
		t.Fatal(err)
	}
	c.Files.Remove(name)
	testenv.WaitJobFails(t, c.Jobs(), "file deletion", name)
}

func TestFileReplicationFailureIsReported(t *testing.T) {
	t.Parallel()
	d := startDesk(t, 3, nil)
	leader := d.leader()
	away := d.other(leader)
	d.kill(away)

	d.put(leader, 1, 1000)
	testenv.WaitJobFails(t, d.nodes[leader].Jobs(), "file replication to "+away, "")
	d.open(away)
	testenv.WaitJobSucceeds(t, d.nodes[leader].Jobs(), "file replication to "+away)
}
