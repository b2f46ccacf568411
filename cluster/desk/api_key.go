// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"
	"time"
)

// The scopes of an API key. The values are a public API and must not change.
const (
	ScopeCreateTickets   = "tickets:create"
	ScopeReadTickets     = "tickets:read"
	ScopeReadChats       = "chats:read"
	ScopeReadText        = "text:read" // adds text, names and search to the other read scopes
	ScopeCreateQuestions = "questions:create"
)

// APIScopes lists all scopes.
func APIScopes() []string {
	return []string{ScopeCreateTickets, ScopeReadTickets, ScopeReadChats, ScopeReadText, ScopeCreateQuestions}
}

// Limits of API keys.
const (
	MaxAPIKeys        = 100
	MaxAPIKeyDays     = 3650
	DefaultAPIKeyDays = 365

	// APIKeyWarning is how long before and after a key's expiry admins are warned.
	APIKeyWarning = 14 * 24 * time.Hour
)

// Values of Error.Field for API keys.
const (
	FieldAPIKey  = "api_key"
	FieldScopes  = "scopes"
	FieldExpires = "expires"
)

// APIKey lets another system use the staff API.
type APIKey struct {
	Name        string
	Hash        string // hex SHA-256 of the secret
	Scopes      []string
	Departments []string `departure:"redirect"` // none = all, including future ones
	Created     Time
	Expires     Time
	LastUsed    Time // 0 = never
}

func (k *APIKey) table() Table          { return "api-key" }
func (k *APIKey) key() key              { return key("").word(k.Name) }
func (k *APIKey) entries() []IndexEntry { return []IndexEntry{{byToken, string(key("").word(k.Hash))}} }

// HashAPIKey returns the APIKey.Hash of a secret. Secrets are random, so a fast hash is enough.
func HashAPIKey(secret string) string { return fmt.Sprintf("%x", sha256.Sum256([]byte(secret))) }

// apiActorPrefix keeps the actor IDs of keys apart from accounts, which cannot contain a colon.
const apiActorPrefix = "api:"

// Actor returns the key as an actor. Its ID is the key's name in the audit log.
func (k *APIKey) Actor() Actor { return Actor{Kind: APIKeyKind, ID: apiActorPrefix + k.Name} }

// apiKeyOf returns the key with an actor ID, or nil.
func apiKeyOf(src ReadTx, actorID string) *APIKey {
	name, ok := strings.CutPrefix(actorID, apiActorPrefix)
	if !ok {
		return nil
	}
	return load[APIKey](src, key("").word(name))
}

// Has reports whether the key has a scope. A nil key has none.
func (k *APIKey) Has(scope string) bool { return k != nil && slices.Contains(k.Scopes, scope) }

// Allows reports whether the key has a scope in a department. Unlike staff, a key gains nothing
// from AnsweredBy, fallback staff or transfers to partners.
func (k *APIKey) Allows(scope, department string) bool {
	return k.Has(scope) && (len(k.Departments) == 0 || slices.Contains(k.Departments, department))
}

// Expired reports whether the key has expired at now.
func (k *APIKey) Expired(now Time) bool { return now >= k.Expires }

// NearExpiry reports whether now is within APIKeyWarning of the expiry, on either side.
func (k *APIKey) NearExpiry(now Time) bool { return k.Expires.Sub(now).Abs() <= APIKeyWarning }

func (k *APIKey) auditName() string { return "API key " + k.Name }

// AddAPIKey adds an API key.
type AddAPIKey struct {
	Name        string
	Hash        string
	Scopes      []string
	Departments []string
	Expires     Time
}

// Key returns the key that the command adds at now.
func (x *AddAPIKey) Key(now Time) APIKey {
	return APIKey{
		Name:        x.Name,
		Hash:        x.Hash,
		Scopes:      slices.Compact(slices.Sorted(slices.Values(x.Scopes))),
		Departments: slices.Compact(slices.Sorted(slices.Values(x.Departments))),
		Created:     now,
		Expires:     x.Expires,
	}
}

