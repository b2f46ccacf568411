// SPDX-License-Identifier: Apache-2.0

package wording

import (
	"strings"

	"refdesk/cluster/desk"
)

// SeparatedTags says that earlier names have become tags of their own. It returns "" if there are none.
func SeparatedTags(separated []desk.FormerTag) string {
	var sentences []string
	for _, f := range separated {
		if f.OnlyChangesCase() {
			sentences = append(sentences, "“"+f.Was+"” is no longer shown as “"+f.Now+"”.")
		} else {
			sentences = append(sentences, "“"+f.Was+"” no longer counts as “"+f.Now+"”, and has its chats, tickets and questions back.")
		}
	}
	return strings.Join(sentences, " ")
}
