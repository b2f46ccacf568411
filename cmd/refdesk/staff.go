// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/gateway/wording"
)

func staffImport() importCommand {
	return importCommand{
		kind: desk.ImportedStaff, fileHint: "a spreadsheet (.csv, .xlsx) with a name or an email address in each row",
		afterNote: " No invitations were sent. To send one: refdesk staff invite ACCOUNT.",
	}
}

// staffSet updates the fields of an account that are given as flags.
func staffSet(in *invocation) action {
	var a adminapi.StaffArgs
	in.flags.StringVar(&a.Name, "name", "", "full name, shown to colleagues")
	in.flags.StringVar(&a.PublicName, "public-name", "", "name shown to patrons (\"\": the first word of the name)")
	in.flags.StringVar(&a.Role, "role", "", "viewer, trainee, operator, lead or admin")

	in.flags.Func("email", "email `ADDRESS` for invitations and password resets (\"\": none)", func(s string) error {
		a.Email = s
		a.NoEmail = s == ""
		return nil
	})

	in.flags.BoolVar(&a.Enable, "enable", false, "re-enable a disabled account")
	in.commasFlag(&a.Departments, "departments",
		"comma-separated `DEPARTMENTS` of the staff member (\"\": none)")
	nameArg(in)

	return func(ctx context.Context) error {
		a.Account = in.arg()
		a.NoPublicName = in.cleared("public-name")
		var p adminapi.StaffResult
		if err := in.call(ctx, "staff set", a, &p); err != nil {
			return err
		}

		fmt.Fprintf(in.stdout, "%s (%s, %s) is in %s.\n", p.Name, p.Account, p.Role,
			cmp.Or(wording.List(p.Departments), "no department, so no chats ring for them"))
		if p.Effects != "" {
			fmt.Fprintln(in.stderr, p.Effects)
		}
		if a.Role != "" {
			warnIfNoAdmin(ctx, in)
		}
		return nil
	}
}

func staffAdd(in *invocation) action {
	var a adminapi.StaffArgs
	in.flags.StringVar(&a.Name, "name", "", "full name, shown to colleagues (default: the username)")
	in.flags.StringVar(&a.PublicName, "public-name", "", "name shown to patrons (default: the first word of the name)")
	in.flags.StringVar(&a.Role, "role", "operator", "viewer, trainee, operator, lead or admin")
	in.flags.StringVar(&a.Email, "email", "", "email address for invitations and password resets")
	departments := in.flags.String("departments", "",
		"departments, separated by commas (default: the desk's default department)")
	ifNotExists := in.ifNotExistsFlag()
	nameArg(in)

	return func(ctx context.Context) error {
		a.Account = in.arg()
		in.ignoresEmpty["role"] = true
		a.Departments = splitCommas(*departments)
		var d adminapi.DeviceResult
		if err := in.call(ctx, "staff add", a, &d); err != nil {
			return skipExisting(*ifNotExists, a.Account, err)
		}

		a.Account = d.Account
		if d.Unconnected {
			defer fmt.Fprintf(in.stdout, "If %s is their account on the library's XMPP server, chats can ring there: refdesk staff address %s --usual\n",
				d.Address, a.Account)
		}

		switch {
		case d.Password != "":
			fmt.Fprintf(in.stdout, "%s is added. Log in with any XMPP client as %s, device password %s (shown once).\n",
				a.Account, d.JID, d.Password)
			warnIfLocalOnly(in, d, a.Account)
			if d.Address != "" && !d.Unconnected {
				fmt.Fprintf(in.stdout, "To use the account %s on the library's XMPP server instead, accept the contact request from %s there.\n",
					d.Address, d.Bot)
			}
		case d.Unconnected:
			fmt.Fprintf(in.stdout, "%s is added.\n", a.Account)
		default:
			fmt.Fprintf(in.stdout, "%s is added. Chats will ring for %s on the library's XMPP server once they accept the contact request from %s.\n",
				a.Account, d.Address, d.Bot)
		}

		return nil
	}
}

