// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"context"
	"fmt"
	"math"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/node/adminapi"
)

// staffUsernameConflicts lists conflicts: LDAP and single sign-on users who resemble an account but are not
// confirmed as its owner.
func staffUsernameConflicts(in *invocation) action {
	asJSON := in.jsonFlag()

	return func(ctx context.Context) error {
		var all []*desk.UsernameConflict
		if err := in.call(ctx, "staff namesakes", nil, &all); err != nil {
			return err
		}
		if *asJSON {
			return in.printJSON(jsonList(all, conflictJSON))
		}
		if len(all) == 0 {
			fmt.Fprintln(in.stdout, "There are no username conflicts with the directory.")
			return nil
		}

		w := in.table("ACCOUNT\tSTATE\tNAME IN THE DIRECTORY\tUSERNAME\tE-MAIL\tID")
		for _, n := range all {
			state := "blocked"
			if n.Separated {
				state = "separated"
			} else if n.Joined != 0 {
				state = "can sign in"
			}

			email := n.Email
			if n.Unverified && email != "" {
				email += " (not verified)"
			}
			fmt.Fprintf(w, "%s\t%s\t%s\t%s\t%s\t%s\n", n.Account, state, cmp.Or(n.Name, n.Login), n.Login, email, n.Subject)
		}

		fmt.Fprintln(w, "\nSame person:      refdesk staff link ACCOUNT\nDifferent person: refdesk staff unlink ACCOUNT")
		return w.Flush()
	}
}

// staffLink resolves username conflicts by linking the user.
func staffLink(in *invocation) action {
	id := in.flags.String("id", "", "the user's `ID` in refdesk staff conflicts, if several users conflict with the account")
	return forEachAccount(in, func(ctx context.Context, account string) (outcome string, err error) {
		err = in.call(ctx, "staff decide", adminapi.UsernameConflictArgs{Account: account, Subject: *id, Same: true}, &outcome)
		return outcome, err
	})
}

// staffUnlink resolves username conflicts by rejecting the user or, if a flag says who the linked user
// is, unlinks them.
func staffUnlink(in *invocation) action {
	id := in.flags.String("id", "", "the user's `ID`, if several users conflict with the account or are linked to it")
	wrong := in.flags.Bool("wrong-person", false, "someone other than its owner has used the account: remove all credentials, campus accounts and the email address")
	same := in.flags.Bool("same-person", false, "the linked user is the account's owner: unlink only that campus account")

	return forEachAccount(in, func(ctx context.Context, account string) (outcome string, err error) {
		switch {
		case *wrong && *same:
			err = usagef("specify either --wrong-person or --same-person")
		case *wrong || *same:
			err = in.call(ctx, "staff unlink", adminapi.UnlinkArgs{Account: account, ID: *id, WrongPerson: *wrong}, &outcome)
		default:
			err = in.call(ctx, "staff decide", adminapi.UsernameConflictArgs{Account: account, Subject: *id}, &outcome)
		}

		if *wrong {
			outcome += "\nTo correct the name first: refdesk staff set " + account + " --name NAME --public-name NAME"
			outcome += "\nTo send a new invitation: refdesk staff invite " + account + " --email ADDRESS"
		}
		return outcome, err
	})
}

// forEachAccount returns an action that prints the outcome of do for each argument until one fails.
func forEachAccount(in *invocation, do func(ctx context.Context, account string) (outcome string, err error)) action {
	in.expects = argumentSpec{limit: math.MaxInt, missing: "specify an account; refdesk staff conflicts lists them"}

	return func(ctx context.Context) error {
		for _, account := range in.args {
			outcome, err := do(ctx, account)
			if err != nil {
				return err
			}
			fmt.Fprintln(in.stdout, outcome)
		}
		return nil
	}
}
