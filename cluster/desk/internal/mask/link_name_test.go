// SPDX-License-Identifier: Apache-2.0

package mask

import (
	"slices"
	"testing"
)

func TestNameJoinedInLinkIsErased(t *testing.T) {
	for _, marked := range []string{
		"https://x.test/?q=«Ada+Byron»&p=2", "https://x.test/?q=loans+of+«ada+byron»", "x.test/?q=«Byron%2C+Ada»",
		"https://x.test/?u=%3Fq%3D«Ada%2BByron»", "https://x.test/?q=«Ad%C3%A1+Byron»",
		"See https://x.test/people/«ada-byron».", "[her page](https://x.test/«Ada-Byron»/loans)", "www.x.test/«ada-byron».html",
		"https://x.test/?user=«ada-byron»&p=2",
	} {
		assertMasks(t, eraseAda, Redacted, marked)
	}
}

func TestDoubtfulNameInLinkIsKeptAndListed(t *testing.T) {
	for text, want := range map[string]string{
		"https://x.test/mary-ada-byron":       "ada-byron",
		"https://x.test/ada-byron-king":       "ada-byron",
		"https://x.test/?q=Mary+Ada+Byron":    "Mary+Ada+Byron",
		"https://x.test/?q=Ada+Byron-King":    "Ada+Byron-King",
		"https://x.test/?e=ada-byron@y.test":  "ada-byron",
		"https://x.test/?e=ada+byron@y.test":  "ada+byron",
		"https://x.test/?q=about+ada-byron+x": "ada-byron",
	} {
		assertMasks(t, eraseAda, Redacted, text)
		if got := ada.Similar(text); !slices.Equal(got, []string{want}) || !ada.Filter()([]byte(text)) {
			t.Errorf("%s: got similar names %q, want %q and the record reviewed", text, got, want)
		}
	}
}

func TestJoinedNameOutsideLinkPathStays(t *testing.T) {
	for _, text := range []string{"the Ada-Byron letters?", "ada+byron@x.test?", "https://ada-byron.test/hours"} {
		if got, _ := ada.Redact(text); got != text || ada.Filter()([]byte(text)) {
			t.Errorf("%s: got %q, want it unchanged and its record skipped", text, got)
		}
	}
}
