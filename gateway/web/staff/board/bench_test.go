// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"context"
	"encoding/json"
	"fmt"
	"iter"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/coder/websocket"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/cluster/store"
	"refdesk/gateway/auth"
	"refdesk/gateway/notify/dispatch"
	"refdesk/gateway/web"
	"refdesk/gateway/web/files"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/session"
)

// BenchmarkBoards measures the total CPU time per chat, including the socket clients, with up to 50
// Chats pages open. The larger desk has ten times the staff, shifts and missed chats.
func BenchmarkBoards(b *testing.B) {
	for _, size := range []int{1, 10} {
		for _, pages := range []int{0, 5, 50} {
			b.Run(fmt.Sprintf("size=%d/pages=%d", size, pages), func(b *testing.B) { benchBoards(b, size, pages) })
		}
	}
}

// connected is how many people are there, with a board or without.
const connected = 50

func benchBoards(b *testing.B, size, pages int) {
	d := newDurable(b)
	d.library(size)
	url := d.serve()
	all := make([]*websocket.Conn, pages)
	for i := range all {
		all[i] = d.page(url, person(i))
	}

	for i := range connected {
		if i >= pages {
			d.connect(person(i))
		}
	}

	// Whoever reads is done when the last message has come: a page gets what happens in its order.
	var reading sync.WaitGroup
	var bytes atomic.Int64
	for _, conn := range all {
		reading.Go(func() {
			for {
				_, data, err := conn.Read(b.Context())
				if err != nil {
					b.Error(err)
					return
				}

				bytes.Add(int64(len(data)))
				if strings.HasPrefix(string(data), `{"type":"message"`) {
					return
				}
			}
		})
	}

	b.ResetTimer()
	before := processorTime(b)
	for n := range b.N {
		d.chat(fmt.Sprint("p", n), person(n%connected))
	}

	for i := range pages {
		d.do(desk.StaffActor("boss", ""), &desk.SendDirectMessage{
			To:   person(i),
			ID:   fmt.Sprint("end-", i),
			Body: "That is all.",
		})
	}

	reading.Wait()
	b.ReportMetric(float64((processorTime(b)-before).Microseconds())/1000/float64(b.N), "cpu-ms/chat")
	b.ReportMetric(float64(bytes.Load())/1024/float64(b.N), "KiB/chat")
	b.StopTimer()
}

func person(i int) string { return fmt.Sprintf("person%03d", i) }

func processorTime(b *testing.B) time.Duration {
	b.Helper()
	var r syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &r); err != nil {
		b.Fatal(err)
	}
	return time.Duration(r.Utime.Nano() + r.Stime.Nano())
}

// durableStore is a desk on one node's database, without a log.
type durableStore struct {
	*testing.B
	records *store.Store

	mu      sync.Mutex
	index   uint64
	changed chan struct{}
}

func newDurable(b *testing.B) *durableStore {
	b.Helper()
	s, err := store.Open(b.TempDir())
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { _ = s.Close() })
	return &durableStore{B: b, records: s, changed: make(chan struct{})}
}

// Do implements desk.Store.
func (d *durableStore) Do(_ context.Context, r desk.Request) (desk.Result, error) {
	d.mu.Lock()
	defer d.mu.Unlock()

	tx, err := d.records.Begin()
	if err != nil {
		return desk.Result{}, err
	}

	d.index++
	result, _, refusal := desk.Apply(tx, desk.Envelope{Request: r, Stamp: desk.TimeOf(time.Now())})
	tx.SetApplied(d.index, 1)
	if err := tx.Commit(); err != nil {
		return desk.Result{}, err
	}

	close(d.changed)
	d.changed = make(chan struct{})
	return result, refusal
}

// View implements desk.Store.
func (d *durableStore) View(ctx context.Context, actor desk.Actor, f func(desk.Reader) error) error {
	return d.records.View(ctx, func(src desk.ReadTx) error {
		return desk.View(src, actor, f)
	})
}

