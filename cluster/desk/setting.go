// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"strings"
	"time"
)

// Setting is a desk-wide setting. The names are in setting_table.go.
type Setting struct {
	Name  string
	Value string `departure:"skip"`
}

func (x *Setting) table() Table { return "setting" }
func (x *Setting) key() key     { return key(x.Name) }

// settingOf returns the value of a setting; "" if it isn't set.
func settingOf(src ReadTx, name string) string { return loadOr(src, &Setting{Name: name}).Value }

// putSetting stores the value of a setting, or removes the setting if the value is empty.
func (s *state) putSetting(name, value string) {
	putOrRemove(s, &Setting{Name: name, Value: value}, value != "")
}

// SetSetting changes a setting. An empty value resets it to its default.
type SetSetting struct{ Setting Setting }

func (x *SetSetting) apply(s *state) (Result, error) {
	v := x.Setting
	row, _ := SettingNamed(v.Name)
	if err := s.authorize(cmp.Or(row.Permission, ManageDesk), AccessObject{}); err != nil {
		return Result{}, err
	}
	if !isPlainText(v.Name, 64) || checkShort(v.Value, "value", maxSettingLen) != nil {
		return Result{}, refuseField(Invalid, FieldSetting)
	}

	if timeout, ok := strings.CutPrefix(v.Name, TimeoutPrefix); ok && v.Value != "" {
		known := slices.ContainsFunc(Timeouts(), func(i TimeoutInfo) bool { return i.Name == timeout })
		if d, err := time.ParseDuration(v.Value); err != nil || d <= 0 || !known {
			return Result{}, refuseField(Invalid, v.Name)
		}
	}

	if v.Name == AddressSetting && v.Value != "" && !ValidAddress(v.Value) {
		return Result{}, refuseField(Invalid, v.Name)
	}

	if v.Name == CampusOnlySetting && v.Value == SettingOn && !campusOnly(s.tx) {
		if err := s.startCampusOnly(); err != nil {
			return Result{}, err
		}
	}

	s.putSetting(v.Name, v.Value)
	s.pushSettingChanged(v.Name)
	s.autoOfflineChanged(v.Name)

	isMailboxCursor := strings.HasPrefix(v.Name, MailboxSetting)
	isHealthState := strings.HasPrefix(v.Name, HealthPrefix)
	isBookkeeping := s.env.Actor.Kind == NodeKind && (isMailboxCursor || isHealthState)
	if !isBookkeeping {
		s.auditChange("setting " + v.Name)
	}
	return s.emit(Event{Kind: SettingChanged, Value: v.Name}), nil
}

// MaxSynonyms is the maximum size of the synonym list, in bytes.
const MaxSynonyms = 32 << 10

// SetSynonyms replaces the synonyms that searches use, one set per line. Package search defines the
// format of a line.
type SetSynonyms struct{ Text string }

func (x *SetSynonyms) apply(s *state) (Result, error) {
	if err := s.authorizeShared(WriteFAQ); err != nil {
		return Result{}, err
	}
	if len(x.Text) > MaxSynonyms || cleanText(x.Text) != x.Text {
		return Result{}, refuseField(Invalid, FieldText)
	}
	s.putSetting(SynonymsSetting, x.Text)
	return s.emit(Event{Kind: SettingChanged, Staff: s.staffActor(), Value: SynonymsSetting}), nil
}

// Setting returns the value of a setting; "" if it isn't set.
func (r Reader) Setting(name string) string { return settingOf(r.src, name) }
