// SPDX-License-Identifier: Apache-2.0

package sms

import (
	"bytes"
	"context"
	"crypto/hmac"
	"fmt"
	"io"
	"mime"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"golang.org/x/text/encoding/htmlindex"

	"refdesk/cluster/desk"
)

// kannel talks to the HTTP interface of Kannel's smsbox.
type kannel struct {
	account
	withoutArchive
}

const kannelConfig = `# Add these two lines to the smsbox group of kannel.conf.
# Without them, texts are lost while the desk is unavailable.
http-request-retry = 17280
http-queue-delay = 5

# Replace PASSWORD with the one that you gave refdesk.
group = sendsms-user
username = "%s"
password = "PASSWORD"
max-messages = 25
concatenation = true

# Kannel sends no SNI. Behind Caddy, set default_sni to this URL's host.
group = sms-service
keyword = default
catch-all = true
max-messages = 0
send-sender = true
post-url = "%s&id=%%I&time=%%T"
`

func (k kannel) Instructions() string { return fmt.Sprintf(kannelConfig, k.User, k.callback()) }

func (k kannel) callback() string { return k.webhook + "?secret=" + k.Inbound }

func (k kannel) sendSMS(ctx context.Context, query url.Values) (response, error) {
	query.Set("username", k.User)
	query.Set("password", k.Password)

	separator := "?"
	if strings.Contains(k.URL, "?") {
		separator = "&"
	}
	return k.request(ctx, k.URL+separator+query.Encode(), nil, false)
}

// Check submits a text without a recipient. Kannel objects to that only after authentication.
func (k kannel) Check(ctx context.Context) error {
	resp, err := k.sendSMS(ctx, url.Values{})
	if err == nil && (resp.status != http.StatusBadRequest || !bytes.Contains(resp.body, []byte("receiver"))) {
		return statusError(resp.status)
	}
	return err
}

// gsmAlphabet has the characters of the default alphabet and its extension table (3GPP TS 23.038).
const gsmAlphabet = "@£$¥èéùìòÇ\nØø\rÅåΔ_ΦΓΛΩΠΨΣΘΞÆæßÉ !\"#¤%&'()*+,-./0123456789:;<=>?" +
	"¡ABCDEFGHIJKLMNOPQRSTUVWXYZÄÖÑÜ§¿abcdefghijklmnopqrstuvwxyzäöñüà^{}\\[~]|€"

func (k kannel) Send(ctx context.Context, to, text, ref string) desk.ReportSMS {
	query := url.Values{
		"from":     {k.Number},
		"to":       {to},
		"text":     {text},
		"charset":  {"UTF-8"},
		"dlr-mask": {"31"},
		"dlr-url":  {k.callback() + "&" + refParam + "=" + ref + "&status=%d"},
	}
	if strings.Trim(text, gsmAlphabet) != "" {
		query.Set("coding", "2") // UCS-2
	}

	resp, err := k.sendSMS(ctx, query)
	switch {
	case err != nil:
		return failedRequest(err)
	case resp.status == http.StatusAccepted && bytes.HasPrefix(resp.body, []byte("3:")): // "Queued for later delivery"
		return desk.ReportSMS{State: desk.OutSent, AtGateway: true, Why: "Kannel has no connection to the carrier"}
	case resp.status == http.StatusAccepted:
		return desk.ReportSMS{State: desk.OutSent}
	case resp.status == http.StatusForbidden && bytes.HasPrefix(resp.body, []byte("Not routable")):
		return desk.ReportSMS{State: desk.OutFailed, Why: "Kannel has no route to this number"}
	case resp.status == http.StatusServiceUnavailable && bytes.HasPrefix(resp.body, []byte("Temporal failure")):
		return desk.ReportSMS{State: desk.OutDeferred, Why: "Kannel's queue is full"}
	}
	return rejectedRequest(resp.status)
}

// kannelReports maps the types of delivery reports to outcomes.
var kannelReports = map[string]desk.ReportSMS{
	"1":  {State: desk.OutDelivered},
	"2":  {State: desk.OutFailed, Why: "the phone was unreachable", Explained: true},
	"4":  {State: desk.OutSent},
	"8":  {State: desk.OutSent},
	"16": {State: desk.OutFailed, Why: "the carrier rejected it"},
	"34": {State: desk.OutFailed, Why: "it expired at the carrier", Explained: true},
}

func (k kannel) Parse(r *http.Request) (message, error) {
	query := r.URL.Query()
	if !hmac.Equal([]byte(query.Get("secret")), []byte(k.Inbound)) {
		return message{}, errUnsigned
	}
	if query.Has(refParam) {
		return message{Report: kannelReports[query.Get("status")]}, nil
	}

	body, err := io.ReadAll(r.Body)
	if err != nil {
		return message{}, err
	}

	m := message{Incoming: true, ID: query.Get("id"), From: r.Header.Get("X-Kannel-From"), To: r.Header.Get("X-Kannel-To")}
	if seconds, err := strconv.ParseUint(query.Get("time"), 10, 33); err == nil {
		m.At = time.Unix(int64(seconds), 0)
	}

	text, ok := decodeKannelText(r.Header, body)
	m.Text = text
	if !ok {
		m.Media = 1 // such as an MMS notification
	}
	return m, nil
}

// decodeKannelText converts a body to UTF-8. It returns false for binary data.
func decodeKannelText(header http.Header, body []byte) (string, bool) {
	mediaType, params, _ := mime.ParseMediaType(header.Get("Content-Type"))
	charset := params["charset"]
	switch {
	case charset != "":
	case header.Get("X-Kannel-Coding") == "2":
		charset = "utf-16be"
	case mediaType == "application/octet-stream":
		return "", false
	default:
		charset = "utf-8"
	}

	encoding, err := htmlindex.Get(charset)
	if err != nil {
		return "", false
	}
	text, err := encoding.NewDecoder().Bytes(body)
	return string(text), err == nil
}
