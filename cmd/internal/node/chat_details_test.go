// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"fmt"
	"net/http"
	"net/url"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
)

func TestCloseChatSavesOnlyChangedFields(t *testing.T) {
	d := newAgingDesk(t)
	d.setUpLibrary()
	operator := d.newSearchUser("otto", desk.RoleOperator, department)
	d.connect("otto")
	setField := func(f desk.CustomField) { d.as("admin", &desk.SetCustomField{Department: department, Field: f}) }
	for _, name := range []string{"late", "omitted", "replaced"} {
		setField(desk.CustomField{Name: name})
	}
	setField(desk.CustomField{Name: "needed", Required: true})
	setField(desk.CustomField{Name: "site", Choices: []string{"Hill", "Town"}})

	p := d.newPatron(retained)
	p.openChat()
	path := fmt.Sprint("/chats/", p.chat, "/do/")
	operator.page(path+"claim", url.Values{})
	d.as("otto", &desk.TagChat{Chat: p.chat, Tags: []string{"maps"}, Fields: []desk.FieldValue{
		{Name: "remark", Value: "wrong"},
		{Name: "omitted", Value: "kept"},
		{Name: "replaced", Value: "old"},
		{Name: "needed", Value: "yes"},
		{Name: "site", Value: "Hill"},
	}})
	setField(desk.CustomField{Name: "site", Choices: []string{"Town"}})

	page := operator.page(path+"close", nil)
	form := formOn(page, "field.replaced", "shown.remark", "shown.late", "shown.omitted", "shown.replaced", "shown.needed", "shown.site")
	form.Set("field.site", form.Get("shown.site"))
	form.Set("field.remark", "")
	form.Set("field.late", "")
	form.Set("field.needed", "")
	d.as("otto", &desk.TagChat{Chat: p.chat, Fields: []desk.FieldValue{{Name: "late", Value: "new"}, {Name: "replaced", Value: "new"}}})

	assertFields := func(want ...string) {
		t.Helper()
		var got []string
		for _, name := range []string{"remark", "late", "omitted", "replaced", "needed", "site"} {
			got = append(got, (&desk.Department{}).FieldValue(recordsOf[desk.Chat](d)[0].Fields, name))
		}
		d.assertNames("fields", got, want...)
	}

	browser := *d
	browser.cookies = operator.cookies
	browser.postRefused(path+"close", form, http.StatusUnprocessableEntity)
	if recordsOf[desk.Chat](d)[0].State != desk.Claimed {
		t.Error("the chat was closed with an emptied required field")
	}
	assertFields("wrong", "new", "kept", "new", "yes", "Hill")

	form.Set("field.needed", "yes")
	operator.page(path+"close", form)
	assertFields("", "new", "kept", "new", "yes", "Hill")
}

func TestTagsKeepTheirNames(t *testing.T) {
	d := newAgingDesk(t)
	d.setUpLibrary()
	hours, _, err := rota.ParseHours("always")
	d.must(err)
	d.admin("department add", desk.Department{ID: "maps", Name: "Maps", Hours: hours})
	operator := d.newSearchUser("otto", desk.RoleOperator, department)
	d.newSearchUser("mia", desk.RoleOperator, "maps")
	d.connect("otto", "mia")

	ticket := d.emailQuestions("Fines")[0].Number
	d.as("otto", &desk.TagTicket{Ticket: ticket, Tags: []string{"overdue", "Endnote", "endnote"}})

	p := d.newPatron(retained)
	p.openChat()
	path := fmt.Sprint("/chats/", p.chat, "/do/")
	operator.page(path+"claim", url.Values{})
	operator.page(path+"tag", url.Values{"tags": {"overdue, Endnote"}})
	operator.page(path+"tag", url.Values{"tags": {"endnote"}})

	d.staffPage("/departments/"+department+"/tags", url.Values{desk.FieldTag: {"overdue"}, desk.FieldNewTag: {"fines"}})
	d.as("otto", &desk.AssignTicket{Ticket: ticket, Department: "maps"})
	d.as("otto", &desk.TransferChat{Chat: p.chat, Department: "maps"})

	d.assertNames("the ticket's tags", recordsOf[desk.Ticket](d)[0].Tags, "fines", "Endnote")
	d.assertNames("the chat's tags", recordsOf[desk.Chat](d)[0].Tags, "fines", "Endnote")
	d.waitOnStaffPage("/search?q=tag:fines", fmt.Sprint("/tickets/", ticket))
}
