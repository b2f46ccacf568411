// SPDX-License-Identifier: Apache-2.0

package stafftest

import (
	"context"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"sync"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/auth"
	"refdesk/gateway/notify/dispatch"
	"refdesk/gateway/web"
	"refdesk/gateway/web/files"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/session"
)

// Live is a library served over HTTP with live boards. Its staff start without XMPP sessions.
type Live struct {
	*Library
	Server *httptest.Server
	Blobs  *desktest.Blobs
	Hints  *fakeHints
	client *http.Client
	Work   sync.WaitGroup
}

// NewLive starts a Live that runs until the test ends.
func NewLive(t testing.TB, edit ...func(*session.Config, *staff.Deps)) *Live {
	t.Helper()
	srv := httptest.NewUnstartedServer(nil)
	return NewLiveOn(t, srv, func(ctx context.Context) (net.Conn, error) {
		return (&net.Dialer{}).DialContext(ctx, "tcp", srv.Listener.Addr().String())
	}, edit...)
}

// NewLiveOn is like NewLive, on a server that clients reach through dial.
func NewLiveOn(t testing.TB, srv *httptest.Server, dial func(context.Context) (net.Conn, error), edit ...func(*session.Config, *staff.Deps)) *Live {
	t.Helper()
	v := &Live{Server: srv, Blobs: new(desktest.Blobs), Hints: &fakeHints{subs: map[chan bool]uint64{}}}
	_, port, _ := net.SplitHostPort(v.Server.Listener.Addr().String())
	var dispatcher *dispatch.Dispatcher

	v.Library = NewLibrary(t, append([]func(*session.Config, *staff.Deps){func(c *session.Config, d *staff.Deps) {
		dispatcher = dispatch.New("n0", d.Store, slog.New(slog.DiscardHandler))
		d.Board.Events = dispatcher
		d.Board.Hints = v.Hints
		d.Board.SessionGrace = 150 * time.Millisecond
		d.Board.RefreshEvery = 5 * time.Millisecond
		c.URL = "http://staff.localhost"
		d.Board.Files = files.New(files.Config{Node: "n0", URL: "http://files.localhost:" + port}, d.Frame, d.Store, v.Blobs)
		if err := d.Frame.SetNodes([]string{"http://desk.example:" + port}, web.SharedURLs{}); err != nil {
			t.Fatal(err)
		}
	}}, edit...)...)

	v.Server.Config.Handler = v.Frame.Handler()
	v.Server.Start()
	ctx, cancel := context.WithCancel(context.Background())
	v.Work.Go(func() {
		if err := dispatcher.Run(ctx); err != nil {
			t.Error(err)
		}
	})

	v.Work.Go(func() {
		if err := v.Pages.Run(ctx); err != nil {
			t.Error(err)
		}
	})

	v.client = &http.Client{Transport: &http.Transport{DialContext: func(ctx context.Context, _, _ string) (net.Conn, error) { return dial(ctx) }}}
	t.Cleanup(func() {
		v.Frame.Stop()
		cancel()
		v.Work.Wait()
		v.client.CloseIdleConnections()
		v.Server.CloseClientConnections()
		v.Server.Close()
	})

	return v
}

// Session opens a web session and returns its cookie value.
func (v *Live) Session(name string) string {
	v.T.Helper()
	token, hash := auth.NewToken()
	v.Do("", &desk.OpenWebSession{Hash: hash, Account: name})
	return token
}

// Eventually waits until f returns true.
func (v *Live) Eventually(what string, f func() bool) {
	v.T.Helper()
	testenv.Eventually(v.T, what, f)
}
