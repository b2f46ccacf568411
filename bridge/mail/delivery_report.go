// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	"refdesk/bridge/mail/internal/mailtext"
	"refdesk/bridge/mail/mimeparse"
	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
)

// Recipient holds the per-recipient fields of a DSN.
type Recipient struct {
	Address    string
	Action     string // failed, delayed, delivered, relayed, expanded, or empty
	Status     string // RFC 3463, such as 5.1.1
	Diagnostic string
}

// senderStatuses concern the sender rather than the recipient: a bad sender address (which
// Microsoft also uses for blocked accounts), and the daily recipient limit.
var senderStatuses = []string{"5.1.7", "5.1.8", "5.1.90"}

// IsHardBounce reports whether this is a hard bounce: the address is invalid, not just full or unreachable.
func (r Recipient) IsHardBounce() bool {
	if slices.Contains(senderStatuses, r.Status) {
		return false
	}
	unknownUser := r.Status == "5.0.0" && strings.Contains(strings.ToLower(r.Diagnostic), "unknown")
	return strings.HasPrefix(r.Status, "5.1.") || r.Status == "5.2.1" || unknownUser
}

// parseReport classifies a DSN (RFC 3464), MDN (RFC 8098) or feedback report (RFC 5965).
func parseReport(m *Message, own OwnIdentity) (Verdict, bool) {
	if m.ContentType.Value != "multipart/report" && !fromDaemon(m) {
		return Verdict{}, false
	}

	v := Verdict{ReturnedID: returnedID(m), Out: bouncedMailID(m, own)}
	kind := strings.ToLower(m.ContentType.Params["report-type"])
	lower := strings.ToLower(m.Report)
	switch {
	case kind == "disposition-notification":
		v.Kind = desk.MailOpened
	case kind == "feedback-report", strings.Contains(lower, "feedback-type:"):
		v.Kind = desk.MailComplaint
		if to := mimeparse.ParseHeader([]byte(strings.TrimSpace(m.Report))).Raw("Original-Rcpt-To"); to != "" {
			v.Recipients = []Recipient{{Address: stripType(to)}}
		}
	case strings.Contains("\n"+lower, "\ndisposition:"):
		v.Kind = desk.MailOpened
	default:
		v.Recipients = deliveryStatus(m.Report)
		v.deriveKind()
	}

	return v, v.Kind != ""
}

// deriveKind sets Kind from the recipients. Any failure makes it a bounce.
func (v *Verdict) deriveKind() {
	for _, r := range v.Recipients {
		kind := desk.MailKind("")
		switch {
		case r.Action == "failed", r.Action == "failure", r.Action == "" && strings.HasPrefix(r.Status, "5"):
			kind = desk.MailBounce
		case r.Action == "delayed", r.Action == "" && strings.HasPrefix(r.Status, "4"):
			kind = desk.MailDelayed
		case r.Action == "delivered", r.Action == "relayed", r.Action == "expanded", r.Action == "deliverable":
			kind = desk.MailDelivered
		}

		if kind == desk.MailBounce || v.Kind == "" || (v.Kind == desk.MailDelivered && kind != "") {
			v.Kind = kind
		}
	}
}

// deliveryStatus parses the per-recipient field groups of a message/delivery-status part.
func deliveryStatus(s string) []Recipient {
	const limit = 200
	var all []Recipient
	for group := range strings.SplitSeq(strings.ReplaceAll(s, "\r\n", "\n"), "\n\n") {
		h := mimeparse.ParseHeader([]byte(strings.TrimLeft(group, "\n")))
		to := cmp.Or(h.Raw("Final-Recipient"), h.Raw("Original-Recipient"), h.Raw("X-Actual-Recipient"))
		r := Recipient{
			Address:    stripType(to),
			Action:     mailtext.FirstWord(h.Raw("Action")),
			Status:     statusCode(h.Raw("Status")),
			Diagnostic: mailtext.Clip(mailtext.OneLine(mimeparse.ToUTF8(stripType(h.Raw("Diagnostic-Code")))), 500),
		}
		if r.Action == "" && r.Status == "" {
			continue
		}

		all = append(all, r)
		if len(all) == limit {
			break
		}
	}

	return all
}

// stripType removes the type prefix from a value such as "rfc822; ann@example.org".
func stripType(s string) string {
	if _, after, ok := strings.Cut(s, ";"); ok {
		s = after
	}
	return strings.Trim(mailtext.OneLine(mimeparse.ToUTF8(s)), "<> ")
}

var status = lazyregexp.New(`\b[245]\.\d{1,3}\.\d{1,3}\b`)

func statusCode(s string) string { return status().FindString(s) }

func returnedID(m *Message) string {
	if ids := mimeparse.MessageIDs(m.Returned.All("Message-ID")); len(ids) > 0 {
		return ids[0]
	}
	return ""
}

// bouncedMailID returns the outgoing message ID in the report's VERP recipient, or 0.
func bouncedMailID(m *Message, own OwnIdentity) uint64 {
	for _, a := range m.Recipients() {
		if out, ok := own.Keys.ParseBounceAddress(a.Addr); ok {
			return out
		}
	}
	return 0
}

// parseSESReport parses the JSON notification that Amazon SES sends through SNS.
func parseSESReport(text string) (Verdict, bool) {
	text = strings.ReplaceAll(text, "\n", "") // undo line wrapping added in transit
	start := strings.IndexByte(text, '{')
	if start >= 0 && start < 200 && strings.Contains(text, `"TopicArn"`) { // unwrap the SNS envelope
		var outer struct{ Message string }
		if err := json.NewDecoder(strings.NewReader(text[start:])).Decode(&outer); err == nil {
			text = outer.Message
			start = strings.IndexByte(text, '{')
		}
	}

	hasType := strings.Contains(text, `"notificationType"`) || strings.Contains(text, `"eventType"`)
	if start < 0 || start > 200 || !hasType {
		return Verdict{}, false
	}

	var n struct {
		NotificationType, EventType string
		Bounce                      struct {
			BounceType        string
			BouncedRecipients []struct{ EmailAddress, Action, Status, DiagnosticCode string }
		}
		Complaint struct {
			ComplainedRecipients []struct{ EmailAddress string }
		}
	}

	if err := json.NewDecoder(strings.NewReader(text[start:])).Decode(&n); err != nil {
		return Verdict{}, false
	}

	switch strings.ToLower(n.NotificationType + n.EventType) {
	case "bounce":
	case "complaint":
		v := Verdict{Kind: desk.MailComplaint}
		if all := n.Complaint.ComplainedRecipients; len(all) == 1 { // of several, any one may have complained
			v.Recipients = []Recipient{{Address: all[0].EmailAddress}}
		}
		return v, true
	case "delivery":
		return Verdict{Kind: desk.MailDelivered}, true
	default:
		return Verdict{}, false
	}

	v := Verdict{Kind: desk.MailBounce}
	for _, r := range n.Bounce.BouncedRecipients {
		v.Recipients = append(v.Recipients, Recipient{
			Address:    r.EmailAddress,
			Action:     strings.ToLower(r.Action),
			Status:     r.Status,
			Diagnostic: mailtext.Clip(mailtext.OneLine(r.DiagnosticCode), 500),
		})
	}
	return v, true
}
