// SPDX-License-Identifier: Apache-2.0

package desk

import "time"

// Time is a time in milliseconds since the Unix epoch. The leader stamps every command with one,
// and Apply knows no other time. Zero means "never" or "not yet".
type Time int64

// TimeOf converts a time.Time.
func TimeOf(t time.Time) Time { return Time(t.UnixMilli()) }

// Std converts t to a time.Time in UTC.
func (t Time) Std() time.Time { return time.UnixMilli(int64(t)).UTC() }

// OrNil is like Std, but returns nil for the zero Time. It suits optional fields.
func (t Time) OrNil() *time.Time {
	if t == 0 {
		return nil
	}
	return new(t.Std())
}

// Add returns t+d.
func (t Time) Add(d time.Duration) Time { return t + Time(d/time.Millisecond) }

// Sub returns t-u.
func (t Time) Sub(u Time) time.Duration { return time.Duration(t-u) * time.Millisecond }

// MaxText is the longest chat message, note or question, in Unicode code points.
const MaxText = 4000

// Sizes of an encoded command, in bytes.
const (
	MaxCommand      = 64 << 10  // the budget of ordinary commands and of batches
	MaxLargeCommand = 128 << 10 // larger ones don't enter the log
)
