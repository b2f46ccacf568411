// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"encoding/json"
	"fmt"
	"net/http"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/xmpp/xmpptest"
)

const pushBot = "desk@chat.desk.test"

// pushRig is a desk made by refdesk init, with the operators Ana and Ben, next to two push services.
type pushRig struct {
	*rig
	cert         testenv.Certificate
	passwords    map[string]string
	bidi, oneway *pushService
}

func newPushRig(t *testing.T, program string) *pushRig {
	g := &pushRig{
		rig:       &rig{t: t, program: program, client: &http.Client{Timeout: demotest.AttemptTimeout}},
		cert:      testenv.NewCertificate(t, "desk.test"),
		passwords: map[string]string{},
	}
	certFile := writePushFile(t, "cert.pem", string(g.cert.PEM))
	servePushDNS(t)
	t.Setenv("SSL_CERT_FILE", startPushServer(t, certFile))
	g.bidi = connectPushService(t, "bidi.push.test")
	g.oneway = connectPushService(t, "oneway.push.test")

	home := filepath.Join(t.TempDir(), "n0")
	g.mustRun("init", home, "--domain", "desk.test", "--access", "local", "--set", `alarm.networks=["127.0.0.1/32"]`,
		"--set", "tls.cert="+certFile, "--set", "tls.key="+writePushFile(t, "key.pem", string(g.cert.KeyPEM)))
	g.serveFrom(home, addressAt(8080))
	g.admin("settings", "xmpp.push-domains", "bidi.push.test, Oneway.Push.Test strict.push.test private.push.test")
	g.admin("dept", "add", "maps", "--name", "Maps", "--hours", "mon-sun 0:00-24:00")
	for _, account := range []string{"ana", "ben"} {
		g.admin("staff", "add", account, "--departments", "maps")
		out := g.admin("staff", "device", account, "--name", "phone")
		g.passwords[account] = regexp.MustCompile(`password (\S+)`).FindStringSubmatch(out)[1]
	}

	g.awaitPushLevel()
	return g
}

func (g *pushRig) awaitPushLevel() {
	testenv.Eventually(g.t, "the desk has reached a feature level with push", func() bool {
		var status struct{ Level uint64 }
		out, _ := testenv.Command(g.program, "status", "--json", "--dir", g.nodes[0].dir).Output()
		return json.Unmarshal(out, &status) == nil && status.Level >= 8
	})
}

func (g *pushRig) admin(args ...string) string {
	g.t.Helper()
	return g.mustRun(append(args, "--dir", g.nodes[0].dir)...)
}

// awaitOutput repeats a command, whatever its exit status, until its output matches the pattern.
func (g *pushRig) awaitOutput(pattern string, args ...string) {
	g.t.Helper()
	var out []byte
	defer func() { g.t.Logf("refdesk %s:\n%s", strings.Join(args, " "), out) }()
	testenv.Eventually(g.t, "output that matches "+pattern, func() bool {
		out, _ = testenv.Command(g.program, append(args, "--dir", g.nodes[0].dir)...).CombinedOutput()
		return regexp.MustCompile(pattern).Match(out)
	})
}

// pushPhone is an XMPP client that supports push.
type pushPhone struct{ *xmpptest.Client }

func (g *pushRig) signIn(account string) pushPhone {
	c := xmpptest.Dial(g.t, addressAt(5222), "desk.test")
	c.Login(g.cert.Client("desk.test"), account, g.passwords[account], "phone")
	c.Send("<presence/>")
	return pushPhone{c}
}

// request sends an IQ, and returns the response after checking that it contains want.
func (p pushPhone) request(kind, payload, want string) string {
	p.T.Helper()
	p.Send("<iq id='request' type='" + kind + "'>" + payload + "</iq>")
	for {
		if iq := p.Skip(xmpp.NSClient, "iq"); iq.Attr("id") == "request" {
			if !strings.Contains(iq.String(), want) {
				p.T.Fatalf("got %s, want %s", iq, want)
			}
			return iq.String()
		}
	}
}

func (p pushPhone) enable(service, node, want string) {
	p.T.Helper()
	p.request("set", "<enable xmlns='urn:xmpp:push:0' jid='"+service+"' node='"+node+"'>"+
		"<x xmlns='jabber:x:data' type='submit'><field var='secret'><value>sesame</value></field></x></enable>", want)
}

// await reads until a message's sender and body match the pattern.
func (p pushPhone) await(pattern string) {
	p.T.Helper()
	for text := ""; !regexp.MustCompile(pattern).MatchString(text); {
		message := p.Skip(xmpp.NSClient, "message")
		text = message.Attr("from") + " " + xmpp.Body(message)
		p.T.Logf("%s got: %s", p.JID, text)
	}
}

