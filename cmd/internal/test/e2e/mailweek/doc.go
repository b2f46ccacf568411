// SPDX-License-Identifier: Apache-2.0

// Package mailweek tests a week of a library's email from the outside: what arrives in patrons'
// mailboxes, and what the staff pages show.
package mailweek
