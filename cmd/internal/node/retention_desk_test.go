// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/url"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/emersion/go-smtp"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/cmd/internal/node/health"
	"refdesk/cmd/internal/setup"
)

const (
	department    = "reference"
	adminPassword = "shelves of quiet atlases"
	unknownDomain = "unknown.test" // the relay rejects its addresses
)

// agingDesk is a desk made by init, whose node can be restarted with its clock ahead.
type agingDesk struct {
	t        *testing.T
	cfg      config.Config
	node     *node.Node
	stop     func()
	ahead    time.Duration
	cookies  []*http.Cookie // the admin's
	lastID   int
	twilio   *fakeTwilio
	scenario string // the running one, for failure messages
	markers  []marker
	covered  map[string]bool // record fields that have held a marker

	indexesFiles bool           // from the next start
	healthTiming *health.Timing // from the next start
}

func newAgingDesk(t *testing.T, settings ...string) *agingDesk {
	t.Helper()
	d := &agingDesk{t: t, covered: map[string]bool{}}

	options := setup.InitDefaults()
	options.Dir = filepath.Join(t.TempDir(), "desk")
	options.HTTP = testenv.FreeAddr(t)
	options.XMPP = ""
	options.Set = []string{
		"mail.domain=desk.test", "mail.listen=" + testenv.FreeAddr(t), "mail.server=" + startRelay(t), "mail.tls=none",
	}
	options.Set = append(options.Set, settings...)

	_, file, err := setup.Init(t.Context(), options)
	d.must(err)
	d.cfg, err = config.Load(file)
	d.must(err)

	d.start()
	t.Cleanup(func() { d.stop() })
	return d
}

func (d *agingDesk) waitForNewestLevel() {
	d.t.Helper()
	testenv.Eventually(d.t, "the newest feature level", func() bool {
		return d.node.ReplicatedStore().Consensus.Level() == desk.Level
	})
}

// setUpLibrary adds a department with two operators, a staff field and a pre-chat question.
func (d *agingDesk) setUpLibrary() {
	d.t.Helper()
	d.waitForNewestLevel()

	hours, _, err := rota.ParseHours("always")
	d.must(err)
	d.admin("department add", desk.Department{ID: department, Name: "Reference", Hours: hours})
	d.admin("staff password", adminapi.PasswordArgs{Account: "admin", Password: adminPassword})
	for _, account := range []string{"ana", "ben"} {
		d.admin("staff add", adminapi.StaffArgs{Account: account, NoDevice: true})
	}
	d.as("admin", &desk.SetCustomField{Department: department, Field: desk.CustomField{Name: "remark"}})
	d.as("admin", &desk.SetCustomField{Department: department, Field: desk.CustomField{Name: "course"}, PreChat: true})
	d.signIn()
	d.waitForQuestion("course")
}

// subscribeToQueue adds an operator who is emailed about unassigned tickets.
func (d *agingDesk) subscribeToQueue() {
	d.t.Helper()
	d.as("admin", &desk.SetStaff{Staff: desk.Staff{
		Account: "eli", Name: "Eli", PublicName: "Eli", Email: "eli@staff.test", Role: desk.RoleOperator, Departments: []string{department},
	}})
	d.as("eli", &desk.SetQueueSubscriptions{Account: "eli", Departments: []string{department}})
}

// waitForQuestion waits until the patron pages, which cache departments, have a question with this text.
func (d *agingDesk) waitForQuestion(text string) {
	d.t.Helper()
	testenv.Eventually(d.t, "the question is public", func() bool {
		body, _ := d.send(d.newRequest("/api/v1/departments", "", nil))
		return strings.Contains(body, text)
	})
}

func (d *agingDesk) must(err error) {
	d.t.Helper()
	if err != nil {
		d.t.Fatal(err)
	}
}

func (d *agingDesk) start() {
	d.t.Helper()
	log := slog.New(slog.NewTextHandler(d.t.Output(), &slog.HandlerOptions{Level: slog.LevelWarn}))
	n, err := node.OpenAhead(d.cfg, d.ahead, log)
	d.must(err)
	if d.healthTiming != nil {
		n.SetHealthTiming(*d.healthTiming)
	}
	if d.indexesFiles {
		n.IndexAttachmentsInProcess()
	}

	ctx, cancel := context.WithCancel(d.t.Context())
	ended := make(chan error, 1)
	go func() {
		defer close(ended)
		ended <- n.Run(ctx)
	}()

	d.node = n
	d.stop = func() {
		if testHookApplied.Load() == nil {
			testenv.AssertNoPanic(d.t, n.ReplicatedStore().Jobs())
		}
		cancel()
		if err := <-ended; err != nil && !errors.Is(err, context.Canceled) {
			d.t.Error(err)
		}
	}

	starting, done := context.WithTimeout(ctx, testenv.Timeout)
	defer done()
	d.must(health.WaitReady(starting, d.cfg.Desk.Dir))

	testenv.Eventually(d.t, "the web server", func() bool {
		response, err := http.DefaultTransport.RoundTrip(d.newRequest("/privacy", "", nil))
		if err != nil {
			return false
		}
		defer response.Body.Close()
		return response.StatusCode == http.StatusOK
	})
}

// advance restarts the node with its clock further ahead, confirms the time as an admin has to after
// a large jump, and waits for the timers. Then it does the leader's hourly expiry.
func (d *agingDesk) advance(by time.Duration) {
	d.t.Helper()
	d.stop()
	d.ahead += by
	d.start()
	d.admin("clock confirm", nil)
	d.signIn()

	d.must(testenv.Poll(func() error {
		for _, timer := range recordsOf[desk.Timer](d) {
			if timer.At <= d.now() {
				return fmt.Errorf("timer %+v has not fired", timer)
			}
		}
		return nil
	}))

	for more := true; more; {
		more = d.do(d.node.ReplicatedStore().Actor(), &desk.Expire{}).Value == desk.ResultMore
	}
}

