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
	"sync/atomic"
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
	Cluster string // host:port on which this node listens for peers
	Address string // host:port advertised to peers; "" = Cluster
	URL     string // this node's base URL for patrons; "" = the cluster's
	HTTP    string
	XMPP    string
	Set     []string
	Tell    io.Writer // receives progress messages

	onCheckpoint func(step string) // test hook, called at each checkpoint
}

// joinAttempt is what a machine stores about joining, so that it can continue after a crash.
type joinAttempt struct {
	ID      string `json:"ID"`
	Address string `json:"Address"`
}

// Joined is the result of Join.
type Joined struct {
	File  string // path of the configuration file
	Nodes int    // number of voters, including this node
}

// Join adds this machine to a running cluster: it obtains a certificate and the desk key, and
// catches up on the log. The node becomes a voter once it is started. If Join is interrupted,
// running it again with the same options resumes it.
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
	// Validate locally first, so that a mistake does not use up the token.
	if _, err := o.config(""); err != nil {
		return r, err
	}
	if err := preflight.Available(ctx, filepath.Join(dir, dataDir), o.Cluster); err != nil {
		return r, err
	}
	defer func() {
		if err != nil && errors.Is(ctx.Err(), context.Canceled) {
			err = errors.New("interrupted; run the same command again to resume")
		}
	}()
	defer func() { err = errors.Join(err, ChownToDirOwner(dir, ".")) }()

	resumed, err := o.begin(dir)
	if err != nil {
		return r, err
	}

	if _, err := os.Stat(r.File); errors.Is(err, fs.ErrNotExist) {
		if err := o.request(ctx, dir, token); err != nil {
			if !resumed && errors.Is(err, peers.ErrJoinRefused) {
				err = errors.Join(err, removeAttempt(dir)) // the next attempt may use another id
			}
			return r, err
		}
	}

	cfg, err := config.Load(r.File)
	if err != nil {
		return r, err
	}
	if err := o.checkpoint(ctx, "read the history"); err != nil {
		return r, err
	}

	r.Nodes, err = o.catchUp(ctx, cfg)
	return r, err
}

// checkpoint marks a point before a durable change. Tests interrupt Join there.
func (o JoinOptions) checkpoint(ctx context.Context, what string) error {
	if o.onCheckpoint != nil {
		o.onCheckpoint(what)
	}
	return ctx.Err()
}

// silenceTimeout is how long to wait for contact from the cluster before concluding that it cannot
// reach this node.
const silenceTimeout = time.Minute

// catchUp replicates the Raft log and returns the number of voters.
func (o JoinOptions) catchUp(ctx context.Context, cfg config.Config) (nodes int, err error) {
	fmt.Fprintf(o.Tell, "%s is admitted and is now replicating the desk's data.\n", o.ID)
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)

	p := progress{w: o.Tell, lastContact: time.Now()}
	var waited atomic.Bool // for converted data, which is no silence of the cluster
	nodes, err = node.CatchUp(ctx, cfg, slog.New(slog.DiscardHandler), func(applied, last uint64) {
		if waited.Swap(false) {
			p.lastContact = time.Now()
		}

		p.report(applied, last)
		if time.Since(p.lastContact) > silenceTimeout {
			stop(fmt.Errorf("no node could reach this machine at %s within a minute; open that port between the "+
				"machines or use another --address, then try again", o.peerAddress()))
		}
	}, func(why string) {
		waited.Store(true)
		fmt.Fprintln(o.Tell, why)
	})

	if why := context.Cause(ctx); err != nil && why != nil {
		err = why
	}
	if errors.Is(err, peers.ErrLeft) {
		err = fmt.Errorf("%s was removed from the cluster, and node IDs cannot be reused; join with a new token, another --id and another directory", o.ID)
	}
	return nodes, err
}

// begin creates the directory or resumes an earlier attempt. It writes attemptFile first, which
// marks the directory's other contents as ours.
func (o JoinOptions) begin(dir string) (resumed bool, err error) {
	want := joinAttempt{ID: o.ID, Address: o.peerAddress()}
	var previous joinAttempt
	data, err := os.ReadFile(filepath.Join(dir, attemptFile))
	resumed = err == nil && json.Unmarshal(data, &previous) == nil

	switch {
	case resumed && previous.ID != want.ID && exists(dir, certFile):
		return resumed, fmt.Errorf("%s belongs to node %s, which has already been admitted; resume with --id %s or, if it has "+
			"since been removed, empty the directory first", dir, previous.ID, previous.ID)
	case resumed && previous != want: // repeat the join request with the new address
		if err := os.Remove(filepath.Join(dir, configFile)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return resumed, fmt.Errorf("use another address: %w", err)
		}
	case !resumed:
		if err := checkEmpty(dir); err != nil {
			return resumed, err
		}
	}

	if previous != want {
		if err := os.MkdirAll(dir, 0o700); err != nil {
			return resumed, fmt.Errorf("create directory: %w; choose another", err)
		}

		data, err = json.Marshal(want)
		if err != nil {
			return resumed, err
		}
		if err := save(filepath.Join(dir, attemptFile), data, 0o600); err != nil {
			return resumed, err
		}
	}

	if err := os.MkdirAll(filepath.Join(dir, dataDir), 0o700); err != nil {
		return resumed, fmt.Errorf("create directory: %w; choose another", err)
	}
	return resumed, nil
}

