// SPDX-License-Identifier: Apache-2.0

package offline

import (
	"context"
	"encoding/json"
	"fmt"
	"io"

	"refdesk/bridge/mail"
	"refdesk/cmd/internal/node/mailadapter"
)

// parsedMail is what "mail parse" prints.
type parsedMail struct {
	From        string             `json:"from"`
	Subject     string             `json:"subject"`
	MessageID   string             `json:"message_id"`
	InReplyTo   string             `json:"in_reply_to"`
	References  []string           `json:"references"`
	Text        string             `json:"text"`
	ReplyText   string             `json:"reply_text"`
	AutoReply   bool               `json:"auto_reply"`
	Bounce      bool               `json:"bounce"`
	Attachments []parsedAttachment `json:"attachments"`
}

type parsedAttachment struct {
	Name string `json:"name"`
	Type string `json:"type"`
	Size int64  `json:"size"`
}

// ParseMail parses an email and writes the result as one line of JSON. A malformed message yields a
// partial result.
func ParseMail(r io.Reader, w io.Writer) error {
	m := mail.Parse(context.Background(), r)
	v := mail.Classify(m, mail.OwnIdentity{})
	out := parsedMail{
		From:        mailadapter.FormatAddresses(m.From),
		Subject:     m.Subject,
		MessageID:   m.MessageID,
		References:  append([]string{}, m.References...),
		Text:        m.Text,
		ReplyText:   m.Reply(mail.TrimOptions{}).Text,
		AutoReply:   v.AutoReply(),
		Bounce:      v.Undelivered(),
		Attachments: []parsedAttachment{},
	}

	if len(m.InReplyTo) > 0 {
		out.InReplyTo = m.InReplyTo[0]
	}

	for _, a := range m.Attachments {
		out.Attachments = append(out.Attachments, parsedAttachment{a.Name, a.Type, a.Size})
	}

	enc := json.NewEncoder(w)
	enc.SetEscapeHTML(false)
	if err := enc.Encode(out); err != nil {
		return fmt.Errorf("write the parsed mail: %w", err)
	}
	return nil
}
