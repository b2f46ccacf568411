// SPDX-License-Identifier: Apache-2.0

package desk

import "time"

// activityPrecision is how exact the times of MailActivity are.
const activityPrecision = time.Hour

// MailActivity says when mail last left the desk and when it last came in, to the hour; 0 = never.
type MailActivity struct{ Out, In Time }

func (p *MailActivity) table() Table { return "mail-pulse" }
func (p *MailActivity) key() key     { return key("pulse") }

// noteMail records that a mail left or came in.
func (s *state) noteMail(in bool) {
	if s.meta.Level < level3 {
		return
	}
	p := loadOr(s.tx, &MailActivity{})
	at := &p.Out
	if in {
		at = &p.In
	}
	if s.now.Sub(*at) >= activityPrecision {
		*at = s.now
		put(s, p)
	}
}

// MailActivity returns when mail last left and came in. Those who manage the desk only.
func (r Reader) MailActivity() MailActivity { return forAdmins(r, &MailActivity{}) }
