// SPDX-License-Identifier: Apache-2.0

package manage

import (
	"context"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/egress"
)

// SetSetting changes one of desk.Settings, and returns its value as people type it: "" if it is off.
func (m Manager) SetSetting(ctx context.Context, s desk.SettingInfo, typed string) (string, error) {
	value, err := parse(s, "value", typed)
	if err != nil {
		return "", err
	}
	switch s.Name {
	case desk.AddressSetting:
		if value != "" && egress.HostOf(value) == egress.HostOf(m.URL) {
			return "", invalid("value", "The staff pages have that name. Write the one that patrons see.")
		}
	case desk.GroupSetting:
		ids, err := m.departmentIDs(ctx, "value", strings.Fields(value))
		if value = strings.Join(ids, " "); err != nil {
			return "", err
		}
	case desk.UrgentContactsSetting:
		for account := range strings.FieldsSeq(value) {
			if p, err := m.Staff(ctx, account); err != nil {
				return "", err
			} else if p.Disabled {
				return "", invalid("value", p.Name+" may not sign in, so nobody could call them.")
			}
		}
	}
	return s.Format(value), m.commit(ctx, &desk.SetSetting{Setting: desk.Setting{Name: s.Name, Value: value}}, nil)
}

// parse returns what was typed into a field as a setting stores it.
func parse(s desk.SettingInfo, field, typed string) (string, error) {
	value, ok := s.Parse(typed)
	switch {
	case ok:
		return value, nil
	case s.Kind == desk.TextKind && len(value) > s.Most:
		return "", invalid(field, "That is too long. Please write "+s.Bounds()+".")
	}
	return "", invalid(field, "That can't be used here. Please write "+s.Bounds()+".")
}
