// SPDX-License-Identifier: Apache-2.0

package ctl

import (
	"context"

	"refdesk/cluster/desk"
)

// Version is sent with every request and response. It is the highest feature level that this binary
// supports, so it rises whenever a record gains a field. Releases up to 0.15.0 send none.
const Version = desk.Level

// wholeRecordCommands replace a stored record with the one that the CLI sends. A node refuses them
// from an older CLI, which would blank the fields that it does not know.
var wholeRecordCommands = []string{"department set", "library set", "rota set"}

// argumentsSince has a Version from which nodes know all arguments of a command. An older node would
// ignore the others without an error. Add or raise an entry when a command's arguments gain a field.
var argumentsSince = map[string]uint64{
	"department add":   16,
	"department field": 16,
	"department set":   16,
	"import":           16,
	"library set":      16,
	"mail add":         16,
	"mail set":         16,
	"mail test":        16,
	"patrons clear":    16,
	"patrons remove":   16,
	"rota set":         16,
	"sms set":          16,
	"staff address":    16,
	"staff set":        16,
	"staff unlink":     16,
}

var (
	errOlderCLI = &Error{
		Code: "older-cli",
		Text: "this refdesk program is older than the node, and would blank the settings that it doesn't know; " +
			"run the command with the program that the node runs",
	}
	errOlderNode = &Error{
		Code: "older-node",
		Text: "the node runs an older release than this refdesk program, and could ignore part of the command; " +
			"finish the upgrade first, or run the command with the program that the node runs",
	}
)

// Require fails unless the node that runs in dir has at least the given Version. For a node that sends
// no version it uses the desk's feature level, which all its nodes support.
func Require(ctx context.Context, dir string, version uint64) error {
	r, err := send(ctx, dir, "", nil) // refused at once, with the node's version
	if err != nil {
		return err
	}

	supported := r.Version
	if supported == 0 {
		var status struct {
			Level uint64 `json:"level"`
		}
		if err := Call(ctx, dir, "status", nil, &status); err != nil {
			return err
		}
		supported = status.Level
	}

	if supported < version {
		return errOlderNode
	}
	return nil
}
