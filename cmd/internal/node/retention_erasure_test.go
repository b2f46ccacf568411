// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"archive/zip"
	"io/fs"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/node/adminapi"
)

// TestExportAndErasureCoverEveryMarker plays scenarios of TestRetentionLeavesNoMarker. It looks for
// their markers in each patron's export, and then erases the patrons.
func TestExportAndErasureCoverEveryMarker(t *testing.T) {
	testenv.SkipIfShort(t)
	d := newAgingDesk(t)
	runStage := d.playScenarios(slices.DeleteFunc(scenarios(), func(s scenario) bool { return !s.erasable }))

	runStage(func(scenario) func(*patron) { return (*patron).assertExported })
	runStage(func(scenario) func(*patron) { return (*patron).erase })
	testenv.Eventually(t, "the erasures are done", func() bool {
		return !slices.ContainsFunc(recordsOf[desk.Erasure](d), func(e *desk.Erasure) bool { return e.Done == 0 })
	})

	d.assertGone(retained)
	d.assertPhonesGone()
	d.assertConsistent()
}

// contact returns the address or phone number that an admin would enter.
func (p *patron) contact() string {
	for _, t := range recordsOf[desk.Ticket](p.agingDesk) {
		if t.Number == p.ticket && t.Phone != "" {
			return t.Phone
		}
	}
	return p.email
}

func (p *patron) erase() {
	p.as("admin", &desk.Erase{Person: desk.PersonByContact(p.contact())})
}

// notExported lists the fields that a patron's export leaves out: what staff have not sent, and the
// headers of what they have.
var notExported = []string{
	"held message", "draft", "draft note", "draft Cc", "draft of a forward", "added Cc", "third party on Cc", "forward subject",
	"parsed draft Cc", "Forward form", "Forward form Cc", "Forward form subject", "Forward form text",
	"Forward form attachment", "Forward form attachment name",
}

func (p *patron) assertExported() {
	exported := p.exportPerson()
	stored := p.storedText() // a patron who texts never gives their email address
	for _, m := range p.markers {
		field, own := strings.CutPrefix(m.origin, p.scenario+": ")
		expected := own && !slices.Contains(notExported, field) && strings.Contains(stored, m.word)
		if expected && !strings.Contains(exported, m.word) {
			p.t.Errorf("%s: the marker is not in the export", field)
		}
	}
}

// exportPerson returns the names and contents of the files in the patron's archive, in lower case.
func (p *patron) exportPerson() string {
	p.t.Helper()
	file := filepath.Join(p.t.TempDir(), "patron.zip")
	_, err := adminapi.ExportPerson(p.t.Context(), p.cfg.Desk.Dir, p.contact(), file, func(string, int64, int64) {})
	p.must(err)

	archive, err := zip.OpenReader(file)
	p.must(err)
	defer archive.Close()

	var all strings.Builder
	for _, f := range archive.File {
		data, err := fs.ReadFile(archive, f.Name)
		p.must(err)
		all.WriteString(f.Name + "\n" + string(data))
	}
	return strings.ToLower(all.String())
}
