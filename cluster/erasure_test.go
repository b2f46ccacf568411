// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/cluster/lib/testenv"
)

// The leader dies with an erasure hardly begun. The others go on with it and have nothing of the
// person on their disks soon after; the one that was away has nothing either when it is ready.
func TestErasedWhileANodeIsAway(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	d := startDesk(t, 3, nil)
	gone := d.leader()
	d.do(gone, reference())
	const word = "xylophonist"

	for i := range 30 {
		d.do(gone, desk.Request{Actor: desk.PatronActor(fmt.Sprintf("%064d", i)), Command: &desk.AskQuestion{
			ID:         "1",
			Department: "reference",
			Question:   "I am a " + word,
			Name:       "Ada " + word,
			Email:      word + "@example.org",
		}})
	}

	d.waitConverged()
	d.do(gone, desk.Request{Actor: admin(), Command: &desk.Erase{Person: desk.Person{Email: word + "@example.org"}}})
	d.kill(gone)
	holds := func(id string) []string {
		places, err := d.nodes[id].FindOnDisk(t.Context(), word)
		if err != nil {
			t.Fatal(err)
		}
		return places
	}

	var here string
	for _, id := range d.ids {
		if id != gone {
			here = id
			d.waitUntil("the word is gone from "+id, func() bool { return len(holds(id)) == 0 })
		}
	}

	d.waitUntil("two have confirmed", func() bool { return d.confirmations(here) == 2 })
	select {
	case <-d.open(gone).Ready():
	case <-time.After(stepTimeout):
		t.Fatalf("%s is not ready", gone)
	}

	if places := holds(gone); len(places) > 0 {
		t.Errorf("%s serves and has the word in %s", gone, strings.Join(places, ", "))
	}

	d.waitUntil("all have confirmed", func() bool { return d.confirmations(here) == 3 })
	d.waitConverged()
	d.assertVerifies(d.leader())
}

// confirmations is how many nodes have confirmed the first erasure, as far as one of them has read.
func (d *testDesk) confirmations(id string) (n int) {
	d.t.Helper()
	err := d.nodes[id].View(d.t.Context(), admin(), func(r desk.Reader) error {
		e, err := r.Erasure(1)
		if err != nil {
			return err
		}

		for _, node := range e.Nodes {
			if node.At != 0 {
				n++
			}
		}
		return nil
	})
	if err != nil {
		d.t.Fatal(err)
	}

	return n
}

// An erasure isn't confirmed while a copy of the records lies on the disk that was made before.
// Another erasure goes first.
func TestErasureWaitsForCopies(t *testing.T) {
	dir := t.TempDir()
	place := func(name string) string { return filepath.Join(dir, SavingDir, name) }
	synctest.Test(t, func(t *testing.T) {
		if gone, err := waitTempFilesGone(t.Context(), dir, nil); !gone || err != nil {
			t.Fatalf("without any: %v, %v", gone, err)
		}
		if err := os.MkdirAll(place("before"), 0o700); err != nil {
			t.Fatal(err)
		}

		more := lifetime.NewFlag()
		over := make(chan bool, 1)
		wait := func() {
			gone, err := waitTempFilesGone(t.Context(), dir, more)
			if err != nil {
				t.Error(err)
			}
			over <- gone
		}

		go wait()
		time.Sleep(time.Hour)
		select {
		case <-over:
			t.Fatal("it doesn't wait")
		default:
		}

		more.Set()
		if <-over {
			t.Error("another erasure doesn't wake it")
		}

		<-more
		go wait()
		time.Sleep(tempFilePollInterval / 2)
		if err := errors.Join(os.Mkdir(place("after"), 0o700), os.Remove(place("before"))); err != nil {
			t.Fatal(err)
		}
		if !<-over {
			t.Error("it isn't over when the copy is gone")
		}
	})
}
