// SPDX-License-Identifier: Apache-2.0

// Package configsync copies desk-wide settings from a node's configuration file to the store, and
// exports the configuration for other machines.
//
// The desk's name, timeouts, sites and mail account live in the store, where staff pages can change
// some of them. To preserve such changes, a node records the values it last read from its file and
// stores only those edited since.
package configsync

import (
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"maps"
	"path/filepath"
	"strings"
	"time"

	"refdesk/bridge"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/disk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/datadir"
	"refdesk/cmd/internal/node/replica"
	"refdesk/gateway/web"
)

// Syncer copies changed values from a node's configuration file to the store.
type Syncer struct {
	Store         *replica.Store
	Dir           string // data directory
	CurrentConfig func() config.Config
	Sites         *Sites
	Web           *web.Server
	Mail          *bridge.Bridge
	Log           *slog.Logger
}

// MailAccountShared reports whether the configured mail account has been copied to the store.
func MailAccountShared(dir string) (bool, error) {
	applied, err := readApplied(filepath.Join(dir, appliedFile))
	return applied[mailAccountKey].Value != "", err
}

// appliedFile, in the data directory, records the values that were last synced.
const appliedFile = "configured.json"

// fileValue is a value in the configuration file, with the default at the time when it was read.
type fileValue struct {
	Value   string `json:"value"`
	Default string `json:"default"`
}

// changedSince reports whether an admin edited the value. A default that changed with a new release
// does not count.
func (v fileValue) changedSince(before fileValue) bool {
	return v.Value != before.Value && (v.Value != v.Default || before.Value != before.Default)
}

// mailAccountKey is the key in appliedFile for the digest that bridge.ShareConfiguredAccount returns.
const mailAccountKey = "mail.account"

// fileValues returns the desk-wide settings in a configuration, keyed by setting name.
func fileValues(cfg config.Config) map[string]fileValue {
	out := map[string]fileValue{desk.NameSetting: {cfg.Desk.Name, config.Default().Desk.Name}}
	for _, i := range desk.Timeouts() {
		if d := cfg.Clocks[i.Name].Duration; d > 0 {
			out[desk.TimeoutPrefix+i.Name] = fileValue{d.String(), i.Default.String()}
		}
	}
	return out
}

var syncJob = lifetime.Job{
	Name:   "configuration sync",
	Impact: "Desk-wide settings in the configuration file have not taken effect.",
}

// Sync stores the settings that changed in the file. It returns the delay before a retry, or 0 if
// none is needed.
func (s *Syncer) Sync(ctx context.Context) time.Duration {
	limited, cancel := context.WithTimeout(ctx, replica.AdminTimeout)
	defer cancel()

	err := s.syncOnce(limited)
	syncJob.Report(ctx, s.Log, err)
	if err != nil {
		return settingsRetry
	}
	return 0
}

func (s *Syncer) syncOnce(ctx context.Context) error {
	file := filepath.Join(s.Dir, appliedFile)
	before, err := readApplied(file)
	if err != nil {
		return err
	}

	joined, err := datadir.ReadJoined(s.Dir)
	if err != nil {
		return err
	}

	values := fileValues(s.CurrentConfig())
	remembered, syncedBefore := before[sitesKey]
	sites, err := s.Sites.sync(ctx, s.Web, remembered.Value, syncedBefore, joined != nil)
	if err != nil {
		return err
	}

	changes, err := s.changedSettings(ctx, before, values, joined != nil)
	if err != nil {
		return err
	}

	for _, setting := range changes {
		if err := s.Store.DoAsAdmin(ctx, &desk.SetSetting{Setting: setting}); err != nil {
			return err
		}
	}

	values[sitesKey] = fileValue{Value: sites}

	account, errShare := s.Mail.ShareConfiguredAccount(ctx, before[mailAccountKey].Value, joined != nil)
	if account != "" {
		values[mailAccountKey] = fileValue{Value: account}
	}
	if maps.Equal(before, values) {
		return errShare
	}

	if err := writeApplied(file, values); err != nil {
		return err
	}
	return errShare
}

// RecordName records the name in a restored desk's configuration file as synced. The first start then
// keeps the stored name, which may be newer, unless the file has been edited. dir is the data directory.
func RecordName(dir, name string) error {
	values := map[string]fileValue{desk.NameSetting: {name, config.Default().Desk.Name}}
	return writeApplied(filepath.Join(dir, appliedFile), values)
}

func writeApplied(file string, values map[string]fileValue) error {
	data, err := json.MarshalIndent(values, "", "  ")
	if err != nil {
		return err
	}
	if err := disk.WriteFile(file, append(data, '\n'), 0o600); err != nil {
		return fmt.Errorf("write %s: %w", file, err)
	}
	return nil
}

// readApplied returns the values that were last synced, or nil before the first sync.
func readApplied(file string) (before map[string]fileValue, err error) {
	if err := datadir.ReadJSON(file, &before); err != nil {
		return nil, fmt.Errorf("read %s: %w; remove it", file, err)
	}
	return before, nil
}

// changedSettings returns the settings to store. On the first sync the file overrides a stored
// value, unless the node joined an existing desk or the setting is editable on a staff page.
func (s *Syncer) changedSettings(
	ctx context.Context, before, values map[string]fileValue, joined bool,
) (changes []desk.Setting, err error) {
	err = s.Store.View(ctx, replica.Admin(), func(r desk.Reader) error {
		for name, v := range values {
			last, known := before[name]
			if known && !v.changedSince(last) {
				continue
			}

			stored := r.Setting(name)
			if setting, _ := desk.SettingNamed(name); !known && stored != "" && (joined || setting.Page != "") {
				continue
			}

			if d, err := time.ParseDuration(stored); err == nil && strings.HasPrefix(name, desk.TimeoutPrefix) {
				stored = d.String()
			} else if stored == "" && name != desk.NameSetting {
				stored = v.Default
			}

			if stored != v.Value {
				changes = append(changes, desk.Setting{Name: name, Value: v.Value})
			}
		}
		return nil
	})
	return changes, err
}

// settingsRetry is the delay after an error, such as a lost quorum.
const settingsRetry = time.Minute
