// SPDX-License-Identifier: Apache-2.0

// Package message formats errors and times for messages to admins.
package message

import (
	"errors"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/ctl"
	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/wording"
)

// listCommands maps the field of a NotFound error to the subcommand that lists the valid values.
var listCommands = map[string]string{
	"account":      "staff",
	"device":       "staff",
	"backups":      "staff",
	"department":   "dept",
	"departments":  "dept",
	"answered_by":  "dept",
	"library":      "library",
	"webhook":      "webhook",
	"mail_account": "mail",
}

// Explain converts a desk.Error to a ctl.Error with a message for the CLI. It returns other errors
// unchanged.
func Explain(err error) error {
	e, ok := errors.AsType[*desk.Error](err)
	if !ok {
		return err
	}

	text := wording.Refusal(e, nil)
	if mistake, ok := errors.AsType[*adminops.ValidationError](err); ok {
		text = mistake.Text
	}
	if command := listCommands[e.Field]; command != "" && e.Code == desk.NotFound {
		text = strings.TrimSuffix(text, ".") + "; refdesk " + command + " list shows them"
	}
	return &ctl.Error{Code: string(e.Code), Text: text}
}

// AsClause shortens an error message to one line without a final period, for embedding in a
// sentence.
func AsClause(s string) string {
	return wording.FirstWords(strings.TrimRight(wording.OneLine(s), "."), 300)
}

// Time formats a time in the server's time zone. It names the zone, which may not be the library's.
func Time(t time.Time) string { return t.Local().Format("2 January 2006, 15:04 MST") }
