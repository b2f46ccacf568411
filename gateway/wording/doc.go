// SPDX-License-Identifier: Apache-2.0

// Package wording formats the text shared by XMPP messages, the web UI and the CLI: numbers, sizes,
// durations, truncated strings and error messages. Some values have several formats, because users
// and scripts rely on each front end's existing output.
package wording
