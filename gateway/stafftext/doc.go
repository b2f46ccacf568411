// SPDX-License-Identifier: Apache-2.0

// Package stafftext words what the desk tells staff unasked: events, rings, and the introductions and
// messages of chats and tickets. It reads the desk and runs no commands, so the bot, the staff pages and
// the notifications all share it.
//
// # Notices
//
// noticeRules (notice_table.go) has one entry for each kind of event that staff are told of. Front ends read
// it through these functions, and never look at a notice's text to decide anything:
//
//	EventForXMPP, EventForWeb, EventForBell   the Notice: its text, danger flag, page and button
//	EventForPush                              whose devices are woken, and with what text
//	DeliveryOf                                whether it waits for an absent account; reads no store
//	IsStillTrue                               whether a notice that has waited is worth showing
//
// To announce a new kind of event, add an entry with a text. The other fields have defaults.
//
// # Untrusted text
//
// Text from patrons is untrusted. It is embedded with wording.Inline or wording.Quoted, and cannot pass
// for a message by the desk (desk_prefix.go).
package stafftext
