// SPDX-License-Identifier: Apache-2.0

// Package gateway has no code. The packages below it are the front ends and what they share. Each
// may import its own layer and the lower ones, which are listed from the top:
//
//	web, xmpp                protocols and pages
//	notify                   event delivery
//	console                  staff commands and their responses
//	stafftext                the text of events, rings and introductions
//	ops                      operations that several entry points share
//	auth                     authentication
//	format, wording, limit   file and stanza formats, shared English text, and rate limits
//
// None of them imports bridge, search or the replication code. They reach the desk through
// desk.Store.
package gateway
