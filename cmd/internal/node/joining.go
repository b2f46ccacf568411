// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"path/filepath"
	"slices"
	"time"

	"refdesk/cluster"
	"refdesk/cluster/desk"
	"refdesk/cluster/disk"
	"refdesk/cluster/egress"
	"refdesk/cluster/lifetime"
	"refdesk/cluster/peer"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/ctl"
)

// JoinRequest and JoinReply are the two words between a machine that joins and the desk.
type (
	JoinRequest = peer.JoinRequest
	JoinReply   = peer.JoinReply
)

// NewJoinRequest, AskToJoin and ErrJoinRefused are the machine's side of it.
var (
	NewJoinRequest = peer.NewRequest
	AskToJoin      = peer.Join
	ErrJoinRefused = peer.ErrJoinRefused
)

// admit answers a machine that wants to become a node.
func (n *Node) admit(ctx context.Context, q peer.JoinRequest) (peer.JoinReply, error) {
	if !lifetime.Wait(ctx, n.built) {
		return peer.JoinReply{}, errors.New("the node that was asked is just starting; try again")
	}
	if !config.IsNodeID(q.Node) {
		return peer.JoinReply{}, errors.New("a node's id is made of small letters, digits and hyphens, 32 at most")
	}
	a, ca, err := n.authority(ctx)
	if err != nil {
		return peer.JoinReply{}, err
	}
	cert, server, print, err := a.Admit(q.Node, q.CSR, ServerHosts(n.cfg, q.URL), time.Now())
	if err != nil {
		return peer.JoinReply{}, err
	}
	_, err = n.store.Do(ctx, once(n.actor(), &desk.AdmitNode{
		Token: hashOf(q.Secret), Node: q.Node, Address: q.Address, URL: q.URL, Key: print, Level: q.Level,
	}))
	if err != nil {
		return peer.JoinReply{}, refusedNode(err, q)
	}
	r := peer.JoinReply{CA: ca, Cert: cert, Server: server, DeskKey: n.keys.key, Members: map[string]string{q.Node: q.Address}}
	members, err := n.store.Members.List(ctx)
	for _, m := range members {
		r.Members[m.ID] = m.Address
	}
	if err != nil {
		return r, err
	}
	cfg, err := n.fileWithSites()
	r.Shared = sharedConfig(cfg)
	return r, err
}

// refusedNode returns the error for a machine that may not join.
func refusedNode(err error, q peer.JoinRequest) error {
	var e *desk.Error
	if !errors.As(err, &e) {
		return err
	}
	switch {
	case e.Field == "token" && e.Code == desk.NotFound:
		return errors.New("the desk knows no such token; make a new one with refdesk token")
	case e.Field == "token" && e.Code == desk.Over:
		return errors.New("the token has expired; make a new one with refdesk token")
	case e.Field == "token" && e.Code == desk.Conflict:
		return errors.New("the token was used by another machine; make a new one with refdesk token")
	case e.Field == "node" && e.Code == desk.Over:
		return fmt.Errorf("there was a node %s once, and an id never comes back; choose another", q.Node)
	case e.Field == "node" && e.Code == desk.Exists:
		return fmt.Errorf("there is a node %s already; choose another id (if it is one that is lost, refdesk leave --node %s takes it out)", q.Node, q.Node)
	case e.Field == "key":
		return errors.New("the desk is changing to a new key; refdesk status says when that is done, then try again")
	case e.Field == "level":
		return errors.New("this program is older than what the desk has turned on; join with the program that the other nodes run")
	}
	return sentence(err)
}

// standaloneConfig returns a node's configuration as that of the only node of a desk, for a backup. Certificates are not in it.
func standaloneConfig(cfg config.Config) config.Config {
	c, l := cfg.Clone(), cfg.Cluster
	c.Desk.Dir, c.TLS = config.Default().Desk.Dir, config.TLS{ACME: cfg.TLS.ACME}
	c.Cluster = config.Cluster{ID: l.ID, Listen: l.Listen, Profile: l.Profile, Reserve: l.Reserve, Peers: map[string]config.Peer{}}
	if at := l.PeerAddress(); at != l.Listen {
		c.Cluster.Address = at
	}
	if c.Mail.User == "" { // else the file that it is to have under the same name; its content stays here
		c.Mail.PasswordFile = ""
	}
	if c.Mail.IMAP == "" {
		c.Mail.IMAPPasswordFile = ""
	}
	return c
}

// sharedConfig returns the part of that which all nodes share: not where this one listens.
func sharedConfig(cfg config.Config) string {
	c, own := standaloneConfig(cfg), config.Default()
	c.Cluster, c.XMPP = own.Cluster, own.XMPP
	c.XMPP.Component = cfg.XMPP.Component
	c.HTTP.Listen, c.HTTP.TLSListen, c.HTTP.PlainOK = own.HTTP.Listen, own.HTTP.TLSListen, own.HTTP.PlainOK
	c.Mail.Listen, c.Mail.LMTP, c.HTTP.MetricsListen = "", false, ""
	return string(c.Encode())
}

// joinedFile is the file with the addresses of the desk that a node was admitted to. With it the node never makes a desk of its own.
const joinedFile = "joined.json"

// WriteJoined records in a data directory which desk the node was admitted to.
func WriteJoined(dir string, members map[string]string) error {
	data, err := json.Marshal(members)
	if err != nil {
		return err
	}
	if err := disk.WriteFile(filepath.Join(dir, joinedFile), data, 0o600); err != nil {
		return fmt.Errorf("note the desk's nodes: %w", err)
	}
	return nil
}

func readJoined(dir string) (members map[string]string, err error) {
	if err := readJSON(filepath.Join(dir, joinedFile), &members); err != nil {
		return nil, fmt.Errorf("read which desk this node was admitted to: %w", err)
	}
	return members, nil
}

// CheckFree returns an error if a node can't run for a while on a directory, with a port to the others.
func CheckFree(ctx context.Context, dir, port string) error {
	if err := alreadyRuns(ctx, dir); err != nil {
		return err
	}
	return tryAddress("--cluster", port)
}

// alreadyRuns returns an error if a node runs on a directory.
func alreadyRuns(ctx context.Context, dir string) error {
	ctx, cancel := context.WithTimeout(ctx, 2*time.Second)
	defer cancel()
	var s StatusResult
	if err := ctl.Call(ctx, dir, "status", nil, &s); err != nil {
		return nil
	}
	return fmt.Errorf("%s runs there already; refdesk status --dir %s tells how it is", s.ID, dir)
}

// CatchUp runs the node's part of the desk, without any service, until it has caught up with the desk that it was admitted to. It
// returns how many nodes vote once this one does.
func CatchUp(ctx context.Context, cfg config.Config, log *slog.Logger, report func(applied, last uint64)) (nodes int, err error) {
	keys, err := readKeys(cfg)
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
	members, err := c.Members.List(ctx)
	return len(members), err
}

// ServerHosts returns the host names of a node's services, for a certificate that the desk signs itself. Besides those of the configuration
// they hold the host of a node's own URL.
func ServerHosts(cfg config.Config, own string) []string {
	d := cfg.Desk.Domain
	out := []string{d, cfg.ChatDomain(), "rooms." + d, cfg.HTTP.StaffHost, cfg.HTTP.FilesHost}
	for _, s := range []string{cfg.HTTP.PublicURL, own} {
		if host := egress.HostOf(s); host != "" {
			out = append(out, host)
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}
