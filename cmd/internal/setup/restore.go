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

	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/backups"
	"refdesk/cmd/internal/node/clusterca"
	"refdesk/cmd/internal/node/jobs"
)

// RestoreOptions are the options of `refdesk restore`.
type RestoreOptions struct {
	Backup string
	Dir    string // data directory
	Key    string // file; "" = the one in Dir
	File   string // configuration; "" = see ConfigFor
	Set    []string
}

// Restored is the result of Restore.
type Restored struct {
	backups.RestoreResult
	File    string // configuration of the new desk's only node; "" if the backup holds none and there is none
	Written bool   // false: it was there
}

// ConfigFor returns the path of the configuration of a data directory: beside it if it has the name that Init gives it, otherwise in it.
func ConfigFor(dir string) string {
	if filepath.Base(dir) == dataDir {
		dir = filepath.Dir(dir)
	}
	return filepath.Join(dir, configFile)
}

// Restore creates a new desk from a backup, and its configuration unless there is one. Interrupted, it is done again.
func Restore(ctx context.Context, o RestoreOptions, tell jobs.Progress) (Restored, error) {
	var r Restored
	dir, err := filepath.Abs(o.Dir)
	if err != nil {
		return r, fmt.Errorf("directory %s: %w", o.Dir, err)
	}
	o.File = cmp.Or(o.File, ConfigFor(dir))
	if o.File, err = filepath.Abs(o.File); err != nil {
		return r, fmt.Errorf("configuration %s: %w", o.File, err)
	}
	r.RestoreResult, err = backups.Restore(ctx, o.Backup, dir, o.Key, func(a *clusterca.Authority, text string) error {
		_, err := os.Stat(o.File)
		switch {
		case err == nil:
			r.File = o.File
			return nil
		case !errors.Is(err, fs.ErrNotExist):
			return fmt.Errorf("look for the configuration: %w", err)
		case text == "":
			return nil
		}
		r.File, r.Written = o.File, true
		return o.configure(dir, a, text)
	}, tell)
	home := filepath.Dir(ConfigFor(dir))
	return r, errors.Join(err, HandOver(home, filepath.Base(dir), configFile, caFile, serverCertFile, serverKeyFile), HandOver(dir, "."))
}

// settings returns the keys that change. A desk without a mail server is one that is only tried: nothing of it may touch the mail or the backups of the
// desk that it was made of.
func (o RestoreOptions) settings() []string {
	var out []string
	if slices.Contains(o.Set, "mail.server=") {
		for _, key := range []string{"user", "password_file", "imap", "imap_user", "imap_password_file"} {
			out = append(out, "mail."+key+"=")
		}
		out = append(out, "mail.accounts=false", "backup.dir=")
	}
	return append(out, o.Set...)
}

// configure writes the configuration and, beside it, the certificate of the services that it names and of the authority that signed it: once
// the desk has another authority, that file alone shows where the certificate comes from.
func (o RestoreOptions) configure(dir string, a *clusterca.Authority, text string) error {
	place := filepath.Dir(o.File)
	within, err := filepath.Rel(place, dir)
	if err != nil {
		within = dir
	}
	set := append([]string{"desk.dir=" + within, "tls.cert=" + serverCertFile, "tls.key=" + serverKeyFile}, o.settings()...)
	c, _, err := config.ParseKnown("the configuration in the backup", []byte(text), set...) // another release may have known more keys
	if err != nil {
		return fmt.Errorf("%w; --set KEY=VALUE changes a key", err)
	}
	written, err := c.Commented()
	if err != nil {
		return err
	}
	if err := os.MkdirAll(place, 0o755); err != nil {
		return fmt.Errorf("make directory: %w; choose another", err)
	}
	if _, err := saveCertificates(place, a, c); err != nil {
		return err
	}
	return save(o.File, written, 0o600)
}
