// SPDX-License-Identifier: Apache-2.0

package c2s

import (
	"context"
	"errors"

	"mellium.im/xmpp/stanza"

	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// maxResource is the longest resource that a client may choose, in bytes; a longer one is replaced
// (RFC 6120 §7.7.2.2).
const maxResource = 190

// bind passes the session to the handler, and answers the client once the handler has registered
// it. If the handler refuses, the client may try again.
func (st *xmlStream) bind(ctx context.Context, iq *element.Element) (*Session, error) {
	if iq.Attr("id") == "" {
		return nil, st.send(xmpp.ErrorReply(iq, &xmpp.StanzaError{Condition: stanza.BadRequest}))
	}

	s, err := st.sessionFor(iq.Child(xmpp.NSBind, "bind").ChildText(xmpp.NSBind, "resource"))
	if err == nil {
		st.passClientState(s)
		err = st.srv.handler.Bind(ctx, s)
	}

	if err != nil {
		stanzaErr, ok := errors.AsType[*xmpp.StanzaError](err)
		if !ok {
			st.srv.log.Warn("xmpp session not bound", "staff", st.login.Account, "err", err)
			stanzaErr = &xmpp.StanzaError{
				Condition: stanza.InternalServerError,
				Type:      stanza.Wait,
				Text:      "temporarily unavailable, try again",
			}
		}

		return nil, st.send(xmpp.ErrorReply(iq, stanzaErr))
	}

	st.srv.add(s)
	payload := element.New(xmpp.NSBind, "bind").Add(element.Text(xmpp.NSBind, "jid", s.JID()))
	answer := xmpp.IQ(xmpp.ResultType, "", "", iq.Attr("id"), payload)
	s.bindResult = element.AppendXML(nil, answer, xmpp.NSClient)
	return s, nil
}

// sessionFor returns the session to bind for a resource. A retry with the same resource gets the
// same session, so that the handler's commit is idempotent.
func (st *xmlStream) sessionFor(resource string) (*Session, error) {
	if resource == "" || len(resource) > maxResource {
		if st.session == nil || !st.session.generated {
			st.session = newSession(st, xmpp.NewID()[:12])
			st.session.generated = true
		}
		return st.session, nil
	}

	j, err := xmpp.ParseJID(st.login.Account + "@" + st.srv.cfg.Domain + "/" + resource)
	if err != nil {
		return nil, &xmpp.StanzaError{Condition: stanza.BadRequest, Text: "bad resource"}
	}
	if st.session == nil || st.session.requested != j.Resourcepart() {
		st.session = newSession(st, j.Resourcepart())
	}
	return st.session, nil
}
