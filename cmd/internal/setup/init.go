// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/netip"
	"net/url"
	"os"
	"path/filepath"
	"strconv"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/cmd/internal/node/clusterca"
	"refdesk/cmd/internal/node/health"
	"refdesk/cmd/internal/node/keyring"
)

// InitOptions are the options of `refdesk init`.
type InitOptions struct {
	Dir     string
	ID      string
	Name    string // of the library
	Domain  string
	Access  string // how browsers reach the desk: Direct, Proxy or Local; "" = as URL, HTTP and Set say
	URL     string // where patrons reach the desk; "" = on this machine
	HTTP    string // host:port
	XMPP    string // host:port; "" = off
	Cluster string // host:port between nodes; "" = a desk of one that can't grow without a restart
	Address string // where other nodes reach that; "" = Cluster
	Admin   string // account
	Person  string // the admin's name; "" = the account
	Email   string // the admin's
	Set     []string
}

// The ways in which browsers reach a desk.
const (
	Direct = "direct" // at port 443 of its machine, with a certificate that the desk gets by ACME
	Proxy  = "proxy"  // through a web server in front of it, which has the certificate
	Local  = "local"  // only from its machine
)

// InitDefaults returns the options of a command line without flags.
func InitDefaults() InitOptions {
	d := config.Default()
	return InitOptions{ID: d.Cluster.ID, Name: d.Desk.Name, Domain: d.Desk.Domain, HTTP: d.HTTP.Listen, XMPP: d.XMPP.Listen, Admin: "admin"}
}

// initTime limits how long the creation of a desk may take.
const initTime = time.Minute

// Init creates a desk with one node and its first administrator. It returns the one-time link to their password and the configuration file.
func Init(ctx context.Context, o InitOptions) (link, file string, err error) {
	dir, err := filepath.Abs(o.Dir)
	if err != nil {
		return "", "", fmt.Errorf("directory %s: %w", o.Dir, err)
	}
	cfg, text, err := o.config()
	if err != nil {
		return "", "", err
	}
	m, err := beginMaking(dir)
	if err != nil {
		return "", "", err
	}
	defer m.end()
	authority, err := o.write(m.dir, cfg, text)
	if err != nil {
		return "", "", err
	}
	if link, err = o.seed(ctx, m.dir, cfg, authority); err != nil {
		return "", "", err
	}
	if err := m.finish(); err != nil {
		return "", "", err
	}
	return link, filepath.Join(dir, configFile), nil
}

// config returns the new node's configuration, and the text of its file.
func (o InitOptions) config() (config.Config, []byte, error) {
	c := config.Default()
	if _, port, err := net.SplitHostPort(o.HTTP); o.URL == "" && err == nil {
		o.URL = "http://" + net.JoinHostPort("localhost", port)
	}
	o.URL = cmp.Or(o.URL, c.HTTP.PublicURL)
	c.Desk = config.Desk{Name: o.Name, Domain: o.Domain, Dir: dataDir}
	c.HTTP.Listen, c.HTTP.PublicURL, c.XMPP.Listen = o.HTTP, o.URL, o.XMPP
	if u, err := url.Parse(o.URL); err == nil && u.Hostname() != "localhost" && net.ParseIP(u.Hostname()) == nil {
		c.HTTP.StaffHost, c.HTTP.FilesHost = "staff."+u.Hostname(), "files."+u.Hostname()
		here, err := netip.ParseAddrPort(o.HTTP)
		if u.Scheme == "https" && err == nil && here.Addr().IsLoopback() && o.Access != Direct { // whoever encrypts for the browser does it on this machine
			c.HTTP.TrustedProxies = []string{here.Addr().String()}
		}
	}
	c.Cluster.ID, c.Cluster.Listen, c.Cluster.Address = o.ID, o.Cluster, o.Address
	c.Cluster.CA, c.Cluster.Cert, c.Cluster.Key = caFile, certFile, keyFile
	c.TLS = config.TLS{Cert: serverCertFile, Key: serverKeyFile}
	if o.Access == Direct {
		c.HTTP.TLSListen, c.TLS.ACME.Email = ":443", o.Email
	}
	for _, s := range o.Set {
		if err := config.Set(&c, s); err != nil {
			return c, nil, err
		}
	}
	text, err := c.Commented()
	return c, text, err
}

