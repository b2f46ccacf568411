// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"reflect"
	"slices"
	"strconv"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

// firstCheckedLevel is the feature level from which every command field must have a generator.
const firstCheckedLevel = 8

// fieldUse records, by type and name, whether a field has had a value.
type fieldUse map[string]bool

func (u fieldUse) add(v reflect.Value) {
	switch v.Kind() {
	case reflect.Slice:
		for i := range v.Len() {
			u.add(v.Index(i))
		}
	case reflect.Struct:
		for field, value := range v.Fields() {
			if level, _ := strconv.Atoi(field.Tag.Get("since")); level >= firstCheckedLevel {
				name := v.Type().Name() + "." + field.Name
				u[name] = u[name] || (!value.IsZero() && (value.Kind() != reflect.Slice || value.Len() > 0))
			}
			u.add(value)
		}
	}
}

func (u fieldUse) unset() (names []string) {
	for name, set := range u {
		if !set {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

// TestNewFieldsAreSet reads histories, because Log also sets fields at random.
func TestNewFieldsAreSet(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()

	use := fieldUse{
		// Apply sets these.
		"FAQ.DraftReason":          true,
		"UsernameConflict.Expires": true,
		"StaffNotice.AtLimit":      true,

		// The model cannot predict their effect, so only Log has them.
		"AskQuestion.ExtraLines": true,
		"OpenChat.ExtraLines":    true,
	}

	minHistories := 2 * uint64(len(new(simulation).features()))
	for seed := uint64(0); seed < minHistories || (seed < searchLimit && len(use.unset()) > 0); seed++ {
		for _, entry := range newHistory(seed, desk.Level).generate().log {
			use.add(reflect.ValueOf(entry.Envelope.Command).Elem())
		}
	}

	if got := use.unset(); len(got) > 0 || !use["ComposeMail.Seq"] {
		t.Errorf("no generator sets %v, of %d fields", got, len(use))
	}
}
