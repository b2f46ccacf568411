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

// staffNamesakes lists conflicts: LDAP and single sign-on users who resemble an account but are not
// confirmed as its owner.
func staffNamesakes(ctx context.Context, in *invocation) error {
	asJSON := in.jsonFlag()
	if err := in.parse(); err != nil {
		return err
	}

	var all []*desk.Namesake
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

	w := in.table("ACCOUNT\tSTATE\tNAME IN THE DIRECTORY\tE-MAIL\tID")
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
		fmt.Fprintf(w, "%s\t%s\t%s\t%s\t%s\n", n.Account, state, cmp.Or(n.Name, n.Login), email, n.Subject)
	}

	fmt.Fprintln(w, "\nSame person:      refdesk staff link ACCOUNT\nDifferent person: refdesk staff unlink ACCOUNT")
	return w.Flush()
}

// staffDecide returns the command that resolves username conflicts, by linking the user if
// same is true and by rejecting them otherwise.
func staffDecide(same bool) runFunc {
	return func(ctx context.Context, in *invocation) error {
		id := in.flags.String("id", "", "the user's `ID` in refdesk staff conflicts, if several users conflict with the account")
		accounts, err := in.arguments(math.MaxInt, unexpectedArg)
		if err != nil {
			return err
		}
		if len(accounts) == 0 {
			return usagef("specify an account; refdesk staff conflicts lists them")
		}

		for _, account := range accounts {
			var outcome string
			args := adminapi.NamesakeArgs{Account: account, Subject: *id, Same: same}
			if err := in.call(ctx, "staff decide", args, &outcome); err != nil {
				return err
			}
			fmt.Fprintln(in.stdout, outcome)
		}
		return nil
	}
}
