// SPDX-License-Identifier: Apache-2.0

package demo

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"strconv"

	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/cmd/internal/node/clusterca"
	"refdesk/cmd/internal/node/datadir"

	"github.com/google/renameio/v2"
)

// savedState is the content of DIR/demo.json, which persists across restarts. Only its owner can
// read it.
type savedState struct {
	Domain    string     `json:"domain"`
	Nodes     int        `json:"nodes"`
	Peers     []string   `json:"peers"` // cluster host:port of each node
	Operators []Operator `json:"operators"`
	Partners  []Operator `json:"partners,omitempty"` // as in Desk
	Admin     Operator   `json:"admin"`              // in no department, and not listed in Operators

	SampleData []string `json:"sample_data,omitempty"` // the parts that were added; see addSampleData
}

// plan is a demo that is ready to start.
type plan struct {
	options Options
	dir     string // absolute
	saved   savedState
	members []member
	ca      clusterca.KeyPair

	constrainedCA bool // false in a directory from an earlier release
}

// member is a node of the plan.
type member struct {
	id, dir, file                  string
	http, https, xmpp, xmpps, smtp string // host:port
	pid                            int
}

// prepare creates or completes the directory: passwords, certificates, and a configuration for each node.
func prepare(o Options) (*plan, error) {
	dir, err := filepath.Abs(o.Dir)
	if err != nil {
		return nil, fmt.Errorf("directory %s: %w", o.Dir, err)
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, fmt.Errorf("create directory: %w; choose another with --dir", err)
	}

	p := &plan{options: o, dir: dir}
	if err := p.load(); err != nil {
		return nil, err
	}
	if err := p.complete(); err != nil {
		return nil, err
	}
	if err := p.assignAddresses(); err != nil {
		return nil, err
	}

	ca, err := p.signer()
	if err != nil {
		return nil, err
	}

	p.constrainedCA = ca.Constrained()
	p.ca, err = ca.KeyPair()
	if err != nil {
		return nil, err
	}

	for i := range p.members {
		if err := p.write(i, ca); err != nil {
			return nil, err
		}
	}
	return p, nil
}

func (p *plan) path(name string) string { return filepath.Join(p.dir, name) }

func (p *plan) load() error {
	data, err := os.ReadFile(p.path(datadir.DemoFile))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err == nil {
		err = json.Unmarshal(data, &p.saved)
	}
	if err != nil {
		return fmt.Errorf("read the demo's passwords: %w; start with another --dir", err)
	}
	return nil
}

// complete generates the passwords and ports that demo.json lacks, and saves it.
func (p *plan) complete() error {
	s := &p.saved
	s.Domain = p.options.Domain
	s.Nodes = p.options.Nodes
	for _, group := range []struct {
		people []adminapi.StaffArgs
		to     *[]Operator
	}{{people(p.options.Staff), &s.Operators}, {partnerPeople(p.options.Libraries), &s.Partners}} {
		for _, who := range group.people[min(len(*group.to), len(group.people)):] {
			*group.to = append(*group.to, Operator{
				JID:         who.Account + "@" + s.Domain,
				Password:    adminapi.NewPassword(),
				WebPassword: adminapi.NewPassword(),
				Role:        who.Role,
			})
		}
	}

	if s.Admin.JID == "" {
		s.Admin = Operator{
			JID:         adminAccount + "@" + s.Domain,
			Password:    adminapi.NewPassword(),
			WebPassword: adminapi.NewPassword(),
			Role:        "admin",
		}
	}

	for len(s.Peers) < s.Nodes {
		free, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			return fmt.Errorf("find a free port: %w", err)
		}
		defer free.Close() // keep it open, so that the next listener gets another port
		s.Peers = append(s.Peers, free.Addr().String())
	}

	return p.saveState()
}

// saveState writes demo.json.
func (p *plan) saveState() error {
	data, err := json.MarshalIndent(p.saved, "", "  ")
	if err != nil {
		return err
	}
	if err := renameio.WriteFile(p.path(datadir.DemoFile), append(data, '\n'), 0o600); err != nil {
		return fmt.Errorf("save the demo's passwords: %w; choose another --dir", err)
	}
	return nil
}

func nodeID(i int) string { return "n" + strconv.Itoa(i) }

