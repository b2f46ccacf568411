// SPDX-License-Identifier: Apache-2.0

package main

import (
	"refdesk/cluster/desk"
	"refdesk/cmd/internal/node/adminapi"
)

func questionsImport() importCommand {
	return importCommand{
		kind:     desk.ImportedQuestions,
		fileHint: "a spreadsheet (.csv, .xlsx) with a question in each row",
		flags:    questionsFlags,
	}
}

func questionsFlags(in *invocation, a *adminapi.ImportArgs) (check func() error) {
	in.flags.StringVar(&a.Department, "department", "", "department to import into (default: the desk's default department)")
	return in.datesFlag(a)
}
