// SPDX-License-Identifier: Apache-2.0

package push

import (
	"context"
	"crypto/aes"
	"crypto/cipher"
	"crypto/ecdh"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/hkdf"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"errors"
	"io"
	"math/big"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/cluster/lib/egress"
	"refdesk/cluster/lib/testenv"
)

// fakeService is a push service with one subscribed browser.
type fakeService struct {
	t      *testing.T
	own    *httptest.Server
	key    *ecdh.PrivateKey
	secret []byte
	status int
	got    chan request
}

// request is a message received by fakeService.
type request struct {
	header http.Header
	text   string // as the browser reads it
	public string // the desk's key
}

func newFakeService(t *testing.T) *fakeService {
	key, err := ecdh.P256().GenerateKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}

	s := &fakeService{
		t:      t,
		key:    key,
		secret: []byte("0123456789abcdef"),
		status: http.StatusCreated,
		got:    make(chan request, 10),
	}

	s.own = httptest.NewServer(s)
	t.Cleanup(s.own.Close)
	return s
}

func (s *fakeService) browser() BrowserSubscription {
	return BrowserSubscription{
		Endpoint: s.own.URL + "/push/1",
		P256dh:   base64.RawURLEncoding.EncodeToString(s.key.PublicKey().Bytes()),
		Auth:     base64.RawURLEncoding.EncodeToString(s.secret),
	}
}

// ServeHTTP validates a message against RFC 8030, 8291 and 8292.
func (s *fakeService) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, err := io.ReadAll(r.Body)
	if err != nil {
		s.t.Error(err)
	}
	s.got <- request{r.Header, s.decrypt(body), s.signer(r)}
	w.WriteHeader(s.status)
}

// decrypt reads a message with the browser's keys (RFC 8291 §3.4, RFC 8188 §2).
func (s *fakeService) decrypt(body []byte) string {
	salt := body[:16]
	idLength := int(body[20])
	sender := body[21 : 21+idLength]
	public, err := ecdh.P256().NewPublicKey(sender)
	if err != nil {
		s.t.Error(err)
		return ""
	}

	shared, err := s.key.ECDH(public)
	if err != nil {
		s.t.Error(err)
	}

	derive := func(secret, salt []byte, info string, n int) []byte {
		out, err := hkdf.Key(sha256.New, secret, salt, info, n)
		if err != nil {
			s.t.Error(err)
		}
		return out
	}

	ikm := derive(shared, s.secret, "WebPush: info\x00"+string(s.key.PublicKey().Bytes())+string(sender), 32)
	block, err := aes.NewCipher(derive(ikm, salt, "Content-Encoding: aes128gcm\x00", 16))
	if err != nil {
		s.t.Error(err)
	}

	box, err := cipher.NewGCM(block)
	if err != nil {
		s.t.Error(err)
	}

	text, err := box.Open(nil, derive(ikm, salt, "Content-Encoding: nonce\x00", 12), body[21+idLength:], nil)
	if err != nil {
		s.t.Errorf("the browser can't read it: %v", err)
	}
	return strings.TrimSuffix(strings.TrimRight(string(text), "\x00"), "\x02")
}

// signer returns the key with which a message is signed (RFC 8292).
func (s *fakeService) signer(r *http.Request) string {
	scheme, rest, _ := strings.Cut(r.Header.Get("Authorization"), " ")
	token, key, _ := strings.Cut(strings.TrimPrefix(strings.ReplaceAll(rest, " ", ""), "t="), ",k=")
	parts := strings.Split(token, ".")
	public, err := base64.RawURLEncoding.DecodeString(key)
	if scheme != "vapid" || len(parts) != 3 || err != nil || len(public) != 65 {
		s.t.Errorf("signed as %s", r.Header.Get("Authorization"))
		return ""
	}

	claims, errClaims := base64.RawURLEncoding.DecodeString(parts[1])
	signature, errSignature := base64.RawURLEncoding.DecodeString(parts[2])
	var said struct{ Aud, Sub string }
	if err := errors.Join(errClaims, errSignature, json.Unmarshal(claims, &said)); err != nil || said.Aud != s.own.URL || said.Sub != "https://staff.desk.example" {
		s.t.Errorf("claims %s, %v", claims, err)
	}

	sum := sha256.Sum256([]byte(parts[0] + "." + parts[1]))
	at, err := ecdsa.ParseUncompressedPublicKey(elliptic.P256(), public)
	if err != nil || len(signature) != 64 || !ecdsa.Verify(at, sum[:], new(big.Int).SetBytes(signature[:32]), new(big.Int).SetBytes(signature[32:])) {
		s.t.Error("the signature isn't of that key")
	}
	return key
}

// fixedLeader is a desk.Leader that leads for a single Raft term.
type fixedLeader desk.Term

func (l fixedLeader) Lead(ctx context.Context, f func(context.Context, desk.Term) error) error {
	return f(ctx, desk.Term(l))
}

