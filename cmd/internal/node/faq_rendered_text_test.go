// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"testing"

	"refdesk/cmd/internal/node/adminapi"
)

func TestPatronSearchMatchesRenderedText(t *testing.T) {
	d := newAgingDesk(t)
	d.setUpLibrary()
	d.importFAQs("Question,Answer,Slug\n"+
		"What is in the archive?,**Note:**&#87;allabies and **Q**uokkas are in [box 4](https://a.example/marsupialia).,archive\n"+
		"How do I print?,Use the kiosk.,print\n", adminapi.ImportArgs{})

	for _, word := range []string{"wallabies", "quokkas"} {
		d.awaitPublicText("/faq?q="+word, "What is in the archive?")
	}
}
