// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"bytes"
	"cmp"
	"crypto/hmac"
	"crypto/sha1"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/ctl"
	"refdesk/gateway/ops/adminops"
)

const (
	twilioSID    = "AC00000000000000000000000000000000"
	twilioToken  = "token-of-the-fake"
	libraryPhone = "+12025550100"

	// Replies with these texts make the fake fail.
	loseResponse = "The response to this is lost."
	loseRequest  = "The first request for this is lost."
)

// fakeTwilio implements the parts of Twilio's API that refdesk uses.
type fakeTwilio struct {
	webhook string

	mu          sync.Mutex
	messages    []twilioText
	lostRequest bool
}

type twilioText struct {
	SID       string `json:"sid"`
	From      string `json:"from"`
	To        string `json:"to"`
	Body      string `json:"body"`
	Direction string `json:"direction"`
	Status    string `json:"status"`
	Created   string `json:"date_created"`
	Media     int    `json:"num_media,string"`

	callback, picture string
}

// connectTwilio starts a fake Twilio, and gives it the webhook URL from the desk's instructions.
func (d *agingDesk) connectTwilio() {
	d.t.Helper()
	d.twilio = &fakeTwilio{}
	server := httptest.NewServer(d.twilio.handler())
	d.t.Cleanup(server.Close)

	var instructions string
	d.must(ctl.Call(d.t.Context(), d.cfg.Desk.Dir, "sms set", adminops.SMSChange{
		New: true, Number: "+1 202 555 0100", Gateway: "Twilio", Department: department, URL: server.URL,
		User: twilioSID, Secret: twilioToken, AutoReply: new(""),
	}, &instructions))
	d.twilio.webhook = regexp.MustCompile(`http\S+`).FindString(instructions)
}

func (f *fakeTwilio) handler() http.Handler {
	mux := http.NewServeMux()
	api := func(method, path string, h http.HandlerFunc) {
		mux.HandleFunc(method+" /2010-04-01/Accounts/"+twilioSID+path, func(w http.ResponseWriter, r *http.Request) {
			if user, token, _ := r.BasicAuth(); user != twilioSID || token != twilioToken {
				w.WriteHeader(http.StatusUnauthorized)
				return
			}
			h(w, r)
		})
	}

	api("POST", "/Messages.json", f.create)
	api("GET", "/Messages.json", f.list)
	api("GET", "/IncomingPhoneNumbers.json", func(w http.ResponseWriter, _ *http.Request) {
		fmt.Fprintf(w, `{"incoming_phone_numbers": [{"capabilities": {"sms": true}, "sms_url": %q}]}`, f.webhook)
	})
	api("GET", "/Messages/{file}", func(w http.ResponseWriter, r *http.Request) {
		for _, m := range f.find(func(m twilioText) bool { return m.SID+".json" == r.PathValue("file") }) {
			_ = json.NewEncoder(w).Encode(m)
		}
	})
	api("GET", "/Messages/{sid}/Media.json", func(w http.ResponseWriter, _ *http.Request) {
		fmt.Fprint(w, `{"media_list": [{"sid": "ME1", "content_type": "image/png"}]}`)
	})
	api("GET", "/Messages/{sid}/Media/ME1", func(w http.ResponseWriter, r *http.Request) {
		http.Redirect(w, r, "http://"+r.Host+"/storage/"+r.PathValue("sid"), http.StatusTemporaryRedirect)
	})
	mux.HandleFunc("GET /storage/{sid}", func(w http.ResponseWriter, r *http.Request) {
		fmt.Fprint(w, f.find(func(m twilioText) bool { return m.SID == r.PathValue("sid") })[0].picture)
	})
	return mux
}

func (f *fakeTwilio) add(m twilioText) twilioText {
	f.mu.Lock()
	defer f.mu.Unlock()

	m.SID = fmt.Sprintf("SM%032d", len(f.messages))
	m.Created = cmp.Or(m.Created, time.Now().Format(time.RFC1123Z))
	f.messages = slices.Insert(f.messages, 0, m)
	return m
}

func (f *fakeTwilio) find(match func(twilioText) bool) []twilioText {
	f.mu.Lock()
	defer f.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(f.messages), func(m twilioText) bool { return !match(m) })
}

func (f *fakeTwilio) withBody(body string) []twilioText {
	return f.find(func(m twilioText) bool { return m.Body == body })
}

