// SPDX-License-Identifier: Apache-2.0

// Package mail parses, classifies and composes e-mail. It does no I/O of its own.
//
// Parse takes a message apart, whatever its state; a message that can't be read is still a [Message], with the problems
// named. Trim finds what the writer wrote and folds what was quoted, but never an answer between the quotes. Classify says
// whether a person wrote it, and Candidates which ticket it may belong to. Compose makes the bytes of an outgoing mail, the
// same ones for the same draft. Nothing here decides: verdicts and candidates are values for the domain.
//
// All input is hostile. Limits bound time, memory, depth and numbers; see DESIGN.md for the reasons behind the rules.
package mail

import (
	"slices"
	"time"
)

// parseTime limits the work on one message. An ordinary mail takes milliseconds; this leaves room for the largest attachment on a machine that
// is busy with other things.
const parseTime = time.Minute

// limits bound the work that one message may cause.
type limits struct {
	parts       int // MIME parts of all levels
	depth       int // of nested multiparts
	header      int // bytes of one header
	attachments int // listed
	text        int // bytes of text kept for each of plain text and HTML
}

// The limits of a mail, and of one that is attached to another.
var (
	outerLimits = limits{parts: 1000, depth: 100, header: 1 << 20, attachments: 500, text: 2 << 20}
	innerLimits = limits{parts: 200, depth: 20, header: 64 << 10, attachments: 50, text: 256 << 10}
)

// Problem names what is missing from a message that could not be read fully.
type Problem string

// The problems.
const (
	ProblemHeader      Problem = "header"      // longer than the limit: the rest was skipped
	ProblemTime        Problem = "time"        // the time was over
	ProblemParts       Problem = "parts"       // too many parts
	ProblemDepth       Problem = "depth"       // nested too deep
	ProblemAttachments Problem = "attachments" // too many: the rest isn't listed
	ProblemText        Problem = "text"        // longer than the limit: the rest was cut off
	ProblemBoundary    Problem = "boundary"    // a multipart whose boundary never came; its text was recovered
	ProblemEnd         Problem = "end"         // ends in the middle of a multipart
	ProblemRead        Problem = "read"        // the source failed
	ProblemCrash       Problem = "crash"       // the parser itself failed
)

// Address is a mailbox: a name, which may be empty or lie, and an address.
type Address struct{ Name, Addr string }

// String gives the address as people read it.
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
	Name      string // never with a path or controls; made up when the sender gave none
	Type      string // media type as the sender said, lower case
	ContentID string // without the angle brackets
	Inline    bool   // shown within the HTML
	Size      int64  // bytes after decoding
	Flagged   bool   // of a kind that runs: one more click
	Cut       bool   // the message ended within it
	In        int    // the number, from 1, of the forwarded mail or winmail.dat that it was in; 0 = none
	At        int    // its place there, from 0
}

// Message is a message taken apart.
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
	HTML        string // as sent: hostile
	HTMLWhole   bool   // the HTML holds all that Text holds
	Attachments []Attachment
	Forwarded   []*Message // mails that are attached
	Problems    []Problem

	report   string // the machine-readable part of a multipart/report
	returned Header // header of the message that a report gives back
	root     media  // content type of the whole
}

func (m *Message) problem(p Problem) {
	if !slices.Contains(m.Problems, p) {
		m.Problems = append(m.Problems, p)
	}
}
