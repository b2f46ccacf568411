// SPDX-License-Identifier: Apache-2.0

package console

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

func TestEmailPlaceholderIsTheAddressInUse(t *testing.T) {
	sr := newScriptRunner(t)
	sr.addFixtures()
	sr.s.admin(&desk.SetSavedReply{SavedReply: desk.SavedReply{Name: "where", Text: "We write to {email|you}."}})

	sr.assertTalk("Mia asks reference: Loans?; sally: 1; Mia leaves her address in 1: ada@uni.example; " +
		"sally@1 fills ticket text=Loans answer=Atlases; Mia leaves her address in 1: guest@uni.example")
	sr.assertTalk("sally@1: !c where", "We write to ada@uni.example.")
	sr.assertTalk("sally: !email 2 private@uni.example; sally@1: !c where", "We write to you.")
}

func TestDepartmentPlaceholderIsTheNameForPatrons(t *testing.T) {
	sr := newScriptRunner(t)
	sr.addFixtures()
	sr.s.admin(&desk.SetSavedReply{SavedReply: desk.SavedReply{Name: "welcome", Text: "Welcome to {department}."}})
	sr.assertTalk("Mia asks reference: Loans?; sally: 1; sally@1: !c welcome", "Welcome to Reference.")

	d, err := desk.Read(t.Context(), sr.s, desk.NodeActor("test"), func(r desk.Reader) (*desk.Department, error) {
		return r.Department("reference")
	})
	if err != nil {
		t.Fatal(err)
	}
	d.PublicName = "Ask the library"
	sr.s.admin(&desk.SetDepartment{Department: *d})
	sr.assertTalk("sally@1: !c welcome", "Welcome to Ask the library.")
}

func TestStoppedAcknowledgementIsNotReportedAsOwnEmail(t *testing.T) {
	sr := newScriptRunner(t)
	sr.addFixtures()
	sr.assertTalk("Mia asks reference: Loans?; sally: 1; Mia leaves her address in 1: aad@uni.example; sally@1: !ticket")

	sr.assertTalk("sally: !email 2 ada@uni.example", "now ada@uni.example")
	if got := sr.out.String(); strings.Contains(got, "Your email") {
		t.Errorf("got %s, want no notice of an email that Sally did not write", got)
	}
}
