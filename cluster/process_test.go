// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"bufio"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"testing"

	"refdesk/cluster/consensus"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/cluster/store"
)

// processEnv makes this test's program a desk of one node that writes and says what was
// acknowledged, until it is killed.
const processEnv = "REFDESK_CLUSTER_PROCESS"

func process(dir string) {
	c, err := Open(Config{ID: "n0", Dir: dir, segment: 1 << 20})
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}

	<-c.Ready()
	var wg sync.WaitGroup
	for w := range 8 {
		wg.Go(func() {
			for n := 0; ; n++ {
				name := fmt.Sprintf("p%d-%d-%d", os.Getpid(), w, n)
				if _, err := c.Do(context.Background(), setting(name, "x")); err != nil {
					fmt.Fprintln(os.Stderr, err)
					os.Exit(1)
				}
				fmt.Println(name)
			}
		})
	}

	wg.Wait()
}

// killWhileWriting runs process in dir, and kills it after a number of acknowledgements. It returns the
// settings that were acknowledged.
func killWhileWriting(t *testing.T, dir string, after int) (acked []string) {
	t.Helper()
	cmd := testenv.Command(os.Args[0])
	cmd.Env = append(os.Environ(), processEnv+"="+dir)
	var complaints strings.Builder
	cmd.Stderr = &complaints
	out, err := cmd.StdoutPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		t.Fatal(err)
	}

	for lines := bufio.NewScanner(out); lines.Scan(); {
		acked = append(acked, lines.Text())
		if len(acked) == after {
			if err := cmd.Process.Kill(); err != nil {
				t.Fatal(err)
			}
		}
	}

	_ = cmd.Wait() // killed
	if complaints.Len() > 0 {
		t.Fatal(complaints.String())
	}
	return acked
}

// A killed process leaves acknowledged commands in the log alone. The next one has them as soon as it is
// open, even before an election. Like TestKilledProcess, this runs alone.
func TestKilledProcessLosesNoCommit(t *testing.T) {
	d := newDesk(t, 1, nil)
	dir := filepath.Join(d.dir, "n0")
	seedDatabase(t, dir)

	var acked []string
	missing := func(src desk.ReadTx) (n int) {
		for _, name := range acked {
			if _, ok := src.Get("setting", name); !ok {
				n++
			}
		}
		return n
	}

	d.waitUntil("a kill leaves the database behind the log", func() (behind bool) {
		acked = append(acked, killWhileWriting(t, dir, 20)...)
		d.must(store.Peek(filepath.Join(copyTree(t, dir), store.File), func(src desk.ReadTx) error {
			behind = missing(src) > 0
			return nil
		}))
		return behind
	})

	c := d.open("n0")
	if n, err := consensus.Get(t.Context(), c.Consensus, missing); n > 0 || err != nil {
		t.Errorf("%d of %d acknowledged commands are missing (%v)", n, len(acked), err)
	}
}

// A node that is killed in the middle of writing has everything it acknowledged when it starts
// again, once. It runs alone: while a program is being started, it holds the ports that other tests
// close and open again.
func TestKilledProcess(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "n0")
	var acked []string
	for round := range 4 {
		acked = append(acked, killWhileWriting(t, dir, 151+37*round)...)
	}

	d := newDesk(t, 1, nil)
	if err := os.CopyFS(filepath.Join(d.dir, "n0"), os.DirFS(dir)); err != nil {
		t.Fatal(err)
	}

	d.open("n0")
	d.waitReady()
	got := d.countSettingChanges("n0")
	for _, name := range acked {
		if got[name] != 1 {
			t.Errorf("%s was acknowledged and set %d times", name, got[name])
		}
	}

	for name, n := range got {
		if n != 1 {
			t.Errorf("%s was set %d times", name, n)
		}
	}
	t.Log(strconv.Itoa(len(acked)), "commands acknowledged")
}
