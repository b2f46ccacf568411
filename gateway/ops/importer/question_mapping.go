// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/cluster/lib/textutil"
	"refdesk/gateway/format/sheet"
)

// detectQuestionColumns recognises the columns under home-made headings.
func detectQuestionColumns(t *sheet.Table, isGrid bool) {
	t.Detect(func(heading, _ string) string {
		if sheet.TranslateToEnglish(heading) == "time" && !t.Has("time") {
			return "time"
		}
		return ""
	})

	var date, clock string
	if t.Has("time") {
		date, _ = firstTimestamp(t, "time")
	}
	if date == "" || (isGrid && !rota.IsDate(date)) { // a grid's times may be ranges
		t.DetectByContent("date", rota.IsDate)
		_, clock = firstTimestamp(t, "date")
	}
	if clock == "" {
		t.DetectByContent("time", rota.IsTimeOfDay)
	}

	t.DetectByContent("spent", hasTimeUnit)
	t.DetectCategory("channel", isChannelName, func(cell string) bool { return len(channelsIn(cell)) > 0 })
	t.AskAboutCategory("topic", sheet.NewVocabulary("question answer details name initials"))
}

// isChannelName reports whether a cell names a channel and nothing else, unlike "phone charger".
func isChannelName(cell string) bool {
	const maxParticle = 2 // letters, as in "in person" and "walk-up"

	key := sheet.Key(cell)
	for _, c := range channelPatterns {
		if key != "" && c.pattern.FindString(key) == key {
			return true
		}
	}

	unrelated := func(word string) bool { return len(word) > maxParticle && len(channelsIn(word)) == 0 }
	return len(channelsIn(cell)) > 0 && !slices.ContainsFunc(sheet.Words(cell), unrelated)
}

func firstTimestamp(t *sheet.Table, field string) (date, clock string) {
	for row := range t.Peek() {
		return sheet.SplitTimestamp(row, field)
	}
	return "", ""
}

// channelPatterns match the names that libraries give to channels, in order of precedence.
var channelPatterns = []struct {
	channel desk.Channel
	pattern *regexp.Regexp
}{
	{desk.ChannelVideo, regexp.MustCompile(`video|zoom|teams|skype|webex`)},
	{desk.ChannelSMS, regexp.MustCompile(`sms|text(?:$|ing|mess|msg)`)},
	{desk.ChannelPhone, regexp.MustCompile(`phone|^call|voicemail`)},
	{desk.ChannelChat, regexp.MustCompile(`chat|^im$`)},
	{desk.ChannelEmail, regexp.MustCompile(`email|ticket|webform`)},
	{desk.ChannelDesk, regexp.MustCompile(`desk|person|walk|facetoface|f2f|roving`)},
	{desk.ChannelOther, regexp.MustCompile(`^other$`)},
}

func channelsIn(cell string) (all []desk.Channel) {
	words := sheet.Words(cell)
	for i, word := range words {
		if word != "mail" { // which may be the post
			words[i] = sheet.TranslateToEnglish(word)
		}
	}
	name := strings.Join(words, "")

	for _, c := range channelPatterns {
		if c.pattern.MatchString(name) {
			all = append(all, c.channel)
		}
	}
	return all
}

var channelTarget = func() sheet.Target {
	target := sheet.Target{Name: "Channel"}
	for _, c := range slices.Backward(channelPatterns) {
		target.Options = append(target.Options, sheet.Option{ID: string(c.channel), Label: c.channel.Label()})
	}
	return target
}()

func (f *questionFile) channel(row sheet.Row) desk.Channel {
	v := f.values.MapField(channelTarget, row, "channel", func(_, cell string) sheet.Guess {
		all := channelsIn(cell)
		if len(all) > 0 {
			return sheet.SureGuess(string(all[0]))
		}
		if channel := legacyChannel(cell); channel != desk.ChannelOther {
			return sheet.AssumedGuess(string(channel))
		}
		return sheet.Guess{}
	})
	if v == nil {
		heading := ""
		for h := range row.Texts("channel") {
			heading = cmp.Or(heading, h)
		}
		v = f.values.Map(channelTarget, cmp.Or(heading, sheet.AllRows), "", func() sheet.Guess { return sheet.SureGuess(string(desk.ChannelDesk)) })
	}

	channel := desk.Channel(v.Choice)
	switch {
	case v.Chosen, v.Count > 1:
	case v.Text == "":
		f.noteOnce(row, "questions without a channel count as asked at the desk")
	case !isChannelName(v.Text), len(channelsIn(v.Text)) > 1: // "Not in person" only mentions one
		f.noteOnce(row, "the channel «%.60s» counts as %s; if that is wrong, map it", v.Text, channel.Label())
	}
	return channel
}

