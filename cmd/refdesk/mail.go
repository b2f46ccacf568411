// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"time"
	"unicode/utf8"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/cmd/internal/node/offline"
)

func mailParse(in *invocation) action {
	in.arguments(0, unexpectedArg+"; the message is read from standard input")

	return func(context.Context) error {
		return offline.ParseMail(os.Stdin, in.stdout)
	}
}

func mailList(in *invocation) action {
	asJSON := in.jsonFlag()

	return func(ctx context.Context) error {
		return printList(ctx, in, "mail list", *asJSON, "ID\tADDRESS\tDEPARTMENTS\tSTATE", func(a adminapi.MailResult) string {
			state := "works"
			switch {
			case a.Problem != "":
				state = "stopped: " + a.Problem
			case a.Tested.IsZero():
				state = "not tested"
			case !a.Out || !a.Back:
				state = "test failed: " + a.Why
			}

			return fmt.Sprintf("%s\t%s\t%s\t%s", a.ID, a.Address, strings.Join(a.Departments, " "), state)
		})
	}
}

func mailAdd(in *invocation) action {
	var a adminapi.MailArgs
	f := in.flags
	f.StringVar(&a.ID, "id", "", "short name for the account (default: the address up to the @)")
	f.StringVar(&a.Provider, "provider", "", "microsoft or google; for other providers, use --server")
	f.StringVar(&a.Server, "server", "", "SMTP server, as `HOST:PORT`")
	f.StringVar(&a.IMAP, "imap", "", "IMAP server, as `HOST:PORT`")
	f.StringVar(&a.TLS, "tls", "",
		"encryption: starttls, tls, or none for a server on this machine (default: based on the port)")
	f.StringVar(&a.User, "user", "",
		"username (default: the email address); for a Microsoft shared mailbox, a user who has access to it")
	password := f.String("password-file", "", "read the password from the first line of `FILE` (- for standard input)")
	f.StringVar(&a.Client, "client", "", "OAuth client ID")
	f.StringVar(&a.Tenant, "tenant", "", "Microsoft 365 tenant ID or domain")
	secret := f.String("client-secret-file", "", "read the OAuth client secret from the first line of `FILE` (- for standard input)")
	ends := f.String("client-secret-ends", "", "expiry `DATE` of the client secret, such as 2027-06-30")
	app := f.Bool("app", false, "use application access granted by your organisation instead of a user's sign-in")
	key := f.String("service-account-file", "", "JSON key `FILE` of a Google Workspace service account")
	f.StringVar(&a.AuthURL, "auth-url", "", "OAuth authorization endpoint, for other providers")
	f.StringVar(&a.TokenURL, "token-url", "", "OAuth token endpoint, for other providers")
	f.StringVar(&a.DeviceURL, "device-url", "", "OAuth device authorization endpoint, for other providers")
	departments := f.String("departments", "",
		"comma-separated departments that use this account (default: all without their own account)")
	relay := newRelayFlags(f)
	ifNotExists := in.ifNotExistsFlag()
	in.argument(unexpectedArg, "specify the mailbox's email address")

	return func(ctx context.Context) (err error) {
		address := in.arg()
		if *ifNotExists {
			if err := checkMailboxIsNew(ctx, in, address); err != nil {
				return err
			}
		}

		a.Address = address
		a.Departments = splitCommas(*departments)
		a.IMAPTLS = a.TLS
		if a.ID == "" {
			a.ID, _, _ = strings.Cut(strings.ToLower(a.Address), "@")
		}

		a.SecretEnds, err = parseSecretEnd(*ends)
		if err != nil {
			return err
		}

		switch {
		case a.Provider == "" && a.Server == "":
			return usagef("specify the mail server: --provider microsoft, --provider google or --server HOST:PORT")
		case a.Client == "" && *password == "" && *key == "":
			return usagef("specify the credentials: --password-file FILE, --client ID or, for Google Workspace, --service-account-file FILE")
		case *key != "" && a.Provider != desk.ProviderGoogle:
			return usagef("--service-account-file requires --provider google")
		case *app, *key != "":
			a.SignIn = desk.MailApp
		case a.Client != "":
			a.SignIn = desk.MailOAuth
		default:
			a.SignIn = desk.MailPassword
		}

		a.Password, err = readSecretLine(*password)
		if err != nil {
			return err
		}

		a.ClientSecret, err = readSecretLine(*secret)
		if err != nil {
			return err
		}

		if *key != "" {
			a.ClientSecret, err = readSecret(*key)
			if err != nil {
				return err
			}
		}

		a.Relay = *cmp.Or(relay.server, new(""))
		a.RelayUser = *cmp.Or(relay.user, new(""))
		a.RelayTLS = relay.tls
		a.RelayPassword, err = relay.read()
		if err != nil {
			return err
		}

		var added adminapi.MailResult
		if err := in.call(ctx, "mail add", a, &added); err != nil {
			return err
		}

		if a.SignIn != desk.MailPassword && a.Provider != "" && a.Server != "" && a.Relay == "" {
			warnOfTokenServer(in, a.Server)
		}

		if a.Provider == desk.ProviderMicrosoft && a.ClientSecret != "" && a.SecretEnds == 0 {
			warnOfUnknownExpiry(in, added.ID)
		}
		printMailWarnings(in, added.Warnings)

		a.ID = added.ID
		next := "refdesk mail test " + a.ID
		if a.SignIn == desk.MailOAuth {
			next = "refdesk mail sign-in " + a.ID + ", or the staff pages under Mail accounts"
		}

		fmt.Fprintf(in.stdout, "%s is the mail account %s. Next: %s\n", a.Address, a.ID, next)
		return nil
	}
}

