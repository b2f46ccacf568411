// SPDX-License-Identifier: Apache-2.0

package mail

import "testing"

// Only DSN statuses about an invalid recipient are hard bounces. Sender and quota errors are not.
func TestHardBounce(t *testing.T) {
	for status, want := range map[string]bool{
		"5.1.1": true, "5.1.2": true, "5.1.10": true, "5.2.1": true, "5.1.7": false, "5.1.8": false, "5.1.90": false, "5.4.5": false, "5.2.2": false,
	} {
		if got := (Recipient{Status: status}).IsHardBounce(); got != want {
			t.Errorf("%s: %v, want %v", status, got, want)
		}
	}
}
