// SPDX-License-Identifier: Apache-2.0

package node

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"net"
	"time"

	"refdesk/cluster"
	"refdesk/cluster/consensus"
	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/cluster/lib/lifetime"
	"refdesk/cluster/peer"
	"refdesk/cluster/wire"
	"refdesk/cmd/internal/buildinfo"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/clusterca"
	"refdesk/cmd/internal/node/datadir"
	"refdesk/cmd/internal/node/keyring"
	"refdesk/cmd/internal/node/listeners"
	"refdesk/cmd/internal/node/relay"
	"refdesk/cmd/internal/node/replica"
	"refdesk/cmd/internal/node/searcher"
	"refdesk/cmd/internal/node/xmpplink"
	"refdesk/gateway/xmpp/router"
)

// openCluster opens the replicated store. Its callbacks can fire before the services are built.
func (n *Node) openCluster() error {
	cc, err := clusterConfig(n.cfg, n.keys, n.log)
	if err != nil {
		return err
	}

	cc.Now = n.opts.systemClock
	cc.Live = n.live
	cc.Hinted = n.receiveHint
	cc.Joining = n.handleJoin
	cc.Changed = n.nodesChanged
	cc.Asked = n.answerStanza
	cc.Forget = n.purgeIndex
	cc.DeskKey = func(hash string) []byte { return keyring.PendingByHash(n.cfg.Desk.Dir, hash) }
	cc.Problem = n.problemsForPeers
	cc.SearchModel = n.searchModelState
	cc.StaticDir = searcher.ModelDir // the model's vocabulary has common names

	// A single node can become the leader before Open returns.
	opened := make(chan struct{})
	cc.Calendars = func(ctx context.Context, now time.Time) ([]desk.Command, error) {
		if !lifetime.Wait(ctx, opened) {
			return nil, ctx.Err()
		}
		return n.calendars(ctx, now)
	}

	store, err := cluster.Open(cc)
	if err != nil {
		return err
	}

	n.store = &replica.Store{Cluster: store, NodeID: n.cfg.Cluster.ID, Hold: n.cfg.Cluster.Hold}
	close(opened)
	if cc.Listener != nil {
		n.hub.Broadcast = n.broadcast
	}
	return nil
}

// clusterConfig builds the cluster configuration and binds the peer listener, if one is configured.
func clusterConfig(cfg config.Config, keys keyring.Ring, log *slog.Logger) (cc cluster.Config, err error) {
	c := cfg.Cluster
	cc = cluster.Config{
		ID:      c.ID,
		Dir:     cfg.Desk.Dir,
		Hold:    c.Hold,
		Version: buildinfo.Version,
		Profile: cluster.Profile(c.Profile),
		Key:     keys.Current,
		Older:   keys.Older,
		Reserve: int64(c.Reserve) << 20,
		Log:     log,
		Address: c.PeerAddress(),
		URL:     cmp.Or(c.Peers[c.ID].URL, cfg.HTTP.PublicURL),
	}

	cc.Joined, err = datadir.ReadJoined(cfg.Desk.Dir)
	if err != nil {
		return cc, err
	}

	if len(c.Peers) > 1 {
		cc.Peers = map[string]string{}
		for id, p := range c.Peers {
			cc.Peers[id] = p.Address
		}
	}

	if c.Listen == "" {
		return cc, nil
	}

	cc.Identity, err = clusterca.Identity(cfg, keys, log)
	if err != nil {
		return cc, err
	}

	cc.Listener, err = net.Listen("tcp", c.Listen)
	if err != nil {
		return cc, listeners.Explain("cluster.listen", c.Listen, err)
	}
	return cc, nil
}

// nodesChanged is called when the membership or the desk key may have changed.
func (n *Node) nodesChanged() {
	if !n.isBuilt() {
		return // both are read when the services start
	}
	n.rotator.Wake()
	n.publisher.Update()
}

