// SPDX-License-Identifier: Apache-2.0

package wording

import (
	"cmp"
	"strings"
	"time"

	"refdesk/cluster/desk"
)

// Topic returns the display name of a recorded question's tag.
func Topic(tag string) string { return Capitalize(cmp.Or(tag, "no topic")) }

// ByChannel describes how a question was asked, as in "by phone".
func ByChannel(c desk.Channel) string {
	switch c {
	case desk.ChannelDesk:
		return "at the desk"
	case desk.ChannelSMS:
		return "by SMS"
	case desk.ChannelOther:
		return "by another channel"
	}
	return "by " + strings.ToLower(c.Label())
}

// RecordedQuestion summarises q, as in "Printing, by phone, 14:08". The time is in now's location,
// and includes the date unless it is today.
func RecordedQuestion(q *desk.RecordedQuestion, now time.Time) string {
	parts := []string{Topic(q.Tag), ByChannel(q.Channel)}
	if q.Location != "" {
		parts = append(parts, q.Location)
	}

	asked := q.At.Std().In(now.Location())
	layout := "15:04"
	if asked.Format(time.DateOnly) != now.Format(time.DateOnly) {
		layout = "2 Jan 2006 15:04"
	}
	return strings.Join(append(parts, asked.Format(layout)), ", ")
}
