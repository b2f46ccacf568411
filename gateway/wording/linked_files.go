// SPDX-License-Identifier: Apache-2.0

package wording

import "refdesk/cluster/desk"

// LinkedFiles returns a sentence that names the files which a reply's email will link to instead of
// carrying them, or "" if there are none.
func LinkedFiles(text string, files []*desk.File) string {
	_, linked := desk.SplitLinkedFiles(text, files)
	var names []string
	for _, f := range linked {
		names = append(names, Inline(f.Name, 120))
	}

	switch len(names) {
	case 0:
		return ""
	case 1:
		return "An email holds 10 MB, so " + names[0] + " goes as a download link."
	}
	return "An email holds 10 MB, so " + List(names) + " go as download links."
}
