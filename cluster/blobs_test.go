// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	"refdesk/cluster/blob"
	"refdesk/cluster/consensus"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

// random is content that takes no memory.
func random(seed, size int64) io.Reader {
	var key [32]byte
	key[0] = byte(seed)
	return io.LimitReader(rand.NewChaCha8(key), size)
}

func (d *testDesk) put(id string, seed, size int64) (ref blob.Ref) {
	d.t.Helper()
	d.waitUntil("a file on "+id, func() bool {
		ctx, cancel := context.WithTimeout(context.Background(), stepTimeout)
		defer cancel()
		var err error
		ref, err = put(ctx, d.nodes[id], random(seed, size), size)
		if err != nil && !consensus.HasCode(err, desk.NoQuorum) { // a busy machine may have no majority for a while
			d.t.Fatalf("put on %s: %v", id, err)
		}
		return err == nil
	})

	return ref
}

// disk opens a node's files as they lie there, past the node.
func (d *testDesk) disk(id string) *blob.Store {
	d.t.Helper()
	s, err := blob.Open(filepath.Join(d.dir, id, "blobs"))
	if err != nil {
		d.t.Fatal(err)
	}
	return s
}

// nodesWithFile names the nodes, running or not, on whose disks a file is whole.
func (d *testDesk) nodesWithFile(h blob.Hash) (out []string) {
	d.t.Helper()
	name := h.String()
	for _, id := range d.ids {
		data, err := os.ReadFile(filepath.Join(d.dir, id, "blobs", name[:2], name[2:]))
		if err == nil && sha256.Sum256(data) == h {
			out = append(out, id)
		}
	}

	return out
}

func (d *testDesk) get(id string, h blob.Hash) ([]byte, error) {
	ctx, cancel := context.WithTimeout(context.Background(), stepTimeout)
	defer cancel()

	f, size, err := d.nodes[id].Files.Open(ctx, h.String())
	if err != nil {
		return nil, err
	}
	defer f.Close()

	data, err := io.ReadAll(f)
	if err == nil && int64(len(data)) != size {
		err = fmt.Errorf("%d bytes of %d", len(data), size)
	}
	return data, err
}

// assertServesFile fails unless a node gives a file as it was put.
func (d *testDesk) assertServesFile(id string, ref blob.Ref) {
	d.t.Helper()
	data, err := d.get(id, ref.Hash)
	if err != nil || int64(len(data)) != ref.Size || sha256.Sum256(data) != ref.Hash {
		d.t.Errorf("open on %s: %d bytes of %d, %v", id, len(data), ref.Size, err)
	}
}

func TestPutBlobIsOnAMajority(t *testing.T) {
	t.Parallel()
	d := startDesk(t, 3, nil)
	for i, id := range d.ids {
		for _, size := range []int64{0, 1, 300_000} {
			ref := d.put(id, int64(i), size)
			if got := d.nodesWithFile(ref.Hash); len(got) < 2 || ref.Size != size {
				t.Errorf("put on %s: acknowledged with %d bytes on %v", id, ref.Size, got)
			}
			for _, other := range d.ids {
				d.assertServesFile(other, ref)
			}
		}
	}

	ref := d.put("n0", 9, 1000)
	d.waitUntil("the third node gets it too", func() bool { return len(d.nodesWithFile(ref.Hash)) == 3 && d.nodes["n2"].Files.Has(ref.Hash.String()) })
}

func TestPutBlobAlone(t *testing.T) {
	t.Parallel()
	d := startDesk(t, 1, nil)
	ref := d.put("n0", 1, 300_000)
	d.assertServesFile("n0", ref)
	c := d.nodes["n0"]
	if _, _, err := c.Files.Open(t.Context(), strings.Repeat("0", 64)); !consensus.HasCode(err, desk.NotFound) {
		t.Errorf("a file that nobody has: %v", err)
	}
	if _, err := put(t.Context(), c, random(2, 5), 4); !consensus.HasCode(err, desk.Invalid) {
		t.Errorf("larger than the limit: %v", err)
	}

	d.kill("n0")
	if _, err := put(t.Context(), c, random(2, 5), 5); !consensus.HasCode(err, desk.Stopping) {
		t.Errorf("after Close: %v", err)
	}

	d.open("n0")
	d.assertServesFile("n0", ref)
}

