// SPDX-License-Identifier: Apache-2.0

// Package sim tests that a cluster loses no acknowledged data. Its tests run several nodes in one
// process, inject network, disk and clock faults from a seed, and check the resulting history.
//
// The end-to-end fault tests use the same checker, Examine.
package sim
