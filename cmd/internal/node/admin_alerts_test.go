// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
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
	"refdesk/cluster/lib/disk"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/node/nodetest"
	"refdesk/gateway/auth/signon/signontest"
)

// fault is a failure that a test can cause and repair.
type fault struct {
	cause  func() // nil if it is present from the next start
	repair func()
}

func smtpFault(d *monitoredDesk) fault {
	return fault{
		cause: func() {
			d.relayDown.Store(true)
			d.do(d.node.ReplicatedStore().Actor(), &desk.QueueSystemMail{
				From: "help@desk.test", To: "ada@patron.test", MessageID: "<1@desk.test>", Body: []byte("Subject: Hi\r\n\r\nHi\r\n"),
			})
		},
		repair: func() { d.relayDown.Store(false) },
	}
}

func imapFault(d *monitoredDesk) fault {
	user := imapmemserver.NewUser("desk", "new")
	d.must(user.Create("INBOX", nil))
	mailboxes := imapmemserver.New()
	mailboxes.AddUser(user)
	server := imapserver.New(&imapserver.Options{
		Caps:         imap.CapSet{imap.CapIMAP4rev1: {}, imap.CapUIDPlus: {}}, // the sweep fails without UIDPLUS
		InsecureAuth: true,
		NewSession: func(*imapserver.Conn) (imapserver.Session, *imapserver.GreetingData, error) {
			return mailboxes.NewSession(), nil, nil
		},
	})

	d.cfg.Mail.IMAP = serveUntilCleanup(d.t, server.Serve, server.Close)
	d.cfg.Mail.IMAPUser = "desk"
	setPassword := d.secretFile(&d.cfg.Mail.IMAPPasswordFile, "old")
	return fault{repair: func() { setPassword("new") }}
}

// backupAdvice is in both the list of problems and the message for the failure's event.
const backupAdvice = "make the service user its owner"

func backupFault(d *monitoredDesk) fault {
	d.cfg.Backup.Dir = filepath.Join(d.t.TempDir(), "share")
	nodetest.WriteFile(d.t, d.cfg.Backup.Dir, nil)
	return fault{repair: func() { d.must(os.Remove(d.cfg.Backup.Dir)) }}
}

// diskFault sets the reserve to a multiple of the free space.
func diskFault(d *monitoredDesk, factor float64) fault {
	free, err := disk.FreeSpace(d.cfg.Desk.Dir)
	d.must(err)

	usual := d.cfg.Cluster.Reserve
	d.cfg.Cluster.Reserve = int(float64(free>>20) * factor)
	return fault{repair: func() {
		d.cfg.Cluster.Reserve = usual
		d.restart()
	}}
}

func lowDiskFault(d *monitoredDesk) fault { return diskFault(d, 0.5) }

func oidcSecretFault(d *monitoredDesk) fault {
	d.cfg.OIDC.Issuer = signontest.Provider(d.t, "")
	d.cfg.OIDC.ClientID = signontest.Client
	setSecret := d.secretFile(&d.cfg.OIDC.SecretFile, "expired")
	return fault{
		cause:  func() { d.signInWithProvider(signontest.Secret) },
		repair: func() { setSecret(signontest.Secret) },
	}
}

// oidcOutageAdvice is in the problem's text whichever of a probe's two requests fails first.
const oidcOutageAdvice = "Check oidc.issuer"

func oidcOutageFault(d *monitoredDesk) fault {
	var down atomic.Bool
	provider := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if down.Load() {
			w.WriteHeader(http.StatusBadGateway)
			return
		}
		fmt.Fprintf(w, `{"issuer": "http://%[1]s", "jwks_uri": "http://%[1]s/keys"}`, r.Host)
	}))
	d.t.Cleanup(provider.Close)

	d.cfg.OIDC.Issuer = provider.URL
	d.cfg.OIDC.ClientID = signontest.Client
	return fault{cause: func() { down.Store(true) }, repair: func() { down.Store(false) }}
}

func ldapFault(d *monitoredDesk) fault {
	directory := signontest.StartDirectory(d.t)
	directory.Person("maya", "Maya")
	d.cfg.LDAP.URL = directory.URL
	d.cfg.LDAP.CA = directory.CA
	d.cfg.LDAP.Base = signontest.Suffix
	d.cfg.LDAP.User = signontest.Admin
	d.cfg.Groups.Others = "operator"
	setPassword := d.secretFile(&d.cfg.LDAP.PasswordFile, signontest.AdminPassword)
	return fault{cause: func() { setPassword("old") }, repair: func() { setPassword(signontest.AdminPassword) }}
}

