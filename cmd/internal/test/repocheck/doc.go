// SPDX-License-Identifier: Apache-2.0

// Package repocheck tests the repository itself: import layering, links in the docs, licence
// headers, file sizes, the top-level layout, and that generated files are up to date. The layer
// diagram and the reading lists in docs/development/code-map.md are generated from its tables.
package repocheck
