// SPDX-License-Identifier: Apache-2.0

// Package directory searches a library's patron records, which are imported from a CSV file.
//
// A directory is stored as one blob, referenced by a desk.PatronList record. Each node builds an
// in-memory index on the first lookup. The records are kept out of the full-text index, which
// patrons can also query. An import replaces the whole blob on every node.
//
// All values are untrusted: control characters are removed, and they are only displayed as plain
// text.
package directory
