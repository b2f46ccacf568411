// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"fmt"
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/textutil"
	"refdesk/gateway/format/sheet"
)

// newQuestions returns the file's questions that the department doesn't have, either from an earlier
// import or because the file is the desk's own export. matched has the IDs of the others' stored
// questions. f.questions must be sorted by time.
func (f *questionFile) newQuestions(r desk.Reader) (fresh []desk.RecordedQuestion, matched map[string]bool) {
	earlier := earlierQuestions{byKey: map[string][]*desk.RecordedQuestion{}, taken: map[string]bool{}}
	var unknown []*fileQuestion
	for i := range f.questions {
		q := &f.questions[i]
		if old := f.storedByID(r, q); old != nil {
			earlier.taken[old.ID] = true
			f.noteDuplicate(old, &q.RecordedQuestion)
		} else {
			unknown = append(unknown, q)
		}
	}
	if len(unknown) == 0 {
		return nil, earlier.taken
	}

	for old := range r.RecordedQuestions(f.department.ID, unknown[0].At, unknown[len(unknown)-1].At+1) {
		if old.Import != "" && !earlier.taken[old.ID] {
			earlier.add(old, unknown[0].Cells)
		}
	}

	seen := map[string]bool{}
	for _, q := range unknown {
		for _, old := range r.JoinedQuestions(f.department.ID, &q.RecordedQuestion) {
			// With its link ignored, a row can still be imported as a question of its own.
			if old.Linked == q.Linked && !seen[old.ID] {
				seen[old.ID] = true
				earlier.add(old, q.Cells)
			}
		}
	}

	unknown = f.dropDuplicates(unknown, earlier.take)
	if !f.namesChannel {
		unknown = f.dropDuplicates(unknown, earlier.takeIgnoringChannel)
	}
	if earlier.hasLegacy {
		unknown = f.dropDuplicates(unknown, func(q *fileQuestion) *desk.RecordedQuestion {
			return earlier.takeLegacy(q, f.hasTimeOfDay(q.At))
		})
	}

	for _, q := range unknown {
		fresh = append(fresh, q.RecordedQuestion)
	}
	return fresh, earlier.taken
}

// dropDuplicates removes the questions for which take finds a stored one.
func (f *questionFile) dropDuplicates(all []*fileQuestion, take func(*fileQuestion) *desk.RecordedQuestion) []*fileQuestion {
	return slices.DeleteFunc(all, func(q *fileQuestion) bool {
		old := take(q)
		if old != nil {
			f.noteDuplicate(old, &q.RecordedQuestion)
		}
		return old != nil
	})
}

func (f *questionFile) storedByID(r desk.Reader, q *fileQuestion) *desk.RecordedQuestion {
	if old, err := r.RecordedQuestion(desk.ImportedQuestionID(f.department.ID, q.ID)); err == nil {
		return old
	}
	if old, err := r.RecordedQuestion(q.sourceID); err == nil && old.At.Sub(q.At).Abs() < time.Second {
		return old
	}
	return nil
}

// noteDuplicate warns if skipping q may not be what the user wants.
func (f *questionFile) noteDuplicate(old, q *desk.RecordedQuestion) {
	switch {
	case old.Import == "":
	case mappedValues(old) != mappedValues(q) || old.At != q.At || old.Spent != q.Spent || !slices.Equal(old.Fields, q.Fields):
		f.noteOnce(sheet.Row{}, "some rows are already recorded with other values, which are kept; to replace them, first undo the earlier import")
	case !f.hasTimeOfDay(q.At) && q.By == "" && len(q.Refs) == 0:
		f.noteOnce(sheet.Row{}, "rows without a time of day that equal earlier ones count as already recorded; "+
			"if they are other questions, undo the earlier import and import both lists as one file")
	case f.counted:
		f.noteOnce(sheet.Row{}, "questions that an earlier import has at the same time count as already recorded; "+
			"if they are other questions, such as a second desk's, undo the imports of these days, then import both sheets as one file")
	}
}

func mappedValues(q *desk.RecordedQuestion) string {
	return fmt.Sprintf("%q", []string{string(q.Channel), textutil.Fold(q.Tag), textutil.Fold(q.Location)})
}

