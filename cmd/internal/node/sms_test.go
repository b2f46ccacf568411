// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/cmd/internal/node/jobs"
	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/stafftext"
)

const patronPhone = "+" + phoneMarker + "1"

func newTwilioDesk(t *testing.T) *agingDesk {
	testenv.SkipIfShort(t)
	d := newAgingDesk(t)
	d.setUpLibrary()
	d.connectTwilio()
	return d
}

// textLibrary delivers a text's webhook twice, and returns the sender's newest ticket.
func (d *agingDesk) textLibrary(from, body, picture string) (ticket uint64) {
	d.t.Helper()
	form := d.twilio.receive(from, body, picture)
	d.send(d.twilioRequest(d.twilio.webhook, form))
	d.send(d.twilioRequest("http://localhost/sms/"+libraryPhone[1:], form)) // signed without the port

	for _, t := range recordsOf[desk.Ticket](d) {
		if t.Phone == from {
			ticket = t.Number
		}
	}
	return ticket
}

func (d *agingDesk) waitForText(want string, read func() string) {
	d.t.Helper()
	d.must(testenv.Poll(func() error {
		if got := read(); !strings.Contains(got, want) {
			return fmt.Errorf("got\n%s\nwant %q in it", got, want)
		}
		return nil
	}))
}

func (d *agingDesk) waitOnStaffPage(path, want string) {
	d.t.Helper()
	d.waitForText(want, func() string { return d.staffPage(path, nil) })
}

func (d *agingDesk) waitInStatus(want string) {
	d.t.Helper()
	d.waitForText(want, func() string {
		var status json.RawMessage
		d.must(ctl.Call(d.t.Context(), d.cfg.Desk.Dir, "status", nil, &status))
		return string(status)
	})
}

func TestTwilioConversation(t *testing.T) {
	d := newTwilioDesk(t)
	d.admin("sms test", adminapi.ByID{ID: libraryPhone})
	for _, path := range []string{"/faq", "/chat/" + department} {
		d.waitForText(`href="sms:&#43;12025550100"`, func() string {
			page, _ := d.send(d.newRequest(path, "", nil))
			return page
		})
	}

	d.textLibrary(patronPhone, "Sweetgrass is overdue and I want to kill myself", "a picture")
	if got := recordsOf[desk.TicketEntry](d); len(got) != 1 || len(got[0].Files) != 1 {
		t.Fatalf("got entries %+v, want one with a picture", got)
	}
	d.waitOnStaffPage("/tickets/1", "may be in danger")
	d.waitOnStaffPage("/figures", "SMS")
	for _, query := range []string{"is:sms", "channel:sms", "patron:" + patronPhone, "patron:07700900371"} {
		d.waitOnStaffPage("/search?q="+url.QueryEscape(query), "Sweetgrass")
	}

	var key adminapi.APIKeyResult
	d.must(ctl.Call(t.Context(), d.cfg.Desk.Dir, "api-key add", desk.NewAPIKey{Name: "reports", Scopes: desk.APIScopes()}, &key))
	r := d.newRequest("/api/v1/tickets/1", "", nil)
	r.Host = d.cfg.HTTP.StaffHost
	r.Header.Set("Authorization", "Bearer "+key.Key)
	if got, _ := d.send(r); !strings.Contains(got, `"sms"`) || !strings.Contains(got, patronPhone) {
		t.Errorf("got %s from the API, want the channel and the number", got)
	}

	const reply = "We’re here. Так 📚"
	d.staffPage("/tickets/1/reply", url.Values{"text": {reply}})
	d.advance(time.Minute)
	d.waitOnStaffPage("/tickets/1", ">Sent<")
	sent := d.twilio.withBody(reply)
	if len(sent) != 1 || sent[0].To != patronPhone || sent[0].From != libraryPhone {
		t.Fatalf("got %+v, want one text to the patron", sent)
	}

	d.send(d.twilioRequest(sent[0].callback, url.Values{"MessageStatus": {"undelivered"}, "ErrorCode": {"30034"}}))
	d.waitOnStaffPage("/tickets/1", "Not delivered: the library")
	d.waitInStatus("not registered for A2P 10DLC")

	d.admin("sms set", adminops.SMSChange{Number: libraryPhone, Secret: "wrong"})
	d.staffPage("/tickets/1/entries/2/resend", url.Values{})
	d.waitInStatus("the gateway rejected the credentials")
	d.admin("sms set", adminops.SMSChange{Number: libraryPhone, Secret: twilioToken})
	d.waitOnStaffPage("/tickets/1", ">Sent<")
	d.send(d.twilioRequest(d.twilio.withBody(reply)[0].callback, url.Values{"MessageStatus": {"delivered"}}))
	d.waitOnStaffPage("/tickets/1", ">Delivered<")

	if strings.Contains(d.storedText(), twilioToken) {
		t.Error("the auth token is stored in plain text")
	}
}

