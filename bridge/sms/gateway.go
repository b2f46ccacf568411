// SPDX-License-Identifier: Apache-2.0

package sms

import (
	"context"
	"errors"
	"net/http"
	"time"

	"refdesk/bridge/mail"
	"refdesk/cluster/desk"
)

// gateway is the service that carries the texts of one number. Its errors and reasons reach alerts,
// so they never contain secrets or patron data.
type gateway interface {
	// Instructions returns the configuration that an admin has to give the gateway.
	Instructions() string
	// Check verifies the credentials and configuration without sending a text.
	Check(ctx context.Context) error
	// Send submits a text once. The gateway's delivery reports will name ref.
	Send(ctx context.Context, to, text, ref string) desk.ReportSMS
	// Parse authenticates and decodes an incoming text or, if the URL has refParam, a delivery report.
	Parse(r *http.Request) (message, error)
	// List returns the texts since a time, newest first. An empty from or to matches any number. It
	// returns errors.ErrUnsupported if the gateway keeps no list.
	List(ctx context.Context, from, to string, since time.Time) ([]message, error)
	// Fetch returns the text with an ID, or errors.ErrUnsupported.
	Fetch(ctx context.Context, id string) (message, error)
	// Media downloads the attachments of an incoming text. It may return some along with an error.
	Media(ctx context.Context, id string) ([]mail.File, error)
}

// checkWarning is a result of Check that does not prove the configuration wrong.
type checkWarning string

func (w checkWarning) Error() string { return string(w) }

// Warning lets other packages recognise the type.
func (w checkWarning) Warning() string { return string(w) }

// message is a text as a gateway describes it.
type message struct {
	ID, From, To, Text string
	At                 time.Time // zero if unknown
	Media              int       // number of attachments
	Incoming           bool
	Report             desk.ReportSMS // of an outgoing text, without Ref
}

// refParam is the query parameter of delivery reports that has the desk.SMSRef.
const refParam = "ref"

// errUnsigned means that a request does not prove that it comes from the gateway.
var errUnsigned = errors.New("the signature or secret is missing or wrong")

// secrets is the plaintext of desk.SMSNumber.Sealed.
type secrets struct {
	Password string `json:"Password"` // Twilio's auth token, or Kannel's sendsms password
	Inbound  string `json:"Inbound"`  // authenticates Kannel's requests
}

// account is what a gateway needs to know about its number.
type account struct {
	desk.SMSSettings
	secrets
	webhook string // the desk's public URL for this number
	client  *http.Client
}

// withoutArchive implements List, Fetch and Media for gateways that store nothing.
type withoutArchive struct{}

func (withoutArchive) List(context.Context, string, string, time.Time) ([]message, error) {
	return nil, errors.ErrUnsupported
}

func (withoutArchive) Fetch(context.Context, string) (message, error) {
	return message{}, errors.ErrUnsupported
}

func (withoutArchive) Media(context.Context, string) ([]mail.File, error) {
	return nil, errors.ErrUnsupported
}