func (f *fakeTwilio) create(w http.ResponseWriter, r *http.Request) {
	m := twilioText{
		From: r.FormValue("From"), To: r.FormValue("To"), Body: r.FormValue("Body"), callback: r.FormValue("StatusCallback"),
		Direction: "outbound-api", Status: "queued",
	}

	f.mu.Lock()
	lost := m.Body == loseRequest && !f.lostRequest
	f.lostRequest = f.lostRequest || lost
	f.mu.Unlock()

	if !lost {
		m = f.add(m)
	}
	if lost || m.Body == loseResponse {
		panic(http.ErrAbortHandler)
	}
	w.WriteHeader(http.StatusCreated)
	_ = json.NewEncoder(w).Encode(m)
}

// list has one message on each page.
func (f *fakeTwilio) list(w http.ResponseWriter, r *http.Request) {
	query := r.URL.Query()
	all := f.find(func(m twilioText) bool {
		return (!query.Has("From") || m.From == query.Get("From")) && (!query.Has("To") || m.To == query.Get("To"))
	})

	n, _ := strconv.Atoi(query.Get("Page"))
	page := map[string]any{"messages": all[n:min(n+1, len(all))], "next_page_uri": nil}
	if n+1 < len(all) {
		query.Set("Page", strconv.Itoa(n+1))
		page["next_page_uri"] = r.URL.Path + "?" + query.Encode()
	}
	_ = json.NewEncoder(w).Encode(page)
}

// receive stores a patron's text, and returns the form of its webhook.
func (f *fakeTwilio) receive(from, body, picture string) url.Values {
	m := f.add(twilioText{
		From: from, To: libraryPhone, Body: body, Direction: "inbound", Status: "received", Media: min(1, len(picture)), picture: picture,
	})
	return url.Values{
		"MessageSid": {m.SID}, "SmsStatus": {m.Status}, "From": {from}, "FromCity": {""}, "To": {m.To}, "Body": {body},
		"NumMedia": {strconv.Itoa(m.Media)},
	}
}

func signAsTwilio(address string, form url.Values) string {
	signed, _, _ := strings.Cut(address, "#")
	for _, name := range slices.Sorted(maps.Keys(form)) {
		signed += name + form.Get(name)
	}

	mac := hmac.New(sha1.New, []byte(twilioToken))
	mac.Write([]byte(signed))
	return base64.StdEncoding.EncodeToString(mac.Sum(nil))
}

// twilioRequest returns a signed webhook request to the desk.
func (d *agingDesk) twilioRequest(address string, form url.Values) *http.Request {
	u, err := url.Parse(address)
	d.must(err)

	r := d.newRequest(u.RequestURI(), "application/x-www-form-urlencoded", []byte(form.Encode()))
	r.Header.Set("X-Twilio-Signature", signAsTwilio(address, form))
	return r
}

func TestFakeTwilioSignsLikeTheSDK(t *testing.T) {
	testenv.Integration(t)
	if testenv.Command("/usr/bin/python3", "-c", "import twilio").Run() != nil {
		testenv.SkipMissing(t, "python3-twilio is not installed")
	}

	const script = `
import sys, urllib.parse
from twilio.request_validator import RequestValidator
for line in sys.stdin:
    url, form = line.split()
    print(RequestValidator(sys.argv[1]).compute_signature(url, dict(urllib.parse.parse_qsl(form, True))))
`
	var requests, want bytes.Buffer
	for _, address := range []string{"https://desk.example/sms/12025550100", "https://desk.example:8443/sms/72345?ref=1-2-3"} {
		for _, body := range []string{"", "a+b & c=d%20\n", "Так’ 📚", strings.Repeat("long ", 320)} {
			form := new(fakeTwilio).receive("+12025550143", body, "")
			fmt.Fprintln(&requests, address, form.Encode())
			fmt.Fprintln(&want, signAsTwilio(address, form))
		}
	}

	sdk := testenv.Command("/usr/bin/python3", "-c", script, twilioToken)
	sdk.Stdin = &requests
	sdk.Stderr = t.Output()
	if got, err := sdk.Output(); err != nil || string(got) != want.String() {
		t.Errorf("got from the SDK (%v)\n%swant the fake's\n%s", err, got, &want)
	}
}