// removeAttempt removes the files of a rejected attempt, attemptFile last.
func removeAttempt(dir string) error {
	return errors.Join(
		os.Remove(filepath.Join(dir, keyFile)),
		os.Remove(filepath.Join(dir, dataDir)),
		os.Remove(filepath.Join(dir, attemptFile)),
	)
}

func (o JoinOptions) peerAddress() string {
	return config.Cluster{Listen: o.Cluster, Address: o.Address}.PeerAddress()
}

// request sends the join request and stores the response. It writes the configuration last, which
// marks the directory as complete.
func (o JoinOptions) request(ctx context.Context, dir string, token peers.Token) error {
	key, err := os.ReadFile(filepath.Join(dir, keyFile))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("read the node's key: %w", err)
	}

	csr, key, err := peers.NewJoinRequest(o.ID, key)
	if err != nil {
		return err
	}
	if err := o.checkpoint(ctx, "save the key"); err != nil {
		return err
	}
	if err := save(filepath.Join(dir, keyFile), key, 0o600); err != nil {
		return err
	}

	if err := o.checkpoint(ctx, "contact the cluster"); err != nil {
		return err
	}

	q := peers.JoinRequest{
		Secret:  token.Secret,
		Node:    o.ID,
		Address: o.peerAddress(),
		URL:     o.URL,
		CSR:     csr,
		Level:   desk.Level,
	}

	reply, err := o.requestAny(ctx, token, q)
	if err != nil {
		return err
	}

	text, err := o.config(reply.Shared)
	if err != nil {
		return err
	}
	if err := o.checkpoint(ctx, "save cluster membership"); err != nil {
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
		if err := o.checkpoint(ctx, "write "+f.name); err != nil {
			return err
		}
		if err := save(filepath.Join(dir, f.name), f.data, f.mode); err != nil {
			return err
		}
	}

	return nil
}

// requestAny tries the token's nodes in turn until one responds.
func (o JoinOptions) requestAny(ctx context.Context, token peers.Token, q peers.JoinRequest) (peers.JoinReply, error) {
	var last error
	for _, addr := range token.Addresses {
		fmt.Fprintf(o.Tell, "Contacting the desk at %s …\n", addr)
		reply, err := peers.AskToJoin(ctx, addr, token.Fingerprint, q)
		if err == nil || errors.Is(err, peers.ErrJoinRefused) {
			return reply, err
		}
		last = fmt.Errorf("%s: %w", addr, err)
	}

	return peers.JoinReply{}, fmt.Errorf("could not reach any node: %w; open the port between the machines, or create a new token on a node that is up", last)
}

// config returns the configuration file of the new node: what all nodes share, and its own addresses.
func (o JoinOptions) config(shared string) ([]byte, error) {
	c, _, err := config.ParseKnown("the desk's configuration", []byte(shared)) // a newer node may know more keys
	if err != nil {
		return nil, err
	}

	c.Desk.Dir = dataDir
	c.HTTP.Listen = o.HTTP
	c.XMPP.Listen = o.XMPP
	c.HTTP.PublicURL = cmp.Or(o.URL, c.HTTP.PublicURL)
	c.Cluster.ID = o.ID
	c.Cluster.Listen = o.Cluster
	c.Cluster.Address = o.Address
	c.Cluster.CA = caFile
	c.Cluster.Cert = certFile
	c.Cluster.Key = keyFile
	c.TLS.Cert = serverCertFile
	c.TLS.Key = keyFile

	for _, s := range o.Set {
		if err := config.Set(&c, s); err != nil {
			return nil, err
		}
	}
	return c.EncodeWithComments()
}

// progress prints catch-up progress at most twice a second, and records the last contact with the
// cluster.
type progress struct {
	w                       io.Writer
	lastReport, lastContact time.Time
	done                    uint64
}

func (p *progress) report(applied, last uint64) {
	if last > 0 {
		p.lastContact = time.Now()
	}
	if last == 0 || time.Since(p.lastReport) < 500*time.Millisecond || (applied == p.done && applied > 0) {
		return
	}

	p.lastReport = time.Now()
	p.done = applied
	fmt.Fprintf(p.w, "  %d of %d entries\n", applied, last)
}
