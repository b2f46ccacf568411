// SPDX-License-Identifier: Apache-2.0

// Package smtpclient submits composed messages to an SMTP server.
//
// Hooks let the caller verify, before DATA and before the final dot, that it still holds the claim
// on the message. An error's [Kind] tells the caller whether to retry later, give up, pause the
// account, or check whether the message was delivered.
//
// The demo uses [Capture] instead of SMTP, which sends nothing.
package smtpclient

import (
	"context"

	"refdesk/cluster/desk"
)

// Mail is a composed message with its envelope. Retries use the same value.
type Mail struct {
	From  string // the envelope's sender
	Plain string // fallback envelope sender if From is rejected; optional
	To    []string
	Body  []byte // RFC 5322 with CRLF
}

// Hooks are called during an SMTP transaction. An error aborts it before delivery.
type Hooks struct {
	BeforeData Hook // before the DATA command
	BeforeDot  Hook // before the final dot; without it the server delivers nothing
}

// Hook is an optional callback in Hooks.
type Hook func(context.Context) error

func (h Hook) call(ctx context.Context) error {
	if h == nil {
		return nil
	}
	return h(ctx)
}

// Result describes a message that the server accepted.
type Result struct {
	QueueID string
	Refused []Refusal // permanently rejected recipients
	Later   []Refusal // recipients that may be tried again

	// Unexplained lists the addresses in Refused and Later to which Error.Unexplained applies.
	Unexplained []string
}

// Refusal is the server's rejection of one recipient.
type Refusal struct {
	Address string
	Why     string
	Hard    bool // the address is invalid (RFC 3463: 5.1.x)
}

// Kind classifies a send failure.
type Kind uint8

// The kinds of failure.
const (
	TemporaryFailure Kind = iota // temporary failure of this message
	PermanentFailure             // permanent failure of this message
	AccountFailure               // affects all messages: outage, bad credentials or bad certificate
	OutcomeUnknown               // the connection broke at the final dot; possibly delivered
)

// Error is a failure to send a message.
type Error struct {
	Kind    Kind
	Why     string // one line, for staff
	Hard    bool   // Never: the address is invalid
	Lasting bool   // Account: permanent until an admin acts
	Limit   bool   // Account: the provider has blocked it for now, and counts each attempt
	Err     error
	broken  bool // Account: a new connection may succeed

	// Unexplained is set for TemporaryFailure and PermanentFailure if the reply blames neither the recipient's mailbox nor
	// the message's size or format. Only the outcome of other messages shows whether the account is
	// at fault.
	Unexplained bool
}

// Error implements the error interface.
func (e *Error) Error() string { return "send mail: " + e.Why }

// Unwrap returns the cause.
func (e *Error) Unwrap() error { return e.Err }

// Transport sends one mail at a time.
type Transport interface {
	// Send submits a message. It returns an *Error or a hook's error.
	Send(ctx context.Context, m Mail, hooks Hooks) (Result, error)
	// Close closes the idle connection, if any.
	Close() error
}

// CaptureID is the queue ID that Capture returns.
const CaptureID = desk.CapturedQueueID

// Capture is a Transport that sends nothing. The zero value is ready to use.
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
