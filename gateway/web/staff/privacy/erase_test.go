// SPDX-License-Identifier: Apache-2.0

package privacy_test

import (
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

// An admin previews an erasure, confirms it with the record count and password, and follows its
// progress on each node.
func TestErase(t *testing.T) {
	l := stafftest.NewLibrary(t, func(_ *session.Config, d *staff.Deps) { d.Admin.Cluster = stafftest.ThreeNodes{} })
	v := l.As("rosa")
	l.Do("", &desk.NodeUp{Node: "n0", Incarnation: "one"})
	l.Do("", &desk.NodeUp{Node: "n1", Incarnation: "one"})
	l.Do("", &desk.NodeDown{Node: "n1", Incarnation: "one"})

	ask := &desk.AskQuestion{
		ID:         "q1",
		Department: "reference",
		Question:   "Is the hall warm?",
		Name:       "Ada Byron",
		Email:      "ada@patron.example",
	}

	l.Do("", ask)
	var ana desk.Staff
	l.Read(func(rd desk.Reader) error {
		p, err := rd.StaffMember("ana")
		ana = *p
		return err
	})

	ana.Email = "ana@library.example"
	l.Do("", &desk.SetStaff{Staff: ana})
	for name, c := range map[string]struct {
		form []string
		says string
	}{
		"nothing":            {nil, "Enter an email address"},
		"both":               {[]string{"email", "ada@patron.example", "number", "1"}, "either a person or a number"},
		"no number":          {[]string{"number", "one"}, "digits only"},
		"no such number":     {[]string{"number", "77"}, "no chat or ticket"},
		"nobody":             {[]string{"email", "eve@patron.example"}, "No matching data was found"},
		"no address":         {[]string{"email", "ada"}, "valid email address"},
		"too short a name":   {[]string{"name", "Ada"}, "too short"},
		"somebody who works": {[]string{"email", ana.Email}, "who is a staff member"},
	} {
		t.Run(name, func(t *testing.T) {
			v.Post("/erase", c.form...).AssertContains(t, http.StatusUnprocessableEntity, c.says)
		})
	}

	p := v.Post("/erase", "email", "ada@patron.example")
	p.AssertContains(t, http.StatusOK, "This cannot be undone")
	p.AssertContains(t, http.StatusOK, "1 ticket")
	records := strings.TrimSpace(strings.SplitAfter(strings.Split(p.Body, "</label>")[0], "number of records: ")[1])
	v.Post("/erase/now", "email", "ada@patron.example", "records", "1000", "password", stafftest.Password).AssertContains(t, http.StatusUnprocessableEntity, "Please type that number")
	v.Post("/erase/now", "email", "ada@patron.example", "records", records, "password", "another").AssertContains(t, http.StatusUnprocessableEntity, "That isn’t your password")
	p = v.PostAndFollow("/erase/now", "email", "ada@patron.example", "records", records, "password", stafftest.Password)
	p.AssertContains(t, http.StatusOK, "being erased")
	l.Do("", &desk.ContinueErasure{})
	l.Do("", &desk.ConfirmErasure{Node: "n0", Erasure: 1})
	p = v.Get("/erase/1")
	p.AssertContains(t, http.StatusOK, "The erasure is waiting for n1")
	p.AssertContains(t, http.StatusOK, "down since")
	l.Do("", &desk.ConfirmErasure{Node: "n1", Erasure: 1})
	v.Get("/erase/1").AssertContains(t, http.StatusOK, "has been erased from every node")
	v.Post("/erase", "email", "grace@patron.example").AssertContains(t, http.StatusOK, "The desk's log still does")
	v.PostAndFollow("/erase/now", "email", "grace@patron.example", "records", "0", "password", stafftest.Password).AssertContains(t, http.StatusOK, "Erasure 2")
	p = v.Get("/erase")
	if strings.Contains(p.Body, "ada@") || !strings.Contains(p.Body, "a person") {
		t.Errorf("the list of erasures is not anonymous: %s", p.Body)
	}
}