func (p pushPhone) goOnline() {
	p.T.Helper()
	p.Send(xmpptest.Message(pushBot, "on", "!on 2h"))
	p.await("You are online for")
}

// Ana's phone behaves like Monal: it answers a notification by connecting, with nobody looking.
func TestUnattendedPhoneClosesChat(t *testing.T) {
	requireCapabilities(t, "netns")
	requireProsody(t)
	program := isolateNetwork(t)
	if program == "" {
		return
	}

	g := newPushRig(t, program)
	g.admin("settings", "xmpp.push", "on")
	sleep := func(phone pushPhone, node string) {
		phone.enable("bidi.push.test", node, "result")
		_ = phone.Conn.Close()
	}

	ana := g.signIn("ana")
	ana.goOnline()
	sleep(ana, "slow")
	patron := demotest.NewPatron([]string{"http://localhost:8080"}, 0)
	if err := patron.Open(t.Context(), "maps", "Where is the atlas?"); err != nil {
		t.Fatal(err)
	}
	g.bidi.await(t, "slow")

	t.Log("a dead token is removed while the service has yet to answer about Ana")
	ben := g.signIn("ben")
	sleep(ben, "dead")
	ana = g.signIn("ana")
	ana.enable("bidi.push.test", "awake", "result")
	ana.Send(xmpptest.Message("ben@desk.test", "direct", "Lunch?"))
	g.bidi.await(t, "dead")

	t.Log("chat closes at the deadline")
	sleep(ana, "asleep")
	testenv.Eventually(t, "the patron is told", func() bool {
		events, _ := patron.History(t.Context(), "http://localhost:8080")
		return strings.Contains(fmt.Sprint(events), "closed for now")
	})
	g.awaitOutput("has no device", "push", "test", "ben")
	out, _ := testenv.Command(g.program, "status", "--dir", g.nodes[0].dir).CombinedOutput()
	if strings.Contains(string(out), "push notifications") {
		t.Errorf("got status %s, want no problem with the dead token or the slow response", out)
	}

	t.Log("she is told when her device connects again, which does not bring her back")
	client := xmpptest.StartProfanity(t, xmpptest.Login{
		JID: "ana@desk.test", Password: g.passwords["ana"], Addr: addressAt(5222), CA: writePushFile(t, "ca.pem", string(g.cert.PEM)),
	})
	client.WaitMessage(pushBot, "Chat 1 was not claimed in time")
	client.Say(pushBot, "!status")
	client.WaitMessage(pushBot, "You are offline, because a chat rang")
	client.Say(pushBot, "1")
	t.Log(client.WaitMessage(pushBot, "You are online"))

	t.Log("a bare !send does not deliver an abandoned remark")
	const chat = "c1@chat.desk.test"
	for _, step := range [][2]string{
		{"Note that this user has been warned", "Not sent"},
		{"Find the green button", "green button"},
		{"!send", "!send held 1"},
		{"!send held 1", `Sent: "Note that this user has been warned"`},
	} {
		client.Say(chat, step[0])
		client.WaitMessage(chat, step[1])
	}
	t.Log(client.Log(chat))
}

