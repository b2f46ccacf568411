// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

// departureRules are the values of the departure tag; see department_departure.go in package desk.
var departureRules = []string{"history", "own", "skip", "release", "redirect", "warn"}

// referenceNames are field names that suggest a reference, even if no history fills them.
var referenceNames = []string{"Account", "Assignee", "By", "Department", "Departments", "Owner", "Staff"}

// notReferences are fields that only look like references, by name or by their simulated values.
var notReferences = []string{
	"Department.Name", "Staff.Name", "Staff.PublicName", "Identity.Subject", "UsernameConflict.Subject",
	"MailAccount.ID", "MailAccount.User", "MailAccount.RelayUser", "MailIn.Group", "mailID.Group",
	"MailSecret.Account", "MailAccountStatus.Account", "MailTestResult.Account", "MailObservations.Account",
}

// reference is a stored field that names an account or a department.
type reference struct{ field, rule, value string }

func isSubject(value string) bool {
	return slices.Contains(departments, strings.TrimPrefix(value, "#")) ||
		slices.ContainsFunc(initialStaff, func(p desk.Staff) bool { return p.Account == value })
}

// referencesIn returns the references in v, which is the value of a field of the type named owner.
func referencesIn(v reflect.Value, owner string, field reflect.StructField) (found []reference) {
	switch v.Kind() {
	case reflect.Struct:
		for inner, value := range v.Fields() {
			found = append(found, referencesIn(value, v.Type().Name(), inner)...)
		}
	case reflect.Slice:
		for i := range v.Len() {
			found = append(found, referencesIn(v.Index(i), owner, field)...)
		}
	case reflect.String:
		name := owner + "." + field.Name
		likely := isSubject(v.String()) || slices.Contains(referenceNames, field.Name)
		if likely && field.Tag.Get("text") == "" && !slices.Contains(notReferences, name) {
			found = append(found, reference{name, field.Tag.Get("departure"), v.String()})
		}
	}
	return found
}

// storedReferences returns the references in an encoded record, which is nil if it was deleted.
func storedReferences(t *testing.T, table desk.Table, data []byte) []reference {
	if data == nil {
		return nil
	}

	record, err := desk.Decode(table, data)
	if err != nil {
		t.Fatal(err)
	}
	return referencesIn(reflect.ValueOf(record).Elem(), "", reflect.StructField{})
}

// TestReferencesHaveDepartureRules finds references in the records of random logs. Each needs a rule,
// and disabling or archiving must not delete those that are to be skipped.
func TestReferencesHaveDepartureRules(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	rules := map[string]string{}
	kept := 0

	for seed := range uint64(20) {
		stored := map[Row][]reference{}
		for _, entry := range Log(seed, desk.Level, 500) {
			departs := slices.Contains([]string{"DisableStaff", "ArchiveDepartment"}, typeName(entry.Envelope.Command))
			for row, data := range entry.Writes {
				before := stored[row]
				stored[row] = storedReferences(t, row.Table, data)
				for _, ref := range stored[row] {
					rules[ref.field] = ref.rule
				}

				for _, ref := range before {
					switch {
					case !departs || ref.rule != "skip":
					case slices.Contains(stored[row], ref):
						kept++
					default:
						t.Errorf("seed %d: %s deletes %q from %s", seed, entry, ref.value, ref.field)
					}
				}
			}
		}
	}

	for _, field := range slices.Sorted(maps.Keys(rules)) {
		if !slices.Contains(departureRules, rules[field]) {
			t.Errorf("%s: got departure tag %q, want one of %v", field, rules[field], departureRules)
		}
	}
	if kept == 0 || rules["OptionRoute.Assignee"] == "" || rules["Shift.Staff"] == "" {
		t.Errorf("got %d kept references and %d fields, want logs with departures, routes and shifts", kept, len(rules))
	}
}
