// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"refdesk/bridge/mailtest"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/test/demotest"
)

// TestKannelUnderLeaderKill kills the leader while it submits a reply. Texts keep arriving, and Kannel
// has to repeat each of them, because its first acknowledgement is lost.
func TestKannelUnderLeaderKill(t *testing.T) {
	k := newKannel(t)
	d := &textingDesk{runningDemo: start(t, 3, "--set", "clocks.mail_hold=1s"), staff: newWebClient(t)}
	d.staff.signIn(d.Nodes[0], d.Operator(t, "lena"))

	exchanges := []struct {
		question, answer string
		inUCS2           bool
	}{
		{"Open on Sunday? 50% sure & a+b", "Yes: 10 to 4, café £2 {or €3}", false},
		{strings.Repeat("A long question. ", 25) + "Well?", strings.Repeat("A long answer. ", 106) + "Done.", false},
		{"Чи є у вас «Кобзар»? 📚", "Interrupted: " + strings.Repeat("Так’ 📚 ", 190) + "Кінець", true},
		{"请问几点关门？", "晚上十点。", true},
		{strings.Repeat("During the election. ", 20) + "Well?", strings.Repeat("From the new leader. ", 20) + "Done.", false},
	}
	const beforeKill = 3
	phone := func(i int) string { return fmt.Sprint("+1202555015", i) }

	var submitting atomic.Bool
	held, release := context.WithCancel(t.Context())
	defer release()
	gateway := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasPrefix(r.FormValue("text"), "Interrupted") {
			submitting.Store(true)
			<-held.Done()
		}
		httpProxyTo(k.sendURL()).ServeHTTP(w, r.WithContext(t.Context()))
	}))
	t.Cleanup(gateway.Close)

	var acknowledged sync.Map
	var repeated, turn atomic.Int64
	balancer := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		proxy := httpProxyTo(d.Nodes[turn.Add(1)%3].HTTP)
		proxy.ModifyResponse = func(response *http.Response) error {
			if response.StatusCode != http.StatusOK {
				return nil
			}
			if _, again := acknowledged.LoadOrStore(r.URL.Query().Get("id"), true); again {
				repeated.Add(1)
			} else {
				response.StatusCode = http.StatusBadGateway
			}
			return nil
		}
		proxy.ServeHTTP(w, r)
	}))
	t.Cleanup(balancer.Close)

	k.start(regexp.MustCompile(`http://[^/]+`).ReplaceAllString(d.addKannel(gateway.URL), balancer.URL))
	d.mustRun("sms", "test", libraryPhone, "--dir", d.DataDir(0))

	for i, x := range exchanges[:beforeKill] {
		k.text(phone(i), x.question)
		d.reply(phone(i), x.answer)
	}
	testenv.Eventually(t, "the leader submits the last reply", submitting.Load)
	leader := d.Leader()
	d.Kill(leader)
	release()

	d.node = (leader + 1) % 3
	for i := beforeKill; i < len(exchanges); i++ {
		k.text(phone(i), exchanges[i].question)
	}
	for i := beforeKill; i < len(exchanges); i++ {
		d.reply(phone(i), exchanges[i].answer)
	}
	d.Restart(leader)

	testenv.Eventually(t, "Kannel has repeated every text", func() bool { return int(repeated.Load()) >= len(exchanges) })
	for i, x := range exchanges {
		d.waitOnTicket(phone(i), ">Delivered<")
		d.Until("the reply has arrived once", func() error {
			if got := k.received(phone(i), x.inUCS2); got != x.answer {
				return fmt.Errorf("got %q, want %q", got, x.answer)
			}
			return nil
		})
		if got := d.ticketOf(phone(i)).Messages; len(got) != 2 || got[0].Text != x.question {
			t.Errorf("got messages %+v, want %q once, and its answer", got, x.question)
		}
	}
}

