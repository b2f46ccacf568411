// SPDX-License-Identifier: Apache-2.0

package wording

import (
	"fmt"
	"strconv"
)

// Number formats n with thousands separators: "5,212".
func Number(n int) string {
	s := strconv.Itoa(n)
	for i := len(s) - 3; i > 0 && s[i-1] != '-'; i -= 3 {
		s = s[:i] + "," + s[i:]
	}
	return s
}

// Count formats n with a singular noun, pluralised as needed: "1 line", "5,212 lines".
func Count(n int, noun string) string { return Number(n) + " " + plural(n, noun) }

// CountPlain is like Count without thousands separators, for the web UI and CLI: "5212 lines".
func CountPlain(n int, noun string) string { return strconv.Itoa(n) + " " + plural(n, noun) }

func plural(n int, noun string) string {
	switch {
	case n == 1:
		return noun
	case noun == "entry":
		return "entries"
	case noun == "person":
		return "people"
	case noun == "reply":
		return "replies"
	}
	return noun + "s"
}

// Size formats a file size: "1 byte", "312 bytes", "13 kB", "1.2 MB".
func Size(n uint64) string {
	switch {
	case n < 1000:
		return Count(int(n), "byte")
	case n < 999_500:
		return fmt.Sprintf("%d kB", (n+500)/1000)
	}
	return fmt.Sprintf("%.1f MB", float64(n)/1e6)
}

// DiskSpace formats disk space in gigabytes: "12.3 GB".
func DiskSpace(n uint64) string { return fmt.Sprintf("%.1f GB", float64(n)/1e9) }
