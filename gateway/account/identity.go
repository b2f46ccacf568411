// SPDX-License-Identifier: Apache-2.0

package account

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"slices"

	"refdesk/cluster/desk"
)

// ErrLeftGroups refuses somebody who has signed in at an issuer and is in none of the groups that may work at the desk.
var ErrLeftGroups = &desk.Error{Code: desk.NotAllowed, Field: "groups"}

// ErrTaken refuses an identity that may not have the account of its name.
var ErrTaken = &desk.Error{Code: desk.Exists, Field: "account"}

// Identities is the one way by which people of a provider or a directory reach an account, whether they sign in, join two accounts, or
// are found by the comparison with the directory.
type Identities struct {
	Store desk.Store
	Node  string
}

// Admit commits what an issuer says about somebody, and returns their account. Whether they may have one that exists already is up to
// desk.Reader.MayJoin. Somebody of the directory who may not is listed for the admins.
func (i Identities) Admit(ctx context.Context, said *desk.AdmitIdentity) (account string, err error) {
	x, directory := *said, desk.IsDirectory(said.Issuer)
	// Apply asks as well, but only once every node has this program.
	may, err := desk.Get(ctx, i.Store, desk.NodeActor(i.Node), func(r desk.Reader) bool { return r.MayJoin(&x) })
	if err != nil {
		return "", err
	}
	x.Owner = x.Join || directory
	request := desk.Request{Actor: desk.NodeActor(i.Node), Command: &x}
	if !directory { // with a key it outlasts a change of leader; programs can sign in at the directory for every message, which is too many keys
		request.Key = desk.Key{Kind: desk.KeyWeb, Principal: "page", ID: rand.Text()}
	}
	var reply desk.Reply
	if err = ErrTaken; may {
		reply, err = i.Store.Do(ctx, request)
	}
	switch {
	case errors.Is(err, ErrTaken) && directory && !x.Join:
		return "", i.refuseNamesake(ctx, &x)
	case err != nil:
		return "", err
	case reply.Value == desk.NotVouched:
		return "", ErrLeftGroups
	}
	_ = i.Store.WaitApplied(ctx, reply.Seq) // the next page reads it on this node; it is done, whatever comes of the wait
	return reply.Staff, nil
}

// Join is Admit for an identity that the owner of an account has asked for, with its password.
func (i Identities) Join(ctx context.Context, said *desk.AdmitIdentity, account string) error {
	x := *said
	x.Account, x.Join = account, true
	got, err := i.Admit(ctx, &x)
	if err == nil && got != account { // below level 4
		return &desk.Error{Code: desk.Exists, Field: "identity"}
	}
	return err
}

// refuseNamesake lists somebody of the directory whose name is taken, unless their groups would keep them out anyway.
func (i Identities) refuseNamesake(ctx context.Context, x *desk.AdmitIdentity) error {
	if x.Managed && x.Role == 0 {
		return ErrLeftGroups
	}
	n := desk.Namesake{Account: x.Account, Subject: x.Subject, Issuer: x.Issuer, Login: cmp.Or(x.Login, x.Account), Name: x.Name, Email: x.Email}
	all, err := desk.Get(ctx, i.Store, desk.NodeActor(i.Node), func(r desk.Reader) []*desk.Namesake { return r.Namesakes(x.Account) })
	listed := slices.ContainsFunc(all, func(o *desk.Namesake) bool { return *o == n || o.Subject == n.Subject && !o.Waits() })
	if err == nil && !listed {
		_, err = i.Store.Do(ctx, desk.Request{Actor: desk.NodeActor(i.Node), Command: &desk.NoteNamesake{Namesake: n}})
	}
	if err == nil || errors.Is(err, &desk.Error{Code: desk.NoQuorum, Field: "version"}) { // there are nodes of an older program yet
		return ErrTaken
	}
	return err
}

// Joined reports whether an entry of a directory opens an account, and nobody doubts that it is its owner's.
func (i Identities) Joined(ctx context.Context, directory, account string) (bool, error) {
	return desk.Get(ctx, i.Store, desk.NodeActor(i.Node), func(r desk.Reader) bool { return r.JoinedForCertain(directory, account) })
}

// Refused returns the desk's reason for keeping somebody out, or nil if err says only that nothing could be decided.
func Refused(err error) *desk.Error {
	if e, ok := errors.AsType[*desk.Error](err); ok && (e.Code == desk.NotAllowed || e.Code == desk.Exists || e.Code == desk.Invalid) {
		return e
	}
	return nil
}
