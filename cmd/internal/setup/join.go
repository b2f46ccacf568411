// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node"
	"refdesk/cmd/internal/node/datadir"
	"refdesk/cmd/internal/node/keyring"
	"refdesk/cmd/internal/node/peers"
	"refdesk/cmd/internal/node/preflight"
)

// JoinOptions are the options of `refdesk join`.
type JoinOptions struct {
	Token   string
	Dir     string
	ID      string
	Cluster string // host:port between nodes, of this one
	Address string // where the other nodes reach that; "" = Cluster
	URL     string // where patrons reach this node; "" = as the others
	HTTP    string
	XMPP    string
	Set     []string
	Tell    io.Writer // progress

	note func(step string) // tests
}

// joinAttempt is what a machine stores about joining, so that it can continue after a crash.
type joinAttempt struct{ ID, Address string }

// Joined is the result of Join.
type Joined struct {
	File  string // configuration
	Nodes int    // that vote, with this one
}

// Join makes this machine a node of a running desk: it gets its certificate and the desk's key, catches up, and is ready to serve. It votes
// as soon as it serves. Broken off at any point it is done again with the same words, and goes on.
func Join(ctx context.Context, o JoinOptions) (r Joined, err error) {
	token, err := peers.ParseToken(o.Token)
	if err != nil {
		return r, err
	}
	dir, err := filepath.Abs(o.Dir)
	if err != nil {
		return r, fmt.Errorf("directory %s: %w", o.Dir, err)
	}
	r.File = filepath.Join(dir, configFile)
	// Before the desk is asked: what is wrong here must not cost the token.
	if _, err := o.config(""); err != nil {
		return r, err
	}
	if err := preflight.Available(ctx, filepath.Join(dir, dataDir), o.Cluster); err != nil {
		return r, err
	}
	defer func() {
		if err != nil && errors.Is(ctx.Err(), context.Canceled) {
			err = errors.New("interrupted; run it again with the same words, and it goes on")
		}
	}()
	defer func() { err = errors.Join(err, HandOver(dir, ".")) }()
	resumed, err := o.begin(dir)
	if err != nil {
		return r, err
	}
	if _, err := os.Stat(r.File); errors.Is(err, fs.ErrNotExist) {
		if err := o.request(ctx, dir, token); err != nil {
			if !resumed && errors.Is(err, peers.ErrJoinRefused) {
				err = errors.Join(err, forget(dir)) // the next attempt may use another id
			}
			return r, err
		}
	}
	cfg, err := config.Load(r.File)
	if err != nil {
		return r, err
	}
	if err := o.step(ctx, "read the history"); err != nil {
		return r, err
	}
	r.Nodes, err = o.catchUp(ctx, cfg)
	return r, err
}

// step marks a point after which something new stays on the disk. Tests stop there.
func (o JoinOptions) step(ctx context.Context, what string) error {
	if o.note != nil {
		o.note(what)
	}
	return ctx.Err()
}

// silenceTimeout is the time without a word from the desk's nodes after which the machine gives up: the desk calls, and can't reach it.
const silenceTimeout = time.Minute

// catchUp replicates the desk's history.
func (o JoinOptions) catchUp(ctx context.Context, cfg config.Config) (nodes int, err error) {
	fmt.Fprintf(o.Tell, "%s is admitted; it reads the desk's history now.\n", o.ID)
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	p := progress{w: o.Tell, heard: time.Now()}
	nodes, err = node.CatchUp(ctx, cfg, slog.New(slog.DiscardHandler), func(applied, last uint64) {
		if p.tell(applied, last); time.Since(p.heard) > silenceTimeout {
			stop(fmt.Errorf("for a minute no node of the desk has reached this machine at %s; open that port between the machines or name another --address, then run it again", o.peerAddress()))
		}
	})
	if why := context.Cause(ctx); err != nil && why != nil {
		err = why
	}
	if errors.Is(err, peers.ErrLeft) {
		err = fmt.Errorf("%s was taken out of the desk, and an id never comes back; join with a new token, another --id and another directory", o.ID)
	}
	return nodes, err
}

// begin creates the directory, or finds the one of an earlier attempt. The note of the attempt comes first: with it whatever else is there
// is ours.
func (o JoinOptions) begin(dir string) (resumed bool, err error) {
	want := joinAttempt{ID: o.ID, Address: o.peerAddress()}
	var was joinAttempt
	data, err := os.ReadFile(filepath.Join(dir, attemptFile))
	resumed = err == nil && json.Unmarshal(data, &was) == nil
	switch {
	case resumed && was.ID != want.ID && exists(dir, certFile):
		return resumed, fmt.Errorf("%s is that of %s, which the desk has admitted; go on with --id %s or, if it was taken out since, empty the directory first", dir, was.ID, was.ID)
	case resumed && was != want: // the desk has to hear of the address
		if err := os.Remove(filepath.Join(dir, configFile)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return resumed, fmt.Errorf("write another address: %w", err)
		}
	case !resumed:
		if err := empty(dir); err != nil {
			return resumed, err
		}
	}
	if was != want {
		if err := os.MkdirAll(dir, 0o700); err != nil {
			return resumed, fmt.Errorf("make directory: %w; choose another", err)
		}
		if data, err = json.Marshal(want); err != nil {
			return resumed, err
		}
		if err := save(filepath.Join(dir, attemptFile), data, 0o600); err != nil {
			return resumed, err
		}
	}
	if err := os.MkdirAll(filepath.Join(dir, dataDir), 0o700); err != nil {
		return resumed, fmt.Errorf("make directory: %w; choose another", err)
	}
	return resumed, nil
}

