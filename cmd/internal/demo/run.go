// SPDX-License-Identifier: Apache-2.0

// Package demo runs a working desk of a made-up library on this machine: certificates, configuration, people and passwords in one
// directory, and one node in this process or several in processes of their own.
package demo

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"log/slog"
	"sync"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lifetime"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/cmd/internal/node/health"
	"refdesk/cmd/internal/setup"
)

// ParentEnv is the environment variable that gives a node the descriptor of a pipe; the pipe closes when the parent ends.
const ParentEnv = "REFDESK_PARENT_FD"

// startTime limits how long all nodes may take to start, and how long the desk may be without a leader while it is filled.
const startTime = 60 * time.Second

// Options are the options of `refdesk demo`.
type Options struct {
	Dir    string
	Nodes  int
	HTTP   string
	HTTPS  string
	XMPP   string
	XMPPS  string
	SMTP   string
	Domain string
	Staff  int
	// Libraries is how many libraries share the desk; 0 and 1 are a desk of one.
	Libraries int
	// SampleData adds chats, tickets, a rota and a patron directory, once per directory.
	SampleData bool
	Set        []string  // KEY=VALUE overrides of the configuration
	Log        io.Writer // for warnings, and the log of a node in this process
}

// Defaults returns the options of a command line without flags.
func Defaults() Options {
	return Options{
		Dir: "refdesk-demo", Nodes: 1, Domain: "localhost",
		HTTP: "127.0.0.1:8080", HTTPS: "127.0.0.1:8443", XMPP: "127.0.0.1:5222", XMPPS: "127.0.0.1:5223", SMTP: "127.0.0.1:2525",
	}
}

// Run starts the desk, calls ready when patrons can ask and staff can answer, and runs the desk until ctx ends.
func Run(ctx context.Context, o Options, ready func(Desk) error) error {
	if o.Nodes != 1 && o.Nodes != 3 && o.Nodes != 5 {
		return fmt.Errorf("--nodes %d: a desk has 1, 3 or 5 nodes", o.Nodes)
	}
	if o.Libraries < 0 || o.Libraries > maxLibraries {
		return fmt.Errorf("--libraries %d: the demo has up to %d libraries", o.Libraries, maxLibraries)
	}
	p, err := prepare(o)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	ended := make(chan error, 1)
	if o.Nodes == 1 {
		err = p.runHere(ctx, o.Log, ended)
	} else {
		err = p.spawn(ctx, ended)
	}
	if err != nil {
		return err
	}
	var opening sync.WaitGroup
	failed := make(chan error, 1)
	opening.Go(func() {
		if err := p.open(ctx, ready); err != nil {
			failed <- err
		}
	})
	select {
	case err := <-failed:
		cancel()
		return cmp.Or(<-ended, err) // the node's own error rather than what followed from it
	case err := <-ended:
		cancel()
		opening.Wait()
		return err
	}
}

// runHere runs the one node in this process.
func (p *plan) runHere(ctx context.Context, w io.Writer, ended chan<- error) error {
	cfg, err := config.Load(p.members[0].file)
	if err != nil {
		return err
	}
	log := slog.New(slog.NewTextHandler(w, &slog.HandlerOptions{Level: slog.LevelWarn}))
	go func() { ended <- node.Serve(ctx, cfg, node.Options{}, log) }()
	return nil
}

// open waits for the nodes, fills the desk at its first start, and reports that it is ready.
func (p *plan) open(ctx context.Context, ready func(Desk) error) error {
	limit, cancel := context.WithTimeout(ctx, startTime)
	defer cancel()
	for _, m := range p.members {
		if err := health.WaitReady(limit, m.data()); err != nil {
			return fmt.Errorf("node %s did not get ready: %w", m.id, err)
		}
	}
	if err := p.seed(ctx); err != nil {
		return err
	}
	if p.options.SampleData {
		if err := p.addSampleData(ctx); err != nil {
			return err
		}
	}
	return ready(p.desk())
}

// seeder runs admin commands at the first node, like anything else that an administrator does. After the first error it does nothing more.
type seeder struct {
	ctx context.Context
	dir string
	err error
}

// seed creates the departments and people that are missing.
func (p *plan) seed(ctx context.Context) error {
	questions, err := faqs()
	if err != nil {
		return err
	}
	s := &seeder{ctx: ctx, dir: p.members[0].data()}
	s.add("authority of the nodes", "authority set", p.ca)
	var settings []desk.Setting
	var replies []desk.Canned
	for i, d := range departments() {
		if s.add("department "+d.ID, "department add", d) && i == 0 {
			settings, replies = setup.NewDesk(), setup.NewReplies()
		}
	}
	for _, setting := range settings {
		s.call("setting "+setting.Name, "setting set", setting, nil)
	}
	s.addLibraries(partners(p.options.Libraries, time.Now().UTC()))
	for _, canned := range replies {
		s.call("canned reply "+canned.Name, "canned set", canned, nil)
	}
	for _, q := range questions {
		if p.options.Libraries > 1 {
			shareFAQ(&q)
		}
		s.add("FAQ "+q.Slug, "faq add", q)
	}
	for i, who := range people(p.options.Staff) {
		s.addPerson(who, p.saved.Operators[i])
	}
	for i, who := range partnerPeople(p.options.Libraries) {
		s.addPerson(who, p.saved.Partners[i])
	}
	s.addPerson(adminapi.StaffArgs{Account: adminAccount, Name: "Administrator", Role: "admin", Departments: []string{}}, p.saved.Admin)
	return s.err
}

// addPerson creates one person with their passwords.
func (s *seeder) addPerson(who adminapi.StaffArgs, as Operator) {
	who.NoDevice = true
	s.add("staff add "+who.Account, "staff add", who)
	s.add("staff device "+who.Account, "staff device", adminapi.DeviceArgs{Account: who.Account, Name: "demo", Password: as.Password})
	s.add("staff password "+who.Account, "staff password", adminapi.PasswordArgs{Account: who.Account, Password: as.WebPassword})
}

// add runs a command that creates something, which may be there already. It reports whether it is new.
func (s *seeder) add(what, cmd string, args any) bool {
	if s.err != nil {
		return false
	}
	s.call(what, cmd, args, nil)
	if ctl.Code(s.err) == string(desk.Exists) {
		s.err = nil
		return false
	}
	return s.err == nil
}

// call runs a command, and repeats it while the desk has no leader: on a loaded machine the first one may not last. what names it in the error.
func (s *seeder) call(what, cmd string, args, result any) {
	ctx, cancel := context.WithTimeout(s.ctx, startTime)
	defer cancel()
	for s.err == nil {
		err := ctl.Call(ctx, s.dir, cmd, args, result)
		if err == nil {
			return
		}
		if ctl.Code(err) != string(desk.NoQuorum) || !lifetime.Sleep(ctx, 100*time.Millisecond) {
			s.err = fmt.Errorf("%s: %w", what, err)
		}
	}
}
