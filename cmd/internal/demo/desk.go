// SPDX-License-Identifier: Apache-2.0

package demo

import (
	"fmt"
	"strings"
)

// Desk is a running demo, as `refdesk demo --json` prints it.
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
	Partners   []Operator `json:"partners,omitempty"` // staff of the other libraries that share the desk
	Nodes      []Member   `json:"nodes"`
	Admin      Operator   `json:"-"`
	SampleData bool       `json:"-"`

	ConstrainedCA bool `json:"-"` // CA is valid only for the demo's hosts
}

// Operator is an account of the demo, with its passwords.
type Operator struct {
	JID         string `json:"jid"`
	Password    string `json:"password"`     // XMPP device password
	WebPassword string `json:"web_password"` // password for the staff pages
	Role        string `json:"role"`
}

// account returns the name that an operator signs in with.
func (o Operator) account() string {
	name, _, _ := strings.Cut(o.JID, "@")
	return name
}

// Member is a node of the demo.
type Member struct {
	ID    string   `json:"id"`
	HTTP  string   `json:"http"`
	HTTPS string   `json:"https"`
	XMPP  string   `json:"xmpp"`
	XMPPS string   `json:"xmpps"`
	SMTP  string   `json:"smtp"`
	PID   int      `json:"pid"`
	Start []string `json:"start"` // command line that restarts the node independently of the demo
}

// Welcome returns the getting-started text that `refdesk demo` prints.
func (d Desk) Welcome() string {
	var b strings.Builder
	first := d.Operators[0]
	known := d.Operators[:min(3, len(d.Operators))]

	fmt.Fprintf(&b, "\n%s is ready. Try both sides of a chat, in two windows:\n\n", deskName)
	fmt.Fprintf(&b, "  1. Librarian:  %s\n", d.Staff)
	fmt.Fprintf(&b, "     Sign in as %s with the password %s, and click Start shift.\n\n",
		first.account(), first.WebPassword)
	fmt.Fprintf(&b, "  2. Patron:  %s\n     Click the button in the corner, and ask a question.\n\n", d.HTTP)
	fmt.Fprintf(&b, "  3. The librarian's page rings. Click Claim and reply.\n\n")
	b.WriteString(d.consortiumTour())
	if d.SampleData {
		b.WriteString("  The desk has a year of fictional sample data. Open Tickets and reply to “Survey map of 1921”,\n")
		b.WriteString("  or open Transcripts and search for “late fee”.\n")
		b.WriteString("  Type https://www.jstor.org/stable/1 in a reply to get its off-campus link.\n\n")
	}

	fmt.Fprintf(&b, "  Other staff accounts:\n")
	for _, o := range append(known[1:len(known):len(known)], d.Admin) {
		fmt.Fprintf(&b, "       %-18s password %s   (%s)\n", o.account(), o.WebPassword, o.Role)
	}

	b.WriteString("\n" + d.xmppTour(known))
	fmt.Fprintf(&b, "  To try email, open %s/outbox and click “Email the library”,\n", d.Staff)
	fmt.Fprintf(&b, "  or write to help@%s through the SMTP server at %s.\n", d.Domain, d.SMTP)
	fmt.Fprintf(&b, "  No email leaves this machine. Read it on the Outbox page, where you can also reply as the patron.\n\n")

	if len(d.Nodes) > 1 {
		fmt.Fprintf(&b, "  Nodes (kill any one to see chats fail over):\n")
		for _, n := range d.Nodes {
			fmt.Fprintf(&b, "       %s  pid %-7d %s%s\n", n.ID, n.PID, n.HTTP, xmppAddresses(n.XMPP, ""))
		}
		b.WriteString("     If you kill the node that you are using, point your browser or XMPP client at another one.\n")
		b.WriteString("\n")
	}

	fmt.Fprintf(&b, "  Data is stored in %s. Ctrl-C stops the desk.\n\n", d.Dir)
	return b.String()
}

// xmppTour says how the given operators connect an XMPP client, or returns "" if XMPP is disabled.
func (d Desk) xmppTour(known []Operator) string {
	if d.XMPP == "" {
		return ""
	}

	var b strings.Builder
	fmt.Fprintf(&b, "  Staff can use any XMPP client instead:\n")
	for _, o := range known {
		fmt.Fprintf(&b, "       %-18s password %s   (%s)\n", o.JID, o.Password, o.Role)
	}

	if n := len(d.Operators) - len(known); n > 0 {
		fmt.Fprintf(&b, "       … and %d more, in %s/demo.json\n", n, d.Dir)
	}

	host, port, _ := strings.Cut(d.XMPP, ":")
	fmt.Fprintf(&b, "     Server %s, port %s, STARTTLS%s.\n", host, port, directTLSNote(d.XMPPS))
	b.WriteString(d.trustAdvice())
	fmt.Fprintf(&b, "     With Profanity:  /connect %s server %s port %s tls trust\n", known[0].JID, host, port)
	fmt.Fprintf(&b, "     Chats ring there too: reply with a chat's number to claim it, then write to the patron.\n")
	fmt.Fprintf(&b, "     !help lists the commands.\n\n")
	return b.String()
}
