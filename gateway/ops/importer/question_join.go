// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/sheet"
)

// questionRefs returns the refs of a row's chat, ticket and own ID. linked is true if it names a chat
// or ticket. A column whose heading says neither can hold both.
func questionRefs(row sheet.Row) (refs []desk.SourceRef, linked bool) {
	for heading, cell := range row.Texts("linked") {
		chat := strings.Contains(sheet.Key(heading), "chat")
		ticket := strings.Contains(sheet.Key(heading), "ticket")
		if chat || !ticket {
			refs = desk.AppendSourceRefs(refs, desk.ImportedChats, cell)
		}
		if ticket || !chat {
			refs = desk.AppendSourceRefs(refs, desk.ImportedTickets, cell)
		}
	}
	return desk.AppendSourceRefs(refs, desk.ImportedQuestions, row.Cell("id")), len(refs) > 0
}

// noteJoins reports how many new questions describe a chat or ticket.
func (f *questionFile) noteJoins(r desk.Reader, fresh []desk.RecordedQuestion) {
	joined := 0
	waiting := 0
	for _, q := range fresh {
		if r.MatchesConversation(f.department.ID, &q) {
			joined++
		} else if q.Linked {
			waiting++
		}
	}

	if joined > 0 {
		f.Warn(0, "rows that belong to an imported chat or ticket (%d) add their topic and fields to it, and are not counted again", joined)
	}

	if waiting > 0 {
		f.Warn(0, "rows with a chat or ticket number that is not known yet (%d) are kept, but count only once that chat or ticket "+
			"is imported; to count them on their own, ignore those columns", waiting)
	}
}
