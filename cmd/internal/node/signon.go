// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"os"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/config"
	"refdesk/gateway/signon"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// signOnRules returns what the groups of the provider and of the directory allow.
func (n *Node) signOnRules() signon.Rules {
	g := n.file().Groups
	return signon.Rules{Roles: g.RolesByGroup(), Departments: g.DepartmentsByGroup(), Default: desk.ParseRole(g.Others)}
}

// newProvider returns the provider whose accounts staff sign in with, or nil if the configuration names none.
func (n *Node) newProvider(o config.OIDC) *signon.OIDC {
	if o.Issuer == "" {
		return nil
	}
	return signon.NewOIDC(signon.OIDCConfig{
		Issuer: o.Issuer, Name: o.Name, ClientID: o.ClientID, ClientSecret: secretIn("oidc.secret_file", o.SecretFile),
		Scopes: o.Scopes, Account: o.Account, Groups: o.Groups,
		Domain: o.Domain, Redirect: n.staffURL() + session.CallbackPath,
	})
}

// newDirectory returns the directory whose passwords open the staff pages, or nil if the configuration names none.
func newDirectory(l config.LDAP, groups config.Groups) (*signon.LDAP, error) {
	if l.URL == "" {
		return nil, nil
	}
	c := signon.LDAPConfig{
		URL: l.URL, Plain: l.PlainOK, User: l.User, Password: secretIn("ldap.password_file", l.PasswordFile), Base: l.Base, Filter: l.Filter,
		Account: l.Account, Name: l.Name, Email: l.Email, Groups: l.Groups, Subject: l.Subject,
	}
	if l.Nested {
		c.Nested = groups.Names()
	}
	if l.CA != "" {
		pem, err := os.ReadFile(l.CA)
		if err != nil {
			return nil, fmt.Errorf("read ldap.ca: %w", err)
		}
		roots := x509.NewCertPool()
		if !roots.AppendCertsFromPEM(pem) {
			return nil, fmt.Errorf("%s holds no certificate (ldap.ca)", l.CA)
		}
		c.TLS = &tls.Config{RootCAs: roots, MinVersion: tls.VersionTLS12}
	}
	return signon.NewLDAP(c), nil
}

// secretIn returns a function that reads a secret from its file each time it is needed.
func secretIn(key, file string) func() (string, error) {
	return func() (string, error) { return config.ReadSecret(key, file) }
}

// directoryGate returns what lets the people of the directory in.
func (n *Node) directoryGate() *signon.Gate {
	return &signon.Gate{Directory: n.ldap.Load, Rules: n.signOnRules, Store: n.store, Node: n.cfg.Cluster.ID, Log: n.log}
}

// changeSignOn applies another provider, and another directory if there was one before.
func (n *Node) changeSignOn(cfg config.Config) error {
	n.provider.Store(n.newProvider(cfg.OIDC))
	if n.ldap.Load() == nil || cfg.LDAP.URL == "" {
		return nil
	}
	d, err := newDirectory(cfg.LDAP, cfg.Groups)
	if err != nil {
		return err
	}
	n.ldap.Store(d)
	n.compare.Set()
	return nil
}

// syncPeople updates the desk's staff from the directory while this node leads.
func (n *Node) syncPeople(ctx context.Context) error {
	if n.ldap.Load() == nil {
		return nil
	}
	s := &signon.Sync{
		Gate: n.directoryGate(), Every: func() time.Duration { return time.Duration(n.file().LDAP.Every) * time.Minute }, Trigger: n.compare,
	}
	return n.whileLeading(ctx, s.Run)
}

// directoryIssuer returns the name under which the desk stores people from the directory, or "" if there is none.
func (n *Node) directoryIssuer() string {
	if d := n.ldap.Load(); d != nil {
		return d.Issuer()
	}
	return ""
}

// disableIdle disables accounts of the provider whose people no longer sign in there, while this node leads.
func (n *Node) disableIdle(ctx context.Context) error {
	i := &signon.Idle{
		Provider: n.provider.Load, Directory: n.directoryIssuer, Warn: n.pages.WarnOfIdle, Store: n.store, Node: n.cfg.Cluster.ID, Log: n.log,
	}
	return n.whileLeading(ctx, i.Run)
}

// signOnProblems lists signs that the provider is set up wrong.
func (n *Node) signOnProblems(ctx context.Context, now time.Time) (out []problem) {
	provider := n.provider.Load()
	if provider == nil {
		return nil
	}
	err := n.store.View(ctx, n.actor(), func(r desk.Reader) error {
		trouble := provider.GroupsProblem(r, n.signOnRules(), desk.At(now))
		out = listed(problem{head: "Signing in at the provider needs you", text: trouble})
		return nil
	})
	if err != nil {
		n.log.Debug("sign-ins at the provider not looked at", "err", err)
	}
	return out
}

// directoryProblems lists why the directory can't be asked, and its namesakes about whom an admin has to decide.
func (n *Node) directoryProblems(ctx context.Context) []problem {
	directory := n.ldap.Load()
	if directory == nil {
		return nil
	}
	out := listed(problem{head: "Nobody can sign in with the directory", text: directory.Problem(ctx)})
	all, err := n.listNamesakes(ctx, struct{}{})
	if err != nil {
		n.log.Debug("namesakes not looked at", "err", err)
	}
	return append(out, namesakeProblems(all)...)
}

// namesakeProblems says which accounts wait for an admin's word.
func namesakeProblems(all []*desk.Namesake) (out []problem) {
	const decide = " Say on the page People whether they are the same person, or see refdesk staff namesakes."
	var joined, waiting []string
	for _, n := range all {
		if n.Joined != 0 {
			joined = append(joined, n.Account)
		} else if n.Waits() {
			waiting = append(waiting, n.Account)
		}
	}
	if len(joined) > 0 {
		out = append(out, problem{head: "A namesake can sign in", text: "Somebody in the directory can sign in as " + wording.Either(joined) + " just because the name is the same." + decide})
	}
	if len(waiting) > 0 {
		out = append(out, problem{head: "A namesake is kept out", text: "Somebody in the directory is kept out because the desk has an account of their name already: " + wording.List(waiting) + "." + decide})
	}
	return out
}
