// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"context"
	"fmt"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/node/adminapi"
)

// maxPhoneGroups is how many arguments an unquoted phone number may span.
const maxPhoneGroups = 8

func phoneArg(in *invocation) {
	in.expects = argumentSpec{
		limit:   maxPhoneGroups,
		excess:  unexpectedArg,
		missing: "specify the library's number, such as +12025550100",
	}
}

func smsAdd(in *invocation) action {
	ifNotExists := in.ifNotExistsFlag()
	x := adminapi.SMSArgs{New: true}
	save := saveSMSNumber(in, &x)

	return func(ctx context.Context) error {
		if err := save(ctx); err != nil {
			return skipExisting(*ifNotExists, x.Number, err)
		}

		fmt.Fprintf(in.stdout, "\nNext: refdesk sms test %q\n", x.Number)
		return nil
	}
}

func smsSet(in *invocation) action {
	var x adminapi.SMSArgs
	in.flags.StringVar(&x.Display, "display", "", "the same `NUMBER`, spaced as patrons should see it; empty removes the spacing")
	return saveSMSNumber(in, &x)
}

// saveSMSNumber binds the command line to x. Its action submits x and prints the gateway's
// configuration.
func saveSMSNumber(in *invocation, x *adminapi.SMSArgs) action {
	f := in.flags
	f.StringVar(&x.Gateway, "gateway", "", "the gateway's `NAME`: twilio or kannel")
	f.StringVar(&x.Department, "department", "", "`ID` of the department that answers the texts")
	f.StringVar(&x.User, "user", "", "Twilio's account SID, or the `NAME` of Kannel's sendsms user (initially refdesk)")
	f.StringVar(&x.URL, "url", "", "Kannel's sendsms `URL` (initially http://127.0.0.1:13013), or a regional Twilio API")
	f.StringVar(&x.DailyCap, "daily-cap", "", fmt.Sprintf("send at most `N` texts a day (initially %d)", desk.DefaultSMSDailyCap))
	reply := f.String("auto-reply", "", "the `TEXT` to send outside opening hours; empty turns it off")
	secret := f.String("secret-file", "", "read Twilio's auth token or Kannel's password from `FILE` (- for standard input)")
	phoneArg(in)

	return func(ctx context.Context) (err error) {
		x.Number = in.arg()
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
}

func smsList(in *invocation) action {
	asJSON := in.jsonFlag()

	return func(ctx context.Context) error {
		const heading = "NUMBER\tGATEWAY\tDEPARTMENT\tSENT TODAY\tQUEUED\tPROBLEM"
		return printList(ctx, in, "sms list", *asJSON, heading, func(x adminapi.SMSResult) string {
			return fmt.Sprintf("%s\t%s\t%s\t%d of %d\t%d\t%s",
				x.Number, x.Gateway, x.Department, x.SentToday, x.DailyCap, x.Queued, cmp.Or(x.Problem, "-"))
		})
	}
}

func smsTest(in *invocation) action {
	var x adminapi.SMSTestArgs
	in.flags.StringVar(&x.To, "to", "", "also send a test text to this `PHONE`")
	phoneArg(in)

	return func(ctx context.Context) error {
		x.ID = in.arg()

		var result string
		if err := in.call(ctx, "sms test", x, &result); err != nil {
			return err
		}

		fmt.Fprintln(in.stdout, result)
		return nil
	}
}

func smsRemove(ctx context.Context, in *invocation, number string) error {
	return in.do(ctx, "sms remove", adminapi.ByID{ID: number}, "The number "+number+" was removed.")
}
