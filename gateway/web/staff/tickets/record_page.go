// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"cmp"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/web/ui"
	"refdesk/gateway/wording"
)

// maxRecentQuestions limits the list of recently recorded questions.
const maxRecentQuestions = 8

// recordData is the template data for Record a question.
type recordData struct {
	Unavailable string // why the user can't record questions
	Department  *desk.Department
	Departments []*desk.Department
	HasText     bool   // see desk.Reader.StoresQuestionText
	Location    string // that of the user's last question

	Zone *time.Location
	Now  string // in localTimeLayout
	At   string // the time to backdate to, in localTimeLayout; "" = now
	Day  string // the day of At

	Groups  []tileGroup
	Receipt *receiptView
	Recent  []recentQuestion
}

// channelStyle is the icon and colour class of a channel.
type channelStyle struct{ Icon, Colour string }

func styleOf(c desk.Channel) channelStyle {
	switch c {
	case desk.ChannelDesk:
		return channelStyle{"desk", "teal"}
	case desk.ChannelPhone:
		return channelStyle{"phone", "plum"}
	}
	return channelStyle{"screen", "blue"}
}

// tileGroup holds the topic buttons of one channel.
type tileGroup struct {
	channelStyle
	Channel   desk.Channel
	Title     string
	Count     int
	Collapsed bool
	Tiles     []topicTile
}

type topicTile struct {
	Tag, Name, Icon, Count string
	Last                   bool // the receipt is for this topic and channel
}

type receiptView struct {
	*desk.RecordedQuestion
	questionTextView
	Summary string
	Inputs  []fieldView
}

// questionTextView is the state of a recorded question's text box.
type questionTextView struct {
	Text       string
	Seen       string // fingerprint of Text
	StoresText bool   // a new text can be saved
	whyNot     string
}

func readQuestionText(rd desk.Reader, q *desk.RecordedQuestion, now time.Time) questionTextView {
	view := questionTextView{Text: rd.QuestionText(q.ID), StoresText: true}
	view.Seen = form.Fingerprint(view.Text)

	d := cmp.Or(session.OrNil(rd.Department(q.Department)), &desk.Department{})
	if refusal := session.Refusal(d.CheckQuestionText(q, desk.TimeOf(now)), desk.Invalid); refusal != nil {
		view.StoresText = false
		view.whyNot = wording.Refusal(refusal, nil)
	}
	return view
}

type recentQuestion struct {
	channelStyle
	Topic, Detail, Time string
	Text                string
	URL                 string // "" if the user may not change it
}

// RecordQuestionPage handles GET /record.
func (p *Pages) RecordQuestionPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	data := &recordData{}
	page := session.Page{Title: "Record a question", Section: "/record", Data: data}

	return p.Show(w, r, who, "record", page, func(rd desk.Reader) error {
		data.Departments = rd.RecordingDepartments()
		if len(data.Departments) == 0 {
			data.Unavailable = "To record questions, ask an admin to add you to a department."
			return nil
		}

		data.read(rd, r.URL.Query(), p.Config.Now())
		return nil
	})
}

