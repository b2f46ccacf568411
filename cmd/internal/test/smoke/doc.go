// SPDX-License-Identifier: Apache-2.0

// Package smoke tests the product's main job on real nodes, for `make test`. Its tests need only Go.
// They are apart from package e2e, whose browser drivers and fake servers take long to compile.
package smoke
