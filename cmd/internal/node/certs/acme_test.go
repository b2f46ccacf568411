// SPDX-License-Identifier: Apache-2.0

package certs

import (
	"crypto/tls"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"path"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/mholt/acmez/v3/acme"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/keyring"
	"refdesk/cmd/internal/node/listeners"
	"refdesk/cmd/internal/node/nodetest"
)

// newTestACME returns those of a node that has only its records.
func newTestACME(t *testing.T, s *desktest.Store, node string) *acmeManager {
	t.Helper()
	records := NewStorage(s, desk.NodeActor(node), keyring.NewSealer(keyring.Ring{Current: make([]byte, keyring.KeySize)}))
	l, err := listeners.Open(config.Config{HTTP: config.HTTP{Listen: "127.0.0.1:0"}})
	if err != nil {
		t.Fatal(err)
	}

	o := &acmeManager{storage: records, listeners: l}
	o.state.Store(&acmeState{})
	if err := o.configure(config.ACME{Email: "it@library.test", Directory: "https://ca.test/dir"}); err != nil {
		t.Fatal(err)
	}

	t.Cleanup(func() {
		(&Manager{acme: o}).Close()
		l.Close()
	})
	return o
}

// The CA may ask any node: what one was told another one answers. Nothing of it is readable
// in the records.
func TestAnyNodeAnswersChallenge(t *testing.T) {
	s := desktest.NewCurrentStore()
	one := newTestACME(t, s, "n0")
	other := newTestACME(t, s, "n1")
	question := acme.Challenge{
		Type:             acme.ChallengeTypeHTTP01,
		Token:            "token",
		KeyAuthorization: "token.print",
		Identifier:       acme.Identifier{Type: "dns", Value: "desk.test"},
	}

	data, err := json.Marshal(question)
	if err != nil {
		t.Fatal(err)
	}

	name := path.Join("acme", one.client().issuer.IssuerKey(), "challenge_tokens", "desk.test.json")
	if err := one.storage.Store(t.Context(), name, data); err != nil {
		t.Fatal(err)
	}

	for path, want := range map[string]string{"/.well-known/acme-challenge/token": "token.print", "/.well-known/acme-challenge/other": "", "/": ""} {
		w := httptest.NewRecorder()
		other.handleHTTPChallenge(w, httptest.NewRequestWithContext(t.Context(), http.MethodGet, "http://desk.test"+path, nil))
		if got := w.Body.String(); got != want {
			t.Errorf("%s: %q, want %q", path, got, want)
		}
	}

	x, err := other.storage.item(t.Context(), name)
	if err != nil || strings.Contains(string(x.Sealed), "print") {
		t.Errorf("it lies open in the records: %q, %v", x.Sealed, err)
	}

	for dir, want := range map[string]string{"acme": "acme/" + one.client().issuer.IssuerKey(), path.Dir(name): name} {
		if got, err := other.storage.List(t.Context(), dir, false); err != nil || len(got) != 1 || got[0] != want {
			t.Errorf("%s: got %q, %v, want %q", dir, got, err, want)
		}
	}

	if err := other.storage.Delete(t.Context(), "acme"); err != nil || one.storage.Exists(t.Context(), name) {
		t.Errorf("it is still there; %v", err)
	}
}

func TestOrderIsDue(t *testing.T) {
	now := time.Now()
	day := 24 * time.Hour
	names := []string{"desk.test"}
	where := "https://ca.test/dir"
	var nobody *nodetest.Cert
	pair := func(left time.Duration) *tls.Certificate {
		return &tls.Certificate{Leaf: nobody.Sign(t, "a", now.Add(left-90*day), now.Add(left), names...).X509}
	}

	failed := attempt{Directory: where, Names: names, Problem: "no", Again: now.Add(time.Minute)}
	for name, tc := range map[string]struct {
		pair    *tls.Certificate
		attempt attempt
		names   []string
		advised time.Time
		want    bool
	}{
		"none yet":                    {names: names, want: true},
		"none yet, and it failed":     {attempt: failed, names: names},
		"it failed for other names":   {attempt: failed, names: []string{"desk2.test"}, want: true},
		"a third of its time is left": {pair: pair(29 * day), names: names, want: true},
		"more than a third is left":   {pair: pair(31 * day), names: names},
		"the authority wants it now": {
			pair:    pair(80 * day),
			names:   names,
			advised: now.Add(-time.Minute),
			want:    true,
		},
		"the authority wants it later": {pair: pair(80 * day), names: names, advised: now.Add(day)},
		"a node with a name has joined": {
			pair:  pair(80 * day),
			names: []string{"desk.test", "n1.desk.test"},
			want:  true,
		},
	} {
		x := acmeState{cert: storedCert{Directory: where, DeskKey: "key"}, pair: tc.pair, attempt: tc.attempt}
		if got := x.due(config.ACME{Directory: where}, "key", tc.names, tc.advised, now); got != tc.want {
			t.Errorf("%s: got %t, want %t", name, got, tc.want)
		}
		if !x.due(config.ACME{Directory: where}, "another", names, tc.advised, now) && tc.attempt.Problem == "" {
			t.Errorf("%s: the old key stays when the desk has a new one", name)
		}
		if x.attempt.Problem != "" && !x.due(config.ACME{Directory: where}, "key", tc.names, tc.advised, now.Add(time.Minute)) {
			t.Errorf("%s: it isn't tried again", name)
		}
	}
}

