// SPDX-License-Identifier: Apache-2.0

package demotest

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"refdesk/gateway/xmpp/xmpptest"
)

// Desk is the documented output of `refdesk demo --json`.
type Desk struct {
	HTTP       string     `json:"http"`
	HTTPS      string     `json:"https"`
	Staff      string     `json:"staff"`
	Files      string     `json:"files"`
	XMPP       string     `json:"xmpp"`
	XMPPS      string     `json:"xmpps"`
	SMTP       string     `json:"smtp"`
	Domain     string     `json:"domain"`
	ChatDomain string     `json:"chat_domain"`
	CA         string     `json:"ca"`
	Dir        string     `json:"dir"`
	Operators  []Operator `json:"operators"`
	Partners   []Operator `json:"partners"` // only where several libraries share the desk
	Nodes      []Node     `json:"nodes"`
}

// Operator is a staff account of the demo.
type Operator struct {
	JID         string `json:"jid"`
	Password    string `json:"password"`
	WebPassword string `json:"web_password"`
	Role        string `json:"role"`
}

// Node is a node of the demo. Start is the command line that starts it again.
type Node struct {
	ID    string   `json:"id"`
	HTTP  string   `json:"http"`
	HTTPS string   `json:"https"`
	XMPP  string   `json:"xmpp"`
	XMPPS string   `json:"xmpps"`
	SMTP  string   `json:"smtp"`
	PID   int      `json:"pid"`
	Start []string `json:"start"`
}

// parseDesk parses the one line of output, and says where it breaks the contract.
func parseDesk(line []byte, nodes int) (Desk, error) {
	var d Desk
	dec := json.NewDecoder(bytes.NewReader(line))
	dec.DisallowUnknownFields()
	if err := dec.Decode(&d); err != nil {
		return d, fmt.Errorf("not the JSON of the contract: %w", err)
	}
	var errs []error
	want := func(ok bool, format string, args ...any) {
		if !ok {
			errs = append(errs, fmt.Errorf(format, args...))
		}
	}
	for name, u := range map[string]string{"http": d.HTTP, "https": d.HTTPS, "staff": d.Staff, "files": d.Files} {
		want(strings.HasPrefix(u, "http://") || strings.HasPrefix(u, "https://"), "%s is %q, no URL", name, u)
	}
	for name, a := range map[string]string{"xmpp": d.XMPP, "xmpps": d.XMPPS, "smtp": d.SMTP} {
		_, port, err := net.SplitHostPort(a)
		_, notNumber := strconv.Atoi(port)
		want(err == nil && notNumber == nil, "%s is %q, no host:port", name, a)
	}
	want(d.ChatDomain == "chat."+d.Domain && d.Domain != "", "chat_domain is %q for %q", d.ChatDomain, d.Domain)
	want(filepath.IsAbs(d.CA) && filepath.IsAbs(d.Dir), "ca %q and dir %q have to be absolute", d.CA, d.Dir)
	want(len(d.Operators) >= 3, "%d operators", len(d.Operators))
	for _, o := range d.Operators {
		want(strings.HasSuffix(o.JID, "@"+d.Domain) && o.Password != "" && o.Role != "", "operator %+v", o)
	}
	want(len(d.Nodes) == nodes, "%d nodes, want %d", len(d.Nodes), nodes)
	for i, n := range d.Nodes {
		want(n.ID != "" && n.PID > 0 && len(n.Start) > 0 && n.HTTP != "" && n.XMPP != "", "node %d: %+v", i, n)
	}
	return d, errors.Join(errs...)
}

// Login returns what an XMPP client needs to sign a staff member in at a node.
func (d Desk) Login(t testing.TB, account string, node int) xmpptest.Login {
	t.Helper()
	o := d.Operator(t, account)
	return xmpptest.Login{JID: o.JID, Password: o.Password, Addr: d.Nodes[node%len(d.Nodes)].XMPP, CA: d.CA}
}

// Operator returns the demo's staff member with the given username.
func (d Desk) Operator(t testing.TB, account string) Operator {
	t.Helper()
	for _, o := range d.Operators {
		if strings.HasPrefix(o.JID, account+"@") {
			return o
		}
	}
	t.Fatalf("the demo has no operator %s", account)
	return Operator{}
}
