// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"encoding/base64"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/emersion/go-imap/v2"
	"github.com/emersion/go-imap/v2/imapserver"
	"github.com/emersion/go-imap/v2/imapserver/imapmemserver"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/cmd/internal/node/jobs"
	"refdesk/cmd/internal/node/nodetest"
)

const doneFolder = "Refdesk/Done"

// migratingDesk reads a mailbox that the test can migrate.
type migratingDesk struct {
	*agingDesk
	user    *imapmemserver.User
	filed   []string
	arrived map[string]time.Time // by patron
}

// serveFilingMailbox serves an existing mailbox at a new address, and lets the desk file its emails.
func serveFilingMailbox(t *testing.T, user *imapmemserver.User) string {
	mailboxes := imapmemserver.New()
	mailboxes.AddUser(user)
	server := imapserver.New(&imapserver.Options{
		InsecureAuth: true,
		Caps:         imap.CapSet{imap.CapIMAP4rev1: {}, imap.CapUIDPlus: {}},
		NewSession: func(*imapserver.Conn) (imapserver.Session, *imapserver.GreetingData, error) {
			return pollingSession{mailboxes.NewSession(), new(atomic.Bool)}, nil, nil
		},
	})
	return serveUntilCleanup(t, server.Serve, server.Close)
}

// newMigratingDesk returns a desk with an anonymised, an erased and a live ticket. The last two are
// newer than its last check of Done.
func newMigratingDesk(t *testing.T) *migratingDesk {
	d := &migratingDesk{user: imapmemserver.NewUser("desk", "secret"), arrived: map[string]time.Time{}}
	password := filepath.Join(t.TempDir(), "password")
	nodetest.WriteFile(t, password, []byte("secret"))
	nodetest.MustSucceed(t, d.user.Create("INBOX", nil))
	nodetest.MustSucceed(t, d.user.Create(doneFolder, nil))

	d.agingDesk = newAgingDesk(t, "mail.imap="+serveFilingMailbox(t, d.user), "mail.imap_user=desk", "mail.imap_password_file="+password)
	d.setUpLibrary()
	testenv.Eventually(t, "the mailbox is open", func() bool { return d.mailbox().Cursor != "" })

	d.receive("anonymised")
	d.as("admin", &desk.SetTicketState{Ticket: 1, State: desk.TicketClosed, NoAnswer: true})
	d.advance(100 * day)
	if ticket := recordsOf[desk.Ticket](d.agingDesk)[0]; !ticket.Masked() {
		t.Fatalf("got %+v, want an anonymised ticket", ticket)
	}

	d.receive("live")
	d.receive("erased")
	erasure := adminapi.EraseArgs{Email: "erased@patron.test"}
	_, err := jobs.Run[adminapi.ErasureResult](t.Context(), d.cfg.Desk.Dir, "erase", erasure, func(string, int64, int64) {})
	d.must(err)
	return d
}

func (d *migratingDesk) mailbox() desk.MailboxState {
	d.t.Helper()
	store := d.node.ReplicatedStore()
	state, err := desk.Get(d.t.Context(), store, store.Actor(), func(r desk.Reader) desk.MailboxState {
		return r.MailboxState(desk.ConfiguredMail, "")
	})
	d.must(err)
	return state
}

func (d *migratingDesk) appendEmail(folder, patron, encoding, body string, flags ...imap.Flag) {
	d.t.Helper()
	email := fmt.Sprintf("From: %[1]s@patron.test\r\nTo: help@desk.test\r\nMessage-ID: <%[1]s@patron.test>\r\nSubject: Shelves\r\n"+
		"Content-Transfer-Encoding: %s\r\n\r\n%s\r\n", patron, encoding, body)
	_, err := d.user.Append(folder, strings.NewReader(email), &imap.AppendOptions{Time: d.arrived[patron], Flags: flags})
	d.must(err)
}

// receive delivers a patron's question and waits until it is filed. By then the reader has made the
// checks that follow a start.
func (d *migratingDesk) receive(patron string) {
	d.t.Helper()
	d.arrived[patron] = d.now().Std()
	d.appendEmail("INBOX", patron, "7bit", "Question of "+patron)
	d.filed = append(d.filed, patron)

	testenv.Eventually(d.t, "the email is filed", func() bool { return d.count("INBOX") == 0 })
}

func (d *migratingDesk) count(folder string) int {
	status, err := d.user.Status(folder, &imap.StatusOptions{NumMessages: true})
	d.must(err)
	return int(*status.NumMessages)
}

// migrate gives Done a new UIDVALIDITY, and re-encodes its emails. It has copied them before any was swept.
func (d *migratingDesk) migrate() {
	d.t.Helper()
	d.must(d.user.Delete(doneFolder))
	d.must(d.user.Create(doneFolder, nil))
	for _, patron := range d.filed {
		d.appendEmail(doneFolder, patron, "base64", base64.StdEncoding.EncodeToString([]byte("Question of "+patron)), "$RefdeskFiled")
	}
}

func TestMailboxMigrationReportsNothing(t *testing.T) {
	testenv.SkipIfShort(t)
	for name, proceed := range map[string]func(*migratingDesk){
		"same address": func(d *migratingDesk) {
			d.stop()
			d.start()
		},
		"new address": func(d *migratingDesk) {
			d.stop()
			d.cfg.Mail.IMAP = serveFilingMailbox(d.t, d.user)
			d.start()
		},
		"restore": func(d *migratingDesk) { d.replaceWithRestore(false) },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			d := newMigratingDesk(t)
			d.migrate()
			proceed(d)

			for _, patron := range []string{"first", "second"} {
				d.receive(patron)
				if got := strings.Join(d.currentStatus().Problems, " "); strings.Contains(got, "skipped") {
					t.Errorf("before the %s new email: got %q, want no skipped emails", patron, got)
				}
				d.replaceWithRestore(false)
			}
		})
	}
}

func TestRevertIsReportedAfterMailboxMigration(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	d := newMigratingDesk(t)

	snapshot := filepath.Join(t.TempDir(), "snapshot")
	d.stop()
	d.must(testenv.Command("cp", "-a", d.cfg.Desk.Dir, snapshot).Run())
	d.start()
	d.receive("lost")

	d.stop()
	d.must(os.RemoveAll(d.cfg.Desk.Dir))
	d.must(os.Rename(snapshot, d.cfg.Desk.Dir))
	d.migrate()
	d.cfg.Mail.IMAP = serveFilingMailbox(t, d.user)
	d.start()
	d.waitInStatus("no record of 1 email ")

	d.admin("mail skipped", adminapi.SkippedMailArgs{ID: desk.ConfiguredMail, Action: desk.ImportSkipped})
	testenv.Eventually(t, "the import", func() bool { return d.mailbox().Skipped() == 0 })

	stored := d.storedText()
	for text, want := range map[string]bool{"lost@patron.test": true, "erased@patron.test": false, "anonymised@patron.test": false} {
		if got := strings.Contains(stored, text); got != want {
			t.Errorf("the records contain %q = %t, want %t", text, got, want)
		}
	}
}
