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
	"refdesk/cluster/lifetime"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/cmd/internal/node/offline"
)

func mailParse(_ context.Context, in *invocation) error {
	if err := in.parse(); err != nil {
		return err
	}
	if len(in.args) > 0 {
		return usagef("unexpected argument %q; the message is read from standard input", in.args[0])
	}
	return offline.ParseMail(os.Stdin, in.stdout)
}

func mailList(ctx context.Context, in *invocation) error {
	asJSON := in.flags.Bool("json", false, "print JSON")
	if _, err := in.arguments(0, unexpectedArg); err != nil {
		return err
	}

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

func mailAdd(ctx context.Context, in *invocation) error {
	var a adminapi.MailArgs
	f := in.flags
	f.StringVar(&a.ID, "id", "", "short name for the account (default: the address up to the @)")
	f.StringVar(&a.Provider, "provider", "", "microsoft or google; for any other, give the --server")
	f.StringVar(&a.Server, "server", "", "the server for sending, `HOST:PORT`")
	f.StringVar(&a.IMAP, "imap", "", "the server that has the mailbox, `HOST:PORT`")
	f.StringVar(&a.TLS, "tls", "",
		"starttls, tls, or none for a server on this machine (default: what the port stands for)")
	f.StringVar(&a.User, "user", "",
		"the name to sign in with (default: the address); at Microsoft, the person who may use a shared mailbox")
	password := f.String("password-file", "", "a `FILE` whose first line is the password; - is standard input")
	f.StringVar(&a.Client, "client", "", "the client ID that you got from the provider")
	f.StringVar(&a.Tenant, "tenant", "", "for Microsoft 365: the ID or domain of your directory")
	secret := f.String("client-secret-file", "", "a `FILE` whose first line is the client secret; - is standard input")
	ends := f.String("client-secret-ends", "", "the `DATE` on which the client secret expires, such as 2027-06-30")
	app := f.Bool("app", false, "your organisation has given the desk access, so nobody needs to sign in")
	key := f.String("service-account-file", "", "for Google Workspace: the JSON `FILE` with the key of a service account")
	f.StringVar(&a.AuthURL, "auth-url", "", "where people sign in, for other providers")
	f.StringVar(&a.TokenURL, "token-url", "", "where to get tokens, for other providers")
	f.StringVar(&a.DeviceURL, "device-url", "", "where to get codes, for other providers")
	departments := f.String("departments", "",
		"departments whose mail it handles, separated by commas (none: all that have no account of their own)")
	address, err := in.argument(unexpectedArg, "give the mailbox's address")
	if err != nil {
		return err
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
		return usagef("say where the mailbox is: --provider microsoft, --provider google or --server HOST:PORT")
	case a.Client == "" && *password == "" && *key == "":
		return usagef("say how the account signs in: --password-file FILE, --client ID or, for Google Workspace, --service-account-file FILE")
	case *key != "" && a.Provider != desk.ProviderGoogle:
		return usagef("--service-account-file is for --provider google")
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

	var added adminapi.MailResult
	if err := in.call(ctx, "mail add", a, &added); err != nil {
		return err
	}

	a.ID = added.ID
	next := "refdesk mail test " + a.ID
	if a.SignIn == desk.MailOAuth {
		next = "refdesk mail sign-in " + a.ID + ", or the staff pages under Mail accounts"
	}

	fmt.Fprintf(in.stdout, "%s is the mail account %s. Next: %s\n", a.Address, a.ID, next)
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
func mailSignIn(ctx context.Context, in *invocation) error {
	device := in.flags.Bool("device-code", false,
		"sign in by typing a code; Microsoft Entra's default policies block this")
	browser := in.flags.Bool("browser", false, "sign in to Microsoft in a browser; this is the default in a terminal")
	id, err := idArg(in)
	if err != nil {
		return err
	}

	// Scripts expect a device code, and cannot paste a URL.
	args := adminapi.MailSignInArgs{ID: id, DeviceCode: *device, CanPaste: *browser || in.prompter() != nil}
	var code desk.MailCode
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

// waitForCode prints an OAuth device code and polls until the user has entered it.
func waitForCode(ctx context.Context, in *invocation, code desk.MailCode) (state adminapi.MailSignedIn, err error) {
	fmt.Fprintf(in.stdout, "Open %s on any device, type the code %s, and sign in as the mailbox, or as the person who may use it.\n",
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
	return state, errors.New("nobody has typed the code in time; please start again")
}

// pasteRedirectURL prints the provider's sign-in URL and reads the redirect URL that the user
// pastes back.
func pasteRedirectURL(ctx context.Context, in *invocation, page string) (state adminapi.MailSignedIn, err error) {
	fmt.Fprintf(in.stdout, "Open this address in a browser, and sign in as the mailbox, or as the person who may use it:\n\n%s\n\n", page)
	fmt.Fprintf(in.stdout, "If the page rejects the redirect URI, add %s to the application's registration, or try --device-code.\n",
		desk.PastedRedirect)

	address := in.readLine("Your browser then says that it can't open localhost. Copy the address from its address bar to here: ")
	err = in.call(ctx, "mail pasted", adminapi.MailPasted{Address: address}, &state)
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
		fmt.Fprintf(in.stdout, "The newest e-mails in %s:\n", view.Address)
	}

	for _, subject := range view.Newest {
		fmt.Fprintln(in.stdout, "- "+cmp.Or(subject, "(no subject)"))
	}

	if !in.confirmed("The desk will make tickets of new e-mails in this mailbox. Is it the library's?") {
		return fmt.Errorf("the desk reads nothing there yet; if it is the library's mailbox after all, run refdesk mail confirm %s", id)
	}
	args := adminapi.MailboxConfirmed{ID: id, Version: view.Version}
	return in.do(ctx, "mail confirm", args, "Confirmed. Next: refdesk mail test "+id)
}

// mailTestTimeout limits the wait for a test of a mail account.
const mailTestTimeout = 5 * time.Minute

// mailTest sends a test email from an account to itself and prints the result.
func mailTest(ctx context.Context, in *invocation, id string) error {
	if err := in.call(ctx, "mail test", adminapi.ByID{ID: id}, nil); err != nil {
		return err
	}

	fmt.Fprintln(in.stderr, "The desk writes to itself; that takes up to a minute.")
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

	fmt.Fprintf(w, "Mail goes out: %s\nIt comes back: %s\nAddresses with a plus arrive: %s\nThe provider keeps copies of sent mail: %s\n",
		yesNo(a.Out), yesNo(a.Back), cmp.Or(a.Plus, "not known"), cmp.Or(a.Copies, "not known"))
	for _, s := range a.Advice {
		fmt.Fprintln(w, "- "+s)
	}

	if !a.Out || !a.Back {
		return fmt.Errorf("the account does not work yet: %s", a.Why)
	}
	return nil
}
