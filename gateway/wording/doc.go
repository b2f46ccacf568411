// SPDX-License-Identifier: Apache-2.0

// Package wording formats the text shared by XMPP messages, the web UI and the CLI: numbers, sizes,
// durations, truncated strings and error messages.
package wording
