// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"strings"

	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/health"
	"refdesk/cmd/internal/setup"
)

func runJoin(in *invocation) action {
	d := config.Default()
	o := setup.JoinOptions{HTTP: d.HTTP.Listen, XMPP: d.XMPP.Listen, Tell: in.stderr}
	f := in.flags
	f.StringVar(&o.ID, "id", "", "permanent ID of this `node`; IDs of former nodes cannot be reused")
	f.StringVar(&o.Cluster, "cluster", "", "cluster listen `address`, such as :7400")
	f.StringVar(&o.Address, "address", "", "host:port at which other nodes reach this one (default: --cluster)")
	f.StringVar(&o.URL, "url", "", "`URL` at which patrons reach this node (default: that of the other nodes)")
	f.StringVar(&o.HTTP, "http", o.HTTP, "HTTP listen `address`")
	f.StringVar(&o.XMPP, "xmpp", o.XMPP, "XMPP listen `address`; \"\" disables XMPP")
	in.listFlag(&o.Set, "set", "set any other configuration key, as `KEY=VALUE`; may be repeated")
	arguments := in.argumentsWithDir(2)

	return func(ctx context.Context) error {
		args, err := arguments()
		if err == nil && len(args) == 2 {
			err = in.applyEnv(args[1], &o.Set)
		}
		if err != nil {
			return err
		}

		switch {
		case len(args) != 2:
			return usagef("specify the token and the directory: refdesk join TOKEN DIR --id n1 --cluster :7400; to " +
				"get a token, run refdesk token on an existing node")
		case o.ID == "":
			return usagef("--id is missing: a name for this node, such as n1")
		case o.Address == "" && strings.HasPrefix(o.Cluster, ":"):
			return usagef("--address is missing: the host%s at which the other nodes reach this machine", o.Cluster)
		case o.Cluster == "":
			return usagef("--cluster is missing: the cluster listen address, such as :7400")
		}

		o.Token = args[0]
		o.Dir = args[1]
		r, err := setup.Join(ctx, o)
		if err != nil {
			return err
		}

		fmt.Fprintf(in.stdout, "%s has caught up. Start it with\n\n  %s\n\n"+
			"It becomes a voter once it starts. A certificate that browsers trust ([tls]), the mail "+
			"server's passwords and\nany other settings of this machine still need to be added to %s.\n",
			o.ID, startCommand(r.File), r.File)
		if r.Nodes%2 == 0 {
			fmt.Fprintf(in.stdout, "\nThe cluster will have %d voting nodes. %s\n", r.Nodes, health.EvenVotersAdvice(r.Nodes))
			fmt.Fprintf(in.stdout, "If %s replaces a node, remove that one with refdesk leave --node ID.\n", o.ID)
		}
		return nil
	}
}
