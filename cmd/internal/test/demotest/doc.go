// SPDX-License-Identifier: Apache-2.0

// Package demotest runs the real binary for tests: it builds it, starts `refdesk demo` with one or
// more nodes, and has Go clients for patrons and staff.
//
// It imports no browser driver and no third-party server, so that package smoke compiles quickly.
package demotest