// spentTarget has the options in the order of desk.TimeSpent's values.
var spentTarget = sheet.Target{Name: "Time spent", Options: []sheet.Option{
	{ID: "unknown", Label: "Unknown"},
	{ID: "short", Label: desk.TimeSpentShort.Label()},
	{ID: "medium", Label: desk.TimeSpentMedium.Label()},
	{ID: "long", Label: desk.TimeSpentLong.Label()},
}}

func (f *questionFile) spent(row sheet.Row) desk.TimeSpent {
	v := f.values.MapField(spentTarget, row, "spent", func(heading, cell string) sheet.Guess {
		if isAmbiguousClock(cell, heading) && !f.values.HasMappedValue(heading, cell) {
			f.noteOnce(row, "times such as 1:30 under «%.60s» are read as hours and minutes; if they are minutes and seconds, "+
				"add (mm:ss) to the heading", heading)
		}
		if spent := parseTimeSpent(cell, heading); spent != 0 {
			return sheet.SureGuess(spentTarget.Options[spent].ID)
		}
		return sheet.Guess{}
	})
	if v == nil {
		return 0
	}

	if !v.Mapped() {
		f.noteOnce(row, "the time spent «%.60s» is not mapped, and is left empty", v.Text)
	}
	return desk.TimeSpent(slices.IndexFunc(spentTarget.Options, func(o sheet.Option) bool { return o.ID == v.Choice }))
}

// The options for a topic, besides the department's.
const (
	asWritten   = "as written"
	noTopic     = "no topic"
	directional = "Directional"
)

func topicTarget(d *desk.Department) sheet.Target {
	target := sheet.Target{Name: "Topic", Options: []sheet.Option{
		{ID: asWritten, Label: "As written"},
		{ID: noTopic, Label: "No topic"},
	}}
	for _, topic := range slices.Concat(d.Topics(), []string{directional}) {
		if _, taken := target.Find(topic); !taken {
			target.Options = append(target.Options, sheet.Option{ID: topic, Label: topic})
		}
	}
	return target
}

func (f *questionFile) topic(row sheet.Row) string {
	v := f.values.MapField(f.topics, row, "topic", f.guessTopic)
	switch {
	case v == nil, v.Choice == noTopic:
		return ""
	case v.Choice != asWritten:
		return v.Choice
	case !v.Mapped():
		f.noteOnce(row, "«%.60s» lists several topics, but a recorded question has one; map it, or it is kept as written", v.Text)
	}
	return f.category(row, "topic", f.department.Topics())
}

// guessTopic matches a known topic, ignoring numbering and the words of the heading: under "Question
// type", "1 - Directional question" is Directional.
func (f *questionFile) guessTopic(heading, cell string) sheet.Guess {
	if known := textutil.MatchOption(f.department.Topics(), cell); known != "" {
		return sheet.SureGuess(known)
	}
	if strings.ContainsAny(cell, ";|") {
		return sheet.Guess{}
	}

	words := slices.DeleteFunc(sheet.Words(strings.TrimLeft(cell, "0123456789")), func(word string) bool {
		return slices.Contains(sheet.Words(heading), word)
	})
	if option, ok := f.topics.Find(strings.Join(words, " ")); ok && !strings.EqualFold(option.ID, cell) {
		return sheet.SureGuess(option.ID)
	}
	return sheet.SureGuess(asWritten)
}

// startRow prepares the mapping of a row's values.
func (f *questionFile) startRow(row sheet.Row, at time.Time) {
	f.values.StartRow(row.Line, at.Format("2006-01-02 15:04"))
	if at.Format(time.TimeOnly) == "00:00:00" {
		f.noteOnce(row, "questions without a time of day count at 00:00 in the statistics by hour")
	}
}
