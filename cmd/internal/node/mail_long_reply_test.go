// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"io"
	"net"
	"strings"
	"testing"

	"github.com/emersion/go-smtp"

	"refdesk/bridge/mailtest"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/replica"
)

// denyingSession refuses every message as Microsoft 365 does without the SendAs permission.
type denyingSession struct{}

func (denyingSession) Reset()                               {}
func (denyingSession) Logout() error                        { return nil }
func (denyingSession) Mail(string, *smtp.MailOptions) error { return nil }
func (denyingSession) Rcpt(string, *smtp.RcptOptions) error { return nil }

func (denyingSession) Data(io.Reader) error {
	return mailtest.SendAsDenied("ana@desk.test", "help@desk.test")
}

func TestLongRefusalKeepsMailQueued(t *testing.T) {
	testenv.SkipIfShort(t)
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}

	server := smtp.NewServer(smtp.BackendFunc(func(*smtp.Conn) (smtp.Session, error) { return denyingSession{}, nil }))
	ended := make(chan error, 1)
	go func() { ended <- server.Serve(listener) }()
	t.Cleanup(func() {
		server.Close()
		listener.Close()
		<-ended
	})

	cfg := config.Default()
	cfg.Mail.Server = listener.Addr().String()
	cfg.Mail.TLS = config.MailPlain
	withMailNode(t, cfg, func(ctx context.Context, n mailNode) {
		n.commit(&desk.AskQuestion{ID: "ada", Department: "maps", Question: "Where?", Email: "ada@patron.test"})
		testenv.Eventually(t, "the email is deferred", func() bool {
			m, err := desk.Read(ctx, n.store, replica.Admin(), func(r desk.Reader) (*desk.MailOut, error) { return r.MailOut(1) })
			return err == nil && m.State == desk.OutDeferred && !m.Resent
		})
		testenv.Eventually(t, "status names the cause", func() bool {
			return strings.Contains(problemsOf(ctx, n.Node), "not allowed to send as help@desk.test")
		})
	})
}