// assignAddresses gives each node its directory and addresses.
func (p *plan) assignAddresses() error {
	for i := range p.options.Nodes {
		byFlag := map[string]string{}
		for _, l := range p.options.listeners() {
			addrs, err := l.nodeAddresses(p.options.Nodes)
			if err != nil {
				return err
			}
			byFlag[l.flag] = addrs[i]
		}

		dir := p.path(nodeID(i))
		p.members = append(p.members, member{
			id: nodeID(i), dir: dir, file: filepath.Join(dir, "refdesk.toml"), pid: os.Getpid(),
			http: byFlag["http"], https: byFlag["https"], xmpp: byFlag["xmpp"], xmpps: byFlag["xmpps"], smtp: byFlag["smtp"],
		})
	}
	return nil
}

// xmppAddresses describes a node's XMPP listeners for a list of nodes, or returns "" if it has none.
func xmppAddresses(startTLS, directTLS string) string {
	if startTLS == "" {
		return ""
	}
	return "  XMPP " + startTLS + directTLSNote(directTLS)
}

func directTLSNote(address string) string {
	if address == "" {
		return ""
	}
	return " (direct TLS: " + address + ")"
}

// data returns the node's data directory.
func (m member) data() string { return filepath.Join(m.dir, dataDir) }

// dataDir is the name of the data directory in a node's directory.
const dataDir = "data"

// browserURL returns the URL for a listen address and an optional subdomain. Loopback becomes
// localhost, so that subdomains such as staff.localhost work.
func browserURL(scheme, addr, subdomain string) string {
	host, port, _ := net.SplitHostPort(addr)
	if ip := net.ParseIP(host); ip != nil && (ip.IsLoopback() || ip.IsUnspecified()) {
		host = "localhost"
	}
	if subdomain != "" {
		host = subdomain + "." + host
	}
	return scheme + "://" + net.JoinHostPort(host, port)
}

// config returns the configuration of a node.
func (p *plan) config(i int) config.Config {
	m := p.members[i]
	c := config.Default()
	c.Desk = config.Desk{Name: deskName, Domain: p.options.Domain, Dir: dataDir}
	c.HTTP.Listen = m.http
	c.HTTP.TLSListen = m.https
	c.HTTP.PublicURL = browserURL("http", m.http, "")
	c.HTTP.DemoPage = true
	c.Alarm.Networks = []string{"127.0.0.0/8", "::1"} // allow webhooks to local receivers
	c.XMPP.Listen = m.xmpp
	c.XMPP.TLSListen = m.xmpps
	c.Mail.Listen = m.smtp
	c.TLS = config.TLS{Cert: "server.pem", Key: "server.key"}
	c.Cluster.ID = m.id
	c.Cluster.CA = "../ca.pem"
	c.Cluster.Cert = "node.pem"
	c.Cluster.Key = "node.key"

	if len(p.members) > 1 {
		c.Cluster.Listen = p.saved.Peers[i]
		for j, other := range p.members {
			c.Cluster.Peers[other.id] = config.Peer{Address: p.saved.Peers[j], URL: browserURL("http", other.http, "")}
		}
	}
	return c
}

// desk describes the running demo.
func (p *plan) desk() Desk {
	m := p.members[0]
	d := Desk{
		HTTP:       browserURL("http", m.http, ""),
		HTTPS:      browserURL("https", m.https, ""),
		Staff:      browserURL("http", m.http, "staff"),
		Files:      browserURL("http", m.http, "files"),
		XMPP:       m.xmpp,
		XMPPS:      m.xmpps,
		SMTP:       m.smtp,
		Domain:     p.options.Domain,
		ChatDomain: "chat." + p.options.Domain,
		CA:         p.path("ca.pem"),
		Dir:        p.dir,
		Operators:  p.saved.Operators[:3+p.options.Staff],
		Partners:   p.saved.Partners[:len(partnerPeople(p.options.Libraries))],
		Admin:      p.saved.Admin,
		SampleData: len(p.saved.SampleData) > 0,

		ConstrainedCA: p.constrainedCA,
	}

	for _, m := range p.members {
		d.Nodes = append(d.Nodes, Member{
			ID: m.id, HTTP: browserURL("http", m.http, ""), HTTPS: browserURL("https", m.https, ""),
			XMPP: m.xmpp, XMPPS: m.xmpps, SMTP: m.smtp, PID: m.pid, Start: p.startCommand(m),
		})
	}
	return d
}

// startCommand returns the command line that starts a node.
func (p *plan) startCommand(m member) []string {
	program, err := os.Executable()
	if err != nil {
		program = os.Args[0]
	}
	return []string{program, "serve", "-c", m.file}
}
