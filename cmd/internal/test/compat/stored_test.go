// SPDX-License-Identifier: Apache-2.0

package compat

import (
	"bytes"
	"encoding/gob"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
	"refdesk/cluster/store"
)

// storedRecord is a record as a release had it in memory when storing it.
type storedRecord struct {
	Table, Key string
	Fields     []byte // gob-encoded, so fields are matched by name
}

// The contents of a Records archive.
const (
	storeDir    = "store"
	recordsFile = "records.gob" // a []storedRecord
)

func TestWriteReleaseRecords(t *testing.T) {
	Records.WriteMissing(t, repository, func(t *testing.T, release Release, dir string) {
		if err := os.Mkdir(filepath.Join(dir, storeDir), 0o700); err != nil {
			t.Fatal(err)
		}
		var records []storedRecord
		storeProbe(t, release).call(t, "store", filepath.Join(dir, storeDir), &records)

		// Each record repeats the description of its type, which compresses only if they are adjacent.
		slices.SortStableFunc(records, func(a, b storedRecord) int { return strings.Compare(a.Table, b.Table) })

		var encoded bytes.Buffer
		err := gob.NewEncoder(&encoded).Encode(records)
		if err := errors.Join(err, os.WriteFile(filepath.Join(dir, recordsFile), encoded.Bytes(), 0o600)); err != nil {
			t.Fatal(err)
		}
	})
}

// TestStoredRecords opens a store in which a release has put records of every type. The current code
// must read all their fields, find them through every index, compute the same digest and convert them.
func TestStoredRecords(t *testing.T) {
	for _, release := range Releases() {
		t.Run(release.Version, func(t *testing.T) {
			t.Parallel()
			checkStoredRecords(t, release, Records.Extract(t, repository, release))
		})
	}
}

func checkStoredRecords(t *testing.T, release Release, dir string) {
	var records []storedRecord
	encoded, err := os.ReadFile(filepath.Join(dir, recordsFile))
	if err := errors.Join(err, gob.NewDecoder(bytes.NewReader(encoded)).Decode(&records)); err != nil {
		t.Fatal(err)
	}

	s, err := store.Open(filepath.Join(dir, storeDir))
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()

	err = s.View(t.Context(), func(src desk.ReadTx) error {
		if got := desk.FeatureLevel(src); got != release.Level {
			t.Errorf("feature level: got %d, want %d", got, release.Level)
		}
		compareRecords(t, src, records, renamedSince(release))
		compareIndexes(t, src)
		return compareDigest(src)
	})
	if err != nil {
		t.Error(err)
	}

	if err := raiseLevel(s); err != nil {
		t.Errorf("raise the level: %v", err)
	}
	if err := s.View(t.Context(), compareDigest); err != nil {
		t.Errorf("after raising the level: %v", err)
	}
}

var compareUnexported = cmp.Exporter(func(reflect.Type) bool { return true })

// compareRecords checks that src contains exactly the given records.
func compareRecords(t *testing.T, src desk.ReadTx, records []storedRecord, renamed fieldNames) {
	last := map[string]storedRecord{}
	for _, r := range records {
		last[r.Table+" "+r.Key] = r // a later record with the same key overwrites an earlier one
	}

	tables := map[desk.Table]int{}
	for _, r := range last {
		table := desk.Table(r.Table)
		data, ok := src.Get(table, r.Key)
		if !ok {
			t.Errorf("%s %x is missing", r.Table, r.Key)
			continue
		}
		got, err := desk.Decode(table, data)
		if err != nil {
			t.Error(err)
			continue
		}
		tables[table]++

		want, err := decodeFields(r.Fields, reflect.TypeOf(got).Elem(), renamed)
		if err != nil {
			t.Errorf("%s has a field whose type changed: %v", r.Table, err)
		}
		if diff := cmp.Diff(want, got, compareUnexported, cmp.FilterPath(isTransient, cmp.Ignore())); diff != "" {
			t.Errorf("%s (-want +got):\n%s", r.Table, diff)
		}
	}

	for _, x := range desk.Tables() {
		n := 0
		for range src.Scan(x.Table, desk.Range{}) {
			n++
		}
		if n != tables[x.Table] {
			t.Errorf("%s: got %d records, want %d", x.Table, n, tables[x.Table])
		}
	}
	t.Logf("%d records of %d tables", len(last), len(tables))
}

