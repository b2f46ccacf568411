// SPDX-License-Identifier: Apache-2.0

package sim

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/blob"
	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/cluster/lib/testenv"
	"refdesk/cluster/store"
)

// contents is how many files there are in a run: few, so that the same one is sent while it is
// taken away elsewhere.
const contents = 40

// Whatever goes wrong, as long as it ends: a file that a record refers to is on a majority, in the
// end on every node, and nothing else is.
func TestFilesUnderFaults(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	s := seed()
	t.Logf("seed %d: go test ./cluster/sim -run TestFilesUnderFaults -sim.seed %d", s, s)
	w := newWorld(t, 3, s, nil)
	w.until("the desk is at its level", func() error { return w.level() })
	ctx, cancel := context.WithCancel(context.Background())
	c := &workload{w: w, stop: cancel}
	sent := make([][]string, 4)
	for i := range sent {
		r := rand.New(rand.NewPCG(s, uint64(5000+i)))
		c.wg.Go(func() { sent[i] = c.send(ctx, r, i) })
	}

	r := rand.New(rand.NewPCG(s, 0xf11e))
	for end := time.Now().Add(length(t)); time.Now().Before(end) || c.stay.Load() == 0; { // a busy machine needs longer for the first
		w.injectFault(r)
	}

	cancel()
	w.recover()
	c.wg.Wait()
	w.recover()
	for _, wrong := range c.wrong {
		t.Errorf("seed %d: %s", s, wrong)
	}

	named := w.named()
	kept := slices.Concat(sent...)
	for _, h := range kept {
		if !slices.Contains(named, h) {
			t.Errorf("seed %d: %s was acknowledged and no record refers to it", s, h)
		}
	}

	w.age(named)
	for i := range w.nodes {
		w.up(i)
	}

	w.until("every node has what the records refer to, and nothing else", func() error { return w.checkFiles(named) })
	t.Logf("seed %d: %d files sent that stay, %d contents at the end", s, len(kept), len(named))
}

// level waits for the level from which on files may be sent.
func (w *world) level() error {
	_, err := w.nodes[0].get().Do(context.Background(), desk.Request{Actor: desk.NodeActor("n0"), Command: &desk.ForgetFiles{}})
	return err
}

func content(i int) string { return fmt.Sprintf("This is file %d. %s", i, strings.Repeat("x", 300*i)) }

// send has patrons send files in one chat after the other, and most of them taken away again. It
// returns the hashes of those that stay.
func (c *workload) send(ctx context.Context, r *rand.Rand, who int) (kept []string) {
	lena := desk.StaffActor("lena", desktest.SessionID("lena"))
	for n := 0; ctx.Err() == nil; n++ {
		patron := fmt.Sprintf("s%d-%d", who, n/10)
		opened, err := c.doWithRetry(r, c.opening(patron))
		if err != nil {
			c.reportf("%s: %v", patron, err)
			return kept
		}

		text := content(r.IntN(contents))
		hash, ok := c.put(ctx, r, text)
		if !ok {
			return kept
		}

		id := fmt.Sprint("f", n)
		result, err := c.doWithRetry(r, desk.Request{
			Actor: desk.PatronActor(patron), Key: desk.IdempotencyKey{Kind: desk.KeyPatron, Principal: patron, ID: id},
			Command: &desk.PostFile{
				Chat: opened.Chat,
				ID:   id,
				File: desktest.FileID(patron, id),
				Hash: hash,
				Name: id,
				Type: "text/plain",
				Size: uint64(len(text)),
			},
		})
		if err != nil {
			c.reportf("%s: file %s: %v", patron, id, err)
			return kept
		}

		if r.IntN(3) == 0 {
			kept = append(kept, hash)
			c.stay.Add(1)
			continue
		}

		if _, err := c.doWithRetry(r, desk.Request{
			Actor: lena, Key: desk.IdempotencyKey{Kind: desk.KeyWeb, Principal: patron, ID: id}, Command: &desk.RedactChatMessage{Chat: opened.Chat, MessageNumber: result.MessageNumber},
		}); err != nil {
			c.reportf("%s: take away %s: %v", patron, id, err)
			return kept
		}
	}

	return kept
}

// put puts a file on one node after the other until one takes it.
func (c *workload) put(ctx context.Context, r *rand.Rand, text string) (hash string, ok bool) {
	for ctx.Err() == nil {
		x := c.w.nodes[r.IntN(len(c.w.nodes))].get()
		if x == nil {
			time.Sleep(time.Millisecond) // it is down
			continue
		}

		short, cancel := context.WithTimeout(ctx, time.Second) // callers give up, and ask again
		hash, _, err := x.Files.Put(short, strings.NewReader(text), 0)
		cancel()
		if err == nil {
			return hash, true
		}
	}
	return "", false
}

// named ends all nodes and returns the hashes that the records of the first refer to.
func (w *world) named() (out []string) {
	w.t.Helper()
	for i := range w.nodes {
		w.down(i)
	}

	s, err := store.Open(w.nodes[0].dir)
	if err != nil {
		w.t.Fatal(err)
	}

	err = s.View(context.Background(), func(src desk.ReadTx) error {
		out = desk.ReferencedFiles(src, "", 1000)
		return nil
	})

	if err := errors.Join(err, s.Close()); err != nil {
		w.t.Fatal(err)
	}
	return out
}

// age looks whether each of the named files is whole on a majority of the disks, and lets all pins end.
func (w *world) age(named []string) {
	w.t.Helper()
	on := map[string]int{}
	for _, x := range w.nodes {
		disk, err := blob.Open(filepath.Join(x.dir, "blobs"))
		if err != nil {
			w.t.Fatal(err)
		}

		if err := disk.Walk(func(r blob.Ref) error {
			if disk.Verify(context.Background(), r.Hash) == nil {
				on[r.Hash.String()]++
			}
			return disk.Unpin(r.Hash)
		}); err != nil {
			w.t.Fatal(err)
		}
	}

	for _, h := range named {
		if on[h] <= len(w.nodes)/2 {
			w.t.Errorf("seed %d: a record refers to %s, and it is on %d nodes", w.seed, h, on[h])
		}
	}
}

// checkFiles compares what the nodes have with what they should.
func (w *world) checkFiles(named []string) error {
	for _, x := range w.nodes {
		for i := range contents {
			h, err := blob.Sum(strings.NewReader(content(i)))
			if err != nil {
				return err
			}

			c := x.get()
			if c == nil {
				return errors.New(x.id + " is down")
			}
			if want := slices.Contains(named, h.String()); c.Files.Has(h.String()) != want {
				return fmt.Errorf("%s should have %s: %v", x.id, h, want)
			}
		}
	}
	return nil
}
