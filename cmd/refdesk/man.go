// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"io"
	"strings"

	"refdesk/cmd/internal/buildinfo"
	"refdesk/cmd/internal/setup"
)

func runMan(_ context.Context, in *invocation) error {
	writeMan(in.stdout)
	return nil
}

// escapeRoff escapes text for a man page.
func escapeRoff(s string) string {
	s = strings.NewReplacer(`\`, `\e`, "-", `\-`, "…", "...", "·", "*").Replace(s)
	if strings.HasPrefix(s, ".") || strings.HasPrefix(s, "'") {
		s = `\&` + s
	}
	return s
}

// writeMan writes the manual page refdesk(1).
func writeMan(w io.Writer) {
	fmt.Fprintf(w, `.\" SPDX-License-Identifier: Apache-2.0
.TH REFDESK 1 "" %q "refdesk"
.SH NAME
refdesk \- a live\-chat desk for libraries
.SH SYNOPSIS
.B refdesk
.I COMMAND
.RI [ ARGUMENTS ]
.SH DESCRIPTION
Patrons chat from a widget on the library's web pages; staff answer in the browser or from any XMPP client.
.B refdesk demo
lets you try it on this machine.
.PP
To set up a desk of your own, answer a few questions:
.PP
.nf
refdesk init
systemctl enable \-\-now refdesk
refdesk status
.fi
`, "refdesk "+buildinfo.Version)

	group := ""
	for _, cmd := range newTree(io.Discard, io.Discard).Commands {
		if cmd.Category != group {
			group = cmd.Category
			fmt.Fprintf(w, ".SH %q\n", strings.ToUpper(group))
		}

		if len(cmd.Commands) == 0 {
			writeCommand(w, helpOf(cmd))
		}
		for _, sub := range cmd.Commands {
			writeCommand(w, helpOf(sub))
		}
	}

	fmt.Fprintf(w, `.SH FILES
.TP
.I %[1]s/refdesk.toml
The node's configuration.
.TP
.I %[1]s/data
The data directory.
.TP
.I %[1]s/data/desk.key
The desk's key. Keep a copy elsewhere: backups can't be opened without it.
.SH EXIT STATUS
0: success. 1: failure; see standard error for the cause. 2: invalid command line.
.SH "SEE ALSO"
The manual is at
.I /help
on the staff pages. Its files start at
.I share/doc/refdesk/docs/README.md
under the installation prefix, which is
.I /usr
for packages.
`, setup.ServiceDir)
}

func writeCommand(w io.Writer, h commandHelp) {
	fmt.Fprintf(w, ".SS \"%s\"\n%s\n.IP\n.nf\n%s\n.fi\n", escapeRoff(h.Synopsis()), escapeRoff(h.Description()), escapeRoff(h.Example()))
	for _, o := range h.Options() {
		fmt.Fprintf(w, ".TP\n.BR %s", escapeRoff(o.Name))
		if o.Value != "" {
			fmt.Fprintf(w, ` " "\fI%s\fR`, escapeRoff(o.Value))
		}
		fmt.Fprintf(w, "\n%s\n", escapeRoff(o.Usage))
	}
}
