// SPDX-License-Identifier: Apache-2.0

package api

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/web"
	"refdesk/gateway/web/internal/openapitest"
)

var contract = sync.OnceValues(func() (*openapitest.Document, error) { return openapitest.Load("openapi.json") })

var admin = desk.Actor{Kind: desk.AdminKind, ID: "test"}

// fixture is the API of desktest's consortium. A key's secret is its name, and the key "all" may do
// everything.
type fixture struct {
	*service
	t     testing.TB
	store *desktest.Store
	hits  []desk.SearchHit // the result of every search
}

func newFixture(t testing.TB) *fixture {
	f := &fixture{t: t, store: desktest.NewCurrentStore()}
	f.must(f.store.Consortium())
	f.must(f.store.Connect("nils"))
	f.must(f.store.Connect("sam"))

	server, err := web.New(web.Config{PatronHosts: []string{"desk.example"}, StaffHosts: []string{"staff.example"}})
	f.must(err)
	f.service = newService(Config{
		Server:   server,
		Store:    f.store,
		Node:     desk.NodeActor("n0"),
		URL:      func() string { return "https://staff.example" },
		Now:      f.store.Now,
		Searcher: f,
		Files:    f,
		Tickets:  ticketops.New(f.store, nil, func(_ context.Context, address string) bool { return address == "help@desk.example" }),
	})
	f.mount()

	f.addKey("all", strings.Join(desk.APIScopes(), " "))
	for _, x := range []desk.SetCustomField{
		{Field: desk.CustomField{Name: "campus", Label: "Campus", Choices: []string{"Hill", "Town"}}, PreChat: true},
		{Field: desk.CustomField{Name: "link", Label: "Link"}, PreChat: true},
		{Field: desk.CustomField{Name: "order"}},
	} {
		x.Department = "north"
		f.do(admin, &x)
	}
	return f
}

func (f *fixture) SearchOpened(context.Context, desk.Actor, desk.OpenedSearch) (desk.SearchResults, error) {
	return desk.SearchResults{Hits: f.hits}, nil
}

func (f *fixture) StoreUploads(_ context.Context, q *desk.AskQuestion, files []desk.UploadedFile) error {
	q.Blob = desktest.FileHash(rand.Text()) // like the real one, it differs on a retry
	for _, file := range files {
		q.Files = append(q.Files, desk.MailFile{Name: file.Name, Type: file.Type})
	}
	return nil
}

func (f *fixture) must(err error) {
	f.t.Helper()
	if err != nil {
		f.t.Fatal(err)
	}
}

func (f *fixture) assertEqual(what string, got, want any) {
	f.t.Helper()
	if diff := cmp.Diff(want, got); diff != "" {
		f.t.Errorf("%s (-want +got):\n%s", what, diff)
	}
}

func (f *fixture) do(actor desk.Actor, c desk.Command) desk.Result {
	f.t.Helper()
	result, err := f.store.Do(f.t.Context(), desk.Request{Actor: actor, Command: c})
	f.must(err)
	return result
}

const keyLifetime = 72 * time.Hour

func (f *fixture) addKey(name, scopes string, departments ...string) {
	f.t.Helper()
	f.do(admin, &desk.AddAPIKey{
		Name:        name,
		Hash:        desk.HashAPIKey(name),
		Scopes:      strings.Fields(scopes),
		Departments: departments,
		Expires:     f.Now().Add(keyLifetime),
	})
}

// response holds any response of the API.
type response struct {
	record
	page
	Code, Field, ID string
	Acknowledged    bool

	status int
	body   string
}

// send sends "METHOD /path", and validates the response against the OpenAPI document.
func (f *fixture) send(key, request, body string, headers ...string) response {
	f.t.Helper()
	method, target, _ := strings.Cut(request, " ")
	path, query, _ := strings.Cut(target, "?")
	r := httptest.NewRequest(method, "https://staff.example"+prefix+path, strings.NewReader(body))
	r.URL.RawQuery = query
	r.Header.Set("Authorization", "Bearer "+key)
	r.Header.Set("Content-Type", "application/json")
	for i := 0; i < len(headers); i += 2 {
		r.Header.Set(headers[i], headers[i+1])
	}

	w := httptest.NewRecorder()
	f.Server.Handler().ServeHTTP(w, r)

	doc, err := contract()
	f.must(err)
	f.must(doc.CheckResponse(r, w.Code, w.Header(), w.Body.Bytes()))

	out := response{status: w.Code, body: w.Body.String()}
	f.must(json.Unmarshal(w.Body.Bytes(), &out))
	return out
}

// expect is like send, but requires a status.
func (f *fixture) expect(status int, key, request, body string, headers ...string) response {
	f.t.Helper()
	got := f.send(key, request, body, headers...)
	if got.status != status {
		f.t.Fatalf("%s %.200s: got %d %s, want %d", request, body, got.status, got.body, status)
	}
	return got
}

// numbers follows a list to its end. target must have a query.
func (f *fixture) numbers(key, target string) (all []uint64) {
	f.t.Helper()
	for cursor, more := "", true; more; more = cursor != "" {
		got := f.expect(200, key, "GET "+target+"&cursor="+cursor, "")
		for _, item := range got.Items {
			all = append(all, item.Number)
		}
		cursor = got.Next
	}
	return all
}

// audited returns a key's audit entries, newest first.
func (f *fixture) audited(key string) (all []string) {
	f.must(f.store.View(f.t.Context(), admin, func(rd desk.Reader) error {
		for _, a := range rd.AuditLog(desk.AuditFilter{By: "api:" + key}, desk.PageRequest{}).Rows {
			all = append(all, a.What+" "+a.Of)
		}
		return nil
	}))
	return all
}
