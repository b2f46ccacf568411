// SPDX-License-Identifier: Apache-2.0

// Package mail parses, classifies and composes email. It does no I/O of its own.
//
// [Parse] renders the result of package mimeparse as a [Message]. [Trim] removes quoted text, but
// never inline replies. [Classify] detects automatic messages, and [TicketCandidates] lists the tickets
// that a message may belong to. [Compose] encodes an outgoing message deterministically. Decisions
// based on these results are left to cluster/desk.
//
// All input is untrusted, and time, memory, nesting depth and counts are limited. DESIGN.md
// explains the rules.
package mail

import "refdesk/bridge/mail/mimeparse"

// Message is a parsed email.
type Message struct {
	mimeparse.Message

	Text      string     // plain text as sent, or made from the HTML
	HTML      string     // as sent, not sanitised
	HTMLWhole bool       // every text section has an HTML version
	Forwarded []*Message // attached messages

	replaced       string // the plain text parts for which Text has the HTML
	display        string // see displayText
	charsetAssumed bool   // characters may be wrong in Text or HTML
}
