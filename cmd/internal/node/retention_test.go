// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/node/jobs"
	"refdesk/cmd/internal/node/verify"
)

const day = 24 * time.Hour

// Every question cites these.
const (
	barcode       = "39015012345677" // passes the Luhn check, like a payment card
	isbn          = "9781853260414"
	catalogueLink = "https://catalogue.library.test/record/991234567890123"
	questionEnd   = " in the catalogue?" // not in subjects, which are truncated
)

// TestRetentionLeavesNoMarker puts a distinct marker word into every field of every state in which a
// chat or ticket can rest, on a desk with default settings. It then moves the clock, and searches the
// data directory, the index and the exports.
//
// Add new fields to retention_patron_test.go, and new states to retention_scenario_test.go.
func TestRetentionLeavesNoMarker(t *testing.T) {
	testenv.SkipIfShort(t)
	d := newAgingDesk(t)
	runStage := d.playScenarios(scenarios())
	d.assertEveryFieldCovered()

	d.advance(2 * day)
	runStage(func(s scenario) func(*patron) { return s.assertState })
	d.assertGone(notKept)

	d.advance(30 * day) // staff are asked about the look-up ticket, which closes a period later
	d.advance(57 * day) // the last day on which nothing is masked
	statistics := d.statistics()
	if prefix := retained.prefix(); !strings.Contains(d.exports(), prefix) || len(d.verify(prefix)) == 0 {
		t.Fatal("the searches find no marker before retention")
	}
	d.assertQuestionsCite(barcode, isbn, catalogueLink)

	d.advance((desk.DefaultCloseAfter + 2) * day)
	d.assertGone(retained, notKeptButListed)
	d.assertPhonesGone()
	d.assertClosedTicketsEnded()
	runStage(func(s scenario) func(*patron) { return s.afterRetention })
	d.assertConsistent()

	d.advance(day)
	d.advance(294 * day) // day 400
	d.assertGone(retained, notKeptButListed)
	d.assertStored(d.markersOf(openWork))
	d.assertQuestionsCite(isbn, catalogueLink)
	d.assertConsistent()
	if got := d.statistics(); got != statistics {
		t.Errorf("got statistics\n%s\nwant those from before retention\n%s", got, statistics)
	}
}

// stage selects a step of a scenario, or returns nil if it has none.
type stage func(scenario) func(*patron)

// playScenarios sets up the library and brings each scenario into its state. It returns a function
// that runs a further step of each.
func (d *agingDesk) playScenarios(all []scenario) (runStage func(stage)) {
	t := d.t
	d.setUpLibrary()
	d.connectTwilio()
	d.subscribeToQueue()

	patrons := map[string]*patron{}
	runStage = func(step stage) {
		for _, s := range all {
			d.scenario = s.name
			if patrons[s.name] == nil {
				patrons[s.name] = d.newPatron(s.lifetime)
			}
			if step(s) == nil {
				continue
			}

			t.Run(s.name, func(t *testing.T) {
				d.t = t
				known := len(d.markers)
				step(s)(patrons[s.name])
				d.assertStored(d.markers[known:])
				d.recordCoverage()
			})
		}
		d.t = t
		d.scenario = ""
	}

	d.connect("ana", "ben")
	runStage(func(s scenario) func(*patron) { return s.run })
	d.advance(time.Hour)
	d.advance(time.Hour) // a chat times out in stages
	d.waitForDelivery()
	runStage(func(s scenario) func(*patron) { return s.afterDelivery })
	return runStage
}

// lifetime is how long a marker may be stored.
type lifetime int

const (
	retained         lifetime = iota // for the retention period
	notKept                          // until its chat is over
	notKeptButListed                 // its chat stays on the missed list, so for the retention period
	openWork                         // it must not be removed
)

const markerStem = "zorvex"

// prefix returns what all markers of a lifetime start with, so that one search finds any of them.
func (l lifetime) prefix() string { return markerStem + string(rune('a'+l)) }

// marker is a word that occurs in one field of one scenario.
type marker struct {
	word     string // in lower case
	origin   string
	lifetime lifetime
}

// newMarker returns a new capitalised word. It has only letters, so that it could be a name.
func (d *agingDesk) newMarker(l lifetime, field string) string {
	toLetter := func(digit rune) rune { return digit - '0' + 'a' }
	word := l.prefix() + strings.Map(toLetter, fmt.Sprintf("%04d", len(d.markers))) + "k"
	d.markers = append(d.markers, marker{word: word, origin: d.scenario + ": " + field, lifetime: l})
	return strings.ToUpper(word[:1]) + word[1:]
}

