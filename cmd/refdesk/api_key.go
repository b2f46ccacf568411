// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"context"
	"fmt"
	"strconv"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/node/adminapi"
)

func apiKeyName(in *invocation) {
	in.argument(unexpectedArg, "specify the key's name, such as catalogue")
}

func apiKeyAdd(in *invocation) action {
	var a desk.NewAPIKey
	in.commasFlag(&a.Scopes, "scopes", "comma-separated `SCOPES`: "+strings.Join(desk.APIScopes(), ", "))
	in.commasFlag(&a.Departments, "departments", "limit the key to these comma-separated `IDS` (default: all, including future ones)")
	in.flags.StringVar(&a.Expires, "expires", strconv.Itoa(desk.DefaultAPIKeyDays), "lifetime in `DAYS`, or the last valid date as YYYY-MM-DD")
	asJSON := in.jsonFlag()
	ifNotExists := in.ifNotExistsFlag()

	apiKeyName(in)

	return func(ctx context.Context) error {
		a.Name = in.arg()
		if len(a.Scopes) == 0 {
			return usagef("specify --scopes, from %s", strings.Join(desk.APIScopes(), ", "))
		}

		in.ignoresEmpty["expires"] = true

		// An unset shell variable must not create a key for all departments.
		if in.given("departments") && len(a.Departments) == 0 {
			return usagef("--departments is empty; omit it to allow all departments")
		}

		var result adminapi.APIKeyResult
		if err := in.call(ctx, "api-key add", a, &result); err != nil {
			return skipExisting(*ifNotExists, a.Name, err)
		}
		if *asJSON {
			return in.printJSON(result)
		}

		fmt.Fprintf(in.stdout, "The API key %s expires on %s. Copy it now, because it isn't shown again:\n%s\n",
			result.Name, result.Expires.Local().Format(time.DateOnly), result.Key)
		return nil
	}
}

func apiKeyList(in *invocation) action {
	asJSON := in.jsonFlag()

	return func(ctx context.Context) error {
		const heading = "NAME\tSCOPES\tDEPARTMENTS\tEXPIRES\tLAST USED"
		return printList(ctx, in, "api-key list", *asJSON, heading, func(k adminapi.APIKeyResult) string {
			expires := k.Expires.Local().Format(time.DateOnly)
			if k.Expired {
				expires += " (expired)"
			}

			used := "never"
			if !k.LastUsed.IsZero() {
				used = k.LastUsed.Local().Format("2006-01-02 15:04")
			}

			departments := cmp.Or(strings.Join(k.Departments, ","), "all")
			return strings.Join([]string{k.Name, strings.Join(k.Scopes, ","), departments, expires, used}, "\t")
		})
	}
}

func apiKeyRevoke(ctx context.Context, in *invocation, name string) error {
	return in.do(ctx, "api-key revoke", name, "The API key "+name+" was revoked.")
}
