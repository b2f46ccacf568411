// SPDX-License-Identifier: Apache-2.0

package config

import "time"

// Backup configures the nightly backup.
type Backup struct {
	Dir  string `toml:"dir"`  // "" disables backups
	At   string `toml:"at"`   // HH:MM in local time
	Keep int    `toml:"keep"` // number of backups to keep
}

// maxBackups limits Backup.Keep, since scanning the backups takes time.
const maxBackups = 1000

// LastDue returns when the last backup was due.
func (b Backup) LastDue(now time.Time) time.Time {
	at, err := time.Parse("15:04", b.At)
	if err != nil { // unreachable after validation
		return time.Time{}
	}

	due := time.Date(now.Year(), now.Month(), now.Day(), at.Hour(), at.Minute(), 0, 0, now.Location())
	if due.After(now) {
		due = time.Date(now.Year(), now.Month(), now.Day()-1, at.Hour(), at.Minute(), 0, 0, now.Location())
	}
	return due
}

func (c *Config) checkBackup(v *validator) {
	_, err := time.Parse("15:04", c.Backup.At)
	v.require(err == nil, "backup.at", "must be a time of day, such as 02:30")
	v.require(c.Backup.Keep >= 1 && c.Backup.Keep <= maxBackups, "backup.keep",
		"must be the number of backups to keep, 1 to %d", maxBackups)
}