// staffAddress shows, links or unlinks an account's JID on the external XMPP server.
func staffAddress(in *invocation) action {
	var a adminapi.AddressArgs
	in.flags.StringVar(&a.Address, "xmpp", "", "the staff member's `JID` on your own XMPP server")
	in.flags.BoolVar(&a.Usual, "usual", false, "use the default JID: the username at the configured domain")
	in.flags.BoolVar(&a.Refuse, "none", false, "don't ring the default JID, because it belongs to another person")
	in.flags.BoolVar(&a.Everybody, "everybody", false,
		"use the default JID for all staff, including those added later")
	in.arguments(1, "address takes one name; unexpected argument %q")

	return func(ctx context.Context) error {
		a.Account = in.arg()
		switch {
		case a.Account == "" && !a.Everybody:
			return usagef("address takes one name")
		case a.Everybody && (a.Account != "" || a.Usual || a.Refuse || a.Address != ""):
			return usagef("staff address --everybody takes no name")
		case (a.Usual && a.Address != "") || (a.Refuse && (a.Usual || a.Address != "")):
			return usagef("staff address takes one of --xmpp, --usual and --none")
		}

		var r adminapi.AddressResult
		if err := in.call(ctx, "staff address", a, &r); err != nil {
			return err
		}
		if a.Everybody {
			fmt.Fprintf(in.stdout, "The owner of ana@%s gets ana's chats, and so on for all staff.\nTo link new staff individually again: refdesk settings %s off\n",
				r.Address, desk.StaffDomainSetting)
			return nil
		}

		switch r.State {
		case desk.AddressRefused:
			fmt.Fprintf(in.stdout, "Chats don't ring for %s on the library's XMPP server.\n", a.Account)
			return nil
		case desk.AddressNew, desk.AddressWaiting:
			wrote := ""
			if r.State == desk.AddressWaiting {
				wrote = " The desk has received a message from that JID."
			}
			fmt.Fprintf(in.stdout, "%s isn't linked to %s.%s If that is their account, run\n  refdesk staff address %s --usual\nAnybody who signs in to it can read what patrons write, and answer them.\n",
				a.Account, r.Address, wrote, a.Account)
			return nil
		}

		state := "They have yet to accept the contact request from " + r.Bot + "."
		switch r.Subscription {
		case "subscribed":
			state = "Chats ring there while they are online."
		case "declined":
			state = "They have declined the contact request from " + r.Bot + "; sending it a message triggers a new request."
		}

		fmt.Fprintf(in.stdout, "%s is %s on the library's XMPP server. %s\n", a.Account, r.Address, state)
		return nil
	}
}

// staffInvite sends a one-time link for choosing a password and setting up an XMPP client.
func staffInvite(in *invocation) action {
	asJSON := in.jsonFlag()
	var a adminapi.InviteArgs
	in.flags.StringVar(&a.Email, "email", "",
		"email address to send the link to and save in the account (default: the current one)")
	in.flags.BoolVar(&a.Reset, "reset", false, "send a password reset link")
	in.flags.BoolVar(&a.Show, "show", false, "print the link instead of emailing it")
	nameArg(in)

	return func(ctx context.Context) error {
		a.Account = in.arg()
		var r adminapi.InviteResult
		if err := in.call(ctx, "staff invite", a, &r); err != nil {
			return err
		}
		if a.Email != "" {
			fmt.Fprintf(in.stderr, "%s is now %s's email address, and will also receive password reset links.\n",
				a.Email, a.Account)
		}
		if r.Warning != "" {
			fmt.Fprintln(in.stderr, r.Warning)
		}

		if *asJSON {
			if r.IsQueued() {
				r.Link = "" // as in the text output, an emailed link stays out of logs
			}
			return in.printJSON(object{"account": a.Account, "link": r.Link, "sent_to": r.Sent, "problem": r.Problem})
		}

		switch {
		case a.Show:
			fmt.Fprintf(in.stdout, "Give them this one-time link: %s\n", r.Link)
		case r.Sent != "" && r.Problem != "":
			fmt.Fprintf(in.stdout, "An email with a one-time link is queued for %s, but sending has stalled: %s.\nYou can give them the link yourself: %s\n",
				r.Sent, r.Problem, r.Link)
		case r.Sent != "":
			fmt.Fprintf(in.stdout, "An email with a one-time link is on its way to %s.\nIf it doesn't arrive, the same command with --show prints a link.\n", r.Sent)
		case r.Unsent != "":
			fmt.Fprintf(in.stdout, "No email was sent to %s, because the desk has no mail account. Give them this one-time link: %s\n",
				r.Unsent, r.Link)
		default:
			fmt.Fprintf(in.stdout, "%s has no email address. Give them this one-time link: %s\n", a.Account, r.Link)
		}

		return nil
	}
}