func TestTwilioLateStopAndUnknownError(t *testing.T) {
	d := newTwilioDesk(t)
	stop := d.twilio.add(twilioText{Created: time.Now().Add(-time.Minute).Format(time.RFC1123Z)})
	ticket := d.textLibrary(patronPhone, "START", "")
	d.send(d.twilioRequest(d.twilio.webhook, url.Values{"MessageSid": {stop.SID}, "From": {patronPhone}, "Body": {"STOP"}}))

	d.as("admin", &desk.ReplyTicket{Ticket: ticket, Text: "Welcome"})
	d.advance(time.Minute)
	d.waitOnStaffPage("/tickets/1", ">Sent<")

	d.send(d.twilioRequest(d.twilio.withBody("Welcome")[0].callback, url.Values{"MessageStatus": {"failed"}, "ErrorCode": {"30037"}}))
	d.advance(desk.MaxRefusalAge)
	d.waitInStatus("Twilio error 30037")
}

func TestSMSAlertsStaffOnDuty(t *testing.T) {
	d := newTwilioDesk(t)
	d.connect("ana")
	d.as("ana", &desk.SetDuty{On: true})
	d.textLibrary(patronPhone, "Open today?", "")
	d.textLibrary(patronPhone, "And tomorrow?", "")

	events := recordsOf[desk.Event](d)
	for account, want := range map[string]string{"ana": `^New ticket 1 \+.*by SMS.*\nReply 1 to open it\nNew text in ticket 1 .*\nReply 1 to open it\n$`, "ben": "^$"} {
		got, err := desk.Get(t.Context(), d.node.ReplicatedStore(), desk.StaffActor(account, ""), func(r desk.Reader) (alerts string) {
			for _, e := range events {
				if n := stafftext.EventForXMPP(r, account, *e); n.Alert {
					alerts += n.Text + "\n"
				}
			}
			return alerts
		})
		if err != nil || !regexp.MustCompile(want).MatchString(got) {
			t.Errorf("%s: got alerts %q, %v, want %s", account, got, err, want)
		}
	}
}

func TestTwilioReconciliation(t *testing.T) {
	d := newTwilioDesk(t)
	d.twilio.receive("+12025550144", "No webhook announces this", "")
	for i, text := range []string{loseResponse, loseRequest} {
		d.as("admin", &desk.ReplyTicket{Ticket: d.textLibrary(fmt.Sprint("+1202555015", i), "Hello", ""), Text: text})
	}

	d.advance(time.Minute)
	d.waitOnStaffPage("/tickets.json", "No webhook announces this")
	testenv.Eventually(t, "both replies were submitted", func() bool {
		d.twilio.mu.Lock()
		defer d.twilio.mu.Unlock()
		return d.twilio.lostRequest
	})

	d.advance(time.Minute)
	d.waitForDelivery()
	for _, text := range []string{loseResponse, loseRequest} {
		if got := len(d.twilio.withBody(text)); got != 1 {
			t.Errorf("%q was sent %d times, want once", text, got)
		}
	}
	if got := len(recordsOf[desk.TicketEntry](d)); got != 5 {
		t.Errorf("got %d entries, want three texts and two replies", got)
	}
}

