// SPDX-License-Identifier: Apache-2.0

// Package mimeparse parses MIME messages, and checks their authentication results.
//
// [Parse] repairs malformed input, streams attachments to the caller, and limits time, memory,
// nesting depth and counts. [Authenticate] evaluates the Authentication-Results fields that our
// provider wrote. Package mail turns the result into the text that staff read.
//
// The parser is our own, because the libraries lose what refdesk needs:
//
//   - enmime loses the order of header fields, on which the check for forged authentication results
//     depends.
//   - go-message gives up at a malformed header, and lost 22 of 911 public test messages.
//   - Both change the bytes of text attachments.
//
// The list of a message's parts must never change, because stored attachments are found by their
// position in [Message.Attachments]. DESIGN.md explains the rules.
package mimeparse

import (
	"slices"
	"time"
)

// parseTimeout limits the time spent on one message. Parsing normally takes milliseconds, but this
// allows for the largest attachment on a busy machine.
const parseTimeout = time.Minute

// MaxAttachments limits Message.Attachments.
const MaxAttachments = 500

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
	outerLimits = limits{parts: 1000, depth: 100, header: 1 << 20, attachments: MaxAttachments, text: 2 << 20}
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

// Attachment describes a part that isn't shown as text.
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

// Message is the header of a parsed email, and the list of its parts.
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

	Attachments []Attachment
	Problems    []Problem

	ContentType Media  // of the top level
	Report      string // the machine-readable part of a multipart/report
	Returned    Header // header of the original message in a bounce

	headerCharset string // the label for header fields that are not UTF-8; "" = none is declared
}

// Result is a message with its texts, which are decoded to UTF-8 but not rendered.
type Result struct {
	Message

	Sections       []Section
	CharsetAssumed bool // characters may be wrong in Sections

	Outlook       OutlookBody    // of the first winmail.dat that has one
	AttachedTexts []AttachedText // of the first few text attachments
	Forwarded     []*Result      // attached messages
}

// OutlookBody is the body in a winmail.dat.
type OutlookBody struct {
	Text, HTML     string
	CharsetAssumed bool
}

// AttachedText is the first 64 KiB of a text attachment, which can stand in for an empty body.
type AttachedText struct {
	Type, Text     string
	CharsetAssumed bool
}

// AddProblem lists a problem, unless it is listed already.
func (m *Message) AddProblem(p Problem) {
	if !slices.Contains(m.Problems, p) {
		m.Problems = append(m.Problems, p)
	}
}
