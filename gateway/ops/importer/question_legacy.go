// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/sheet"
)

// Questions that release 0.5.0 imported have no Cells, so only their values identify them. That
// release read some values differently, and recognised fewer headings.

// legacyValues are a row's values as 0.5.0 read them.
type legacyValues struct {
	channel desk.Channel
	topic   string
}

func readLegacyValues(row sheet.Row) legacyValues {
	return legacyValues{legacyChannel(row.Cell("channel")), desk.CutBytes(row.Cell("topic"), 64)}
}

// vagueChannelWords are the words besides channelPatterns that named a channel in 0.5.0.
var vagueChannelWords = map[desk.Channel]string{desk.ChannelVideo: "virtual", desk.ChannelSMS: "text"}

func legacyChannel(cell string) desk.Channel {
	name := sheet.Key(cell)
	if name == "" {
		return desk.ChannelDesk
	}

	for _, c := range channelPatterns {
		word, ok := vagueChannelWords[c.channel]
		if c.pattern.MatchString(name) || (ok && strings.Contains(name, word)) {
			return c.channel
		}
	}
	return desk.ChannelOther
}

// legacyKey is the prefix of the keys of questions without Cells.
const legacyKey = "legacy "

// takeLegacy is like take for the values that 0.5.0 would have stored. If the row has a time of day,
// which is evidence enough, it also allows for columns that 0.5.0 ignored.
func (e *earlierQuestions) takeLegacy(q *fileQuestion, hasTimeOfDay bool) *desk.RecordedQuestion {
	channels := []desk.Channel{q.legacy.channel}
	topics := []string{q.legacy.topic}
	locations := []string{q.Location}
	if hasTimeOfDay {
		channels = append(channels, desk.ChannelDesk)
		topics = append(topics, "")
		locations = append(locations, "")
	}

	variant := q.RecordedQuestion
	for _, variant.Channel = range channels {
		for _, variant.Tag = range topics {
			for _, variant.Location = range locations {
				if old := e.takeByKey(legacyKey, &variant); old != nil {
					return old
				}
			}
		}
	}
	return nil
}
