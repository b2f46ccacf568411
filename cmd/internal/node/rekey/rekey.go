// SPDX-License-Identifier: Apache-2.0

// Package rekey rotates the desk key of a running cluster.
//
// A rotation has two phases. First, each node fetches the new key from a peer and saves it next to
// the current one; the Raft log records only which nodes have it. Then the nodes restart with it
// one at a time, and the old CA stays trusted until the last has done so. A rotation resumes after
// a crash.
package rekey

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/clusterca"
	"refdesk/cmd/internal/node/keyring"
	"refdesk/cmd/internal/node/replica"
)

// Rotator carries out one node's part of key rotations.
type Rotator struct {
	store  *replica.Store
	sealer *keyring.Sealer
	dir    string // data directory
	domain string // names the new CA
	log    *slog.Logger
	wakeup lifetime.Flag

	keyMu sync.Mutex // serializes rotation steps and guards keys.Next
	keys  keyring.Ring

	resealMu sync.Mutex // serializes resealSecrets
}

// New returns a Rotator for a node that started with the given keys.
func New(store *replica.Store, cfg config.Desk, keys keyring.Ring, sealer *keyring.Sealer, log *slog.Logger) *Rotator {
	return &Rotator{
		store:  store,
		sealer: sealer,
		dir:    cfg.Dir,
		domain: cfg.Domain,
		log:    log,
		wakeup: lifetime.NewFlag(),
		keys:   keys,
	}
}

// Wake makes Run check the state of the rotation. It never blocks.
func (r *Rotator) Wake() { r.wakeup.Set() }

// ErrRestart means that the node must restart to use the new desk key.
var ErrRestart = errors.New("the node is restarting with the new desk key")

// pollInterval is how often a node checks a rotation in progress.
const pollInterval = time.Second

var rotationJob = lifetime.Job{
	Name:   "key rotation",
	Impact: "The desk cannot finish switching to its new key.",
	Grace:  2 * time.Minute,
}

// Run takes part in rotations until ctx is done. It returns ErrRestart when it is this node's turn
// to switch keys.
func (r *Rotator) Run(ctx context.Context) error {
	for {
		pending, err := r.step(ctx)
		if errors.Is(err, ErrRestart) {
			return err
		}
		rotationJob.Report(ctx, r.log, err)

		var again <-chan time.Time
		if pending || err != nil {
			again = time.After(pollInterval)
		}

		select {
		case <-r.wakeup:
		case <-again:
		case <-ctx.Done():
			return nil
		}
	}
}

// step advances this node's part of a rotation and reports whether one is in progress.
func (r *Rotator) step(ctx context.Context) (pending bool, err error) {
	r.keyMu.Lock()
	defer r.keyMu.Unlock()

	c, old, err := r.current(ctx)
	if err != nil {
		return true, err
	}

	if c == nil {
		if r.keys.Next != nil { // all nodes use the new CA now
			r.keys.Next = nil
			err = r.store.TrustCAs()
		}
		return false, err
	}

	self := r.store.NodeID
	if c.Hash == keyring.Hash(r.keys.Current) {
		if slices.Contains(c.Using, self) {
			return true, nil
		}
		return true, r.confirmKey(ctx, c.Hash, true)
	}

	next, err := r.fetchPending(ctx, &c.DeskKey)
	if err != nil {
		return true, err
	}

	if len(c.Cert) > 0 && len(old) > 0 {
		if err := r.store.TrustCAs(c.Cert); err != nil {
			return true, err
		}
	}

	r.keys.Next = next
	if !slices.Contains(c.Have, self) {
		return true, r.confirmKey(ctx, c.Hash, false)
	}
	if c.Turn != self {
		return true, nil
	}

	next.Use = true
	if err := next.Save(r.dir); err != nil {
		return true, err
	}

	r.log.Info("restarting with the new desk key")
	return true, ErrRestart
}

// current returns the rotation in progress, or nil, and the certificate of the CA still in use.
func (r *Rotator) current(ctx context.Context) (c *desk.KeyChange, ca []byte, err error) {
	err = r.store.View(ctx, r.store.Actor(), func(reader desk.Reader) (err error) {
		c = reader.KeyChange()
		ca, _, err = reader.CA()
		return desk.IgnoreNotFound(err)
	})
	return c, ca, err
}

// fetchPending returns the pending key from disk, first fetching it from a peer if necessary.
func (r *Rotator) fetchPending(ctx context.Context, k *desk.DeskKey) (*keyring.Pending, error) {
	next, err := keyring.ReadPending(r.dir)
	if err != nil || (next != nil && keyring.Hash(next.Key) == k.Hash) {
		return next, err
	}

	key, err := r.store.FetchKey(ctx, k.Hash)
	if err != nil {
		return nil, err
	}

	next = &keyring.Pending{Key: key, Cert: k.Cert, CA: k.CA, Older: k.Older}
	return next, next.Save(r.dir)
}

