// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/node/adminapi"
)

// deptField adds a custom field, or changes the settings given as flags.
func deptField(in *invocation) action {
	var c adminapi.FieldArgs
	f := in.flags
	f.BoolVar(&c.ReadScale, "read-scale", false, "add the READ scale (1 to 6); omit FIELD")
	f.BoolVar(&c.PreChat, "pre-chat", false, "add a question that patrons answer before a chat, instead of a staff field")
	f.BoolVar(&c.Remove, "remove", false, "remove the field; its past values stay in statistics and exports")
	f.Uint64Var(&c.Position, "position", 0, "move the field to position `N` in its list")

	f.Func("label", "change the field's `LABEL`", func(s string) error {
		c.Label = &s
		return nil
	})
	f.Func("options", "comma-separated `OPTIONS` (empty: free text)", func(s string) error {
		c.Options = new(append([]string{}, splitCommas(s)...))
		return nil
	})
	f.optionalBool(&c.Required, "required", "require a value to close a chat or, for a pre-chat question, to start one")
	f.Func("rename", "rename an option and keep its counts, as `OLD=NEW`; may be repeated", func(s string) error {
		was, now, _ := strings.Cut(s, "=")
		if strings.TrimSpace(now) == "" {
			return errors.New("use the form OLD=NEW")
		}
		c.Renamed = append(c.Renamed, desk.FormerChoice{Was: was, Now: now})
		return nil
	})
	f.optionalBool(&c.Multiline, "multiline", "let patrons answer in several lines")
	f.Func("holds-name", "whether retention masks the value as a person's name; `CHOICE` is yes, no or auto", func(s string) error {
		c.HoldsName = new(desk.PersonNameFlag(strings.ToLower(s)))
		if *c.HoldsName == "auto" {
			*c.HoldsName = desk.PersonNameByLabel
		}
		return nil
	})

	f.Func("ask", "where patrons are asked the question; `PLACE` is both, widget or form", func(s string) error {
		c.Ask = new(desk.QuestionPlacement(strings.ToLower(strings.TrimSpace(s))))
		if *c.Ask == "both" {
			*c.Ask = desk.AskEverywhere
		}
		return nil
	})

	var route desk.OptionRoute
	f.StringVar(&route.Option, "route", "", "replace what choosing `OPTION` does to a ticket with --to, --assign and --tag")
	f.StringVar(&route.Department, "to", "", "with --route: the `DEPARTMENT` that gets the ticket")
	f.StringVar(&route.Assignee, "assign", "", "with --route: the `ACCOUNT` that it is assigned to")
	f.StringVar(&route.Tag, "tag", "", "with --route: the `TAG` that it gets")

	in.arguments(2, unexpectedArg)

	return func(ctx context.Context) error {
		if len(in.args) == 0 || c.ReadScale != (len(in.args) == 1) {
			return usagef("specify a department, and either a field or --read-scale")
		}

		if route.Option != "" {
			c.Routes = []desk.OptionRoute{route}
			for _, name := range []string{"to", "assign", "tag"} {
				in.ignoresEmpty[name] = false // the whole route is replaced
			}
		} else if !route.IsEmpty() {
			return usagef("--to, --assign and --tag need --route OPTION")
		}

		c.Department = in.args[0]
		if !c.ReadScale {
			c.Name = in.args[1]
		}

		var d desk.Department
		if err := in.call(ctx, "department field", c, &d); err != nil {
			return err
		}
		return printFields(in, &d)
	}
}

func deptFields(in *invocation) action {
	asJSON := in.jsonFlag()
	nameArg(in)

	return func(ctx context.Context) error {
		id := in.arg()
		var d desk.Department
		if err := in.call(ctx, "department get", id, &d); err != nil {
			return err
		}
		if *asJSON {
			return in.printJSON(object{"fields": jsonList(d.Fields, fieldJSON), "questions": jsonList(d.Questions, fieldJSON)})
		}
		return printFields(in, &d)
	}
}

func printFields(in *invocation, d *desk.Department) error {
	w := in.table("NAME\tLABEL\tFILLED IN BY\tOPTIONS")
	for i, f := range slices.Concat(d.Fields, d.Questions) {
		by := "staff"
		if i >= len(d.Fields) {
			by = "patrons"
		}
		if f.Ask != desk.AskEverywhere {
			by += ", " + string(f.Ask) + " only"
		}
		if f.Required {
			by += " (required)"
		}

		fmt.Fprintf(w, "%s\t%s\t%s\t%s\n", f.Name, f.Title(), by, cmp.Or(describeOptions(f), "(free text)"))
	}
	return w.Flush()
}

// describeOptions lists a field's options with their routes.
func describeOptions(f desk.CustomField) string {
	options := slices.Clone(f.Choices)
	for i, option := range options {
		options[i] = joinCommas([]string{option})
		r := f.Route(option)
		var effects []string
		for _, effect := range [][2]string{{"to ", r.Department}, {"assign ", r.Assignee}, {"tag ", r.Tag}} {
			if effect[1] != "" {
				effects = append(effects, effect[0]+effect[1])
			}
		}
		if len(effects) > 0 {
			options[i] += " (" + strings.Join(effects, "; ") + ")"
		}
	}
	return strings.Join(options, ", ")
}
