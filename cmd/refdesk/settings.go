// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"text/tabwriter"

	"refdesk/cluster/desk"
)

// runSettings lists the settings of the desk on this machine, explains one, or changes it.
func runSettings(ctx context.Context, in *invocation) error {
	args, err := in.arguments(2, "unexpected argument %q; put a value with spaces in quotes")
	if err != nil {
		return err
	}
	if len(args) == 0 {
		return listSettings(ctx, in)
	}

	s, ok := desk.SettingNamed(strings.ToLower(args[0]))
	if !ok {
		return usagef("unknown setting %q; refdesk settings lists them", args[0])
	}

	if len(args) == 1 {
		value, err := settingValue(ctx, in, s)
		if err == nil {
			fmt.Fprintf(in.stdout, "%s is %s\nWhat it is: %s.\nIt takes %s.\n", s.Name, value, s.Does, s.Bounds())
		}
		return err
	}

	// Invalid free text is not a usage error; the node rejects it with a reason.
	if _, ok := s.Parse(args[1]); !ok && s.Kind != desk.TextKind {
		return usagef("%s takes %s", s.Name, s.Bounds())
	}

	var value string
	if err := in.call(ctx, "setting set", desk.Setting{Name: s.Name, Value: args[1]}, &value); err != nil {
		return err
	}

	fmt.Fprintf(in.stdout, "%s is %s\n", s.Name, cmp.Or(value, desk.SettingOff))
	return nil
}

func settingValue(ctx context.Context, in *invocation, s desk.SettingInfo) (string, error) {
	var value desk.Setting
	err := in.call(ctx, "setting get", desk.Setting{Name: s.Name}, &value)
	return cmp.Or(s.Format(value.Value), desk.SettingOff), err
}

func listSettings(ctx context.Context, in *invocation) error {
	w := tabwriter.NewWriter(in.stdout, 0, 4, 2, ' ', 0)
	for _, s := range desk.Settings() {
		value, err := settingValue(ctx, in, s)
		if err != nil {
			return err
		}
		if long := []rune(value); len(long) > 30 && strings.Contains(value, " ") {
			value = string(long[:29]) + "…"
		}
		fmt.Fprintf(w, "%s\t%s\t%s\n", s.Name, value, s.Does)
	}

	return w.Flush()
}
