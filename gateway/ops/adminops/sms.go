// SPDX-License-Identifier: Apache-2.0

package adminops

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/url"
	"regexp"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/egress"
	"refdesk/gateway/wording"
)

// SMSGateways is the service that talks to the gateways of SMS numbers.
type SMSGateways interface {
	// Seal returns a number's sealed secrets with a new password.
	Seal(n *desk.SMSNumber, password string) []byte
	// Instructions returns the configuration for a number's gateway.
	Instructions(n *desk.SMSNumber) string
	// Check verifies the connection and the credentials without sending a text.
	Check(ctx context.Context, number string) error
}

// SMSChange adds or edits an SMS number. Empty fields keep their values, or get the defaults.
type SMSChange struct {
	New                         bool
	Number, Display             string
	Gateway, Department         string
	URL, User, Secret, DailyCap string
	AutoReply                   *string // "" turns it off
	NoDisplay                   bool    `json:",omitempty"` // show the number without spacing
}

const defaultKannelURL = "http://127.0.0.1:13013/cgi-bin/sendsms"

var (
	twilioSID  = regexp.MustCompile(`^AC[0-9a-fA-F]{32}$`)
	kannelUser = regexp.MustCompile(`^[\w.@-]+$`)
)

var smsMessages = errorMessages{
	"invalid sms_number":   "Enter the number with its country code, such as +1 202 555 0100, or a short code.",
	"exists sms_number":    "That number is already connected.",
	"not-found sms_number": "That number is not connected.",
	"busy sms_number":      fmt.Sprintf("A desk can have up to %d numbers.", desk.MaxSMSNumbers),
	"gateway":              "Choose the gateway: twilio or kannel.",
	"cap":                  fmt.Sprintf("Enter a daily cap from 1 to %d.", desk.MaxSMSDailyCap),
	"reply":                fmt.Sprintf("The automatic reply can have up to %d characters.", desk.MaxSMSLength),
	"secret":               "Enter Twilio's auth token or Kannel's sendsms password. It is needed again when the gateway, URL or user changes.",
	"url":                  "Enter a URL without credentials, such as " + defaultKannelURL + ". Twilio needs HTTPS.",
}

// SMSNumber returns a connected number.
func (m Manager) SMSNumber(ctx context.Context, number string) (*desk.SMSNumber, error) {
	n, err := read(ctx, m, desk.Reader.SMSNumber, number)
	return n, smsMessages.explain(err)
}

// SetSMSNumber connects a number or changes it, and returns the result.
func (m Manager) SetSMSNumber(ctx context.Context, service SMSGateways, x SMSChange) (*desk.SMSNumber, error) {
	n, err := m.smsNumberToChange(ctx, x)
	if err != nil {
		return nil, err
	}

	before := n.Settings
	if err := x.applyTo(&n.Settings); err != nil {
		return nil, err
	}
	d, err := m.Department(ctx, n.Settings.Department)
	if err != nil {
		return nil, err
	}
	n.Settings.Department = d.ID

	// A stored secret must not be sent to a server for which it was not entered.
	moved := before.Gateway != n.Settings.Gateway || before.URL != n.Settings.URL || before.User != n.Settings.User
	if secret := strings.TrimSpace(x.Secret); secret != "" {
		n.Sealed = service.Seal(n, secret)
	} else if moved {
		return nil, smsMessages.invalid("secret")
	}

	return n, m.withoutKey().commit(ctx, &desk.SetSMSNumber{Settings: n.Settings, Sealed: n.Sealed, New: x.New}, smsMessages)
}

// maxShortCode is the length of the longest number that needs no country code.
const maxShortCode = 8

func (m Manager) smsNumberToChange(ctx context.Context, x SMSChange) (*desk.SMSNumber, error) {
	if !x.New {
		return m.SMSNumber(ctx, x.Number)
	}

	number, ok := desk.ParsePhone(x.Number)
	switch {
	case !ok || (number[0] != '+' && len(number) > maxShortCode):
		return nil, invalid(desk.FieldSMSNumber, smsMessages["invalid sms_number"])
	case strings.TrimSpace(x.Department) == "":
		return nil, invalid(desk.FieldDepartment, "Choose the department that answers the texts.")
	}

	return &desk.SMSNumber{Settings: desk.SMSSettings{
		Number:    number,
		Display:   wording.OneLine(x.Number),
		DailyCap:  desk.DefaultSMSDailyCap,
		AutoReply: desk.DefaultSMSReply,
	}}, nil
}

