// SPDX-License-Identifier: Apache-2.0

// Package xmpplink configures and checks the component connection (XEP-0114) to a library's
// external XMPP server.
//
// The server accepts one connection per component, and a second one displaces the first. The node
// that holds the link therefore broadcasts its status, and checks use that status instead of
// connecting.
package xmpplink

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"strings"
	"sync/atomic"
	"time"

	"refdesk/cluster/wire"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/replica"
	"refdesk/gateway/xmpp/component"
	"refdesk/gateway/xmpp/router"
)

// Link wraps the component connection and tracks its status across the cluster.
type Link struct {
	Component *component.Link // nil if no external server is configured

	cfg           config.Config        // as of startup
	currentConfig func() config.Config // as of the last reload
	remote        atomic.Pointer[remoteStatus]
}

// New returns the Link for the current configuration. It does not connect.
func New(current func() config.Config, store *replica.Store, r *router.Router, log *slog.Logger) (*Link, error) {
	l := &Link{cfg: current(), currentConfig: current}
	if l.cfg.XMPP.Component.Server == "" {
		return l, nil
	}
	if _, err := Secret(l.cfg.XMPP.Component); err != nil {
		return nil, err
	}

	l.Component = component.New(ComponentConfig(l.cfg, l.Settings, log), store, store, r)
	return l, nil
}

// Settings returns the current [xmpp.component] section. Removing the section takes effect only at
// the next start.
func (l *Link) Settings() config.Component {
	if x := l.currentConfig().XMPP.Component; x.Server != "" {
		return x
	}
	return l.cfg.XMPP.Component
}

// ComponentConfig builds the component's configuration. It calls current on every connection
// attempt, for the server address and the secret.
func ComponentConfig(cfg config.Config, current func() config.Component, log *slog.Logger) component.Config {
	x := cfg.XMPP.Component
	return component.Config{
		Server:        func() string { return current().Server },
		Domain:        cfg.ChatDomain(),
		StaffDomain:   x.StaffDomain,
		AccountDomain: cfg.Desk.Domain,
		Archive:       x.Archive,
		Node:          cfg.Cluster.ID,
		Secret:        func() (string, error) { return Secret(current()) },
		Log:           log,
	}
}

// Secret returns the shared secret for the component handshake.
func Secret(x config.Component) (string, error) {
	if x.SecretFile == "" {
		return x.Secret, nil
	}

	data, err := os.ReadFile(x.SecretFile)
	secret := strings.TrimSpace(config.Secret(bytes.TrimSpace(data)))
	if err == nil && secret == "" {
		err = errors.New("the file is empty")
	}
	if err != nil {
		return "", fmt.Errorf("read the secret (xmpp.component.secret_file): %w", err)
	}

	return secret, nil
}

// HintKind identifies ephemeral messages that carry the link's status as JSON.
const HintKind = "link"

// remoteStatusTTL is how long a status from another node is valid. It is broadcast every second.
const remoteStatusTTL = 5 * time.Second

// remoteStatus is the last status received from the node that holds the link.
type remoteStatus struct {
	component.Status
	at time.Time
}

// ShareStatus broadcasts the link's status if this node holds it.
func (l *Link) ShareStatus(broadcast func(wire.Hint)) {
	if l.Component == nil {
		return
	}
	if s := l.Component.Status(); s.Leads {
		data, _ := json.Marshal(s) // cannot fail for this type
		broadcast(wire.Hint{Kind: HintKind, Data: data})
	}
}

// ReceiveStatus stores a status that another node broadcast.
func (l *Link) ReceiveStatus(data []byte) {
	heard := remoteStatus{at: time.Now()}
	if json.Unmarshal(data, &heard.Status) == nil {
		l.remote.Store(&heard)
	}
}

// Status returns the link's status, whichever node holds it. It is the zero value if no link is
// configured.
func (l *Link) Status() component.Status {
	if l.Component != nil && l.Component.Status().Leads {
		return l.Component.Status()
	}
	if heard := l.remote.Load(); heard != nil && time.Since(heard.at) < remoteStatusTTL {
		return heard.Status
	}
	return component.Status{Leads: l.Component != nil} // no node has reported yet
}
