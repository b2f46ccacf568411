// SPDX-License-Identifier: Apache-2.0

package desk

// feature names a change in what Apply does. Its value is the feature level that enables it.
type feature uint64

// has reports whether the desk's feature level enables f.
func (s *state) has(f feature) bool { return f.enabledAt(s.meta.Level) }

// enabledAt reports whether f is enabled at a feature level.
func (f feature) enabledAt(level uint64) bool { return level >= uint64(f) }

// Level 6 is not released yet, so new features go here.
const (
	// Acknowledgements of incoming email have their own hourly budget.
	featureMailAckBudget feature = level6

	// featureOwnership applies the rules in ownership.go to erasure and to address changes in chats,
	// records changes of requester, makes erased conversations read-only, and follows chains of
	// merges of any length.
	featureOwnership feature = level6

	// featureDisownLaterAddresses makes DisownChanges revoke the notices to all later addresses of
	// the account, and its calendar link.
	featureDisownLaterAddresses feature = level6

	// featureDeliveryStates lets staff resend captured mail, keeps expired mail from alerting them,
	// and clears a failed address once a server accepts mail for it.
	featureDeliveryStates feature = level6

	// featureKeepTypedServers keeps a mail server that was entered on a page restricted to public
	// addresses when the CLI changes another field of its account.
	featureKeepTypedServers feature = level6
)
