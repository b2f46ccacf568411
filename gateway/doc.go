// SPDX-License-Identifier: Apache-2.0

// Package gateway has no code. The packages below it are the front ends and what they share. Each
// may import its own layer and the lower ones, which are listed from the top:
//
//	web, xmpp                protocols and pages
//	notify                   delivers events
//	console                  what staff type and read
//	ops                      operations that several entry points share
//	auth                     who is asking
//	format, wording, limit   files, text and limits
//
// None of them imports bridge, search or the replication code. They reach the desk through
// desk.Store.
package gateway