func staffList(in *invocation) action {
	asJSON := in.jsonFlag()

	return func(ctx context.Context) error {
		var people []adminapi.StaffResult
		if err := in.call(ctx, "staff list", nil, &people); err != nil {
			return err
		}
		if *asJSON {
			return in.printJSON(jsonList(people, staffJSON))
		}

		linked := slices.ContainsFunc(people, func(p adminapi.StaffResult) bool { return p.Address != "" || p.Waits })
		header := "ACCOUNT\tNAME\tROLE\tDEPARTMENTS\tSTATE\tDEVICES"
		if linked {
			header += "\tADDRESS"
		}

		w := in.table(header)
		for _, p := range people {
			fmt.Fprintf(w, "%s\t%s\t%s\t%s\t%s\t%s",
				p.Account, p.Name, p.Role, strings.Join(p.Departments, " "), p.State, strings.Join(p.Devices, ", "))
			switch {
			case p.Waits:
				fmt.Fprint(w, "\twaits: refdesk staff address "+p.Account)
			case linked:
				fmt.Fprint(w, "\t"+p.Address)
			}
			fmt.Fprintln(w)
		}

		return w.Flush()
	}
}

func staffDisable(ctx context.Context, in *invocation, account string) error {
	var p adminapi.StaffResult
	if err := in.call(ctx, "staff disable", adminapi.StaffArgs{Account: account}, &p); err != nil {
		return err
	}
	fmt.Fprintf(in.stdout, "%s is disabled; their sessions have ended and their chats are back in the queue.\n", account)
	if p.Effects != "" {
		fmt.Fprintln(in.stderr, p.Effects)
	}
	warnIfNoAdmin(ctx, in)
	return nil
}

// warnIfNoAdmin warns if the desk has no admin who can sign in. That is allowed because the CLI can
// undo it.
func warnIfNoAdmin(ctx context.Context, in *invocation) {
	var all []adminapi.StaffResult
	if err := in.call(ctx, "staff list", nil, &all); err != nil {
		return
	}

	admins := slices.DeleteFunc(all, func(p adminapi.StaffResult) bool {
		return p.Role != desk.RoleAdmin.String() || p.State == "disabled"
	})
	if len(admins) == 0 {
		fmt.Fprintln(in.stderr, "The desk has no admin, so it can't be managed in the browser. To add one: refdesk staff set ACCOUNT --enable --role admin")
	} else if !slices.ContainsFunc(admins, func(p adminapi.StaffResult) bool { return !p.CannotSignIn }) {
		fmt.Fprintf(in.stderr, "No admin can sign in to the staff pages. To invite one: refdesk staff invite %s --show\n", admins[0].Account)
	}
}

func staffDevice(in *invocation) action {
	var a adminapi.DeviceArgs
	in.flags.StringVar(&a.Name, "name", "", "name of the device (default: device and a number)")
	in.flags.BoolVar(&a.Revoke, "revoke", false, "revoke the password of the device with this name")
	nameArg(in)

	return func(ctx context.Context) error {
		a.Account = in.arg()
		if a.Revoke && a.Name == "" {
			return usagef("staff device --revoke needs --name; refdesk staff list shows the names")
		}

		var d adminapi.DeviceResult
		if err := in.call(ctx, "staff device", a, &d); err != nil {
			return err
		}
		if a.Revoke {
			fmt.Fprintf(in.stdout, "The password of %s's device %q is revoked.\n", a.Account, a.Name)
			return nil
		}

		fmt.Fprintf(in.stdout, "Device %q: log in as %s, password %s (shown once).\n", d.Device, d.JID, d.Password)
		warnIfLocalOnly(in, d, a.Account)
		return nil
	}
}

// warnIfLocalOnly warns that a new device password is of no use on another machine yet.
func warnIfLocalOnly(in *invocation, d adminapi.DeviceResult, account string) {
	if d.LocalOnly {
		fmt.Fprintf(in.stderr, "XMPP clients on other machines can't connect to this node until you set xmpp.listen; "+
			"see docs/operations/configuration.md.\nFor a link to sign in with a browser, run refdesk staff invite %s.\n", account)
	}
}
