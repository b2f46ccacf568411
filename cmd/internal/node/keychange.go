// SPDX-License-Identifier: Apache-2.0

package node

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"time"

	"refdesk/cluster"
	"refdesk/cluster/desk"
	"refdesk/cluster/desk/sheet"
	"refdesk/cluster/lifetime"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/ctl"
)

// The desk gets a new key in two rounds, while it runs. In the first each node gets the key from another one and keeps it beside its own
// (newKeyFile); the records only say who has it. Then the nodes start again with it, one after the other, and the old authority counts
// until the last one has. All of it goes on by itself after any crash.

// errNewKey stops a node that has to start again with the desk's new key.
var errNewKey = errors.New("the node starts again with the desk's new key")

// Serve opens a node, runs it as Run does, and starts it again whenever it has to use a new key of the desk. Temporary files, such as
// uploads that are coming in, lie where the next start takes what a killed node has left.
func Serve(ctx context.Context, cfg config.Config, around Options, log *slog.Logger) error {
	temporary, err := filepath.Abs(filepath.Join(cfg.Desk.Dir, cluster.SavingDir))
	if err == nil {
		err = os.Setenv("TMPDIR", temporary)
	}
	if err != nil {
		return err
	}
	for {
		n, err := open(cfg, around, log)
		if err != nil {
			return err
		}
		if program, err := os.Executable(); err == nil {
			n.SearchFiles(program)
			sheet.ReadApart(program)
		}
		if err := n.Run(ctx); !errors.Is(err, errNewKey) {
			return err
		}
		cfg = n.file()
	}
}

// keyRetry is the interval at which a node checks on a change to a new key.
const keyRetry = time.Second

// followKeys does this node's part of each change to a new key.
func (n *Node) followKeys(ctx context.Context) error {
	for {
		pending, err := n.takePart(ctx)
		if errors.Is(err, errNewKey) {
			return err
		}
		if err != nil && ctx.Err() == nil {
			n.log.Warn("the change to the desk's new key waits", "err", err)
		}
		var again <-chan time.Time
		if pending {
			again = time.After(keyRetry)
		}
		select {
		case <-n.keyNews:
		case <-again:
		case <-ctx.Done():
			return nil
		}
	}
}

// takePart does what this node can do at the moment for a change to a new key. It reports whether one is under way; errNewKey says that the
// node has to start again.
func (n *Node) takePart(ctx context.Context) (pending bool, err error) {
	n.keyMu.Lock()
	defer n.keyMu.Unlock()
	c, old, err := n.keyChange(ctx)
	if err != nil {
		return true, err
	}
	if c == nil {
		if n.keys.next != nil { // all nodes have a certificate of the new authority
			n.keys.next = nil
			err = n.store.TrustAuthorities()
		}
		return false, err
	}
	self := n.cfg.Cluster.ID
	if c.Hash == keyHash(n.keys.key) {
		if slices.Contains(c.Using, self) {
			return true, nil
		}
		return true, n.confirmKey(ctx, c.Hash, true)
	}
	next, err := n.newKeyFor(ctx, &c.DeskKey)
	if err != nil {
		return true, err
	}
	if len(c.Cert) > 0 && len(old) > 0 {
		if err := n.store.TrustAuthorities(c.Cert); err != nil {
			return true, err
		}
	}
	n.keys.next = next
	if !slices.Contains(c.Have, self) {
		return true, n.confirmKey(ctx, c.Hash, false)
	}
	if c.Turn != self {
		return true, nil
	}
	next.Use = true
	if err := next.save(n.cfg.Desk.Dir); err != nil {
		return true, err
	}
	n.log.Info("this node starts again with the desk's new key")
	return true, errNewKey
}

// keyChange returns the current change to a new key, or nil, and the certificate of the authority that is still in use.
func (n *Node) keyChange(ctx context.Context) (c *desk.KeyChange, authority []byte, err error) {
	err = n.store.View(ctx, n.actor(), func(r desk.Reader) (err error) {
		c = r.KeyChange()
		authority, _, err = r.Authority()
		return desk.IgnoreNotFound(err)
	})
	return c, authority, err
}

// newKeyFor returns the new key on this node's disk. If it isn't there yet it comes from another node.
func (n *Node) newKeyFor(ctx context.Context, k *desk.DeskKey) (*newKey, error) {
	next, err := readNewKey(n.cfg.Desk.Dir)
	if err != nil || next != nil && keyHash(next.Key) == k.Hash {
		return next, err
	}
	key, err := n.store.FetchKey(ctx, k.Hash)
	if err != nil {
		return nil, err
	}
	next = &newKey{Key: key, Cert: k.Cert, Authority: k.Authority, Older: k.Older}
	return next, next.save(n.cfg.Desk.Dir)
}

func (n *Node) confirmKey(ctx context.Context, hash string, using bool) error {
	_, err := n.do(ctx, &desk.ConfirmDeskKey{Node: n.cfg.Cluster.ID, Hash: hash, Using: using})
	return err
}

// keyByHash returns the new key for another node.
func (n *Node) keyByHash(hash string) []byte {
	next, err := readNewKey(n.cfg.Desk.Dir)
	if err != nil || next == nil || keyHash(next.Key) != hash {
		return nil
	}
	return next.Key
}

// KeyChangeState is the progress of a change to a new key.
type KeyChangeState struct {
	Hash  string   // of the new key
	Nodes []string // all of the desk
	Have  []string
	Using []string
	Over  bool

	// Resealed reports, once the change is over, that no stored secret uses an old key.
	Resealed bool
	// OldKeyFile names the replaced key in the data directory. Nodes of 0.4.0 leave it empty.
	OldKeyFile string
}

