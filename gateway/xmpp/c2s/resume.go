// SPDX-License-Identifier: Apache-2.0

package c2s

import (
	"bytes"
	"context"
	"errors"
	"strconv"
	"time"

	"mellium.im/xmpp/stanza"
	"mellium.im/xmpp/stream"

	"refdesk/cluster/lib/lifetime"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// errResumed means that a resumed session has taken over the connection.
var errResumed = errors.New("session resumed")

// resumeRequest hands a new connection to a detached session.
type resumeRequest struct {
	st     *xmlStream
	h      uint32 // number of stanzas that it has received from us
	result chan error
}

// detach closes a broken or replaced connection but keeps the session for resumption (XEP-0198 §5).
// It returns false if the session is not resumable.
func (s *Session) detach(from *xmlStream) bool {
	s.mu.Lock()
	defer s.mu.Unlock()

	if s.state != open || !s.sm.resumable {
		return false
	}
	if s.stream() == from { // otherwise it has already resumed
		s.sm.detached = true
		from.raw.Close() // wakes the reader
	}
	return true
}

// awaitResume runs on the reader goroutine after a read error. It waits for the client to resume,
// and reports whether it did.
func (s *Session) awaitResume(readErr error) bool {
	_, isStreamErr := errors.AsType[stream.Error](readErr)
	_, isXMLErr := errors.AsType[*element.Error](readErr)
	if errors.Is(readErr, element.ErrEnd) || isStreamErr || isXMLErr || !s.detach(s.stream()) {
		return false
	}

	s.log("xmpp session awaiting resumption", "device", s.login.Device)
	s.srv.handler.Lost(s)
	s.stream().released.Set()
	timeout := time.NewTimer(s.srv.cfg.resumeWindow())
	defer timeout.Stop()

	for {
		select {
		case c := <-s.resumes:
			err := s.attach(c)
			c.result <- err
			if err == nil {
				return true
			}
		case <-timeout.C:
			s.close(nil)
		case <-s.reading.Done():
			return false
		}
	}
}

// attach resumes the session on a new connection. It first handles all stanzas from the old one, so
// that the reported count is final, and then replays the unacknowledged outbound stanzas.
func (s *Session) attach(c resumeRequest) error {
	if !s.in.waitIdle(s.reading) {
		return context.DeadlineExceeded
	}

	s.mu.Lock()
	n := c.h - s.sm.acked
	if n > s.sm.unacked() {
		defer s.mu.Unlock()
		return handledCountTooHigh(c.h, s.sm.sent)
	}

	tokens := s.sm.ack(n)
	s.sm.dropRings()
	s.sm.ackRequestedAt = time.Time{}
	s.sm.ackDue = false
	s.sm.ackRequests = 0

	resumed := element.New(xmpp.NSSM, "resumed").Set("previd", s.id).Set("h", formatH(s.sm.handled))
	s.sm.replay = element.AppendXML(nil, resumed, xmpp.NSClient)
	rest := s.sm.unackedXML
	for _, x := range s.sm.unackedStanzas {
		s.sm.replay = s.appendDelayed(s.sm.replay, rest[:x.size], x.at)
		rest = rest[x.size:]
	}

	if len(s.sm.unackedXML) > 0 {
		s.sm.replay = s.sm.appendRequest(s.sm.replay)
	}

	s.sm.detached = false
	s.st.Store(c.st)
	s.mu.Unlock()

	c.st.raw.SetReadDeadline(time.Time{}) // clear the negotiation deadline
	s.acked(tokens)
	s.srv.handler.Back(s)
	s.wakeWriter()
	return nil
}

// appendDelayed appends a replayed stanza. Messages get a delay stamp with their original time
// (XEP-0198 §5, XEP-0203).
func (s *Session) appendDelayed(data, stanza []byte, at time.Time) []byte {
	const end = "</message>"
	open, ok := bytes.CutSuffix(stanza, []byte(end))
	if !ok || at.IsZero() {
		return append(data, stanza...)
	}
	return append(element.AppendXML(append(data, open...), xmpp.Delay(at, s.Domain()), xmpp.NSClient), end...)
}

// resume handles <resume/>. A resumable session on this node continues. Any other session is ended
// first, so that no stanza is in flight when the handler reports the count.
func (st *xmlStream) resume(ctx context.Context, el *element.Element) error {
	id := el.Attr("previd")
	if old := st.srv.Session(id); old != nil && old.Account() == st.login.Account {
		h, err := strconv.ParseUint(el.Attr("h"), 10, 32)
		if err == nil && old.detach(old.stream()) {
			st.passClientState(old)
			err = old.resumeOn(ctx, st, uint32(h))
			if _, refused := errors.AsType[stream.Error](err); refused || errors.Is(err, errResumed) {
				return err
			}
		}

		old.Close(stream.Conflict)
		if !lifetime.Wait(ctx, old.ended) {
			return stream.SystemShutdown
		}
	}

	failed := smFailed(stanza.ItemNotFound)
	if h, ok := st.srv.handler.Resume(ctx, st.login.Account, id); ok {
		failed.Set("h", formatH(h))
	}
	return st.send(failed)
}

// resumeOn gives a detached session another connection. If that succeeds the error is errResumed.
func (s *Session) resumeOn(ctx context.Context, st *xmlStream, h uint32) error {
	c := resumeRequest{st, h, make(chan error, 1)}
	select {
	case s.resumes <- c:
	case <-s.reading.Done():
		return ErrClosed
	case <-ctx.Done():
		return stream.SystemShutdown
	}

	if err := <-c.result; err != nil {
		return err
	}
	return errResumed
}