// fixture is a desk with a Sender. Ana is connected; Ben isn't.
type fixture struct {
	*desktest.Store
	t *testing.T
	s *Sender
}

func newFixture(t *testing.T, near bool) *fixture {
	p := &fixture{desktest.NewCurrentStore(), t, nil}
	block, err := aes.NewCipher(make([]byte, 32))
	if err != nil {
		t.Fatal(err)
	}

	box, err := cipher.NewGCMWithRandomNonce(block)
	if err := errors.Join(err, p.Library(), p.Admin(&desk.RaiseLevel{Level: desk.Level}), p.Connect("ana")); err != nil {
		t.Fatal(err)
	}

	p.s = New(Config{Node: "n0", Contact: "https://staff.desk.example", Box: box, Near: near}, p.Store, fixedLeader{})
	p.do(desk.NodeActor("n0"), &desk.OpenWebSession{Hash: strings.Repeat("b", 64), Account: "ben"})
	return p
}

func (p *fixture) do(who desk.Actor, c desk.Command) desk.Result {
	p.t.Helper()
	result, err := p.Do(p.t.Context(), desk.Request{Actor: who, Command: c})
	if err != nil {
		p.t.Fatal(err)
	}
	return result
}

// enablePush enables push notifications and returns the VAPID public key.
func (p *fixture) enablePush() string {
	p.t.Helper()
	if err := p.Admin(&desk.SetSetting{Setting: desk.Setting{Name: desk.PushSetting, Value: "on"}}); err != nil {
		p.t.Fatal(err)
	}

	key, err := p.s.Key(p.t.Context())
	if err != nil || key == "" {
		p.t.Fatalf("the key is %q, %v", key, err)
	}
	return key
}

// run runs the sender in a term, until the test ends.
func (p *fixture) run(term desk.Term) {
	ctx, stop := context.WithCancel(context.Background())
	over := make(chan error, 1)
	p.s.leader = fixedLeader(term)
	go func() { over <- p.s.Run(ctx) }()

	p.t.Cleanup(func() {
		stop()
		if err := <-over; err != nil {
			p.t.Error(err)
		}
	})
}

func (p *fixture) openChat(patron string) uint64 {
	p.t.Helper()
	return p.do(desk.PatronActor(patron), &desk.OpenChat{
		ID:         patron,
		Department: "reference",
		Name:       "Mia",
		Question:   "Where is my secret book?",
		Node:       "n0",
	}).Chat
}

func TestPushOmitsPatronText(t *testing.T) {
	p := newFixture(t, true)
	service := newFakeService(t)
	key := p.enablePush()
	if err := p.s.Subscribe(t.Context(), "ben", strings.Repeat("b", 64), service.browser()); err != nil {
		t.Fatal(err)
	}

	p.run(p.BeginTerm())
	p.openChat("p1")
	got := <-service.got
	if want := `{"title":"Chat 1 is waiting","body":"Reference","tag":"refdesk-1"}`; got.text != want || got.public != key {
		t.Errorf("the browser reads %s, signed by %s; want %s by %s", got.text, got.public, want, key)
	}

	for name, want := range map[string]string{"Ttl": "60", "Urgency": "high", "Topic": "", "Content-Encoding": "aes128gcm"} {
		if got := got.header.Get(name); got != want {
			t.Errorf("%s is %q, want %q", name, got, want)
		}
	}

	if again, err := p.s.Key(t.Context()); again != key || err != nil {
		t.Errorf("another key: %s, %v", again, err)
	}
}

// A chat rings as soon as a node becomes leader, before its sender has subscribed to events. A ring
// from the previous leader's term is not sent again.
func TestPushAtStartOfTerm(t *testing.T) {
	p := newFixture(t, true)
	service := newFakeService(t)
	p.enablePush()
	if err := p.s.Subscribe(t.Context(), "ben", strings.Repeat("b", 64), service.browser()); err != nil {
		t.Fatal(err)
	}

	p.openChat("p1")
	term := p.BeginTerm()
	p.openChat("p2")
	p.run(term)

	select {
	case got := <-service.got:
		if !strings.Contains(got.text, "Chat 2 is waiting") {
			t.Errorf("the browser reads %s", got.text)
		}
	case <-time.After(testenv.Timeout):
		t.Fatal("the browser isn't rung")
	}
}

