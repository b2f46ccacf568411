// SPDX-License-Identifier: Apache-2.0

package oauth

import (
	"encoding/json"
	"errors"
	"strings"

	"github.com/emersion/go-sasl"
)

// xoauth2 is the predecessor of OAUTHBEARER that Google and Microsoft use.
const xoauth2 = "XOAUTH2"

// Bearer is a SASL client for XOAUTH2 and OAUTHBEARER (RFC 7628).
type Bearer struct {
	User, Token string
	Judged      func(accepted bool) // see ReportAuthResult; may be nil

	standard bool // OAUTHBEARER
}

var errNoOAuthMechanism = errors.New("the mail server doesn't support OAuth; choose a password, or ask its administrator")

// Choose picks the mechanism that the server offers.
func (b Bearer) Choose(offers func(string) bool) (sasl.Client, error) {
	switch {
	case offers(xoauth2):
	case offers(sasl.OAuthBearer):
		b.standard = true
	default:
		return nil, errNoOAuthMechanism
	}
	return b, nil
}

// Start implements sasl.Client.
func (b Bearer) Start() (mechanism string, first []byte, err error) {
	if strings.ContainsAny(b.User+b.Token, "\x00\x01\r\n") {
		return "", nil, errors.New("the username or token contains invalid characters")
	}
	if b.standard {
		name := strings.NewReplacer("=", "=3D", ",", "=2C").Replace(b.User)
		return sasl.OAuthBearer, []byte("n,a=" + name + ",\x01auth=Bearer " + b.Token + "\x01\x01"), nil
	}
	return xoauth2, []byte("user=" + b.User + "\x01auth=Bearer " + b.Token + "\x01\x01"), nil
}

// Next implements sasl.Client. A challenge always means that the token was rejected, and the caller
// must close the connection.
func (b Bearer) Next(challenge []byte) ([]byte, error) {
	var response struct {
		Status string `json:"status"`
	}

	_ = json.Unmarshal(challenge, &response) // without a status there is nothing to add
	why := "the access token was rejected"
	if response.Status != "" && len(response.Status) < 100 {
		why += " (" + response.Status + ")"
	}
	return nil, &Error{Why: why, Final: true}
}

// ReportAuthResult implements maildial.AuthResultReceiver by calling Judged.
func (b Bearer) ReportAuthResult(accepted bool) {
	if b.Judged != nil {
		b.Judged(accepted)
	}
}

// NewPasswordClient returns a SASL client for PLAIN or LOGIN, whichever the server offers.
func NewPasswordClient(user, password string, offers func(string) bool) (sasl.Client, error) {
	switch {
	case password == "":
		return nil, &Error{Why: "the account has no password yet", Final: true}
	case offers(sasl.Plain):
		return sasl.NewPlainClient("", user, password), nil
	case offers(sasl.Login):
		return loginClient{sasl.NewLoginClient(user, password), user, password}, nil
	}
	return nil, &Error{Why: "the mail server doesn't support password sign-in", Final: true}
}

// loginClient supports both the SASL LOGIN mechanism and the IMAP LOGIN command.
type loginClient struct {
	sasl.Client
	user, password string
}

// Login returns the arguments for the IMAP LOGIN command.
func (c loginClient) Login() (user, password string) { return c.user, c.password }
