// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"net/http"
	"net/http/httptest"
	"net/smtp"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"refdesk/bridge/mailtest"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/disk"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/cmd/internal/node/replica"
)

// mailNode is a running node with one department.
type mailNode struct {
	*Node
	t   *testing.T
	dir string
}

func withMailNode(t *testing.T, cfg config.Config, f func(context.Context, mailNode)) {
	t.Helper()
	cfg.Mail.Domain = "desk.test"
	withLatestLevel(t, cfg, func(ctx context.Context, node *Node, cfg config.Config) {
		n := mailNode{node, t, cfg.Desk.Dir}
		n.call("department add", desk.Department{ID: "maps", Name: "Maps"}, nil)
		f(ctx, n)
	})
}

func (n mailNode) call(command string, args, result any) {
	n.t.Helper()
	if err := ctl.Call(n.t.Context(), n.dir, command, args, result); err != nil {
		n.t.Fatalf("admin command %s failed: %v", command, err)
	}
}

func (n mailNode) commit(c desk.Command) {
	n.t.Helper()
	if _, err := n.store.Do(n.t.Context(), desk.Request{Actor: replica.Admin(), Command: c}); err != nil {
		n.t.Fatalf("command %s failed: %v", desk.CommandName(c), err)
	}
}

func TestStatusReportsDeniedRelaying(t *testing.T) {
	postfix := mailtest.StartPostfix(t, mailtest.StartDovecot(t), "")
	cfg := config.Default()
	cfg.Mail.Server = mailtest.Loopback(postfix.MX)
	cfg.Mail.TLS = config.MailPlain

	withMailNode(t, cfg, func(ctx context.Context, n mailNode) {
		for to, want := range map[string]bool{"alice@patron.test": true, "ada@outside.test": false} {
			var got adminapi.MailTestResult
			n.call("mail test", adminapi.MailTestArgs{ByID: adminapi.ByID{ID: desk.ConfiguredMail}, To: to}, &got)
			if got.Accepted != want {
				t.Errorf("mail test to %s: got %+v, want accepted = %t", to, got, want)
			}
		}

		for _, name := range []string{"ada", "bo", "cy"} {
			n.commit(&desk.AskQuestion{ID: name, Department: "maps", Question: "Where?", Email: name + "@outside.test"})
		}
		testenv.Eventually(t, "status reports the refusals", func() bool {
			return strings.Contains(problemsOf(ctx, n.Node), "Relay access denied")
		})
	})
}

func TestBulkFollowUpReopensTicketOnLowDisk(t *testing.T) {
	free, err := disk.FreeSpace(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	cfg := config.Default()
	cfg.Cluster.Reserve = int(free / 2 >> 20)
	cfg.Mail.Listen = testenv.FreeAddr(t)

	send := func(rest string) error {
		const from = "it@campus.test"
		return smtp.SendMail(cfg.Mail.Listen, nil, from, []string{"maps@desk.test"}, []byte("From: "+from+"\n"+rest))
	}

	withMailNode(t, cfg, func(ctx context.Context, n mailNode) {
		if err := send("Message-ID: <1@campus.test>\n\nWhich printer?"); err != nil {
			t.Fatal(err)
		}
		n.commit(&desk.SetTicketState{Ticket: 1, State: desk.TicketClosed, NoAnswer: true})
		if err := send("In-Reply-To: <1@campus.test>\nPrecedence: bulk\n\nDoes it work now?"); err != nil {
			t.Fatal(err)
		}

		got, err := desk.Read(ctx, n.store, replica.Admin(), func(r desk.Reader) (*desk.Ticket, error) { return r.UnmergedTicket(1) })
		if err != nil || got.State == desk.TicketClosed {
			t.Errorf("got %+v, %v; want a reopened ticket", got, err)
		}

		err = send("Content-Type: application/pdf\n\n" + strings.Repeat("0123456789abcde\n", disk.SmallFile/16))
		if err == nil || !strings.HasPrefix(err.Error(), "452") {
			t.Errorf("large email: got %v, want 452", err)
		}
	})
}

func TestDamagedFileIsNotOpened(t *testing.T) {
	withMailNode(t, config.Default(), func(ctx context.Context, n mailNode) {
		hash, _, err := n.store.Files.Put(ctx, strings.NewReader("floor plan"), 100)
		if err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(filepath.Join(n.dir, "blobs", hash[:2], hash[2:]), []byte("flour plan"), 0o600); err != nil {
			t.Fatal(err)
		}

		if _, _, err := n.store.Files.Open(ctx, hash); !desk.IsNotFound(err) {
			t.Errorf("got %v, want NotFound", err)
		}
	})
}

func TestWebhookTestReportsResponse(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/teams" {
			w.WriteHeader(http.StatusAccepted)
			return
		}
		http.Error(w, "no such space", http.StatusBadRequest)
	}))
	defer server.Close()
	cfg := config.Default()
	cfg.Alarm.Networks = []string{"127.0.0.1/32"}

	withMailNode(t, cfg, func(_ context.Context, n mailNode) {
		for kind, want := range map[desk.WebhookKind]string{
			desk.WebhookTeams:      desk.WebhookAccepted,
			desk.WebhookGoogleChat: "400 Bad Request (no such space)",
		} {
			var got adminapi.WebhookResult
			n.call("webhook add", desk.NewWebhook{Kind: kind, URL: server.URL + "/" + string(kind), Types: desk.WebhookTypes()}, &got)
			testenv.Eventually(t, "the endpoint responds", func() bool {
				n.call("webhook test", adminapi.ByID{ID: got.ID}, &got)
				return got.Answer != ""
			})
			if !strings.HasSuffix(got.Answer, want) {
				t.Errorf("%s: got %q, want %q", kind, got.Answer, want)
			}
		}
	})
}