// Subscribe implements desk.Store.
func (d *durableStore) Subscribe(ctx context.Context, actor desk.Actor, topic desk.Topic, after desk.Cursor) iter.Seq2[desk.Batch, error] {
	return func(yield func(desk.Batch, error) bool) {
		for first := true; ; first = false {
			d.mu.Lock()
			changed := d.changed
			d.mu.Unlock()
			var batch desk.Batch
			err := d.records.View(ctx, func(src desk.ReadTx) (err error) {
				batch, err = desk.EventsAfter(src, actor, topic, after, 256)
				return err
			})
			if err != nil {
				yield(desk.Batch{}, err)
				return
			}

			after = batch.Cursor
			if (first || len(batch.Events) > 0) && !yield(batch, nil) {
				return
			}
			if len(batch.Events) > 0 {
				continue
			}

			select {
			case <-changed:
			case <-ctx.Done():
				yield(desk.Batch{}, ctx.Err())
				return
			}
		}
	}
}

// WaitApplied implements desk.Store: what Do answers is applied.
func (d *durableStore) WaitApplied(context.Context, uint64) error { return nil }

func (d *durableStore) Sync(context.Context) error { return nil }

func (d *durableStore) do(actor desk.Actor, c desk.Command) desk.Result {
	d.Helper()
	result, err := d.Do(d.Context(), desk.Request{Actor: actor, Command: c})
	if err != nil {
		d.Fatalf("command %s failed: %v", desk.CommandName(c), err)
	}
	return result
}

// library fills the desk: three departments with a rota of four weeks, its people, and missed chats.
func (d *durableStore) library(size int) {
	d.Helper()
	admin := desk.Actor{Kind: desk.AdminKind, ID: "bench"}
	departments := []string{"reference", "digital", "maps"}
	for _, id := range departments {
		d.do(admin, &desk.SetDepartment{Department: desk.Department{
			ID:          id,
			Name:        strings.ToUpper(id[:1]) + id[1:],
			Default:     id == "reference",
			TagOptional: true,
		}})
	}

	d.do(admin, &desk.SetStaff{New: true, Staff: desk.Staff{
		Account:    "boss",
		Name:       "The Boss",
		PublicName: "Boss",
		Role:       desk.RoleAdmin,
	}})

	today := desk.TimeOf(time.Now().Truncate(24 * time.Hour))
	day := func(n int) desk.Interval {
		return desk.Interval{From: today.Add(time.Duration(n) * 24 * time.Hour), To: today.Add(time.Duration(n+1) * 24 * time.Hour)}
	}

	calendars := map[string]*desk.Calendar{}
	for _, id := range departments {
		calendars[id] = &desk.Calendar{Department: id}
		for n := range 28 {
			calendars[id].Open = append(calendars[id].Open, day(n))
		}
	}

	for i := range 55 * size {
		own := departments[i%len(departments)]
		if i < connected {
			own = departments[0]
		}

		d.do(admin, &desk.SetStaff{New: true, Staff: desk.Staff{
			Account:     person(i),
			Name:        fmt.Sprint("Person ", i),
			PublicName:  fmt.Sprint("P. ", i),
			Role:        desk.RoleOperator,
			Departments: []string{own},
		}})

		for n := range 28 {
			if n < 2 || (n%7 < 5 && i%3 == n%3) {
				calendars[own].Shifts = append(calendars[own].Shifts, desk.ShiftInterval{Staff: person(i), Interval: day(n)})
			}
		}
	}

	for _, id := range departments {
		d.do(admin, &desk.SetCalendar{Calendar: *calendars[id]})
	}

	d.connect("boss")
	d.connect(person(connected + 2)) // of digital
	for n := range 30 * size {
		patron := desk.PatronActor(fmt.Sprint("missed", n))
		r := d.do(patron, &desk.OpenChat{ID: "q", Department: "digital", Question: "Is anybody there?"})
		d.do(patron, &desk.LeaveChat{Chat: r.Chat})
	}
}

// connect opens an XMPP session for an account.
func (d *durableStore) connect(account string) {
	d.Helper()
	id := "session-of-" + account + "-0123456789"
	d.do(desk.NodeActor("n0"), &desk.OpenSession{
		ID:       id,
		Account:  account,
		FrontEnd: "xmpp",
		Node:     "n0",
		Resource: "desk",
	})

	d.do(desk.StaffActor(account, id), &desk.SetShow{ID: id, Show: desk.ShowOnline})
}

