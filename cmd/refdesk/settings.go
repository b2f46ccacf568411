// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"text/tabwriter"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/config"
)

// runSettings lists the settings of the desk on this machine, explains one, or changes it.
func runSettings(in *invocation) action {
	asJSON := in.jsonFlag()
	yes := in.flags.Bool("yes", false, "turn on "+desk.CampusOnlySetting+" even if that locks staff out")
	in.arguments(2, "unexpected argument %q; put a value with spaces in quotes")

	return func(ctx context.Context) error {
		if len(in.args) == 0 {
			return listSettings(ctx, in, *asJSON)
		}

		s, err := findSetting(in.args[0])
		if err != nil {
			return err
		}
		if len(in.args) == 2 {
			return changeSetting(ctx, in, s, in.args[1], *asJSON, *yes)
		}

		stored, err := storedSetting(ctx, in, s)
		if err != nil {
			return err
		}

		v := newSettingView(s, stored)
		if *asJSON {
			return in.printJSON(v)
		}
		fmt.Fprintf(in.stdout, "%s is %s\nDescription: %s.\nAccepts %s.\n", v.Name, v.Value, v.Description, v.Accepts)
		return nil
	}
}

// findSetting looks up a setting. It also accepts "clocks.", the configuration file's spelling.
func findSetting(input string) (desk.SettingInfo, error) {
	name := strings.Replace(strings.ToLower(input), "clocks.", desk.TimeoutPrefix, 1)
	s, ok := desk.SettingNamed(name)
	if ok {
		return s, nil
	}

	if key := strings.Replace(name, desk.TimeoutPrefix, "clocks.", 1); slices.Contains(config.Keys(), key) {
		return s, usagef("%s is a configuration key; set it in refdesk.toml or as %s", key, config.EnvName(key))
	}

	var names []string
	for _, known := range desk.Settings() {
		names = append(names, known.Name)
	}
	return s, usagef("unknown setting %q%s; to list them, run refdesk settings without arguments", input, suggest(name, names))
}

// settingView is a setting as the CLI shows it.
type settingView struct {
	Name        string `json:"name"`
	Value       string `json:"value"`
	Description string `json:"description"`
	Accepts     string `json:"accepts"`
	Changed     *bool  `json:"changed,omitempty"` // only if a value was given
}

func newSettingView(s desk.SettingInfo, stored string) settingView {
	value := cmp.Or(s.Format(stored), desk.SettingOff)
	return settingView{Name: s.Name, Value: value, Description: s.Description, Accepts: s.Bounds()}
}

// changeSetting stores a value, unless the setting already has it.
func changeSetting(ctx context.Context, in *invocation, s desk.SettingInfo, input string, asJSON, confirmed bool) error {
	// Invalid free text is not a usage error; the node rejects it with a reason.
	wanted, valid := s.Parse(input)
	if !valid && s.Kind != desk.TextKind {
		return usagef("%s takes %s", s.Name, s.Bounds())
	}

	stored, err := storedSetting(ctx, in, s)
	if err != nil {
		return err
	}

	v := newSettingView(s, stored)
	v.Changed = new(!valid || wanted != stored)
	if *v.Changed && s.Name == desk.CampusOnlySetting && wanted == desk.SettingOn && !confirmed {
		if err := checkLockOut(ctx, in); err != nil {
			return err
		}
	}
	if *v.Changed {
		if err := in.call(ctx, "setting set", desk.Setting{Name: s.Name, Value: input}, &v.Value); err != nil {
			return err
		}
		v.Value = cmp.Or(v.Value, desk.SettingOff)
	}

	if asJSON {
		return in.printJSON(v)
	}
	fmt.Fprintf(in.stdout, "%s is %s\n", v.Name, v.Value)
	return nil
}

// checkLockOut returns an error that lists the staff whom desk.CampusOnlySetting would lock out.
func checkLockOut(ctx context.Context, in *invocation) error {
	var staff []*desk.Staff
	if err := in.call(ctx, "campus preview", nil, &staff); err != nil || len(staff) == 0 {
		return err
	}

	var names []string
	for _, p := range staff {
		names = append(names, fmt.Sprintf("%s (%s)", p.Name, p.Account))
	}
	return fmt.Errorf("nothing was changed, because this would lock out %s; link their campus accounts first, or add --yes",
		strings.Join(names, ", "))
}

func storedSetting(ctx context.Context, in *invocation, s desk.SettingInfo) (string, error) {
	var stored desk.Setting
	err := in.call(ctx, "setting get", desk.Setting{Name: s.Name}, &stored)
	return stored.Value, err
}

func listSettings(ctx context.Context, in *invocation, asJSON bool) error {
	var all []settingView
	for _, s := range desk.Settings() {
		stored, err := storedSetting(ctx, in, s)
		if err != nil {
			return err
		}
		all = append(all, newSettingView(s, stored))
	}
	if asJSON {
		return in.printJSON(all)
	}

	w := tabwriter.NewWriter(in.stdout, 0, 4, 2, ' ', 0)
	for _, v := range all {
		if long := []rune(v.Value); len(long) > 30 && strings.Contains(v.Value, " ") {
			v.Value = string(long[:29]) + "…"
		}
		fmt.Fprintf(w, "%s\t%s\t%s\n", v.Name, v.Value, v.Description)
	}
	return w.Flush()
}