func TestFilesAreBlobs(t *testing.T) {
	t.Parallel()
	d := startDesk(t, 1, nil)
	var blobs desk.Blobs = d.nodes["n0"].Files
	hash, size, err := blobs.Put(t.Context(), strings.NewReader("How many books can I borrow?"), 100)
	if err != nil || size != 28 {
		t.Fatalf("%d bytes, %v", size, err)
	}
	if !d.nodes["n0"].Files.Has(hash) {
		t.Error("the node has no such file")
	}

	f, size, err := blobs.Open(t.Context(), hash)
	if err != nil || size != 28 {
		t.Fatalf("%d bytes, %v", size, err)
	}
	defer f.Close()

	if at, err := f.(io.Seeker).Seek(-7, io.SeekEnd); err != nil || at != 21 {
		t.Errorf("seek: %d, %v", at, err)
	}
	if got, err := io.ReadAll(f); err != nil || string(got) != "borrow?" {
		t.Errorf("got %q, %v, want %q", got, err, "borrow?")
	}
	if hash, size, err := blobs.Put(t.Context(), strings.NewReader("12345"), 4); !consensus.HasCode(err, desk.Invalid) || hash != "" || size != 0 {
		t.Errorf("larger than the limit: %q, %d, %v", hash, size, err)
	}

	for _, bad := range []string{"", "..", "../../../../../../../etc/passwd", strings.ToUpper(hash), hash + "/", "/" + hash[1:], hash[:63] + "\x00"} {
		if f, _, err := blobs.Open(t.Context(), bad); !consensus.HasCode(err, desk.Invalid) || f != nil {
			t.Errorf("open %q: %v, %v", bad, f, err)
		}
		if d.nodes["n0"].Files.Has(bad) {
			t.Errorf("has %q", bad)
		}
	}
}

func TestPutBlobWithOneNodeDead(t *testing.T) {
	t.Parallel()
	d := startDesk(t, 3, nil)
	d.kill("n2")
	var refs []blob.Ref
	for i := range int64(5) {
		refs = append(refs, d.put("n0", i, 100_000))
	}

	for _, ref := range refs {
		if got := d.nodesWithFile(ref.Hash); len(got) != 2 {
			t.Errorf("acknowledged and on %v", got)
		}
	}

	if n := d.nodes["n0"].Files.PendingCopies("n2"); n != 5 {
		t.Errorf("n0 owes n2 %d files, want 5", n)
	}

	d.open("n2")
	for _, ref := range refs {
		d.waitUntil("it is brought to the node that is back", func() bool { return len(d.nodesWithFile(ref.Hash)) == 3 })
	}
	d.waitUntil("nothing is owed any more", func() bool { return d.nodes["n0"].Files.PendingCopies("n2") == 0 })
}

// A node that takes connections and then says nothing doesn't delay what the other two can do.
func TestPutBlobWithOneNodeHung(t *testing.T) {
	t.Parallel()
	d := newDesk(t, 3, nil)
	hung := d.listen["n2"]
	defer hung.Close()

	d.open("n0")
	d.open("n1")
	d.waitReady()
	for i := range int64(12) {
		ref := d.put("n0", i, 1000)
		if n := d.nodes["n0"].Files.PendingCopies("n2"); n != int(i)+1 {
			t.Fatalf("the hung node is owed %d files after %d", n, i+1)
		}
		d.assertServesFile("n1", ref)
	}
}

func TestPutBlobWithTwoNodesDead(t *testing.T) {
	t.Parallel()
	d := startDesk(t, 3, nil)
	d.kill("n1")
	d.kill("n2")
	c := d.nodes["n0"]
	ctx, cancel := context.WithTimeout(t.Context(), 300*time.Millisecond) // it can only run out
	defer cancel()

	if ref, err := put(ctx, c, random(1, 1000), 1000); !consensus.HasCode(err, desk.NoQuorum) || ref != (blob.Ref{}) {
		t.Errorf("got %v, %v", ref, err)
	}

	gone, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := put(gone, c, random(1, 1000), 1000); !errors.Is(err, context.Canceled) {
		t.Errorf("a caller who has gone: %v", err)
	}

	d.waitUntil("nobody is owed what was not acknowledged", func() bool {
		return d.nodes["n0"].Files.PendingCopies("n1")+d.nodes["n0"].Files.PendingCopies("n2") == 0
	})
	if _, err := d.get("n0", blob.Hash{1}); !consensus.HasCode(err, desk.NoQuorum) {
		t.Errorf("a file that the dead may have: %v", err)
	}

	d.open("n1")
	ref := d.put("n0", 1, 1000) // the same content
	if got := d.nodesWithFile(ref.Hash); len(got) != 2 {
		t.Errorf("acknowledged and on %v", got)
	}
}

