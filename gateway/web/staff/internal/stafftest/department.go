// SPDX-License-Identifier: Apache-2.0

package stafftest

import (
	"net/http"

	"refdesk/cluster/desk"
)

// DepartmentData is a department with one record of each kind. Its patrons' names and messages
// contain Word, which occurs nowhere else.
type DepartmentData struct {
	Library    *Library
	Department string
	Staff      string // one of its people
	Word       string

	Waiting, Claimed, Missed uint64 // chats
	Ticket, Mail             uint64 // a ticket of its staff with an answer
	Question                 uint64 // an unassigned ticket
}

// FillDepartment adds the records to "reference", which most staff belong to, or to "digital", which
// has only Dora.
func FillDepartment(l *Library, department string) *DepartmentData {
	l.T.Helper()
	f := &DepartmentData{Library: l, Department: department, Staff: "ben", Word: "zyta" + department}
	if department != "reference" {
		f.Staff = "dora"
	}
	if err := l.Store.Connect(f.Staff); err != nil {
		l.T.Fatal(err)
	}

	l.Do("lena", &desk.SetFAQ{FAQ: desk.FAQ{
		Slug:     "borrow",
		Question: "How long?",
		Answer:   "Four weeks.",
		State:    desk.FAQPublished,
	}})

	l.Do("", &desk.SetCustomField{Department: department, Field: desk.ReadScalePreset()})

	f.Missed = f.open("missed")
	l.DoAsPatron("missed", &desk.LeaveChat{Chat: f.Missed})
	f.Claimed = f.open("claimed")
	l.Do(f.Staff, &desk.ClaimChat{Chat: f.Claimed})
	f.Waiting = f.open("waiting")

	f.Ticket = l.Do("", &desk.AskQuestion{
		ID:         "q",
		Department: department,
		Question:   "Where is " + f.Word + "?",
		Name:       f.Word,
		Email:      f.Word + "@patron.test",
	}).Ticket

	f.Question = l.Do("", &desk.AskQuestion{
		ID:         "q2",
		Department: department,
		Question:   "Is there another " + f.Word + "?",
		Name:       f.Word,
		Email:      "second@patron.test",
	}).Ticket

	answer := l.Do(f.Staff, &desk.ReplyTicket{Ticket: f.Ticket, Text: "On the shelf, " + f.Word + "."})
	f.Mail = l.Do("", &desk.ComposeMail{
		Ticket:    f.Ticket,
		Entry:     answer.Entry,
		MessageID: "<a@library.example>",
		Date:      l.Store.Now(),
		From:      "help@library.example",
		Body:      []byte("Subject: " + f.Word + "\r\n\r\nOn the shelf.\r\n"),
	}).Mail

	return f
}

func (f *DepartmentData) open(patron string) uint64 {
	return f.Library.DoAsPatron(patron, &desk.OpenChat{
		ID:         patron,
		Department: f.Department,
		Question:   "Where is " + f.Word + "?",
		Name:       f.Word,
		Node:       "n0",
	}).Chat
}

// AuditCount counts an account's audited reads and exports.
func (f *DepartmentData) AuditCount(account string) int {
	f.Library.T.Helper()
	n := 0
	f.Library.Read(func(rd desk.Reader) error {
		for _, a := range rd.AuditLog(desk.AuditFilter{By: account}, desk.PageRequest{Limit: 100}).Rows {
			if a.What == desk.AuditRead || a.What == desk.AuditExported {
				n++
			}
		}
		return nil
	})

	return n
}

// ReferenceFields is the path of the reference department's custom fields.
const ReferenceFields = "/departments/reference/fields"

// ImportRota replaces the rota with a CSV table, and returns the resulting page.
func ImportRota(v *Visitor, table string) Page {
	p := v.Upload("/rota/reference/import", "", "rota.csv", table)
	if p.Status == http.StatusSeeOther {
		return v.Get(p.Location())
	}
	return p
}
