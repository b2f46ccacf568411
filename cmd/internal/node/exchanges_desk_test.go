// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"bytes"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/emersion/go-imap/v2"
	"github.com/emersion/go-imap/v2/imapserver"
	"github.com/emersion/go-imap/v2/imapserver/imapmemserver"
	"github.com/emersion/go-smtp"

	"refdesk/bridge/mail"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/gateway/console"
)

// exchangeDesk is a desk whose mailbox imitates Microsoft 365, and whose staff may answer by email.
type exchangeDesk struct {
	*agingDesk
	route     route
	relay     string                         // its address
	mailboxes map[string]*imapmemserver.User // by email address
	bot       *console.Console
	browsers  map[string]*searchUser // by account

	answer   string        // the text that staff wrote last
	incoming *mail.Message // the latest email to the desk
	earlier  int           // how much of outgoing predates the latest action

	mu       sync.Mutex
	outgoing []deliveredEmail
	refused  string // the relay rejects this recipient
}

// deliveredEmail is one recipient's copy of an email from the desk.
type deliveredEmail struct {
	*mail.Message
	to  string
	raw string
}

func (m deliveredEmail) String() string { return "To " + m.to + ":\n" + m.content() + "\n" }

func (m deliveredEmail) content() string {
	text := m.Text
	for _, file := range m.Attachments {
		text += "\n" + file.Name
	}
	return text
}

func newExchangeDesk(t *testing.T, via route) *exchangeDesk {
	d := &exchangeDesk{route: via, browsers: map[string]*searchUser{}, mailboxes: map[string]*imapmemserver.User{}}
	relay := smtp.NewServer(smtp.BackendFunc(func(*smtp.Conn) (smtp.Session, error) { return &recordingSession{desk: d}, nil }))
	d.relay = serveUntilCleanup(t, relay.Serve, relay.Close)

	d.agingDesk = newAgingDesk(t, "desk.name=Uni Library", "mail.domain=desk.uni.example", "mail.server=", "mail.listen=")
	d.waitForNewestLevel()
	d.bot = console.New(d.node.ReplicatedStore(), d.now, console.Options{})
	d.addDepartment(desk.Department{ID: department, Name: "Reference"}, theDesk)

	inOrder(
		setting(desk.StaffMailSetting, desk.SettingOn),
		setting(desk.TrustInternalSetting, desk.SettingOn),
		setting("clock.mail_hold", "1ms"))(d)

	for _, p := range []desk.Staff{
		{Account: "ana", Name: "Ana Lima", PublicName: "Ana", Email: ana},
		{Account: "ben", Name: "Ben Okoro", PublicName: "Ben", Email: ben},
	} {
		p.Role = desk.RoleOperator
		p.Departments = []string{department}
		d.as("admin", &desk.SetStaff{Staff: p})
	}
	d.as("ana", &desk.SetStaffMail{Account: "ana", On: true})
	return d
}

// addDepartment adds a department with a mailbox of its own.
func (d *exchangeDesk) addDepartment(dept desk.Department, address string) {
	var idled atomic.Bool
	d.mailboxes[address] = imapmemserver.NewUser(address, "secret")
	imapAddress := serveMailbox(d.t, d.mailboxes[address], &idled)
	account, _, _ := strings.Cut(address, "@")

	d.admin("department add", dept)
	d.admin("mail add", adminapi.MailArgs{Password: "secret", MailAccount: desk.MailAccount{
		ID: account, Address: address, Provider: desk.ProviderMicrosoft, SignIn: desk.MailPassword, Departments: []string{dept.ID},
		Server: d.relay, TLS: "none", Relay: d.relay, RelayTLS: "none", IMAP: imapAddress, IMAPTLS: "none",
	}})
	d.do(d.node.ReplicatedStore().Actor(), &desk.SetMailTestResult{Result: desk.MailTestResult{
		Account: account, Sent: true, Arrived: true, Plus: desk.MailTestYes, Copies: desk.MailTestYes, AuthServID: desk.NoAuthServID,
	}})
	testenv.Eventually(d.t, "the mailbox is open", idled.Load)
}

// act runs an action, and waits until the desk has sent every email that is due.
func (d *exchangeDesk) act(action func()) {
	d.earlier = len(d.allEmails())
	action()

	inProgress := []desk.MailState{desk.OutToCompose, desk.OutQueued, desk.OutClaimed, desk.OutDataSent, desk.OutDeferred}
	d.must(testenv.Poll(func() (err error) {
		d.eachRecord(func(record any, _ []byte) {
			switch r := record.(type) {
			case *desk.StaffNotice:
				err = fmt.Errorf("notification %+v is not composed", r)
			case *desk.TicketEntry:
				if slices.Contains(inProgress, r.Mail) && r.HoldUntil.Sub(r.At) < time.Second {
					err = fmt.Errorf("the email of entry %d is %s", r.N, r.Mail)
				}
			case *desk.MailOut:
				if slices.Contains(inProgress, r.State) && r.Entry == 0 {
					err = fmt.Errorf("the email to %v is %s", r.To, r.State)
				}
			}
		})
		return err
	}))
}

