// SPDX-License-Identifier: Apache-2.0

package adminops

import (
	"context"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/egress"
	"refdesk/gateway/wording"
)

// SetSetting validates and stores one of desk.Settings. It returns the formatted value, which is ""
// if the setting is off.
func (m Manager) SetSetting(ctx context.Context, s desk.SettingInfo, input string) (string, error) {
	value, err := parseSettingWithAdvice(s, "value", input, s.Bounds())
	if err != nil {
		return "", err
	}

	switch s.Name {
	case desk.AddressSetting:
		if value != "" && egress.HostOf(value) == egress.HostOf(m.URL) {
			return "", invalid("value", "That host name is used for the staff pages. Enter the one that patrons see.")
		}
	case desk.CampusOnlySetting:
		if value == desk.SettingOn {
			if _, err := m.PreviewCampusOnly(ctx); err != nil {
				return "", err
			}
		}
	case desk.GroupSetting:
		ids, err := m.departmentIDs(ctx, "value", strings.Fields(value))
		value = strings.Join(ids, " ")
		if err != nil {
			return "", err
		}
	case desk.UrgentContactsSetting:
		for account := range strings.FieldsSeq(value) {
			p, err := m.Staff(ctx, account)
			if err != nil {
				return "", err
			}
			if p.Disabled {
				return "", invalid("value", p.Name+" is disabled and can't be alerted.")
			}
		}
	}

	return s.Format(value), m.commit(ctx, &desk.SetSetting{Setting: desk.Setting{Name: s.Name, Value: value}}, nil)
}

// SettingChange is user input for one of desk.Settings.
type SettingChange struct {
	Setting desk.SettingInfo
	Input   string
}

// ParseSettings returns the values that changes would store. A validation error refers to the name of
// its setting.
func ParseSettings(changes []SettingChange) (settings []desk.Setting, err error) {
	for _, c := range changes {
		value, err := parseSetting(c.Setting, c.Setting.Name, c.Input)
		if err != nil {
			return nil, err
		}
		settings = append(settings, desk.Setting{Name: c.Setting.Name, Value: value})
	}
	return settings, nil
}

// SetSettings calls SetSetting for each change, and stops at the first error. To save none of them if
// one is invalid, call ParseSettings first.
func (m Manager) SetSettings(ctx context.Context, changes []SettingChange) error {
	for _, c := range changes {
		if _, err := m.withSubkey(c.Setting.Name).SetSetting(ctx, c.Setting, c.Input); err != nil {
			return err
		}
	}
	return nil
}

// PreviewCampusOnly returns the staff whom desk.CampusOnlySetting would lock out, or the reason why
// it can't be turned on.
func (m Manager) PreviewCampusOnly(ctx context.Context) ([]*desk.Staff, error) {
	campus, err := desk.Get(ctx, m.Store, m.Actor, func(r desk.Reader) desk.CampusSignIn { return r.CampusSignIn(m.Issuers) })
	switch {
	case err != nil:
		return nil, err
	case !campus.HasAdmin:
		return nil, invalid("value", wording.RefusalSentence(&desk.Error{Code: desk.Invalid, Field: desk.FieldCampusAdmin}))
	}
	return campus.LockedOut, nil
}

// parseSetting converts user input to a setting's stored form. Validation errors refer to field,
// and are worded for a form, where an empty field stands for "off".
func parseSetting(s desk.SettingInfo, field, input string) (string, error) {
	return parseSettingWithAdvice(s, field, input, strings.TrimSuffix(s.Bounds(), ", or "+desk.SettingOff))
}

// parseSettingWithAdvice is parseSetting with a description of the accepted values for its errors.
func parseSettingWithAdvice(s desk.SettingInfo, field, input, accepted string) (string, error) {
	if s.Name == desk.WebsiteSetting || s.Name == desk.PrivacySetting {
		input = withPunycodeHost(input)
	}

	value, ok := s.Parse(input)
	switch {
	case ok:
		return value, nil
	case s.Kind == desk.TextKind && len(value) > s.Max:
		return "", invalid(field, "That is too long. Enter "+accepted+".")
	}
	return "", invalid(field, "That value isn't valid. Enter "+accepted+".")
}
