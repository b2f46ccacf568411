// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"io"
	"net/netip"
	"net/url"
	"path/filepath"
	"slices"
	"strings"
	"text/tabwriter"

	"refdesk/cmd/internal/node/deskurl"
	"refdesk/cmd/internal/setup"
)

// firstSteps are what somebody has to do between `refdesk init` and the first link.
type firstSteps struct {
	access  string // as in setup.InitOptions
	host    string // the desk's name on the web
	file    string // configuration
	link    string // to the password of admin
	admin   string
	address netip.Addr       // of this machine; it may be invalid
	proxied string           // the machine of the web server in front, if it is another one
	known   []deskurl.Lookup // what the DNS says of the desk's three names; nil = it wasn't asked
	files   string           // the directory with files for web servers, or ""
}

// print prints them. What it says without an access is what scripts read.
func (s firstSteps) print(w io.Writer) {
	fmt.Fprintf(w, "The desk is made: %s is its configuration.\n\n", s.file)
	if s.access == "" {
		fmt.Fprintf(w, "Start it with\n\n  %s\n\n", startWords(s.file))
		fmt.Fprintf(w, "then open this link. It works once, lets you choose the password of %s, and leads on to a list of\nwhat is done and what is missing:\n\n  %s\n", s.admin, s.link)
		if u, err := url.Parse(s.link); err == nil {
			fmt.Fprintf(w, "\nThat list stays at\n\n  %s\n", u.Scheme+"://"+u.Host+"/setup")
		}
		return
	}
	var steps []string
	switch s.access {
	case setup.Direct:
		steps = append(steps, s.records(), "Open port 443 to the Internet, in the firewall of this machine and of your network.")
	case setup.Proxy:
		steps = append(steps, s.records(), s.webServer())
	}
	steps = append(steps, "Start the desk:\n\n"+indent(startWords(s.file)), s.open())
	for i, step := range steps {
		fmt.Fprintf(w, "%d. %s\n\n", i+1, strings.ReplaceAll(strings.ReplaceAll(step, "\n", "\n   "), "\n   \n", "\n\n"))
	}
	if u, err := url.Parse(s.link); err == nil {
		fmt.Fprintf(w, "The list of what is done and what is missing stays at %s://%s/setup\n", u.Scheme, u.Host)
	}
}

func indent(line string) string { return "  " + line }

// records lists the DNS records that the desk needs.
func (s firstSteps) records() string {
	to, kind, remark := "ADDRESS", "A", ""
	switch {
	case s.proxied != "":
		s.address, _ = netip.ParseAddr(s.proxied)
		to = s.proxied
	case !s.address.IsValid():
		remark = "\n\nADDRESS is the address at which browsers reach this machine."
	case s.address.IsPrivate():
		to = s.address.String()
		remark = fmt.Sprintf("\n\n%s is this machine's address in your own network. If browsers come from outside, write the public one instead.", to)
	default:
		to = s.address.String()
	}
	if s.address.Is6() {
		kind = "AAAA"
	}
	var b strings.Builder
	w := tabwriter.NewWriter(&b, 0, 4, 2, ' ', 0)
	fmt.Fprintf(w, "  %s.\t%s\t%s\n  staff.%[1]s.\tCNAME\t%[1]s.\n  files.%[1]s.\tCNAME\t%[1]s.", s.host, kind, to)
	_ = w.Flush() // into memory
	return "Add these records to the DNS of your domain:\n\n" + b.String() + remark + s.found()
}

// found says which of those records are there already.
func (s firstSteps) found() string {
	if s.known == nil {
		return ""
	}
	lines := []string{"\n\nAt the moment:\n"}
	for _, n := range s.known {
		state := "couldn't be looked up"
		switch {
		case n.Missing:
			state = "is missing"
		case slices.Contains(n.Addresses, s.address):
			state = "is there already"
		case len(n.Addresses) > 0:
			state = "leads to " + n.Addresses[0].String() + "; check that it is right"
		}
		lines = append(lines, indent(n.Host+" "+state))
	}
	return strings.Join(lines, "\n")
}

// webServer says how to set up the web server in front of the desk.
func (s firstSteps) webServer() string {
	if s.files == "" {
		return "Set up the web server. The folder docs/proxy of refdesk has complete files for nginx, Caddy and HAProxy."
	}
	if s.proxied != "" {
		return fmt.Sprintf("Set up the web server on %s. These are complete files for nginx, Caddy and HAProxy; have them lead to port %d of this machine:\n\n%s\n\n"+
			"Let nobody but %[1]s reach that port, because the connection isn't encrypted.", s.proxied, portHTTP, indent(s.files))
	}
	fill := func(file, to string) string {
		return indent(fmt.Sprintf(`sed 's/desk\.example/%s/g' %s %s`, s.host, filepath.Join(s.files, file), to))
	}
	return "Set up the web server. For nginx, get a certificate for the three names first. Caddy does that by itself.\n\n" +
		fill("nginx.conf", ">/etc/nginx/conf.d/refdesk.conf") + "\n" + fill("Caddyfile", ">>/etc/caddy/Caddyfile")
}

// open tells to open the link.
func (s firstSteps) open() string {
	out := fmt.Sprintf("Open this link. It works once. Choose the password of %s there, and go on to what is left to do.\n\n%s", s.admin, indent(s.link))
	switch s.access {
	case setup.Direct:
		out += "\n\nThe certificate arrives within about a minute of the start. If the page doesn't open, or the browser warns you, run refdesk status: it says why."
	case setup.Local:
		if u, err := url.Parse(s.link); err == nil {
			out += fmt.Sprintf("\n\nIf your browser is on another computer, run this there first, with this machine's name:\n\n  ssh -L %s:127.0.0.1:%[1]s MACHINE", u.Port())
		}
	}
	return out
}
