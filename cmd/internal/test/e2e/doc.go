// SPDX-License-Identifier: Apache-2.0

// Package e2e contains end-to-end tests. They run the real binary through its documented CLI, drive
// it with browsers, XMPP clients and the public API, and kill nodes with SIGKILL.
//
// Each test starts its own desk, and tests run in parallel, since they mostly wait. Kill tests run
// two rounds by default. REFDESK_PROOF=1 (`make proof`) runs ten, and enables the slow tests.
package e2e
