// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base32"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
)

// Key is a secret for signing tokens. Its ID prefixes each MAC, so that replies to old messages
// still verify after a key rotation. See Keyring.WithExpiry for retiring a key.
type Key struct {
	ID     byte // a–z
	Secret []byte
}

// Keyring holds the keys; the first one signs, all verify. The zero Keyring verifies nothing.
type Keyring struct {
	keys    []Key
	expired func(id byte) bool // may be nil
	forks   func() []desk.Fork // may be nil
	created desk.Time          // see BoundTo
	records Records            // may be nil
}

// WithExpiry returns a copy of r that rejects the tokens of a key once expired reports true for its
// ID. The function is called for each token, and must be safe for concurrent use.
func (r Keyring) WithExpiry(expired func(id byte) bool) Keyring {
	r.expired = expired
	return r
}

// NewKeyring validates the keys and returns a Keyring.
func NewKeyring(keys ...Key) (Keyring, error) {
	seen := map[byte]bool{}
	for _, k := range keys {
		switch {
		case k.ID < 'a' || k.ID > 'z':
			return Keyring{}, fmt.Errorf("mail key: id %q is not one of a to z", k.ID)
		case seen[k.ID]:
			return Keyring{}, fmt.Errorf("mail key: duplicate id %q", k.ID)
		case len(k.Secret) < 16:
			return Keyring{}, fmt.Errorf("mail key %q: shorter than 16 bytes", k.ID)
		}
		seen[k.ID] = true
	}

	if len(keys) == 0 {
		return Keyring{}, errors.New("mail keys: at least one key is required")
	}
	return Keyring{keys: slices.Clone(keys)}, nil
}

// purpose provides domain separation between kinds of token.
type purpose string

const (
	forReply  purpose = "reply"
	forStaff  purpose = "staff"
	forBounce purpose = "bounce"
	forID     purpose = "id"
)

// Base32 survives mail servers that turn addresses to lower case.
var base32Lower = base32.NewEncoding("abcdefghijklmnopqrstuvwxyz234567").WithPadding(base32.NoPadding)

// mac returns the key ID followed by 80 bits of HMAC-SHA256 in base32.
func mac(k Key, p purpose, domain string, numbers ...uint64) string {
	h := hmac.New(sha256.New, k.Secret)
	fmt.Fprintf(h, "refdesk mail %s %d:%s", p, len(domain), strings.ToLower(domain))
	for _, n := range numbers {
		h.Write(binary.BigEndian.AppendUint64(nil, n))
	}
	return string(k.ID) + base32Lower.EncodeToString(h.Sum(nil)[:10])
}

func (r Keyring) sign(p purpose, domain string, numbers ...uint64) string {
	if len(r.keys) == 0 {
		return ""
	}
	return mac(r.keys[0], r.forkedPurposes(p, numbers[0])[0].boundTo(r.created), domain, numbers...)
}

func (r Keyring) verify(token string, p purpose, domain string, numbers ...uint64) bool {
	token = strings.ToLower(token)
	i := slices.IndexFunc(r.keys, func(k Key) bool { return token != "" && token[0] == k.ID })
	if i < 0 || (r.expired != nil && r.expired(token[0])) {
		return false
	}

	matches := func(created desk.Time) bool {
		return slices.ContainsFunc(r.forkedPurposes(p, numbers[0]), func(p purpose) bool {
			return hmac.Equal([]byte(token), []byte(mac(r.keys[i], p.boundTo(created), domain, numbers...)))
		})
	}
	return matches(0) || matches(r.createdAt(p, numbers[0]))
}

const (
	numberPattern = `([1-9]\d{0,18})`
	macPattern    = `([a-z][a-z2-7]{16})`
)

var (
	replyTag   = lazyregexp.New(`(?i)^t` + numberPattern + `\.` + macPattern + `$`)
	staffTag   = lazyregexp.New(`(?i)^s` + numberPattern + `\.` + numberPattern + `\.` + macPattern + `$`)
	staffID    = lazyregexp.New(`(?i)^<(s` + numberPattern + `\.` + numberPattern + `\.` + macPattern + `)\.[a-z0-9-]{1,40}@[a-z0-9.-]{1,253}>$`)
	bounceTag  = lazyregexp.New(`(?i)^bounce\+` + numberPattern + `\.` + macPattern + `@`)
	ownID      = lazyregexp.New(`(?i)^<t` + numberPattern + `\.` + numberPattern + `\.` + macPattern + `(?:\.[a-z0-9]{1,13})?@([a-z0-9.-]{1,253})>$`)
	refTag     = lazyregexp.New(`(?i)\[ref:\s*t` + numberPattern + `\.` + macPattern + `\s*\]`)
	subjectTag = lazyregexp.New(`\[#` + numberPattern + `\]`)
)

func toNumber(s string) uint64 {
	n, err := strconv.ParseUint(s, 10, 63)
	if err != nil {
		return 0
	}
	return n
}

