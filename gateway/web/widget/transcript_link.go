// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"strconv"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web"
)

// RetiredKey is a key that signed transcript links before a key change.
type RetiredKey struct {
	Key     web.SigningKey
	Retired time.Time // zero while another node may still sign with it
}

// transcriptLink is what an emailed link says.
type transcriptLink struct {
	until       time.Time
	chat        uint64
	fingerprint string // see chatFingerprint
	locale      string

	// id is the desk.TranscriptLinkID. Links from before feature level 17 have none, and cannot be replaced.
	id string
}

// replaced reports whether the link's address is no longer the one that may read the chat.
func (l transcriptLink) replaced(chat *desk.Chat) bool {
	return l.id != "" && l.id != chat.TranscriptLink
}

// sign returns the last element of the link's path.
func (l transcriptLink) sign(key web.SigningKey) string {
	return key.Sign(transcriptPurpose, l.until, strconv.FormatUint(l.chat, 10), l.fingerprint, l.locale, l.id)
}

// parseTranscriptLink reverses sign. It also accepts a link without an ID, which patrons may have been
// emailed in the week before the upgrade.
func parseTranscriptLink(key web.SigningKey, token string) (transcriptLink, bool) {
	until, fields, ok := key.Verify(transcriptPurpose, token, 4)
	if !ok {
		until, fields, ok = key.Verify(transcriptPurpose, token, 3)
		fields = append(fields, "")
	}
	if !ok {
		return transcriptLink{}, false
	}

	number, err := strconv.ParseUint(fields[0], 10, 64)
	return transcriptLink{until: until, chat: number, fingerprint: fields[1], locale: fields[2], id: fields[3]}, err == nil
}

// verifyTranscriptLink checks a link's signature. A link under a retired key expires no later than the
// last genuine one, so a stolen key can't forge links for ever.
func (c *Config) verifyTranscriptLink(token string) (transcriptLink, bool) {
	keys := []RetiredKey{{Key: c.Links}}
	if c.OldLinks != nil {
		keys = append(keys, c.OldLinks()...)
	}

	for _, k := range keys {
		link, ok := parseTranscriptLink(k.Key, token)
		if !ok {
			continue
		}

		latest := k.Retired.Add(transcriptTTL)
		if !k.Retired.IsZero() && link.until.After(latest) {
			link.until = latest
		}
		return link, true
	}
	return transcriptLink{}, false
}