// Kannel's TLS client sends no SNI, and it accepts texts while it has no carrier.
func TestKannelBehindCaddy(t *testing.T) {
	const phone, adminPhone = "+12025550150", "+12025550151"
	k := newKannel(t)
	mailtest.Need(t, "caddy")
	d := &textingDesk{runningDemo: start(t, 1, "--set", "clocks.mail_hold=1s"), staff: newWebClient(t)}
	d.staff.signIn(d.Nodes[0], d.Operator(t, "lena"))
	k.start(regexp.MustCompile(`http://[^/]+`).ReplaceAllString(d.addKannel(k.sendURL()), d.startCaddy(t)))

	k.text(phone, "Open on Sunday?")
	d.ticketOf(phone)
	sendTest := []string{"sms", "test", libraryPhone, "--to", adminPhone, "--dir", d.DataDir(0)}
	d.mustRun(sendTest...)
	testenv.Eventually(t, "the test text has arrived", func() bool { return k.received(adminPhone, false) != "" })

	const problem = "Kannel has no connection to the carrier"
	inStatus := func() bool {
		_, out, _ := demotest.Run(t, "status", "--dir", d.DataDir(0))
		return strings.Contains(strings.Join(strings.Fields(out), " "), problem)
	}

	_ = k.smsc.Close()
	testenv.Eventually(t, "sms test fails", func() bool {
		code, _, message := demotest.Run(t, sendTest...)
		return code != 0 && strings.Contains(message, problem)
	})
	d.reply(phone, "From ten.")
	d.waitOnTicket(phone, "Queued: "+problem)
	testenv.Eventually(t, "status reports it", inStatus)

	k.connectCarrier()
	d.waitOnTicket(phone, ">Delivered<")
	testenv.Eventually(t, "the reply has arrived once", func() bool { return k.received(phone, false) == "From ten." })
	testenv.Eventually(t, "status has recovered", func() bool { return !inStatus() })
}

// startCaddy runs the documented Caddyfile for the host name localhost, and returns its URL.
func (d *textingDesk) startCaddy(t *testing.T) string {
	// Caddy issues the certificate, because one that names 127.0.0.1 would match without SNI.
	to := proxied{https: testenv.FreeAddr(t), http: testenv.FreeAddr(t), desk: d.Nodes[0].HTTP, cert: "internal"}

	documented := proxies()[slices.IndexFunc(proxies(), func(p proxy) bool { return p.program == "caddy" })]
	local := documented
	local.run = func(text, folder string, p proxied) (string, []string) {
		hosts := strings.NewReplacer(", staff.desk.example, files.desk.example", "", "desk.example", "localhost")
		text = strings.Replace(hosts.Replace(text), "\n{\n", "\n{\n\tskip_install_trust\n", 1)
		return documented.run(text, folder, p)
	}

	local.serve(t, to)
	return "https://" + strings.Replace(to.https, "127.0.0.1", "localhost", 1)
}

const optOutConfirmation = "You will get no more texts from the library. To get our replies again, text START."

func TestKannelOptOutSurvivesRekeying(t *testing.T) {
	const phone = "+12025550150"
	k := newKannel(t)
	d := &textingDesk{runningDemo: start(t, 1, "--set", "clocks.mail_hold=1s"), staff: newWebClient(t)}
	d.staff.signIn(d.Nodes[0], d.Operator(t, "lena"))
	k.start(d.addKannel(k.sendURL()))

	k.text(phone[2:], "Cancel 🙏") // in national form
	d.waitOnTicket(phone, "has opted out")
	testenv.Eventually(t, "the opt-out is confirmed", func() bool { return k.received(phone, false) == optOutConfirmation })
	d.mustRun("erase", "--person", phone, "--yes", "--dir", d.DataDir(0))
	d.mustRun("rekey", "--dir", d.DataDir(0))
	d.WaitReady(0)
	d.staff.signIn(d.Nodes[0], d.Operator(t, "lena"))

	k.text(phone, "Hello again")
	d.waitOnTicket(phone, "has opted out")
	k.text(phone, "START")
	d.waitOnTicket(phone, "opted in again")
	d.reply(phone, "Welcome back")
	testenv.Eventually(t, "the reply has arrived", func() bool { return k.received(phone, false) == optOutConfirmation+"Welcome back" })
}

