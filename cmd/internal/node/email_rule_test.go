// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"fmt"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/cmd/internal/node/jobs"
)

const reportSender = "reports@vendor.test"

// newRuleDesk has two rules in Reference: one closes a vendor's reports, and one moves its other email to Maps.
func newRuleDesk(t *testing.T) *routingDesk {
	d := newRoutingDesk(t)
	d.subscribeToQueue()
	d.addRule(url.Values{"sender": {"@Vendor.test"}, "department": {"maps"}, "tag": {"vendor"}})
	d.addRule(url.Values{"sender": {"Vendor <Reports@vendor.test>"}, "phrase": {"“nightly report”"}, "close": {"1"}, "position": {"1"}})
	return d
}

func (d *routingDesk) addRule(fields url.Values) {
	d.t.Helper()
	d.saveForm("/departments/"+department+"/rule", fields)
}

// emailFrom returns an email with its own Message-ID and last line, and any further header fields.
func (d *routingDesk) emailFrom(from, subject, text string, fields ...string) (email, messageID string) {
	messageID = "<" + d.newID() + "@vendor.test>"
	return fmt.Sprintf("From: %s\nMessage-ID: %s\nSubject: %s\n%s\n%s\n%[2]s\n",
		from, messageID, subject, strings.Join(append(fields, ""), "\n"), text), messageID
}

// sendFrom delivers the result of emailFrom to Reference.
func (d *routingDesk) sendFrom(from, subject, text string, fields ...string) (messageID string) {
	d.t.Helper()
	email, messageID := d.emailFrom(from, subject, text, fields...)
	d.deliverFrom(from, email, department)
	return messageID
}

// assertSorted compares the department and list of the tickets from number first on.
func (d *routingDesk) assertSorted(first int, want ...string) {
	d.t.Helper()
	var got []string
	for _, ticket := range recordsOf[desk.Ticket](d.agingDesk)[first-1:] {
		summary := ticket.Department + " " + string(ticket.List())
		if ticket.Quiet {
			summary += " quietly"
		}
		got = append(got, summary)
	}
	if !slices.Equal(got, want) {
		d.t.Fatalf("got tickets %q from number %d on, want %q", got, first, want)
	}
}

func TestEmailRuleRoutesToTheFinalDepartmentOnly(t *testing.T) {
	d := newRuleDesk(t)
	d.saveForm("/departments/maps/rule", url.Values{"sender": {"vendor.test"}, "department": {"loans"}})

	invoice, _ := d.emailFrom("sales@vendor.test", "Invoice 7", "Please pay.")
	d.deliverFrom("sales@vendor.test", invoice, department, "maps", "loans")
	d.sendFrom("bea@patron.test", "Atlas", "Where is it?")
	d.assertTickets("Invoice 7 in maps, loans", "Atlas in reference")
	d.assertText(d.staffPage("/tickets/1", nil), "Sorted by the rule of Reference for email from vendor.test.", "acknowledgement")

	d.advance(time.Hour)
	d.assertOmits(d.notifications(mapsSubscriber, "Invoice 7"), "An email to Maps")
	d.assertOmits(d.notifications("eli@staff.test", "Atlas"), "Invoice")
}

func TestEmailRulesInASharedMailbox(t *testing.T) {
	d := newRuleDesk(t)
	d.addAccount("ask@library.test", department, "maps", "loans")

	invoice, _ := d.emailFrom("sales@vendor.test", "Invoice", "Please pay.", "To: reference@library.test, maps@library.test, loans@library.test")
	d.drop(invoice)
	report, _ := d.emailFrom(reportSender, "Nightly report", "All well.", "To: reference@library.test, maps@library.test")
	d.drop(report)
	d.assertTickets("Invoice in maps, loans", "Nightly report in reference, maps")
	d.assertSorted(2, "reference closed quietly")
}

func TestEmailRulesLeaveSpamAndHeldEmail(t *testing.T) {
	d := newRuleDesk(t)
	d.sendFrom("sales@vendor.test", "Offer", "Buy.")
	d.as("mo", &desk.MarkSpam{Ticket: 1})
	d.sendFrom("sales@vendor.test", "Another offer", "Buy more.")
	d.assertSorted(1, "maps spam")

	d.sendFrom("sales@vendor.test", "Help", "I want to kill myself.")
	d.assertSorted(2, "reference new")
	d.assertText(d.staffPage("/tickets/2", nil),
		"Not moved by the rule of Reference for email from vendor.test, because it may need an answer and the other department has blocked this sender.")

	d.sendFrom(reportSender, "Nightly report", "Junk.", "X-Spam-Flag: YES")
	d.as("admin", &desk.MarkSpam{Ticket: 3})
	d.sendFrom(reportSender, "Nightly report", "Blocked.")
	d.sendFrom(reportSender, "Invoice", "Blocked too.")
	d.assertSorted(3, "reference spam")

	d.sendFrom("forged@vendor.test", "Invoice", "Pay.", "Authentication-Results: mx.test; dmarc=fail header.from=vendor.test")
	d.assertSorted(4, "reference new")
}

