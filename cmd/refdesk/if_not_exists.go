// SPDX-License-Identifier: Apache-2.0

package main

import (
	"errors"
	"fmt"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/ctl"
)

// errAlreadyExists ends a command successfully. The manual quotes its text.
var errAlreadyExists = errors.New("already exists; nothing changed")

func alreadyExists(name string) error { return fmt.Errorf("%s %w", name, errAlreadyExists) }

func (in *invocation) ifNotExistsFlag() *bool {
	return in.flags.Bool("if-not-exists", false, "succeed without changing anything if it already exists")
}

// skipExisting converts the node's "exists" error to errAlreadyExists if skip is set.
func skipExisting(skip bool, name string, err error) error {
	if skip && ctl.Code(err) == string(desk.Exists) {
		return alreadyExists(name)
	}
	return err
}
