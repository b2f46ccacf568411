// SPDX-License-Identifier: Apache-2.0

// Package mail parses, classifies and composes email. It does no I/O of its own.
//
// [Parse] always returns a [Message], and lists any problems in it. [Trim] removes quoted text, but
// never inline replies. [Classify] detects automatic messages, and [TicketCandidates] lists the tickets
// that a message may belong to. [Compose] encodes an outgoing message deterministically. Decisions
// based on these results are left to cluster/desk.
//
// All input is untrusted, and time, memory, nesting depth and counts are limited. DESIGN.md
// explains the rules.
package mail

import (
	"slices"
	"time"
)

// parseTimeout limits the time spent on one message. Parsing normally takes milliseconds, but this
// allows for the largest attachment on a busy machine.
const parseTimeout = time.Minute

// limits bound the work that one message may cause.
type limits struct {
	parts       int // MIME parts of all levels
	depth       int // of nested multiparts
	header      int // bytes of one header
	attachments int // listed
	text        int // bytes of text kept for each of plain text and HTML
}

// Limits for top-level and attached messages.
var (
	outerLimits = limits{parts: 1000, depth: 100, header: 1 << 20, attachments: 500, text: 2 << 20}
	innerLimits = limits{parts: 200, depth: 20, header: 64 << 10, attachments: 50, text: 256 << 10}
)

// Problem names what is missing from a message that could not be read fully.
type Problem string

// Problems that Parse reports.
const (
	ProblemHeader      Problem = "header"      // longer than the limit: the rest was skipped
	ProblemTime        Problem = "time"        // parsing timed out
	ProblemParts       Problem = "parts"       // too many parts
	ProblemDepth       Problem = "depth"       // nested too deep
	ProblemAttachments Problem = "attachments" // too many: the rest isn't listed
	ProblemText        Problem = "text"        // longer than the limit: the rest was cut off
	ProblemBoundary    Problem = "boundary"    // a multipart's boundary is missing; its text was recovered
	ProblemEnd         Problem = "end"         // ends in the middle of a multipart
	ProblemRead        Problem = "read"        // reading the input failed
	ProblemCrash       Problem = "crash"       // the parser panicked
)

// Address is an email address with an optional, untrusted display name.
type Address struct{ Name, Addr string }

// String formats the address for display.
func (a Address) String() string {
	switch {
	case a.Name == "":
		return a.Addr
	case a.Addr == "":
		return a.Name
	}
	return a.Name + " <" + a.Addr + ">"
}

// Attachment describes a part that isn't shown as text. [Extract] gives its content.
type Attachment struct {
	Name      string // sanitised; generated if the sender gave none
	Type      string // declared media type, in lower case
	ContentID string // without the angle brackets
	Inline    bool   // shown within the HTML
	Size      int64  // bytes after decoding
	Flagged   bool   // potentially executable, so downloading needs confirmation
	Cut       bool   // truncated
	In        int    // 1-based index of the enclosing message or winmail.dat; 0 = none
	At        int    // 0-based index within that container
}

// Message is a parsed email.
type Message struct {
	Header Header

	From      []Address
	Sender    Address
	ReplyTo   []Address
	To, Cc    []Address
	Subject   string
	Date      time.Time // zero when unreadable
	MessageID string    // with its angle brackets
	InReplyTo []string
	// References are in the order of the header, oldest first.
	References []string

	Text        string // plain text as sent, or made from the HTML
	HTML        string // as sent, not sanitised
	HTMLWhole   bool   // every text section has an HTML version
	Attachments []Attachment
	Forwarded   []*Message // attached messages
	Problems    []Problem

	replaced string // the plain text parts for which Text has the HTML
	display  string // see displayText
	report   string // the machine-readable part of a multipart/report
	returned Header // header of the original message in a bounce
	root     media  // top-level Content-Type

	headerCharset  string // the label for header fields that are not UTF-8; "" = none is declared
	charsetAssumed bool   // for Text or HTML; see decodeCharset
}

func (m *Message) problem(p Problem) {
	if !slices.Contains(m.Problems, p) {
		m.Problems = append(m.Problems, p)
	}
}