func (x SMSChange) applyTo(s *desk.SMSSettings) (err error) {
	if gateway := desk.SMSGateway(normalizeID(x.Gateway)); gateway != s.Gateway && gateway != "" {
		if gateway == desk.SMSDemo {
			return smsMessages.invalid("gateway")
		}
		s.Gateway = gateway
		s.URL = ""
		s.User = ""
	}

	if x.NoDisplay {
		s.Display = s.Number
	}

	s.Display = cmp.Or(wording.OneLine(x.Display), s.Display)
	s.Department = cmp.Or(x.Department, s.Department)
	s.URL = cmp.Or(strings.TrimSpace(x.URL), s.URL)
	s.User = cmp.Or(strings.TrimSpace(x.User), s.User)
	if x.AutoReply != nil {
		s.AutoReply = wording.OneLine(*x.AutoReply)
	}
	if number, _ := desk.ParsePhone(s.Display); number != s.Number {
		return invalid(desk.FieldSMSNumber, "Only the spacing of a number can be changed. Connect the new number separately.")
	}

	if limit := strings.TrimSpace(x.DailyCap); limit != "" {
		if s.DailyCap, err = strconv.ParseUint(limit, 10, 32); err != nil {
			return smsMessages.invalid("cap")
		}
	}
	return completeGateway(s)
}

// completeGateway fills in the defaults of a gateway's URL and user, and validates them.
func completeGateway(s *desk.SMSSettings) error {
	switch s.Gateway {
	case desk.SMSKannel:
		s.URL = cmp.Or(s.URL, defaultKannelURL)
		s.User = cmp.Or(s.User, "refdesk")
		if !kannelUser.MatchString(s.User) {
			return invalid("user", "Enter Kannel's sendsms user, without spaces or quotes.")
		}
	case desk.SMSTwilio:
		if !twilioSID.MatchString(s.User) {
			return invalid("user", "Enter Twilio's account SID, which starts with AC and has 34 characters.")
		}
	case desk.SMSDemo:
	default:
		return smsMessages.invalid("gateway")
	}
	if s.URL == "" {
		return nil
	}

	u, err := url.Parse(s.URL)
	if err != nil || u.Host == "" || u.User != nil || u.Fragment != "" || strings.Contains(u.RawQuery, "pass") {
		return smsMessages.invalid("url")
	}
	allowsHTTP := s.Gateway == desk.SMSKannel || egress.IsLoopback(u.Hostname())
	if u.Scheme != "https" && (u.Scheme != "http" || !allowsHTTP) {
		return smsMessages.invalid("url")
	}

	if s.Gateway == desk.SMSKannel && strings.Trim(u.Path, "/") == "" {
		s.URL = u.JoinPath("cgi-bin", "sendsms").String()
	}
	return nil
}

// TestSMSNumber checks a number's gateway, and returns a description of the result. Any warning
// follows on a second line.
func (m Manager) TestSMSNumber(ctx context.Context, service SMSGateways, number string) (string, error) {
	n, err := m.SMSNumber(ctx, number)
	if err != nil {
		return "", err
	}

	var doubt interface{ Warning() string }
	if err := service.Check(ctx, number); err != nil && !errors.As(err, &doubt) {
		return "", invalid("gateway", "The test failed: "+err.Error()+".")
	}

	result := "The gateway accepts the credentials. "
	if n.LastReceived == 0 {
		result += "No text has arrived yet. "
	}
	result += "To test delivery, text " + n.Settings.Display + " from a phone and answer the ticket."
	if doubt != nil {
		result += "\nWarning: " + doubt.Warning()
	}
	return result, nil
}

// RemoveSMSNumber disconnects a number.
func (m Manager) RemoveSMSNumber(ctx context.Context, number string) error {
	n, err := m.SMSNumber(ctx, number)
	if err != nil {
		return err
	}
	return m.commit(ctx, &desk.RemoveSMSNumber{Number: n.Settings.Number}, smsMessages)
}
