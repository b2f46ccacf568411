// SPDX-License-Identifier: Apache-2.0

// Package adminops implements the operations of admins and leads, one Manager method each. A method
// normalises and validates its input, commits the commands, and returns a ValidationError for bad
// input. The web UI, the CLI and other entry points only collect input and show the result, so they
// all enforce the same rules.
//
// Permissions are checked by the desk, not here: reads and commands run as Manager.Actor.
package adminops

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"time"

	"refdesk/cluster/desk"
)

// Manager performs admin operations as one actor. Entry points create one per request.
type Manager struct {
	Store   desk.Store
	Actor   desk.Actor
	Node    desk.Actor          // this node, for follow-up work that doesn't depend on Actor's permissions
	Key     desk.IdempotencyKey // idempotency key, such as a form's; if its ID is empty, calls are not deduplicated
	Timeout time.Duration       // timeout for committing a command
	Now     func() time.Time

	URL        string                                    // base URL of the web UI, without trailing slash
	Mailer     Mailer                                    // nil if the desk can't send email
	MailStatus func(context.Context) (MailStatus, error) // nil assumes that delivery works
	Issuers    []string                                  // the configured OIDC provider and LDAP directory

	// GroupRoles and GroupDepartments report whether groups.roles and groups.departments are configured.
	GroupRoles, GroupDepartments bool
}

// Do commits a command and waits until this node has applied it. A timeout is reported as NoQuorum.
func (m Manager) Do(ctx context.Context, c desk.Command) (desk.Result, error) {
	if m.Key.ID == "" {
		m.Key.ID = rand.Text() // deduplicates internal retries after a leader change
	}

	ctx, cancel := context.WithTimeout(ctx, m.Timeout)
	defer cancel()

	result, err := m.Store.Do(ctx, desk.Request{Actor: m.Actor, Key: m.Key, Command: c})
	if err == nil {
		_ = m.Store.WaitApplied(ctx, result.Seq) // the command is committed even if the wait fails
	} else if errors.Is(err, context.DeadlineExceeded) {
		err = &desk.Error{Code: desk.NoQuorum}
	}
	return result, err
}

// maxSubmitAttempts limits the idempotency keys that Submit tries.
const maxSubmitAttempts = 5

// Submit is like Do, for a form submission. A repeated idempotency key replays the original reply.
// If that reply is NotFound, Submit retries with a derived key, because the record may exist by
// now.
func (m Manager) Submit(ctx context.Context, c desk.Command) (desk.Result, error) {
	result, err := m.Do(ctx, c)
	for n := 2; n <= maxSubmitAttempts && result.Replayed && hasCode(err, desk.NotFound); n++ {
		result, err = m.withSubkey(fmt.Sprint(n)).Do(ctx, c)
	}
	return result, err
}

// withSubkey returns a Manager with a derived idempotency key, for an additional command in the
// same operation.
func (m Manager) withSubkey(name string) Manager {
	if m.Key.ID != "" {
		m.Key.ID += "." + name
	}
	return m
}

// withoutKey returns a Manager with no idempotency key, for a command that differs on every call,
// such as one with a generated password.
func (m Manager) withoutKey() Manager {
	m.Key.ID = ""
	return m
}

// commit submits a command and converts a refusal to a ValidationError using msgs.
func (m Manager) commit(ctx context.Context, c desk.Command, msgs errorMessages) error {
	_, err := m.Submit(ctx, c)
	return msgs.explain(err)
}

// read calls a Reader method as the actor, as in read(ctx, m, desk.Reader.Library, id).
func read[K, T any](ctx context.Context, m Manager, get func(desk.Reader, K) (T, error), key K) (T, error) {
	return desk.Read(ctx, m.Store, m.Actor, func(r desk.Reader) (T, error) { return get(r, key) })
}
