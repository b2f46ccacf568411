// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// ImportedQuestions is the ImportKind of recorded questions from another system.
const ImportedQuestions ImportKind = "questions"

// QuestionBatchSize is the number of recorded questions that one command imports or removes.
const QuestionBatchSize = 100

// MaxQuestionCells limits RecordedQuestion.Cells.
const MaxQuestionCells = 40

// auditQuestions is the AuditEntry.Of for imports of recorded questions.
const auditQuestions = "recorded questions"

// QuestionImport is an import of recorded questions that can still be undone.
type QuestionImport struct {
	ID         string
	Department string `departure:"history"`
	Count      uint64
	By         string `departure:"history"` // account; "" = an administrator
	At         Time
	Expires    Time
}

func (i *QuestionImport) table() Table          { return "question-import" }
func (i *QuestionImport) key() key              { return importKey(i.ID) }
func (i *QuestionImport) entries() []IndexEntry { return expiry(i.Expires) }

// ImportedQuestionID returns the ID of an imported question, given its identifier in the source.
func ImportedQuestionID(department, source string) string { return department + ":" + source }

// ImportQuestions imports one batch of recorded questions. Those that the department already has
// are skipped. Topics and locations need not be among the department's current ones.
type ImportQuestions struct {
	Import     string // IDs sort by time
	Department string

	// The ID of each question is its identifier in the source. Department, Recorded, Ticket, Join and
	// Import are ignored.
	Questions []RecordedQuestion
}

func (x *ImportQuestions) apply(s *state) (Result, error) {
	d := get[Department](s, departmentKey(x.Department))
	if d == nil {
		return Result{}, refuseField(NotFound, FieldDepartment)
	}
	if err := s.authorize(ImportInto, d.importObject()); err != nil {
		return Result{}, err
	}
	if !isPlainText(x.Import, 64) || len(x.Questions) > QuestionBatchSize {
		return Result{}, refuseField(Invalid, FieldImport)
	}

	i := get[QuestionImport](s, importKey(x.Import))
	if i == nil {
		i = &QuestionImport{ID: x.Import, Department: d.ID, By: s.staffActor(), At: s.now}
		s.auditChange(auditQuestions)
	}
	if i.Department != d.ID || !s.actor().ownsImport(i.By) {
		return Result{}, refuseField(NotFound, FieldImport)
	}

	for _, q := range x.Questions {
		if err := s.checkImportedQuestion(d, &q); err != nil {
			return Result{}, err
		}

		q.ID = ImportedQuestionID(d.ID, q.ID)
		q.Department = d.ID
		q.Fields = s.choiceValues(d.ID, q.Fields)
		q.Recorded = s.now
		q.Ticket = 0
		q.Import = i.ID
		if get[RecordedQuestion](s, q.key()) == nil {
			joiner{s, s.actor()}.joinQuestion(&q)
			add(s, &q)
			i.Count++
		}
	}

	i.Expires = s.now.Add(importUndo)
	put(s, i)
	return s.emitQuestions(d.ID), nil
}

func (s *state) checkImportedQuestion(d *Department, q *RecordedQuestion) error {
	switch {
	case !validName(q.ID) || len(q.Refs) > maxSourceRefs || len(q.Cells) > MaxQuestionCells:
		return refuseField(Invalid, FieldID)
	case q.At <= 0 || q.At > s.now:
		return refuseField(Invalid, "time")
	case q.Channel.Label() == "":
		return refuseField(Invalid, "channel")
	case q.Spent > TimeSpentLong:
		return refuseField(Invalid, "spent")
	case q.By != "" && get[Staff](s, staffKey(q.By)) == nil:
		return refuseField(NotFound, FieldStaff)
	}

	return firstError(
		checkShort(q.Tag, FieldTag, 64),
		checkShort(q.Location, FieldLocation, MaxLabel),
		checkNoFreeText(d, q.Fields),
	)
}

// UndoQuestionImport removes one batch of an import's questions. The result's Value is "more" if
// others may remain.
type UndoQuestionImport struct{ Import string }

func (x *UndoQuestionImport) apply(s *state) (Result, error) {
	i := get[QuestionImport](s, importKey(x.Import))
	if i == nil || i.Expires <= s.now || !i.undoableBy(s.tx, s.actor()) {
		return Result{}, refuseField(NotFound, FieldImport)
	}

	batch := find[RecordedQuestion](s, Range{Index: byImport, Prefix: string(i.key()), Limit: QuestionBatchSize})
	for _, q := range batch {
		s.removeQuestion(loadOr(s.tx, q)) // removing an earlier one may have changed its Join
	}

	result := s.emitQuestions(i.Department)
	if len(batch) == QuestionBatchSize {
		result.Value = ResultMore
		return result, nil
	}

	remove(s, i)
	s.auditChange(auditQuestions)
	return result, nil
}

func (i *QuestionImport) undoableBy(src ReadTx, who AccessSubject) bool {
	d := loadOr(src, &Department{ID: i.Department})
	return who.ownsImport(i.By) && Can(who, ImportInto, d.importObject())
}

// QuestionImports lists the imports of recorded questions that the actor can undo, newest first.
func (r Reader) QuestionImports(now Time) []*QuestionImport {
	return slices.DeleteFunc(scan[QuestionImport](r.src, Range{Desc: true}), func(i *QuestionImport) bool {
		return i.Expires <= now || !i.undoableBy(r.src, *r.who)
	})
}
