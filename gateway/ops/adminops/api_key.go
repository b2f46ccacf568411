// SPDX-License-Identifier: Apache-2.0

package adminops

import (
	"cmp"
	"context"
	"crypto/rand"
	"fmt"
	"strconv"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/wording"
)

// apiKeyPrefix lets people and secret scanners recognise a key.
const apiKeyPrefix = "refdesk_"

var apiKeyMessages = errorMessages{
	"invalid name":      "A key's name must be 1 to 64 letters, digits, dots, dashes or underscores, such as catalogue.",
	"exists name":       "An API key with this name already exists. Choose another name, or revoke that key first.",
	"busy api_key":      fmt.Sprintf("The desk can have %d API keys. Revoke one first.", desk.MaxAPIKeys),
	"not-found api_key": "There is no API key with this name.",
	desk.FieldExpires:   fmt.Sprintf("Enter a number of days from 1 to %d, or a date (YYYY-MM-DD) within that time.", desk.MaxAPIKeyDays),
	desk.FieldScopes: "Choose one or more of the scopes " + wording.List(desk.APIScopes()) +
		". The scope text:read needs tickets:read or chats:read.",
}

// AddAPIKey creates an API key. It returns the key and its secret, which is not stored.
func (m Manager) AddAPIKey(ctx context.Context, x desk.NewAPIKey) (key desk.APIKey, secret string, err error) {
	secret = apiKeyPrefix + rand.Text()
	add := &desk.AddAPIKey{Name: normalizeNewID(x.Name), Hash: desk.HashAPIKey(secret)}
	for _, scope := range x.Scopes {
		add.Scopes = append(add.Scopes, normalizeID(scope))
	}

	add.Departments, err = m.departmentIDs(ctx, "departments", x.Departments)
	if err != nil {
		return key, "", err
	}

	zone, err := desk.Get(ctx, m.Store, m.Actor, rota.DefaultZone)
	if err != nil {
		return key, "", err
	}
	add.Expires, err = parseExpiry(x.Expires, m.Now().In(zone))
	if err != nil {
		return key, "", err
	}

	result, err := m.withoutKey().Do(ctx, add)
	if err != nil {
		return key, "", apiKeyMessages.explain(err)
	}
	return add.Key(result.At), secret, nil
}

// parseExpiry parses desk.NewAPIKey.Expires.
func parseExpiry(text string, now time.Time) (desk.Time, error) {
	text = cmp.Or(normalizeID(text), strconv.Itoa(desk.DefaultAPIKeyDays))
	if day, err := time.ParseInLocation(time.DateOnly, text, now.Location()); err == nil {
		return desk.TimeOf(day.AddDate(0, 0, 1).Add(-time.Second)), nil
	}

	days, err := strconv.Atoi(strings.TrimSuffix(text, "d"))
	if err != nil || days < 1 || days > desk.MaxAPIKeyDays {
		return 0, apiKeyMessages.invalid(desk.FieldExpires)
	}
	return desk.TimeOf(now.AddDate(0, 0, days)), nil
}

// RevokeAPIKey revokes an API key with immediate effect.
func (m Manager) RevokeAPIKey(ctx context.Context, name string) error {
	return m.commit(ctx, &desk.RevokeAPIKey{Name: normalizeID(name)}, apiKeyMessages)
}
