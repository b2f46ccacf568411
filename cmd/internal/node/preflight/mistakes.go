// SPDX-License-Identifier: Apache-2.0

package preflight

import (
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"syscall"

	"refdesk/cmd/internal/config"
)

// The configuration problems in this file don't keep a node from starting. Both check and status
// report them.

// Secrets reports the password files of enabled features that are unreadable or empty.
func Secrets(cfg config.Config) (problems config.Problems) {
	inUse := map[string]bool{
		"mail.password_file":      cfg.Mail.Server != "",
		"mail.imap_password_file": cfg.Mail.IMAP != "",
		"oidc.secret_file":        cfg.OIDC.Issuer != "",
		"ldap.password_file":      cfg.LDAP.URL != "",
	}

	for _, f := range cfg.Files() {
		if !inUse[f.Key] {
			continue
		}

		content, err := os.ReadFile(f.Path)
		switch {
		case err != nil:
			problems = append(problems, config.Problem{Key: f.Key, Text: err.Error()})
		case strings.TrimSpace(config.Secret(content)) == "":
			text := "the first line of " + f.Path + " is empty; put the secret there"
			problems = append(problems, config.Problem{Key: f.Key, Text: text})
		}
	}
	return problems
}

// BackupDir returns an error if a file is in the way of the backup directory. Permissions checks
// whether the service user may write there.
func BackupDir(cfg config.Config) error {
	info, err := os.Stat(cfg.Backup.Dir)
	if errors.Is(err, syscall.ENOTDIR) || (err == nil && !info.IsDir()) {
		return config.Problem{Key: "backup.dir", Text: cfg.Backup.Dir + " is a file, or is below one; choose a directory"}
	}
	return nil
}

// Departments reports the departments that cfg refers to but that are not among the known IDs.
func Departments(cfg config.Config, known []string) (problems config.Problems) {
	check := func(key, id string) {
		p := config.Problem{Key: key, Text: fmt.Sprintf("unknown department %q; refdesk dept list shows the IDs", id)}
		if id != "" && !slices.Contains(known, id) && !slices.Contains(problems, p) {
			problems = append(problems, p)
		}
	}

	targets, _ := cfg.AlertTargets() // the configuration has been validated
	for _, t := range targets {
		check("alarm.targets", t.Department)
	}
	for _, mapping := range cfg.Groups.Departments {
		id, _, _ := strings.Cut(mapping, " ")
		check("groups.departments", id)
	}
	return problems
}