// deliver puts an email into the mailboxes that it is addressed to, by default theDesk's, and waits for
// its effects.
func (d *exchangeDesk) deliver(raw string) {
	raw = strings.ReplaceAll(raw, "\n", "\r\n")
	d.incoming = mail.Parse(d.t.Context(), strings.NewReader(raw))

	var mailboxes []*imapmemserver.User
	for _, to := range d.incoming.Recipients() {
		if mailbox := d.mailboxes[to.Addr]; mailbox != nil {
			mailboxes = append(mailboxes, mailbox)
		}
	}
	if mailboxes == nil {
		mailboxes = append(mailboxes, d.mailboxes[theDesk])
	}

	d.act(func() {
		for _, mailbox := range mailboxes {
			filed := len(recordsOf[desk.MailIn](d.agingDesk))
			_, err := mailbox.Append("INBOX", strings.NewReader(raw), &imap.AppendOptions{})
			d.must(err)
			testenv.Eventually(d.t, "the email is filed", func() bool { return len(recordsOf[desk.MailIn](d.agingDesk)) > filed })
		}
	})
}

func (d *exchangeDesk) allEmails() []deliveredEmail {
	d.mu.Lock()
	defer d.mu.Unlock()
	return slices.Clone(d.outgoing)
}

// newEmails returns the emails that the latest action caused.
func (d *exchangeDesk) newEmails() []deliveredEmail { return d.allEmails()[d.earlier:] }

func emailsTo(address string, all []deliveredEmail) []deliveredEmail {
	return slices.DeleteFunc(all, func(m deliveredEmail) bool { return !desk.SameAddress(m.to, address) })
}

// lastEmailTo returns the desk's latest email to an address, after skipping some.
func (d *exchangeDesk) lastEmailTo(address string, skip int) *mail.Message {
	all := emailsTo(address, d.allEmails())
	if len(all) <= skip {
		d.t.Fatalf("got %d emails to %s, want more than %d", len(all), address, skip)
	}
	return all[len(all)-1-skip].Message
}

// serverRefuses makes the relay answer 550 for an address.
func serverRefuses(address string) step {
	return func(d *exchangeDesk) {
		d.mu.Lock()
		defer d.mu.Unlock()
		d.refused = address
	}
}

// recordingSession is an SMTP session that adds to exchangeDesk.outgoing.
type recordingSession struct {
	relaySession
	desk *exchangeDesk
	to   []string
}

func (s *recordingSession) Reset() { s.to = nil }

func (s *recordingSession) Rcpt(to string, _ *smtp.RcptOptions) error {
	s.desk.mu.Lock()
	defer s.desk.mu.Unlock()

	if to == s.desk.refused {
		return &smtp.SMTPError{Code: 550, EnhancedCode: smtp.EnhancedCode{5, 1, 1}, Message: "no such user"}
	}
	s.to = append(s.to, to)
	return nil
}

func (s *recordingSession) Data(r io.Reader) error {
	raw, err := io.ReadAll(r)

	s.desk.mu.Lock()
	defer s.desk.mu.Unlock()
	for _, to := range s.to {
		s.desk.outgoing = append(s.desk.outgoing, deliveredEmail{mail.Parse(s.desk.t.Context(), bytes.NewReader(raw)), to, string(raw)})
	}
	return err
}

// serveMailbox runs an IMAP server for one user, and returns its address.
func serveMailbox(t *testing.T, user *imapmemserver.User, idled *atomic.Bool) string {
	if err := user.Create("INBOX", nil); err != nil {
		t.Fatal(err)
	}

	mailboxes := imapmemserver.New()
	mailboxes.AddUser(user)
	server := imapserver.New(&imapserver.Options{
		InsecureAuth: true,
		NewSession: func(*imapserver.Conn) (imapserver.Session, *imapserver.GreetingData, error) {
			return pollingSession{mailboxes.NewSession(), idled}, nil, nil
		},
	})
	return serveUntilCleanup(t, server.Serve, server.Close)
}

// pollingSession also reports the emails that arrived just before IDLE, which imapmemserver does not.
type pollingSession struct {
	imapserver.Session
	idled *atomic.Bool
}

func (s pollingSession) Idle(w *imapserver.UpdateWriter, stop <-chan struct{}) error {
	s.idled.Store(true)
	for tick := time.Tick(10 * time.Millisecond); ; {
		select {
		case <-stop:
			return nil
		case <-tick:
			if err := s.Poll(w, true); err != nil {
				return err
			}
		}
	}
}
