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
	words, err := in.arguments(2, "unexpected argument %q; put a value with spaces in quotes")
	if err != nil {
		return err
	}
	if len(words) == 0 {
		return listSettings(ctx, in)
	}
	s, ok := desk.SettingNamed(strings.ToLower(words[0]))
	if !ok {
		return usagef("there is no setting %q; refdesk settings lists them", words[0])
	}
	if len(words) == 1 {
		is, err := settingValue(ctx, in, s)
		if err == nil {
			fmt.Fprintf(in.stdout, "%s is %s\nWhat it is: %s.\nIt takes %s.\n", s.Name, is, s.Does, s.Bounds())
		}
		return err
	}
	if _, ok := s.Parse(words[1]); !ok && s.Kind != desk.TextKind { // only a text can be wrong without being a wrong word
		return usagef("%s takes %s", s.Name, s.Bounds())
	}
	var is string
	if err := in.call(ctx, "setting set", desk.Setting{Name: s.Name, Value: words[1]}, &is); err != nil {
		return err
	}
	fmt.Fprintf(in.stdout, "%s is %s\n", s.Name, cmp.Or(is, desk.SettingOff))
	return nil
}

func settingValue(ctx context.Context, in *invocation, s desk.SettingInfo) (string, error) {
	var is desk.Setting
	err := in.call(ctx, "setting get", desk.Setting{Name: s.Name}, &is)
	return cmp.Or(s.Format(is.Value), desk.SettingOff), err
}

func listSettings(ctx context.Context, in *invocation) error {
	w := tabwriter.NewWriter(in.stdout, 0, 4, 2, ' ', 0)
	for _, s := range desk.Settings() {
		is, err := settingValue(ctx, in, s)
		if err != nil {
			return err
		}
		if long := []rune(is); len(long) > 30 && strings.Contains(is, " ") {
			is = string(long[:29]) + "…"
		}
		fmt.Fprintf(w, "%s\t%s\t%s\n", s.Name, is, s.Does)
	}
	return w.Flush()
}
