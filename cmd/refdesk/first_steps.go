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

// firstSteps holds the instructions that "refdesk init" prints when it finishes.
type firstSteps struct {
	access      string // as in setup.InitOptions
	host        string // public host name
	file        string // path of the configuration
	link        string // one-time link for setting the admin's password
	admin       string
	address     netip.Addr       // this machine's IP address, if known
	proxyIP     string           // IP address of the reverse proxy, if it is remote
	lookups     []deskurl.Lookup // DNS results for the three hosts; nil if not queried
	examplesDir string           // directory of sample proxy configurations, if installed
}

// print writes the instructions. Scripts parse the form that is printed without --access.
func (s firstSteps) print(w io.Writer) {
	fmt.Fprintf(w, "The desk is made: %s is its configuration.\n\n", s.file)
	if s.access == "" {
		fmt.Fprintf(w, "Start it with\n\n  %s\n\n", startCommand(s.file))
		fmt.Fprintf(w, "then open this link. It works once, lets you choose the password of %s, and leads on to a list of\nwhat is done and what is missing:\n\n  %s\n",
			s.admin, s.link)
		if u, err := url.Parse(s.link); err == nil {
			fmt.Fprintf(w, "\nThat list stays at\n\n  %s\n", u.Scheme+"://"+u.Host+"/setup")
		}
		return
	}

	var steps []string
	switch s.access {
	case setup.Direct:
		steps = append(steps, s.dnsStep(), "Open port 443 to the Internet, in the firewall of this machine and of your network.")
	case setup.Proxy:
		steps = append(steps, s.dnsStep(), s.proxyStep())
	}

	steps = append(steps, "Start the desk:\n\n"+indent(startCommand(s.file)), s.signInStep())
	for i, step := range steps {
		fmt.Fprintf(w, "%d. %s\n\n", i+1, strings.ReplaceAll(strings.ReplaceAll(step, "\n", "\n   "), "\n   \n", "\n\n"))
	}

	if u, err := url.Parse(s.link); err == nil {
		fmt.Fprintf(w, "The list of what is done and what is missing stays at %s://%s/setup\n", u.Scheme, u.Host)
	}
}

func indent(line string) string { return "  " + line }

// dnsStep lists the DNS records to create.
func (s firstSteps) dnsStep() string {
	to := "ADDRESS"
	kind := "A"
	remark := ""
	switch {
	case s.proxyIP != "":
		s.address, _ = netip.ParseAddr(s.proxyIP)
		to = s.proxyIP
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
	_ = w.Flush() // cannot fail on a strings.Builder
	return "Add these records to the DNS of your domain:\n\n" + b.String() + remark + s.dnsState()
}

// dnsState describes which of the DNS records already exist.
func (s firstSteps) dnsState() string {
	if s.lookups == nil {
		return ""
	}

	lines := []string{"\n\nAt the moment:\n"}
	for _, n := range s.lookups {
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

// proxyStep explains how to configure the reverse proxy.
func (s firstSteps) proxyStep() string {
	if s.examplesDir == "" {
		return "Set up the web server. The folder docs/proxy of refdesk has complete files for nginx, Caddy and HAProxy."
	}
	if s.proxyIP != "" {
		return fmt.Sprintf("Set up the web server on %s. These are complete files for nginx, Caddy and HAProxy; have them lead to port %d of this machine:\n\n%s\n\n"+
			"Let nobody but %[1]s reach that port, because the connection isn't encrypted.", s.proxyIP, portHTTP, indent(s.examplesDir))
	}

	fill := func(file, to string) string {
		return indent(fmt.Sprintf(`sed 's/desk\.example/%s/g' %s %s`, s.host, filepath.Join(s.examplesDir, file), to))
	}

	return "Set up the web server. For nginx, get a certificate for the three names first. Caddy does that by itself.\n\n" +
		fill("nginx.conf", ">/etc/nginx/conf.d/refdesk.conf") + "\n" + fill("Caddyfile", ">>/etc/caddy/Caddyfile")
}

// signInStep explains how to open the one-time link.
func (s firstSteps) signInStep() string {
	out := fmt.Sprintf("Open this link. It works once. Choose the password of %s there, and go on to what is left to do.\n\n%s",
		s.admin, indent(s.link))
	switch s.access {
	case setup.Direct:
		out += "\n\nThe certificate arrives within about a minute of the start. If the page doesn't open, or the browser warns you, run refdesk status: it says why."
	case setup.Local:
		if u, err := url.Parse(s.link); err == nil {
			out += fmt.Sprintf("\n\nIf your browser is on another computer, run this there first, with this machine's name:\n\n  ssh -L %s:127.0.0.1:%[1]s MACHINE",
				u.Port())
		}
	}

	return out
}
