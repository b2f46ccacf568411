// SPDX-License-Identifier: Apache-2.0

// Package offline implements the tools that work without a running node: cluster recovery, email
// parsing, search evaluation and the confined file parsers.
package offline

import (
	"refdesk/cluster/consensus"
	"refdesk/cluster/lib/sandbox"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/keyring"
	"refdesk/gateway/format/sheet"
	"refdesk/search/extract"
)

// Recover turns a stopped node into a single-node cluster. Without force it only reports what would
// happen.
func Recover(cfg config.Config, force bool) (consensus.Recovery, error) {
	keys, err := keyring.Load(cfg)
	if err != nil {
		return consensus.Recovery{}, err
	}
	return consensus.Recover(cfg.Desk.Dir, cfg.Cluster.ID, keys.Current, force, keys.Older...)
}

// RunConfined runs one of the hidden subcommands that parse a file in a confined child process. It
// returns false if args name no such subcommand.
func RunConfined(args []string) (code int, ok bool) {
	if len(args) < 2 {
		return 0, false
	}

	switch args[1] {
	case extract.Subcommand:
		return sandbox.Serve(args, extract.Serve), true
	case sheet.Subcommand:
		return sandbox.Serve(args, sheet.Serve), true
	}
	return 0, false
}
