// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/gateway/wording"
)

// deptSet creates a department or updates the fields given as flags.
func deptSet(in *invocation) action {
	zoneUsage := "time zone of the department, such as Europe/Dublin"
	if in.verb == "add" {
		zoneUsage += " (default: that of the default department, or else of this machine)"
	}

	var d desk.Department
	f := in.flags
	var storedHours []desk.OpeningSpan
	var hoursWarnings []string
	var hoursErr error
	f.StringVar(&d.Name, "name", "", "department name")
	f.StringVar(&d.PublicName, "public-name", "", "name shown to patrons, if different")
	f.StringVar(&d.TimeZone, "time-zone", "", zoneUsage)

	f.Func("hours", "opening `HOURS`, such as \"mon-fri 9:00-17:00, sat 10:00-13:00\", always or never; 9:00-01:00 runs past midnight",
		func(s string) error {
			d.Hours, hoursWarnings, hoursErr = rota.ParseHours(s, storedHours...)
			if rota.IsNightHours(hoursErr) {
				return nil // checked again once the stored hours are known
			}
			return hoursErr
		})

	in.commasFlag(&d.Tags, "tags", "comma-separated `TAGS` to choose from (empty: any tag is allowed)")
	requireTag := f.Bool("require-tag", false, "staff must tag a chat to close it (default: once the department has --tags)")
	in.commasFlag(&d.ReferenceTopics, "reference-topics", "comma-separated `TAGS` that the annual summary counts as reference transactions")
	in.commasFlag(&d.DirectionalTopics, "directional-topics", "comma-separated `TAGS` that the annual summary counts as directional")
	in.commasFlag(&d.Locations, "locations", "comma-separated `LOCATIONS` at which staff record questions")
	f.BoolVar(&d.RecordsText, "record-text", false, "store the text of recorded questions until the retention period ends")
	in.commasFlag(&d.AnsweredBy, "answered-by", "comma-separated `DEPARTMENTS` whose staff also answer this department's chats")
	in.commasFlag(&d.Fallbacks, "fallback-staff",
		"fallback staff to ring for unclaimed chats: comma-separated `ACCOUNTS`, or #ID for a department")
	in.secondsFlag(&d.Deadline, "deadline",
		"`SECONDS` before an unclaimed chat rings for all staff (0: use the desk-wide setting)")
	f.Func("close-after", "close answered tickets after this many `DAYS`, which starts their retention period (0: never; new departments: 14)",
		func(s string) error {
			days, err := strconv.ParseUint(strings.TrimSpace(s), 10, 64)
			if err != nil {
				return errors.New("expected a whole number of days")
			}
			d.SetCloseAfter(days)
			return nil
		})
	f.BoolVar(&d.TicketsOnly, "tickets-only", false, "take questions by form and email, with no chat")
	f.StringVar(&d.TeamEmail, "team-email", "", "email `ADDRESS` that gets the numbers of unassigned tickets")
	f.Uint64Var(&d.ResponseTargetHours, "response-target", 0, "opening `HOURS` until a ticket is overdue (0: one working day)")
	f.BoolVar(&d.EmailOptional, "email-optional", false, "accept forms without an email address")
	f.BoolVar(&d.NoForm, "no-form", false, "turn off the question form")
	f.BoolVar(&d.NoUnverifiedAck, "no-unverified-ack", false, "send acknowledgements only to verified addresses")
	f.StringVar(&d.FormTitle, "form-title", "", "`HEADING` of the question form")
	f.StringVar(&d.FormPrompt, "form-prompt", "", "`LABEL` of the question form's message box")
	outageEnd := textFlags(f, &d)
	f.StringVar(&d.PartnerLabel, "partner-label", "", "`LABEL` of a partner service, offered when chat is closed or no one answers")
	f.StringVar(&d.PartnerURL, "partner-url", "", "`URL` of the partner service")
	f.BoolVar(&d.Default, "default", false, "send patrons here if they haven't chosen a department")
	ifNotExists := new(false)
	if in.verb == "add" {
		ifNotExists = in.ifNotExistsFlag()
	}
	tagRenames := new([]adminapi.TagRenameArgs)
	if in.verb == "set" {
		tagRenames = renameTagFlag(f)
	}

	nameArg(in)

	return func(ctx context.Context) error {
		id := in.arg()
		d.ID, d.Name = id, id
		if in.verb == "set" {
			if err := renameTags(ctx, in, id, *tagRenames); err != nil {
				return err
			}
			if err := in.call(ctx, "department get", id, &d); err != nil {
				return err
			}
		}

		wasDefault := d.Default
		hadTags := len(d.Tags) > 0
		wasUntagged := d.TagOptional
		storedHours = d.Hours
		if err := in.applyFlags(); err != nil {
			return err
		}
		if hoursErr != nil {
			return usagef("--hours: %w", hoursErr)
		}
		if in.verb == "add" {
			if err := defaultFirstZone(ctx, in, &d); err != nil {
				return err
			}
		}
		if err := setOutageEnd(in, &d, *outageEnd); err != nil {
			return err
		}

		switch {
		case in.given("require-tag"):
			d.TagOptional = !*requireTag
		case in.verb == "add":
			d.TagOptional = len(d.Tags) == 0
		case !hadTags && len(d.Tags) > 0:
			d.TagOptional = false
		}

		separated := wording.SeparatedTags(d.RelistedTags())
		if err := in.call(ctx, "department "+in.verb, d, &d); err != nil {
			return skipExisting(*ifNotExists, id, err)
		}
		if separated != "" {
			fmt.Fprintln(in.stderr, separated)
		}

		if d.TicketsOnly && d.NoForm {
			fmt.Fprintf(in.stdout, "%s (%s) takes tickets only. Its form is turned off.\n", d.Name, d.ID)
		} else if d.TicketsOnly {
			fmt.Fprintf(in.stdout, "%s (%s) takes tickets only. Its form is at /form/%s.\n", d.Name, d.ID, d.ID)
		} else {
			fmt.Fprintf(in.stdout, "%s (%s) is open: %s, %s.\n", d.Name, d.ID, rota.FormatHours(d.Hours), d.TimeZone)
		}
		if in.verb == "add" && !in.given("hours") && !d.TicketsOnly {
			fmt.Fprintln(in.stderr, "The department stays closed until you set --hours with refdesk dept set.")
		}
		if in.given("close-after") && d.NeverClose {
			fmt.Fprintln(in.stdout, "Answered tickets keep names and email addresses until staff close them.")
		} else if in.given("close-after") {
			fmt.Fprintf(in.stdout, "Answered tickets are closed after %s.\n", wording.Count(int(d.CloseAfter), "day"))
		}
		if d.OutageNotice != "" && d.OutageUntil != 0 {
			end := d.OutageUntil.Std().In(rota.Zone(&d))
			fmt.Fprintf(in.stdout, "The outage notice is shown until %s.\n", end.Format("2 January 2006, 15:04"))
		}
		if wasUntagged && !d.TagOptional {
			fmt.Fprintln(in.stderr, "Staff must now tag a chat to close it. To make tags optional, use --require-tag=false.")
		}
		for _, warning := range hoursWarnings {
			fmt.Fprintln(in.stderr, warning)
		}
		if wasDefault && !d.Default {
			fmt.Fprintln(in.stderr, "Set --default on another department: it is needed for patrons who don't choose one and for staff added without one.")
		}
		return nil
	}
}

// deptLifecycle archives, unarchives or deletes a department.
func deptLifecycle(ctx context.Context, in *invocation, id string) error {
	var message string
	if err := in.call(ctx, "department "+in.verb, id, &message); err != nil {
		return err
	}

	fmt.Fprintln(in.stdout, message)
	return nil
}

func deptList(in *invocation) action {
	asJSON := in.jsonFlag()

	return func(ctx context.Context) error {
		var all []adminapi.DepartmentResult
		if err := in.call(ctx, "department list", nil, &all); err != nil {
			return err
		}
		if *asJSON {
			return in.printJSON(jsonList(all, departmentJSON))
		}

		w := in.table("ID\tNAME\tSTATE\tWAITING\tANSWERED BY\tHOURS\tCLOSED BECAUSE")
		for _, d := range all {
			id := d.ID
			if d.Default {
				id += " (default)"
			}
			fmt.Fprintf(w, "%s\t%s\t%s\t%d\t%s\t%s %s\t%s\n", id, d.Name, d.State, d.Waiting,
				strings.Join(d.AnsweredBy, " "), rota.FormatHours(d.Hours), d.TimeZone, d.Reason)
		}
		return w.Flush()
	}
}
