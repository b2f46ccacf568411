// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/rotafile"
	"refdesk/gateway/format/sheet"
)

// A heading says one thing in each kind of table, so that the same file is always read in the same way.
func TestHeadingsAreUnambiguous(t *testing.T) {
	all := map[string]sheet.Headings{"shifts": rotafile.Headings()}
	for _, kind := range []desk.ImportKind{desk.ImportedFAQs, desk.ImportedSavedReplies, desk.ImportedStaff, desk.ImportedPatrons, desk.ImportedChats} {
		all[string(kind)] = KindOf(kind).Headings
	}

	for kind, names := range all {
		holds := map[string]string{}
		for what, headings := range names {
			for h := range strings.FieldsSeq(strings.ReplaceAll(headings, " | ", " ")) {
				if sheet.Key(h) != h {
					t.Errorf("%s: %q of %s is no key", kind, h, what)
				}
				if other, twice := holds[h]; twice {
					t.Errorf("%s: %q is %s and %s", kind, h, other, what)
				}
				holds[h] = what
			}
		}
	}
}