// chat is one chat from its question to its end.
func (d *durableStore) chat(patron, account string) {
	d.Helper()
	p := desk.PatronActor(patron)
	s := desk.StaffActor(account, "")
	n := d.do(p, &desk.OpenChat{
		ID:         "q",
		Department: "reference",
		Question:   "How do I renew a book?",
		Name:       "Mia",
		Node:       "n0",
	}).Chat

	d.do(s, &desk.ClaimChat{Chat: n})
	d.do(s, &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "On your account page."})
	d.do(p, &desk.PostChatMessage{Chat: n, ID: "l2", Kind: desk.TextMessage, Text: "Thank you!"})
	d.do(s, &desk.CloseChat{Chat: n, Force: true})
}

// serve opens the staff pages and returns their address.
func (d *durableStore) serve() (url string) {
	d.Helper()
	frame, err := web.New(web.Config{PatronHosts: []string{"desk.example"}, StaffHosts: []string{"staff.localhost"}, Nodes: []string{"https://desk.example"}})
	if err != nil {
		d.Fatal(err)
	}

	accounts, err := auth.New(auth.Config{Domain: "desk.example", Secret: []byte("0123456789abcdef")}, noDevices{})
	if err != nil {
		d.Fatal(err)
	}

	events := dispatch.New("n0", d, nil)
	deps := staff.Deps{Frame: frame, Store: d, Accounts: accounts}
	deps.Board.Files = files.New(files.Config{Node: "n0", URL: "http://files.localhost"}, frame, d, new(desktest.Blobs))
	deps.Board.Events = events
	pages, err := staff.New(session.Config{Node: "n0", URL: "http://staff.localhost"}, deps)
	if err != nil {
		d.Fatal(err)
	}

	srv := httptest.NewServer(frame.Handler())
	ctx, cancel := context.WithCancel(context.Background())
	var work sync.WaitGroup
	for _, run := range []func(context.Context) error{events.Run, pages.Run} {
		work.Go(func() {
			if err := run(ctx); err != nil {
				d.Error(err)
			}
		})
	}

	d.Cleanup(func() {
		frame.Stop()
		cancel()
		work.Wait()
		srv.CloseClientConnections()
		srv.Close()
	})
	return srv.Listener.Addr().String()
}

// noDevices has a device password.
type noDevices struct{}

func (noDevices) Devices(context.Context, string) ([]*desk.Device, bool, error) {
	return nil, false, nil
}

// page opens an account's board and waits until it has loaded.
func (d *durableStore) page(address, name string) *websocket.Conn {
	d.Helper()
	token, hash := auth.NewToken()
	d.do(desk.NodeActor("n0"), &desk.OpenWebSession{Hash: hash, Account: name})
	client := &http.Client{Transport: &http.Transport{DialContext: func(ctx context.Context, network, _ string) (net.Conn, error) {
		return (&net.Dialer{}).DialContext(ctx, network, address)
	}}}

	conn, _, err := websocket.Dial(d.Context(), "ws://staff.localhost/board/socket", &websocket.DialOptions{
		HTTPClient: client, Subprotocols: []string{"refdesk.board.v1"},
		HTTPHeader: http.Header{"Origin": {"http://staff.localhost"}, "Cookie": {"refdesk-staff=" + token}},
	})
	if err != nil {
		d.Fatal(err)
	}

	d.Cleanup(func() { _ = conn.CloseNow() })
	conn.SetReadLimit(16 << 20)
	hello, err := json.Marshal(map[string]any{"type": "hello", "page": "page-of-" + name, "show": "online", "account": name})
	if err == nil {
		err = conn.Write(d.Context(), websocket.MessageText, hello)
	}

	for err == nil {
		var data []byte
		_, data, err = conn.Read(d.Context())
		if strings.HasPrefix(string(data), `{"type":"board"`) {
			return conn
		}
	}

	d.Fatal(err)
	return nil
}
