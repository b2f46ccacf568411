// SPDX-License-Identifier: Apache-2.0

package adminapi

import (
	"context"
	"time"

	"refdesk/cluster/desk"
)

// APIKeyResult is a row of "api-key list", and the result of "api-key add".
type APIKeyResult struct {
	Name        string    `json:"name"`
	Key         string    `json:"key,omitempty"` // "api-key add" only
	Scopes      []string  `json:"scopes"`
	Departments []string  `json:"departments"` // empty = all
	Created     time.Time `json:"created"`
	Expires     time.Time `json:"expires"`
	Expired     bool      `json:"expired"`
	LastUsed    time.Time `json:"last_used,omitzero"`
}

func (s *Server) apiKeyResult(k *desk.APIKey) APIKeyResult {
	x := APIKeyResult{
		Name:        k.Name,
		Scopes:      k.Scopes,
		Departments: append([]string{}, k.Departments...),
		Created:     k.Created.Std(),
		Expires:     k.Expires.Std(),
		Expired:     k.Expired(desk.TimeOf(s.Store.Now())),
	}
	if k.LastUsed != 0 {
		x.LastUsed = k.LastUsed.Std()
	}
	return x
}

func (s *Server) listAPIKeys(r desk.Reader, _ struct{}) (out []APIKeyResult, err error) {
	for _, k := range r.APIKeys() {
		out = append(out, s.apiKeyResult(k))
	}
	return out, nil
}

func (s *Server) addAPIKey(ctx context.Context, x desk.NewAPIKey) (APIKeyResult, error) {
	key, secret, err := s.manager().AddAPIKey(ctx, x)
	result := s.apiKeyResult(&key)
	result.Key = secret
	return result, err
}

func (s *Server) revokeAPIKey(ctx context.Context, name string) (any, error) {
	return nil, s.manager().RevokeAPIKey(ctx, name)
}
