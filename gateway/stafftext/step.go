// SPDX-License-Identifier: Apache-2.0

package stafftext

// Step is a command that a message to an XMPP client suggests.
type Step struct {
	Label   string
	Command string
	Bot     bool // Command must be sent to the desk's bot
}

// String returns the step as a line: "Claim it: !claim".
func (s Step) String() string {
	if s.Bot {
		return s.Label + ", at the bot: " + s.Command
	}
	return s.Label + ": " + s.Command
}

// HistoryCommand is the name of the command that repeats the last messages of a chat. Its answer is
// only for the device that asked.
const HistoryCommand = "history"