func (r *Rotator) confirmKey(ctx context.Context, hash string, using bool) error {
	_, err := r.store.DoAsNode(ctx, &desk.ConfirmDeskKey{Node: r.store.NodeID, Hash: hash, Using: using})
	return err
}

// State is the progress of a rotation.
type State struct {
	Hash  string   // of the new key
	Nodes []string // all members
	Have  []string // members that have stored the new key
	Using []string // members that have restarted with it
	Down  []string // members that this node cannot reach
	Over  bool

	// Resealed reports, once the change is over, that no stored secret uses an old key.
	Resealed bool
	// OldKeyFile names the replaced key in the data directory.
	OldKeyFile string
}

// Args identify a rotation by the hash of its new key.
type Args struct{ Hash string }

// Start begins a rotation, or returns the one in progress.
func (r *Rotator) Start(ctx context.Context) (State, error) {
	r.keyMu.Lock()
	defer r.keyMu.Unlock()

	c, ca, err := r.current(ctx)
	if err != nil || c != nil {
		return stateOf(c), err
	}

	members, err := r.store.Members.List(ctx)
	if err != nil {
		return State{}, err
	}

	last := ""
	for _, m := range members {
		if !m.Up {
			return State{}, fmt.Errorf("%[1]s can't be reached, and every node needs the new key; start or remove it (refdesk leave --node %[1]s)", m.ID)
		}
		if m.Leads {
			last = m.ID
		}
	}

	if len(r.keys.Older) >= keyring.MaxOlder {
		return State{}, fmt.Errorf("the desk has reached the limit of %d keys; restore a backup as a new desk to reset it",
			keyring.MaxOlder+1)
	}

	next, err := r.generateKey(len(ca) > 0)
	if err != nil {
		return State{}, err
	}

	x := &desk.ReplaceDeskKey{
		Hash:  keyring.Hash(next.Key),
		Cert:  next.Cert,
		CA:    next.CA,
		Older: next.Older,
		Last:  last,
	}

	if err := r.store.DoAsAdmin(ctx, x); err != nil {
		return State{}, err
	}

	r.wakeup.Set()
	return State{Hash: x.Hash}, nil
}

// generateKey creates and saves a pending key, with a new CA if withCA is set. It reuses a key left
// by an earlier attempt.
func (r *Rotator) generateKey(withCA bool) (*keyring.Pending, error) {
	next, err := keyring.ReadPending(r.dir)
	if err != nil || (next != nil && keyring.Hash(next.Key) != keyring.Hash(r.keys.Current)) {
		return next, err
	}

	next = &keyring.Pending{Key: make([]byte, keyring.KeySize)}
	rand.Read(next.Key) // never fails
	next.Older = keyring.SealOlder(next.Key, r.keys.All())
	if withCA {
		_, c, err := clusterca.Generate("refdesk "+r.domain, next.Key)
		if err != nil {
			return nil, err
		}
		next.Cert = c.Cert
		next.CA = c.Key
	}

	return next, next.Save(r.dir)
}

// State returns the progress of a rotation. It reseals the stored secrets before it reports the
// end, so that "refdesk rekey" doesn't return while the old key still opens them.
func (r *Rotator) State(ctx context.Context, a Args) (State, error) {
	c, _, err := r.current(ctx)
	if err != nil {
		return State{}, err
	}
	if c != nil && c.Hash == a.Hash {
		state := stateOf(c)
		members, err := r.store.Members.List(ctx)
		for _, m := range members {
			if !m.Up {
				state.Down = append(state.Down, m.ID)
			}
		}
		return state, err
	}

	r.keyMu.Lock()
	used := r.keys.HasUsed(a.Hash)
	r.keyMu.Unlock()
	if !used { // a follower may not have applied the start of the change yet
		return State{Hash: a.Hash}, nil
	}

	state := State{Hash: a.Hash, Over: true}
	if len(r.keys.Older) > 0 {
		state.OldKeyFile = filepath.Base(keyring.OldKeyFile(r.dir, r.keys.Older[0]))
	}
	state.Resealed, err = r.resealSecrets(ctx)
	return state, err
}

func stateOf(c *desk.KeyChange) State {
	if c == nil {
		return State{}
	}
	return State{Hash: c.Hash, Nodes: c.Nodes, Have: c.Have, Using: c.Using}
}