// fieldNames maps the name of a struct in package desk, and the current name of one of its fields,
// to the field's name in a release.
type fieldNames map[string]map[string]string

func (n fieldNames) add(kind, field, was string) {
	if n[kind] == nil {
		n[kind] = map[string]string{}
	}
	n[kind][field] = was
}

// renamedSince returns the fields that a release knows by other names.
func renamedSince(release Release) fieldNames {
	if release.Level > Version("0.15.0").Level {
		return fieldNames{}
	}

	// These were renamed after 0.15.0.
	names := fieldNames{
		"BackupStatus": {"Dir": "Place"},
		"Chat": {
			"CloseReason":       "Ending",
			"MessageCount":      "Lines",
			"OwnerLossNotified": "Told",
			"RingAcked":         "Heard",
		},
		"ChatMessage": {"Number": "Line"},
		"Department": {
			"Fallbacks":           "Backups",
			"Greeting":            "Notice",
			"OfflineMessage":      "ClosedNotice",
			"ResponseTargetHours": "AnswerWithin",
			"TagOptional":         "Untagged",
		},
		"DeskKey":      {"CA": "Authority"},
		"Draft":        {"Typing": "Writing"},
		"Duty":         {"Notified": "Told", "OutOfOffice": "Absence", "Override": "Word"},
		"ErasureTally": {"Messages": "Lines"},
		"Error":        {"MessageNumber": "Line"},
		"Event":        {"MessageNumber": "Line"},
		"File":         {"MessageNumber": "Line"},
		"Identity":     {"CreatedByAdmin": "ByHand", "LastSignIn": "Came"},
		"Library": {
			"Profile":          "Card",
			"ProfileBy":        "CardBy",
			"ProfileConfirmed": "CardConfirmed",
			"RemovedAt":        "Left",
			"RingFallback":     "RingBackup",
		},
		"MailAccount":       {"UntrustedServers": "Typed"},
		"MailAccountStatus": {"Permanent": "Lasting"},
		"PushStandby":       {"Availability": "Reach"},
		"Result":            {"MessageNumber": "Line", "Replayed": "Again"},
		"SMSNumber":         {"UntrustedURL": "Typed"},
		"Shift":             {"Location": "Place"},
		"SlotUse":           {"Slot": "Line"},
		"Ticket":            {"SnoozedBy": "PostponedBy", "SnoozedUntil": "PostponedUntil"},
		"TicketEntry":       {"BeforeContact": "Reach"},
		"WebhookStatus":     {"Accepted": "Taken"},
		"entryMessages":     {"Messages": "Lines"},
		"sendUndo":          {"BeforeContact": "Reach"},
	}

	if release.Level <= Version("0.2.0").Level {
		names.add("Session", "FrontEnd", "Door")
		names.add("MailAccount", "Version", "Edition")
		names.add("MailSecret", "Version", "Edition")
		names.add("Rota", "Version", "Edition")
		names.add("MailAccountStatus", "Problem", "Trouble")
		names.add("BackupStatus", "Problem", "Trouble")
		names.add("MailTestResult", "Sent", "Out")
		names.add("MailTestResult", "Arrived", "Back")
		names.add("MailTestResult", "AuthServID", "Verdicts")
	}
	return names
}

// decodeFields decodes the gob encoding of a release's record into the current record type.
func decodeFields(data []byte, record reflect.Type, renamed fieldNames) (any, error) {
	old := reflect.New(renamed.typeInRelease(record))
	err := gob.NewDecoder(bytes.NewReader(data)).Decode(old.Interface())

	x := reflect.New(record)
	copyByPosition(x.Elem(), old.Elem())
	return x.Interface(), err
}

