// SPDX-License-Identifier: Apache-2.0

package web

import (
	"net/http"
	"strings"
	"testing"
)

// A node also serves the cluster's shared hostnames, and reveals its ID only on patron hosts.
func TestSharedAddress(t *testing.T) {
	f := newServer(t, func(c *Config) { c.ID = "n1" })
	mount(f.Staff(), "/", func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusTeapot) })
	const address = "https://chat.library.example"
	status := func(host string) int { return ask(t, f, "GET", "https://"+host+"/api/v1/echo", "").StatusCode }
	id := func(host string) string {
		return ask(t, f, "GET", "https://"+host+"/healthz", "").Header.Get(NodeHeader)
	}

	if got := status("chat.library.example"); got != http.StatusMisdirectedRequest || id("chat.library.example") != "" || f.PatronURL("own") != "own" {
		t.Fatalf("%d, before the desk has the address", got)
	}

	nodes := append([]string{address}, f.Nodes()...)
	if err := f.SetNodes(nodes, SharedURLs{Patrons: address, Staff: "https://staff.library.example", Files: "https://files.desk.example"}); err != nil {
		t.Fatal(err)
	}

	for host, want := range map[string]int{
		"chat.library.example": http.StatusOK, "desk.example": http.StatusOK, "staff.library.example": http.StatusTeapot, "staff.desk.example": http.StatusTeapot,
		"files.library.example": http.StatusMisdirectedRequest,
	} {
		if got := status(host); got != want {
			t.Errorf("%s: %d, want %d", host, got, want)
		}
	}

	if got := id("chat.library.example") + id("desk.example") + id("staff.library.example") + id("other.example"); got != "n1n1" {
		t.Errorf("it tells %q", got)
	}
	if f.PatronURL("own") != address || f.StaffURL("own") != "https://staff.library.example" {
		t.Error("links lead elsewhere")
	}

	got := ask(t, f, "GET", "https://desk.example/api/v1/echo", "", "Origin", address)
	if got.StatusCode != http.StatusOK || !strings.Contains(got.Header.Get("Content-Security-Policy"), "wss://chat.library.example") {
		t.Errorf("a page from the address gets %d, %s", got.StatusCode, got.Header.Get("Content-Security-Policy"))
	}
	if err := f.SetNodes(nodes[1:], SharedURLs{}); err != nil || status("chat.library.example") != http.StatusMisdirectedRequest {
		t.Errorf("the address is gone, and still answered; %v", err)
	}
}
