// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"time"

	"refdesk/gateway/web"
)

// RetiredKey is a key that signed transcript links before a key change.
type RetiredKey struct {
	Key     web.SigningKey
	Retired time.Time // zero while another node may still sign with it
}

// verifyTranscriptLink returns the expiry and the fields of a signed link. A link under a retired
// key expires no later than the last genuine one, so a stolen key can't forge links for ever.
func (c *Config) verifyTranscriptLink(token string) (until time.Time, fields []string, ok bool) {
	keys := []RetiredKey{{Key: c.Links}}
	if c.OldLinks != nil {
		keys = append(keys, c.OldLinks()...)
	}

	for _, k := range keys {
		until, fields, ok = k.Key.Verify(transcriptPurpose, token, 3)
		if !ok {
			continue
		}

		latest := k.Retired.Add(transcriptTTL)
		if !k.Retired.IsZero() && until.After(latest) {
			until = latest
		}
		return until, fields, true
	}
	return time.Time{}, nil, false
}