func TestLastingFailuresReachAdmins(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	for _, tc := range []struct {
		name      string
		setUp     func(*monitoredDesk) fault
		want      string
		mailWorks bool
	}{
		{"SMTP", smtpFault, "has stopped", false},
		{"IMAP", imapFault, "has stopped", true},
		{"backups", backupFault, backupAdvice, true},
		{"disk", lowDiskFault, "is filling up", true},
		{"OIDC secret", oidcSecretFault, "may have expired", true},
		{"OIDC outage", oidcOutageFault, oidcOutageAdvice, true},
		{"LDAP", ldapFault, "bind credentials", true},
	} {
		t.Run(tc.name, func(t *testing.T) {
			t.Parallel()
			d := newMonitoredDesk(t)
			fault := tc.setUp(d)
			d.restart()

			admin := d.connectXMPP("admin")
			lead := d.connectXMPP("lena")
			if fault.cause != nil {
				admin.Roundtrip("online")
				d.waitForBanner(tc.want, false)
				fault.cause()
			}
			readUntil(admin, tc.want)

			d.waitForBanner(tc.want, true)
			if got := readUntil(d.connectXMPP("admin"), tc.want); !strings.Contains(got, "The desk needs attention") {
				t.Errorf("on connecting: got %q, want the problem only in the list", got)
			}
			d.assertHiddenFromLead(lead, tc.want)

			if !tc.mailWorks {
				d.waitForBanner("Admins are not being emailed", true)
				fault.repair()
				d.waitForBanner(tc.want, false)
				d.waitForBanner("Admins are not being emailed", false)
				return
			}

			d.waitForEmails(tc.want, 1)
			d.waitForChecks()
			d.restart()
			d.waitForBanner(tc.want, true)
			d.waitForChecks()
			d.assertEmailCount(1)

			fault.repair()
			d.waitForBanner(tc.want, false)
			d.waitForEmails(recoverySubject, 1)
			d.waitForChecks()
			d.assertEmailCount(2)
		})
	}
}

func TestAdminWhoConnectsBeforeNextCheckIsTold(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	d := newMonitoredDesk(t)
	d.healthTiming.Interval = 24 * time.Hour
	backupFault(d)
	d.restart()

	readUntil(d.connectXMPP("admin"), backupAdvice) // this client consumes the event
	if got := readUntil(d.connectXMPP("admin"), "The desk needs attention"); strings.Count(got, backupAdvice) != 1 {
		t.Errorf("on connecting again: got %q, want the problem once", got)
	}
}

func TestProblemDigestIsDaily(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	d := newMonitoredDesk(t)
	lowDiskFault(d)
	d.restart()
	d.waitForEmails(digestSubject, 1)
	d.waitForChecks()

	// Another node would have only the replicated state.
	d.must(os.Remove(filepath.Join(d.cfg.Desk.Dir, "problem-emails.json")))
	d.advance(23 * time.Hour)
	d.waitForChecks()
	d.assertEmailCount(1)

	d.advance(time.Hour)
	d.waitForEmails(digestSubject, 2)
	if strings.Contains(d.staffPage("/audit", nil), desk.HealthPrefix) {
		t.Error("the audit log lists the health state, want it omitted")
	}
}

func TestFullDiskIsEmailedOnce(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	d := newMonitoredDesk(t)
	fault := diskFault(d, 2)
	for range 2 {
		d.restart()
		d.waitForEmails("reject changes", 1)
		d.waitForChecks()
	}
	d.assertEmailCount(1)

	fault.repair()
	d.waitForEmails(recoverySubject, 1)
}

func TestWhenProblemsAreEmailed(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	hook := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	t.Cleanup(hook.Close)
	target := func(line string) func(*monitoredDesk) {
		return func(d *monitoredDesk) { d.cfg.Alarm.Targets = []string{line} }
	}
	turnOff := func(d *monitoredDesk) {
		d.staffPage("/settings/"+desk.NoAdminEmailSetting, url.Values{"value": {"on"}})
	}
	removeAddress := func(d *monitoredDesk) { d.as("admin", &desk.DisableStaff{Account: "it"}) }

	for _, tc := range []struct {
		name      string
		setUp     func(*monitoredDesk)
		emails    int
		checklist string
	}{
		{"setting", turnOff, 0, "are off"},
		{"trial copy", func(d *monitoredDesk) { d.cfg.Desk.Trial = true }, 0, "are off"},
		{"no address", removeAddress, 0, "until an admin has an email address"},
		{"webhook", target("webhook " + hook.URL), 0, "your alert targets"},
		{"email target", target("mail ops@campus.test"), 0, "your alert targets"},
		{"department target", target("#reference webhook " + hook.URL), 1, adminAddress},
		{"own mailbox as target", target("mail help@desk.test"), 1, adminAddress},
	} {
		t.Run(tc.name, func(t *testing.T) {
			t.Parallel()
			d := newMonitoredDesk(t)
			tc.setUp(d)
			lowDiskFault(d)
			d.restart()

			d.waitForBanner("is filling up", true)
			d.waitForEmails(digestSubject, tc.emails)
			d.waitForChecks()
			d.assertEmailCount(tc.emails)

			if page := d.staffPage("/setup", nil); !strings.Contains(page, tc.checklist) || !strings.Contains(page, "outside monitoring") {
				t.Errorf("the checklist lacks %q or the advice on monitoring:\n%s", tc.checklist, page)
			}
		})
	}
}

func TestSuccessfulSignInClearsRejectedSecret(t *testing.T) {
	testenv.SkipIfShort(t)
	d := newMonitoredDesk(t)
	fault := oidcSecretFault(d)
	d.restart()
	fault.cause()
	d.waitForBanner("may have expired", true)

	d.signInWithProvider("expired")
	d.waitForBanner("may have expired", false)
}

func TestUsernameConflictLeavesDigestForFailure(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	d := newMonitoredDesk(t)
	outage := oidcOutageFault(d)
	d.restart()

	d.do(d.node.ReplicatedStore().Actor(), &desk.RecordUsernameConflict{UsernameConflict: desk.UsernameConflict{Account: "lena", Subject: "2", Issuer: d.cfg.OIDC.Issuer}})
	d.waitForBanner("1 problem: A campus user", true)
	d.waitForChecks()
	d.assertEmailCount(0)

	outage.cause()
	d.waitForEmails(oidcOutageAdvice, 1)
	d.waitForEmails("already taken", 1)

	outage.repair()
	d.waitForEmails("Still open", 1)
}
