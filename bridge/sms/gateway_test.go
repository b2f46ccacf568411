// SPDX-License-Identifier: Apache-2.0

package sms

import (
	"bytes"
	"context"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"
	"time"
	"unicode/utf8"

	"refdesk/bridge/mail"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

func TestSendOutcomes(t *testing.T) {
	const phone, password = "+12025550143", "hunter2"
	const unreachable, hangsUp = 0, 1
	for status, want := range map[int]desk.MailState{
		unreachable:                   desk.OutDeferred,
		hangsUp:                       desk.OutUnconfirmed,
		http.StatusOK:                 desk.OutUnconfirmed, // neither gateway accepts a text with it
		http.StatusBadRequest:         desk.OutFailed,
		http.StatusForbidden:          desk.OutDeferred,
		http.StatusTooManyRequests:    desk.OutDeferred,
		http.StatusServiceUnavailable: desk.OutUnconfirmed,
	} {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			if status == hangsUp {
				panic(http.ErrAbortHandler)
			}
			w.WriteHeader(status)
			fmt.Fprintf(w, `{"code": 21211, "message": "%s is invalid"}`, phone)
		}))
		t.Cleanup(server.Close)

		a := account{secrets: secrets{Password: password}, client: newClient(&net.Dialer{}, nil)}
		a.URL = server.URL
		if status == unreachable {
			a.URL = "http://" + testenv.FreeAddr(t)
		}

		for _, g := range []gateway{twilio{a}, kannel{account: a}} {
			got := g.Send(t.Context(), phone, "Hello", "1-2-3")
			if got.State != want || strings.Contains(got.Why, phone[1:]) || strings.Contains(got.Why, password) {
				t.Errorf("%T, status %d: got %+v, want %s without the number or password", g, status, got, want)
			}
		}
	}
}

func TestTwilioCheck(t *testing.T) {
	const good = `"capabilities": {"sms": true}, "sms_url": "https://desk.example/sms/1#rc=5"`
	for fields, want := range map[string]string{
		good:                                    "<nil>",
		good + `, "sms_method": "GET"`:          "webhook",
		good + `, "sms_application_sid": "AP1"`: "Messaging Service",
		`"capabilities": {"sms": true}`:         "Messaging Service",
		`"capabilities": {"sms": false}`:        "can't send",
	} {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			fmt.Fprintf(w, `{"incoming_phone_numbers": [{%s}]}`, fields)
		}))
		t.Cleanup(server.Close)

		settings := desk.SMSSettings{Number: "+1", URL: server.URL}
		g := twilio{account{SMSSettings: settings, webhook: "https://desk.example/sms/1", client: server.Client()}}
		if got := fmt.Sprint(g.Check(t.Context())); !strings.Contains(got, want) {
			t.Errorf("%s: got %s, want %s", fields, got, want)
		}
	}
}

// laggingMedia is a gateway whose picture appears at a time.
type laggingMedia struct {
	demo
	ready time.Time
}

func (g laggingMedia) Media(context.Context, string) ([]mail.File, error) {
	if time.Now().Before(g.ready) {
		return nil, statusError(http.StatusNotFound)
	}
	return []mail.File{{}}, nil
}

func TestDownloadWaitsForPictures(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &Service{cfg: Config{Log: slog.New(slog.DiscardHandler)}}
		for lag, want := range map[time.Duration]int{8 * time.Second: 1, time.Minute: 0} {
			if got := s.download(t.Context(), laggingMedia{ready: time.Now().Add(lag)}, message{Media: 1}); len(got) != want {
				t.Errorf("with a lag of %v: got %d files, want %d", lag, len(got), want)
			}
		}
	})
}

func TestMediaHosts(t *testing.T) {
	for address, want := range map[string]bool{
		"https://mms.twiliocdn.com/a":                                  true,
		"https://s3-external-1.amazonaws.com/media.twiliocdn.com/a":    true,
		"https://s3-external-1.amazonaws.com/media.twiliocdn.com/../a": false,
		"http://mms.twiliocdn.com/a":                                   false,
		"https://api.twilio.com.other.example/a":                       false,
		"https://mms.twiliocdn.com@other.example/a":                    false,
	} {
		if got := (twilio{}).hostsMedia(address); got != want {
			t.Errorf("%s: got %t, want %t", address, got, want)
		}
	}
}

func FuzzKannelRequest(f *testing.F) {
	f.Add("right", "text/plain; charset=UTF-16BE", []byte("\x04\x22\xd8"))
	f.Add("right", "text/plain", []byte("caf\xe9"))
	f.Add("right", "application/octet-stream", []byte{0})
	f.Add("", "text/plain", []byte("Hello"))

	k := kannel{account: account{secrets: secrets{Inbound: "right"}}}
	f.Fuzz(func(t *testing.T, secret, contentType string, body []byte) {
		r := httptest.NewRequest(http.MethodPost, "/sms/1", bytes.NewReader(body))
		r.URL.RawQuery = "secret=" + secret
		r.Header.Set("Content-Type", contentType)

		m, err := k.Parse(r)
		if want := r.URL.Query().Get("secret") == "right"; (err == nil) != want || !utf8.ValidString(m.Text) {
			t.Errorf("got %q and %v, want valid UTF-8, and accepted = %t", m.Text, err, want)
		}
	})
}