// write creates the files in the directory.
func (o InitOptions) write(dir string, cfg config.Config, text []byte) (clusterca.Pair, error) {
	a, err := clusterca.NewAuthority(o.Name+" desk", time.Now())
	if err != nil {
		return clusterca.Pair{}, err
	}
	pair, err := a.Node(o.ID, time.Now())
	if err != nil {
		return clusterca.Pair{}, err
	}
	if err := os.MkdirAll(filepath.Join(dir, dataDir), 0o700); err != nil {
		return clusterca.Pair{}, fmt.Errorf("make directory: %w; choose another", err)
	}
	key := make([]byte, 32)
	rand.Read(key) // never fails
	authority, err := saveCertificates(dir, a, cfg)
	return authority, errors.Join(
		err,
		save(filepath.Join(dir, dataDir, keyring.File), key, 0o600),
		save(filepath.Join(dir, keyFile), pair.Key, 0o600),
		save(filepath.Join(dir, certFile), pair.Cert, 0o644),
		save(filepath.Join(dir, configFile), text, 0o600),
	)
}

// saveCertificates writes an authority's certificate, and one that it signs for web and XMPP. It returns the authority as it is stored.
func saveCertificates(dir string, a *clusterca.Authority, cfg config.Config) (clusterca.Pair, error) {
	authority, err := a.Pair()
	if err != nil {
		return clusterca.Pair{}, err
	}
	server, err := a.Server(clusterca.ServerHosts(cfg, ""), time.Now())
	if err != nil {
		return clusterca.Pair{}, err
	}
	return authority, cmp.Or(
		save(filepath.Join(dir, caFile), authority.Cert, 0o644),
		save(filepath.Join(dir, serverKeyFile), server.Key, 0o600),
		save(filepath.Join(dir, serverCertFile), server.Cert, 0o644),
	)
}

// seed runs the new desk for a moment, on ports that nobody knows, and stores its authority and its administrator there.
func (o InitOptions) seed(ctx context.Context, dir string, cfg config.Config, authority clusterca.Pair) (link string, err error) {
	cfg = cfg.Clone()
	cfg.Desk.Dir = filepath.Join(dir, dataDir)
	cfg.HTTP.Listen, cfg.HTTP.TLSListen, cfg.HTTP.MetricsListen, cfg.XMPP.Listen, cfg.XMPP.TLSListen = "127.0.0.1:0", "", "", "", ""
	cfg.Mail = config.Default().Mail // nothing is sent now; the link is shown instead
	cfg.Cluster.Listen, cfg.TLS = "", config.TLS{}
	ctx, cancel := context.WithTimeout(ctx, initTime)
	defer cancel()
	n, err := node.Open(cfg, slog.New(slog.DiscardHandler))
	if err != nil {
		return "", err
	}
	running, stop := context.WithCancel(ctx)
	ended := make(chan error, 1)
	go func() { ended <- n.Run(running) }()
	link, err = o.addAdmin(ctx, cfg.Desk.Dir, authority)
	stop()
	return link, errors.Join(err, <-ended)
}

// NewDesk returns the settings of a new desk. Desks that earlier releases have made go on without them.
func NewDesk() []desk.Setting {
	return []desk.Setting{{Name: desk.IdleDaysSetting, Value: strconv.Itoa(desk.DefaultIdleDays)}}
}

// addAdmin creates the first administrator, and returns their one-time link.
func (o InitOptions) addAdmin(ctx context.Context, dir string, authority clusterca.Pair) (string, error) {
	if err := health.WaitReady(ctx, dir); err != nil {
		return "", err
	}
	if err := ctl.Call(ctx, dir, "authority set", authority, nil); err != nil {
		return "", err
	}
	for _, s := range NewDesk() {
		if err := ctl.Call(ctx, dir, "setting set", s, nil); err != nil {
			return "", fmt.Errorf("setting %s: %w", s.Name, err)
		}
	}
	for _, canned := range NewReplies() {
		if err := ctl.Call(ctx, dir, "canned set", canned, nil); err != nil {
			return "", fmt.Errorf("canned reply %s: %w", canned.Name, err)
		}
	}
	who := adminapi.StaffArgs{Account: o.Admin, Name: o.Person, Role: "admin", Email: o.Email, Departments: []string{}, NoDevice: true}
	if err := ctl.Call(ctx, dir, "staff add", who, nil); err != nil {
		return "", fmt.Errorf("the account %q: %w", o.Admin, err)
	}
	var r adminapi.InviteResult
	err := ctl.Call(ctx, dir, "staff invite", adminapi.InviteArgs{Account: o.Admin}, &r)
	return r.Link, err
}
