// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// Questions is the part of a Plan specific to recorded questions.
type Questions struct {
	Department string                // where they go
	Targets    []desk.DepartmentView // where they could go
}

func questionsKind() Kind {
	return Kind{
		Noun:     "question",
		Headings: questionNames(),
		MaxFile:  maxQuestionFile,
		Heads:    []string{"Asked", "Channel", "Topic", "Location", "Time spent", "Details"},
		plan:     planQuestions,
		undo:     func(id string) desk.Command { return &desk.UndoQuestionImport{Import: id} },
	}
}

// planQuestions plans the import of reference transactions as recorded questions. Those imported
// before are skipped, so an interrupted import is completed by running it again.
func planQuestions(ctx context.Context, d *Importer, f *File) (*Plan, error) {
	p := &Plan{Questions: &Questions{}}
	var file *questionFile
	err := d.view(ctx, func(r desk.Reader) error {
		department, err := p.Questions.chooseDepartment(r, &f.Import)
		if err == nil {
			file = newQuestionFile(&f.Import, department, r.StaffList())
		}
		return err
	})
	if err != nil {
		return p, err
	}

	err = file.read(f.Body, columnOverrides(&f.Import))
	p.Report = file.Report
	if err != nil {
		return p, &FileError{err}
	}

	slices.SortStableFunc(file.questions, func(a, b fileQuestion) int { return cmp.Compare(a.At, b.At) })
	fresh, err := desk.Get(ctx, d.Store, d.Actor, func(r desk.Reader) []desk.RecordedQuestion {
		fresh, matched := file.newQuestions(r)
		fresh = file.askAboutCountedDays(r, columnOverrides(&f.Import), fresh, matched)
		p.Same = len(file.questions) - len(fresh)
		file.noteJoins(r, fresh)
		return fresh
	})
	if err != nil {
		return p, err
	}

	p.Report = file.Report
	p.New = len(fresh)
	p.Rows = file.preview(fresh)

	p.describe = file.describe
	p.apply = func(ctx context.Context) error {
		for batch := range slices.Chunk(fresh, desk.QuestionBatchSize/2) { // leaves room for Cells and Refs
			_, err := d.Do(ctx, &desk.ImportQuestions{Import: f.ID, Department: file.department.ID, Questions: batch})
			if err != nil {
				return err
			}
			p.Undo = true
		}
		return nil
	}
	return p, nil
}

// chooseDepartment selects the department that the import names, or else the default one.
func (q *Questions) chooseDepartment(r desk.Reader, i *desk.Import) (*desk.Department, error) {
	wanted := ""
	if len(i.Departments) > 0 {
		wanted = i.Departments[0].Value
	}

	q.Targets = r.ImportTargets(i)
	for n, d := range q.Targets {
		named := strings.EqualFold(d.ID, wanted) || (q.Department == "" && strings.EqualFold(d.Name, wanted))
		if named || (wanted == "" && (n == 0 || d.Default)) {
			q.Department = d.ID
		}
	}

	if q.Department == "" {
		return nil, &FileError{errors.New("choose a department that exists and that you may import into")}
	}
	return r.Department(q.Department)
}

func (f *questionFile) describe(p *Plan) string {
	day := func(i int) string { return f.dayOf(f.questions[i].At) }
	return fmt.Sprintf("%s for %s from %s to %s (%s): %d new, %d already recorded, %s left out.",
		wording.CountPlain(len(f.questions), "question"), f.department.Name, day(0), day(len(f.questions)-1), f.zone,
		p.New, p.Same, wording.CountPlain(p.Skipped, "row"))
}

// preview returns the first rows. The questions from one cell of a grid share a row.
func (f *questionFile) preview(questions []desk.RecordedQuestion) (rows []Row) {
	for len(questions) > 0 && len(rows) < previewRows {
		first := questions[0]
		count := 1
		for f.grid != "" && count < len(questions) && questions[count].At == first.At && slices.Equal(questions[count].Cells, first.Cells) {
			count++
		}

		rows = append(rows, f.previewRow(first, count))
		questions = questions[count:]
	}
	return rows
}

func (f *questionFile) previewRow(q desk.RecordedQuestion, count int) Row {
	var details []string
	if f.grid != "" {
		details = append(details, wording.CountPlain(count, "question"))
	}
	for _, v := range q.Fields {
		details = append(details, f.department.CustomField(v.Name).Title()+": "+v.Value)
	}
	if q.Linked {
		details = append(details, "Part of a chat or ticket")
	}
	if q.Consultation {
		details = append(details, "Consultation")
	}

	asked := q.At.Std().In(f.zone).Format("2006-01-02 15:04")
	return Row{Cells: []string{asked, q.Channel.Label(), q.Tag, q.Location, q.Spent.Label(), strings.Join(details, ", ")}}
}
