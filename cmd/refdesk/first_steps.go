// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"io"
	"net/netip"
	"net/url"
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
	hasEmail    bool             // the admin has an email address
	usesACME    bool             // the certificate is ordered after startup
	address     netip.Addr       // this machine's IP address, if known
	proxyIP     string           // IP address of the reverse proxy, if it is remote
	listen      string           // http.listen
	lookups     []deskurl.Lookup // DNS results for the three hosts; nil if not queried
	examplesDir string           // directory of sample proxy configurations, if installed
	nginxDir    string           // directory for nginx's site files
	xmpp        xmppAccess
}

const emailStep = "Add your email address on the Staff page. Without it, the desk can't email you when a backup or anything else fails."

// print writes the instructions.
func (s firstSteps) print(w io.Writer) {
	fmt.Fprintf(w, "Desk created. Its configuration is in %s.\n\n", s.file)

	var steps []string
	switch s.access {
	case setup.Direct:
		steps = append(steps, s.dnsStep(), "Open port 443 to the Internet, in the firewall of this machine and of your network.")
	case setup.Proxy:
		steps = append(steps, s.dnsStep(), s.proxyStep())
	}
	if isPublic := s.access == setup.Direct || s.access == setup.Proxy; isPublic && s.xmpp.port != 0 {
		steps = append(steps, s.xmppStep())
	}

	steps = append(steps, "Start the desk:\n\n"+indent(startCommand(s.file)), s.signInStep())
	if !s.hasEmail {
		steps = append(steps, emailStep)
	}

	for i, step := range steps {
		fmt.Fprintf(w, "%d. %s\n\n", i+1, strings.ReplaceAll(strings.ReplaceAll(step, "\n", "\n   "), "\n   \n", "\n\n"))
	}

	if u, err := url.Parse(s.link); err == nil {
		fmt.Fprintf(w, "You can return to the setup checklist at %s://%s/setup\n", u.Scheme, u.Host)
	}
}

func indent(line string) string { return "  " + line }

// dnsStep lists the DNS records to create.
func (s firstSteps) dnsStep() string {
	if s.proxyIP != "" {
		s.address, _ = netip.ParseAddr(s.proxyIP)
	}

	record, remark := addressRecord(s.host, s.address, "browsers")
	if s.proxyIP != "" {
		remark = "" // it is about this machine's address
	}

	records := formatRecords(record, "staff."+s.host+".\tCNAME\t"+s.host+".", "files."+s.host+".\tCNAME\t"+s.host+".")
	return "Add these records to the DNS of your domain:\n\n" + records + remark + s.dnsState()
}

// addressRecord returns the A or AAAA record that points name at this machine, and a paragraph to
// append if the address may not be the one that the clients need.
func addressRecord(name string, address netip.Addr, clients string) (record, remark string) {
	to := address.String()
	switch {
	case !address.IsValid():
		to = "ADDRESS"
		remark = "\n\nReplace ADDRESS with the IP address at which " + clients + " reach this machine."
	case address.IsPrivate():
		remark = fmt.Sprintf("\n\n%s is this machine's private IP address. For access from outside your network, use the public one instead.", to)
	}

	kind := "A"
	if address.Is6() {
		kind = "AAAA"
	}
	return name + ".\t" + kind + "\t" + to, remark
}

// formatRecords indents DNS records and aligns their tab-separated fields.
func formatRecords(records ...string) string {
	var b strings.Builder
	w := tabwriter.NewWriter(&b, 0, 4, 2, ' ', 0)
	fmt.Fprint(w, indent(strings.Join(records, "\n"+indent(""))))
	_ = w.Flush() // cannot fail on a strings.Builder
	return b.String()
}

// dnsState describes which of the DNS records already exist.
func (s firstSteps) dnsState() string {
	if s.lookups == nil {
		return ""
	}

	lines := []string{"\n\nCurrent DNS status:\n"}
	for _, n := range s.lookups {
		state := "couldn't be looked up"
		switch {
		case n.Missing:
			state = "is missing"
		case slices.Contains(n.Addresses, s.address):
			state = "already exists"
		case len(n.Addresses) > 0:
			state = "points to " + n.Addresses[0].String() + "; check that it is right"
		}

		lines = append(lines, indent(n.Host+" "+state))
	}

	return strings.Join(lines, "\n")
}

// signInStep explains how to open the one-time link.
func (s firstSteps) signInStep() string {
	out := fmt.Sprintf("Open this one-time link to set the password for %s and finish the setup.\n\n%s",
		s.admin, indent(s.link))
	switch s.access {
	case setup.Direct:
		out += "\n\n"
		if s.usesACME {
			out += "The certificate is issued about a minute after startup. "
		}
		out += "If the page doesn't open or the browser shows a warning, run refdesk status to see why."
	case setup.Local:
		if u, err := url.Parse(s.link); err == nil {
			out += fmt.Sprintf("\n\nIf your browser is on another computer, run this there first, with this machine's name:\n\n  ssh -L %s:127.0.0.1:%[1]s MACHINE",
				u.Port())
		}
	}

	return out
}
