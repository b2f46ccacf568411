// SPDX-License-Identifier: Apache-2.0

package manage

import (
	"context"
	"fmt"
	"net/url"
	"strings"

	"refdesk/cluster/desk"
)

// SetSetting changes one of desk.Settings, and returns its value as people type it: "" if it is off.
func (m Manager) SetSetting(ctx context.Context, s desk.SettingInfo, typed string) (string, error) {
	value, ok := s.Parse(typed)
	if !ok {
		if long := []rune(typed); len(long) > 40 {
			typed = string(long[:40]) + "…"
		}
		return "", invalid("value", fmt.Sprintf("“%s” can't be used here. Please write %s.", typed, s.Bounds()))
	}
	switch s.Name {
	case desk.AddressSetting:
		if value != "" && hostOf(value) == hostOf(m.URL) {
			return "", invalid("value", "The staff pages have that name. Write the one that patrons see.")
		}
	case desk.UrgentContactsSetting:
		for account := range strings.FieldsSeq(value) {
			if _, err := m.Staff(ctx, account); err != nil {
				return "", err
			}
		}
	}
	return s.Format(value), m.commit(ctx, &desk.SetSetting{Setting: desk.Setting{Name: s.Name, Value: value}}, nil)
}

func hostOf(address string) string {
	u, err := url.Parse(address)
	if err != nil {
		return ""
	}
	return u.Hostname()
}
