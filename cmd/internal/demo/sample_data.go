// SPDX-License-Identifier: Apache-2.0

package demo

import (
	"cmp"
	"context"
	"fmt"
	"net/smtp"
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/demo/sample"
	"refdesk/cmd/internal/node/adminapi"
)

// samplePart is a part of the sample data. demo.json records its name.
type samplePart struct {
	name string
	add  func(*seeder) error
}

// addSampleData adds the parts of the sample data that no earlier start has added.
func (p *plan) addSampleData(ctx context.Context) error {
	return p.addSampleParts(ctx, []samplePart{
		{"rota", addSampleRota},
		{"fields", addSampleFields},
		{"ticket queue", addSampleQueue},
		{"FAQs", p.addSampleFAQs},
		{"patrons", p.addSamplePatrons},
		{"chats", func(s *seeder) error { return s.importHistory(desk.ImportedChats, sample.Chats) }},
		{"tickets", func(s *seeder) error { return s.importHistory(desk.ImportedTickets, sample.Tickets) }},
		{"emails", p.sendSampleEmails},
		{"text messages", sendSampleTexts},
		{"forward", p.addSampleForward},
		{"FAQ suggestions", p.addSampleSuggestions},
		{"missed chats", func(s *seeder) error { return s.importHistory(desk.ImportedChats, sample.MissedChats) }},
		{"recorded questions", addSampleQuestions},
		{"closed tickets", func(s *seeder) error { return s.importHistory(desk.ImportedTickets, sample.ClosedTickets) }},
		{"per-person statistics", enablePerPersonStatistics},
		{summerPart, addSamplePeriod},
		{"notice for staff", addSampleStaffNotice},
		{"featured FAQ", featureSampleFAQ},
		{"off-campus links", addSampleLinkProxy},
		{"FAQ history", addSampleFAQHistory},
		{"subject librarian", addSampleLibrarian},
		{"email rule", p.addSampleEmailRule},
	})
}

// addSampleParts adds those of parts that no earlier start has added.
//
// A part is recorded in demo.json before it runs: the desk resumes an interrupted import by itself,
// so a retry would duplicate it. A part that fails, for example because --set has disabled the SMTP
// listener, is reported and doesn't stop the demo.
func (p *plan) addSampleParts(ctx context.Context, parts []samplePart) error {
	for _, part := range parts {
		if slices.Contains(p.saved.SampleData, part.name) {
			continue
		}
		p.saved.SampleData = append(p.saved.SampleData, part.name)
		if err := p.saveState(); err != nil {
			return err
		}

		err := part.add(p.newSeeder(ctx))
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if err != nil {
			fmt.Fprintf(p.options.Log, "Could not add the sample %s: %v. To start over, delete %s.\n", part.name, err, p.dir)
		}
	}
	return nil
}

// addSampleRota adds more staff and gives Reference a rota, unless it already has one.
//
// Chats must ring for the demo's own accounts at any hour. They therefore also join Digital
// Learning, which has no rota, and that department answers for Reference.
func addSampleRota(s *seeder) error {
	const digital = "digital"

	for account, name := range sample.Staff() {
		who := adminapi.StaffArgs{
			Account:     account,
			Name:        name,
			Departments: []string{sample.Department},
			NoDevice:    true,
		}
		s.add("staff add "+account, "staff add", who)
	}

	var current adminapi.RotaResult
	s.call("read the rota", "rota get", adminapi.RotaArgs{Department: sample.Department}, &current)
	if s.err != nil || current.Rota.Version != 0 {
		return s.err
	}

	var staff []adminapi.StaffResult
	s.call("list the staff", "staff list", nil, &staff)
	for _, who := range staff {
		_, rotaOnly := sample.Staff()[who.Account]
		if !rotaOnly && slices.Equal(who.Departments, []string{sample.Department}) {
			change := adminapi.StaffArgs{Account: who.Account, Departments: []string{sample.Department, digital}}
			s.call("staff set "+who.Account, "staff set", change, nil)
		}
	}

	for _, id := range []string{sample.Department, digital} {
		var d desk.Department
		s.call("department "+id, "department get", id, &d)
		if cmp.Or(d.TimeZone, "UTC") == "UTC" {
			d.TimeZone = s.zone.String()
		}

		d.ResponseTargetHours = cmp.Or(d.ResponseTargetHours, 48) // hours; leaves one sample ticket overdue
		if id != digital && !slices.Contains(d.AnsweredBy, digital) {
			d.AnsweredBy = append(d.AnsweredBy, digital)
		}
		if id != digital {
			addSampleTexts(&d)
		}
		s.call("department "+id, "department set", d, nil)
	}

	command := desk.EncodeCommand(nil, &desk.SetRota{Department: sample.Department, Shifts: sample.Rota()})
	s.call("set the rota", "rota set", adminapi.RotaSetArgs{Command: command}, nil)
	return s.err
}

// addSampleTexts fills in the texts for patrons that d lacks.
func addSampleTexts(d *desk.Department) {
	d.Greeting = cmp.Or(d.Greeting, "Welcome! No question is too small.")
	d.UnansweredText = cmp.Or(d.UnansweredText, "If it’s urgent, call the front desk on 555-0142.")
	d.AfterChatText = cmp.Or(d.AfterChatText, "Thanks for stopping by. Help us plan next year: https://willowmere.example/survey")
	d.FormIntro = cmp.Or(d.FormIntro, "Tell us what you’re looking for, and where you have looked so far.")
	d.ReceiptText = cmp.Or(d.ReceiptText, "A librarian reads every question. Meanwhile, our subject guides may help: https://willowmere.example/guides")
	d.EmailFooter = cmp.Or(d.EmailFooter, "Front desk: 555-0142\nhttps://willowmere.example")
}

