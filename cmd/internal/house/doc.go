// SPDX-License-Identifier: Apache-2.0

// Package house has the tests of the house itself: which package may import which, documentation and its links, licence lines, sizes, what is
// at the top level, and that generated files are what their generator makes. The drawing of the layers and the reading lists in
// docs/architecture.md are made from the tables that the tests use.
package house