func (data *recordData) read(rd desk.Reader, query url.Values, now time.Time) {
	selected := slices.IndexFunc(data.Departments, func(d *desk.Department) bool { return d.ID == query.Get("department") })
	d := data.Departments[max(selected, 0)]
	data.Department = d
	data.HasText = rd.StoresQuestionText(d.ID)
	if last := rd.LastRecordedQuestion(); last != nil {
		data.Location = last.Location
	}

	data.Zone = rota.Zone(d)
	now = now.In(data.Zone)
	data.Now = now.Format(localTimeLayout)
	shown := now
	if at, err := time.ParseInLocation(localTimeLayout, query.Get("at"), data.Zone); err == nil {
		shown = at
		data.At = at.Format(localTimeLayout)
		data.Day = at.Format("2 Jan")
	}

	if q, err := rd.RecordedQuestion(query.Get("id")); err == nil && q.Department == d.ID {
		q.Tag = d.CurrentTag(q.Tag)
		data.Receipt = newReceipt(d, q, now)
		data.Receipt.questionTextView = readQuestionText(rd, q, now)
	}

	midnight := time.Date(shown.Year(), shown.Month(), shown.Day(), 0, 0, 0, 0, data.Zone)
	questions := slices.Collect(rd.RecordedQuestions(d.ID, desk.TimeOf(midnight), desk.TimeOf(midnight.AddDate(0, 0, 1))))
	for _, q := range questions {
		q.Tag = d.CurrentTag(q.Tag)
	}
	for _, c := range []desk.Channel{desk.ChannelDesk, desk.ChannelPhone, desk.ChannelVideo} {
		data.Groups = append(data.Groups, data.tileGroup(c, questions))
	}

	// A backdated page lists the questions up to its time, so that any question can be reached.
	if data.At != "" {
		until := desk.TimeOf(shown.Add(time.Minute))
		questions = slices.DeleteFunc(questions, func(q *desk.RecordedQuestion) bool { return q.At >= until })
	}
	for _, q := range slices.Backward(questions[max(0, len(questions)-maxRecentQuestions):]) {
		data.Recent = append(data.Recent, data.recentQuestion(rd, q))
	}
}

func (data *recordData) tileGroup(c desk.Channel, questions []*desk.RecordedQuestion) tileGroup {
	group := tileGroup{channelStyle: styleOf(c), Channel: c, Title: wording.Capitalize(wording.ByChannel(c))}
	counts := map[string]int{}
	for _, q := range questions {
		if q.Channel == c {
			counts[q.Tag]++
			group.Count++
		}
	}
	group.Collapsed = c == desk.ChannelVideo && group.Count == 0

	day := "today"
	if data.Day != "" {
		day = "that day"
	}

	for _, tag := range data.Department.Topics() {
		tile := topicTile{Tag: tag, Name: wording.Topic(tag), Icon: ui.TopicIcon(tag), Count: fmt.Sprint(counts[tag], " ", day)}
		if last := data.Receipt; last != nil && last.Channel == c && last.Tag == tag {
			tile.Last = true
			tile.Icon = "check"
		}
		group.Tiles = append(group.Tiles, tile)
	}
	return group
}

func newReceipt(d *desk.Department, q *desk.RecordedQuestion, now time.Time) *receiptView {
	inputs := slices.DeleteFunc(fieldViews(d, q.Fields), func(f fieldView) bool { return len(f.Options) == 0 })

	spent := fieldView{Input: "spent", Label: "Time spent", Value: q.Spent.Label()}
	for t := desk.TimeSpentShort; t <= desk.TimeSpentLong; t++ {
		spent.Options = append(spent.Options, form.NewChoice(fmt.Sprint(t), t.Label(), t == q.Spent))
	}
	return &receiptView{RecordedQuestion: q, Summary: wording.RecordedQuestion(q, now), Inputs: append(inputs, spent)}
}

func (data *recordData) recentQuestion(rd desk.Reader, q *desk.RecordedQuestion) recentQuestion {
	row := recentQuestion{
		channelStyle: styleOf(q.Channel),
		Topic:        wording.Topic(q.Tag),
		Text:         rd.QuestionText(q.ID),
		Detail:       q.Channel.Label(),
		Time:         q.At.Std().In(data.Zone).Format("15:04"),
	}

	if q.By != "" {
		row.Detail += " · " + session.StaffName(rd, q.By)
	}
	if f := data.Department.ReadScaleField(); f != nil {
		if score := data.Department.FieldValue(q.Fields, f.Name); score != "" {
			row.Detail += " · READ " + score
		}
	}

	if _, err := rd.RecordedQuestion(q.ID); err == nil {
		row.URL = recordURL(q.Department, data.At, q.ID)
	}
	return row
}
