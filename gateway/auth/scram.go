// SPDX-License-Identifier: Apache-2.0

package auth

import (
	"bytes"
	"context"
	"crypto/rand"
	"net/netip"
	"strings"
	"unicode/utf8"

	"github.com/xdg-go/scram"

	"refdesk/cluster/desk"
)

// scramExchange is the server side of SCRAM-SHA-1 (RFC 5802) or SCRAM-SHA-256 (RFC 7677). Channel
// binding is not offered.
//
// An account has one password per device, but a scram.ServerConversation verifies only one. So the
// exchange runs a conversation for each device. They share the nonce, salt and iteration count and
// therefore produce the same challenge. The one that accepts the proof identifies the device.
type scramExchange struct {
	s         *Service
	mechanism string
	network   netip.Prefix
	nonce     string // the server's part of the nonce

	step          int
	account       string
	known         bool // the account exists and has devices
	devices       []*desk.Device
	conversations []*scram.ServerConversation // parallel to devices
	login         Login
}

func newSCRAMExchange(s *Service, mechanism string, network netip.Prefix) *scramExchange {
	return &scramExchange{s: s, mechanism: mechanism, network: network, nonce: rand.Text()}
}

// Login implements Exchange.
func (x *scramExchange) Login() Login { return x.login }

// Next implements Exchange.
func (x *scramExchange) Next(ctx context.Context, response []byte) (data []byte, done bool, err error) {
	if response == nil && x.step == 0 {
		return []byte{}, false, nil
	}
	if len(response) > 4096 || !utf8.Valid(response) || bytes.IndexByte(response, 0) >= 0 {
		return nil, false, fail(MalformedRequest)
	}

	x.step++
	switch x.step {
	case 1:
		data, err = x.clientFirst(ctx, string(response))
		return data, false, err
	case 2:
		data, err = x.clientFinal(ctx, string(response))
		return data, err == nil, err
	}
	return nil, false, fail(MalformedRequest)
}

// clientFirst handles the client-first-message and returns the challenge.
func (x *scramExchange) clientFirst(ctx context.Context, msg string) ([]byte, error) {
	// A conversation without credentials parses the username and the authzid.
	parsed, _, err := x.start(msg, &desk.Device{})
	if err != nil || !validClientFirst(msg) {
		return nil, fail(MalformedRequest)
	}

	account, ok := x.s.Normalise(parsed.Username())
	if !ok {
		account = parsed.Username() // fails like any unknown account
	}
	if !x.s.ownAuthzid(parsed.AuthzID(), account) {
		return nil, fail(InvalidAuthzid)
	}

	x.account = account
	x.devices, x.known, err = x.s.devicesOf(ctx, account)
	if err != nil {
		return nil, err
	}

	var challenge []byte
	for i, device := range x.devices {
		conversation, serverFirst, err := x.start(msg, device)
		if err != nil {
			return nil, fail(MalformedRequest)
		}
		x.conversations = append(x.conversations, conversation)
		if i == 0 {
			challenge = []byte(serverFirst)
		}
	}
	return challenge, nil
}

// start begins a conversation with a device's credentials and returns its server-first-message.
func (x *scramExchange) start(clientFirst string, d *desk.Device) (*scram.ServerConversation, string, error) {
	hash := scram.SHA256
	credentials := scram.StoredCredentials{StoredKey: d.Stored256, ServerKey: d.Server256}
	if x.mechanism == ScramSHA1 {
		hash = scram.SHA1
		credentials = scram.StoredCredentials{StoredKey: d.Stored1, ServerKey: d.Server1}
	}
	credentials.KeyFactors = scram.KeyFactors{Salt: string(d.Salt), Iters: int(d.Iterations)}

	server, err := hash.NewServer(func(string) (scram.StoredCredentials, error) { return credentials, nil })
	if err != nil {
		return nil, "", err
	}

	conversation := server.WithNonceGenerator(func() string { return x.nonce }).NewConversation()
	serverFirst, err := conversation.Step(clientFirst)
	return conversation, serverFirst, err
}

// clientFinal handles the client-final-message and returns the server's signature.
func (x *scramExchange) clientFinal(ctx context.Context, msg string) ([]byte, error) {
	for i, conversation := range x.conversations {
		serverFinal, err := conversation.Step(msg)
		if err != nil && serverFinal == "" { // only syntax errors come without an "e=" response
			return nil, fail(MalformedRequest)
		}
		if conversation.Valid() && x.known {
			x.login = Login{x.account, x.devices[i].Name, x.devices[i].Created}
			return []byte(serverFinal), nil
		}
	}
	return nil, x.s.deviceFailed(ctx, x.account, x.known, x.network, fail(NotAuthorized))
}

// validClientFirst checks the rules of RFC 5802 §7 that package scram does not: the authzid,
// username and nonce must not be empty, and the nonce must be printable ASCII.
func validClientFirst(msg string) bool {
	fields := strings.Split(msg, ",")
	if len(fields) < 4 || fields[1] == "a=" || fields[2] == "n=" || fields[3] == "r=" {
		return false
	}
	return !strings.ContainsFunc(fields[3], func(r rune) bool { return r <= ' ' || r > '~' })
}
