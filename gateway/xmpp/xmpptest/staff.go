// SPDX-License-Identifier: Apache-2.0

package xmpptest

import (
	"regexp"
	"strconv"
	"strings"
)

// Staff is a member of staff with a real client. Clients that can do more also implement one of the
// interfaces below.
type Staff interface {
	// Say sends one message to a bare JID.
	Say(jid, text string)

	// Received returns the messages from a contact or room, oldest first. Each contains the full
	// text, possibly with the client's own decoration.
	Received(jid string) []string
}

// Joiner is a client that joins rooms.
type Joiner interface {
	// Join joins a room, which may assign a different nick.
	Join(room, nick string)
}

// FileSender is a client that uploads files by itself (XEP-0363).
type FileSender interface {
	// SendFile sends a file to a bare JID.
	SendFile(jid, path string)
}

// Returner is a client that must be told to reconnect, because it does so slowly or not at all.
type Returner interface {
	// Back reconnects and waits until the client is signed in.
	Back()
}

var loggedAt = regexp.MustCompile(`(?m)^\d{4}-\d\d-\d\dT\S+ `)

// parseTimestampedLog splits a log at its timestamps, and returns the entries whose text satisfies
// wanted.
func parseTimestampedLog(log string, wanted func(string) bool) []string {
	var got []string
	starts := loggedAt.FindAllStringIndex(log, -1)
	for i, at := range starts {
		end := len(log)
		if i+1 < len(starts) {
			end = starts[i+1][0]
		}
		if wanted(log[at[1]:end]) {
			got = append(got, log[at[0]:end])
		}
	}

	return got
}

// parseCountedLog returns the received messages in a log of "MR TIME NNN text" entries, where NNN
// is the number of continuation lines.
func parseCountedLog(log string) []string {
	var got []string
	lines := strings.Split(strings.TrimSuffix(log, "\n"), "\n")
	for len(lines) > 0 {
		more := 0
		if head := strings.SplitN(lines[0], " ", 4); len(head) == 4 {
			more, _ = strconv.Atoi(head[2])
		}

		more = min(more, len(lines)-1) // the file may be only half written
		if strings.HasPrefix(lines[0], "MR ") {
			got = append(got, strings.Join(lines[:1+more], "\n"))
		}
		lines = lines[1+more:]
	}

	return got
}
