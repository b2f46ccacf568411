// SPDX-License-Identifier: Apache-2.0

package system

import (
	"cmp"
	"fmt"

	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/web/staff/internal/topic"
	"refdesk/gateway/wording"
)

// configurationHelp is the URL of a section of the manual's Configuration page, without its anchor.
const configurationHelp = "/help/operations/configuration#" + topic.AnchorPrefix

// defaultXMPPPort is the standard port for client connections (RFC 6120, section 14.7).
const defaultXMPPPort = 5222

// xmppTask says where the XMPP server listens. It can't tell whether a firewall lets clients in.
func xmppTask(c adminops.Connect, status adminops.ClusterStatus) setupTask {
	t := setupTask{Name: "XMPP clients", Later: true, Path: "/devices#section-clients", Page: "Your account"}
	requirements := "Clients need the port to be open in your firewall, and a trusted certificate for " + c.Domain + "."

	switch {
	case c.Library != "":
		t.Done = true
		t.Text = "Staff can answer from their accounts on " + c.Library + "."
		if c.Listen != "" {
			t.Text += " The desk’s own XMPP server listens on " + c.Listen + "."
		}
		return t
	case c.Listen == "":
		t.Text = "The XMPP server is off, so staff can answer only in the browser. " +
			fmt.Sprintf("Before you turn it on, port %d must be free, or the desk won’t start. ", defaultXMPPPort) +
			"If your own XMPP server has that port, connect the desk to it instead. "
		t.Path = "/help/operations/xmpp-server"
		t.Page = "Your own XMPP server"
	case c.LocalOnly:
		t.Text = "Staff can also answer from an XMPP client, but the desk listens only on " + c.Listen + ", which other machines can’t reach. "
		t.Path = configurationHelp + "xmpp-clients"
		t.Page = "XMPP configuration"
	case status.OwnCA:
		t.Text = "The XMPP server listens on " + c.Listen + ", but clients don’t trust its certificate, which is from the desk’s own CA. " +
			"They connect past any reverse proxy, so the desk itself needs a trusted certificate for " + c.Domain + "."
		t.Path = configurationHelp + "certificate-files"
		t.Page = "Certificate files"
		return t
	case status.XMPPUntrusted:
		t.Text = "The XMPP server listens on " + c.Listen + ", but it has no trusted certificate for " + c.Domain + ". " +
			wording.Either(len(status.ProblemTexts(adminops.TopicCertificate)) > 0,
				"The step “TLS certificate” above says why.", "If the desk obtains its own, that takes about a minute.")
		t.Path = configurationHelp + "certificates"
		t.Page = "Certificates"
		return t
	default:
		t.Done = true
		t.Text = "The XMPP server listens on " + c.Listen + ". " + requirements
		return t
	}

	t.Text += requirements
	t.Lines = fmt.Sprintf("[xmpp]\nlisten = \":%d\"", cmp.Or(c.Port, defaultXMPPPort))
	t.Start = true
	return t
}
