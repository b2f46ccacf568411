// SPDX-License-Identifier: Apache-2.0

package stafftest

import (
	"context"
	"slices"
	"strings"
	"sync"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/notify/push"
	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/session"
)

// DeviceStore provides the device passwords for XMPP authentication.
type DeviceStore struct{ Store desk.Store }

func (d DeviceStore) Devices(ctx context.Context, account string) (found []*desk.Device, ok bool, err error) {
	err = d.Store.View(ctx, desk.NodeActor("n0"), func(rd desk.Reader) error {
		found = rd.Devices(account)
		return nil
	})
	return found, len(found) > 0, err
}

// noNodes is a fake Cluster with an empty status.
type noNodes struct{}

func (noNodes) Nodes(context.Context) (adminops.ClusterStatus, error) {
	return adminops.ClusterStatus{}, nil
}

func (noNodes) LogContains(context.Context, ...string) (bool, error) { return false, nil }

// emptyFAQSearch is a fake FAQSearch that finds nothing and accepts any synonyms.
type emptyFAQSearch struct{}

func (emptyFAQSearch) Likely(string, []string, int) ([]string, bool) { return nil, false }

func (emptyFAQSearch) Closest(string, []string) []string { return nil }

func (emptyFAQSearch) Unpaired(string) []int { return nil }

// fakeHints is an in-memory board.Hints.
type fakeHints struct {
	Mu          sync.Mutex
	subs        map[chan bool]uint64
	StaffTyping []bool
}

func (w *fakeHints) PublishStaffTyping(_ uint64, on bool) {
	w.Mu.Lock()
	defer w.Mu.Unlock()
	w.StaffTyping = append(w.StaffTyping, on)
}

func (w *fakeHints) PublishReadMarker(string, uint64, uint64) {}

func (w *fakeHints) PublishTabHidden(uint64) (<-chan bool, func()) { return nil, func() {} }

func (w *fakeHints) PublishPatronTyping(chat uint64) (<-chan bool, func()) {
	w.Mu.Lock()
	defer w.Mu.Unlock()

	c := make(chan bool, 4)
	w.subs[c] = chat
	return c, func() {
		w.Mu.Lock()
		defer w.Mu.Unlock()
		delete(w.subs, c)
	}
}

// SetPatronTyping sends a patron's typing notification.
func (w *fakeHints) SetPatronTyping(chat uint64, on bool) {
	w.Mu.Lock()
	defer w.Mu.Unlock()
	for c, n := range w.subs {
		if n == chat {
			c <- on
		}
	}
}

// ThreeNodes is a fake cluster of three nodes, one of which is down.
type ThreeNodes struct{}

// CertificateWarning is the expiry warning that ThreeNodes reports.
const CertificateWarning = "The certificate in /etc/letsencrypt/live/desk.example/fullchain.pem ends on 3 May 2027, in 12 days. Renew it; the desk loads the new one automatically."

// LogContains reports that the Raft log mentions one patron, whose question was refused.
func (ThreeNodes) LogContains(_ context.Context, words ...string) (bool, error) {
	return slices.Contains(words, "grace@patron.example"), nil
}

func (ThreeNodes) Nodes(context.Context) (adminops.ClusterStatus, error) {
	return adminops.ClusterStatus{
		Here:    "n0",
		Leader:  "n1",
		Term:    7,
		Level:   1,
		Quorum:  true,
		Summary: "2 of 3 voters are up.",
		Problems: []adminops.Problem{
			{Topic: adminops.TopicCertificate, Text: CertificateWarning},
			{Text: "n2 doesn't answer (since 11:05). See whether its machine is on."},
		},
		BackedUp: true,
		Backup:   "The last backup is from 2 March 2026, 02:30: 1.2 GB on n0, in /backups/nightly-2026-03-02-023000.",
		Nodes: []adminops.NodeRow{
			{ID: "n0", Address: "192.0.2.1:7400", Voter: true, Up: true, Lag: 1, Level: 1, DiskFree: 12_340_000_000},
			{ID: "n1", Address: "192.0.2.2:7400", Voter: true, Leader: true, Up: true, Level: 1},
			{ID: "n2", Address: "192.0.2.3:7400", Voter: true, Silent: 3 * time.Hour, Lag: 1234, Level: 1},
			{ID: "n3", Silent: -1},
		},
	}, nil
}

