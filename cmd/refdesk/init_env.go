// SPDX-License-Identifier: Apache-2.0

package main

import (
	"errors"
	"os"
	"path/filepath"

	"refdesk/cmd/internal/config"
)

// setupFlags maps configuration keys to the flags of init and join that set them.
var setupFlags = map[string]string{
	"cluster.id":      "id",
	"cluster.listen":  "cluster",
	"cluster.address": "address",
	"desk.name":       "name",
	"desk.domain":     "domain",
	"http.public_url": "url",
	"http.listen":     "http",
	"xmpp.listen":     "xmpp",
}

// applyEnv makes init or join write the environment's configuration values to the new node's file.
// It sets the corresponding flags, and prepends the other values to overrides. A flag must not
// contradict a variable, because the variable would win when the node starts.
func (in *invocation) applyEnv(dir string, overrides *[]string) error {
	values, unknown, err := config.FromEnv(os.Environ())
	if err := errors.Join(err, unknown.Err()); err != nil {
		return err
	}

	var fromEnv []string
	for _, e := range values {
		name := setupFlags[e.Key]
		f := in.flags.lookup(name)
		switch {
		case e.Key == "desk.dir":
			data, _ := filepath.Abs(filepath.Join(dir, "data"))
			if path := filepath.Clean(e.Value); path != "data" && path != data {
				return usagef("the data directory is created at %s; unset %s until you have moved it", data, e.Variable)
			}
		case f == nil:
			fromEnv = append(fromEnv, e.Override())
		case f.IsSet() && f.Get() != e.Value:
			return usagef("--%s and %s have different values", name, e.Variable)
		default:
			in.ignoresEmpty[name] = false // the value is not from the command line
			if err := errors.Join(f.Set(name, e.Value), f.assign()); err != nil {
				return err
			}
		}
	}

	*overrides = append(fromEnv, *overrides...)
	return nil
}
