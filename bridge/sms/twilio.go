// SPDX-License-Identifier: Apache-2.0

package sms

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"refdesk/cluster/desk"
)

// twilio talks to Twilio's Programmable Messaging API.
type twilio struct{ account }

const (
	twilioAPI = "https://api.twilio.com"
	// twilioRetries makes Twilio retry a webhook after timeouts and server errors.
	twilioRetries = "#rc=5&rp=ct,rt,5xx"
	// maxTwilioPages limits one listing, at 200 texts a page.
	maxTwilioPages = 500
)

func (t twilio) Instructions() string {
	return "In the Twilio Console, open the number's messaging configuration and set:\n\n" +
		"A message comes in: Webhook\n" +
		"URL: " + t.webhook + twilioRetries + "\n" +
		"Method: HTTP POST\n"
}

func (t twilio) origin() string { return cmp.Or(strings.TrimSuffix(t.URL, "/"), twilioAPI) }

func (t twilio) resource(path string) string {
	return t.origin() + "/2010-04-01/Accounts/" + url.PathEscape(t.User) + path
}

func (t twilio) get(ctx context.Context, address string, result any) error {
	resp, err := t.request(ctx, address, nil, true)
	if err == nil && (resp.status != http.StatusOK || json.Unmarshal(resp.body, result) != nil) {
		return statusError(resp.status)
	}
	return err
}

// twilioNumber is an IncomingPhoneNumber resource.
type twilioNumber struct {
	Capabilities struct{ SMS bool }

	URL         string `json:"sms_url"`
	Method      string `json:"sms_method"`
	Application string `json:"sms_application_sid"`
}

func (t twilio) Check(ctx context.Context) error {
	var found struct {
		Numbers []twilioNumber `json:"incoming_phone_numbers"`
	}
	err := t.get(ctx, t.resource("/IncomingPhoneNumbers.json?PhoneNumber="+url.QueryEscape(t.Number)), &found)

	isShortCode := !strings.HasPrefix(t.Number, "+") // those are not on this list
	switch {
	case err != nil || isShortCode:
		return err
	case len(found.Numbers) == 0:
		return errors.New("the Twilio account does not have this number")
	}
	return t.checkNumber(found.Numbers[0])
}

func (t twilio) checkNumber(n twilioNumber) error {
	address, _, _ := strings.Cut(n.URL, "#")
	switch {
	case !n.Capabilities.SMS:
		return errors.New("this Twilio number can't send or receive texts")
	case n.Application != "" || address != t.webhook:
		return checkWarning("the number's own webhook does not point to the desk. That is fine if its Messaging Service " +
			"or TwiML app does. One of them must send HTTP POST to " + t.webhook + twilioRetries)
	case n.Method == http.MethodGet:
		return errors.New("the number's webhook at Twilio must be HTTP POST to " + t.webhook + twilioRetries)
	}
	return nil
}

func (t twilio) Fetch(ctx context.Context, id string) (message, error) {
	var found twilioMessage
	if err := t.get(ctx, t.resource("/Messages/"+url.PathEscape(id)+".json"), &found); err != nil {
		return message{}, err
	}
	return found.message()
}

// twilioMessage is a Message resource.
type twilioMessage struct {
	SID       string `json:"SID"`
	From      string `json:"From"`
	To        string `json:"To"`
	Body      string `json:"Body"`
	Status    string `json:"Status"`
	Direction string `json:"Direction"`

	Created   string `json:"date_created"`
	Media     string `json:"num_media"`
	ErrorCode int    `json:"error_code"`
}

func (t twilio) Send(ctx context.Context, to, text, ref string) desk.ReportSMS {
	resp, err := t.request(ctx, t.resource("/Messages.json"), url.Values{
		"From":           {t.Number},
		"To":             {to},
		"Body":           {text},
		"StatusCallback": {t.webhook + "?" + refParam + "=" + ref + twilioRetries},
	}, true)
	if err != nil {
		return failedRequest(err)
	}

	var created twilioMessage
	var problem struct{ Code int }
	switch {
	case resp.status == http.StatusCreated && json.Unmarshal(resp.body, &created) == nil:
		return twilioReport(created.SID, created.Status, created.ErrorCode)
	case resp.status == http.StatusBadRequest && json.Unmarshal(resp.body, &problem) == nil:
		return twilioReport("", "failed", problem.Code)
	}
	return rejectedRequest(resp.status)
}

// twilioFailures explains error codes. Twilio's own messages quote the patron's number.
var twilioFailures = map[int]desk.ReportSMS{
	21408: {Why: "the account may not text this country"},
	21606: {Why: "the library's number can't send texts", Blocked: true},
	21608: {Why: "a trial account can text only verified numbers", Blocked: true},
	21610: {Why: "the patron has opted out", OptedOut: true, Explained: true},
	30002: {Why: "the account is suspended", Blocked: true},
	30003: {Why: "the phone was unreachable", Explained: true},
	30005: {Why: "the number is not in use", Explained: true},
	30006: {Why: "the number can't receive texts", Explained: true},
	30007: {Why: "it was filtered as spam"},
	30032: {Why: "the library's toll-free number is not verified", Blocked: true},
	30034: {Why: "the library's number is not registered for A2P 10DLC", Blocked: true},
}

func twilioReport(sid, status string, code int) desk.ReportSMS {
	switch status {
	case "delivered", "read":
		return desk.ReportSMS{State: desk.OutDelivered, GatewayID: sid}
	case "failed", "undelivered", "canceled":
		report := twilioFailures[code]
		report.State = desk.OutFailed
		report.GatewayID = sid
		report.Why = fmt.Sprintf("%s (Twilio error %d)", cmp.Or(report.Why, "it was rejected"), code)
		return report
	}
	return desk.ReportSMS{State: desk.OutSent, GatewayID: sid}
}

// List pages until it reaches older texts. It does not filter by DateSent, which queued texts lack.
func (t twilio) List(ctx context.Context, from, to string, since time.Time) (all []message, err error) {
	query := url.Values{"PageSize": {"200"}}
	if from != "" {
		query.Set("From", from)
	}
	if to != "" {
		query.Set("To", to)
	}

	address := t.resource("/Messages.json?" + query.Encode())
	for range maxTwilioPages {
		var page struct {
			Messages []twilioMessage
			Next     string `json:"next_page_uri"`
		}
		if err := t.get(ctx, address, &page); err != nil {
			return nil, err
		}

		reachedOlder := false
		for _, listed := range page.Messages {
			m, err := listed.message()
			if err != nil {
				return nil, err
			}

			reachedOlder = m.At.Before(since.Truncate(time.Second))
			if !reachedOlder && listed.Status != "receiving" {
				all = append(all, m)
			}
		}

		if reachedOlder || !strings.HasPrefix(page.Next, "/") {
			return all, nil
		}
		address = t.origin() + page.Next
	}
	return all, fmt.Errorf("the list of texts has more than %d pages", maxTwilioPages)
}

func (m twilioMessage) message() (message, error) {
	media, _ := strconv.Atoi(m.Media)
	created, err := time.Parse(time.RFC1123Z, m.Created)
	return message{
		ID:       m.SID,
		From:     m.From,
		To:       m.To,
		Text:     m.Body,
		At:       created,
		Media:    media,
		Incoming: m.Direction == "inbound",
		Report:   twilioReport(m.SID, m.Status, m.ErrorCode),
	}, err
}
