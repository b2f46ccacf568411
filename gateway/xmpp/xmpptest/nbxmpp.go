// SPDX-License-Identifier: Apache-2.0

package xmpptest

import (
	_ "embed"
	"testing"

	"refdesk/cluster/testenv"
)

//go:embed testdata/nbxmpp_client.py
var nbxmppClient string

// FindNbxmpp says where the Python is that has nbxmpp, Gajim's library.
func FindNbxmpp() (path string, ok bool) {
	return distributionPython, testenv.Command(distributionPython, "-c", "import gi; gi.require_version('Soup', '3.0'); import nbxmpp.client").Run() == nil
}

// StartNbxmpp signs in over STARTTLS, checking the server's certificate, and waits until it is online. It ends with the test.
func StartNbxmpp(tb testing.TB, login Login) *Scripted {
	tb.Helper()
	s := startPython(tb, "nbxmpp", login, need(tb, "python3-nbxmpp", FindNbxmpp), nbxmppClient)
	s.online()
	return s
}
