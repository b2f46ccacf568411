// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"strings"
	"sync/atomic"
	"testing"

	"github.com/emersion/go-imap/v2"
	"github.com/emersion/go-imap/v2/imapserver"
	"github.com/emersion/go-imap/v2/imapserver/imapmemserver"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

func TestOperatorsSeeThatMailFails(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	d := newMonitoredDesk(t)
	operator := d.newSearchUser("otto", desk.RoleOperator, department)
	warned := func() bool { return strings.Contains(operator.page("/tickets", nil), "Please tell an admin") }
	if warned() {
		t.Error("got a warning while mail works, want none")
	}

	imapFault(d)
	d.restart()
	testenv.Eventually(t, "the warning appears", warned)
}

// unwritableSession is an IMAP session that refuses every MOVE.
type unwritableSession struct {
	imapserver.Session
	idled *atomic.Bool
}

func (s unwritableSession) Move(*imapserver.MoveWriter, imap.NumSet, string) error {
	return &imap.Error{Type: imap.StatusResponseTypeNo, Text: "Permission denied"}
}

func (s unwritableSession) Idle(w *imapserver.UpdateWriter, stop <-chan struct{}) error {
	s.idled.Store(true)
	return s.Session.Idle(w, stop)
}

func TestUnwritableFolderIsAProblem(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	d := newMonitoredDesk(t)
	user := imapmemserver.NewUser("desk", "secret")
	d.must(user.Create("INBOX", nil))
	mailboxes := imapmemserver.New()
	mailboxes.AddUser(user)

	var idled atomic.Bool
	server := imapserver.New(&imapserver.Options{
		InsecureAuth: true,
		Caps:         imap.CapSet{imap.CapIMAP4rev1: {}, imap.CapMove: {}},
		NewSession: func(*imapserver.Conn) (imapserver.Session, *imapserver.GreetingData, error) {
			return unwritableSession{mailboxes.NewSession(), &idled}, nil, nil
		},
	})
	d.cfg.Mail.IMAP = serveUntilCleanup(t, server.Serve, server.Close)
	d.cfg.Mail.IMAPUser = "desk"
	d.secretFile(&d.cfg.Mail.IMAPPasswordFile, "secret")
	d.restart()
	testenv.Eventually(t, "the mailbox is open", idled.Load)

	for range 3 {
		email := "From: bea@patron.test\r\nTo: help@desk.test\r\nSubject: " + d.newID() + "\r\n\r\nRenew?\r\n"
		_, err := user.Append("INBOX", strings.NewReader(email), &imap.AppendOptions{})
		d.must(err)
	}
	d.waitForBanner("move an email to Refdesk/Done", true)
}