// Each step registers another node, so that a late notification cannot satisfy the next step.
func TestXMPPPushThroughProsody(t *testing.T) {
	requireCapabilities(t, "netns")
	requireProsody(t)
	program := isolateNetwork(t)
	if program == "" {
		return
	}

	g := newPushRig(t, program)
	ana := g.signIn("ana")
	checkPushSetup(g, ana)

	t.Log("a ring wakes the only librarian, who claims the chat")
	ana.goOnline()
	ana.enable("bidi.push.test", "ring", "result")
	_ = ana.Conn.Close()
	patron := demotest.NewPatron([]string{"http://localhost:8080"}, 0)
	if err := patron.Open(t.Context(), "maps", "Where is the atlas?"); err != nil {
		t.Fatal(err)
	}
	iq := g.bidi.await(t, "ring")
	want := "<pubsub xmlns='http://jabber.org/protocol/pubsub'><publish node='ring'><item><notification xmlns='urn:xmpp:push:0'/></item></publish>" +
		"<publish-options><x xmlns='jabber:x:data' type='submit'><field var='secret'><value>sesame</value></field></x></publish-options></pubsub>"
	if got := iq.First().String(); got != want || iq.Attr("from") != "desk.test" {
		t.Errorf("got %s, want %s from the desk's domain", iq, want)
	}
	ana = g.signIn("ana")
	ana.await("(?s)^desk@.*atlas")
	ana.Send(xmpptest.Message(pushBot, "claim", "1"))
	ana.await("(?s)^c1@.*atlas")

	t.Log("a transfer wakes a colleague, through a service without XEP-0288")
	ben := g.signIn("ben")
	ben.goOnline()
	ben.enable("oneway.push.test", "transfer", "result")
	_ = ben.Conn.Close()
	ana.Send(xmpptest.Message("c1@chat.desk.test", "transfer", "!transfer ben"))
	g.oneway.await(t, "transfer")
	ben = g.signIn("ben")
	ben.await("accept")
	ben.Send(xmpptest.Message(pushBot, "accept", "!accept"))
	ben.await("(?s)^c1@.*atlas")

	t.Log("a patron's message is pushed to a phone that left its connection open; status reports the refusal")
	ben.enable("bidi.push.test", "blocked", "result")
	if err := patron.Post(t.Context(), "The big one."); err != nil {
		t.Fatal(err)
	}
	g.awaitOutput(`(?s)XMPP push notifications to.*ben.*forbidden`, "status")
	g.awaitOutput(`refused it \(forbidden\)`, "push", "test", "ben")

	t.Log("a phone that resumes its stream gets the ring")
	_ = ana.Conn.Close()
	ana = checkPushWithResumption(g)

	t.Log("registrations end on request, and with their passwords")
	ana.request("set", "<disable xmlns='urn:xmpp:push:0' jid='bidi.push.test' node='other'/>", "result")
	g.awaitOutput("was accepted", "push", "test", "ana")
	ana.request("set", "<disable xmlns='urn:xmpp:push:0' jid='bidi.push.test'/>", "result")
	g.awaitOutput("has no device", "push", "test", "ana")
	g.admin("staff", "device", "ben", "--name", "phone", "--revoke")
	g.awaitOutput("has no device", "push", "test", "ben")
}

// checkPushSetup turns push on, and checks what is refused before and afterwards.
func checkPushSetup(g *pushRig, phone pushPhone) {
	const disco = "<query xmlns='" + xmpp.NSDiscoInfo + "'/>"
	if got := phone.request("get", disco, "result"); strings.Contains(got, xmpp.NSPush) {
		g.t.Errorf("got %s, want no push feature by default", got)
	}
	phone.enable("bidi.push.test", "x", "service-unavailable")

	g.admin("settings", "xmpp.push", "on")
	phone.request("get", disco, xmpp.NSPush)
	phone.enable("unlisted.push.test", "x", "xmpp.push-domains")
	g.awaitOutput(`"phone" of ana asked for the push service "unlisted.push.test"`, "status")
	out, _ := testenv.Command(g.program, "status", "--json", "--dir", g.nodes[0].dir).Output()
	var status demotest.Status
	if err := json.Unmarshal(out, &status); err != nil || strings.Contains(strings.Join(status.Problems, " "), "push service") {
		g.t.Errorf("got problems %q, %v, want none about the unlisted service", status.Problems, err)
	}

	phone.enable("", "x", "bad-request")
	phone.enable("bidi.push.test", strings.Repeat("x", 4000), "not-acceptable")
	g.awaitOutput(`bidi.* authenticated\.\noneway.*lacks XEP-0288\.\nstrict.*authentication as desk.test failed.*\nprivate.*isn't public`,
		"push", "test")
}

// checkPushWithResumption rings Ana while her stream is resumable (XEP-0198), and returns her phone.
func checkPushWithResumption(g *pushRig) pushPhone {
	phone := g.signIn("ana")
	phone.enable("bidi.push.test", "resume", "result")
	phone.Send("<enable xmlns='urn:xmpp:sm:3' resume='true'/>")
	id := phone.Skip(xmpp.NSSM, "enabled").Attr("id")
	_ = phone.Conn.Close()

	if err := demotest.NewPatron([]string{"http://localhost:8080"}, 0).Open(g.t.Context(), "maps", "Is there a globe?"); err != nil {
		g.t.Fatal(err)
	}
	g.bidi.await(g.t, "resume")

	phone = pushPhone{xmpptest.Dial(g.t, addressAt(5222), "desk.test")}
	phone.Open()
	phone.StartTLS(g.cert.Client("desk.test"))
	phone.Open()
	phone.Plain("ana", g.passwords["ana"])
	phone.Restart()
	phone.Send("<resume xmlns='urn:xmpp:sm:3' h='0' previd='" + id + "'/>")
	phone.Expect(xmpp.NSSM, "resumed")
	phone.await("(?s)^desk@.*globe")
	return phone
}
