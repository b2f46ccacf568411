// SPDX-License-Identifier: Apache-2.0

package stats

import "refdesk/cluster/desk"

// The series of the bar chart, each of which groups several channels.
const (
	chatSeries = iota
	mailSeries
	deskSeries
)

var seriesNames = [...]string{"Chat", "Email and web form", "Desk, phone and other"}

// channel describes how a desk.Channel is shown and counted.
type channel struct {
	label, icon string
	series      int
	virtual     bool // counts as virtual reference
}

func channelOf(c desk.Channel) channel {
	switch c {
	case desk.ChannelChat:
		return channel{c.Label(), "chat", chatSeries, true}
	case desk.ChannelEmail:
		return channel{c.Label(), "mail", mailSeries, true}
	case desk.ChannelForm:
		return channel{"Web form", "form", mailSeries, true}
	case desk.ChannelAPI:
		return channel{"API", "bolt", mailSeries, true}
	case desk.ChannelImported:
		return channel{"Imported ticket", "ticket", mailSeries, true}
	case desk.ChannelSMS:
		return channel{c.Label(), "mobile", deskSeries, true}
	case desk.ChannelVideo:
		return channel{c.Label(), "screen", deskSeries, true}
	case desk.ChannelDesk:
		return channel{c.Label(), "desk", deskSeries, false}
	case desk.ChannelPhone:
		return channel{c.Label(), "phone", deskSeries, false}
	case desk.ChannelStaff:
		return channel{"Ticket created by staff", "ticket", deskSeries, false}
	}
	return channel{c.Label(), "more", deskSeries, false}
}
