// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"bufio"
	"encoding/base64"
	"fmt"
	"net"
	"strings"
	"testing"

	"refdesk/bridge/mailtest"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

// rejectingIMAP is an IMAP server that rejects every login and reports the requested user.
func rejectingIMAP(t *testing.T) (addr string, asked <-chan string) {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}

	users := make(chan string, 100)
	served := make(chan struct{})
	go func() {
		defer close(served)
		for {
			c, err := l.Accept()
			if err != nil {
				return
			}

			fmt.Fprint(c, "* OK [CAPABILITY IMAP4rev1 AUTH=XOAUTH2 SASL-IR] ready\r\n")
			line, _ := bufio.NewReader(c).ReadString('\n')
			words := strings.Fields(line)
			said, _ := base64.StdEncoding.DecodeString(words[len(words)-1])
			user, _, _ := strings.Cut(strings.TrimPrefix(string(said), "user="), "\x01")
			users <- user
			fmt.Fprintf(c, "%s NO AUTHENTICATE failed.\r\n", words[0])
			_ = c.Close()
		}
	}()

	t.Cleanup(func() {
		_ = l.Close()
		<-served
	})
	return l.Addr().String(), users
}

// The desk opens the shared mailbox, never that of the user who signed in, and only polls it after an
// admin confirms it.
func TestSharedMailboxNeedsConfirmation(t *testing.T) {
	r := newRig(t)
	m := mailtest.StartMicrosoft(t)
	addr, asked := rejectingIMAP(t)

	a := desk.MailAccount{
		ID:        "help",
		Address:   "desk@desk.test",
		Provider:  desk.ProviderMicrosoft,
		Server:    "127.0.0.1:9",
		TLS:       "none",
		IMAP:      addr,
		IMAPTLS:   "none",
		SignIn:    desk.MailOAuth,
		User:      "ana@desk.test",
		Client:    mailtest.ClientID,
		TokenURL:  m.URL("token"),
		AuthURL:   m.URL("authorize"),
		DeviceURL: m.URL("devicecode"),
	}

	if err := r.b.SetAccount(t.Context(), boss, a, desk.MailSecrets{Client: mailtest.ClientSecret}); err != nil {
		t.Fatal(err)
	}

	d, err := r.b.BeginDeviceFlow(t.Context(), boss, "help")
	if err != nil {
		t.Fatal(err)
	}

	m.TypeCode("ana@desk.test")
	if _, err := r.b.PollDeviceFlow(t.Context(), boss, d.Handle); err != nil {
		t.Fatal(err)
	}

	r.run()
	var trouble string
	testenv.Eventually(t, "somebody is asked", func() bool {
		r.desk.Read(func(rd desk.Reader) error {
			v := rd.MailAccountStatus("help")
			trouble = v.Problem
			return nil
		})
		return trouble == unconfirmed
	})

	if err := r.b.TestAccount(t.Context(), boss, "help"); err == nil {
		t.Error("the test opens the mailbox")
	}
	if _, err := r.b.ViewMailbox(t.Context(), boss, "help"); err == nil || !strings.Contains(err.Error(), "the mailbox desk@desk.test can't be opened") {
		t.Errorf("it shows the mailbox: %v", err)
	}
	if user := <-asked; user != "desk@desk.test" {
		t.Errorf("it shows the mailbox of %s", user)
	}
	if len(asked) > 0 {
		t.Errorf("the mailbox of %s is opened before anybody has recognised it", <-asked)
	}

	r.desk.Admin(&desk.ConfirmMailbox{Account: "help", Version: 1})
	if user := <-asked; user != "desk@desk.test" {
		t.Errorf("the desk reads the mailbox of %s", user)
	}
}

// A rejected access token is refreshed once. If the same server rejects the new token too, there is no
// further early refresh.
func TestRefusedTokenIsReplacedOnce(t *testing.T) {
	var k authState
	k.refreshing.Store(true)
	want := func(token string, early bool, why string) {
		t.Helper()
		if k.needsEarlyRefresh(token) != early {
			t.Errorf("%s: %s is replaced: %t", why, token, !early)
		}
	}

	k.recordAuth(protoIMAP, "1", true)
	want("1", false, "it is accepted")
	k.recordAuth(protoSMTP, "1", false)
	want("1", true, "the other server refuses it")
	k.markReplaced("1")
	want("2", false, "it is new")
	k.recordAuth(protoSMTP, "2", false)
	want("2", false, "the fault lies elsewhere")
	k.recordAuth(protoIMAP, "2", true)
	want("2", false, "the other server doesn't matter")
	k.recordAuth(protoSMTP, "3", true)
	k.recordAuth(protoSMTP, "3", false)
	want("3", true, "it has worked before")
	k.markReplaced("3")
	k.recordAuth(protoSMTP, "4", true)
	k.recordAuth(protoSMTP, "5", false)
	want("5", true, "a token has been accepted since")
	k.refreshing.Store(false)
	want("5", false, "another node renews it")
}
