// SPDX-License-Identifier: Apache-2.0

// Package demo runs a local desk for a fictional library. It keeps certificates, configuration and
// passwords in one directory, and runs either one node in this process or several as child
// processes.
package demo

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"log/slog"
	"slices"
	"sync"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/cmd/internal/node/health"
	"refdesk/cmd/internal/setup"
)

// ParentEnv is the environment variable that gives a node the descriptor of a pipe; the pipe closes
// when the parent ends.
const ParentEnv = "REFDESK_PARENT_FD"

// startTimeout limits the wait for all nodes to start, and for a leader during seeding.
const startTimeout = 60 * time.Second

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
	// Libraries is the number of libraries that share the desk. 0 means 1.
	Libraries int
	// SampleData adds chats, tickets, a rota and a patron directory, once per directory.
	SampleData bool
	// TimeZone is the IANA time zone of a new library. "" means this machine's.
	TimeZone string
	Set      []string  // KEY=VALUE overrides of the configuration
	Log      io.Writer // for warnings, and the log of a node in this process
}

// Defaults returns the options of a command line without flags.
func Defaults() Options {
	return Options{
		Dir:    "refdesk-demo",
		Nodes:  1,
		Domain: "localhost",
		HTTP:   "127.0.0.1:8080",
		HTTPS:  "127.0.0.1:8443",
		XMPP:   "127.0.0.1:5222",
		XMPPS:  "127.0.0.1:5223",
		SMTP:   "127.0.0.1:2525",
	}
}

// Run starts the desk, calls ready when patrons can ask and staff can answer, and runs the desk
// until ctx ends.
func Run(ctx context.Context, o Options, ready func(Desk) error) error {
	if o.Nodes != 1 && o.Nodes != 3 && o.Nodes != 5 {
		return fmt.Errorf("--nodes %d: a desk has 1, 3 or 5 nodes", o.Nodes)
	}
	if o.Libraries < 0 || o.Libraries > maxLibraries {
		return fmt.Errorf("--libraries %d: the demo has up to %d libraries", o.Libraries, maxLibraries)
	}

	o.adoptListenOverrides()
	if err := preflight(ctx, o); err != nil {
		return err
	}

	p, err := prepare(o)
	if err != nil {
		return err
	}

	ctx, cancel := context.WithCancel(ctx)
	defer cancel()

	ended := make(chan error, 1)
	if o.Nodes == 1 {
		err = p.runInProcess(ctx, o.Log, ended)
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
		return cmp.Or(<-ended, err) // prefer the node's error, which is the root cause
	case err := <-ended:
		cancel()
		opening.Wait()
		return err
	}
}

// runInProcess runs the single node in this process.
func (p *plan) runInProcess(ctx context.Context, w io.Writer, ended chan<- error) error {
	cfg, err := config.Load(p.members[0].file)
	if err != nil {
		return err
	}
	log := slog.New(slog.NewTextHandler(w, &slog.HandlerOptions{Level: slog.LevelWarn}))
	go func() { ended <- node.Serve(ctx, cfg, node.Options{}, log) }()
	return nil
}

// open waits for the nodes, seeds the desk and calls ready.
func (p *plan) open(ctx context.Context, ready func(Desk) error) error {
	startCtx, cancel := context.WithTimeout(ctx, startTimeout)
	defer cancel()

	for _, m := range p.members {
		if err := health.WaitReady(startCtx, m.data()); err != nil {
			return fmt.Errorf("node %s did not become ready: %w", m.id, err)
		}
	}

	if err := p.seed(ctx); err != nil {
		return err
	}

	if slices.Contains(p.saved.SampleData, summerPart) {
		if err := keepSamplePeriodAhead(p.newSeeder(ctx)); err != nil {
			fmt.Fprintf(p.options.Log, "Could not postpone the sample %s: %v.\n", summerPart, err)
		}
	}

	if p.options.SampleData {
		if err := p.addSampleData(ctx); err != nil {
			return err
		}
	}
	return ready(p.desk())
}

// seeder runs commands on the first node's admin socket. After the first error, all calls are
// no-ops.
type seeder struct {
	ctx  context.Context
	dir  string
	zone *time.Location // of the library
	err  error
}

func (p *plan) newSeeder(ctx context.Context) *seeder {
	return &seeder{ctx: ctx, dir: p.members[0].data(), zone: p.zone()}
}

// seed creates the departments and people that are missing.
func (p *plan) seed(ctx context.Context) error {
	questions, err := faqs()
	if err != nil {
		return err
	}

	s := p.newSeeder(ctx)
	s.add("cluster CA", "authority set", p.ca)
	var settings []desk.Setting
	var replies []desk.SavedReply

	for i, d := range departments() {
		d.TimeZone = s.zone.String()
		if s.add("department "+d.ID, "department add", d) && i == 0 {
			settings = setup.NewDesk()
			replies = append(setup.DefaultSavedReplies(), taggingReply())
		}
	}

	for _, setting := range settings {
		s.call("setting "+setting.Name, "setting set", setting, nil)
	}

	s.addLibraries(partners(p.options.Libraries, time.Now().UTC()))
	for _, savedReply := range replies {
		s.call("canned reply "+savedReply.Name, "canned set", savedReply, nil)
	}

	for _, q := range questions {
		if p.options.Libraries > 1 {
			scopeFAQ(&q)
		}
		s.add("FAQ "+q.Slug, "faq add", q)
	}

	for i, who := range people(p.options.Staff) {
		s.addPerson(who, p.saved.Operators[i])
	}

	for i, who := range partnerPeople(p.options.Libraries) {
		s.addPerson(who, p.saved.Partners[i])
	}

	s.addPerson(adminapi.StaffArgs{
		Account:     adminAccount,
		Name:        "Administrator",
		Role:        "admin",
		Departments: []string{},
	}, p.saved.Admin)
	return s.err
}

// addPerson creates one person with their passwords.
func (s *seeder) addPerson(who adminapi.StaffArgs, credentials Operator) {
	who.NoDevice = true
	s.add("staff add "+who.Account, "staff add", who)
	s.add("staff device "+who.Account, "staff device", adminapi.DeviceArgs{
		Account:  who.Account,
		Name:     "demo",
		Password: credentials.Password,
	})
	s.add("staff password "+who.Account, "staff password", adminapi.PasswordArgs{Account: who.Account, Password: credentials.WebPassword})
}

// add runs a create command, ignoring desk.Exists. It reports whether the item was created.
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

// call runs a command, retrying while there is no leader, which can happen on a loaded machine.
// what describes the command in errors.
func (s *seeder) call(what, cmd string, args, result any) {
	ctx, cancel := context.WithTimeout(s.ctx, startTimeout)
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

// taggingReply returns a saved reply that tags a question and selects Send and close.
func taggingReply() desk.SavedReply {
	return desk.SavedReply{
		Name:   "renewed",
		Text:   "I have renewed your loans. You can see the new due dates in your library account.",
		Tags:   []string{"renewals"},
		Status: desk.TicketClosed,
	}
}
