// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"

	"refdesk/cmd/internal/node/peers"
)

func runToken(ctx context.Context, in *invocation) error {
	var r peers.TokenResult
	if err := in.call(ctx, "join token", nil, &r); err != nil {
		return err
	}

	fmt.Fprintln(in.stdout, r.Token)
	fmt.Fprintf(in.stderr, "The token lets one machine join and is valid until %s. On that machine: refdesk join TOKEN "+
		"DIR --id %s --cluster :7400 --address HOST:7400 --url https://HOST\n",
		r.Expires.Format("15:04"), r.Next)
	return nil
}
