// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"strings"

	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/setup"
)

func runJoin(ctx context.Context, in *invocation) error {
	d := config.Default()
	o := setup.JoinOptions{HTTP: d.HTTP.Listen, XMPP: d.XMPP.Listen, Tell: in.stderr}
	f := in.flags
	f.StringVar(&o.ID, "id", "", "permanent name of this `node`; the desk must never have had one of that name")
	f.StringVar(&o.Cluster, "cluster", "", "`address` at which this node listens for others, such as :7400")
	f.StringVar(&o.Address, "address", "", "host:port at which other nodes reach this one (default: --cluster)")
	f.StringVar(&o.URL, "url", "", "`URL` at which patrons reach this node (default: that of the other nodes)")
	f.StringVar(&o.HTTP, "http", o.HTTP, "`address` of the web server")
	f.StringVar(&o.XMPP, "xmpp", o.XMPP, "`address` of the XMPP server; \"\" turns it off")
	in.listFlag(&o.Set, "set", "`KEY=VALUE` sets any other configuration key; may be repeated")
	args, err := in.arguments(2, unexpectedArg)
	if err != nil {
		return err
	}

	switch {
	case len(args) != 2:
		return usagef("give the token and the directory: refdesk join TOKEN DIR --id n1 --cluster :7400; to get a token, run refdesk token on a node of the desk")
	case o.ID == "":
		return usagef("--id is missing: a name for this node, such as n1")
	case o.Address == "" && strings.HasPrefix(o.Cluster, ":"):
		return usagef("--address is missing: the host%s at which the other nodes reach this machine", o.Cluster)
	case o.Cluster == "":
		return usagef("--cluster is missing: the address of the port to the other nodes, such as :7400")
	}

	o.Token = args[0]
	o.Dir = args[1]
	r, err := setup.Join(ctx, o)
	if err != nil {
		return err
	}

	fmt.Fprintf(in.stdout, "%s has caught up. Start it with\n\n  %s\n\nIt votes as soon as it serves. A certificate that browsers trust ([tls]), the mail server's passwords and\nany other settings of this machine still need to be added to %s.\n",
		o.ID, startCommand(r.File), r.File)
	if r.Nodes%2 == 0 {
		fmt.Fprintf(in.stdout, "\nThe desk will have %d nodes that vote then. An even number survives no more failures than %d would: add another.\n",
			r.Nodes, r.Nodes-1)
	}
	return nil
}