// calendars returns the commands that update the departments' calendars. If some cannot be built,
// it returns the others along with the error.
func (n *Node) calendars(ctx context.Context, now time.Time) ([]desk.Command, error) {
	var out []desk.Command
	var failed lifetime.ItemErrors
	err := n.store.View(ctx, replica.Admin(), func(r desk.Reader) error {
		for _, v := range r.Departments(desk.TimeOf(now)) {
			d, err := r.Department(v.ID)
			if err != nil {
				return err
			}

			special := rota.SpecialHoursOf(r, v.ID)
			r, err := r.Rota(v.ID)
			if err != nil {
				return err
			}

			calendar, err := rota.Expand(*d, special, r.Shifts, now)
			if err != nil {
				failed.Add(lifetime.ItemError("department", v.ID, err))
				continue
			}
			out = append(out, &desk.SetCalendar{Calendar: calendar})
		}
		return nil
	})

	return out, cmp.Or(err, failed.Err())
}

// broadcast sends an ephemeral message to the other nodes.
func (n *Node) broadcast(h wire.Hint) {
	if err := n.store.Hint(h); err != nil {
		n.log.Debug("failed to send ephemeral message", "err", err)
	}
}

// receiveHint dispatches an ephemeral message from another node.
func (n *Node) receiveHint(from string, h wire.Hint) {
	if !n.isBuilt() {
		return
	}

	switch h.Kind {
	case relay.StanzaKind:
		n.router.Relayed(from, h.Data)
	case xmpplink.HintKind:
		n.link.ReceiveStatus(h.Data)
	default:
		n.hub.Receive(h, n.pages.ApplyReadMarker)
	}
}

// handleJoin passes a join request on once the services exist.
func (n *Node) handleJoin(ctx context.Context, q peer.JoinRequest) (peer.JoinReply, error) {
	if !lifetime.Wait(ctx, n.built) {
		return peer.JoinReply{}, errors.New("the node is still starting; try again")
	}
	return n.peers.Admit(ctx, q)
}

func (n *Node) problemsForPeers() string {
	if !n.isBuilt() {
		return ""
	}
	return n.monitor.LocalReport()
}

func (n *Node) searchModelState() string {
	if !n.isBuilt() {
		return ""
	}
	return string(n.search.Model.State())
}

// live returns the sessions and chats connected to this node.
func (n *Node) live() (sessions []string, chats []uint64) {
	if !n.isBuilt() {
		return nil, nil
	}
	return append(n.router.LiveSessions(), n.pages.LiveSessions()...), n.widget.Attached()
}

// answerStanza passes an IQ from another node to the XMPP router.
func (n *Node) answerStanza(ctx context.Context, from string, s wire.Stanza) func() []byte {
	if !n.isBuilt() {
		return func() []byte { return nil }
	}
	return n.router.AnswerIQ(ctx, from, router.RelayedIQ{Seq: s.Seq, Stanza: s.XML})
}

// purgeIndex removes erased data from the search index.
func (n *Node) purgeIndex(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, purgeTimeout)
	defer cancel()
	select {
	case <-n.built:
		return n.search.Follower.PurgeDeleted(ctx)
	case <-ctx.Done():
		return ctx.Err()
	}
}

// purgeTimeout limits one purgeIndex call, which may have to wait for a backlog.
const purgeTimeout = 5 * time.Minute

// CatchUp runs only the replication layer until the node has caught up with the cluster it joined.
// It returns the number of members, including this node. waiting is optional, and is told if the node
// must wait for converted data.
func CatchUp(
	ctx context.Context, cfg config.Config, log *slog.Logger, report func(applied, last uint64), waiting func(why string),
) (nodes int, err error) {
	nodes, err = catchUp(ctx, cfg, log, report, waiting)
	if errors.Is(err, consensus.ErrBelowFloor) { // the leader has sent old commands, so fetch its database instead
		return catchUp(ctx, cfg, log, report, waiting)
	}
	return nodes, err
}

func catchUp(
	ctx context.Context, cfg config.Config, log *slog.Logger, report func(applied, last uint64), waiting func(why string),
) (nodes int, err error) {
	if err := convertOldData(ctx, cfg, waiting, log); err != nil {
		return 0, err
	}

	keys, err := keyring.Load(cfg)
	if err != nil {
		return 0, err
	}

	cc, err := clusterConfig(cfg, keys, log)
	if err != nil {
		return 0, err
	}

	cc.Learning = true
	c, err := cluster.Open(cc)
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, c.Close()) }()

	if err := c.Members.CatchUp(ctx, report); err != nil {
		return 0, err
	}

	// The node records may still include a removed node, because the last entries need not have been
	// applied yet. The Raft configuration that includes this node is newer than that removal.
	return len(c.Consensus.Servers()), nil
}
