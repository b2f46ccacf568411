// SPDX-License-Identifier: Apache-2.0

package statistics_test

import (
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestExportAllQuestions(t *testing.T) {
	l := stafftest.NewLibrary(t)
	for department, name := range map[string]string{"reference": "type", "digital": "role"} {
		field := desk.CustomField{Name: name, Label: "Patron type", Choices: []string{"Student", "=Staff"}}
		l.DoAsAdmin(&desk.SetCustomField{Department: department, PreChat: true, Field: field})
	}
	l.DoAsAdmin(&desk.SetCustomField{Department: "reference", Field: desk.CustomField{Name: "remark"}})

	chat := l.OpenChat("p1", "Mia", "Can I renew?")
	l.Do("ana", &desk.ClaimChat{Chat: chat})
	l.Do("ana", &desk.TagChat{
		Chat:   chat,
		Tags:   []string{"renewals", "printing"},
		Fields: []desk.FieldValue{{Name: "type", Value: "Student"}, {Name: "remark", Value: "secret"}},
	})
	l.Do("", &desk.AskQuestion{
		ID: "q", Department: "digital", Question: "Wifi?", Email: "p@patron.example", Answers: []desk.FieldValue{{Name: "role", Value: "=Staff"}},
	})
	recorded := l.Do("ana", &desk.RecordQuestion{Department: "reference", Channel: desk.ChannelPhone, Tag: "printing"})
	l.Do("ana", &desk.OpenTicket{Department: "reference", Subject: "Follow-up", Text: "Call back", Question: recorded.Value})

	const (
		path     = "/figures.csv?table=all-questions"
		headings = "\ufeffDate,Weekday,Hour,Department,Channel,Tags,Answered,Location,Time spent,Staff,Patron type\n"
	)
	hour := strings.TrimPrefix(l.Store.Now().Std().UTC().Format("15"), "0")
	assertRows := func(account, query string, rows ...string) {
		t.Helper()
		want := headings
		for _, row := range rows {
			want += "2026-09-07,Monday," + row + "\n"
		}
		if got := l.As(account).Get(path + query).Body; got != want {
			t.Errorf("%s, %q: got\n%s\nwant\n%s", account, query, got, want)
		}
	}

	const (
		formRow  = ",Digital Learning,Web form,,no,,,,'=Staff"
		chatRow  = `,Reference,Chat,"printing, renewals",no,,,,Student`
		phoneRow = ",Reference,Phone,printing,yes,,,,"
	)
	l.As("vera").Get("/figures").AssertContains(t, http.StatusOK, "All questions, one per row", "Questions 3")
	assertRows("vera", "", formRow, chatRow, phoneRow)
	assertRows("vera", "&tag=Renewals", chatRow)
	assertRows("vera", "&department=digital", formRow)
	assertRows("lena", "", formRow, hour+chatRow, hour+phoneRow)
	l.As("lena").Get(path+"&staff=ana").AssertContains(t, http.StatusBadRequest, "filter by staff")

	l.DoAsAdmin(&desk.SetSetting{Setting: desk.Setting{Name: desk.StaffStatsSetting, Value: "on"}})
	assertRows("lena", "&staff=ana&tag=printing&department=reference",
		hour+`,Reference,Chat,"printing, renewals",no,,,Ana Lima,Student`, hour+",Reference,Phone,printing,yes,,,Ana Lima,")
	assertRows("vera", "", formRow, chatRow, phoneRow)
}

func TestExportAllQuestionsHasDistinctHeadings(t *testing.T) {
	l := stafftest.NewLibrary(t)
	for _, field := range []desk.CustomField{
		{Name: "faculty", Label: "Department", Choices: []string{"Law"}},
		{Name: "floor", Label: "location", Choices: []string{"Cellar"}},
	} {
		l.DoAsAdmin(&desk.SetCustomField{Department: "reference", PreChat: true, Field: field})
	}
	l.Do("", &desk.AskQuestion{
		ID: "q", Department: "reference", Question: "Wifi?", Email: "p@patron.example", Answers: []desk.FieldValue{{Name: "faculty", Value: "Law"}},
	})

	want := "\ufeffDate,Weekday,Hour,Department,Channel,Tags,Answered,Location,Time spent,Staff," +
		"Department (custom field),location (custom field)\n" +
		"2026-09-07,Monday,,Reference,Web form,,no,,,,Law,\n"
	if got := l.As("vera").Get("/figures.csv?table=all-questions").Body; got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}
