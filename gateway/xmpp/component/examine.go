// SPDX-License-Identifier: Apache-2.0

package component

import (
	"context"
	"fmt"
	"time"

	"mellium.im/xmpp/stanza"
	"mellium.im/xmpp/stream"

	"refdesk/gateway/xmpp"
	"refdesk/gateway/xmpp/element"
)

// Examine connects to the server for a moment and returns, in sentences, what its configuration lacks. An error means that no
// link is possible. It throws out a link that the desk has there.
func Examine(ctx context.Context, cfg Config) (lacks []string, err error) {
	c, err := dial(ctx, cfg)
	if err != nil {
		return nil, err
	}
	defer c.Close()
	program, lists, err := c.findAccounts(cfg)
	if err != nil {
		return nil, err
	}
	if program == "Prosody" && !lists {
		lacks = append(lacks, "everybody has to accept the contact request of desk@"+cfg.Domain+", since the desk may not edit contact lists there (privileged_entities)")
	}
	second, err := dial(ctx, cfg)
	switch {
	case err == nil:
		_ = second.Close()
	case refusedWith(err) == stream.Conflict.Err: // it knows the domain and the secret, but has a link already
		lacks = append(lacks, fmt.Sprintf("the server lets a new link in only when the old one has ended, so that the desk may be without one for minutes after a node has failed; "+
			"on Prosody write component_conflict_resolve = \"kick_old\" below Component %q", cfg.Domain))
	default:
		return nil, err
	}
	return lacks, nil
}

// findAccounts queries the domain of the staff's accounts. It returns the name of the server software, and whether the desk may
// edit contact lists.
func (c *conn) findAccounts(cfg Config) (program string, lists bool, err error) {
	_ = c.SetDeadline(time.Now().Add(dialTime))
	ask := xmpp.IQ(xmpp.Get, "desk@"+cfg.Domain, cfg.StaffDomain, pingPrefix+"accounts", element.New(xmpp.NSDiscoInfo, "query"))
	if _, err := c.Write(element.AppendXML(nil, ask, xmpp.NSClient)); err != nil {
		return "", false, unanswered(cfg, err)
	}
	for {
		el, err := c.rd.Next()
		switch {
		case err != nil:
			return "", false, &Refusal{text: fmt.Sprintf("the server lets the desk in, but %s, the domain of the staff's accounts, doesn't answer (%v)", cfg.StaffDomain, err)}
		case el.Is(xmpp.NSStream, "error"):
			return "", false, refusal(cfg, el)
		}
		el = toClient(el)
		lists = lists || mayEditLists(el)
		if el.Local != "iq" || el.Attr("id") != ask.Attr("id") {
			continue
		}
		if lacksAccounts(el) {
			return "", false, &Refusal{text: noAccounts(cfg)}
		}
		return programOf(el), lists, nil
	}
}

// programOf returns the name of the server software from its answer to disco#info.
func programOf(answer *element.Element) string {
	return answer.Child(xmpp.NSDiscoInfo, "query").Child(xmpp.NSDiscoInfo, "identity").Attr("name")
}

// lacksAccounts reports whether the answer to a query of the staff's domain says that there is none. One that doesn't say what it is is there.
func lacksAccounts(answer *element.Element) bool {
	switch xmpp.ReadError(answer) {
	case "", stanza.ServiceUnavailable, stanza.FeatureNotImplemented:
		return false
	}
	return true
}

func noAccounts(cfg Config) string {
	return fmt.Sprintf("the server lets the desk in, but has no accounts at %s; write their domain as it stands in the server's configuration (staff_domain)", cfg.StaffDomain)
}
