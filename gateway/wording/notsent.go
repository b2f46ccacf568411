// SPDX-License-Identifier: Apache-2.0

package wording

import "refdesk/cluster/desk"

// NotSent explains why a staff reply received by email became a note instead of going to the
// patron. It returns "" for any other entry. who is the author's display name.
func NotSent(e *desk.TicketEntry, who string) string {
	const rest = ", so it wasn’t sent to the patron."
	why := map[desk.NotSentReason]string{
		desk.NotSentAuto:       "This came from " + who + ", but a program wrote it",
		desk.NotSentOff:        "This came from " + who + " by e-mail, but the desk doesn’t accept answers by e-mail",
		desk.NotSentToken:      "This came from " + who + ", but the e-mail that it answers can’t be answered any more",
		desk.NotSentSender:     "This came from " + who + ", but it answers an e-mail to somebody else",
		desk.NotSentUnverified: "This came from " + who + ", but nobody could check who really sent it",
		desk.NotSentRights:     "This came from " + who + ", who can’t answer this ticket any more",
		desk.NotSentNewer:      "This came from " + who + " by e-mail, but something had come in that they hadn’t seen",
		desk.NotSentRecipients: "This came from " + who + " by e-mail, but they hadn’t seen who gets the answers now",
		desk.NotSentMerged:     "This answers a ticket that has become part of this one, but was another patron’s",
		desk.NotSentAddress:    "This came from " + who + " by e-mail, but the patron has left no address",
		desk.NotSentDoubtful:   "This came from " + who + " by e-mail, but nobody could check the patron’s address",
		desk.NotSentEmpty:      "This came from " + who + " by e-mail, but it has no text",
		desk.NotSentLong:       "This came from " + who + " by e-mail, but it is too long",
		desk.NotSentFiles:      "This came from " + who + " by e-mail, but it has too many files, or too large ones",
		desk.NotSentQuote: "This came from " + who +
			" by e-mail, but its text can’t be told apart from the e-mail it quotes",
	}[desk.NotSentReason(e.What)]
	if e.Kind != desk.EntryNote || why == "" {
		return ""
	}

	return why + rest
}
