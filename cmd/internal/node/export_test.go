// SPDX-License-Identifier: Apache-2.0

package node

import (
	"archive/zip"
	"context"
	"os"
	"path/filepath"
	"testing"
	"time"

	"refdesk/cluster"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/cmd/internal/node/health"
	"refdesk/cmd/internal/node/jobs"
	"refdesk/cmd/internal/node/keyring"
	"refdesk/cmd/internal/node/mailadapter"
	"refdesk/gateway/console"
	"refdesk/search/extract"
)

// Until it is carried away an archive lies where the node's next start takes it, and nothing is
// left of it afterwards.
func TestExportOfAPerson(t *testing.T) {
	cfg := config.Default()
	cfg.Desk.Dir, cfg.HTTP.Listen, cfg.XMPP.Listen = t.TempDir(), "127.0.0.1:0", ""
	if err := os.WriteFile(filepath.Join(cfg.Desk.Dir, keyring.File), make([]byte, 32), 0o600); err != nil {
		t.Fatal(err)
	}

	var log logBuffer
	withNode(t, cfg, &log, func(ctx context.Context, n *Node, _ chan<- config.Config) {
		for n.store.Consensus.Level() < desk.Level { // it is rising
			if !lifetime.Sleep(ctx, 20*time.Millisecond) { // between two looks; ctx limits the wait
				t.Fatalf("waiting for the current feature level: %v", ctx.Err())
			}
		}

		for _, c := range []desk.Command{
			&desk.SetDepartment{Department: desk.Department{ID: "reference", Name: "Reference"}},
			&desk.OpenTicket{Department: "reference", Text: "Is it open?", Email: "ada@patron.example"},
		} {
			if err := n.store.DoAsAdmin(ctx, c); err != nil {
				t.Fatal(err)
			}
		}

		saving := filepath.Join(cfg.Desk.Dir, cluster.SavingDir)
		var r adminapi.ExportResult
		end, err := jobs.RunAndHold(ctx, cfg.Desk.Dir, "export person", adminapi.PersonArgs{Email: "ada@patron.example"}, &r, func(string, int64, int64) {})
		if err != nil {
			t.Fatal(err)
		}
		if _, err := os.Stat(r.File); err != nil || filepath.Dir(r.File) != saving {
			t.Errorf("the archive is %s: %v", r.File, err)
		}

		end()
		target := filepath.Join(t.TempDir(), "ada.zip")
		r, err = adminapi.ExportPerson(ctx, cfg.Desk.Dir, "ada@patron.example", target, func(string, int64, int64) {})
		if err != nil || r.Tickets != 1 {
			t.Fatalf("got %+v, %v, want one ticket", r, err)
		}

		if z, err := zip.OpenReader(target); err != nil || len(z.File) != 2 {
			t.Errorf("got error %v, want an archive with two files", err)
		} else {
			z.Close()
		}

		if left, err := os.ReadDir(saving); err != nil || len(left) > 0 {
			t.Errorf("it left %v, %v", left, err)
		}
	})
}

// IndexAttachmentsInProcess is like indexAttachments, for a binary that cannot be the child process.
func (n *Node) IndexAttachmentsInProcess() {
	text := func(_ context.Context, name, mediaType string, file []byte) (string, error) {
		return extract.Text(name, mediaType, file)
	}
	n.search.Follower.ReadFiles(&mailadapter.Originals{Blobs: n.store.Files}, text)
}

// SetHealthTiming must be called before Run.
func (n *Node) SetHealthTiming(timing health.Timing) { n.monitor.Timing = timing }

// Console returns the console that the node's XMPP clients use.
func (n *Node) Console() *console.Console { return n.router.Console() }

// IsLinked reports whether the node is connected to the library's XMPP server.
func (n *Node) IsLinked() bool { return n.link.Component.Status().Connected }
