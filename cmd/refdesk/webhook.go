// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/node/adminapi"
)

func webhookAdd(in *invocation) action {
	var known []string
	for _, t := range desk.WebhookTypes() {
		known = append(known, string(t))
	}

	var a desk.NewWebhook
	f := in.flags
	f.StringVar((*string)(&a.Kind), "kind", string(desk.WebhookJSON), "payload format: webhook (JSON), teams, slack, googlechat, ntfy or matrix")
	f.StringVar(&a.ID, "id", "", "short name for the webhook (default: derived from the URL)")
	events := f.String("events", "",
		"comma-separated events to send: "+strings.Join(known, ", ")+" (default: all but help.requested for --kind webhook, otherwise alarm)")
	f.StringVar(&a.Department, "department", "", "only send events of the department with this `ID`")
	f.BoolVar(&a.Text, "text", false, "include the text of patron and staff messages")
	f.StringVar(&a.Room, "room", "", "Matrix room ID, starting with !")
	token := f.String("token-file", "", "read the Matrix access token from the first line of `FILE` (- for standard input)")
	ifNotExists := in.ifNotExistsFlag()
	in.argument(unexpectedArg, "specify the webhook URL, such as https://hooks.example/abc")

	return func(ctx context.Context) (err error) {
		address := in.arg()
		if *ifNotExists && strings.TrimSpace(a.ID) == "" {
			return usagef("--if-not-exists needs --id")
		}

		a.URL = address
		for _, t := range splitCommas(*events) {
			a.Types = append(a.Types, desk.WebhookType(t))
		}

		if len(a.Types) == 0 {
			a.Types = desk.DefaultWebhookTypes()
			if !strings.EqualFold(string(a.Kind), string(desk.WebhookJSON)) {
				a.Types = []desk.WebhookType{desk.WebhookAlert}
			}
		}

		a.Token, err = readSecretLine(*token)
		if err != nil {
			return err
		}

		var result adminapi.WebhookResult
		if err := in.call(ctx, "webhook add", a, &result); err != nil {
			return skipExisting(*ifNotExists, a.ID, err)
		}
		if result.Secret != "" {
			fmt.Fprintf(in.stdout, "The webhook %s signs its messages with this secret, which isn't shown again:\n%s\n",
				result.ID, result.Secret)
		}
		if result.Problem != "" {
			fmt.Fprintln(in.stderr, result.Problem)
		}

		fmt.Fprintf(in.stdout, "Next: refdesk webhook test %s\n", result.ID)
		return nil
	}
}

func webhookList(in *invocation) action {
	asJSON := in.jsonFlag()

	return func(ctx context.Context) error {
		const heading = "ID\tKIND\tTO\tEVENTS\tWAITING\tLAST ANSWER"
		return printList(ctx, in, "webhook list", *asJSON, heading, func(x adminapi.WebhookResult) string {
			answer := x.Answer
			if x.At.IsZero() {
				answer = "nothing sent yet"
			}
			return fmt.Sprintf("%s\t%s\t%s\t%s\t%d\t%s", x.ID, x.Kind, x.Host, strings.Join(x.Events, " "), x.Waiting, answer)
		})
	}
}

func webhookTest(ctx context.Context, in *invocation, id string) error {
	var result adminapi.WebhookResult
	if err := in.call(ctx, "webhook test", adminapi.ByID{ID: id}, &result); err != nil {
		return err
	}

	switch {
	case result.Answer == "":
		return fmt.Errorf("no response yet; check refdesk webhook list later")
	case result.Answer == desk.WebhookAccepted:
		fmt.Fprintln(in.stdout, "The test message was accepted. Check that it arrives.")
		return nil
	case !result.Taken:
		return fmt.Errorf("the test message wasn't accepted: %s", result.Answer)
	}

	fmt.Fprintln(in.stdout, "The test message was delivered.")
	return nil
}

func webhookRemove(ctx context.Context, in *invocation, id string) error {
	return in.do(ctx, "webhook remove", adminapi.ByID{ID: id}, "The webhook "+id+" was removed.")
}
