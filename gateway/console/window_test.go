// SPDX-License-Identifier: Apache-2.0

package console

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

// newPreviewRunner returns a desk on which sally has previewed an FAQ in Mia's chat 1.
func newPreviewRunner(t *testing.T) *scriptRunner {
	sr := newScriptRunner(t)
	sr.addFixtures()
	sr.assertTalk("Mia asks reference: Fees?; sally: 1; sally@1: !faq fees; sally@1: !1", "Send it to Mia: !ok")
	return sr
}

func TestOKRefusesAnEditedFAQ(t *testing.T) {
	sr := newPreviewRunner(t)
	q, err := desk.Read(t.Context(), sr.s, staff("sally"), func(r desk.Reader) (*desk.FAQ, error) { return r.FAQ("fees") })
	if err != nil {
		t.Fatal(err)
	}

	edited := *q
	edited.Answer = "None."
	sr.s.admin(&desk.SetFAQ{FAQ: edited})
	sr.assertTalk("sally@1: !ok", "Not sent: the FAQ has changed")
}

func TestOKSurvivesAnUnknownOutcome(t *testing.T) {
	sr := newPreviewRunner(t)
	sr.assertTalk("no quorum; sally@1 (key k): !ok", "nothing is decided")
	sr.assertTalk("quorum; sally@1 (key k): !ok", "Mia gets: ")
}

func TestPagesProposeNothing(t *testing.T) {
	sr := newPreviewRunner(t)
	sr.c = sr.c.ForWeb()
	sr.assertTalk("sally@1: !1", "Send it to the patron: !faq 1")
	sr.assertTalk("sally@1: !ok", "nothing is proposed")
	if strings.Contains(sr.out.String(), "Mia gets") {
		t.Errorf("got %s, want nothing sent", sr.out)
	}
}

func TestOKAfterAnUnknownOutcomeClaimsNothing(t *testing.T) {
	sr := newScriptRunner(t)
	sr.assertTalk("Mia asks reference: I am mia@patron.example; sally: 1; sally@1: !email", ": !ok")
	sr.assertTalk("no quorum; sally@1 (key k): !ok", "nothing is decided")
	sr.assertTalk("quorum; sally@1 (device phone): !email mia@patron.example; sally@1 (key k): !ok", "Please check whether it worked")
}

func TestSlotsNextChatInheritsNoProposal(t *testing.T) {
	sr := newScriptRunner(t)
	sr.assertTalk("sally: !mode slots; Mia asks reference: Maps?; sally: 1; sally@1: Upstairs.; sally@1: !close renewals; wait 14m")
	sr.assertTalk("Ida asks reference: Hi; sally: 2; Tia asks reference: Hi; sally: 3; Leo asks reference: Hi; sally: 4", "on line 4")
	sr.assertTalk("sally (line 1): !histroy", "in chat 1 with Mia: !ok")
	sr.assertTalk("wait 1m; Noor asks reference: Hello?; sally: 5", "on line 1")
	sr.assertTalk("sally (line 1): !ok", "nothing is proposed")
}
