// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/node/adminapi"
)

func mailSet(in *invocation) action {
	var c adminapi.MailChange
	f := in.flags
	f.StringVar(&c.Server, "server", "", "SMTP server, as `HOST:PORT`")
	f.StringVar(&c.IMAP, "imap", "", "IMAP server, as `HOST:PORT`")
	f.StringVar(&c.TLS, "tls", "", "SMTP encryption: starttls, tls, or none for a server on this machine")
	f.StringVar(&c.IMAPTLS, "imap-tls", "", "IMAP encryption: starttls, tls, or none for a server on this machine")
	f.StringVar(&c.User, "user", "", "username for the mail server")
	password := f.String("password-file", "", "read the password from the first line of `FILE` (- for standard input)")
	imapPassword := f.String("imap-password-file", "", "read the IMAP password from `FILE`, if it differs from the SMTP password; empty removes it")
	secret := f.String("client-secret-file", "", "read the OAuth client secret from the first line of `FILE` (- for standard input)")
	ends := f.String("client-secret-ends", "", "expiry `DATE` of the client secret, such as 2027-06-30; empty removes it")
	key := f.String("service-account-file", "", "JSON key `FILE` of a Google Workspace service account")
	f.Func("departments", "comma-separated `LIST` of departments that use this account", func(list string) error {
		departments := append([]string{}, splitCommas(list)...) // never nil: JSON null means unchanged
		c.Departments = &departments
		return nil
	})
	relay := newRelayFlags(f)
	idArg(in)

	return func(ctx context.Context) (err error) {
		id := in.arg()
		if !slices.Contains(mailTLSModes, c.TLS) || !slices.Contains(mailTLSModes, c.IMAPTLS) {
			return usagef("--tls and --imap-tls take starttls, tls or none")
		}

		c.NoIMAPPassword = in.cleared("imap-password-file")
		c.NoSecretEnds = in.cleared("client-secret-ends")
		c.SecretEnds, err = parseSecretEnd(*ends)
		if err != nil {
			return err
		}

		c.Relay = relay.server
		c.RelayUser = relay.user
		c.RelayTLS = relay.tls
		c.Secrets.RelayPassword, err = relay.read()
		if err != nil {
			return err
		}

		var errPassword, errIMAP, errClient error
		c.Secrets.Password, errPassword = readSecretLine(*password)
		c.Secrets.IMAPPassword, errIMAP = readSecretLine(*imapPassword)
		if *key != "" {
			c.Secrets.Client, errClient = readSecret(*key)
		} else {
			c.Secrets.Client, errClient = readSecretLine(*secret)
		}
		if err := errors.Join(errPassword, errIMAP, errClient); err != nil {
			return err
		}
		if c == (adminapi.MailChange{}) {
			return usagef("specify what to change, such as --password-file FILE or --server HOST:PORT")
		}

		c.ID, err = mailAccountID(ctx, in, id)
		if err != nil {
			return err
		}

		var changed adminapi.MailChanged
		if err := in.call(ctx, "mail set", c, &changed); err != nil {
			return err
		}

		if changed.TokenServer {
			warnOfTokenServer(in, c.Server)
		}
		if changed.DateCleared {
			warnOfUnknownExpiry(in, c.ID)
		}
		printMailWarnings(in, changed.Warnings)

		next := "test"
		if changed.SignedOut {
			next = "sign-in"
		}
		fmt.Fprintf(in.stdout, "Changed the mail account %s. Next: refdesk mail %s %s\n", c.ID, next, c.ID)
		return nil
	}
}

func printMailWarnings(in *invocation, warnings []string) {
	for _, w := range warnings {
		fmt.Fprintln(in.stderr, "Warning: "+w)
	}
}

// warnOfUnknownExpiry asks for the expiry date of a new client secret.
func warnOfUnknownExpiry(in *invocation, id string) {
	fmt.Fprintf(in.stderr, "The new client secret has no expiry date. To be warned in time, run refdesk mail set %s --client-secret-ends DATE.\n", id)
}

// parseSecretEnd parses --client-secret-ends. It returns 0 for "".
func parseSecretEnd(date string) (desk.Time, error) {
	if date == "" {
		return 0, nil
	}
	day, err := time.Parse(time.DateOnly, date)
	if err != nil {
		return 0, usagef("%q isn't a date; use YYYY-MM-DD, such as 2027-06-30", date)
	}
	return desk.TimeOf(day), nil
}

func mailRemove(ctx context.Context, in *invocation, id string) error {
	var removed adminapi.MailRemoved
	if err := in.call(ctx, "mail remove", adminapi.ByID{ID: id}, &removed); err != nil {
		return err
	}

	fmt.Fprintf(in.stdout, "Removed the mail account %s. The mailbox itself was not changed.\n", id)
	warning := "its departments now send from another account's address"
	if removed.Stalled {
		warning = "no mail account can send now, so email stays queued until you add one"
	}
	fmt.Fprintf(in.stderr, "Warning: %s (%d queued).\n", warning, removed.Queued)
	fmt.Fprintln(in.stderr, "To change a password or server without removing the account, use refdesk mail set.")
	return nil
}
