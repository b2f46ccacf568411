// SPDX-License-Identifier: Apache-2.0

// Package peers adds nodes to a cluster with single-use join tokens, and removes them.
package peers

import (
	"context"
	"errors"
	"fmt"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/peer"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/clusterca"
	"refdesk/cmd/internal/node/configsync"
	"refdesk/cmd/internal/node/message"
	"refdesk/cmd/internal/node/replica"
)

// JoinRequest and JoinReply are the messages of the join handshake.
type (
	JoinRequest = peer.JoinRequest
	JoinReply   = peer.JoinReply
)

// The client side of the handshake, re-exported for setup, which may not import package peer.
var (
	NewJoinRequest = peer.NewRequest
	AskToJoin      = peer.Join
	ErrJoinRefused = peer.ErrJoinRefused
)

// Service issues join tokens, and admits and removes nodes.
type Service struct {
	Store   *replica.Store
	CA      *clusterca.Keeper
	DeskKey []byte        // sent to admitted nodes
	Config  config.Config // as of startup
	Sites   *configsync.Sites
}

// Admit redeems a join token and returns the new node's certificates, desk key and configuration.
func (s *Service) Admit(ctx context.Context, q peer.JoinRequest) (peer.JoinReply, error) {
	if !config.IsNodeID(q.Node) {
		return peer.JoinReply{}, errors.New("a node ID must be at most 32 lower-case letters, digits and hyphens")
	}

	a, ca, err := s.CA.Load(ctx)
	if err != nil {
		return peer.JoinReply{}, err
	}

	cert, server, certHash, err := a.Admit(q.Node, q.CSR, clusterca.ServerHosts(s.Config, q.URL), time.Now())
	if err != nil {
		return peer.JoinReply{}, err
	}

	_, err = s.Store.Do(ctx, replica.IdempotentRequest(s.Store.Actor(), &desk.AdmitNode{
		Token: hashSecret(q.Secret), Node: q.Node, Address: q.Address, URL: q.URL, Key: certHash, Level: q.Level,
	}))
	if err != nil {
		return peer.JoinReply{}, explainRejection(err, q)
	}

	r := peer.JoinReply{
		CA:      ca,
		Cert:    cert,
		Server:  server,
		DeskKey: s.DeskKey,
		Members: map[string]string{q.Node: q.Address},
	}

	members, err := s.Store.Members.List(ctx)
	for _, m := range members {
		r.Members[m.ID] = m.Address
	}

	if err != nil {
		return r, err
	}

	cfg, err := s.Sites.ExportConfig()
	r.Shared = configsync.Shared(cfg)
	return r, err
}

// explainRejection turns an AdmitNode error into a message for the joining node.
func explainRejection(err error, q peer.JoinRequest) error {
	var e *desk.Error
	if !errors.As(err, &e) {
		return err
	}

	switch {
	case e.Field == desk.FieldToken && e.Code == desk.NotFound:
		return errors.New("unknown token; create a new one with refdesk token")
	case e.Field == desk.FieldToken && e.Code == desk.Ended:
		return errors.New("the token has expired; create a new one with refdesk token")
	case e.Field == desk.FieldToken && e.Code == desk.Conflict:
		return errors.New("the token was used by another machine; create a new one with refdesk token")
	case e.Field == desk.FieldNode && e.Code == desk.Ended:
		return fmt.Errorf("the node ID %s was used before and can't be reused; choose another", q.Node)
	case e.Field == desk.FieldNode && e.Code == desk.Exists:
		return fmt.Errorf("node %s already exists; choose another ID (if that node is lost, remove it with refdesk leave --node %s)",
			q.Node, q.Node)
	case e.Field == desk.FieldKey:
		return errors.New("key rotation is in progress; try again when refdesk status shows that it has finished")
	case e.Field == desk.FieldLevel:
		return errors.New("this release is too old for the cluster's feature level; join with the version that the other nodes run")
	}

	return message.Explain(err)
}
