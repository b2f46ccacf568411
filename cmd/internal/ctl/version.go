// SPDX-License-Identifier: Apache-2.0

package ctl

import (
	"context"

	"refdesk/cluster/desk"
)

// Version is sent with every request and response. It is the highest feature level that this binary
// supports, so it rises whenever a record gains a field. A side that sends none counts as older than
// any other.
const Version = desk.Level

// currentCLICommands are those that a node refuses from an older CLI. Some replace a stored record, in
// which it would blank the fields that it does not know. The others are the steps of an import, whose
// results it could misread.
var currentCLICommands = []string{"department set", "library set", "rota set", "rota get", "upload", "import"}

// argumentsSince has a Version from which nodes know all arguments of a command. An older node would
// ignore the others without an error. Add or raise an entry when a command's arguments gain a field.
var argumentsSince = map[string]uint64{
	"department add":   17,
	"department field": 17,
	"department set":   17,
	"import":           18,
	"library set":      17,
	"mail add":         17,
	"mail set":         17,
	"mail test":        17,
	"patrons clear":    17,
	"patrons remove":   17,
	"rota set":         18,
	"sms set":          17,
	"staff address":    17,
	"staff set":        17,
	"staff unlink":     17,
	"upload":           18,
}

var (
	errOlderCLI = &Error{
		Code: "older-cli",
		Text: "this refdesk program is older than the node, and could lose what it doesn't know, so nothing was changed; " +
			"restart the node if you have just installed this release, or run the command with the program that the node runs",
	}
	errOlderNode = &Error{
		Code: "older-node",
		Text: "the node runs an older release than this refdesk program, and could ignore part of the command, so nothing was changed; " +
			"restart the node to finish the upgrade, or run the command with the program that the node runs",
	}
)

// require fails unless the node that runs in dir has at least the given Version.
func require(ctx context.Context, dir string, version uint64) error {
	r, err := send(ctx, dir, "", nil) // refused at once, with the node's version
	if err == nil && r.Version < version {
		return errOlderNode
	}
	return err
}
