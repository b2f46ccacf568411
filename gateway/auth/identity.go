// SPDX-License-Identifier: Apache-2.0

package auth

import (
	"context"
	"crypto/rand"
	"errors"
	"slices"

	"refdesk/cluster/desk"
)

// ErrLeftGroups means that an externally authenticated user is in none of the permitted groups.
var ErrLeftGroups = &desk.Error{Code: desk.NotAllowed, Field: desk.FieldGroups}

// ErrUsernameConflict means that an identity resembles an account that it may not be linked to.
var ErrUsernameConflict = &desk.Error{Code: desk.Exists, Field: desk.FieldAccount}

// Identities maps single sign-on and directory identities to accounts. Sign-in, account linking and
// directory sync all go through it.
type Identities struct {
	Store desk.Store
	Node  string
}

// Admit commits an issuer's claims about a user and returns their account. desk.Reader.MayLinkIdentity
// decides whether they may use an existing account. If they may not, the conflict is recorded for
// admins.
func (i Identities) Admit(ctx context.Context, claims *desk.AdmitIdentity) (account string, err error) {
	cmd := *claims
	directory := desk.IsDirectory(claims.Issuer)

	// Apply checks this too. Checking first keeps the refusals of every directory sync out of the log.
	mayLink, err := desk.Get(ctx, i.Store, desk.NodeActor(i.Node), func(r desk.Reader) bool { return r.MayLinkIdentity(&cmd) })
	if err != nil {
		return "", err
	}

	cmd.Owner = cmd.Join || directory
	request := desk.Request{Actor: desk.NodeActor(i.Node), Command: &cmd}
	// An idempotency key lets the request survive a leader change. Directory logins get none: some
	// XMPP clients sign in for every message, which would create too many keys.
	if !directory {
		request.Key = desk.IdempotencyKey{Kind: desk.KeyWeb, Principal: "page", ID: rand.Text()}
	}

	var result desk.Result
	err = ErrUsernameConflict
	if mayLink {
		result, err = i.Store.Do(ctx, request)
	}

	switch {
	case errors.Is(err, ErrUsernameConflict) && !cmd.Join && cmd.Invitation == "":
		return "", i.recordConflict(ctx, &cmd)
	case err != nil:
		return "", err
	case result.Value == desk.ResultAccessDenied:
		return "", ErrLeftGroups
	}

	// The next page reads from this node. The command is committed even if the wait fails.
	_ = i.Store.WaitApplied(ctx, result.Seq)
	return result.Staff, nil
}

// Link links an identity to account at its owner's request. The caller must have verified the
// account's password.
func (i Identities) Link(ctx context.Context, claims *desk.AdmitIdentity, account string) error {
	cmd := *claims
	cmd.Account = account
	cmd.Join = true
	_, err := i.Admit(ctx, &cmd)
	return err
}

// recordConflict records a user's conflicts with existing accounts and returns ErrUsernameConflict. It records
// nothing if their groups exclude them anyway.
func (i Identities) recordConflict(ctx context.Context, cmd *desk.AdmitIdentity) error {
	if cmd.Managed && cmd.Role == 0 {
		return ErrLeftGroups
	}

	conflicts, err := desk.Get(ctx, i.Store, desk.NodeActor(i.Node), func(r desk.Reader) []desk.UsernameConflict {
		// Every sync finds a directory's conflicts again, so skip those that are unchanged.
		return slices.DeleteFunc(r.ConflictsToRecord(cmd), func(n desk.UsernameConflict) bool {
			return desk.IsDirectory(n.Issuer) && slices.ContainsFunc(r.UsernameConflicts(n.Account), func(o *desk.UsernameConflict) bool {
				return *o == n || (o.Subject == n.Subject && !o.AwaitsLink())
			})
		})
	})
	for _, n := range conflicts {
		if err == nil {
			_, err = i.Store.Do(ctx, desk.Request{Actor: desk.NodeActor(i.Node), Command: &desk.RecordUsernameConflict{UsernameConflict: n}})
		}
	}
	if err == nil {
		return ErrUsernameConflict
	}

	return err
}

// IsLinked reports whether an account has a confirmed link to an entry in a directory.
func (i Identities) IsLinked(ctx context.Context, directory, account string) (bool, error) {
	return desk.Get(ctx, i.Store, desk.NodeActor(i.Node), func(r desk.Reader) bool {
		return r.HasVerifiedDirectoryLink(directory, account)
	})
}

// AsRefusal returns err as a *desk.Error if it is a definite rejection, and nil otherwise.
func AsRefusal(err error) *desk.Error {
	e, ok := errors.AsType[*desk.Error](err)
	if ok && (e.Code == desk.NotAllowed || e.Code == desk.Exists || e.Code == desk.Invalid) {
		return e
	}
	return nil
}
