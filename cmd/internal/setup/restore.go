// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/backups"
	"refdesk/cmd/internal/node/clusterca"
	"refdesk/cmd/internal/node/deskurl"
	"refdesk/cmd/internal/node/jobs"
)

// RestoreOptions are the options of `refdesk restore`.
type RestoreOptions struct {
	Backup string
	Dir    string // data directory
	Key    string // path of the desk key; "" = the one in Dir
	File   string // path of the configuration; "" = ConfigFor(Dir)
	Set    []string
	Trial  bool // see overrides
}

// Restored is the result of Restore.
type Restored struct {
	backups.RestoreResult
	File    string // path of the configuration; "" if neither the backup nor the disk has one
	Written bool   // false if File already existed

	// These describe the configuration if it was Written.
	Trial      bool
	SelfSigned bool          // browsers get a new certificate from the desk's own CA
	Missing    []config.File // files that it names, but that are not on this machine
	Address    string        // the host:port that join tokens will name, if any
	URL        string        // of the patrons' pages
	StaffURL   string
}

// ConfigFor returns the configuration path for a data directory: next to it if it is named "data",
// as by Init, and otherwise inside it.
func ConfigFor(dir string) string {
	if filepath.Base(dir) == dataDir {
		dir = filepath.Dir(dir)
	}
	return filepath.Join(dir, configFile)
}

// Restore creates a new desk from a backup, and writes its configuration unless one exists. It can
// be rerun after an interruption.
func Restore(ctx context.Context, o RestoreOptions, onProgress jobs.Progress) (Restored, error) {
	var r Restored
	dir, err := filepath.Abs(o.Dir)
	if err != nil {
		return r, fmt.Errorf("directory %s: %w", o.Dir, err)
	}

	o.File = cmp.Or(o.File, ConfigFor(dir))
	o.File, err = filepath.Abs(o.File)
	if err != nil {
		return r, fmt.Errorf("configuration %s: %w", o.File, err)
	}

	if o.Trial && exists(o.File) {
		return r, fmt.Errorf("a trial restore writes its own configuration, but %s exists; choose another directory", o.File)
	}

	var changes []desk.Command
	if o.isTrial() && !exists(o.File) { // the shared URL leads to the real desk
		changes = append(changes, &desk.SetSetting{Setting: desk.Setting{Name: desk.AddressSetting}})
	}

	name, err := o.nameOverride()
	if err != nil {
		return r, err
	}
	if name != "" {
		changes = append(changes, &desk.SetSetting{Setting: desk.Setting{Name: desk.NameSetting, Value: name}})
	}

	r.RestoreResult, err = backups.Restore(ctx, o.Backup, dir, o.Key, changes, func(a *clusterca.CA, text string, urls []string) error {
		_, err := os.Stat(o.File)
		switch {
		case err == nil:
			r.File = o.File
			return o.recordName(dir, text, name)
		case !errors.Is(err, fs.ErrNotExist):
			return fmt.Errorf("look for the configuration: %w", err)
		case text == "":
			return nil
		}

		r.File = o.File
		r.Written = true
		if err := o.configure(&r, dir, a, text, urls); err != nil {
			return err
		}
		return o.recordName(dir, text, name)
	}, onProgress)

	home := filepath.Dir(ConfigFor(dir))
	return r, errors.Join(err,
		ChownToDirOwner(home, filepath.Base(dir), configFile, caFile, serverCertFile, serverKeyFile), ChownToDirOwner(dir, "."))
}

// isTrial reports whether this is a trial restore. Clearing mail.server also selects one, as in earlier
// releases.
func (o RestoreOptions) isTrial() bool { return o.Trial || slices.Contains(o.Set, "mail.server=") }

// overrides returns the configuration overrides. A trial restore must not touch the original desk's
// mailboxes, alert channels, XMPP server, ACME account or backups.
func (o RestoreOptions) overrides() []string {
	if !o.isTrial() {
		return o.Set
	}
	return append(config.TrialOverrides(), o.Set...)
}

// configure writes the configuration and describes it in r. It also writes a server certificate and
// that of its CA. If the desk's CA is replaced later, that file is the only record of the issuer.
func (o RestoreOptions) configure(r *Restored, dir string, a *clusterca.CA, text string, urls []string) error {
	configDir := filepath.Dir(o.File)
	relDataDir, err := filepath.Rel(configDir, dir)
	if err != nil {
		relDataDir = dir
	}

	cert, key := o.certificatePaths(text)
	set := append([]string{"desk.dir=" + relDataDir, "tls.cert=" + cert, "tls.key=" + key}, o.overrides()...)
	// Ignore unknown keys, since the backup may come from another release.
	c, _, err := config.ParseKnown("the configuration in the backup", []byte(text), set...)
	if err != nil {
		return fmt.Errorf("%w; --set KEY=VALUE changes a key", err)
	}

	// Backups usually come from a follower, but the restored node replaces the whole desk.
	setsURL := func(s string) bool { return strings.HasPrefix(strings.TrimSpace(s), "http.public_url") }
	if !slices.ContainsFunc(o.Set, setsURL) {
		c.HTTP.PublicURL = deskurl.Main(c, urls)
	}

	written, err := c.EncodeWithComments()
	if err != nil {
		return err
	}
	if err := os.MkdirAll(configDir, 0o755); err != nil {
		return fmt.Errorf("create directory: %w; choose another", err)
	}
	if !hasForeignCertificate(configDir) {
		if _, err := saveCertificates(configDir, a, c); err != nil {
			return err
		}
		r.SelfSigned = c.TLS.Cert == serverCertFile && c.HTTP.TLSListen != "" && c.TLS.ACME.Email == ""
	}

	r.Trial = c.Desk.Trial
	r.URL = c.HTTP.PublicURL
	r.StaffURL = deskurl.Staff(c)
	r.Address = c.Cluster.PeerAddress()
	r.Missing = missingFiles(configDir, c)
	return save(o.File, written, 0o600)
}
