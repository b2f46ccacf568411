// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/demo"
	"refdesk/cmd/internal/shell"
)

func runDemo(in *invocation) action {
	o := demo.Defaults()
	f := in.flags
	f.StringVar(&o.Dir, "dir", o.Dir, "directory for the demo's data, reused on the next start")
	f.IntVar(&o.Nodes, "nodes", o.Nodes, "number of nodes: 1, or a cluster of 3 or 5 separate processes")
	f.StringVar(&o.HTTP, "http", o.HTTP, "HTTP listen address; each additional node adds 10 to every port")
	f.StringVar(&o.HTTPS, "https", o.HTTPS, "HTTPS listen address")
	f.StringVar(&o.XMPP, "xmpp", o.XMPP, `XMPP listen address (STARTTLS); "" disables XMPP`)
	f.StringVar(&o.XMPPS, "xmpps", o.XMPPS, `XMPP listen address (direct TLS); "" disables direct TLS`)
	f.StringVar(&o.SMTP, "smtp", o.SMTP, "SMTP listen address for incoming email")
	f.StringVar(&o.Domain, "domain", o.Domain, "XMPP domain of staff accounts")
	f.IntVar(&o.Staff, "staff", o.Staff, "number of additional operators, named op1, op2, …")
	f.IntVar(&o.Libraries, "libraries", o.Libraries, "number of libraries that share the desk, up to 3")
	f.BoolVar(&o.SampleData, "sample-data", false,
		"add a year of fictional chats, plus tickets, a rota and a patron directory")
	f.Func("time-zone", "time `ZONE` of a new library, such as Europe/Dublin (default: this machine's)",
		func(name string) error {
			o.TimeZone = name
			_, err := time.LoadLocation(name)
			return err
		})
	in.listFlag(&o.Set, "set", "set a configuration key, as `KEY=VALUE`; may be repeated")
	asJSON := f.Bool("json", false, "print one line of JSON when ready")

	return func(ctx context.Context) error {
		o.Log = in.stderr
		err := demo.Run(ctx, o, func(d demo.Desk) error {
			if *asJSON {
				return in.printJSON(d)
			}
			_, err := fmt.Fprint(in.stdout, d.Welcome())
			return err
		})
		if conflict, ok := errors.AsType[*demo.ConflictError](err); ok {
			return fmt.Errorf("%w; start the demo with: %s", err, demoCommand(replaceFlags(in.allArgs, conflict.Flags)))
		}
		return err
	}
}

// replaceFlags appends flags to args, and drops the arguments that they supersede.
func replaceFlags(args []string, flags []demo.Flag) (out []string) {
	for i := 0; i < len(args); i++ {
		name, value, inline := strings.Cut(strings.TrimLeft(args[i], "-"), "=")
		if !inline && i+1 < len(args) {
			value = args[i+1]
		}

		supersedes := func(f demo.Flag) bool {
			return name == f.Name || (name == "set" && strings.HasPrefix(value, f.Key+"="))
		}
		if !strings.HasPrefix(args[i], "-") || !slices.ContainsFunc(flags, supersedes) {
			out = append(out, args[i])
		} else if !inline {
			i++
		}
	}

	for _, f := range flags {
		out = append(out, "--"+f.Name, f.Value)
	}
	return out
}

// makeRun is the command to which `make run` appends ARGS.
const makeRun = "bin/refdesk demo --sample-data --set clocks.mail_hold=10s "

// demoCommand returns the shell command that starts the demo with args, through make if this one was.
func demoCommand(args []string) string {
	words := append([]string{os.Args[0], "demo"}, args...)
	for i, word := range words {
		words[i] = shell.Word(word)
	}

	command := strings.Join(words, " ")
	if rest, ok := strings.CutPrefix(command, makeRun); ok && os.Getenv("MAKELEVEL") != "" && !strings.Contains(rest, "'") {
		return `make run ARGS="` + rest + `"`
	}
	return command
}

// callDemo looks for a running node of a demo after the selected node was found stopped. If --dir
// names the demo, that node answers "status". Otherwise the error only suggests it, because a command
// such as "leave" must not reach another node.
func (in *invocation) callDemo(ctx context.Context, notRunning error, cmd string, args, result any) error {
	node := demo.RunningNode(ctx, cmp.Or(in.dirFlag, demo.Defaults().Dir))
	switch {
	case node == "":
		return notRunning
	case in.dirFlag != "" && in.verb == "status":
		return ctl.Call(ctx, node, cmd, args, result)
	}
	return fmt.Errorf("%w, such as the demo's: --dir %s", notRunning, shell.Word(node))
}
