// SPDX-License-Identifier: Apache-2.0

// Package rotafile reads a rota from a table, a weekly grid or an iCalendar file. It turns untrusted
// input into shifts and a report of what it could not use, and stores nothing. Package rota has the
// parsers for dates and times.
package rotafile
