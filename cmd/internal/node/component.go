// SPDX-License-Identifier: Apache-2.0

package node

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/config"
	"refdesk/gateway/xmpp/component"
)

// newLink creates the link to the library's own XMPP server, or returns nil if the configuration names none.
func (n *Node) newLink() (*component.Link, error) {
	if n.cfg.XMPP.Component.Server == "" {
		return nil, nil
	}
	if _, err := componentSecret(n.cfg.XMPP.Component); err != nil {
		return nil, err
	}
	return component.New(linkConfig(n.cfg, n.componentNow, n.log), n.store, n.store, n.router), nil
}

// componentNow returns how the configuration file describes the library's server at the moment. One that it names no more is kept until the
// next start.
func (n *Node) componentNow() config.Component {
	if x := n.file().XMPP.Component; x.Server != "" {
		return x
	}
	return n.cfg.XMPP.Component
}

// linkConfig returns the configuration of the link. Now is asked at each connection where the server is, and for the secret.
func linkConfig(cfg config.Config, now func() config.Component, log *slog.Logger) component.Config {
	x := cfg.XMPP.Component
	return component.Config{
		Server: func() string { return now().Server }, Domain: cfg.ChatDomain(), StaffDomain: x.StaffDomain, AccountDomain: cfg.Desk.Domain, Archive: x.Archive, Node: cfg.Cluster.ID,
		Secret: func() (string, error) { return componentSecret(now()) }, Log: log,
	}
}

// componentSecret returns the secret with which the desk identifies itself to the library's XMPP server.
func componentSecret(x config.Component) (string, error) {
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

// libraryAddress returns somebody's address on the library's own XMPP server, or "", and whether they are connected with it.
func (n *Node) libraryAddress(r desk.Reader, account string) (string, desk.AddressState) {
	if n.component == nil {
		return "", ""
	}
	domain := n.cfg.XMPP.Component.StaffDomain
	x := r.StaffAddress(account, domain)
	return component.Address(x, domain), x.State
}

// AddressArgs are the arguments of "staff address".
type AddressArgs struct {
	Account string
	Address string // "" = as it is
	Usual   bool   // the account's name at the configured domain
	Refuse  bool   // the account of that name is somebody else's

	// Everybody connects everybody with the account of the same name. It goes without Account.
	Everybody bool
}

// AddressResult is somebody's address on the library's own XMPP server, and whether the desk may see there that they are online.
type AddressResult struct {
	Address, Bot, Subscription string
	State                      desk.AddressState `json:",omitempty"`
}

// staffAddress sets somebody's address on the library's own XMPP server, and tells that server.
func (n *Node) staffAddress(ctx context.Context, a AddressArgs) (AddressResult, error) {
	if n.component == nil {
		return AddressResult{}, errors.New("the configuration links the desk to no XMPP server of the library's own (xmpp.component)")
	}
	domain := n.cfg.XMPP.Component.StaffDomain
	if a.Everybody {
		_, err := n.setSetting(ctx, desk.Setting{Name: desk.StaffDomainSetting, Value: domain})
		return AddressResult{Address: domain}, err
	}
	m := n.manager()
	p, err := m.Staff(ctx, a.Account)
	switch {
	case err != nil:
	case a.Refuse:
		err = m.DisconnectStaff(ctx, p)
	case a.Address != "" || a.Usual:
		_, err = m.ConnectStaff(ctx, p, domain, a.Address)
	}
	if err != nil {
		return AddressResult{}, err
	}
	return desk.Get(ctx, n.store, adminActor(), func(r desk.Reader) AddressResult {
		x := r.StaffAddress(p.Account, domain)
		return AddressResult{Address: component.Address(x, domain), Bot: "desk@" + n.cfg.ChatDomain(), Subscription: string(x.Subscription), State: x.State}
	})
}
