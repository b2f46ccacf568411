// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"

	"refdesk/cmd/internal/demo"
)

func runDemo(ctx context.Context, in *invocation) error {
	o := demo.Defaults()
	f := in.flags
	f.StringVar(&o.Dir, "dir", o.Dir, "where the desk is kept; the next start finds it there")
	f.IntVar(&o.Nodes, "nodes", o.Nodes, "how many nodes: 1, or 3 or 5, each a process of its own")
	f.StringVar(&o.HTTP, "http", o.HTTP, "address of the web pages; node I adds 10·I to each port")
	f.StringVar(&o.HTTPS, "https", o.HTTPS, "the same with TLS")
	f.StringVar(&o.XMPP, "xmpp", o.XMPP, "address for chat programs, STARTTLS")
	f.StringVar(&o.XMPPS, "xmpps", o.XMPPS, "address for chat programs, direct TLS")
	f.StringVar(&o.SMTP, "smtp", o.SMTP, "address at which mail for tickets arrives")
	f.StringVar(&o.Domain, "domain", o.Domain, "domain of the staff's addresses")
	f.IntVar(&o.Staff, "staff", o.Staff, "add this many operators, named op1, op2, …")
	f.IntVar(&o.Libraries, "libraries", o.Libraries, "how many libraries share the desk, up to 3")
	f.BoolVar(&o.SampleData, "sample-data", false,
		"add a year of fictional chats, plus tickets, a rota and a patron directory")
	in.listFlag(&o.Set, "set", "`KEY=VALUE` sets a configuration key; may be repeated")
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