// A node that comes back while a file is put is counted.
func TestPutBlobWaitsForAMajority(t *testing.T) {
	t.Parallel()
	d := startDesk(t, 3, nil)
	d.kill("n1")
	d.kill("n2")
	done := make(chan error, 1)
	var ref blob.Ref

	go func() {
		ctx, cancel := context.WithTimeout(context.Background(), stepTimeout)
		defer cancel()
		var err error
		ref, err = put(ctx, d.nodes["n0"], random(1, 1000), 1000)
		done <- err
	}()

	d.waitUntil("it is under way", func() bool { return d.nodes["n0"].Files.PendingCopies("n1") == 1 })
	d.open("n1")
	if err := <-done; err != nil {
		t.Fatal(err)
	}
	if got := d.nodesWithFile(ref.Hash); len(got) != 2 {
		t.Errorf("acknowledged and on %v", got)
	}
}

func TestOpenBlobPullsOnDemand(t *testing.T) {
	t.Parallel()
	d := startDesk(t, 3, nil)
	d.kill("n2")
	ref := d.put("n0", 1, 300_000)
	d.kill("n0") // with it goes what it owed
	d.open("n2")
	if d.nodes["n2"].Files.Has(ref.Hash.String()) {
		t.Fatal("it is there already")
	}

	var wg sync.WaitGroup
	for range 20 { // all wait for the same pull
		wg.Go(func() { d.assertServesFile("n2", ref) })
	}

	wg.Wait()
	if got := d.nodesWithFile(ref.Hash); len(got) != 3 {
		t.Errorf("it is on %v", got)
	}
	if _, err := d.get("n2", blob.Hash{1}); !consensus.HasCode(err, desk.NoQuorum) {
		t.Errorf("a file that the dead node may have: %v", err)
	}

	d.open("n0")
	d.waitUntil("a file that nobody has is known not to be", func() bool {
		_, err := d.get("n2", blob.Hash{1})
		return consensus.HasCode(err, desk.NotFound)
	})
}

// What comes from a peer is kept only when it is what the hash says; then the next one is asked.
func TestOpenBlobFromADamagedNode(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	for how, harm := range map[string]func(data []byte) []byte{
		"a bit turned": func(data []byte) []byte { data[len(data)/2] ^= 1; return data },
		"cut short":    func(data []byte) []byte { return data[:1000] },
	} {
		t.Run(how, func(t *testing.T) {
			d := startDesk(t, 3, nil)
			d.kill("n2")
			ref := d.put("n0", 1, 300_000)
			name := ref.Hash.String()
			path := filepath.Join(d.dir, "n0", "blobs", name[:2], name[2:])
			data, err := os.ReadFile(path)
			if err != nil {
				t.Fatal(err)
			}
			if err := os.WriteFile(path, harm(data), 0o600); err != nil {
				t.Fatal(err)
			}

			c := d.open("n2")
			d.waitReady()
			d.waitUntil("the others answer it", func() bool {
				f, _, err := c.Files.Open(t.Context(), ref.Hash.String())
				return err == nil && f.Close() == nil
			})

			k := c // whichever is asked first
			for range 4 {
				d.assertServesFile("n2", ref)
				if err := errors.Join(k.blobs.Unpin(ref.Hash), k.blobs.Remove(ref.Hash)); err != nil {
					t.Fatal(err)
				}
			}
		})
	}
}

func TestScrubRefetchesDamagedFiles(t *testing.T) {
	t.Parallel()
	d := startDesk(t, 3, nil)
	ref := d.put("n0", 1, 300_000)
	other := d.put("n0", 2, 1000)
	d.waitUntil("all have them", func() bool { return len(d.nodesWithFile(ref.Hash)) == 3 && len(d.nodesWithFile(other.Hash)) == 3 })
	name := ref.Hash.String()
	if err := os.Truncate(filepath.Join(d.dir, "n1", "blobs", name[:2], name[2:]), 299_999); err != nil {
		t.Fatal(err)
	}
	if err := d.nodes["n1"].Files.Scrub(t.Context(), 0); err != nil {
		t.Fatal(err)
	}

	if got := d.nodesWithFile(ref.Hash); len(got) != 3 {
		t.Errorf("after the scrub it is whole on %v", got)
	}
}