// typeInRelease returns a type like kind whose fields, at any depth, have their earlier names.
func (n fieldNames) typeInRelease(kind reflect.Type) reflect.Type {
	switch kind.Kind() {
	case reflect.Slice:
		if elem := n.typeInRelease(kind.Elem()); elem != kind.Elem() {
			return reflect.SliceOf(elem)
		}
	case reflect.Struct:
		var fields []reflect.StructField
		differs := false
		for field := range kind.Fields() {
			old := reflect.StructField{Name: field.Name, PkgPath: field.PkgPath, Type: n.typeInRelease(field.Type)}
			if name, ok := n[kind.Name()][field.Name]; ok {
				old.Name = name
			}
			differs = differs || old.Name != field.Name || old.Type != field.Type
			fields = append(fields, old)
		}
		if differs {
			return reflect.StructOf(fields)
		}
	}
	return kind
}

// copyByPosition copies a value of the type that typeInRelease returns into one of the current type.
func copyByPosition(to, from reflect.Value) {
	switch {
	case !to.CanSet(): // unexported, so gob has skipped it
	case to.Type() == from.Type():
		to.Set(from)
	case to.Kind() == reflect.Struct:
		for i := range to.NumField() {
			copyByPosition(to.Field(i), from.Field(i))
		}
	case !from.IsNil():
		to.Set(reflect.MakeSlice(to.Type(), from.Len(), from.Len()))
		for i := range to.Len() {
			copyByPosition(to.Index(i), from.Index(i))
		}
	}
}

// isTransient reports whether p is a field that the codec skips.
func isTransient(p cmp.Path) bool {
	f, ok := p.Last().(cmp.StructField)
	if !ok {
		return false
	}
	x, _ := p.Index(-2).Type().FieldByName(f.Name())
	return x.Tag.Get("desk") == "-"
}

// compareIndexes compares the stored index rows with those that the current code derives.
func compareIndexes(t *testing.T, src desk.ReadTx) {
	for _, x := range desk.Tables() {
		want := map[desk.Index][]string{}
		for _, data := range src.Scan(x.Table, desk.Range{}) {
			rows, err := desk.IndexEntries(x.Table, data)
			if err != nil {
				t.Fatal(err)
			}
			for _, e := range rows {
				want[e.Index] = append(want[e.Index], fmt.Sprintf("%x: %x", e.Value, data))
			}
		}

		for _, index := range x.Indexes {
			var got []string
			for value, data := range src.Scan(x.Table, desk.Range{Index: index}) {
				got = append(got, fmt.Sprintf("%x: %x", value, data))
			}
			slices.Sort(got)
			slices.Sort(want[index])
			if diff := cmp.Diff(want[index], got); diff != "" {
				t.Errorf("index %s of %s (-want +got):\n%s", index, x.Table, diff)
			}
		}
	}
}

// compareDigest recomputes the digest and compares it with the stored one.
func compareDigest(src desk.ReadTx) error {
	report, err := desk.Verify(src)
	if err != nil {
		return err
	}
	if want := desk.Digest(src); !bytes.Equal(report.Digest, want) {
		return fmt.Errorf("recomputed digest: got %x, want %x", report.Digest, want)
	}
	return nil
}

// raiseLevel converts the records, and does what the leader does once every node has been upgraded.
func raiseLevel(s *store.Store) error {
	tx, err := s.Begin()
	if err != nil {
		return err
	}
	defer tx.Rollback()

	if _, err := desk.Migrate(tx, nil); err != nil {
		return err
	}

	request := desk.Request{Actor: desk.NodeActor("n0"), Command: &desk.RaiseLevel{Level: desk.Level}}
	if _, _, err := desk.Apply(tx, desk.Envelope{Request: request}); err != nil {
		return err
	}
	if got := desk.FeatureLevel(tx); got != desk.Level {
		return fmt.Errorf("got level %d, want %d", got, desk.Level)
	}
	return tx.Commit()
}
