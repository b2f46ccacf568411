// SPDX-License-Identifier: Apache-2.0

package xmpplink

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"

	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/deskurl"
	"refdesk/gateway/xmpp/component"
)

// Check tests whether the external XMPP server accepts the configured component, and returns its
// findings as messages. It performs a handshake only if that cannot displace a live link.
func Check(ctx context.Context, cfg config.Config) (found []string, err error) {
	if cfg.XMPP.Component.Server == "" {
		return nil, nil
	}

	var live component.Status
	if ctl.Call(ctx, cfg.Desk.Dir, "library link", nil, &live) != nil {
		live.Leads = cfg.Cluster.Listen != "" // other nodes may be running
	}

	if live.Leads && (live.Connected || live.Problem == "") {
		found, err = compareWithLive(ctx, cfg, live)
	} else {
		found, err = tryHandshake(ctx, cfg)
	}

	if err != nil {
		return nil, fmt.Errorf("your XMPP server at %s (xmpp.component): %w", cfg.XMPP.Component.Server, err)
	}
	return found, nil
}

const acceptedMessage = "Your XMPP server accepts the desk's connection."

// tryHandshake connects as the component, inspects the server and disconnects.
func tryHandshake(ctx context.Context, cfg config.Config) (found []string, err error) {
	lacks, err := component.TestConnection(ctx, ComponentConfig(cfg, func() config.Component { return cfg.XMPP.Component }, nil))
	for _, l := range lacks {
		found = append(found, "Your XMPP server works, but "+l+".")
	}
	if len(found) == 0 {
		found = []string{acceptedMessage}
	}
	return found, err
}

// compareWithLive checks a configuration against the live link. The server address may differ
// between nodes.
func compareWithLive(ctx context.Context, cfg config.Config, live component.Status) ([]string, error) {
	x := cfg.XMPP.Component
	if live.Server != x.Server {
		c, err := (&net.Dialer{Timeout: deskurl.ProbeTimeout}).DialContext(ctx, "tcp", x.Server)
		if err != nil {
			return nil, fmt.Errorf("it doesn't answer (%w)", err)
		}
		_ = c.Close() // nothing was sent
	}

	if !live.Connected {
		return []string{"Your XMPP server responds. The other checks were skipped because another node may be connected to it; check again while this node is running."}, nil
	}

	x.Server = cmp.Or(live.Server, x.Server)
	way, err := component.Fingerprint(ComponentConfig(cfg, func() config.Component { return x }, nil))
	switch {
	case err != nil:
		return nil, err
	case way != live.Way:
		return nil, errors.New("the desk is connected with a different domain, staff_domain or secret, and testing the values in this file would " +
			"disconnect it. All nodes need the same values; if the change is intended, restart them and check again")
	case live.Problem != "":
		return nil, errors.New(live.Problem)
	}

	return []string{acceptedMessage}, nil
}
