// SPDX-License-Identifier: Apache-2.0

package mimeparse

import (
	"fmt"
	"strings"
	"testing"
)

func TestAttachmentKeepsItsName(t *testing.T) {
	for _, tc := range []struct{ mediaType, name, want string }{
		{"application/pdf", "Fees 3/2025.pdf", "Fees 3_2025.pdf"},
		{"application/pdf", "../../fees.pdf", "fees.pdf"},
		{"application/pdf", strings.Repeat("ж", 90) + ".pdf", strings.Repeat("ж", 58) + ".pdf"},
		{"message/rfc822", "Notice no. 2", "Notice no. 2.eml"},
		{"message/rfc822", "Notice.EML", "Notice.EML"},
	} {
		raw := fmt.Sprintf("Content-Type: multipart/mixed; boundary=b\n\n--b\nContent-Type: %s\n"+
			"Content-Disposition: attachment; filename=%q\n\nSubject: x\n\nx\n--b--\n", tc.mediaType, tc.name)
		got := parse(t, raw).Attachments
		if len(got) != 1 || got[0].Name != tc.want {
			t.Errorf("%q: got %+v, want the name %q", tc.name, got, tc.want)
		}
	}
}
