// SPDX-License-Identifier: Apache-2.0

package component

import (
	"context"
	"errors"
	"fmt"
	"time"

	"mellium.im/xmpp/stanza"
	"mellium.im/xmpp/stream"

	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// TestConnection makes a test connection and returns warnings about the server's configuration. An error
// means that no link is possible. The test may disconnect an existing link.
func TestConnection(ctx context.Context, cfg Config) (warnings []string, err error) {
	c, err := dial(ctx, cfg)
	if err != nil {
		return nil, err
	}
	defer c.Close()

	software, rosterAccess, err := c.probeStaffDomain(cfg)
	if err != nil {
		return nil, err
	}
	if software == "Prosody" && !rosterAccess {
		warnings = append(warnings, "everyone has to accept the contact request of desk@"+cfg.Domain+", since the desk may not edit contact lists there (privileged_entities)")
	}

	const blocked = "the server rejects a new connection until the old one has closed, " +
		"so the desk may be disconnected for minutes after a node fails"

	second, err := dial(ctx, cfg)
	refusal, refused := errors.AsType[*Refusal](err)
	switch {
	case err == nil:
		_ = second.Close()
	case refused && refusal.occupied:
		warnings = append(warnings, blocked)
	case refusedWith(err) == stream.Conflict.Err: // the credentials are right, but the first connection blocks it
		warnings = append(warnings, fmt.Sprintf(`%s; on Prosody write component_conflict_resolve = "kick_old" below Component %q`, blocked, cfg.Domain))
	default:
		return nil, err
	}

	return warnings, nil
}

// probeStaffDomain sends disco#info to the staff domain. It returns the name of the server software
// and whether the component has roster access.
func (c *conn) probeStaffDomain(cfg Config) (software string, rosterAccess bool, err error) {
	_ = c.SetDeadline(time.Now().Add(dialTimeout))
	query := element.New(xmpp.NSDiscoInfo, "query")
	request := xmpp.IQ(xmpp.Get, "desk@"+cfg.Domain, cfg.StaffDomain, pingPrefix+"accounts", query)
	if _, err := c.Write(element.AppendXML(nil, request, xmpp.NSClient)); err != nil {
		return "", false, notComponentPort(cfg, err)
	}

	for {
		el, err := c.rd.Next()
		switch {
		case err != nil:
			return "", false, &Refusal{text: fmt.Sprintf("the server accepted the component, but %s, the domain of the staff's accounts, doesn't answer (%v)", cfg.StaffDomain, err)}
		case el.Is(xmpp.NSStream, "error"):
			return "", false, explainStreamError(cfg, el)
		}

		el = toClientNamespace(el)
		rosterAccess = rosterAccess || grantsRosterAccess(el)
		if el.Local != "iq" || el.Attr("id") != request.Attr("id") {
			continue
		}
		if domainMissing(el) {
			return "", false, &Refusal{text: domainMissingText(cfg)}
		}

		return serverSoftware(el), rosterAccess, nil
	}
}

// serverSoftware returns the name of the server software from its answer to disco#info.
func serverSoftware(answer *element.Element) string {
	return answer.Child(xmpp.NSDiscoInfo, "query").Child(xmpp.NSDiscoInfo, "identity").Attr("name")
}

// domainMissing reports whether a disco#info response shows that the domain doesn't exist. A domain
// that merely doesn't support the query exists.
func domainMissing(answer *element.Element) bool {
	switch xmpp.ReadError(answer) {
	case "", stanza.ServiceUnavailable, stanza.FeatureNotImplemented:
		return false
	}
	return true
}

func domainMissingText(cfg Config) string {
	return fmt.Sprintf("the server accepted the component, but has no accounts at %s; enter their domain as it appears in the server's configuration (staff_domain)", cfg.StaffDomain)
}
