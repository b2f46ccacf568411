// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"encoding/json"
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"net/http/httptest"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/internal/openapitest"
)

// openAPI is docs/openapi.json.
type openAPI struct{ *openapitest.Document }

var contract = sync.OnceValues(func() (*openapitest.Document, error) {
	return openapitest.Load("../../../docs/openapi.json")
})

func readContract(t testing.TB) *openAPI {
	t.Helper()
	doc, err := contract()
	if err != nil {
		t.Fatal(err)
	}
	return &openAPI{doc}
}

// assertResponse checks a response against the document. Every API call in this package's tests
// comes through here.
func (o *openAPI) assertResponse(t testing.TB, method, path string, a httpResult) {
	t.Helper()
	if !strings.HasPrefix(path, apiPath) {
		return
	}

	path, _, _ = strings.Cut(path, "?")
	if err := o.CheckResponse(httptest.NewRequest(method, path, nil), a.status, a.header, a.body); err != nil {
		t.Errorf("%s %s answers %d: %v", method, path, a.status, err)
	}
}

// assertJSON checks one JSON text against a named schema.
func (o *openAPI) assertJSON(t testing.TB, what, schema string, data []byte) {
	t.Helper()
	var v any
	if err := json.Unmarshal(data, &v); err != nil {
		t.Errorf("%s: %v in %s", what, err, data)
		return
	}
	if err := o.Components.Schemas[schema].Value.VisitJSON(v); err != nil {
		t.Errorf("%s: %v\nin %s", what, err, data)
	}
}

// The OpenAPI document and the server have exactly the same paths and methods.
func TestOpenAPINamesEveryCall(t *testing.T) {
	h := newTestDesk(t, options{})
	var served []string
	for _, rt := range h.services[0].apiRoutes() {
		path := rt.path
		for method := range rt.methods {
			if path == "/departments/{file}" { // one handler, told apart by the ending
				served = append(served, method+" /departments/{department}.txt", method+" /departments/{department}.svg")
				continue
			}
			served = append(served, method+" "+path)
		}
	}

	slices.Sort(served)
	doc := readContract(t)
	if diff := cmp.Diff(doc.Operations(), served); diff != "" {
		t.Errorf("docs/openapi.json (-) and the server (+) differ:\n%s", diff)
	}

	// Every documented route is mounted, and rejects the other method.
	for _, name := range doc.Operations() {
		method, path, _ := strings.Cut(name, " ")
		path = strings.NewReplacer("{department}", "reference", "{chat}", "1", "{slug}", "maps").Replace(path)

		// A vote on no FAQ that there is has nothing in it: the body is looked at first.
		if a := h.call(method, apiPath+path, "", nil); a.status == 404 || a.status == 405 {
			t.Errorf("%s answers %d", name, a.status)
		}

		other := map[string]string{"GET": "POST", "POST": "GET"}[method]
		if slices.Contains(doc.Operations(), other+" "+strings.TrimPrefix(name, method+" ")) {
			continue
		}
		if a := h.call(other, apiPath+path, "", nil); a.status != 405 || a.header.Get("Allow") != method {
			t.Errorf("%s %s answers %d, Allow %q", other, path, a.status, a.header.Get("Allow"))
		}
	}
}

// constants are the string constants of a Go file whose names begin with prefix.
func constants(t *testing.T, file, prefix string) []string {
	t.Helper()
	tree, err := parser.ParseFile(token.NewFileSet(), file, nil, 0)
	if err != nil {
		t.Fatal(err)
	}

	var out []string
	ast.Inspect(tree, func(n ast.Node) bool {
		v, ok := n.(*ast.ValueSpec)
		if !ok || len(v.Values) != 1 || !strings.HasPrefix(v.Names[0].Name, prefix) {
			return true
		}

		if lit, ok := v.Values[0].(*ast.BasicLit); ok && lit.Kind == token.STRING {
			s, err := strconv.Unquote(lit.Value)
			if err != nil {
				t.Fatal(err)
			}
			out = append(out, s)
		}
		return true
	})

	slices.Sort(out)
	return out
}

