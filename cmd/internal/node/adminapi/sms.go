// SPDX-License-Identifier: Apache-2.0

package adminapi

import (
	"context"
	"fmt"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/wording"
)

// SMSArgs are the arguments of "sms set", which also adds numbers.
type SMSArgs = adminops.SMSChange

// SMSResult is a row of "sms list".
type SMSResult struct {
	Number       string    `json:"number"`
	Gateway      string    `json:"gateway"`
	Department   string    `json:"department"`
	URL          string    `json:"url,omitempty"`
	User         string    `json:"user"`
	AutoReply    string    `json:"auto_reply"`
	DailyCap     uint64    `json:"daily_cap"`
	SentToday    uint64    `json:"sent_today"`
	Queued       int       `json:"queued"`
	LastReceived time.Time `json:"last_received,omitzero"`
	Problem      string    `json:"problem,omitempty"`
}

func (s *Server) listSMS(r desk.Reader, _ struct{}) ([]SMSResult, error) {
	now := desk.TimeOf(s.Store.Now())
	out := []SMSResult{}
	for _, n := range r.SMSNumbers() {
		row := SMSResult{
			Number:     n.Settings.Number,
			Gateway:    string(n.Settings.Gateway),
			Department: n.Settings.Department,
			URL:        n.Settings.URL,
			User:       n.Settings.User,
			AutoReply:  n.Settings.AutoReply,
			DailyCap:   n.Settings.DailyCap,
			SentToday:  n.SentToday(now),
			Queued:     len(r.SMSQueue(n.Settings.Number)),
			Problem:    wording.SMSWarning(r, n, now),
		}
		if n.LastReceived != 0 {
			row.LastReceived = n.LastReceived.Std()
		}
		out = append(out, row)
	}
	return out, nil
}

// setSMS adds or edits a number, and returns the configuration for its gateway.
func (s *Server) setSMS(ctx context.Context, x SMSArgs) (string, error) {
	n, err := s.manager().SetSMSNumber(ctx, s.Mail.SMS(), x)
	if err != nil {
		return "", err
	}
	return s.Mail.SMS().Instructions(n), nil
}

// SMSTestArgs are the arguments of "sms test".
type SMSTestArgs struct {
	ByID
	To string // a phone that gets a test text; "" = none
}

func (s *Server) testSMS(ctx context.Context, a SMSTestArgs) (string, error) {
	result, err := s.manager().TestSMSNumber(ctx, s.Mail.SMS(), a.ID)
	if err != nil || a.To == "" {
		return result, err
	}

	var warning string
	if i := strings.IndexByte(result, '\n'); i >= 0 {
		warning = result[i:]
	}

	delivered, err := s.Mail.SMS().SendTest(ctx, a.ID, a.To)
	switch {
	case err != nil:
		return "", fmt.Errorf("the test text did not go out: %w", err)
	case delivered:
		return "The test text was delivered. To test receiving, answer it." + warning, nil
	}
	return "The gateway accepted the test text. Check that it arrives, and answer it to test receiving." + warning, nil
}

func (s *Server) removeSMS(ctx context.Context, a ByID) (any, error) {
	return nil, s.manager().RemoveSMSNumber(ctx, a.ID)
}
