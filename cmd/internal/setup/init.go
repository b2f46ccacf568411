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
	Name    string // the library's name
	Domain  string
	Access  string // Direct, Proxy or Local; "" = determined by URL, HTTP and Set
	URL     string // base URL for patrons; "" = localhost
	HTTP    string // host:port
	XMPP    string // host:port; "" = off
	Cluster string // host:port for peers; "" = single node until reconfigured and restarted
	Address string // host:port advertised to peers; "" = Cluster
	Admin   string // the admin's username
	Person  string // the admin's full name; "" = the username
	Email   string // the admin's email address
	Set     []string
}

// Values of InitOptions.Access: how browsers reach the desk.
const (
	Direct = "direct" // on port 443, with an ACME certificate
	Proxy  = "proxy"  // through a reverse proxy that terminates TLS
	Local  = "local"  // only from localhost
)

// InitDefaults returns the options of a command line without flags.
func InitDefaults() InitOptions {
	d := config.Default()
	return InitOptions{
		ID:     d.Cluster.ID,
		Name:   d.Desk.Name,
		Domain: d.Desk.Domain,
		HTTP:   d.HTTP.Listen,
		XMPP:   d.XMPP.Listen,
		Admin:  "admin",
	}
}

// initTimeout limits how long the creation of a desk may take.
const initTimeout = time.Minute

