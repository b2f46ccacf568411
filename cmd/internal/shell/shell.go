// SPDX-License-Identifier: Apache-2.0

// Package shell quotes the arguments of commands that refdesk prints for its user to run.
package shell

import (
	"regexp"
	"strings"
)

var plainWord = regexp.MustCompile(`^[\pL\w./:=@,+-]+$`)

// Quote quotes a string for sh, zsh and fish.
func Quote(s string) string { return "'" + strings.ReplaceAll(s, "'", `'\''`) + "'" }

// Word returns s as one argument, quoted only if necessary.
func Word(s string) string {
	if plainWord.MatchString(s) {
		return s
	}
	return Quote(s)
}