func TestSMSRejectsBadRequests(t *testing.T) {
	d := newTwilioDesk(t)
	assertStatus := func(r *http.Request, want int) {
		t.Helper()
		response, err := http.DefaultTransport.RoundTrip(r)
		d.must(err)
		defer response.Body.Close()
		if response.StatusCode != want {
			t.Errorf("got %s, want %d", response.Status, want)
		}
	}

	form := url.Values{"MessageSid": {"SM1"}, "From": {patronPhone}, "Body": {"Hello"}}
	for _, signature := range []string{"", signAsTwilio(d.twilio.webhook, nil)} {
		r := d.twilioRequest(d.twilio.webhook, form)
		r.Header.Set("X-Twilio-Signature", signature)
		assertStatus(r, http.StatusForbidden)
	}
	assertStatus(d.twilioRequest(d.twilio.webhook, url.Values{"Body": {"No sender"}}), http.StatusBadRequest)
	form.Set("Body", strings.Repeat("x", desk.MaxBody))
	assertStatus(d.twilioRequest(d.twilio.webhook, form), http.StatusRequestEntityTooLarge)
	if got := recordsOf[desk.Ticket](d); len(got) > 0 {
		t.Errorf("got tickets %+v, want none", got)
	}

	private := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { t.Error("the private server was called") }))
	defer private.Close()
	d.staffPage("/sms", url.Values{
		"sms_number": {"72345"}, "gateway": {"kannel"}, "department": {department}, "url": {private.URL}, "secret": {"password"},
	})
	d.waitOnStaffPage("/sms/72345", "post-url")
	d.waitOnStaffPage("/sms/72345", `<a class="crumb" href="/sms">`)

	for _, c := range []struct {
		command string
		args    any
		want    string
	}{
		{"sms test", adminapi.ByID{ID: "72345"}, "alarm.networks"},
		{"sms set", adminops.SMSChange{Number: libraryPhone, URL: private.URL}, "needed again"},
		{"sms set", adminops.SMSChange{Number: libraryPhone, DailyCap: "0"}, "daily cap"},
		{"sms set", adminops.SMSChange{New: true, Number: "(202) 555-0101"}, "country code"},
	} {
		if err := ctl.Call(t.Context(), d.cfg.Desk.Dir, c.command, c.args, nil); !strings.Contains(fmt.Sprint(err), c.want) {
			t.Errorf("%s %+v: got %v, want %q", c.command, c.args, err, c.want)
		}
	}
}

func TestSMSExportAndErasure(t *testing.T) {
	d := newTwilioDesk(t)
	d.as("admin", &desk.ReplyTicket{Ticket: d.textLibrary(patronPhone, "Hello", ""), Text: "Hello"})
	d.textLibrary(patronPhone, "STOP", "")
	d.as("admin", &desk.OpenTicket{Department: department, Text: "Their friend has 07700 900371."})

	const typed = "+44 7700 900371"
	quiet := func(string, int64, int64) {}
	exported, err := adminapi.ExportPerson(t.Context(), d.cfg.Desk.Dir, typed, filepath.Join(t.TempDir(), "out.zip"), quiet)
	if err != nil || exported.Tickets != 1 {
		t.Errorf("got export %+v, %v, want one ticket", exported, err)
	}

	_, err = jobs.Run[adminapi.ErasureResult](t.Context(), d.cfg.Desk.Dir, "erase", adminapi.EraseArgs{Email: typed}, quiet)
	d.must(err)
	d.assertPhonesGone()
	d.assertConsistent()
	if strings.Contains(d.storedText(), "07700 900371") {
		t.Error("the mention in national form is left")
	}

	d.waitOnStaffPage(fmt.Sprint("/tickets/", d.textLibrary(patronPhone, "Hello again", "")), "has opted out")
}