// mailAccountID returns the ID of the account that an argument names by ID or by email address.
func mailAccountID(ctx context.Context, in *invocation, name string) (string, error) {
	if !strings.Contains(name, "@") {
		return name, nil
	}

	var accounts []adminapi.MailResult
	if err := in.call(ctx, "mail list", nil, &accounts); err != nil {
		return "", err
	}

	for _, a := range accounts {
		if strings.EqualFold(a.Address, name) {
			return a.ID, nil
		}
	}
	return name, nil // the node reports that there is no such account
}

// withMailAccount returns a command whose only argument is a mail account.
func withMailAccount(run func(ctx context.Context, in *invocation, id string) error) declareFunc {
	return withName(idArg, func(ctx context.Context, in *invocation, name string) error {
		id, err := mailAccountID(ctx, in, name)
		if err != nil {
			return err
		}
		return run(ctx, in, id)
	})
}

// checkMailboxIsNew returns errAlreadyExists if an account has this address. Comparing IDs would not
// do, because different addresses can have the same default ID.
func checkMailboxIsNew(ctx context.Context, in *invocation, address string) error {
	var accounts []adminapi.MailResult
	if err := in.call(ctx, "mail list", nil, &accounts); err != nil {
		return err
	}

	for _, a := range accounts {
		if strings.EqualFold(a.Address, strings.TrimSpace(address)) {
			return alreadyExists(a.Address)
		}
	}
	return nil
}

// readSecretLine returns the first line of a file, or "" if no file is named.
func readSecretLine(file string) (string, error) {
	if file == "" {
		return "", nil
	}

	text, err := readSecret(file)
	if err != nil {
		return "", err
	}

	line := config.Secret([]byte(text))
	if line == "" || !utf8.ValidString(line) {
		return "", fmt.Errorf("read the secret: the first line of %s is empty, or isn't saved as UTF-8", file)
	}
	return line, nil
}

// readSecret returns the whole content of a file.
func readSecret(file string) (string, error) {
	text, err := readUpTo(file, 64<<10)
	if err != nil {
		return "", fmt.Errorf("read the secret: %w", err)
	}
	return string(text), nil
}

// mailSignIn signs a mail account in with OAuth, in a browser or with a device code.
func mailSignIn(in *invocation) action {
	device := in.flags.Bool("device-code", false,
		"sign in with a device code; Microsoft Entra's default policies block this")
	browser := in.flags.Bool("browser", false, "sign in to Microsoft in a browser; this is the default in a terminal")
	idArg(in)

	return func(ctx context.Context) error {
		id, err := mailAccountID(ctx, in, in.arg())
		if err != nil {
			return err
		}

		// A script cannot paste a URL, so it gets a device code.
		args := adminapi.MailSignInArgs{ID: id, DeviceCode: *device, CanPaste: *browser || in.prompter() != nil}
		var code desk.MailDeviceCode
		if err := in.call(ctx, "mail code", args, &code); err != nil {
			return err
		}

		var state adminapi.MailSignedIn
		if code.Code != "" {
			state, err = waitForCode(ctx, in, code)
		} else {
			state, err = pasteRedirectURL(ctx, in, code.URL)
		}

		switch {
		case err != nil:
			return err
		case state.Unconfirmed:
			fmt.Fprintln(in.stdout, "Signed in.")
			return mailConfirm(ctx, in, id)
		}
		fmt.Fprintf(in.stdout, "Signed in. Next: refdesk mail test %s\n", id)
		return nil
	}
}

// waitForCode prints an OAuth device code and polls until the user has entered it.
func waitForCode(ctx context.Context, in *invocation, code desk.MailDeviceCode) (state adminapi.MailSignedIn, err error) {
	fmt.Fprintf(in.stdout, "Open %s on any device, type the code %s, and sign in as the mailbox, or as a user who has access to it.\n",
		code.URL, code.Code)
	fmt.Fprintln(in.stdout, "If a policy blocks the code (53003 or 530035 at Microsoft), press Ctrl-C and sign in with --browser.")

	for every := code.Every; time.Now().Before(code.Expires); every += state.Slower {
		if !lifetime.Sleep(ctx, every) {
			return state, ctx.Err()
		}
		if err := in.call(ctx, "mail signed in", code, &state); err != nil || state.Done {
			return state, err
		}
	}
	return state, errors.New("the device code expired; please try again")
}

