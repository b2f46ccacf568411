// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"time"

	"refdesk/cmd/internal/demo"
)

func runDemo(ctx context.Context, in *invocation) error {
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
	if _, err := in.arguments(0, unexpectedArg); err != nil {
		return err
	}

	o.Log = in.stderr
	return demo.Run(ctx, o, func(d demo.Desk) error {
		if *asJSON {
			return in.printJSON(d)
		}
		_, err := fmt.Fprint(in.stdout, d.Welcome())
		return err
	})
}
