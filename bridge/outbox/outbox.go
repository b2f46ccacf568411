// SPDX-License-Identifier: Apache-2.0

// Package outbox sends finished mails to a mail server.
//
// It knows nothing of tickets and decides nothing. Hooks let the caller check, before DATA and before the final dot, that the
// mail is still its own to send. An error has one of four kinds, which decide what bridge does next: pause the account, try the
// mail later, give it up, or search whether it arrived.
//
// In the demo, Capture takes the place of SMTP: mails are not sent, and a page shows their records.
package outbox

import (
	"context"

	"refdesk/cluster/desk"
)

// Mail is a mail ready to go. A resend is the same Mail.
type Mail struct {
	From  string // the envelope's sender
	Plain string // the sender for servers that refuse From; "" = none
	To    []string
	Body  []byte // RFC 5322 with CRLF
}

// Hooks are called during a conversation. An error ends it, and nothing has been sent then.
type Hooks struct {
	BeforeData Hook // before the DATA command
	BeforeDot  Hook // before the final dot; without it the server delivers nothing
}

// Hook is one of them; nil = none.
type Hook func(context.Context) error

func (h Hook) call(ctx context.Context) error {
	if h == nil {
		return nil
	}
	return h(ctx)
}

// Result is what became of a mail that a server took.
type Result struct {
	QueueID string
	Refused []Refusal // recipients refused for good
	Later   []Refusal // recipients that may be tried again
}

// Refusal is what a server said of one recipient.
type Refusal struct {
	Address string
	Why     string
	Hard    bool // the address is no good (RFC 3463: 5.1.x)
}

// Kind says what a failure means for what comes next.
type Kind uint8

// The kinds of failure.
const (
	Later   Kind = iota // this mail could not go now
	Never               // this mail will never go
	Account             // no mail can go: the server is down, doesn't take the password, or can't be trusted
	Unsure              // the connection ended at the dot: the mail may have been taken
)

// Error is a mail that didn't go.
type Error struct {
	Kind    Kind
	Why     string // one line, for staff
	Hard    bool   // Never: the address is no good
	Lasting bool   // Account: somebody has to do something, so trying soon is of no use
	Limit   bool   // Account: the provider has blocked it for now, and counts each attempt
	Err     error
	broken  bool // Account: the connection was at fault, and a new one may do
}

// Error is the reason.
func (e *Error) Error() string { return "send mail: " + e.Why }

// Unwrap gives the cause.
func (e *Error) Unwrap() error { return e.Err }

// Transport sends one mail at a time.
type Transport interface {
	// Send hands a mail over. The error is an *Error, or that of a hook.
	Send(ctx context.Context, m Mail, hooks Hooks) (Result, error)
	// Close ends the connection that was kept for the next mail.
	Close() error
}

// CaptureID is the queue id of a mail that no server was configured for.
const CaptureID = desk.CapturedQueueID

// Capture is the transport without a server. The zero value is ready.
type Capture struct{}

// Send calls the hooks and reports success.
func (Capture) Send(ctx context.Context, _ Mail, hooks Hooks) (Result, error) {
	if err := hooks.BeforeData.call(ctx); err != nil {
		return Result{}, err
	}
	if err := hooks.BeforeDot.call(ctx); err != nil {
		return Result{}, err
	}
	return Result{QueueID: CaptureID}, nil
}

// Close does nothing.
func (Capture) Close() error { return nil }