// addSampleStaffNotice gives Reference a notice for staff for two weeks, unless it already has one.
func addSampleStaffNotice(s *seeder) error {
	return s.editDepartment(sample.Department, func(d *desk.Department) bool {
		if d.StaffNotice != "" {
			return false
		}

		year, month, day := time.Now().In(s.zone).Date()
		d.StaffNotice = "The colour printer on the first floor is out of order. Send patrons to the one by the front desk."
		d.StaffNoticeUntil = desk.TimeOf(time.Date(year, month, day+14, 18, 0, 0, 0, s.zone))
		return true
	})
}

// editDepartment reads a department, and saves it if edit reports a change.
func (s *seeder) editDepartment(id string, edit func(*desk.Department) bool) error {
	var d desk.Department
	s.call("department "+id, "department get", id, &d)
	if s.err == nil && edit(&d) {
		s.call("department "+id, "department set", d, nil)
	}
	return s.err
}

// addSampleFields gives Reference locations, the READ scale and an optional pre-chat question.
func addSampleFields(s *seeder) error {
	var d desk.Department
	for _, change := range []adminapi.FieldArgs{
		{Department: sample.Department, ReadScale: true},
		{Department: sample.Department, Name: sample.PatronType, PreChat: true, Options: new(sample.PatronTypes())},
	} {
		s.call("add a field", "department field", change, &d)
	}

	d.Locations = append(d.Locations, sample.Locations()...)
	s.call("add locations", "department set", d, nil)
	return s.err
}

func enablePerPersonStatistics(s *seeder) error {
	s.call("per-person statistics", "setting set", desk.Setting{Name: desk.StaffStatsSetting, Value: desk.SettingOn}, nil)
	return s.err
}

func addSampleQuestions(s *seeder) error {
	file, err := sample.RecordedQuestions(time.Now().In(s.zone))
	if err != nil {
		return err
	}

	args := adminapi.ImportArgs{Kind: desk.ImportedQuestions, Department: sample.Department, Name: "sample-questions.csv"}
	return s.importFile(file, args)
}

// zone returns the library's time zone: Options.TimeZone, or else this machine's. It returns UTC if
// the IANA name is unknown.
func (p *plan) zone() *time.Location {
	if p.options.TimeZone == "" {
		return config.MachineZone()
	}

	zone, err := time.LoadLocation(p.options.TimeZone)
	if err != nil {
		return time.UTC
	}
	return zone
}

// addSamplePatrons imports the patron directory, unless that would replace an existing one.
func (p *plan) addSamplePatrons(s *seeder) error {
	var current adminapi.PatronsResult
	s.call("read the directory", "patrons list", adminapi.PatronsArgs{}, &current)
	if s.err != nil || current.Count > 0 {
		return s.err
	}

	file, err := sample.Patrons()
	if err != nil {
		return err
	}

	args := adminapi.ImportArgs{Kind: desk.ImportedPatrons, Name: "sample-patrons.csv"}
	if len(p.saved.Partners) > 0 {
		args.Library = homeID
	}
	return s.importFile(file, args)
}

// importHistory generates and imports chats or tickets.
func (s *seeder) importHistory(kind desk.ImportKind, generate func(now time.Time) ([]byte, error)) error {
	file, err := generate(time.Now().In(s.zone))
	if err != nil {
		return err
	}

	return s.importFile(file, adminapi.ImportArgs{
		Kind:  desk.ImportedChats,
		Holds: kind,
		Name:  "sample-" + string(kind) + ".csv",
	})
}

func (s *seeder) importFile(file []byte, args adminapi.ImportArgs) error {
	result, err := adminapi.Import(s.ctx, s.dir, file, args, func(string, int64, int64) {})
	if err == nil && result.Skipped > 0 {
		return fmt.Errorf("%s: %d rows were skipped", args.Name, result.Skipped)
	}
	return err
}

// sendSampleEmails delivers emails to the first node's SMTP listener.
func (p *plan) sendSampleEmails(*seeder) error {
	to := sample.Department + "@" + p.options.Domain
	for _, email := range sample.Emails(to, time.Now()) {
		if err := smtp.SendMail(p.members[0].smtp, nil, email.From, []string{to}, []byte(email.Message)); err != nil {
			return err
		}
	}
	return nil
}

// sendSampleTexts texts the demo's number from numbers that are reserved for fiction.
func sendSampleTexts(s *seeder) error {
	for _, sms := range []adminapi.SampleSMSArgs{
		{From: "+12025550117", Text: "Hi, I think I left my calculator in group room 4 yesterday. Has anyone handed it in?"},
		{From: "+12025550168", Text: "can you keep my copy of Wolf Hall until sat? can't get in before then"},
	} {
		s.call("send a text", "sample sms", sms, nil)
	}
	return s.err
}

// addSampleLibrarian lets patrons ask for Ana, to whom the library's page then links.
func addSampleLibrarian(s *seeder) error {
	s.call("let patrons ask for ana", "sample askable", "ana", nil)
	return s.err
}