// KeyChangeArgs names a change by the hash of its key.
type KeyChangeArgs struct{ Hash string }

// startKeyChange starts a change to a new key, or finds the one that is under way.
func (n *Node) startKeyChange(ctx context.Context, _ struct{}) (KeyChangeState, error) {
	n.keyMu.Lock()
	defer n.keyMu.Unlock()
	c, authority, err := n.keyChange(ctx)
	if err != nil || c != nil {
		return stateOf(c), err
	}
	members, err := n.store.Members.List(ctx)
	if err != nil {
		return KeyChangeState{}, err
	}
	last := ""
	for _, m := range members {
		if !m.Up {
			return KeyChangeState{}, fmt.Errorf("%[1]s can't be reached, and every node has to get the new key; start it, or take it out (refdesk leave --node %[1]s)", m.ID)
		}
		if m.Leads {
			last = m.ID
		}
	}
	if len(n.keys.older) >= maxOlderKeys {
		return KeyChangeState{}, fmt.Errorf("the desk has had %d keys, as many as it can keep; restore a backup as a new desk to begin afresh", maxOlderKeys+1)
	}
	next, err := n.makeKey(len(authority) > 0)
	if err != nil {
		return KeyChangeState{}, err
	}
	x := &desk.ReplaceDeskKey{Hash: keyHash(next.Key), Cert: next.Cert, Authority: next.Authority, Older: next.Older, Last: last}
	if err := n.doAsAdmin(ctx, x); err != nil {
		return KeyChangeState{}, err
	}
	n.keyNews.Set()
	return KeyChangeState{Hash: x.Hash}, nil
}

// maxOlderKeys limits how many older keys a desk can have: mail has a letter for each.
const maxOlderKeys = 25

// makeKey creates a new key on this node's disk, with an authority if the desk has one. A key that an earlier try left there is taken.
func (n *Node) makeKey(authority bool) (*newKey, error) {
	next, err := readNewKey(n.cfg.Desk.Dir)
	if err != nil || next != nil && keyHash(next.Key) != keyHash(n.keys.key) {
		return next, err
	}
	next = &newKey{Key: make([]byte, keySize)}
	rand.Read(next.Key) // never fails
	next.Older = sealOlder(next.Key, n.keys.all())
	if authority {
		_, c, err := newSealedAuthority("refdesk "+n.cfg.Desk.Domain, next.Key)
		if err != nil {
			return nil, err
		}
		next.Cert, next.Authority = c.Cert, c.Key
	}
	return next, next.save(n.cfg.Desk.Dir)
}

// keyChangeState returns the progress of a change. It reseals the stored secrets before it reports
// the end, so that "refdesk rekey" doesn't return while the old key still opens them.
func (n *Node) keyChangeState(ctx context.Context, a KeyChangeArgs) (KeyChangeState, error) {
	c, _, err := n.keyChange(ctx)
	if err != nil {
		return KeyChangeState{}, err
	}
	if c != nil && c.Hash == a.Hash {
		return stateOf(c), nil
	}
	if !n.keys.hasUsed(a.Hash) { // a follower may not have applied the start of the change yet
		return KeyChangeState{Hash: a.Hash}, nil
	}

	state := KeyChangeState{Hash: a.Hash, Over: true}
	if len(n.keys.older) > 0 {
		state.OldKeyFile = filepath.Base(oldKeyFile(n.cfg.Desk.Dir, n.keys.older[0]))
	}
	state.Resealed, err = n.resealSecrets(ctx)
	return state, err
}

func stateOf(c *desk.KeyChange) KeyChangeState {
	if c == nil {
		return KeyChangeState{}
	}
	return KeyChangeState{Hash: c.Hash, Nodes: c.Nodes, Have: c.Have, Using: c.Using}
}

// ChangeKey gives the desk that runs on dir a new key, and waits until all nodes use it. The node on dir starts again meanwhile. It returns
// the file with the old key, and whether the stored secrets were resealed.
func ChangeKey(ctx context.Context, dir string, report Progress) (old string, resealed bool, err error) {
	var s KeyChangeState
	if err := ctl.Call(ctx, dir, "key change", nil, &s); err != nil {
		return "", false, err
	}
	heard := time.Now()
	for !s.Over {
		if !lifetime.Sleep(ctx, pollEvery) {
			return "", false, fmt.Errorf("the change goes on without this program; refdesk status says how far it is (%w)", ctx.Err())
		}
		var next KeyChangeState
		err := ctl.Call(ctx, dir, "key change state", KeyChangeArgs{Hash: s.Hash}, &next)
		if err != nil && time.Since(heard) > keyPatience {
			return "", false, fmt.Errorf("the node has not come back; look at its log: %w", err)
		}
		if err != nil {
			continue
		}
		heard, s = time.Now(), next
		if len(s.Have) < len(s.Nodes) {
			report("bring the new key to the nodes", int64(len(s.Have)), int64(len(s.Nodes)))
		} else if len(s.Nodes) > 0 {
			report("start the nodes again with it, one after the other", int64(len(s.Using)), int64(len(s.Nodes)))
		}
	}
	return filepath.Join(dir, cmp.Or(s.OldKeyFile, datedKeyFile())), s.Resealed, nil
}

// keyPatience limits how long a node may take to come back with the new key.
const keyPatience = 2 * time.Minute