func (d *agingDesk) markersOf(l lifetime) []marker {
	return slices.DeleteFunc(slices.Clone(d.markers), func(m marker) bool { return m.lifetime != l })
}

// verify runs `refdesk verify` and returns its findings. With a word, it searches the records, the
// log, the index and every file of the data directory.
func (d *agingDesk) verify(word string) []string {
	d.t.Helper()
	result, err := jobs.Run[verify.Result](d.t.Context(), d.cfg.Desk.Dir, "verify", verify.Args{Erased: word}, func(string, int64, int64) {})
	d.must(err)
	return result.Objections
}

func (d *agingDesk) assertConsistent() {
	d.t.Helper()
	if findings := d.verify(""); len(findings) > 0 {
		d.t.Errorf("verify found %q, want nothing", findings)
	}
}

// storedText returns all records, original emails and attachments, in lower case.
func (d *agingDesk) storedText() string {
	d.t.Helper()
	var all bytes.Buffer
	d.eachRecord(func(_ any, data []byte) { all.Write(data) })

	blobs := os.DirFS(filepath.Join(d.cfg.Desk.Dir, "blobs"))
	d.must(fs.WalkDir(blobs, ".", func(name string, _ fs.DirEntry, _ error) error {
		data, _ := fs.ReadFile(blobs, name) // it may be a directory, or have just been removed
		all.Write(data)
		return nil
	}))
	return strings.ToLower(all.String())
}

func (d *agingDesk) assertStored(markers []marker) {
	d.t.Helper()
	if len(markers) == 0 {
		return
	}

	stored := d.storedText()
	for _, m := range markers {
		if !strings.Contains(stored, m.word) {
			d.t.Errorf("day %d: %s: the marker is not stored", d.ahead/day, m.origin)
		}
	}
}

// export downloads a file for the whole period of the test.
func (d *agingDesk) export(path string) string {
	d.t.Helper()
	from := time.Now().Add(-2 * day).Format(time.DateOnly)
	to := d.now().Add(day).Std().Format(time.DateOnly)
	return d.staffPage(path+"?from="+from+"&to="+to, nil)
}

// exports returns all bulk exports, in lower case.
func (d *agingDesk) exports() string {
	d.t.Helper()
	var all strings.Builder
	for _, path := range []string{"/chats.csv", "/chats.json", "/tickets.csv", "/tickets.json", "/figures.csv", "/audit.csv"} {
		all.WriteString(d.export(path))
	}
	return strings.ToLower(all.String())
}

// assertGone checks that no marker of the given lifetimes is left anywhere.
func (d *agingDesk) assertGone(lifetimes ...lifetime) {
	d.t.Helper()
	d.must(d.node.PurgeNow(d.t.Context()))
	exports := d.exports()

	for _, l := range lifetimes {
		if i := strings.Index(exports, l.prefix()); i >= 0 {
			d.t.Errorf("day %d: an export contains %.80q", d.ahead/day, exports[i:])
		}

		d.eachRecord(func(record any, data []byte) {
			text := strings.ToLower(string(data))
			if !strings.Contains(text, l.prefix()) {
				return
			}
			for _, m := range d.markersOf(l) {
				if strings.Contains(text, m.word) {
					d.t.Errorf("day %d: %s: still in a %T", d.ahead/day, m.origin, record)
				}
			}
		})
		if d.t.Failed() {
			continue // waiting for the files would not help
		}

		d.must(testenv.Poll(func() error { // files are removed in the background
			if places := d.verify(l.prefix()); len(places) > 0 {
				return fmt.Errorf("day %d: got %q for %s, want nothing", d.ahead/day, places, l.prefix())
			}
			return nil
		}))
	}
}

// assertQuestionsCite checks that every exported question still has the given references.
func (d *agingDesk) assertQuestionsCite(references ...string) {
	d.t.Helper()
	for _, path := range []string{"/chats.json", "/tickets.json"} {
		export := d.export(path)
		want := strings.Count(export, questionEnd)
		for _, reference := range references {
			if got := strings.Count(export, reference); got < want || want == 0 {
				d.t.Errorf("day %d: %s has %s in %d of %d questions, want all", d.ahead/day, path, reference, got, want)
			}
		}
	}
}