// Init creates a single-node desk and its first admin. It returns the admin's one-time link for
// setting a password, and the path of the configuration file.
func Init(ctx context.Context, o InitOptions) (link, file string, err error) {
	dir, err := filepath.Abs(o.Dir)
	if err != nil {
		return "", "", fmt.Errorf("directory %s: %w", o.Dir, err)
	}

	cfg, text, err := o.config()
	if err != nil {
		return "", "", err
	}

	stage, err := beginStaging(dir)
	if err != nil {
		return "", "", err
	}
	defer stage.cleanup()

	ca, err := o.write(stage.dir, cfg, text)
	if err != nil {
		return "", "", err
	}

	link, err = o.seed(ctx, stage.dir, cfg, ca)
	if err != nil {
		return "", "", err
	}
	if err := stage.commit(); err != nil {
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
	c.HTTP.Listen = o.HTTP
	c.HTTP.PublicURL = o.URL
	c.XMPP.Listen = o.XMPP
	if u, err := url.Parse(o.URL); err == nil && u.Hostname() != "localhost" && net.ParseIP(u.Hostname()) == nil {
		c.HTTP.StaffHost = "staff." + u.Hostname()
		c.HTTP.FilesHost = "files." + u.Hostname()
		here, err := netip.ParseAddrPort(o.HTTP)
		if u.Scheme == "https" && err == nil && here.Addr().IsLoopback() && o.Access != Direct {
			// TLS must be terminated by a reverse proxy on this machine.
			c.HTTP.TrustedProxies = []string{here.Addr().String()}
		}
	}

	c.Cluster.ID = o.ID
	c.Cluster.Listen = o.Cluster
	c.Cluster.Address = o.Address
	c.Cluster.CA = caFile
	c.Cluster.Cert = certFile
	c.Cluster.Key = keyFile
	c.TLS = config.TLS{Cert: serverCertFile, Key: serverKeyFile}
	if o.Access == Direct {
		c.HTTP.TLSListen = ":443"
		c.TLS.ACME.Email = o.Email
	}

	for _, s := range o.Set {
		if err := config.Set(&c, s); err != nil {
			return c, nil, err
		}
	}

	text, err := c.EncodeWithComments()
	return c, text, err
}

// write creates the node's keys, certificates and configuration in dir, and returns the CA's key
// pair.
func (o InitOptions) write(dir string, cfg config.Config, text []byte) (clusterca.KeyPair, error) {
	a, err := clusterca.NewCA(o.Name+" desk", time.Now())
	if err != nil {
		return clusterca.KeyPair{}, err
	}

	pair, err := a.Node(o.ID, time.Now())
	if err != nil {
		return clusterca.KeyPair{}, err
	}
	if err := os.MkdirAll(filepath.Join(dir, dataDir), 0o700); err != nil {
		return clusterca.KeyPair{}, fmt.Errorf("create directory: %w; choose another", err)
	}

	key := make([]byte, 32)
	rand.Read(key) // never fails
	ca, err := saveCertificates(dir, a, cfg)
	return ca, errors.Join(
		err,
		save(filepath.Join(dir, dataDir, keyring.File), key, 0o600),
		save(filepath.Join(dir, keyFile), pair.Key, 0o600),
		save(filepath.Join(dir, certFile), pair.Cert, 0o644),
		save(filepath.Join(dir, configFile), text, 0o600),
	)
}

// saveCertificates writes the CA certificate and a server certificate for HTTPS and XMPP. It
// returns the CA's key pair.
func saveCertificates(dir string, a *clusterca.CA, cfg config.Config) (clusterca.KeyPair, error) {
	ca, err := a.KeyPair()
	if err != nil {
		return clusterca.KeyPair{}, err
	}

	server, err := a.Server(clusterca.ServerHosts(cfg, ""), time.Now())
	if err != nil {
		return clusterca.KeyPair{}, err
	}

	return ca, cmp.Or(
		save(filepath.Join(dir, caFile), ca.Cert, 0o644),
		save(filepath.Join(dir, serverKeyFile), server.Key, 0o600),
		save(filepath.Join(dir, serverCertFile), server.Cert, 0o644),
	)
}

// seed briefly runs the new desk on an ephemeral loopback port, to store its CA and first admin.
func (o InitOptions) seed(ctx context.Context, dir string, cfg config.Config, ca clusterca.KeyPair) (link string, err error) {
	cfg = cfg.Clone()
	cfg.Desk.Dir = filepath.Join(dir, dataDir)
	cfg.HTTP.Listen = "127.0.0.1:0"
	cfg.HTTP.TLSListen = ""
	cfg.HTTP.MetricsListen = ""
	cfg.XMPP.Listen = ""
	cfg.XMPP.TLSListen = ""
	cfg.Mail = config.Default().Mail // nothing is sent now; the link is shown instead
	cfg.Cluster.Listen = ""
	cfg.TLS = config.TLS{}
	ctx, cancel := context.WithTimeout(ctx, initTimeout)
	defer cancel()

	n, err := node.Open(cfg, slog.New(slog.DiscardHandler))
	if err != nil {
		return "", err
	}

	running, stop := context.WithCancel(ctx)
	ended := make(chan error, 1)
	go func() { ended <- n.Run(running) }()
	link, err = o.addAdmin(ctx, cfg.Desk.Dir, ca)
	stop()
	return link, errors.Join(err, <-ended)
}

// NewDesk returns the initial settings of a new desk. Upgraded desks don't get them.
func NewDesk() []desk.Setting {
	return []desk.Setting{
		{Name: desk.IdleDaysSetting, Value: strconv.Itoa(desk.DefaultIdleDays)},
		{Name: desk.AutoOfflineSetting, Value: desk.SettingOn},
	}
}

// addAdmin stores the initial data, creates the first admin and returns their one-time link.
func (o InitOptions) addAdmin(ctx context.Context, dir string, ca clusterca.KeyPair) (string, error) {
	if err := health.WaitReady(ctx, dir); err != nil {
		return "", err
	}
	if err := ctl.Call(ctx, dir, "authority set", ca, nil); err != nil {
		return "", err
	}

	for _, s := range NewDesk() {
		if err := ctl.Call(ctx, dir, "setting set", s, nil); err != nil {
			return "", fmt.Errorf("setting %s: %w", s.Name, err)
		}
	}

	for _, savedReply := range DefaultSavedReplies() {
		if err := ctl.Call(ctx, dir, "canned set", savedReply, nil); err != nil {
			return "", fmt.Errorf("saved reply %s: %w", savedReply.Name, err)
		}
	}

	who := adminapi.StaffArgs{
		Account:     o.Admin,
		Name:        o.Person,
		Role:        "admin",
		Email:       o.Email,
		Departments: []string{},
		NoDevice:    true,
	}

	if err := ctl.Call(ctx, dir, "staff add", who, nil); err != nil {
		return "", fmt.Errorf("the account %q: %w", o.Admin, err)
	}

	var r adminapi.InviteResult
	err := ctl.Call(ctx, dir, "staff invite", adminapi.InviteArgs{Account: o.Admin}, &r)
	return r.Link, err
}
