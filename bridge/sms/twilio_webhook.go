// SPDX-License-Identifier: Apache-2.0

package sms

import (
	"cmp"
	"crypto/hmac"
	"crypto/sha1"
	"encoding/base64"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
)

func (t twilio) Parse(r *http.Request) (message, error) {
	signature, err := base64.StdEncoding.DecodeString(r.Header.Get("X-Twilio-Signature"))
	if err != nil || len(signature) != sha1.Size {
		return message{}, errUnsigned
	}
	if err := r.ParseForm(); err != nil {
		return message{}, err
	}
	if !t.signed(r, signature) {
		return message{}, errUnsigned
	}

	field := r.PostForm.Get
	if r.URL.Query().Has(refParam) {
		code, _ := strconv.Atoi(field("ErrorCode"))
		return message{Report: twilioReport(field("MessageSid"), field("MessageStatus"), code)}, nil
	}

	media, _ := strconv.Atoi(field("NumMedia"))
	return message{
		Incoming: cmp.Or(field("SmsStatus"), "received") == "received", // not a report about another application's text
		ID:       field("MessageSid"),
		From:     field("From"),
		To:       field("To"),
		Text:     field("Body"),
		Media:    media,
	}, nil
}

// signed verifies a signature against the public URL, which a reverse proxy may have rewritten in the
// request. Twilio signs it with or without its port.
func (t twilio) signed(r *http.Request, signature []byte) bool {
	u, err := url.Parse(t.webhook)
	if err != nil {
		return false
	}
	u.RawQuery = r.URL.RawQuery

	port := ":" + cmp.Or(u.Port(), map[string]string{"http": "80", "https": "443"}[u.Scheme])
	name := strings.TrimSuffix(u.Host, port)
	return slices.ContainsFunc([]string{name, name + port}, func(host string) bool {
		u.Host = host
		return hmac.Equal(signature, twilioSignature(t.Password, u.String(), r.PostForm))
	})
}

// twilioSignature returns the HMAC-SHA1 of a URL followed by the sorted parameters.
func twilioSignature(token, address string, form url.Values) []byte {
	mac := hmac.New(sha1.New, []byte(token))
	mac.Write([]byte(address))
	for _, name := range slices.Sorted(maps.Keys(form)) {
		for _, value := range slices.Compact(slices.Sorted(slices.Values(form[name]))) {
			mac.Write([]byte(name + value))
		}
	}
	return mac.Sum(nil)
}
