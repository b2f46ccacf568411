// SPDX-License-Identifier: Apache-2.0

package signon_test

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"testing"

	"refdesk/gateway/auth/signon"
)

func TestOIDCOutcomes(t *testing.T) {
	const (
		badCode      = `400 {"error": "invalid_grant"}`
		badClient    = `401 {"error": "invalid_client", "error_description": "visitor"}`
		unauthorized = `401 {"error": "unauthorized_client"}`
	)

	// The token endpoint's responses to the visitor's code, by authentication method, and to any other.
	for _, tc := range []struct{ name, basic, post, otherCode, want string }{
		{"forged code", badCode, badCode, badCode, ""},
		{"forged code, basic only", badCode, badClient, badCode, ""},
		{"forged code, post only", badClient, badCode, badCode, ""},
		{"code of another client", unauthorized, unauthorized, badCode, ""},
		{"code that crashes the provider", "500 visitor", "500 visitor", badCode, ""},
		{"code that a firewall blocks", "403 visitor", "403 visitor", badCode, ""},
		{"rate limit", "429 ", "429 ", "429 ", ""},
		{"openid scope removed", `200 {"access_token": "a"}`, badCode, badCode, ""},
		{"expired secret, code checked first", badClient, badClient, badCode, "client secret"},
		{"unauthorized client", unauthorized, unauthorized, unauthorized, "client secret"},
		{"token endpoint down", "503 visitor", "503 visitor", "503 ", "status 503"},
		{"invalid ID token", `200 {"access_token": "a", "id_token": "x"}`, badCode, badCode, "ID token"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				response := tc.post
				switch {
				case r.Method == http.MethodGet:
					response = fmt.Sprintf(`200 {"issuer": "http://%[1]s", "token_endpoint": "http://%[1]s/token"}`, r.Host)
				case r.FormValue("code") != "visitor":
					response = tc.otherCode
				case r.Header.Get("Authorization") != "":
					response = tc.basic
				}

				status, _ := strconv.Atoi(response[:3])
				w.Header().Set("Content-Type", "application/json")
				w.WriteHeader(status)
				fmt.Fprint(w, response[4:])
			}))
			defer server.Close()

			var got signon.Outcome
			reported := false
			provider := signon.NewOIDC(signon.OIDCConfig{Issuer: server.URL, ClientID: "desk", Report: func(_ context.Context, o signon.Outcome) {
				got = o
				reported = true
			}})
			if _, err := provider.Finish(t.Context(), signon.Attempt{}, "visitor"); err == nil {
				t.Fatal("got a sign-in, want an error")
			}

			if reported != (tc.want != "") || !strings.Contains(got.Failure, tc.want) || strings.Contains(got.Failure, "visitor") {
				t.Errorf("got %+v (reported: %t), want %q", got, reported, tc.want)
			}
			if up := provider.ProbeTokens(t.Context()); up == got.Outage {
				t.Errorf("ProbeTokens = %t, want %t", up, !up)
			}
		})
	}
}
