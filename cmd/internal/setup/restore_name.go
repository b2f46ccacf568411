// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"cmp"
	"fmt"
	"os"
	"strings"

	"github.com/pelletier/go-toml/v2"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/configsync"
)

// The library's name is both in the configuration file and in the store, where Library details may have
// changed it since. A restore keeps the stored name, unless the admin sets another.

// nameOverride returns the name that o.Set gives, or "".
func (o RestoreOptions) nameOverride() (string, error) {
	var overrides []string
	for _, override := range o.Set {
		if key, _, _ := strings.Cut(override, "="); strings.TrimSpace(key) == desk.NameSetting {
			overrides = append(overrides, override)
		}
	}
	if overrides == nil {
		return "", nil
	}

	c, _, err := config.ParseKnown("--set", nil, overrides...)
	if err != nil {
		return "", fmt.Errorf("set the library's name: %w", err)
	}
	return c.Desk.Name, nil
}

// recordName makes a later edit of the name in o.File take effect at the first start. It does nothing if
// the file's name comes neither from the backup's configuration nor from override: in such a file, the
// name that the desk starts with may come from the environment.
func (o RestoreOptions) recordName(dir, backupConfig, override string) error {
	text, _ := os.ReadFile(o.File) // a restore does not need to read a file that already existed
	name := nameIn(text)
	if text == nil || (name != override && name != nameIn([]byte(backupConfig))) {
		return nil
	}
	return configsync.RecordName(dir, name)
}

// nameIn returns desk.name from the text of a configuration, or its default.
func nameIn(text []byte) string {
	var c struct {
		Desk struct {
			Name string `toml:"name"`
		} `toml:"desk"`
	}
	_ = toml.Unmarshal(text, &c) // the node reports errors when it starts

	return cmp.Or(c.Desk.Name, config.Default().Desk.Name)
}
