// SPDX-License-Identifier: Apache-2.0

// Command bench compares one and three refdesk nodes with the last release, Prosody and ejabberd.
// `make bench` installs those servers and runs it. See docs/reference/performance.md for the method.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"refdesk/cmd/internal/node/clusterca"
	"refdesk/cmd/internal/test/compat"
)

func main() {
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, "bench:", err)
		os.Exit(1)
	}
}

// options holds the command-line flags.
type options struct {
	quick    bool
	syncs    bool
	rounds   int
	only     string
	parts    string
	binary   string
	release  string
	document string
}

func parseFlags() (o options) {
	flag.BoolVar(&o.quick, "quick", false, "run one short round as a smoke test")
	flag.BoolVar(&o.syncs, "syncs", false, "only count the fsync calls of three nodes, with strace")
	flag.IntVar(&o.rounds, "rounds", 0, "run at most `N` rounds (default: three, and more if they start within ten minutes)")
	flag.StringVar(&o.only, "only", "", "comma-separated `NAMES` of the servers to measure (default all)")
	flag.StringVar(&o.parts, "parts", "messages,logins,kill", "what to measure, out of "+allParts)
	flag.StringVar(&o.binary, "refdesk", "", "the `BINARY` to measure (default: build the working tree)")
	flag.StringVar(&o.release, "release", "", "the last release's `BINARY` (default: build it from git)")
	flag.StringVar(&o.document, "write", "", "update the results in `FILE` after each measurement")
	flag.Parse()
	return o
}

func run() (err error) {
	o := parseFlags()
	sc := full()
	if o.quick {
		sc = quick()
	}
	if o.rounds > 0 {
		sc.maxRounds = o.rounds
	}

	// A value that speeds up builds must not give the nodes a larger heap.
	if err := os.Unsetenv("GOGC"); err != nil {
		return err
	}

	selected, err := parseParts(o.parts)
	if err != nil {
		return err
	}
	if o.document != "" {
		if _, _, err := splitDocument(o.document); err != nil {
			return err
		}
	}

	dir, err := os.MkdirTemp("", "refdesk-bench-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()

	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	context.AfterFunc(ctx, stop) // a second signal exits immediately

	source := filepath.Base(o.binary)
	if o.binary == "" {
		source = workingTree()
		fmt.Fprintln(os.Stderr, "building refdesk")
		o.binary = filepath.Join(dir, "refdesk")
		if err := compat.Compile(".", "refdesk/cmd/refdesk", o.binary); err != nil {
			return err
		}
	}

	if o.syncs {
		d := newDesk(threeNodes, 3, dir, o.binary)
		defer d.stop()

		if err := d.prepare(ctx); err != nil {
			return err
		}
		if err := d.start(ctx); err != nil {
			return err
		}
		return countSyncs(d, sc, os.Stdout)
	}

	servers, err := selectServers(dir, o)
	if err != nil {
		return err
	}

	r := runner{table: newTable(sc, servers), parts: selected, document: o.document, progress: os.Stderr}
	r.table.build = fmt.Sprintf("%s (%s)", source, goVersion(o.binary))
	r.run(ctx)
	r.table.print(os.Stdout)
	return errors.Join(r.errs...)
}

// Server names, as used by -only and in the table.
const (
	oneNode    = "one node"
	threeNodes = "three nodes"
)

// selectServers returns the servers that are both requested and available, refdesk first.
func selectServers(dir string, o options) ([]server, error) {
	cert, key, both, err := certificate(dir)
	if err != nil {
		return nil, err
	}
	installed, missing := peers(dir, cert, key, both)

	all := append([]server{
		newDesk(oneNode, 1, dir, o.binary),
		newDesk(lastRelease, 1, dir, o.release),
		newDesk(threeNodes, 3, dir, o.binary),
		newDesk(lastRelease+" on three", 3, dir, o.release),
	}, installed...)

	var selected []server
	for _, s := range all {
		matches := func(name string) bool { return strings.EqualFold(s.name(), strings.TrimSpace(name)) }
		if o.only != "" && !slices.ContainsFunc(strings.Split(o.only, ","), matches) {
			continue
		}

		if d, ok := s.(*desk); ok && d.bin == "" {
			fmt.Fprintln(os.Stderr, "building", d.title)
			d.bin, err = compat.BuildLastRelease(".")
			if err != nil {
				missing = append(missing, fmt.Sprintf("%s (%v)", d.title, err))
				continue
			}
		}
		selected = append(selected, s)
	}

	for _, m := range missing {
		fmt.Fprintln(os.Stderr, "skipping", m)
	}
	if len(selected) == 0 {
		return nil, fmt.Errorf("no available server matches %q", o.only)
	}
	return selected, nil
}

// certificate creates a certificate for the peers, of the same kind as the demo's for refdesk.
func certificate(dir string) (cert, key, both string, err error) {
	ca, err := clusterca.NewCA("bench", time.Now())
	if err != nil {
		return "", "", "", err
	}

	p, err := ca.Server([]string{peerDomain}, time.Now())
	cert, key, both = filepath.Join(dir, "cert.pem"), filepath.Join(dir, "key.pem"), filepath.Join(dir, "both.pem")
	return cert, key, both, errors.Join(err,
		os.WriteFile(cert, p.Cert, 0o600),
		os.WriteFile(key, p.Key, 0o600),
		os.WriteFile(both, append(p.Cert, p.Key...), 0o600))
}
