// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
)

// doneWithWarnings is like Done, for a form that was saved but may not say what the user meant.
// Empty warnings are ignored.
func (p *Pages) doneWithWarnings(w http.ResponseWriter, r *http.Request, page, message string, warnings ...string) error {
	warning := strings.TrimSpace(strings.Join(warnings, " "))
	if warning == "" {
		return p.Done(w, r, page, message)
	}
	return p.NotDone(w, r, page, message+" "+warning)
}

// oneLineListWarning warns if the only new item in a field with one per line looks like a list.
func oneLineListWarning(noun string, stored, typed []string) string {
	added := slices.DeleteFunc(slices.Clone(typed), func(item string) bool { return slices.Contains(stored, item) })
	if len(added) != 1 || !strings.ContainsAny(added[0], ",;") {
		return ""
	}
	return fmt.Sprintf("“%s” is one %s. If you meant several, remove it and enter one per line.", added[0], noun)
}