// The OpenAPI document lists every error code and event kind, and describes the fields of requests and
// responses. The API manual names its paths, and explains the errors, events and frames.
func TestEverythingIsDocumented(t *testing.T) {
	doc := readContract(t)
	guide, err := os.ReadFile("../../../docs/reference/api.md")
	if err != nil {
		t.Fatal(err)
	}

	var codes []string
	for _, c := range doc.Components.Schemas["Code"].Value.Enum {
		codes = append(codes, c.(string))
	}

	slices.Sort(codes)
	if diff := cmp.Diff(constants(t, "../problem.go", "Code"), codes); diff != "" {
		t.Errorf("error codes in the code (-) and in docs/openapi.json (+):\n%s", diff)
	}

	mapped := func(name string) []string {
		d := doc.Components.Schemas[name].Value.Discriminator
		return slices.Sorted(maps.Keys(d.Mapping))
	}

	if diff := cmp.Diff(constants(t, "event.go", "kind"), mapped("Event")); diff != "" {
		t.Errorf("kinds of event in the code (-) and in docs/openapi.json (+):\n%s", diff)
	}

	for _, name := range []string{
		"Department", "OpenChat", "Opened", "Chat", "Message", "File", "SentFile", "Seen", "Typing", "Contact",
		"Field", "Rating", "Recipient", "Question", "Asked", "FAQs", "FAQ", "FAQEntries", "FAQEntry", "Vote",
	} {
		for field, schema := range doc.Components.Schemas[name].Value.Properties {
			if schema.Value.Description == "" {
				t.Errorf("docs/openapi.json does not say what %s.%s is", name, field)
			}
		}
	}

	words := slices.Concat(codes, mapped("Event"), mapped("ClientFrame"), mapped("ServerFrame"))
	for _, name := range []string{"Events", "Event-file", "Problem"} {
		words = slices.AppendSeq(words, maps.Keys(doc.Components.Schemas[name].Value.Properties))
	}

	for _, w := range words {
		if !strings.Contains(string(guide), "`"+w+"`") && !strings.Contains(string(guide), "`"+w+" {") {
			t.Errorf("docs/reference/api.md does not say what `%s` is", w)
		}
	}

	for path := range doc.Paths.Map() {
		if !strings.Contains(string(guide), path+"`") && !strings.Contains(string(guide), path+"?") {
			t.Errorf("docs/reference/api.md does not name %s", path)
		}
	}
}

// The OpenAPI schema and the server agree on a valid and an invalid body for each call.
func TestOpenAPIBodies(t *testing.T) {
	h := newTestDesk(t, options{})
	doc := readContract(t)
	chat, token, seq := h.open("Hello")
	n, _ := strconv.ParseUint(chat, 10, 64)
	h.as("ana", &desk.ClaimChat{Chat: n})
	h.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Hello"})
	h.as("ana", &desk.CloseChat{Chat: n, Tags: []string{"printing"}})
	h.publish(mapFAQ())
	ask := func(id, email string) obj {
		return obj{"id": id, "department": "digital", "question": "Where?", "email": email, "fields": obj{"Card": "7"}}
	}

	for _, c := range []struct {
		call      string
		good, bad obj
	}{ // a message reopens the chat, which can't be rated then
		{"/rating", obj{"score": 5, "comment": "Good"}, obj{"score": 6}},
		{"/questions", ask("a1", "noor@example.org"), ask("a2", "")},
		{"/faqs/maps/vote", obj{"up": true, "id": "v1"}, obj{"up": "yes"}},
		{"/messages", obj{"id": "m1", "text": "x"}, obj{"id": "", "text": "x"}},
		{"/typing", obj{"on": true}, obj{"on": "yes"}},
		{"/seen", obj{"seq": seq, "visible": false}, obj{"seq": -1, "visible": false}},
		{"/transcript", obj{"email": "noor@example.org"}, obj{"email": ""}},
		{"/contact", obj{"name": "Noor", "email": "noor@example.org"}, obj{"name": strings.Repeat("x", 101)}},
	} {
		call := c.call
		if strings.Count(call, "/") == 1 && call != "/questions" {
			call = "/chats/" + chat + call
		}

		route, _, err := doc.FindRoute(httptest.NewRequest("POST", apiPath+call, nil))
		if err != nil {
			t.Fatalf("%s is not documented", call)
		}

		sc := route.Operation.RequestBody.Value.Content["application/json"].Schema
		for want, body := range map[bool]obj{true: c.good, false: c.bad} {
			data, err := json.Marshal(body)
			if err != nil {
				t.Fatal(err)
			}

			var v any
			if err := json.Unmarshal(data, &v); err != nil {
				t.Fatal(err)
			}

			documented := sc.Value.VisitJSON(v) == nil
			a := h.call("POST", apiPath+call, token, body)
			if documented != want || (a.status < 300) != want {
				t.Errorf("%s %s: documented %v, answered %d", call, data, documented, a.status)
			}
		}
	}
}