// Files don't go through memory: 25 MB cost all three nodes together less than 8 MiB.
func TestLargeFilesTakeLittleMemory(t *testing.T) {
	testenv.SkipIfShort(t)
	const size = 25_000_000
	d := startDesk(t, 3, nil)
	d.put("n0", 1, 1000)
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	ref := d.put("n0", 2, size)
	d.waitUntil("all have it", func() bool {
		return d.nodes["n0"].Files.PendingCopies("n1")+d.nodes["n0"].Files.PendingCopies("n2") == 0
	})
	runtime.ReadMemStats(&after)
	if n := after.TotalAlloc - before.TotalAlloc; n > 8<<20 {
		t.Errorf("putting took %d KiB of memory in all", n>>10)
	}

	d.kill("n2")
	s := d.disk("n2")
	if err := errors.Join(s.Unpin(ref.Hash), s.Remove(ref.Hash)); err != nil {
		t.Fatal(err)
	}

	c := d.open("n2")
	<-c.Ready()
	runtime.ReadMemStats(&before)
	f, n, err := c.Files.Open(t.Context(), ref.Hash.String())
	if err != nil || n != size {
		t.Fatalf("%d bytes, %v", n, err)
	}

	f.Close()
	runtime.ReadMemStats(&after)
	if n := after.TotalAlloc - before.TotalAlloc; n > 8<<20 {
		t.Errorf("pulling took %d KiB of memory in all", n>>10)
	}
	if got := d.nodesWithFile(ref.Hash); len(got) != 3 {
		t.Errorf("it is on %v", got)
	}
}

// A node that stops while files come and go lets all who wait go.
func TestCloseDuringFileTransfers(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	d := startDesk(t, 3, nil)
	var wg sync.WaitGroup
	c := d.nodes["n1"]
	begun := make(chan struct{}, 100)

	for i := range int64(20) {
		wg.Go(func() {
			begun <- struct{}{}
			ref, err := put(context.Background(), c, random(i, 2_000_000), 2_000_000)
			if err != nil && !consensus.HasCode(err, desk.Stopping) {
				t.Errorf("put: %v", err)
			}
			if err == nil && len(d.nodesWithFile(ref.Hash)) < 2 {
				t.Error("acknowledged and not on a majority")
			}
		})
		wg.Go(func() {
			_, _, err := c.Files.Open(context.Background(), blob.Hash{byte(i)}.String())
			if !consensus.HasCode(err, desk.Stopping) && !consensus.HasCode(err, desk.NotFound) && !consensus.HasCode(err, desk.NoQuorum) {
				t.Errorf("open: %v", err)
			}
		})
	}

	for range 20 {
		<-begun
	}

	d.kill("n1")
	wg.Wait()
}

// BenchmarkPutBlob is files of 1 MB, one after the other and eight at once, over desks of one and
// three nodes here.
func BenchmarkPutBlob(b *testing.B) {
	for _, nodes := range []int{1, 3} {
		for _, writers := range []int64{1, 8} {
			b.Run(fmt.Sprintf("nodes=%d/writers=%d", nodes, writers), func(b *testing.B) {
				d := startDesk(b, nodes, nil)
				c := d.nodes[d.leader()]
				b.SetBytes(1_000_000)
				b.ResetTimer()
				var wg sync.WaitGroup

				for w := range writers {
					wg.Go(func() {
						var key [32]byte
						key[0] = byte(w)
						r := rand.NewChaCha8(key)
						for range (int64(b.N) + writers - 1 - w) / writers {
							if _, err := put(context.Background(), c, io.LimitReader(r, 1_000_000), 0); err != nil {
								b.Error(err)
								return
							}
						}
					})
				}

				wg.Wait()
			})
		}
	}
}

// put keeps a file on the desk.
func put(ctx context.Context, c *Cluster, r io.Reader, limit int64) (blob.Ref, error) {
	name, size, err := c.Files.Put(ctx, r, limit)
	if err != nil {
		return blob.Ref{}, err
	}
	hash, err := blob.ParseHash(name)
	return blob.Ref{Hash: hash, Size: size}, err
}
