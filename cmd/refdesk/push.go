// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"refdesk/cmd/internal/node/adminapi"
)

func pushTest(in *invocation) action {
	in.arguments(1, "push test takes one account; unexpected argument %q")

	return func(ctx context.Context) (err error) {
		var probes []adminapi.PushProbe
		account := strings.ToLower(strings.TrimSpace(in.arg()))
		if err := in.call(ctx, "push test", adminapi.ByID{ID: account}, &probes); err != nil {
			return err
		}

		for _, p := range probes {
			fmt.Fprintln(in.stdout, describePushProbe(p))
			if p.Error != "" {
				err = errors.New("the push test failed")
			}
		}
		return err
	}
}

func describePushProbe(p adminapi.PushProbe) string {
	subject := p.Domain
	if p.Device != "" {
		subject = fmt.Sprintf("Device %q at %s", p.Device, p.Domain)
	}

	const unconfirmed = " The service can't confirm or refuse notifications, because it lacks XEP-0288."
	switch {
	case p.Error != "":
		return subject + ": " + p.Error + "."
	case p.Device == "" && p.Confirmed:
		return subject + ": connected and authenticated."
	case p.Device == "":
		return subject + ": connected and authenticated." + unconfirmed
	case p.Confirmed:
		return subject + ": the notification was accepted."
	}
	return subject + ": the notification was sent." + unconfirmed
}
