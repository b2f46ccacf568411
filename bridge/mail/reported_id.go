// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"cmp"

	"refdesk/bridge/mail/mimeparse"
	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
)

// noticeField repeats the Message-ID of an email outside any ticket, because some relays replace that.
const noticeField = "X-Refdesk-Notice"

var (
	quotedNoticeID  = lazyregexp.New(`(?im)^[> \t]*` + noticeField + `:[>\s]*(<[^<>\s]+>)`)
	quotedMessageID = lazyregexp.New(`(?im)^[> \t]*Message-ID:[>\s]*(<[^<>\s]+>)`)
)

// ReportedID returns the Message-ID of the email that the report m is about, or "". Servers attach that
// email's header, copy it into their text, or reply to it.
func (m *Message) ReportedID() string {
	if id := cmp.Or(returnedNoticeID(m), returnedID(m)); id != "" {
		return id
	}
	if match := quotedMessageID().FindStringSubmatch(desk.CutBytes(m.Text, mimeparse.MaxCapture)); match != nil {
		return match[1]
	}
	if ids := ancestorIDs(m); len(ids) > 0 {
		return ids[0]
	}
	return ""
}

// returnedNoticeID returns the noticeField of the header that m returns, or "".
func returnedNoticeID(m *Message) string {
	if ids := mimeparse.MessageIDs(m.Returned.All(noticeField)); len(ids) > 0 {
		return ids[0]
	}
	if match := quotedNoticeID().FindStringSubmatch(desk.CutBytes(m.Text, mimeparse.MaxCapture)); match != nil {
		return match[1]
	}
	return ""
}