func (d *agingDesk) now() desk.Time { return desk.TimeOf(time.Now().Add(d.ahead)) }

func (d *agingDesk) newID() string {
	d.lastID++
	return fmt.Sprintf("id-%029d", d.lastID)
}

// admin sends a command over the admin socket, as the CLI does.
func (d *agingDesk) admin(command string, args any) {
	d.t.Helper()
	d.must(ctl.Call(d.t.Context(), d.cfg.Desk.Dir, command, args, nil))
}

func (d *agingDesk) do(actor desk.Actor, c desk.Command) desk.Result {
	d.t.Helper()
	result, err := d.node.ReplicatedStore().Do(d.t.Context(), desk.Request{Actor: actor, Command: c})
	if err != nil {
		d.t.Fatalf("command %T failed: %v", c, err)
	}
	return result
}

// as commits a command as a staff member.
func (d *agingDesk) as(account string, c desk.Command) desk.Result {
	d.t.Helper()
	return d.do(desk.StaffActor(account, ""), c)
}

// connect puts staff on duty.
func (d *agingDesk) connect(accounts ...string) {
	d.t.Helper()
	self := d.node.ReplicatedStore().Actor()
	for _, account := range accounts {
		id := d.newID()
		d.do(self, &desk.OpenSession{ID: id, Account: account, FrontEnd: "xmpp", Node: d.cfg.Cluster.ID, Resource: "desk"})
		d.do(self, &desk.SetShow{ID: id, Show: desk.ShowOnline})
	}
}

// eachRecord calls f with every stored record.
func (d *agingDesk) eachRecord(f func(record any, data []byte)) {
	d.t.Helper()
	d.must(d.node.ReplicatedStore().Consensus.Read(d.t.Context(), func(src desk.ReadTx) error {
		for _, info := range desk.Tables() {
			for _, data := range src.Scan(info.Table, desk.Range{}) {
				record, err := desk.Decode(info.Table, data)
				if err != nil {
					return err
				}
				f(record, data)
			}
		}
		return nil
	}))
}

func recordsOf[T any](d *agingDesk) (out []*T) {
	d.t.Helper()
	d.eachRecord(func(record any, _ []byte) {
		if r, ok := record.(*T); ok {
			out = append(out, r)
		}
	})
	return out
}

// newRequest returns a request to the patrons' host: a POST if it has a content type.
func (d *agingDesk) newRequest(path, contentType string, body []byte) *http.Request {
	d.t.Helper()
	r, err := http.NewRequestWithContext(d.t.Context(), http.MethodGet, "http://"+d.cfg.HTTP.Listen+path, bytes.NewReader(body))
	d.must(err)

	r.Host = "localhost"
	r.Close = true // the node restarts
	if contentType != "" {
		r.Method = http.MethodPost
		r.Header.Set("Content-Type", contentType)
	}
	return r
}

// send returns the body and cookies of a successful response. It follows no redirects.
func (d *agingDesk) send(r *http.Request) (string, []*http.Cookie) {
	d.t.Helper()
	response, err := http.DefaultTransport.RoundTrip(r)
	d.must(err)
	defer response.Body.Close()

	body, err := io.ReadAll(response.Body)
	d.must(err)
	redirected := r.Method == http.MethodPost && response.StatusCode == http.StatusSeeOther
	if response.StatusCode >= http.StatusMultipleChoices && !redirected {
		d.t.Fatalf("%s %s: got %s, want success\n%s", r.Method, r.URL.Path, response.Status, body)
	}
	return string(body), response.Cookies()
}

// staffPage gets a staff page as the admin or, if form is not nil, posts to it.
func (d *agingDesk) staffPage(path string, form url.Values) string {
	d.t.Helper()
	r := d.newRequest(path, "", nil)
	if form != nil {
		r = d.newRequest(path, "application/x-www-form-urlencoded", []byte(form.Encode()))
	}

	r.Host = d.cfg.HTTP.StaffHost
	for _, cookie := range d.cookies {
		r.AddCookie(cookie)
	}

	body, cookies := d.send(r)
	if d.cookies == nil {
		d.cookies = cookies
	}
	return body
}

func (d *agingDesk) signIn() {
	d.t.Helper()
	d.cookies = nil
	d.staffPage("/sign-in", url.Values{"username": {"admin"}, "password": {adminPassword}})
}

// startRelay runs an SMTP server that discards what it accepts, and returns its address.
func startRelay(t *testing.T) string {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}

	server := smtp.NewServer(smtp.BackendFunc(func(*smtp.Conn) (smtp.Session, error) { return relaySession{}, nil }))
	server.ErrorLog = slog.NewLogLogger(slog.DiscardHandler, slog.LevelError)
	ended := make(chan error, 1)
	go func() { ended <- server.Serve(listener) }()
	t.Cleanup(func() {
		server.Close()
		listener.Close()
		<-ended
	})
	return listener.Addr().String()
}

type relaySession struct{}

func (relaySession) Reset()                               {}
func (relaySession) Logout() error                        { return nil }
func (relaySession) Mail(string, *smtp.MailOptions) error { return nil }

func (relaySession) Rcpt(to string, _ *smtp.RcptOptions) error {
	if strings.HasSuffix(to, unknownDomain) {
		return &smtp.SMTPError{Code: 550, EnhancedCode: smtp.EnhancedCode{5, 1, 1}, Message: "<" + to + ">: no such user"}
	}
	return nil
}

func (relaySession) Data(r io.Reader) error {
	_, err := io.Copy(io.Discard, r)
	return err
}
