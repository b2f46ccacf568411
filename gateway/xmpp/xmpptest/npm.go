// SPDX-License-Identifier: Apache-2.0

package xmpptest

import (
	"cmp"
	"net"
	"path/filepath"
	"testing"

	"refdesk/cluster/lib/testenv"
)

// npmDir holds the npm clients, relative to the repository root. make e2e-clients installs them.
const npmDir = "gateway/xmpp/xmpptest/testdata/npm"

// StartXMPPJS signs in with @xmpp/client over verified STARTTLS and waits until it is online. Like
// all clients here, it stops when the test ends.
func StartXMPPJS(tb testing.TB, login Login) *Scripted {
	tb.Helper()
	return startNode(tb, "xmppjs.js", login, "xmpp://"+login.Addr)
}

// StartXMPPJSDirect is like StartXMPPJS, but login.Addr is a direct TLS listener.
func StartXMPPJSDirect(tb testing.TB, login Login) *Scripted {
	tb.Helper()
	return startNode(tb, "xmppjs.js", login, "xmpps://"+login.NamedAddr(tb))
}

// StartXMPPJSWeb is like StartXMPPJS, but uses a WebSocket to the HTTPS listener at login.Addr.
func StartXMPPJSWeb(tb testing.TB, login Login) *Scripted {
	tb.Helper()
	return startNode(tb, "xmppjs.js", login, login.webSocket(tb))
}

// StartStrophe signs in with strophe.js over a WebSocket: login.Addr is the desk's HTTPS listener.
func StartStrophe(tb testing.TB, login Login) *Scripted {
	tb.Helper()
	return startNode(tb, "strophe.js", login, login.webSocket(tb))
}

// StartStanza signs in with stanza over a WebSocket: login.Addr is the desk's HTTPS listener.
func StartStanza(tb testing.TB, login Login) *Scripted {
	tb.Helper()
	return startNode(tb, "stanza.js", login, login.webSocket(tb))
}

func (l Login) webSocket(tb testing.TB) string {
	tb.Helper()
	return "wss://" + l.NamedAddr(tb) + "/xmpp-websocket"
}

// NamedAddr returns Addr with the host name from the certificate. A demo desk's domain resolves to
// loopback.
func (l Login) NamedAddr(tb testing.TB) string {
	tb.Helper()
	_, port := l.hostPort(tb)
	return net.JoinHostPort(cmp.Or(l.Host, l.domain()), port)
}

// NodeModule returns a path below the npm clients' node_modules. It skips the test if that is missing.
func NodeModule(tb testing.TB, name string) string {
	tb.Helper()
	path := filepath.Join(testenv.Root(tb), npmDir, "node_modules", name)
	requireInstalled(tb, name, exists(path))
	return path
}

func startNode(tb testing.TB, script string, login Login, address string) *Scripted {
	tb.Helper()
	node := requireProgram(tb, "node")
	dir := filepath.Join(testenv.Root(tb), npmDir)
	requireInstalled(tb, npmDir+"/node_modules", exists(filepath.Join(dir, "node_modules")))
	cmd := testenv.Command(node, filepath.Join(dir, script), login.JID, login.Password, address)
	cmd.Env = []string{"HOME=" + tb.TempDir(), "PATH=/usr/bin:/bin", "NODE_EXTRA_CA_CERTS=" + login.CA}
	return startScripted(tb, script, login, cmd)
}
