// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/wording"
)

// recordUndoWindow is how long "!record undo" reaches back.
const recordUndoWindow = time.Hour

// recordChannels are the channels that !record accepts.
var recordChannels = []string{string(desk.ChannelDesk), string(desk.ChannelPhone), string(desk.ChannelVideo)}

// detailName matches the start of a NAME=VALUE argument. The value extends to the next one.
var detailName = lazyregexp.New(`(?:^| )([\w.-]+) ?=`)

// textArgument matches the start of the final argument, whose value may contain anything.
var textArgument = lazyregexp.New(`(?i)(?:^| )text ?=`)

// varQuestionText is the form field for the text of a recorded question.
const varQuestionText = "question"

// recordQuestion runs "!record [#DEPARTMENT] CHANNEL [TOPIC] [NAME=VALUE]... [text=QUESTION]" and
// "!record undo".
func recordQuestion(cc *commandContext, inv invocation) Response {
	var departments []*desk.Department
	var last *desk.RecordedQuestion
	cc.view(func(r desk.Reader) error {
		departments = r.RecordingDepartments()
		last = r.LastRecordedQuestion()
		if last != nil {
			d, _ := r.Department(last.Department) // nil if it no longer exists
			last.Tag = d.CurrentTag(last.Tag)
		}
		return nil
	})

	switch {
	case len(departments) == 0:
		return cc.refusef("Not recorded", "you don't work in any department.")
	case foldName(trimFullStop(inv.args)) == "undo":
		return cc.undoRecord(inv, departments[0], last)
	}

	words := wording.OneLine(inv.args)
	if !inv.fromForm {
		words, inv.fields = splitDetails(words)
	}

	d, x, problem := parseRecordWords(words, departments)
	if problem != "" {
		return cc.refusef("Not recorded", "%s.", problem)
	}

	x.Text = inv.question
	isCustomField := !d.RecordsText && staffField(d, "text") != nil
	if parts := textArgument().Split(wording.OneLine(inv.args), 2); len(parts) == 2 && !inv.fromForm && !isCustomField {
		_, inv.fields = splitDetails(parts[0])
		x.Text = strings.TrimSpace(parts[1])
	}
	if x.Text != "" && !d.RecordsText {
		return cc.explainRefusal(&desk.Error{Code: desk.Invalid, Field: desk.FieldQuestionTextOff}, inv.attempt("Not recorded"))
	}

	if !inv.fromForm && last != nil && slices.Contains(d.Locations, last.Location) {
		x.Location = last.Location
	}

	now := cc.now.Std().In(rota.Zone(d))
	for _, detail := range inv.fields {
		if problem := setRecordDetail(x, d, detail, now); problem != "" {
			return cc.refusef("Not recorded", "%s.", problem)
		}
	}

	q := &desk.RecordedQuestion{At: cmp.Or(x.At, cc.now), Channel: x.Channel, Tag: x.Tag, Location: x.Location}
	summary := wording.RecordedQuestion(q, now)
	if x.Text != "" {
		summary += ", with its text"
	}

	a := cc.do(inv, x, "Not recorded").withText("Recorded%s: %s.", cc.inDepartment(d.ID), summary)
	cc.reversal.step = cc.step("Undo it", "record", 0).withArgs("undo")
	cc.reversal.run = func(cc *commandContext) Response {
		last := get(cc, desk.Reader.LastRecordedQuestion)
		if last != nil && last.Recorded != a.Reply.At {
			return cc.refusef(notUndone, "that is no longer the last question that you recorded.")
		}
		return cc.undoRecord(inv, d, last)
	}
	return a.withSteps(cc.reversal.step)
}

func (cc *commandContext) undoRecord(inv invocation, d *desk.Department, last *desk.RecordedQuestion) Response {
	if last == nil || cc.now.Sub(last.Recorded) > recordUndoWindow {
		return cc.refusef(notUndone, "you haven't recorded a question in the past hour.")
	}
	return cc.do(inv, &desk.DeleteQuestion{ID: last.ID}, notUndone).
		withText("No longer counted: %s.", wording.RecordedQuestion(last, cc.now.Std().In(rota.Zone(d))))
}

// splitDetails separates the NAME=VALUE arguments from the words before them.
func splitDetails(args string) (words string, details []desk.FieldValue) {
	texts := detailName().Split(args, -1)
	for i, match := range detailName().FindAllStringSubmatch(args, -1) {
		details = append(details, desk.FieldValue{Name: strings.ToLower(match[1]), Value: strings.Trim(texts[i+1], ` ,"`)})
	}
	return strings.Trim(texts[0], " ,"), details
}

