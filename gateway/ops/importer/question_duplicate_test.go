// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"fmt"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/gateway/format/sheet"
)

func TestQuestionsAreNeitherLostNorDoubled(t *testing.T) {
	const day = "Date,Topic,Initials\n2018-03-14,Maps,AL\n2018-03-14,Maps,AL\n"
	const form = "Timestamp,Area,Notes\n4/16/2018 10:12:41,Maps,\n"
	const memo = "Timestamp,Memo\n4/16/2018 10:12:41,"
	newerCopy := []desk.FieldValue{{Name: sheet.AnswerKey("counted-days"), Value: "newer"}}
	for name, c := range map[string]struct {
		first, second string
		columns       []desk.FieldValue
		want          int
	}{
		"same file":      {day, day, nil, 2},
		"longer file":    {day, day + "2018-03-14,Maps,AL\n", nil, 3},
		"colleague":      {day, strings.ReplaceAll(day, "AL", "BO"), nil, 4},
		"saved again":    {day, "topic;Date;Initials;Notes\nmaps;14.03.2018;AL;x\nMaps ;14.03.2018;AL;\n", nil, 2},
		"other headings": {day, "Date,Category,Initials\n2018-03-14,Maps,AL\n2018-03-14,Fees,AL\n", nil, 3},
		"mapped later":   {form, form, []desk.FieldValue{{Name: "Area", Value: "topic"}}, 1},
		"edited note":    {form, strings.Replace(form, "Maps,", "Maps,found it later", 1), nil, 1},
		"note added":     {memo, memo + "Zoom", nil, 1},
		"note extended":  {memo + "Zoom", memo + "Zoom would not start", nil, 1},
		"other channel":  {"Date,Method\n2018-03-14,Desk", "Date,Via\n2018-03-14,Phone", nil, 2},
		"numbered rows":  {"Id,Date,Topic\n1,2018-03-14,Maps\n", "Id,Date,Topic\n1,2018-03-14,Fees\n", nil, 2},
		"growing tally":  {"Date,Count\n2018-03-14,14\n2018-03-15,0\n", "Date,Count\n2018-03-14,16\n", newerCopy, 16},
	} {
		d := newQuestionDesk(t)
		importQuestions(t, d, "1", c.first)
		for range 2 {
			f := &File{Import: desk.Import{ID: "2", At: desktest.Start, Columns: c.columns}, Body: strings.NewReader(c.second)}
			p, err := d.Plan(t.Context(), desk.ImportedQuestions, f)
			if err == nil {
				err = p.Apply(t.Context(), d, func(int, int) {})
			}
			if got := len(storedQuestions(t, d)); err != nil || got != c.want {
				t.Errorf("%s: got %d questions (%v), want %d", name, got, err, c.want)
			}
		}
	}
}

func TestQuestionsFromEarlierReleaseAreRecognised(t *testing.T) {
	d := newQuestionDesk(t)
	old := desk.RecordedQuestion{ID: "a", At: desktest.Start, Channel: desk.ChannelPhone, By: "nils"}
	if _, err := d.Do(t.Context(), &desk.ImportQuestions{Import: "1", Department: "north", Questions: []desk.RecordedQuestion{old}}); err != nil {
		t.Fatal(err)
	}

	importQuestions(t, d, "2", "Date,Method,Staff\n2026-09-07 10:00,Phone,nora\n2026-09-07 10:00,Phone,nils\n")
	if got := storedQuestions(t, d); len(got) != 2 || !strings.Contains(fmt.Sprint(got), "nora") {
		t.Errorf("got %q, want one question each from nils and nora", got)
	}
}

func TestDetectedChannelDoesNotDoubleQuestionsFromEarlierRelease(t *testing.T) {
	d := newQuestionDesk(t)
	old := desk.RecordedQuestion{ID: "a", At: desktest.Start, Channel: desk.ChannelDesk}
	if _, err := d.Do(t.Context(), &desk.ImportQuestions{Import: "1", Department: "north", Questions: []desk.RecordedQuestion{old}}); err != nil {
		t.Fatal(err)
	}

	if p := importQuestions(t, d, "2", "Date,Via\n2026-09-07 10:00,Phone\n"); p.New != 0 {
		t.Errorf("got %q, want no new question", p.Summary())
	}
}

func TestQuestionLayouts(t *testing.T) {
	const first, second = "2018-05-14 10:05", "2018-05-14 11:30"
	for text, want := range map[string]string{
		"Set,Date,Item,Value\n1,A,Who,Pupil\n1,A,Need,Maps\n2,B,Who,Guest\n2,B,Need,Fees\n": "one row for each field",
		"Date,Item,Value\nA,Contact type,Phone\nA,Topic,Maps\n":                             "one row for each field",
		"Date,Visitors\nA,14\nB,3\n":                                                        `map it to "count"`,
		"Date,Count\nA,many\n":                                                              "not a number of questions",
		"Date,Count\nA,999999\n":                                                            "over 100000",
		"Date,Who\nA,Pupil\nA,Guest\nB,Pupil\nB,Guest\n":                                    "<nil> 4 ",
	} {
		body := strings.NewReader(strings.NewReplacer("A", first, "B", second).Replace(text))
		p, err := newQuestionDesk(t).Plan(t.Context(), desk.ImportedQuestions, &File{Import: desk.Import{At: desktest.Start}, Body: body})
		if got := fmt.Sprint(err, p.New, p.Remarks); !strings.Contains(got, want) {
			t.Errorf("%q: got %s, want %q", text, got, want)
		}
	}
}
