// SPDX-License-Identifier: Apache-2.0

package mailtest

import (
	"errors"
	"strings"

	"github.com/emersion/go-sasl"
)

const xoauth2 = "XOAUTH2"

// saslServer returns the server for a mechanism. errRejected is the error that login returns for an
// invalid token.
func (s *FakeServer) saslServer(mechanism string, errRejected error, login func(SignIn) error) (sasl.Server, error) {
	switch mechanism {
	case sasl.Plain:
		return sasl.NewPlainServer(func(_, user, password string) error {
			return login(SignIn{User: user, Password: password})
		}), nil
	case xoauth2:
		return &tokenServer{challenge: s.profile.challenge, errRejected: errRejected, login: login}, nil
	}
	return nil, errNotImplemented
}

// tokenServer is the server's side of XOAUTH2
// (developers.google.com/workspace/gmail/imap/xoauth2-protocol).
type tokenServer struct {
	challenge   string
	errRejected error
	login       func(SignIn) error
	refusal     error // returned after the challenge
}

func (t *tokenServer) Next(response []byte) (challenge []byte, done bool, err error) {
	if t.refusal != nil {
		return nil, false, t.refusal
	}
	if response == nil {
		return []byte{}, false, nil
	}

	var in SignIn
	for part := range strings.SplitSeq(string(response), "\x01") {
		if user, ok := strings.CutPrefix(part, "user="); ok {
			in.User = user
		}
		if token, ok := strings.CutPrefix(part, "auth=Bearer "); ok {
			in.Token = token
		}
	}

	err = t.login(in)
	if err != nil && errors.Is(err, t.errRejected) && t.challenge != "" {
		t.refusal = err
		return []byte(t.challenge), false, nil
	}
	return nil, err == nil, err
}
