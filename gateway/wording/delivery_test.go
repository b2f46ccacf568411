// SPDX-License-Identifier: Apache-2.0

package wording

import "testing"

func TestDeliveryReport(t *testing.T) {
	for text, want := range map[string]string{
		"a@x.test\na@x.test 5.1.1":                     "a@x.test: there is no such address (5.1.1)",
		"a@x.test, b@x.test\na@x.test\nb@x.test 5.9.9": "a@x.test; b@x.test 5.9.9",
		"a@x.test 4.2.2":                               "a@x.test: the mailbox is full (4.2.2)",
		"a@x.test\n5.2.2":                              "a@x.test; the mailbox is full (5.2.2)",
		"":                                             "",
	} {
		if got := DeliveryReport(text); got != want {
			t.Errorf("%q reads %q, want %q", text, got, want)
		}
	}
}
