// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"maps"
	"os"
	"path"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

const erasureFields = "testdata/erasure_fields.txt"

// erasureDecisions maps each field, as "table.Field", to its decision in erasureFields.
func erasureDecisions(t *testing.T) map[string]string {
	t.Helper()
	decisions := map[string]string{}
	for line := range strings.Lines(string(must1(os.ReadFile(erasureFields)))) {
		words := strings.Fields(line)
		if len(words) == 0 || words[0] == "#" {
			continue
		}

		decision := strings.TrimSuffix(words[1], ":")
		if !slices.Contains([]string{"removed", "listed", "slug", "file", "audit", "none"}, decision) {
			t.Fatalf("unknown decision in %q", line)
		}
		for _, name := range words[2:] {
			field := words[0] + "." + name
			if decisions[field] != "" {
				t.Fatalf("%s has two decisions", field)
			}
			decisions[field] = decision
		}
	}
	return decisions
}

// eachField runs a subtest for each field with one of some decisions, on a desk with two chats and a ticket.
func eachField(t *testing.T, test func(t *testing.T, m *desktest.Memory, field string), wanted ...string) {
	decisions := erasureDecisions(t)
	for _, field := range slices.Sorted(maps.Keys(decisions)) {
		if !slices.Contains(wanted, decisions[field]) || strings.HasPrefix(field, "erasing.") { // it comes and goes with the erasure
			continue
		}

		t.Run(field, func(t *testing.T) {
			m := desktest.NewMemory()
			for _, env := range append(desktest.CurrentLibraryLog(), twoChatLog()...) {
				_, _, err := desk.Apply(m, env)
				must(t, err)
			}
			test(t, m, field)
		})
	}
}

// editField changes one field in each record of its table.
func editField(t *testing.T, m *desktest.Memory, field string, edit func(r any, text *string)) {
	t.Helper()
	must(t, desk.Texts(m, 2, 3, desktest.Start, func(r any, name string, text *string) {
		if name == field {
			completeRecord(r)
			edit(r, text)
		}
	}))
}

// eraseWhole applies an erasure to its end, and returns what it lists as kept.
func eraseWhole(t *testing.T, m *desktest.Memory, x *desk.Erase) (kept []desk.KeptKind) {
	t.Helper()
	run := func(who desk.Actor, c desk.Command) desk.Result {
		result, _, err := desk.Apply(m, desk.Envelope{Request: desk.Request{Actor: who, Command: c}, Stamp: desktest.Start})
		must(t, err)
		return result
	}

	must(t, desk.View(m, byAdmin, func(r desk.Reader) (err error) {
		x, err = r.ListKept(x)
		return err
	}))
	run(byAdmin, x)
	for run(node, &desk.ContinueErasure{}).Value == desk.ResultMore {
	}

	must(t, desk.View(m, byAdmin, func(r desk.Reader) error {
		kept = r.Erasures(1)[0].Kept.Texts
		return nil
	}))
	return kept
}

func tablesContaining(m *desktest.Memory, word string) (tables []desk.Table) {
	desk.RecordsContaining(m, word, func(table desk.Table) { tables = append(tables, table) })
	return slices.Compact(tables)
}

func TestEveryFieldHasErasureDecision(t *testing.T) {
	decisions := erasureDecisions(t)
	unused := maps.Clone(decisions)
	must(t, desk.Texts(desktest.NewMemory(), 2, 3, desktest.Start, func(_ any, field string, _ *string) {
		delete(unused, field)
		if decisions[field] == "" {
			t.Errorf("%s: decide in %s what an erasure does about it", field, erasureFields)
		}
	}))

	for field := range unused {
		t.Errorf("%s is in %s, but in no record", field, erasureFields)
	}
}

// Each field is tried alone, because a record that is deleted for one field hides the others.
func TestErasureRemovesFromEachField(t *testing.T) {
	eachField(t, func(t *testing.T, m *desktest.Memory, field string) {
		editField(t, m, field, func(r any, text *string) {
			switch x := r.(type) {
			case *desk.Event:
				x.Kind = desk.ChatTagged // the only kind of event with typed text
			case *desk.MailOut:
				x.State = desk.OutSent
			}
			mention(field, text)
		})
		if len(tablesContaining(m, "xyzzy")) == 0 {
			t.Fatal("the mention was not stored")
		}

		eraseWhole(t, m, &desk.Erase{Person: xyzzy})
		if got := tablesContaining(m, "xyzzy"); len(got) > 0 {
			t.Errorf("the person is still in %v", got)
		}
	}, "removed")
}

func TestErasureListsEachField(t *testing.T) {
	eachField(t, func(t *testing.T, m *desktest.Memory, field string) {
		editField(t, m, field, func(r any, text *string) {
			if faq, ok := r.(*desk.FAQ); ok {
				faq.State = desk.FAQPublished
			}
			add(text, " of "+xyzzy.Name)
		})

		kept := eraseWhole(t, m, &desk.Erase{Person: xyzzy})
		if stays := tablesContaining(m, "xyzzy"); len(kept) != 1 || len(stays) != 1 {
			t.Errorf("got the person in %v and %v listed, want one table and one kind", stays, kept)
		}
	}, "listed")
}

func TestErasureRemovesEachSlug(t *testing.T) {
	const slug = "can-xyzzy-smith-renew"
	eachField(t, func(t *testing.T, m *desktest.Memory, field string) {
		desk.Insert(m, &desk.FAQ{Slug: slug, Question: "Can I renew?", Answer: "Yes.", State: desk.FAQDraft})
		editField(t, m, field, func(r any, text *string) {
			*text = slug
			if b, ok := r.(*desk.FAQBefore); ok {
				b.Slug = slug // it is the same as Was.Slug
			}
		})

		eraseWhole(t, m, &desk.Erase{Person: xyzzy})
		if got := tablesContaining(m, "xyzzy"); len(got) > 0 {
			t.Errorf("the person is still in %v", got)
		}
	}, "slug")
}

// An FAQ's answer refers to its pictures, and other records list their files.
func TestErasureDeletesFilesOfDeletedRecords(t *testing.T) {
	const id = "pictureOfThePatron0123456789"
	decisions := erasureDecisions(t)
	deleted := 0

	eachField(t, func(t *testing.T, m *desktest.Memory, field string) {
		reference := id
		if path.Ext(field) == ".Answer" {
			reference = xyzzy.Name + " ![](" + desk.PictureScheme + id + ")"
		} else if decisions[field] != "file" {
			return
		}

		file := &desk.File{ID: id, Hash: strings.Repeat("a", 64), Name: "a.png", Owner: "ana", At: desktest.Start}
		file.Expires = file.At.Add(time.Hour)
		desk.Insert(m, file)
		editField(t, m, field, func(_ any, text *string) { *text = reference })
		editField(t, m, "chat.Email", func(_ any, text *string) { *text = xyzzy.Email })
		editField(t, m, "ticket.Email", func(_ any, text *string) { *text = xyzzy.Email })

		eraseWhole(t, m, &desk.Erase{Person: xyzzy})
		if !slices.Contains(tablesContaining(m, id), desk.Table(strings.Split(field, ".")[0])) {
			deleted++
			if slices.Contains(tablesContaining(m, file.Hash), "file") {
				t.Error("the record is gone, but its file is still stored")
			}
		}
	}, "removed", "file")

	if deleted == 0 {
		t.Error("no record was deleted")
	}
}
