// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"testing"
	"time"

	"refdesk/gateway/web"
)

func TestRetiredKeyLimitsTranscriptLinks(t *testing.T) {
	retired := time.Date(2026, 3, 1, 0, 0, 0, 0, time.UTC)
	nextDay := retired.AddDate(0, 0, 1)
	nextYear := retired.AddDate(1, 0, 0)
	cfg := Config{Links: web.SigningKey("current"), OldLinks: func() []RetiredKey {
		return []RetiredKey{{Key: web.SigningKey("retiring")}, {Key: web.SigningKey("retired"), Retired: retired}}
	}}

	for _, tc := range []struct {
		key          string
		signed, want time.Time
	}{
		{"current", nextYear, nextYear},
		{"retiring", nextYear, nextYear},
		{"retired", nextDay, nextDay},
		{"retired", nextYear, retired.Add(transcriptTTL)},
		{"foreign", nextDay, time.Time{}},
	} {
		pass := web.SigningKey(tc.key).Sign(transcriptPurpose, tc.signed, "1", "tag", "en")
		link, ok := cfg.verifyTranscriptLink(pass)
		got := link.until
		if !got.Equal(tc.want) || ok == tc.want.IsZero() {
			t.Errorf("%s key: got expiry %v (valid: %t), want %v", tc.key, got, ok, tc.want)
		}
	}
}
