// SPDX-License-Identifier: Apache-2.0

package board

import (
	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/notify/notice"
	"refdesk/gateway/stafftext"
)

// noticeFrame renders an event or a direct message for the account me. The frame has no text if there
// is nothing to show.
func noticeFrame(r desk.Reader, me string, e desk.Event) serverFrame {
	if e.Kind == desk.DirectMessageSent {
		return messageFrame(r, e)
	}

	n := notice.Open(r, me).BellNotice(e)
	if n.Text == "" {
		return serverFrame{}
	}

	frame := serverFrame{
		Type:   "told",
		Seq:    e.Seq,
		At:     e.At,
		Chat:   e.Chat,
		Text:   n.Text,
		Link:   n.Page.Path,
		Label:  n.Page.Label,
		Alert:  n.Alert,
		Danger: n.Danger,
		While:  n.While,
		Waits:  notice.IsKeptWhileAway(me, e),

		BellOnly: n.BellOnly,
		InPane:   n.InPane,
		Routine:  !n.Important,
		Withheld: n.Withheld,
		Topic:    string(n.Topic),
	}
	if n.Button.Command != "" {
		frame.Button = &command{Name: n.Button.Command, Label: n.Button.Label}
	}
	return frame
}

func messageFrame(r desk.Reader, e desk.Event) serverFrame {
	m, err := r.DirectMessage(e.Ref)
	if err != nil {
		return serverFrame{}
	}

	frame := serverFrame{
		Type:  "message",
		Seq:   e.Seq,
		At:    e.At,
		By:    stafftext.PublicNames(r)(m.From),
		From:  m.From,
		Text:  m.Body,
		Chat:  m.ReferencedChat(),
		Waits: true,
	}

	page := stafftext.PageOf(console.MentionedIn(m))
	frame.Link = page.Path
	frame.Label = page.Label
	return frame
}
