// SPDX-License-Identifier: Apache-2.0

package c2s

import (
	"context"
	"encoding/base64"
	"errors"

	"mellium.im/xmpp/stream"

	"refdesk/gateway/auth"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// maxFailedLogins is how often a client may fail to sign in on one stream (RFC 6120 §6.4.5).
const maxFailedLogins = 5

// signIn performs a SASL exchange that begins with <auth/> (RFC 6120 §6.4). After a failure the
// client can try again on the same stream.
func (st *xmlStream) signIn(ctx context.Context, el *element.Element) error {
	if !st.maySignIn() {
		return st.saslFailed(auth.EncryptionNeeded)
	}

	x, err := st.srv.auth.Begin(el.Attr("mechanism"), st.remote)
	if err != nil {
		return st.saslError(err)
	}

	for {
		response, err := decodeSASL(el)
		if err != nil {
			return st.saslFailed(auth.IncorrectEncoding)
		}

		data, done, err := x.Next(ctx, response)
		if err != nil {
			return st.saslError(err)
		}
		if done {
			return st.signedIn(x.Login(), data)
		}
		if err := st.send(encodeSASL("challenge", data)); err != nil {
			return err
		}

		el, err = st.rd.Next()
		if err != nil {
			return err
		}

		switch {
		case el.Is(xmpp.NSSASL, "response"):
		case el.Is(xmpp.NSSASL, "abort"):
			return st.saslFailed(auth.Aborted)
		case el.Space == xmpp.NSSASL:
			return st.saslFailed(auth.MalformedRequest)
		default:
			return withText(stream.NotAuthorized, "sign in first")
		}
	}
}

// signedIn sends <success/> and restarts the stream.
func (st *xmlStream) signedIn(login auth.Login, data []byte) error {
	st.login = login
	if err := st.send(encodeSASL("success", data)); err != nil {
		return err
	}
	st.rd.SetLimits(st.srv.cfg.After)
	st.rd.Restart()
	return errRestart
}

// saslError tells the client why its sign-in failed. Internal causes only go to the log.
func (st *xmlStream) saslError(err error) error {
	f, ok := errors.AsType[*auth.Failure](err)
	if !ok {
		f = &auth.Failure{Condition: auth.TemporaryFailure, Err: err}
	}
	if f.Err != nil {
		st.srv.log.Warn("xmpp sign-in not possible", "err", f.Err)
	}
	if errors.Is(err, auth.ErrDirectoryUnavailable) { // clients stop reconnecting after any SASL failure, even a temporary one
		return withText(stream.InternalServerError, "the directory is unavailable; try again later")
	}
	return st.saslFailed(f.Condition)
}

// passwordHint accompanies every <not-authorized/>, so it reveals nothing about the account.
const passwordHint = "Authentication failed. Use a client password from Your account on the staff pages, not your web password."

func (st *xmlStream) saslFailed(c auth.SASLCondition) error {
	st.failedLogins++

	failure := element.New(xmpp.NSSASL, "failure").Add(element.New(xmpp.NSSASL, string(c)))
	if c == auth.NotAuthorized {
		failure.Add(element.Text(xmpp.NSSASL, "text", passwordHint))
	}
	if err := st.send(failure); err != nil {
		return err
	}
	if st.failedLogins >= maxFailedLogins {
		return withText(stream.PolicyViolation, "too many attempts to sign in")
	}
	return nil
}

// decodeSASL returns the message within <auth/> or <response/>. An <auth/> without content has
// none, and "=" stands for an empty message (RFC 6120 §6.4.2).
func decodeSASL(el *element.Element) ([]byte, error) {
	text := el.Content()
	if text == "" && el.Local == "auth" {
		return nil, nil
	}
	if text == "" || text == "=" {
		return []byte{}, nil
	}
	return base64.StdEncoding.DecodeString(text)
}

func encodeSASL(local string, data []byte) *element.Element {
	return element.Text(xmpp.NSSASL, local, base64.StdEncoding.EncodeToString(data))
}
