// SPDX-License-Identifier: Apache-2.0

package config

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

func TestCommentedKeepsNonDefaults(t *testing.T) {
	c := Default()
	text, err := c.EncodeWithComments()
	if err != nil {
		t.Fatal(err)
	}
	if n := len(keyLines(text)) - strings.Count(string(text), "\n["); n != len(alwaysWritten()) {
		t.Errorf("with the defaults it has %d keys, want %d:\n%s", n, len(alwaysWritten()), text)
	}

	c.Desk.Name = `Библиотека "A" 'b' # c`
	c.HTTP.Sites = []string{"https://a.example", "https://b.example"}
	c.Clocks["transfer"] = Duration{90 * time.Second}
	c.XMPP.Component = Component{Server: "127.0.0.1:5347", Secret: "x", StaffDomain: "library.example"}
	c.Cluster.Listen = "192.0.2.1:7400"
	c.Cluster.CA = "ca.pem"
	c.Cluster.Cert = "node.pem"
	c.Cluster.Key = "node.key"
	c.Cluster.Peers = map[string]Peer{"n0": {Address: "192.0.2.1:7400"}, "n1": {Address: "192.0.2.2:7400"}}
	text, err = c.EncodeWithComments()
	if err != nil {
		t.Fatal(err)
	}

	back, err := Parse("x", text)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(c, back); diff != "" {
		t.Errorf("it reads back otherwise: %s", diff)
	}

	for _, want := range []string{"# this node's permanent ID", "`refdesk config`", "\n[clocks]\ntransfer = \"1m30s\""} {
		if !strings.Contains(string(text), want) {
			t.Errorf("%q is missing in:\n%s", want, text)
		}
	}

	for _, none := range []string{"[mail]", "[log]", "ring_ack"} {
		if strings.Contains(string(text), none) {
			t.Errorf("nobody chose %s:\n%s", none, text)
		}
	}
}

func TestDifferences(t *testing.T) {
	a := Default()
	b := Default()
	b.HTTP.Sites, b.Clocks["transfer"], b.XMPP.Component.Server = []string{"https://a.example"}, Duration{time.Second}, "127.0.0.1:1"
	b.Cluster.Peers["n0"] = Peer{Address: "192.0.2.1:7400"}
	got := Differences(&a, &b)
	if want := []string{"clocks.transfer", "cluster.peers", "http.sites", "xmpp.component.server"}; !slices.Equal(got, want) {
		t.Errorf("%v; want %v", got, want)
	}

	got = Differences(&b, &b)
	if len(got) > 0 {
		t.Errorf("it differs from itself in %v", got)
	}
}