func (x *AddAPIKey) apply(s *state) (Result, error) {
	k := new(x.Key(s.now))
	unknownScope := func(scope string) bool { return !slices.Contains(APIScopes(), scope) }
	unknownDepartment := func(id string) bool { return get[Department](s, departmentKey(id)) == nil }
	nothingToRead := k.Has(ScopeReadText) && !k.Has(ScopeReadTickets) && !k.Has(ScopeReadChats)
	latest := s.now.Add((MaxAPIKeyDays + 1) * 24 * time.Hour)

	switch {
	case !validName(k.Name):
		return Result{}, refuseField(Invalid, FieldName)
	case !isHexHash(k.Hash):
		return Result{}, refuseField(Invalid, FieldAPIKey)
	case len(k.Scopes) == 0, slices.ContainsFunc(k.Scopes, unknownScope), nothingToRead:
		return Result{}, refuseField(Invalid, FieldScopes)
	case slices.ContainsFunc(k.Departments, unknownDepartment):
		return Result{}, refuseField(NotFound, FieldDepartment)
	case k.Expired(s.now), k.Expires > latest:
		return Result{}, refuseField(Invalid, FieldExpires)
	case get[APIKey](s, k.key()) != nil:
		return Result{}, refuseField(Exists, FieldName)
	case len(find[APIKey](s, Range{})) >= MaxAPIKeys:
		return Result{}, refuseField(Busy, FieldAPIKey)
	}

	put(s, k)
	return s.apiKeyChanged(k), nil
}

// RevokeAPIKey deletes an API key.
type RevokeAPIKey struct{ Name string }

func (x *RevokeAPIKey) apply(s *state) (Result, error) {
	k := get[APIKey](s, key("").word(x.Name))
	if k == nil {
		return Result{}, refuseField(NotFound, FieldAPIKey)
	}

	remove(s, k)
	return s.apiKeyChanged(k), nil
}

// apiKeyChanged audits a change. Its event lets the caller wait until a follower has applied it.
func (s *state) apiKeyChanged(k *APIKey) Result {
	s.auditChange(k.auditName())
	return s.emit(Event{Kind: SettingChanged, Value: k.auditName()})
}

// UseAPIKey updates the LastUsed time of the acting key, and audits the chats and tickets whose
// text it is about to receive.
type UseAPIKey struct {
	Of      string // AuditChat or AuditTicket
	Numbers []uint64
}

func (x *UseAPIKey) apply(s *state) (Result, error) {
	k := s.actor().apiKey
	if k == nil {
		return Result{}, refuse(NotAllowed)
	}
	if len(x.Numbers) > MaxAPIPage || (len(x.Numbers) > 0 && x.Of != AuditChat && x.Of != AuditTicket) {
		return Result{}, refuseField(Invalid, "what")
	}

	k.LastUsed = s.now
	put(s, k)

	for _, number := range x.Numbers {
		owner, _ := s.classifyRead(x.Of, number) // no read by a key is routine
		a := AuditEntry{By: s.env.Actor.ID, What: AuditRead, Of: x.Of, Ref: number, Owner: owner}
		if !s.auditedRecently(&a, byChat, key("").num(number), RepeatedReadWindow) {
			s.audit(a)
		}
	}
	return Result{}, nil
}

// APIKeys lists the keys by name, including expired ones. It requires ManageDesk.
func (r Reader) APIKeys() []*APIKey { return scanAuthorized[APIKey](r, ManageDesk, Range{}) }

// APIKeyByHash returns the key whose secret has a hash, even if it has expired, or nil. Nodes only.
func (r Reader) APIKeyByHash(hash string) *APIKey {
	if !r.require(NodeOperations) {
		return nil
	}
	return scanFirst[APIKey](r.src, Range{Index: byToken, Prefix: string(key("").word(hash))})
}

// NewAPIKey is the user input for creating a key.
type NewAPIKey struct {
	Name        string
	Scopes      []string
	Departments []string
	Expires     string // a number of days, or the last valid date; "" = DefaultAPIKeyDays
}
