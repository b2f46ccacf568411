// SPDX-License-Identifier: Apache-2.0

// Package webhook sends messages to Teams, Slack, Matrix, ntfy and generic HTTP endpoints.
package webhook

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"os"
	"strconv"
	"strings"
	"time"
	"unicode"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"refdesk/bridge/webhook/target"
)

// Message is a webhook event, with text for chat channels and Data for generic endpoints.
type Message struct {
	ID     string // stable across retries, for deduplication
	Type   string
	At     time.Time // when it happened
	Title  string
	Text   string // in a sentence, with a link
	Data   Data
	Urgent bool

	legacyFields map[string]any // top-level alert fields that older, unsigned endpoints expect
}

// Data is the JSON payload for generic endpoints. Its keys are part of the API; see docs/reference/api.md.
type Data struct {
	Chat       string `json:"chat,omitempty"`
	Ticket     string `json:"ticket,omitempty"`
	Channel    string `json:"channel,omitempty"`     // of a ticket
	MergedInto string `json:"merged_into,omitempty"` // the target, if a merge closed the ticket
	Spam       bool   `json:"spam,omitempty"`        // the closed ticket was marked as spam
	Department string `json:"department,omitempty"`
	Waited     *int   `json:"waited_seconds,omitempty"`
	Helped     bool   `json:"helped,omitempty"`  // the patron left the queue because an FAQ helped
	URL        string `json:"url,omitempty"`     // for staff
	Summary    string `json:"summary,omitempty"` // in a sentence
	Subject    string `json:"subject,omitempty"` // Subject and Text are opt-in
	Text       string `json:"text,omitempty"`
}

// request builds the HTTP request in the target's format.
func request(ctx context.Context, t target.Target, m Message) (*http.Request, error) {
	method := http.MethodPost
	to := t.URL
	head := http.Header{"Content-Type": {"application/json"}}
	var body []byte
	var err error
	sentence, link := m.parts()

	switch t.Kind {
	case target.Teams:
		// Workflows accept an Adaptive Card, as did the retired connectors.
		body, err = json.Marshal(map[string]any{"type": "message", "attachments": []any{map[string]any{
			"contentType": "application/vnd.microsoft.card.adaptive", "content": map[string]any{
				"$schema": "http://adaptivecards.io/schemas/adaptive-card.json", "type": "AdaptiveCard", "version": "1.4",
				"body": []any{
					map[string]any{"type": "TextBlock", "text": escapeMarkdown(m.Title), "weight": "Bolder", "wrap": true},
					map[string]any{"type": "TextBlock", "text": m.forCard(), "wrap": true},
				},
			},
		}}})
	case target.Slack:
		// parseUrls stops Rocket.Chat from unfurling URLs in a patron's text. The others ignore it.
		text := shorten(escapeSlack(sentence), rocketChatLimit-len(link)) + link
		body, err = json.Marshal(map[string]any{"text": text, "parseUrls": false})
	case target.GoogleChat: // it rejects unknown fields
		head.Set("Content-Type", "application/json; charset=UTF-8")
		body, err = json.Marshal(map[string]any{"text": shorten(escapeGoogleChat(sentence), googleChatLimit-len(link)) + link})
	case target.Matrix:
		token := t.Token
		if t.TokenFile != "" {
			text, err := os.ReadFile(t.TokenFile)
			if err != nil {
				return nil, fmt.Errorf("read the access token: %w", err)
			}
			token = strings.TrimSpace(string(text))
		}

		// The transaction ID makes retries idempotent (Client-Server API, "Sending events to a
		// room").
		method = http.MethodPut
		to = t.URL + "/_matrix/client/v3/rooms/" + url.PathEscape(t.Room) + "/send/m.room.message/" + url.PathEscape(m.ID)
		head.Set("Authorization", "Bearer "+token)
		body, err = json.Marshal(map[string]any{"msgtype": "m.text", "body": m.Text})
	case target.Ntfy:
		body = []byte(shorten(sentence, ntfyLimit-1-len(link)) + link)
		head.Set("Content-Type", "text/plain; charset=utf-8")
		head.Set("X-Title", headerText(m.Title))
		if m.Urgent {
			head.Set("X-Priority", "high")
			head.Set("X-Tags", "bell")
		}
	default:
		body, err = m.standardPayload(head, t.Secret)
	}

	if err != nil {
		return nil, err
	}

	r, err := http.NewRequestWithContext(ctx, method, to, bytes.NewReader(body))
	if err != nil {
		return nil, err
	}

	r.Header = head
	return r, nil
}

