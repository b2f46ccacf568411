// SPDX-License-Identifier: Apache-2.0

package desk

// CanSkipHiddenRows reports whether every node that may continue an import of chats or tickets can
// leave out a workbook's hidden rows.
func (r Reader) CanSkipHiddenRows() bool {
	return featureSkipHiddenRows.enabledAt(FeatureLevel(r.src))
}