// TestSamples checks that samples.ts has a sample of every server message, which tsc compares with the
// widget's types. Run it with -update to regenerate the file.
func TestSamples(t *testing.T) {
	doc := readContract(t)
	const file = "../ui/src/chat/samples.ts"
	want := []byte(samples(t, doc))
	if *update {
		if err := os.WriteFile(file, want, 0o644); err != nil {
			t.Fatal(err)
		}
	}

	got, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(string(want), string(got)); diff != "" {
		t.Errorf("go test ./gateway/web/widget -run Samples -update writes it anew (-want +got):\n%s", diff)
	}
}

// sampleEvents has one event of every kind and, where a field may be missing, one without.
func sampleEvents(at desk.Time) []Event {
	text := "Do you have maps? 😀"
	until := at.Add(2 * time.Minute).Std()
	all := []Event{
		{Kind: kindWaiting, Place: 2},
		{Kind: kindWaiting},
		{Kind: kindMessage, From: "patron", ID: "m1", Text: &text},
		{Kind: kindFile, From: "patron", ID: "f1", File: "https://files.desk.example/f/x/map.png", Name: "map.png", Type: "image/png", Size: 20480},
		{Kind: kindFile, From: "staff", By: "Ana", File: "https://files.desk.example/f/y/a.pdf", Name: "a.pdf", Type: "application/pdf", Size: 1},
		{Kind: kindClaimed, By: "Ana"},
		{Kind: kindMessage, From: "staff", By: "Ana", Text: &text},
		{Kind: kindMessage, From: "system", Text: &text},
		{Kind: kindJoined, By: "Ben"},
		{Kind: kindLeft, By: "Ben"},
		{Kind: kindWait, Text: &text, Minutes: 3},
		{Kind: kindWait, Text: &text, Late: true},
		{Kind: kindEdited, Of: 3, Text: &text},
		{Kind: kindRetracted, Of: 3},
		{Kind: kindStill, Ends: &until},
		{Kind: kindHere},
		{Kind: kindWaitOver},
		{Kind: kindContactWanted},
		{Kind: kindContactLapsed},
		{Kind: kindTicket, Number: 57},
		{Kind: kindRated, Score: 5},
		{Kind: kindReconnecting},
		{Kind: kindTransferred, By: "Ana", Department: "Digital Learning"},
		{Kind: kindMissed},
		{Kind: kindClosed, By: "Ana", Until: &until},
		{Kind: kindClosed, Until: &until},
		{Kind: kindReopened, By: "Ana"},
		{Kind: kindReopened},
	}

	for i := range all {
		all[i].Seq, all[i].At = uint64(i+1), at.Std()
	}
	return all
}
