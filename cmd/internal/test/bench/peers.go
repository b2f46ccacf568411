// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"time"
)

// xmppPeer is a third-party XMPP server. Messages go from client to client. They count as
// acknowledged by XEP-0198, and as stored if MAM (XEP-0313) returns them.
type xmppPeer struct {
	title      string
	syncs      bool   // fsyncs before it acknowledges
	dir        string // contains the seed and run directories
	port       int
	configFile string // in the run directory
	config     func(port string) string
	argv       []string
	env        []string
	proc       *child
	users      []*account
	online     []*client // receivers and senders
}

const peerDomain = "localhost"

func (p *xmppPeer) name() string                  { return p.title }
func (p *xmppPeer) runDir() string                { return filepath.Join(p.dir, "run") }
func (p *xmppPeer) accounts() []*account          { return p.users }
func (p *xmppPeer) placements() []string          { return []string{""} }
func (p *xmppPeer) pids() []int                   { return []int{p.proc.pid()} }
func (p *xmppPeer) endpoint(int) (string, string) { return loopback(p.port), peerDomain }

func (p *xmppPeer) durable() bool { return p.syncs }

// prepare registers the accounts in-band (XEP-0077).
func (p *xmppPeer) prepare(ctx context.Context) (err error) {
	p.port, err = freePort()
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Join(p.runDir(), "data"), 0o700); err != nil {
		return err
	}
	if err := os.WriteFile(p.configFile, []byte(p.config(strconv.Itoa(p.port))), 0o600); err != nil {
		return err
	}

	for i := range accountCount {
		a, err := newAccount("u"+strconv.Itoa(i), "secret")
		if err != nil {
			return err
		}
		p.users = append(p.users, a)
	}

	if err := p.restart(ctx); err != nil {
		return err
	}

	err = retry(100*time.Millisecond, func() error { return p.register(p.users[0]) }) // the port opens before registration works
	if err == nil {
		err = parallel(accountCount-1, 8, func(i int) error { return p.register(p.users[1+i]) })
	}

	p.proc.stop()
	return errors.Join(err, os.Rename(p.runDir(), filepath.Join(p.dir, "seed")))
}

func (p *xmppPeer) register(a *account) error {
	c, err := dial(loopback(p.port), peerDomain, nil)
	if err != nil {
		return err
	}
	defer c.close()

	if err := c.write("<iq type='set' id='reg'><query xmlns='jabber:iq:register'><username>" + a.name + "</username><password>" +
		a.password + "</password></query></iq>"); err != nil {
		return err
	}

	raw, err := c.await("iq")
	if err == nil && attr(raw, "type") != "result" {
		err = fmt.Errorf("register %s: %s", a.name, raw)
	}
	return err
}

func (p *xmppPeer) start(ctx context.Context) error {
	if err := copySeed(filepath.Join(p.dir, "seed"), p.runDir()); err != nil {
		return err
	}
	return p.restart(ctx)
}

func (p *xmppPeer) restart(ctx context.Context) (err error) {
	log := filepath.Join(p.dir, "log")
	p.proc, err = launch(ctx, log, p.env, p.argv...)
	if err != nil {
		return err
	}

	if err := p.proc.waitListening(loopback(p.port)); err != nil {
		output, _ := os.ReadFile(log)
		p.proc.kill()
		return fmt.Errorf("%s: %w: %s", p.title, err, output[max(0, len(output)-2000):])
	}
	return nil
}

func (p *xmppPeer) stop() {
	for _, c := range p.online {
		c.conn.Close()
	}
	p.online = nil
	if p.proc != nil {
		p.proc.stop()
	}
}

func (p *xmppPeer) kill() error {
	p.proc.kill()
	return nil
}

// connectSenders connects 16 receivers and 128 senders, each on an account of its own.
func (p *xmppPeer) connectSenders(_ int, m *meter) ([]*sender, error) {
	all := make([]*client, receiverCount+senderCount)
	err := parallel(len(all), 8, func(i int) (err error) {
		all[i], err = connect(loopback(p.port), peerDomain, p.users[i], "bench", m)
		return err
	})
	if err != nil {
		return nil, err
	}

	p.online = all
	var out []*sender
	for i, c := range all[receiverCount:] {
		to := p.users[i%receiverCount].name + "@" + peerDomain
		out = append(out, newSender(func(n int) error { return c.sendMessage(to, n) }))
	}
	return out, nil
}

// pageSize is the number of archived messages in one request (XEP-0059).
const pageSize = 250

// stored reads the senders' archives page by page.
func (p *xmppPeer) stored(found func(int)) error {
	return parallel(senderCount, 4, func(i int) error {
		c, err := dial(loopback(p.port), peerDomain, nil)
		if err != nil {
			return err
		}
		defer c.conn.Close()

		if err := c.login(p.users[receiverCount+i], "check"); err != nil {
			return err
		}

		for after := ""; ; {
			page := "<set xmlns='http://jabber.org/protocol/rsm'><max>" + strconv.Itoa(pageSize) + "</max>"
			if after != "" {
				page += "<after>" + after + "</after>"
			}
			if err := c.write("<iq type='set' id='mam'><query xmlns='urn:xmpp:mam:2'>" + page + "</set></query></iq>"); err != nil {
				return err
			}

			last, complete, err := c.page(found)
			if err != nil {
				return err
			}
			if complete || last == "" || last == after {
				return nil
			}
			after = last
		}
	})
}