// ReplyTag returns the +tag of a ticket's reply address.
func (r Keyring) ReplyTag(ticket uint64) string {
	return fmt.Sprintf("t%d.%s", ticket, r.sign(forReply, "", ticket))
}

// RefTag returns the reply token for use in the body, in case the client drops the header.
func (r Keyring) RefTag(ticket uint64) string { return "[ref:" + r.ReplyTag(ticket) + "]" }

// StaffTag returns the +tag with which one staff member can reply to a ticket. It cannot be derived
// from a patron's token.
func (r Keyring) StaffTag(ticket, staff uint64) string {
	return fmt.Sprintf("s%d.%d.%s", ticket, staff, r.sign(forStaff, "", ticket, staff))
}

// StaffMessageID returns the Message-ID of a staff notification. It embeds StaffTag, for servers
// without plus addressing. unique distinguishes notifications with the same tag.
func (r Keyring) StaffMessageID(ticket, staff uint64, unique, domain string) string {
	return fmt.Sprintf("<%s.%s@%s>", r.StaffTag(ticket, staff), strings.ToLower(unique), strings.ToLower(domain))
}

// ParseStaffMessageID parses and verifies an ID from StaffMessageID.
func (r Keyring) ParseStaffMessageID(id string) (Token, bool) {
	m := staffID().FindStringSubmatch(strings.TrimSpace(id))
	if m == nil {
		return Token{}, false
	}
	return r.parseStaffTag(m[1])
}

func (r Keyring) parseStaffTag(tag string) (Token, bool) {
	m := staffTag().FindStringSubmatch(tag)
	if m == nil {
		return Token{}, false
	}
	t := Token{Ticket: toNumber(m[1]), Staff: toNumber(m[2])}
	return t, t.Ticket != 0 && t.Staff != 0 && r.verify(m[3], forStaff, "", t.Ticket, t.Staff)
}

// BounceAddress returns the VERP envelope sender for an outgoing message.
func (r Keyring) BounceAddress(out uint64, domain string) string {
	return fmt.Sprintf("bounce+%d.%s@%s", out, r.sign(forBounce, "", out), domain)
}

// MessageID returns the signed Message-ID for a ticket entry.
func (r Keyring) MessageID(ticket, entry uint64, domain string) string {
	return fmt.Sprintf("<t%d.%d.%s@%s>", ticket, entry, r.sign(forID, domain, ticket, entry), strings.ToLower(domain))
}

// WithEntryTime adds an entry's time to an ID from MessageID. A reverted VM snapshot reuses entry numbers
// without recording a fork, and mail clients hide a repeated Message-ID. The MAC does not cover the time,
// so that a reply to the lost email still reaches its ticket.
func WithEntryTime(id string, at desk.Time) string {
	return strings.Replace(id, "@", "."+strconv.FormatInt(int64(at), 36)+"@", 1)
}

// WithTag puts a tag into an address: help+tag@example.org.
func WithTag(addr, tag string) string {
	local, domain, ok := strings.Cut(addr, "@")
	if !ok {
		return addr
	}
	return local + "+" + tag + "@" + domain
}

// EntryID identifies the ticket entry encoded in one of our Message-IDs.
type EntryID struct{ Ticket, Entry uint64 }

// ParseMessageID parses and verifies an ID from MessageID or WithEntryTime.
func (r Keyring) ParseMessageID(id string) (EntryID, bool) {
	m := ownID().FindStringSubmatch(strings.TrimSpace(id))
	if m == nil {
		return EntryID{}, false
	}
	e := EntryID{toNumber(m[1]), toNumber(m[2])}
	return e, e.Ticket != 0 && r.verify(m[3], forID, m[4], e.Ticket, e.Entry)
}

// Token is the content of a reply tag. Staff is 0 in a patron's token.
type Token struct{ Ticket, Staff uint64 }

// ParseReplyAddress parses and verifies the +tag of a reply address.
func (r Keyring) ParseReplyAddress(addr string) (Token, bool) {
	local, _, _ := strings.Cut(addr, "@")
	_, tag, ok := strings.Cut(local, "+")
	if !ok {
		return Token{}, false
	}
	if m := replyTag().FindStringSubmatch(tag); m != nil {
		t := Token{Ticket: toNumber(m[1])}
		return t, t.Ticket != 0 && r.verify(m[2], forReply, "", t.Ticket)
	}

	return r.parseStaffTag(tag)
}

// ParseBounceAddress verifies a VERP address and returns the outgoing message's ID.
func (r Keyring) ParseBounceAddress(addr string) (out uint64, ok bool) {
	m := bounceTag().FindStringSubmatch(addr)
	if m == nil {
		return 0, false
	}
	out = toNumber(m[1])
	return out, out != 0 && r.verify(m[2], forBounce, "", out)
}
