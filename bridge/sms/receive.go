// SPDX-License-Identifier: Apache-2.0

package sms

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	"refdesk/bridge/mail"
	"refdesk/cluster/desk"
	"refdesk/cluster/desk/locale"
	"refdesk/cluster/lib/lifetime"
)

// Twilio waits 15 seconds for a response.
const (
	receiveTimeout = 14 * time.Second
	mediaTimeout   = 9 * time.Second
	mediaInterval  = time.Second
	fetchTimeout   = 2 * time.Second
)

// languageSample is how many of a patron's texts are used to detect their language.
const languageSample = 5

// refFormat is the form of a desk.SMSRef in URLs.
const refFormat = "%d-%d-%d"

var errMalformed = &desk.Error{Code: desk.Invalid, Field: "request"}

// ServeHTTP handles a gateway's request. It responds with 200 only after the commit, and with 503 if
// the gateway should retry.
func (s *Service) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	ctx, cancel := context.WithTimeout(r.Context(), receiveTimeout)
	defer cancel()

	err := s.receive(ctx, r)
	_, tooLarge := errors.AsType[*http.MaxBytesError](err)
	switch {
	case err == nil && r.Header.Get("X-Twilio-Signature") != "":
		w.Header().Set("Content-Type", "text/xml")
		_, _ = io.WriteString(w, "<Response/>")
	case err == nil:
		w.Header().Set("Content-Type", "text/plain") // Kannel could text a body back to the patron
	case errors.Is(err, errUnsigned), desk.IsNotFound(err):
		http.Error(w, "Unknown number, or wrong signature or secret.", http.StatusForbidden)
	case tooLarge, errors.Is(err, &desk.Error{Code: desk.Invalid, Field: desk.FieldText}):
		http.Error(w, "The text is too long.", http.StatusRequestEntityTooLarge)
	case errors.Is(err, &desk.Error{Code: desk.Invalid}):
		http.Error(w, "The request is malformed, or lacks the sender or the message ID.", http.StatusBadRequest)
	default:
		http.Error(w, "Not stored. Try again.", http.StatusServiceUnavailable)
	}
}

func (s *Service) receive(ctx context.Context, r *http.Request) error {
	n, g, err := s.connect(ctx, r.PathValue("number"))
	if err != nil {
		return err
	}

	m, err := g.Parse(r)
	if err != nil {
		return errors.Join(errMalformed, err)
	}
	if !m.Incoming {
		return s.receiveReport(ctx, n, r.URL.Query().Get(refParam), m.Report)
	}

	// Kannel posts the texts for all its numbers to one URL.
	addressed, err := s.number(ctx, normalizePhone(senderOf(m.To), n.Settings.Number))
	if desk.IgnoreNotFound(err) != nil {
		return err
	}
	if err == nil && sameAccount(n.Settings, addressed.Settings) {
		n = addressed
	}

	if _, err = s.ingest(ctx, n, g, m); err != nil {
		s.cfg.Log.WarnContext(ctx, "failed to store an incoming text", "number", n.Settings.Number, "err", err)
	}
	return err
}

func sameAccount(a, b desk.SMSSettings) bool {
	return a.Gateway == b.Gateway && a.URL == b.URL && (a.User == b.User || a.Gateway == desk.SMSKannel)
}

func (s *Service) receiveReport(ctx context.Context, n *desk.SMSNumber, ref string, report desk.ReportSMS) error {
	if _, err := fmt.Sscanf(ref, refFormat, &report.Ref.Ticket, &report.Ref.Entry, &report.Ref.Seq); err != nil {
		return errMalformed
	}

	report.Number = n.Settings.Number
	_, err := s.commit(ctx, &report)
	return err
}

// ingest commits an incoming text, unless that has been done before.
func (s *Service) ingest(ctx context.Context, n *desk.SMSNumber, g gateway, m message) (desk.Result, error) {
	x := &desk.IngestSMS{Number: n.Settings.Number, ID: m.ID, Phone: senderOf(m.From), Text: m.Text}
	known, err := desk.Get(ctx, s.store, s.actor, func(r desk.Reader) bool {
		if r.SMSIngested(x.Number, x.ID) {
			return true
		}

		x.Phone, x.Aliases = s.identify(x.Phone, x.Number)
		if desk.IsSMSStop(x.Text) {
			x.Confirmation = optOutConfirmation(r.RecentSMSFrom(x.Number, x.Phone))
		}
		return false
	})
	if err != nil || known {
		return desk.Result{}, err
	}

	x.PhoneHash = s.phoneHash(x.Phone, x.Number)
	x.Sent = sentAt(ctx, g, m)

	files := s.download(ctx, g, m)
	x.Incomplete = len(files) < m.Media
	if len(files) > 0 {
		if err := s.cfg.KeepFiles(ctx, x, files); err != nil {
			return desk.Result{}, err
		}
	}
	return s.commit(ctx, x)
}

// sentAt returns when the gateway received a text, or 0. Twilio's webhooks do not say.
func sentAt(ctx context.Context, g gateway, m message) desk.Time {
	ctx, cancel := context.WithTimeout(ctx, fetchTimeout)
	defer cancel()

	if m.At.IsZero() {
		m, _ = g.Fetch(ctx, m.ID) // a failure must not hold up the text
	}
	if m.At.IsZero() {
		return 0
	}
	return desk.TimeOf(m.At)
}

// optOutConfirmation returns the answer to a STOP, in the language of the sender's earlier texts.
func optOutConfirmation(earlier []*desk.TicketEntry) string {
	var text strings.Builder
	for _, e := range earlier[:min(len(earlier), languageSample)] {
		text.WriteString(e.Text + "\n")
	}
	return locale.Get(locale.ForPatron("", text.String())).Mail["sms.stopped"]
}

// senderOf returns the sender's number, or else their name in a form that is no email address.
func senderOf(from string) string {
	if number, ok := desk.ParsePhone(from); ok {
		return number
	}
	return desk.CutBytes(strings.ToValidUTF8(strings.ReplaceAll(from, "@", " at "), "?"), 64)
}

// download returns as many of a text's attachments as it can get. A failure must not hold up the text.
func (s *Service) download(ctx context.Context, g gateway, m message) (files []mail.File) {
	ctx, cancel := context.WithTimeout(ctx, mediaTimeout)
	defer cancel()

	for len(files) < m.Media {
		got, err := g.Media(ctx, m.ID)
		if len(got) > len(files) {
			files = got
		}
		if len(files) >= m.Media || errors.Is(err, errors.ErrUnsupported) {
			break
		}

		// Twilio may announce a picture seconds before it can serve it.
		if errors.Is(err, errMediaLimit) || !lifetime.Sleep(ctx, mediaInterval) {
			s.cfg.Log.WarnContext(ctx, "failed to download a text's attachment", "err", err)
			break
		}
	}
	return files
}