// parseRecordWords parses "[#DEPARTMENT] CHANNEL [TOPIC]". The first department is the default.
func parseRecordWords(words string, departments []*desk.Department) (*desk.Department, *desk.RecordQuestion, string) {
	d := departments[0]
	first, rest, _ := strings.Cut(words, " ")
	if typed, ok := strings.CutPrefix(first, "#"); ok {
		ids := mapSlice(departments, func(d *desk.Department) string { return d.ID })
		id, problem := chooseOption("the department", typed, ids)
		if problem != "" {
			return nil, nil, problem
		}

		d = departments[slices.Index(ids, id)]
		first, rest, _ = strings.Cut(rest, " ")
	}

	channel, _ := matchOne(trimFullStop(first), recordChannels)
	if channel == "" {
		return nil, nil, "start with desk, phone or video, as in !record phone " + d.Topics()[0]
	}

	x := &desk.RecordQuestion{Department: d.ID, Channel: desk.Channel(channel)}
	problem := ""
	if rest != "" {
		x.Tag, problem = chooseOption("the topic", currentTopic(d, rest), d.Topics())
	}
	return d, x, problem
}

// currentTopic returns the current name of a topic if typed is a whole earlier one, and otherwise typed.
func currentTopic(d *desk.Department, typed string) string {
	for _, name := range []string{typed, trimFullStop(typed)} {
		if current := d.CurrentTag(name); current != name {
			return current
		}
	}
	return typed
}

// chooseOption resolves a typed option, which may be abbreviated, or lists the alternatives.
func chooseOption(what, typed string, all []string) (option, problem string) {
	option, candidates := matchOne(typed, all)
	if option == "" && len(candidates) == 0 {
		option, candidates = matchOne(trimFullStop(typed), all)
	}

	switch {
	case option != "":
		return option, ""
	case len(all) == 0:
		return "", what + " has no options in this department"
	case len(candidates) == 0:
		candidates = all
	}
	return "", what + " can be " + wording.ListWithOr(candidates)
}

// setRecordDetail applies one NAME=VALUE argument to x.
func setRecordDetail(x *desk.RecordQuestion, d *desk.Department, detail desk.FieldValue, now time.Time) (problem string) {
	switch detail.Name {
	case "location":
		x.Location = ""
		if detail.Value != "" {
			x.Location, problem = chooseOption("the location", detail.Value, d.Locations)
		}
	case "time":
		minutes, ok := parseNumber(strings.TrimSpace(minutesUnit().ReplaceAllString(trimFullStop(detail.Value), "")))
		if !ok || minutes > 24*60 {
			return "give the time spent in minutes, as in time=10"
		}
		x.Spent = desk.TimeSpentOf(time.Duration(minutes) * time.Minute)
	case "at":
		x.At, problem = parseAskedAt(trimFullStop(detail.Value), now)
	case "consultation":
		detail.Value, problem = chooseOption(detail.Name, detail.Value, []string{"yes", "no"})
		x.Consultation = detail.Value == "yes"
	default:
		f := staffField(d, detail.Name)
		if f == nil {
			return "the department has no field " + wording.Truncate(detail.Name, 40)
		}

		detail.Name = f.Name
		detail.Value, problem = chooseFieldOption(f, detail.Value)
		x.Fields = append(x.Fields, detail)
	}
	return problem
}

var (
	minutesUnit   = lazyregexp.New(`(?i)m(in(ute)?s?)?$`)
	endsWithClock = lazyregexp.New(`(?i)^(yesterday |.*\d{4}.* )?\d\d?:\d\d ?([ap]m)?$`)
)

// parseAskedAt parses a time today, "yesterday" with a time, or a date with a time.
func parseAskedAt(text string, now time.Time) (at desk.Time, problem string) {
	clock, yesterday := strings.CutPrefix(strings.ToLower(text), "yesterday ")
	if yesterday {
		now = now.AddDate(0, 0, -1)
	}

	for _, candidate := range []string{text, now.Format(time.DateOnly) + " " + clock} {
		if t, err := rota.ParseTimestamp(candidate, rota.UnknownOrder, now.Location()); err == nil && endsWithClock().MatchString(text) {
			return max(desk.TimeOf(t), 1), "" // 0 would mean now
		}
	}
	return 0, "give the time as in at=14:30, at=yesterday 14:30 or at=" + now.Format(time.DateOnly) + " 14:30"
}

// recordFields builds the form for the sender's usual department.
func recordFields(s *formView) []Field {
	departments := s.r.RecordingDepartments()
	if len(departments) == 0 {
		return nil
	}

	d := departments[0]
	out := []Field{
		{Var: varName, Label: "Channel", Type: ListSingle, Required: true, Options: options(recordChannels...)},
		{Var: varText, Label: "Topic", Type: ListSingle, Options: options(d.Topics()...)},
	}

	location := desk.CustomField{Name: "location", Label: "Location", Choices: d.Locations}
	for _, f := range append([]desk.CustomField{location}, d.EditableFields()...) {
		if len(f.Choices) > 0 {
			out = append(out, Field{Var: varField + f.Name, Label: f.Title(), Type: ListSingle, Options: fieldOptions(f)})
		}
	}

	out = append(out, Field{Var: varField + "time", Label: "Time spent in minutes", Type: TextSingle})
	if d.RecordsText {
		out = append(out, Field{Var: varQuestionText, Label: "Question (leave out names and contact details)", Type: TextSingle})
	}
	return out
}

func readRecord(inv *invocation, v formValues) string {
	inv.args = v.line(varName) + " " + v.line(varText)
	inv.fields = v.customFields()
	inv.question = v.line(varQuestionText)
	return ""
}