// standardPayload returns a Standard Webhooks body and sets its headers, including a signature if
// secret is set.
func (m Message) standardPayload(head http.Header, secret string) ([]byte, error) {
	all := map[string]any{"type": m.Type, "timestamp": m.At.UTC().Format(time.RFC3339Nano), "data": m.Data}
	if secret == "" {
		maps.Copy(all, m.legacyFields)
	}

	now := time.Now()
	head.Set(standardwebhooks.HeaderWebhookID, m.ID)
	head.Set(standardwebhooks.HeaderWebhookTimestamp, strconv.FormatInt(now.Unix(), 10))
	body, err := json.Marshal(all)
	if err != nil || secret == "" {
		return body, err
	}

	key, err := standardwebhooks.NewWebhook(secret)
	if err != nil {
		return nil, fmt.Errorf("read webhook secret: %w", err)
	}

	signature, err := key.Sign(m.ID, now, body)
	head.Set(standardwebhooks.HeaderWebhookSignature, signature)
	return body, err
}

// parts splits Text into its untrusted part and our trailing link, which keeps its leading space.
func (m Message) parts() (sentence, link string) {
	if sentence, ok := strings.CutSuffix(m.Text, " "+m.Data.URL); ok && m.Data.URL != "" {
		return sentence, " " + m.Data.URL
	}
	return m.Text, ""
}

// forCard returns the text for an Adaptive Card, where only a Markdown link can be clicked.
func (m Message) forCard() string {
	sentence, link := m.parts()
	if link == "" {
		return escapeMarkdown(sentence)
	}
	return fmt.Sprintf("%s [%s](%s)", escapeMarkdown(sentence), escapeMarkdown(m.Data.URL), m.Data.URL)
}

// Limits of messages. A card with the longest quotation stays within the 28 KB of Teams.
const (
	googleChatLimit = 4000 // bytes
	ntfyLimit       = 4096 // bytes; ntfy turns longer messages into attachments
	rocketChatLimit = 5000 // characters, by default; Slack and Mattermost allow more
)

// shorten truncates s to limit bytes at a rune boundary, adding an ellipsis.
func shorten(s string, limit int) string {
	if len(s) <= limit {
		return s
	}
	return strings.ToValidUTF8(s[:max(limit-len("…"), 0)], "") + "…"
}

// escapeSlack neutralises mentions, masked links, images, headings and code for Slack, Mattermost
// and Rocket.Chat. The last two always parse Markdown, while Slack would display backslashes, so it
// inserts zero-width spaces and joins all lines.
func escapeSlack(s string) string {
	return strings.NewReplacer(
		"&", "&amp;", "<", "&lt;", ">", "&gt;", "@", "@\u200b", "]", "]\u200b", "`", "'", "\n", " ", "\r", " ",
	).Replace(s)
}

// escapeGoogleChat neutralises mentions, masked links and code. Google Chat has no escape syntax, so
// similar characters replace the markup.
func escapeGoogleChat(s string) string {
	return strings.NewReplacer("<", "‹", ">", "›", "]", "]\u200b", "`", "'", "\n", " ", "\r", " ").Replace(s)
}

// escapeMarkdown escapes text for an Adaptive Card.
func escapeMarkdown(s string) string {
	return strings.NewReplacer(`\`, `\\`, "*", `\*`, "_", `\_`, "[", `\[`, "`", "\\`").Replace(s)
}

// headerText makes s safe as an HTTP header value. ntfy decodes it as UTF-8.
func headerText(s string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsControl(r) {
			return ' '
		}
		return r
	}, strings.ToValidUTF8(s, "?"))
}
