// SPDX-License-Identifier: Apache-2.0

package wording

import "fmt"

// SizeOnPage is like Size, with a minimum of "1 kB".
//
// Deprecated: Use [Size].
func SizeOnPage(n uint64) string {
	if n < 999_500 {
		return fmt.Sprintf("%.0f kB", max(float64(n)/1e3, 1))
	}
	return Size(n)
}

// SizeOfMail formats the size of an email attachment in whole units: "312 bytes", "13 kB", "12 MB".
//
// Deprecated: Use [Size].
func SizeOfMail(n uint64) string {
	switch {
	case n < 10_000:
		return fmt.Sprintf("%d bytes", n)
	case n < 10_000_000:
		return fmt.Sprintf("%d kB", n/1000)
	}
	return fmt.Sprintf("%d MB", n/1_000_000)
}

// SizeOnDisk formats a size in binary units: "13 KB", "1.2 MB".
//
// Deprecated: Use [Size].
func SizeOnDisk(n uint64) string {
	if n < 1<<20 {
		return fmt.Sprintf("%d KB", (n+1023)>>10)
	}
	return fmt.Sprintf("%.1f MB", float64(n)/(1<<20))
}