// Ana, the only one who is connected, calls for help. Ben is a contact, and no page of his is open.
func TestPushCallForHelp(t *testing.T) {
	p := newFixture(t, true)
	service := newFakeService(t)
	p.enablePush()
	if err := errors.Join(
		p.Admin(&desk.SetSetting{Setting: desk.Setting{Name: desk.UrgentContactsSetting, Value: "ben"}}),
		p.s.Subscribe(t.Context(), "ben", strings.Repeat("b", 64), service.browser()),
	); err != nil {
		t.Fatal(err)
	}

	chat := p.openChat("p1")
	p.do(desk.StaffActor("ana", ""), &desk.ClaimChat{Chat: chat})
	p.run(p.BeginTerm())
	p.do(desk.StaffActor("ana", ""), &desk.MarkUrgent{Chat: chat, Why: "They say that they hurt themselves."})
	want := `{"title":"Help is needed in chat 1","body":"Someone may be in danger. Please answer the call.","tag":"refdesk-help-1"}`
	if got := <-service.got; got.text != want {
		t.Errorf("the browser reads %s, want %s", got.text, want)
	}

	p.do(desk.StaffActor("ben", ""), &desk.AnswerHelpCall{Chat: chat})
	if err := p.View(t.Context(), desk.NodeActor("n0"), func(r desk.Reader) error {
		if len(r.PushTargetsForHelpCall(chat, p.Now())) > 0 {
			t.Error("the call goes on after its answer")
		}
		return nil
	}); err != nil {
		t.Fatal(err)
	}
}

func TestExpiredSubscriptionIsDeleted(t *testing.T) {
	p := newFixture(t, true)
	service := newFakeService(t)
	p.enablePush()
	service.status = http.StatusGone
	if err := p.s.Subscribe(t.Context(), "ben", strings.Repeat("b", 64), service.browser()); err != nil {
		t.Fatal(err)
	}

	p.run(p.BeginTerm())
	p.openChat("p1")
	<-service.got
	for known := true; known; {
		changed := p.Changed()
		err := p.View(t.Context(), desk.NodeActor("n0"), func(r desk.Reader) error {
			_, err := r.WebPushSubscription(subscriptionID(service.browser().Endpoint))
			return err
		})

		known = err == nil
		if known {
			<-changed
		}
	}
}

func TestNothingIsSentUntilAnAdminAllowsIt(t *testing.T) {
	p := newFixture(t, true)
	if key, err := p.s.Key(t.Context()); key != "" || err != nil {
		t.Errorf("there is a key: %s, %v", key, err)
	}
}

// A browser may say anything. The desk connects neither to its own machine nor to its network.
func TestNonPublicEndpointsAreRejected(t *testing.T) {
	p := newFixture(t, false)
	service := newFakeService(t)
	p.enablePush()
	b := service.browser()

	for _, endpoint := range []string{
		b.Endpoint, strings.Replace(b.Endpoint, "http:", "https:", 1), "https://10.0.0.7/x", "https://[::1]/x", "https://user@push.example/x", "ftp://push.example/x", "push.example", "",
		"https://push.example/" + strings.Repeat("x", maxEndpoint),
	} {
		b.Endpoint = endpoint
		if err := p.s.Subscribe(t.Context(), "ben", strings.Repeat("b", 64), b); !errors.Is(err, ErrBrowserSubscription) {
			t.Errorf("%.60s: got %v, want ErrBrowser", endpoint, err)
		}
	}

	// A name may lead anywhere: the connection is refused, too.
	res, err := p.s.client.Get(service.own.URL)
	if err == nil {
		_ = res.Body.Close()
	}
	if !errors.Is(err, egress.ErrNotPublic) || len(service.got) > 0 {
		t.Errorf("the desk's own machine was asked: %v", err)
	}
}

func TestRingsAreThrottled(t *testing.T) {
	p := newFixture(t, true)
	service := newFakeService(t)
	p.enablePush()
	if err := p.s.Subscribe(t.Context(), "ben", strings.Repeat("b", 64), service.browser()); err != nil {
		t.Fatal(err)
	}

	chat := p.openChat("p1")
	at := p.Now()
	for _, later := range []time.Duration{0, time.Second, minRingInterval} {
		p.s.handle(t.Context(), desk.Event{Kind: desk.ChatRang, Chat: chat, Department: "reference", At: at.Add(later)})
	}

	p.s.wg.Wait()
	if n := len(service.got); n != 2 {
		t.Errorf("%d rings were sent, want 2", n)
	}
}

func TestRepeatedFailuresAreReported(t *testing.T) {
	p := newFixture(t, true)
	service := newFakeService(t)
	p.enablePush()
	if err := p.s.Subscribe(t.Context(), "ben", strings.Repeat("b", 64), service.browser()); err != nil {
		t.Fatal(err)
	}

	ring := desk.Event{Chat: p.openChat("p1"), At: p.Now()}
	for i, step := range []struct {
		status   int
		reported bool
	}{{400, false}, {400, false}, {400, true}, {201, false}, {400, false}, {400, false}, {400, true}} {
		service.status = step.status
		p.s.push(t.Context(), ring, desk.Reader.PushTargetsForChat, message{})
		p.s.wg.Wait()
		<-service.got

		got := p.s.Problem(p.Now().Std())
		if reported := strings.Contains(got, "to ben") && strings.Contains(got, "400"); reported != step.reported {
			t.Errorf("attempt %d: got problem %q, want one: %t", i+1, got, step.reported)
		}
	}

	if got := p.s.Problem(p.Now().Std().Add(2 * failureTTL)); got != "" {
		t.Errorf("two days later: got %q, want no problem", got)
	}
}
