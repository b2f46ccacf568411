// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/ctl"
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
	secret := strings.TrimSpace(string(data))
	if err == nil && secret == "" {
		err = errors.New("the file is empty")
	}
	if err != nil {
		return "", fmt.Errorf("read the secret (xmpp.component.secret_file): %w", err)
	}
	return secret, nil
}

// libraryAddress returns somebody's address on the library's own XMPP server, or "", and whether they are connected with it.
func (n *Node) libraryAddress(r desk.Reader, account string) (string, desk.AddressState, error) {
	if n.component == nil {
		return "", "", nil
	}
	domain := n.cfg.XMPP.Component.StaffDomain
	x, err := r.StaffAddress(account, domain)
	return component.Address(x, domain), x.State, err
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
	r := AddressResult{Bot: "desk@" + n.cfg.ChatDomain()}
	err = n.store.View(ctx, adminActor(), func(rd desk.Reader) error {
		x, err := rd.StaffAddress(p.Account, domain)
		r.Address, r.Subscription, r.State = component.Address(x, domain), string(x.Subscription), x.State
		return err
	})
	return r, err
}

// linkStatus returns the state of the link to the library's own XMPP server.
func (n *Node) linkStatus(context.Context, struct{}) (component.Status, error) {
	if n.component == nil {
		return component.Status{}, nil
	}
	return n.component.Status(), nil
}

// CheckLibrary checks whether the library's own XMPP server lets the desk in as the configuration describes it, and says in sentences what
// the server's configuration lacks. If a running node has a link by the same way, that is proof enough, and nothing interrupts it.
func CheckLibrary(ctx context.Context, cfg config.Config) (lacks []string, err error) {
	if cfg.XMPP.Component.Server == "" {
		return nil, nil
	}
	link := linkConfig(cfg, func() config.Component { return cfg.XMPP.Component }, nil)
	runs := alreadyRuns(ctx, cfg.Desk.Dir) != nil
	if runs {
		way, err := component.Way(link)
		var s component.Status
		if err == nil && ctl.Call(ctx, cfg.Desk.Dir, "library link", nil, &s) == nil && s.Connected && s.Way == way {
			return nil, nil
		}
	}
	lacks, err = component.Examine(ctx, link)
	if runs && component.InUse(err) {
		return nil, nil // by the desk's own link, on whatever node it is
	}
	if err != nil {
		return nil, fmt.Errorf("your XMPP server at %s (xmpp.component): %w", cfg.XMPP.Component.Server, err)
	}
	return lacks, nil
}

// linkGrace is how long the link may be down before somebody has to look: servers are restarted.
const linkGrace = 15 * time.Second

// linkProblem says why the desk has no link to the library's own XMPP server, or returns "". Only the node that holds the link knows.
func (n *Node) linkProblem(now time.Time) string {
	if n.component == nil {
		return ""
	}
	return describeLink(n.component.Status(), n.componentNow().Server, n.started, now)
}

func describeLink(s component.Status, server string, started, now time.Time) string {
	since := s.Since
	if since.IsZero() {
		since = started
	}
	if s.Connected || s.Problem == "" || now.Sub(since) < linkGrace {
		return ""
	}
	return fmt.Sprintf("The desk has no link to your XMPP server at %s, so nothing rings there: %s.", server, s.Problem)
}

// problem says what on this node needs a person, for all nodes to show.
func (n *Node) problem() string {
	all := []string{n.CertificateState().Problem}
	if n.isBuilt() {
		all = append([]string{n.linkProblem(time.Now())}, all...)
	}
	return strings.TrimSpace(strings.Join(all, " "))
}