// Nobody outside is asked unless the program itself names a CA: a test never does.
func TestNoDefaultDirectory(t *testing.T) {
	o := &acmeManager{}
	if err := o.configure(config.ACME{Email: "it@library.example"}); err == nil || o.client() != nil {
		t.Errorf("somebody would be asked; %v", err)
	}
}

func TestExplainFailedOrder(t *testing.T) {
	o := newTestACME(t, desktest.NewCurrentStore(), "n0").client()
	about := acme.Authorization{Identifier: acme.Identifier{Type: "dns", Value: "desk.test"}}
	for want, err := range map[string]error{
		"can't be reached: order: no route": errors.New("no route."),
		"rate limit reached (5 failed)":     acme.Problem{Type: acme.ProblemTypeRateLimited, Detail: "5 failed"},
		"because it couldn't reach this desk at desk.test (gone)": acme.Problem{
			Type:     acme.ProblemTypeConnection,
			Detail:   "gone",
			Resource: about,
		},
		"because of desk.test: CAA forbids it.": acme.Problem{
			Type:     acme.ProblemTypeCAA,
			Detail:   "CAA forbids it",
			Resource: about,
		},
	} {
		if got := o.explain(fmt.Errorf("order: %w", err), time.Now()); !strings.Contains(got, want) || !strings.HasPrefix(got, "ca.test did not issue a certificate") {
			t.Errorf("%q lacks %q", got, want)
		}
	}
}

// The CA is asked when to renew, no more often than it wishes, and a window that moves into
// the past means at once.
func TestARIRenewalWindow(t *testing.T) {
	now := time.Now()
	var days, asked atomic.Int64 // until the window
	srv := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		if r.URL.Path == "/dir" {
			fmt.Fprintf(w, `{"newOrder": "https://%s/order", "renewalInfo": "https://%[1]s/renew"}`, r.Host)
			return
		}

		asked.Add(1)
		start := now.AddDate(0, 0, int(days.Load()))
		w.Header().Set("Retry-After", "3600")
		fmt.Fprintf(w, `{"suggestedWindow": {"start": %q, "end": %q}}`,
			start.Format(time.RFC3339), start.Add(time.Hour).Format(time.RFC3339))
	}))
	defer srv.Close()

	o := newTestACME(t, desktest.NewCurrentStore(), "n0")
	ca := filepath.Join(t.TempDir(), "ca.pem")
	nodetest.WriteFile(t, ca, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: srv.Certificate().Raw}))
	if err := o.configure(config.ACME{Email: "it@library.test", Directory: srv.URL + "/dir", CA: ca}); err != nil {
		t.Fatal(err)
	}

	var nobody *nodetest.Cert
	pair := &tls.Certificate{Leaf: nobody.Sign(t, "Root", now, now.AddDate(1, 0, 0)).Sign(t, "a", now, now.AddDate(0, 3, 0), "desk.test").X509}
	days.Store(60)
	first := o.client().suggestedRenewal(t.Context(), pair, now)
	days.Store(-1)
	if again := o.client().suggestedRenewal(t.Context(), pair, now.Add(time.Minute)); first.Before(now.AddDate(0, 0, 59)) || !again.Equal(first) || asked.Load() != 1 {
		t.Errorf("it advises %v, then %v, and was asked %d times", first, again, asked.Load())
	}
	if got := o.client().suggestedRenewal(t.Context(), pair, now.Add(2*time.Hour)); got.IsZero() || got.After(now) {
		t.Errorf("about to revoke it, it advises %v", got)
	}
}