func TestEmailRuleClosesReportsQuietly(t *testing.T) {
	d := newRuleDesk(t)
	report, first := d.emailFrom(reportSender, "NIGHTLY REPORT", "Quenby figures.", "References: <thread@vendor.test>")
	d.deliverFrom(reportSender, report, department, "maps")
	d.assertTickets("NIGHTLY REPORT in reference, maps")
	d.assertText(d.staffPage("/tickets/1", nil),
		"Closed without an acknowledgement by the rule of Reference for email from this sender with “nightly report” in the subject.")
	d.assertOmits(d.staffPage("/tickets", nil), "NIGHTLY")
	d.assertText(d.staffPage("/tickets?state=closed", nil), "NIGHTLY")
	d.waitOnStaffPage("/search?q=Quenby", "NIGHTLY")

	d.advance(24 * time.Hour)
	d.notifications(mapsTeam, "An email to Maps is in ticket 1 of Reference")
	d.sendFrom(reportSender, "Nightly report", "Tomorrow's figures.", "References: <thread@vendor.test>")
	d.sendFrom(reportSender, "Nightly report", "Later figures.", "In-Reply-To: "+first, "Auto-Submitted: auto-generated")
	d.assertSorted(1, "reference closed quietly", "reference closed quietly", "reference closed quietly")

	for _, e := range recordsOf[desk.Event](d.agingDesk) {
		if e.Ticket > 1 && len(e.Audience.Departments) > 0 {
			t.Errorf("got an event for staff: %+v", e)
		}
	}
	if slices.ContainsFunc(recordsOf[desk.Ticket](d.agingDesk), func(ticket *desk.Ticket) bool { return ticket.Acked }) {
		t.Error("got an acknowledgement, want none")
	}

	d.sendFrom(reportSender, "[External] Re: Nightly report", "Can you confirm these?", "In-Reply-To: "+first)
	d.sendFrom("kim@vendor.test", "Re: Nightly report", "They look wrong to me.", "In-Reply-To: "+first)
	d.assertSorted(1, "reference new", "reference closed quietly", "reference closed quietly")
	d.advance(time.Hour)
	d.assertOmits(d.notifications("eli@staff.test", "NIGHTLY REPORT"), "Nightly report")
}

func TestEmailRuleClosesNoQuestion(t *testing.T) {
	d := newRuleDesk(t)
	d.addRule(url.Values{"sender": {mapsSubscriber}, "close": {"1"}})

	d.sendFrom(reportSender, "Nightly report", "I want to kill myself.")
	d.sendFrom(reportSender, "Nightly report: I want to kill myself", "Sorry.")
	d.sendFrom(reportSender, "Nightly report", "Redirected.", "Resent-From: Mo <"+mapsSubscriber+">")
	d.sendFrom(reportSender, "AW: Nightly report", "To your question.")
	d.sendFrom(mapsSubscriber, "Fwd: Nightly report", "---------- Forwarded message ---------\nFrom: <"+reportSender+">\n\nFigures.")
	d.sendFrom(reportSender, "Nightly report [#5]", "About that ticket.")
	d.assertSorted(1, slices.Repeat([]string{"reference new"}, 6)...)
	d.assertText(d.staffPage("/tickets/1", nil), "may be in danger", "Not closed by the rule of Reference")

	d.sendFrom(reportSender, "Nightly report", "Forwarded by a mailbox.", "Resent-From: <ask@library.test>")
	d.sendFrom(reportSender, "Nightly report", "More figures.", "Reply-To: support@vendor.test")
	d.assertSorted(7, "reference closed quietly", "reference closed quietly")

	d.sendFrom(reportSender, "Nightly report", "Can I borrow it?", "Reply-To: pat@patron.test")
	d.sendFrom(reportSender, "Nightly report", "Name: Pat\nEmail: pat@patron.test\nMessage: Can I renew it?")
	d.assertSorted(9, "reference new", "reference new")
}

func TestFloodOfReportsHidesNoOtherEmail(t *testing.T) {
	d := newRuleDesk(t)
	for range 23 {
		d.sendFrom(reportSender, "Nightly report", "Figures.")
	}
	d.assertSorted(20, "reference closed quietly")

	for range 2 {
		d.sendFrom(reportSender, "Invoice", "Please pay.")
		d.sendFrom(reportSender, "Nightly report", "Figures.")
	}
	d.assertSorted(20, "reference closed quietly", "maps new")

	d.sendFrom(reportSender, "Nightly report", "I want to kill myself.")
	d.assertSorted(20, "reference closed quietly", "maps new")
	d.assertText(d.staffPage("/tickets/21", nil), "may be in danger")
	d.assertOmits(d.staffPage("/tickets/20", nil), "Please pay", "kill myself")
}

func TestErasureRemovesEmailRules(t *testing.T) {
	d := newRuleDesk(t)
	d.addRule(url.Values{"phrase": {"Tove Hallberg"}, "assignee": {"Eli"}})
	d.sendFrom(reportSender, "Nightly report", "Figures.")
	d.assertText(d.exports(), "closed without an acknowledgement by the rule of reference")

	audit := d.staffPage("/audit", nil)
	d.assertText(audit, "email rules")
	d.assertOmits(audit, "vendor.test", "Hallberg")

	preview := d.staffPage("/erase", url.Values{"email": {reportSender}})
	d.assertText(preview, "1 email rule")
	d.assertOmits(preview, "custom field of department")
	d.assertText(d.previewErasingTove(), "email rule, tag, location or custom field of department reference")

	person := adminapi.EraseArgs{Email: reportSender}
	_, err := jobs.Run[adminapi.ErasureResult](t.Context(), d.cfg.Desk.Dir, "erase", person, func(string, int64, int64) {})
	d.must(err)
	d.assertText(d.staffPage("/erase/1", nil), "1 email rule")
	d.eachRecord(func(record any, data []byte) {
		if strings.Contains(string(data), reportSender) {
			t.Errorf("the address is still in a %T", record)
		}
	})
	d.assertText(d.staffPage("/departments/"+department, nil), "Move to Maps and tag “vendor”", "Tove Hallberg", "Assign to Eli")
}