// comparison says how to compare the file's rows with those of one earlier file.
type comparison struct {
	headings []uint32 // hashes of the headings that both have
	mapped   bool     // headings were renamed or are unknown, so mapped values must be equal too
	staff    bool     // and so must the account, which the earlier row has
}

func newComparison(old *desk.RecordedQuestion, cells []uint32) (c comparison) {
	for _, cell := range old.Cells {
		if slices.ContainsFunc(cells, func(other uint32) bool { return other>>16 == cell>>16 }) {
			c.headings = append(c.headings, cell>>16)
		}
	}

	c.mapped = len(old.Cells) == 0 || len(c.headings) < min(len(old.Cells), len(cells))
	c.staff = c.mapped && old.By != ""
	return c
}

// key returns a string that is equal for two rows if they are the same question.
func (c comparison) key(q *desk.RecordedQuestion) string {
	shared := slices.DeleteFunc(slices.Clone(q.Cells), func(cell uint32) bool { return !slices.Contains(c.headings, cell>>16) })
	key := fmt.Sprintln(int64(q.At), shared)
	if c.mapped && !hasSeconds(q) {
		key += mappedValues(q)
	}
	if c.staff {
		key += q.By
	}
	return key
}

func hasSeconds(q *desk.RecordedQuestion) bool { return q.At.Std().Second() != 0 }

// editedKey matches a row whose other cells, such as notes, were edited between two exports. It is
// reliable only for rows with seconds, or with both an ID and an account.
func editedKey(q *desk.RecordedQuestion) string {
	return fmt.Sprintln(int64(q.At), q.Refs, q.By, mappedValues(q))
}

// earlierQuestions recognises imported questions in a file that was since saved in another format, or
// whose columns have changed. Each matches at most one row.
type earlierQuestions struct {
	comparisons []comparison
	byKey       map[string][]*desk.RecordedQuestion
	taken       map[string]bool // by ID
	hasLegacy   bool
}

// add indexes a stored question. cells are those of any row in the file.
func (e *earlierQuestions) add(old *desk.RecordedQuestion, cells []uint32) {
	c := newComparison(old, cells)
	known := func(o comparison) bool {
		return o.mapped == c.mapped && o.staff == c.staff && slices.Equal(o.headings, c.headings)
	}
	if !slices.ContainsFunc(e.comparisons, known) {
		e.comparisons = append(e.comparisons, c)
	}

	keys := []string{c.key(old)}
	if hasSeconds(old) || (len(old.Refs) > 0 && old.By != "") {
		keys = append(keys, editedKey(old), anyChannel+editedKey(atDesk(old)))
	}
	if len(old.Cells) == 0 { // from a release that did not detect channels by content
		keys = append(keys, anyChannel+c.key(old), legacyKey+c.key(old))
		e.hasLegacy = true
	}
	for _, key := range keys {
		e.byKey[key] = append(e.byKey[key], old)
	}
}

// take returns a stored question that is the same as q and has not been taken, or nil.
func (e *earlierQuestions) take(q *fileQuestion) *desk.RecordedQuestion {
	return e.takeByKey("", &q.RecordedQuestion)
}

// takeIgnoringChannel is like take for a file without a channel heading. The earlier import may have
// decided differently whether one of its columns holds channels.
func (e *earlierQuestions) takeIgnoringChannel(q *fileQuestion) *desk.RecordedQuestion {
	return e.takeByKey(anyChannel, atDesk(&q.RecordedQuestion))
}

// anyChannel is the prefix of the keys for takeIgnoringChannel.
const anyChannel = "*"

// atDesk returns a copy of q with the default channel.
func atDesk(q *desk.RecordedQuestion) *desk.RecordedQuestion {
	x := *q
	x.Channel = desk.ChannelDesk
	return &x
}

func (e *earlierQuestions) takeByKey(prefix string, q *desk.RecordedQuestion) *desk.RecordedQuestion {
	var keys []string
	for _, c := range e.comparisons {
		keys = append(keys, c.key(q))
	}

	for _, key := range append(keys, editedKey(q)) {
		key = prefix + key
		for len(e.byKey[key]) > 0 {
			old := e.byKey[key][0]
			e.byKey[key] = e.byKey[key][1:]
			if !e.taken[old.ID] {
				e.taken[old.ID] = true
				return old
			}
		}
	}
	return nil
}