func TestFailingSMSGatewayShowsOnEveryNode(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	gateway := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) }))
	t.Cleanup(gateway.Close)

	d := &textingDesk{runningDemo: start(t, 3)}
	d.addKannel(gateway.URL)
	for i := range d.Nodes {
		testenv.Eventually(t, fmt.Sprint("the status of node ", i, " names the gateway"), func() bool {
			var status demotest.Status
			err := ctl.Call(t.Context(), d.DataDir(i), "status", nil, &status)
			return err == nil && strings.Contains(strings.Join(status.Problems, " "), "SMS gateway of "+libraryPhone)
		})
	}
}

func httpProxyTo(address string) *httputil.ReverseProxy {
	target, _ := url.Parse(address)
	return &httputil.ReverseProxy{
		Rewrite:      func(r *httputil.ProxyRequest) { r.SetURL(target) },
		Transport:    &http.Transport{DisableKeepAlives: true},
		ErrorHandler: func(w http.ResponseWriter, _ *http.Request, _ error) { w.WriteHeader(http.StatusBadGateway) },
	}
}

// textingDesk is a demo with a staff member who works on one of its nodes.
type textingDesk struct {
	*runningDemo
	staff *webClient
	node  int
}

func (d *textingDesk) addKannel(address string) string {
	file := filepath.Join(d.T.TempDir(), "password")
	if err := os.WriteFile(file, []byte(kannelPassword+"\n"), 0o600); err != nil {
		d.T.Fatal(err)
	}

	testenv.Eventually(d.T, "the feature level includes SMS", func() bool {
		_, _, problem := demotest.Run(d.T, "sms", "add", "none", "--gateway", "kannel", "--department", "reference", "--secret-file", file, "--dir", d.DataDir(0))
		return strings.Contains(problem, "country code")
	})
	return d.mustRun("sms", "add", libraryPhone, "--gateway", "kannel", "--department", "reference", "--url", address,
		"--secret-file", file, "--auto-reply", "", "--dir", d.DataDir(0))
}

func (d *textingDesk) staffURL(path ...any) string {
	return nodeURL(d.Nodes[d.node], "staff.localhost", fmt.Sprint(path...))
}

type textedTicket struct {
	Number   int
	Phone    string
	Messages []struct{ Text string }
}

// ticketOf waits until a phone has exactly one ticket.
func (d *textingDesk) ticketOf(phone string) (ticket textedTicket) {
	d.T.Helper()
	d.Until(phone+" has one ticket", func() error {
		var all []textedTicket
		if err := json.Unmarshal(d.staff.get(d.staffURL("/tickets.json")), &all); err != nil {
			return err
		}

		n := 0
		for _, t := range all {
			if t.Phone == phone {
				ticket = t
				n++
			}
		}
		if n != 1 {
			return fmt.Errorf("it has %d", n)
		}
		return nil
	})
	return ticket
}

func (d *textingDesk) reply(phone, text string) {
	d.T.Helper()
	address := d.staffURL("/tickets/", d.ticketOf(phone).Number, "/reply")
	testenv.Eventually(d.T, "the reply is accepted", func() bool {
		return post(d.T.Context(), d.staff.client, address, url.Values{"key": {"reply-" + phone[1:]}, "text": {text}}) == http.StatusSeeOther
	})
}

func (d *textingDesk) waitOnTicket(phone, want string) {
	d.T.Helper()
	address := d.staffURL("/tickets/", d.ticketOf(phone).Number)
	testenv.Eventually(d.T, want+" on the ticket of "+phone, func() bool { return strings.Contains(string(d.staff.get(address)), want) })
}
