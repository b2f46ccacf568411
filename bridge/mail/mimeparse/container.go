// SPDX-License-Identifier: Apache-2.0

package mimeparse

import (
	"io"
	"strings"

	"refdesk/bridge/mail/internal/mailtext"
	"refdesk/cluster/desk"
)

// maxContainers limits the attached messages and winmail.dat files that are unpacked per message.
const maxContainers = 20

// openPart unpacks an attached message or winmail.dat while streaming it. Nested files are listed
// last, so that the indexes of top-level attachments do not depend on what is unpacked.
func (ps *parser) openPart(index int, kind, name string, r io.Reader) {
	if ps.in > 0 || ps.opened == maxContainers {
		return
	}

	var found []Attachment
	switch {
	case isMail(kind):
		inner := &parser{to: ps.to, limits: innerLimits, in: index + 1}
		if ps.innerText > ps.limits.text {
			inner.limits.text /= 8
		}
		m := inner.message(ps.s.ctx, r)
		ps.innerText += inner.textSize
		ps.m.Forwarded = append(ps.m.Forwarded, m)
		found = m.Attachments
	case kind == "application/ms-tnef" || kind == "application/vnd.ms-tnef" || strings.EqualFold(name, "winmail.dat"):
		t, err := readTNEF(r, func(at int) io.Writer { return ps.to(index+1, at) })
		if err != nil {
			return
		}
		if ps.m.Outlook.Text == "" && ps.m.Outlook.HTML == "" {
			ps.m.Outlook = OutlookBody{t.text, t.html, t.charsetAssumed}
		}

		for i, a := range t.files {
			a.Name = desk.SafeFileName(a.Name)
			if a.Name == "" {
				a.Name = DefaultFileName(i+1, a.Type)
			}
			if !strings.Contains(a.Type, "/") {
				a.Type = "application/octet-stream"
			}

			a.Type = mailtext.Clip(mailtext.OneLine(a.Type), 100)
			a.Flagged = isExecutable(a.Name)
			found = append(found, a)
		}
	default:
		return
	}

	ps.opened++
	for i, a := range found {
		a.In = index + 1
		a.At = i
		ps.nested = append(ps.nested, a)
	}
}

// addNested appends the nested attachments.
func (ps *parser) addNested() {
	for _, a := range ps.nested {
		if len(ps.m.Attachments) >= ps.limits.attachments {
			ps.m.AddProblem(ProblemAttachments)
			break
		}
		ps.m.Attachments = append(ps.m.Attachments, a)
	}
}
