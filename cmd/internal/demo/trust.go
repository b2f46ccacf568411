// SPDX-License-Identifier: Apache-2.0

package demo

import (
	"fmt"
	"os"
	"strings"

	"refdesk/cmd/internal/shell"
)

// trustStores has the commands that add and remove a CA, by a directory that identifies the system.
// $CA stands for the certificate's file. The last entry is the default.
var trustStores = []struct{ dir, add, remove string }{
	{
		"/Library/Keychains",
		"sudo security add-trusted-cert -d -p ssl -k /Library/Keychains/System.keychain $CA",
		"sudo security remove-trusted-cert -d $CA",
	},
	{
		"/usr/local/share/ca-certificates",
		"sudo install -m 644 $CA /usr/local/share/ca-certificates/refdesk-demo.crt && sudo update-ca-certificates",
		"sudo rm /usr/local/share/ca-certificates/refdesk-demo.crt && sudo update-ca-certificates --fresh",
	},
	{"", "sudo trust anchor --store $CA", "sudo trust anchor --remove $CA"},
}

// trustAdvice says how to make this machine trust the demo's CA, and how to undo that.
func (d Desk) trustAdvice() string {
	if !d.ConstrainedCA {
		return "     Do not add " + d.CA + " to your system: it is from an earlier release, and valid for any name.\n" +
			"     Accept the certificate in your client, or start a new demo with another --dir.\n"
	}

	store := trustStores[0]
	for _, store = range trustStores {
		if _, err := os.Stat(store.dir); err == nil {
			break
		}
	}

	advice := fmt.Sprintf("     First trust the demo's certificate authority, which is valid only for the demo's names and addresses:\n"+
		"       %s\n     To remove it afterwards:\n       %s\n", store.add, store.remove)
	return strings.ReplaceAll(advice, "$CA", shell.Quote(d.CA))
}
