// SPDX-License-Identifier: Apache-2.0

package wording

import "refdesk/cluster/desk"

// LabelledValue returns "label: value", without the colon if the label ends in punctuation such as a
// question mark or a colon. A full stop keeps it, because it usually ends an abbreviation.
func LabelledValue(label, value string) string { return desk.LabelledValue(label, value) }