// FakeDirectory is a patron directory that matches substrings of names.
type FakeDirectory []desk.Patron

func (r FakeDirectory) LookUp(_ context.Context, _ desk.Actor, text string) (found []desk.Patron, total int, err error) {
	switch text {
	case "x":
		return nil, 0, &desk.Error{Code: desk.Invalid, Field: "name"}
	case "everybody":
		return nil, 0, &desk.Error{Code: desk.Busy, Field: "lookups"}
	case "none":
		return nil, 0, &desk.Error{Code: desk.NotFound, Field: "directory"}
	}

	for _, p := range r {
		if strings.Contains(strings.ToLower(p.FullName()), strings.ToLower(text)) {
			found = append(found, p)
		}
	}
	return found, len(found), nil
}

// WithDirectory configures a library with a FakeDirectory.
func WithDirectory(cfg *session.Config, d *staff.Deps) {
	d.Console = console.New(d.Store, func() desk.Time { return desk.TimeOf(cfg.Now()) }, console.Options{Directory: FakeDirectory{
		{Last: "Lindqvist", First: "Mia", Email: "mia@example.org", Phone: "01 234", ID: "0042", Group: "student"},
		{Last: "Moss", First: "Mia", Phone: "01 235"},
		{Last: "<b>Evil</b>", First: "=cmd()", Email: "evil@example.org"},
	}})
}

// FakePush is an account.Push that follows the desk's setting and records subscriptions.
type FakePush struct {
	Store desk.Store
	Got   []string
}

func (p *FakePush) Key(ctx context.Context) (key string, err error) {
	err = p.Store.View(ctx, desk.NodeActor("n0"), func(r desk.Reader) error {
		if on := r.Setting(desk.PushSetting); on == "" {
			return nil
		}
		key = "BKey"
		return nil
	})
	return key, err
}

func (p *FakePush) Subscribe(_ context.Context, account, _ string, b push.BrowserSubscription) error {
	if !strings.HasPrefix(b.Endpoint, "https://") {
		return push.ErrBrowserSubscription
	}
	p.Got = append(p.Got, account+" at "+b.Endpoint)
	return nil
}

func (p *FakePush) Unsubscribe(_ context.Context, endpoint string) error {
	p.Got = append(p.Got, "no more at "+endpoint)
	return nil
}

// FakeSearcher is a tickets.Searcher with preset results.
type FakeSearcher struct {
	Asked []string
	Opts  []desk.SearchOptions
	Found desk.SearchResults
}

func (a *FakeSearcher) Search(_ context.Context, _ desk.Actor, q string, o desk.SearchOptions) (desk.SearchResults, error) {
	a.Asked, a.Opts = append(a.Asked, q), append(a.Opts, o)
	return a.Found, nil
}

func (a *FakeSearcher) Count(context.Context, desk.Actor, desk.SearchScope, string) (desk.SearchResults, error) {
	return desk.SearchResults{Total: a.Found.Total, Facets: a.Found.Facets, FAQs: a.Found.FAQs, Partial: a.Found.Partial}, nil
}

func (*FakeSearcher) ForRequest(ctx context.Context) context.Context { return ctx }

// FakeWebhooks fakes the node's webhook service.
type FakeWebhooks struct {
	L      **Library
	Answer desk.WebhookStatus
}

func (h *FakeWebhooks) AddWebhook(ctx context.Context, by desk.Actor, x desk.NewWebhook) (id, secret string, err error) {
	if !strings.HasPrefix(x.URL, "https://") {
		return "", "", mailError("the URL must start with https://")
	}

	id = string(x.Kind)
	if x.Kind == desk.WebhookJSON {
		id = "library.example"
		secret = "whsec_c2VjcmV0"
	}

	_, err = (*h.L).Store.Do(ctx, desk.Request{Actor: by, Command: &desk.AddWebhook{Webhook: desk.Webhook{
		ID: id, Kind: x.Kind, Host: strings.TrimPrefix(x.URL, "https://"), Sealed: []byte("sealed"), Types: x.Types, Department: x.Department, Text: x.Text,
	}}})
	return id, secret, err
}

func (h *FakeWebhooks) TestWebhook(context.Context, desk.Actor, string) (desk.WebhookStatus, error) {
	return h.Answer, nil
}
