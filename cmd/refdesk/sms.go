// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/node/adminapi"
)

// maxPhoneGroups is how many arguments an unquoted phone number may span.
const maxPhoneGroups = 8

func phoneArg(in *invocation) (string, error) {
	groups, err := in.arguments(maxPhoneGroups, unexpectedArg)
	if err == nil && len(groups) == 0 {
		err = usagef("specify the library's number, such as +12025550100")
	}
	return strings.Join(groups, " "), err
}

func smsAdd(ctx context.Context, in *invocation) error {
	ifNotExists := in.ifNotExistsFlag()
	x := adminapi.SMSArgs{New: true}
	if err := saveSMSNumber(ctx, in, &x); err != nil {
		return skipExisting(*ifNotExists, x.Number, err)
	}

	fmt.Fprintf(in.stdout, "\nNext: refdesk sms test %q\n", x.Number)
	return nil
}

func smsSet(ctx context.Context, in *invocation) error {
	var x adminapi.SMSArgs
	in.flags.StringVar(&x.Display, "display", "", "the same `NUMBER`, spaced as patrons should see it; empty removes the spacing")
	return saveSMSNumber(ctx, in, &x)
}

// saveSMSNumber reads the arguments into x, submits it, and prints the gateway's configuration.
func saveSMSNumber(ctx context.Context, in *invocation, x *adminapi.SMSArgs) (err error) {
	f := in.flags
	f.StringVar(&x.Gateway, "gateway", "", "the gateway's `NAME`: twilio or kannel")
	f.StringVar(&x.Department, "department", "", "`ID` of the department that answers the texts")
	f.StringVar(&x.User, "user", "", "Twilio's account SID, or the `NAME` of Kannel's sendsms user (initially refdesk)")
	f.StringVar(&x.URL, "url", "", "Kannel's sendsms `URL` (initially http://127.0.0.1:13013), or a regional Twilio API")
	f.StringVar(&x.DailyCap, "daily-cap", "", fmt.Sprintf("send at most `N` texts a day (initially %d)", desk.DefaultSMSDailyCap))
	reply := f.String("auto-reply", "", "the `TEXT` to send outside opening hours; empty turns it off")
	secret := f.String("secret-file", "", "read Twilio's auth token or Kannel's password from `FILE` (- for standard input)")

	if x.Number, err = phoneArg(in); err != nil {
		return err
	}
	if x.New && (x.Gateway == "" || x.Department == "" || *secret == "") {
		return usagef("specify --gateway, --department and --secret-file")
	}
	if x.Secret, err = readSecretLine(*secret); err != nil {
		return err
	}
	x.NoDisplay = in.cleared("display")
	if in.cleared("auto-reply") || *reply != "" {
		x.AutoReply = reply
	}

	var instructions string
	if err := in.call(ctx, "sms set", x, &instructions); err != nil {
		return err
	}
	fmt.Fprintf(in.stdout, "The number %s was saved. Its gateway needs this configuration:\n\n%s", x.Number, instructions)
	return nil
}

func smsList(ctx context.Context, in *invocation) error {
	asJSON := in.jsonFlag()
	if _, err := in.arguments(0, unexpectedArg); err != nil {
		return err
	}

	const heading = "NUMBER\tGATEWAY\tDEPARTMENT\tSENT TODAY\tQUEUED\tPROBLEM"
	return printList(ctx, in, "sms list", *asJSON, heading, func(x adminapi.SMSResult) string {
		return fmt.Sprintf("%s\t%s\t%s\t%d of %d\t%d\t%s",
			x.Number, x.Gateway, x.Department, x.SentToday, x.DailyCap, x.Queued, cmp.Or(x.Problem, "-"))
	})
}

func smsTest(ctx context.Context, in *invocation) (err error) {
	var x adminapi.SMSTestArgs
	in.flags.StringVar(&x.To, "to", "", "also send a test text to this `PHONE`")
	if x.ID, err = phoneArg(in); err != nil {
		return err
	}

	var result string
	if err := in.call(ctx, "sms test", x, &result); err != nil {
		return err
	}

	fmt.Fprintln(in.stdout, result)
	return nil
}

func smsRemove(ctx context.Context, in *invocation, number string) error {
	return in.do(ctx, "sms remove", adminapi.ByID{ID: number}, "The number "+number+" was removed.")
}
