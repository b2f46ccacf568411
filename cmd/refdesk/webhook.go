// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/node/adminapi"
)

func webhookAdd(ctx context.Context, in *invocation) error {
	var known []string
	for _, t := range desk.WebhookTypes() {
		known = append(known, string(t))
	}
	var a desk.NewWebhook
	f := in.flags
	f.StringVar((*string)(&a.Kind), "kind", string(desk.WebhookProgram), "webhook for a program, or teams, slack, ntfy or matrix")
	f.StringVar(&a.ID, "id", "", "short name for the webhook (default: made of the address)")
	events := f.String("events", "", "what it is told, separated by commas: "+strings.Join(known, ", ")+" (default: all for a program, alarm for the others)")
	f.StringVar(&a.Department, "department", "", "only about this department, `ID`")
	f.BoolVar(&a.Text, "text", false, "also send what patrons and staff have written")
	f.StringVar(&a.Room, "room", "", "for Matrix: the room's ID, which begins with !")
	token := f.String("token-file", "", "for Matrix: a `FILE` whose first line is an access token; - is standard input")
	address, err := in.argument(tooMuch, "give the address that gets the messages, such as https://hooks.example/abc")
	if err != nil {
		return err
	}
	a.URL = address
	for _, t := range commas(*events) {
		a.Types = append(a.Types, desk.WebhookType(t))
	}
	if len(a.Types) == 0 {
		if a.Types = desk.WebhookTypes(); !strings.EqualFold(string(a.Kind), string(desk.WebhookProgram)) {
			a.Types = []desk.WebhookType{desk.WebhookAlarm}
		}
	}
	if a.Token, err = secretIn(*token); err != nil {
		return err
	}
	var is adminapi.WebhookResult
	if err := in.call(ctx, "webhook add", a, &is); err != nil {
		return err
	}
	if is.Secret != "" {
		fmt.Fprintf(in.stdout, "The webhook %s signs its messages with this secret, which isn't shown again:\n%s\n", is.ID, is.Secret)
	}
	if is.Problem != "" {
		fmt.Fprintln(in.stderr, is.Problem)
	}
	fmt.Fprintf(in.stdout, "Next: refdesk webhook test %s\n", is.ID)
	return nil
}

func webhookList(ctx context.Context, in *invocation) error {
	asJSON := in.flags.Bool("json", false, "print JSON")
	if _, err := in.arguments(0, tooMuch); err != nil {
		return err
	}
	return printList(ctx, in, "webhook list", *asJSON, "ID\tKIND\tTO\tEVENTS\tWAITING\tLAST ANSWER", func(x adminapi.WebhookResult) string {
		answer := x.Answer
		if x.At.IsZero() {
			answer = "nothing was sent yet"
		}
		return fmt.Sprintf("%s\t%s\t%s\t%s\t%d\t%s", x.ID, x.Kind, x.Host, strings.Join(x.Events, " "), x.Waiting, answer)
	})
}

func webhookTest(ctx context.Context, in *invocation, id string) error {
	var is adminapi.WebhookResult
	if err := in.call(ctx, "webhook test", adminapi.ByID{ID: id}, &is); err != nil {
		return err
	}
	switch {
	case is.Answer == "":
		return fmt.Errorf("there is no answer yet; refdesk webhook list shows it later")
	case !is.Taken:
		return fmt.Errorf("the test message wasn't accepted: %s", is.Answer)
	}
	fmt.Fprintln(in.stdout, "The test message was taken.")
	return nil
}

func webhookRemove(ctx context.Context, in *invocation, id string) error {
	return in.do(ctx, "webhook remove", adminapi.ByID{ID: id}, "The webhook "+id+" is gone.")
}
