// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/backups"
	"refdesk/cmd/internal/node/keyring"
	"refdesk/cmd/internal/setup"
)

func TestRestoredDeskName(t *testing.T) {
	testenv.SkipIfShort(t)
	const inFile, onPage, chosen = "Old Library", "Renamed Library", "Chosen Library"

	d := newAgingDesk(t, "desk.name="+inFile)
	d.setUpLibrary()
	d.admin("setting set", desk.Setting{Name: desk.NameSetting, Value: onPage})

	quiet := func(string, int64, int64) {}
	saved := filepath.Join(t.TempDir(), "saved")
	key := filepath.Join(d.cfg.Desk.Dir, keyring.File)
	_, err := backups.Create(t.Context(), d.cfg.Desk.Dir, saved, "", quiet)
	d.must(err)

	for name, c := range map[string]struct {
		set  []string
		edit bool
		want string
	}{
		"unchanged":              {nil, false, onPage},
		"set":                    {[]string{"desk.name=" + chosen}, false, chosen},
		"set to the file's name": {[]string{"desk.name = " + inFile}, false, inFile},
		"edited":                 {nil, true, chosen},
		"set, then edited":       {[]string{"desk.name=" + inFile}, true, chosen},
	} {
		options := setup.RestoreOptions{Backup: saved, Dir: filepath.Join(t.TempDir(), "data"), Key: key, Set: c.set}
		restored, err := setup.Restore(t.Context(), options, quiet)
		d.must(err)

		if c.edit {
			text, err := os.ReadFile(restored.File)
			d.must(err)
			d.must(os.WriteFile(restored.File, []byte(strings.ReplaceAll(string(text), inFile, chosen)), 0o600))
		}

		d.stop()
		d.cfg, err = config.Load(restored.File)
		d.must(err)
		d.start()
		d.signIn()

		if page := d.staffPage("/details", nil); !strings.Contains(page, c.want) {
			t.Errorf("%s: got %q, want the name %q", name, page, c.want)
		}
	}
	d.stop() // before its directory is removed
}

func TestRestoreKeepsSavedNameIfEnvironmentOverridesFile(t *testing.T) {
	testenv.SkipIfShort(t)
	const inEnvironment, onPage = "Old Library", "Renamed Library"

	d := newAgingDesk(t, "desk.name="+inEnvironment)
	d.setUpLibrary()
	d.admin("setting set", desk.Setting{Name: desk.NameSetting, Value: onPage})

	quiet := func(string, int64, int64) {}
	options := setup.RestoreOptions{
		Backup: filepath.Join(t.TempDir(), "saved"),
		Dir:    filepath.Join(t.TempDir(), "data"),
		Key:    filepath.Join(d.cfg.Desk.Dir, keyring.File),
	}
	_, err := backups.Create(t.Context(), d.cfg.Desk.Dir, options.Backup, "", quiet)
	d.must(err)

	// The server already has a configuration file, whose name the environment overrides.
	earlier := options
	earlier.Set = []string{"desk.name=Unused Library"}
	_, err = setup.Restore(t.Context(), earlier, quiet)
	d.must(err)
	d.must(os.RemoveAll(options.Dir))

	restored, err := setup.Restore(t.Context(), options, quiet)
	d.must(err)

	d.stop()
	d.cfg, err = config.Load(restored.File)
	d.must(err)
	d.cfg.Desk.Name = inEnvironment
	d.start()
	d.signIn()

	if page := d.staffPage("/details", nil); !strings.Contains(page, onPage) {
		t.Errorf("got %q, want the name %q", page, onPage)
	}
	d.stop() // before its directory is removed
}
