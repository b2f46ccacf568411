// SPDX-License-Identifier: Apache-2.0

package replica

import (
	"context"
	"encoding/json"
	"time"

	"refdesk/cluster/desk"
)

const healthCommitTimeout = 5 * time.Second

// LoadHealthState decodes the named state into v, which is unchanged if there is none.
func (s *Store) LoadHealthState(ctx context.Context, name string, v any) error {
	value, err := desk.Get(ctx, s, s.Actor(), func(r desk.Reader) string { return r.Setting(desk.HealthPrefix + name) })
	if err != nil || value == "" {
		return err
	}
	return json.Unmarshal([]byte(value), v)
}

// SaveHealthState replicates up to 1,000 bytes of JSON in a setting.
func (s *Store) SaveHealthState(ctx context.Context, name string, v any) error {
	value, err := json.Marshal(v)
	if err != nil {
		return err
	}

	ctx, cancel := context.WithTimeout(ctx, healthCommitTimeout)
	defer cancel()

	result, err := s.DoAsNode(ctx, &desk.SetSetting{Setting: desk.Setting{Name: desk.HealthPrefix + name, Value: string(value)}})
	if err != nil {
		return err
	}
	return s.WaitApplied(ctx, result.Seq)
}
