// SPDX-License-Identifier: Apache-2.0

package staff_test

import (
	"fmt"
	"net/http"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// routePath fills the places of a route's pattern with what is in the department.
func routePath(f *stafftest.DepartmentData, pattern string) string {
	chat := f.Waiting
	if strings.HasPrefix(pattern, "/missed") {
		chat = f.Missed
	}

	switch pattern {
	case "/search":
		return "/search?q=atlas"
	case "/answers":
		return "/answers?chat=" + stafftest.Decimal(f.Waiting)
	}

	return strings.NewReplacer(
		"{$}", "", "{token}", strings.Repeat("A", 43), "{slug}", "borrow", "{mail}", stafftest.Decimal(f.Mail), "{id}", f.Department, "{account}", f.Staff,
		"{chat}", stafftest.Decimal(chat), "{ticket}", stafftest.Decimal(f.Ticket), "{entry}", "1", "{file}", "1", "{what}", "resend", "{command}", "note",
	).Replace(pattern)
}

// routeForm returns the values of a form in which a page finds what it needs to change something.
func routeForm(f *stafftest.DepartmentData, pattern string) []string {
	if strings.HasSuffix(pattern, "/forward") {
		return []string{"to", "it@uni.example", "text", "x"}
	}
	if strings.HasSuffix(pattern, "/assign") {
		return []string{"ticket", stafftest.Decimal(f.Question), "to", "lena", "department", "reference"}
	}
	return []string{
		"name", "x", "text", "x", "question", "x?", "answer", "x", "account", "new", "role", "admin", "state", "closed", "subject", "x", "why", "x",
		"email", "x@patron.test", "ticket", stafftest.Decimal(f.Question), "chat", stafftest.Decimal(f.Missed), "into", stafftest.Decimal(f.Question), "date", "2026-09-21",
		"tag", "printing", "no-answer", "1", "label", "x", "field.read", "3", "new_tag", "copies", "side", "right",
	}
}

// requestRoute asks for a page about what is in the department.
func requestRoute(f *stafftest.DepartmentData, v *stafftest.Visitor, rt staff.Route) stafftest.Page {
	if rt.Method == http.MethodGet {
		return v.Get(routePath(f, rt.Path))
	}
	return v.PostBlank(routePath(f, rt.Path), routeForm(f, rt.Path)...)
}

// departmentState serialises a department with its chats and tickets, to detect changes.
func departmentState(f *stafftest.DepartmentData) string {
	f.Library.T.Helper()
	var out strings.Builder
	f.Library.Read(func(rd desk.Reader) error {
		for _, n := range []uint64{f.Waiting, f.Claimed, f.Missed} {
			chat, err := rd.Chat(n)
			if err != nil {
				return err
			}

			messages, err := rd.ChatMessages(n, 0, 0)
			shown := *chat
			shown.Step, shown.Rings, shown.Rung, shown.RingAcked, shown.Declined = 0, 0, nil, nil, nil // it rings by itself
			fmt.Fprintf(&out, "%+v %d\n", shown, len(messages))
			if err != nil {
				return err
			}
		}

		for _, n := range []uint64{f.Ticket, f.Question} {
			t, err := rd.Ticket(n)
			if err != nil {
				return err
			}
			shown := *t
			shown.ReadMarks = nil
			fmt.Fprintf(&out, "%+v\n", shown)
		}

		d, err := rd.Department(f.Department)
		if err != nil {
			return err
		}

		fmt.Fprintf(&out, "%+v\n", *d)
		return nil
	})

	return out.String()
}