// forget removes the files of an attempt that the desk refused. The note of the attempt goes last.
func forget(dir string) error {
	return errors.Join(os.Remove(filepath.Join(dir, keyFile)), os.Remove(filepath.Join(dir, dataDir)), os.Remove(filepath.Join(dir, attemptFile)))
}

func (o JoinOptions) peerAddress() string {
	return config.Cluster{Listen: o.Cluster, Address: o.Address}.PeerAddress()
}

// request asks the desk to admit this machine, and stores what it gets. The configuration comes last: with it the directory is whole.
func (o JoinOptions) request(ctx context.Context, dir string, token peers.Token) error {
	key, err := os.ReadFile(filepath.Join(dir, keyFile))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("read the node's key: %w", err)
	}
	csr, key, err := peers.NewJoinRequest(o.ID, key)
	if err != nil {
		return err
	}
	if err := o.step(ctx, "keep the key"); err != nil {
		return err
	}
	if err := save(filepath.Join(dir, keyFile), key, 0o600); err != nil {
		return err
	}
	if err := o.step(ctx, "ask the desk"); err != nil {
		return err
	}
	q := peers.JoinRequest{Secret: token.Secret, Node: o.ID, Address: o.peerAddress(), URL: o.URL, CSR: csr, Level: desk.Level}
	reply, err := o.requestAny(ctx, token, q)
	if err != nil {
		return err
	}
	text, err := o.config(reply.Shared)
	if err != nil {
		return err
	}
	if err := o.step(ctx, "note the desk's nodes"); err != nil {
		return err
	}
	if err := datadir.WriteJoined(filepath.Join(dir, dataDir), reply.Members); err != nil {
		return err
	}
	for _, f := range []struct {
		name string
		data []byte
		mode fs.FileMode
	}{
		{filepath.Join(dataDir, keyring.File), reply.DeskKey, 0o600},
		{caFile, reply.CA, 0o644},
		{certFile, reply.Cert, 0o644},
		{serverCertFile, reply.Server, 0o644},
		{configFile, text, 0o600},
	} {
		if err := o.step(ctx, "write "+f.name); err != nil {
			return err
		}
		if err := save(filepath.Join(dir, f.name), f.data, f.mode); err != nil {
			return err
		}
	}
	return nil
}

// requestAny asks one node after another until one answers.
func (o JoinOptions) requestAny(ctx context.Context, token peers.Token, q peers.JoinRequest) (peers.JoinReply, error) {
	var last error
	for _, addr := range token.Addresses {
		fmt.Fprintf(o.Tell, "Asking the desk at %s …\n", addr)
		reply, err := peers.AskToJoin(ctx, addr, token.Fingerprint, q)
		if err == nil || errors.Is(err, peers.ErrJoinRefused) {
			return reply, err
		}
		last = fmt.Errorf("%s: %w", addr, err)
	}
	return peers.JoinReply{}, fmt.Errorf("no node of the desk could be asked: %w; open the port between the machines, or make a new token on a node that is up", last)
}

// config returns the configuration file of the new node: what all nodes share, and its own addresses.
func (o JoinOptions) config(shared string) ([]byte, error) {
	c, _, err := config.ParseKnown("the desk's configuration", []byte(shared)) // a newer node may know more keys
	if err != nil {
		return nil, err
	}
	c.Desk.Dir = dataDir
	c.HTTP.Listen, c.XMPP.Listen = o.HTTP, o.XMPP
	c.HTTP.PublicURL = cmp.Or(o.URL, c.HTTP.PublicURL)
	c.Cluster.ID, c.Cluster.Listen, c.Cluster.Address = o.ID, o.Cluster, o.Address
	c.Cluster.CA, c.Cluster.Cert, c.Cluster.Key = caFile, certFile, keyFile
	c.TLS.Cert, c.TLS.Key = serverCertFile, keyFile
	for _, s := range o.Set {
		if err := config.Set(&c, s); err != nil {
			return nil, err
		}
	}
	return c.Commented()
}

// progress reports at most twice a second how far the node is, and remembers when a node of the desk was last heard.
type progress struct {
	w           io.Writer
	last, heard time.Time
	done        uint64
}

func (p *progress) tell(applied, last uint64) {
	if last > 0 {
		p.heard = time.Now()
	}
	if last == 0 || time.Since(p.last) < 500*time.Millisecond || applied == p.done && applied > 0 {
		return
	}
	p.last, p.done = time.Now(), applied
	fmt.Fprintf(p.w, "  %d of %d entries\n", applied, last)
}