// statistics lists the statistics of every chat and of every closed ticket.
func (d *agingDesk) statistics() string {
	d.t.Helper()
	var all strings.Builder
	store := d.node.ReplicatedStore()
	d.must(store.View(d.t.Context(), store.Actor(), func(r desk.Reader) error {
		filter := desk.StatsFilter{To: d.now()}
		return errors.Join(
			r.EachChatStats(filter, func(x desk.ChatStats) error {
				fmt.Fprintf(&all, "%+v\n", x)
				return nil
			}),
			r.EachTicketStats(filter, func(x desk.TicketStats) error {
				if x.ClosedAt != 0 {
					fmt.Fprintf(&all, "%+v\n", x)
				}
				return nil
			}),
		)
	}))

	if all.Len() == 0 {
		d.t.Error("got no statistics")
	}
	return all.String()
}

// waitForDelivery waits until every reply has been sent or has failed.
func (d *agingDesk) waitForDelivery() {
	d.t.Helper()
	d.must(testenv.Poll(func() error {
		for _, e := range recordsOf[desk.TicketEntry](d) {
			interrupted := e.Purpose == desk.MailAck && e.Mail == desk.OutUnconfirmed // by a change of address
			if e.Mail != desk.OutNone && e.Mail != desk.OutSent && e.Mail != desk.OutFailed && !interrupted {
				return fmt.Errorf("the email of ticket %d, entry %d is %s", e.Ticket, e.N, e.Mail)
			}
		}
		return nil
	}))
}

// assertState checks that the scenario has reached the state that it is meant to cover.
func (s scenario) assertState(p *patron) {
	var chatList desk.ChatState
	var ticketList desk.TicketState
	p.findTicket()
	p.eachRecord(func(record any, _ []byte) {
		if chat, ok := record.(*desk.Chat); ok && chat.Number == p.chat {
			chatList = chat.List()
		}
		if ticket, ok := record.(*desk.Ticket); ok && ticket.Number == p.ticket {
			ticketList = ticket.List()
		}
	})

	if chatList != s.chat || ticketList != s.ticket {
		p.t.Errorf("%s: got chat %q and ticket %q, want %q and %q", s.name, chatList, ticketList, s.chat, s.ticket)
	}
}

// recordCoverage notes which text fields of conversations hold a marker that has to expire.
func (d *agingDesk) recordCoverage() {
	d.eachRecord(func(record any, _ []byte) {
		switch record.(type) {
		case *desk.Chat, *desk.ChatMessage, *desk.File, *desk.HeldText, *desk.UrgentChat, *desk.PendingTicket,
			*desk.Ticket, *desk.TicketEntry, *desk.Draft:
			v := reflect.ValueOf(record).Elem()
			d.coverFields(v.Type().Name(), v)
		}
	})
}

func (d *agingDesk) coverFields(path string, v reflect.Value) {
	switch v.Kind() {
	case reflect.Slice:
		d.coverFields(path, reflect.Zero(v.Type().Elem())) // lists the fields even if it is empty
		for i := range v.Len() {
			d.coverFields(path, v.Index(i))
		}
	case reflect.Struct:
		for i := range v.NumField() {
			field := v.Type().Field(i)
			name := path + "." + field.Name
			if field.Tag.Get("text") == "" {
				d.coverFields(name, v.Field(i))
			} else if !d.covered[name] {
				d.covered[name] = strings.Contains(strings.ToLower(fmt.Sprint(v.Field(i))), retained.prefix())
			}
		}
	}
}

// assertEveryFieldCovered fails for a field with a text tag that no scenario has filled.
func (d *agingDesk) assertEveryFieldCovered() {
	d.t.Helper()
	exempt := map[string]string{
		"Chat.Tags":          "kept for statistics",
		"Chat.Undo.Tags":     "kept for statistics",
		"Ticket.Tags":        "kept for statistics",
		"Ticket.CarriedTags": "kept for statistics",
		"Chat.PageTitle":     "not stored by default",
		"Ticket.PhoneHash":   "see assertPhonesGone",
	}
	for field, covered := range d.covered {
		if !covered && exempt[field] == "" {
			d.t.Errorf("no scenario puts a marker into %s", field)
		}
	}
}