// pasteRedirectURL prints the provider's sign-in URL and reads the redirect URL that the user
// pastes back.
func pasteRedirectURL(ctx context.Context, in *invocation, page string) (state adminapi.MailSignedIn, err error) {
	fmt.Fprintf(in.stdout, "Open this URL in a browser, and sign in as the mailbox, or as a user who has access to it:\n\n%s\n\n", page)
	fmt.Fprintf(in.stdout, "If the page rejects the redirect URI, add %s to the application's registration, or try --device-code.\n",
		desk.PastedRedirect)

	address := in.readLine("Your browser will report that it can't open localhost. Paste the URL from its address bar here: ")
	err = in.call(ctx, "mail pasted", adminapi.MailRedirectArgs{Address: address}, &state)
	return state, err
}

// mailConfirm shows a mailbox's newest subjects and asks the user to confirm that it is the right
// one.
func mailConfirm(ctx context.Context, in *invocation, id string) error {
	var view adminapi.MailboxResult
	if err := in.call(ctx, "mail view", adminapi.ByID{ID: id}, &view); err != nil {
		return err
	}

	if len(view.Newest) == 0 {
		fmt.Fprintf(in.stdout, "The mailbox %s is empty.\n", view.Address)
	} else {
		fmt.Fprintf(in.stdout, "The newest emails in %s:\n", view.Address)
	}

	for _, subject := range view.Newest {
		fmt.Fprintln(in.stdout, "- "+cmp.Or(subject, "(no subject)"))
	}

	if !in.confirmed("The desk will create tickets from new emails in this mailbox. Is it the library's?") {
		return fmt.Errorf("the mailbox won't be read until it is confirmed; if it belongs to the library, run refdesk mail confirm %s", id)
	}
	args := adminapi.MailboxConfirmed{ID: id, Version: view.Version}
	return in.do(ctx, "mail confirm", args, "Confirmed. Next: refdesk mail test "+id)
}

// mailTestTimeout limits the wait for a test of a mail account.
const mailTestTimeout = 5 * time.Minute

func mailTest(in *invocation) action {
	flag := in.flags.String("to", "", "send the email to this outside `ADDRESS` instead, to check that the server relays mail")
	idArg(in)

	return func(ctx context.Context) error {
		id, err := mailAccountID(ctx, in, in.arg())
		if err != nil {
			return err
		}

		if *flag == "" {
			return mailSelfTest(ctx, in, id)
		}

		to := strings.TrimSpace(*flag)
		if !desk.ValidEmail(to) {
			return usagef("--to needs one email address, such as you@example.org")
		}

		var result adminapi.MailTestResult
		if err := in.call(ctx, "mail test", adminapi.MailTestArgs{ByID: adminapi.ByID{ID: id}, To: to}, &result); err != nil {
			return err
		}
		if !result.Accepted {
			return fmt.Errorf("the email to %s was not sent: %s", to, result.Failure)
		}

		fmt.Fprintf(in.stdout, "The mail server accepted the email to %s. Check that it arrives, and not as spam.\n", to)
		return nil
	}
}

// mailSelfTest sends a test email from an account to itself and prints the result.
func mailSelfTest(ctx context.Context, in *invocation, id string) error {
	if err := in.call(ctx, "mail test", adminapi.ByID{ID: id}, nil); err != nil {
		return err
	}

	fmt.Fprintln(in.stderr, "Sending a test email to the account. This can take up to a minute.")
	for end := time.Now().Add(mailTestTimeout); time.Now().Before(end); {
		var all []adminapi.MailResult
		if err := in.call(ctx, "mail list", nil, &all); err != nil {
			return err
		}

		for _, a := range all {
			if a.ID == id && !a.Testing {
				return printMailTest(in.stdout, a)
			}
		}

		if !lifetime.Sleep(ctx, time.Second) {
			return ctx.Err()
		}
	}

	return errors.New("the test is still running; refdesk mail list will show the result")
}

func printMailTest(w io.Writer, a adminapi.MailResult) error {
	yesNo := func(ok bool) string {
		if ok {
			return "yes"
		}
		return "no"
	}

	fmt.Fprintf(w, "Sending works: %s\nReceiving works: %s\nPlus addressing works: %s\nThe provider keeps copies of sent mail: %s\n",
		yesNo(a.Out), cmp.Or(a.Receives, "unknown"), cmp.Or(a.Plus, "unknown"), cmp.Or(a.Copies, "unknown"))
	for _, s := range a.Advice {
		fmt.Fprintln(w, "- "+s)
	}

	if !a.Out || !a.Back {
		return fmt.Errorf("the account does not work yet: %s", a.Why)
	}

	fmt.Fprintf(w, "To check that email also leaves your organisation: refdesk mail test %s --to ADDRESS\n", a.ID)
	return nil
}