// page reads one page of an archive.
func (c *client) page(found func(int)) (last string, complete bool, err error) {
	for {
		name, raw, err := c.rd.next()
		if err != nil {
			return "", false, err
		}

		switch {
		case name == "message":
			numbers(raw, found)
		case name == "iq" && attr(raw, "id") == "mam":
			if attr(raw, "type") != "result" {
				return "", false, fmt.Errorf("archive: %s", raw)
			}
			_, rest, _ := bytes.Cut(raw, []byte("<last>"))
			id, _, _ := bytes.Cut(rest, []byte("<"))
			return string(id), bytes.Contains(raw, []byte("complete='true'")), nil
		}
	}
}

// prosody returns Debian's Prosody with SQLite or its default storage. Its modules are Debian's
// defaults plus MAM.
func prosody(dir, cert, key string, sqlite bool) *xmppPeer {
	title := "Prosody"
	storage := "storage = 'internal'"
	if sqlite {
		title = "Prosody SQLite"
		storage = "storage = 'sql'; sql = { driver = 'SQLite3', database = 'prosody.sqlite' }"
	}

	run := filepath.Join(dir, "run")
	file := filepath.Join(run, "prosody.cfg.lua")
	return &xmppPeer{
		title: title, syncs: sqlite, dir: dir, configFile: file, argv: []string{"prosody", "-F", "--config", file},
		config: func(port string) string {
			return strings.Join([]string{
				"run_as_root = true; daemonize = false",
				"data_path = '" + filepath.Join(run, "data") + "'; pidfile = '" + filepath.Join(run, "pid") + "'",
				"modules_enabled = { 'disco', 'roster', 'saslauth', 'tls', 'blocklist', 'bookmarks', 'carbons', 'pep', 'private', 'smacks'," +
					" 'vcard4', 'vcard_legacy', 'csi_simple', 'ping', 'register', 'time', 'uptime', 'version', 'mam' }",
				"modules_disabled = { 's2s' }; allow_registration = true; authentication = 'internal_hashed'",
				"network_settings = { nagle = false }; interfaces = { '127.0.0.1' }",
				"c2s_ports = {}; c2s_direct_tls_ports = { " + port + " }",
				"ssl = { certificate = '" + cert + "', key = '" + key + "' }",
				"max_archive_query_results = " + strconv.Itoa(pageSize) + "; archive_expires_after = '1w'",
				storage, "log = { warn = '*console' }", "VirtualHost 'localhost'", "",
			}, "\n")
		},
	}
}

// ejabberd returns Debian's ejabberd with SQLite or its default storage.
func ejabberd(dir, both string, sqlite bool) *xmppPeer {
	run := filepath.Join(dir, "run")
	file := filepath.Join(run, "ejabberd.yml")
	data := filepath.Join(run, "data")
	title := "ejabberd"
	storage := "default_db: mnesia\nauth_method: internal\n"
	if sqlite {
		title = "ejabberd SQLite"
		storage = "default_db: sql\nauth_method: sql\nsql_type: sqlite\nsql_database: " + filepath.Join(run, "ejabberd.sqlite") + "\n"
	}

	return &xmppPeer{
		title: title, syncs: sqlite, dir: dir, configFile: file,
		config: func(port string) string {
			return "hosts: [localhost]\nloglevel: error\n" +
				"certfiles: [" + both + "]\nauth_password_format: scram\nregistration_timeout: infinity\n" + storage +
				"listen:\n  - {port: " + port + ", ip: '127.0.0.1', module: ejabberd_c2s, tls: true, max_stanza_size: 262144}\n" +
				"modules:\n  mod_adhoc: {}\n  mod_blocking: {}\n  mod_caps: {}\n  mod_carboncopy: {}\n  mod_client_state: {}\n" +
				"  mod_disco: {}\n  mod_last: {}\n  mod_mam: {default: always}\n  mod_offline: {}\n  mod_ping: {}\n  mod_privacy: {}\n" +
				"  mod_private: {}\n  mod_pubsub: {plugins: [flat, pep]}\n  mod_register: {ip_access: all}\n  mod_roster: {versioning: true}\n" +
				"  mod_stream_mgmt: {}\n  mod_vcard: {}\n  mod_version: {}\n"
		},
		env: []string{
			"EJABBERD_CONFIG_PATH=" + file, "EJABBERD_LOG_PATH=" + filepath.Join(run, "ejabberd.log"),
			"SPOOL_DIR=" + data, "ERL_LIBS=" + erlangLibs, "ERL_CRASH_DUMP=/dev/null", "HOME=" + dir,
		},
		// As ejabberdctl does, but without a node name, which needs epmd.
		argv: []string{"erl", "-noinput", "+K", "true", "+P", "250000", "-mnesia", "dir", `"` + data + `"`, "-s", "ejabberd"},
	}
}

const erlangLibs = "/usr/lib/x86_64-linux-gnu"

// peers returns the servers that are installed here, and names the others.
func peers(dir, cert, key, both string) (out []server, missing []string) {
	add := func(p *xmppPeer, programs ...string) {
		for _, x := range programs {
			if _, err := exec.LookPath(x); err != nil {
				missing = append(missing, p.title+" ("+x+" is not installed)")
				return
			}
		}
		out = append(out, p)
	}

	at := func(name string) string { return filepath.Join(dir, name) }
	for _, sqlite := range []bool{true, false} {
		storage := map[bool]string{true: "sqlite", false: "files"}[sqlite]
		add(prosody(at("prosody-"+storage), cert, key, sqlite), "prosody")
		add(ejabberd(at("ejabberd-"+storage), both, sqlite), "erl", "ejabberdctl")
	}
	return out, missing
}
