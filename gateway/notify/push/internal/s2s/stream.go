// SPDX-License-Identifier: Apache-2.0

package s2s

import (
	"crypto/rand"
	"errors"
	"fmt"
	"io"

	"mellium.im/xmpp"
	"mellium.im/xmpp/stanza"

	"refdesk/gateway/format/xmpp/element"
)

// Stream is an authenticated outbound stream. It is not safe for concurrent use.
type Stream struct {
	Bidirectional bool // the server responds on this stream

	session *xmpp.Session
}

// Request is an IQ of type set.
type Request struct {
	To      string
	Payload *element.Element
}

// Refusal is a stanza error. It omits the server's text, which may repeat secrets from the request.
type Refusal struct {
	Condition stanza.Condition
	Temporary bool // its type is "wait"
}

func (r Refusal) Error() string { return fmt.Sprintf("the service refused it (%.40s)", r.Condition) }

// Exchange sends the requests, ends the stream, and returns the outcome of each request. If the
// stream is not bidirectional, nil means only that the server closed it without an error.
func (s *Stream) Exchange(requests []Request) []error {
	var out []byte
	pending := map[string]int{} // by stanza ID: the request's index
	for i, r := range requests {
		id := rand.Text() // a late response to an earlier stream may arrive on this one
		pending[id] = i
		iq := element.New(stanza.NSServer, "iq").Set("type", "set").Set("id", id)
		iq.Set("from", s.session.LocalAddr().String()).Set("to", r.To).Add(r.Payload)
		out = element.AppendXML(out, iq, stanza.NSServer)
	}

	results := make([]error, len(requests))
	_, err := s.session.Conn().Write(out)
	switch {
	case err != nil:
	case s.Bidirectional:
		err = s.readResponses(pending, results)
		_ = s.session.Close() // the outcomes are already known
	default:
		err = s.closeAndWait()
	}

	for _, i := range pending {
		results[i] = withText(err)
	}
	return results
}

// readResponses moves requests from pending to results as their responses arrive.
func (s *Stream) readResponses(pending map[string]int, results []error) error {
	tokens := s.session.TokenReader()
	defer tokens.Close()

	for len(pending) > 0 {
		el, err := element.FromTokens(tokens, stanza.NSServer)
		if err != nil {
			return fmt.Errorf("no response: %w", err)
		}

		i, ok := pending[el.Attr("id")]
		kind := el.Attr("type")
		if !ok || el.Local != "iq" || (kind != "result" && kind != "error") {
			continue
		}

		delete(pending, el.Attr("id"))
		if kind == "error" {
			results[i] = refusalOf(el)
		}
	}
	return nil
}

func refusalOf(iq *element.Element) Refusal {
	for stanzaErr := range iq.Named(iq.Space, "error") {
		for child := range stanzaErr.Elements() {
			if child.Space == stanza.NSError && child.Local != "text" {
				return Refusal{Condition: stanza.Condition(child.Local), Temporary: stanzaErr.Attr("type") == "wait"}
			}
		}
	}
	return Refusal{Condition: stanza.UndefinedCondition}
}

// closeAndWait ends the stream and waits for the server to end its own (RFC 6120 §4.4).
func (s *Stream) closeAndWait() error {
	if err := s.session.Close(); err != nil {
		return err
	}

	tokens := s.session.TokenReader()
	defer tokens.Close()
	for {
		_, err := tokens.Token()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
	}
}
