// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"net/http"
	"net/url"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/node/adminapi"
)

func TestOptionalValuesCanBeCleared(t *testing.T) {
	d := newTwilioDesk(t)
	d.addAppAccount(dateIn(400))
	d.admin("staff add", adminapi.StaffArgs{Account: "bea", Name: "Bea Ruiz", PublicName: "Librarian"})

	d.admin("mail set", adminapi.MailChange{ID: "maps", NoSecretEnds: true})
	for _, a := range recordsOf[desk.MailAccount](d) {
		if a.SecretEnds != 0 {
			t.Errorf("expiry of %s = %d, want 0", a.ID, a.SecretEnds)
		}
	}

	d.admin("staff set", adminapi.StaffArgs{Account: "bea", NoPublicName: true})
	for _, p := range recordsOf[desk.Staff](d) {
		if p.Account == "bea" && p.PublicName != "Bea" {
			t.Errorf("public name = %q, want Bea", p.PublicName)
		}
	}

	d.admin("sms set", adminapi.SMSArgs{Number: "+12025550100", NoDisplay: true})
	if got := recordsOf[desk.SMSNumber](d)[0].Settings.Display; got != "+12025550100" {
		t.Errorf("display = %q, want +12025550100", got)
	}
}

func TestSMSPageNamesIgnoredEmptyFields(t *testing.T) {
	const path = "/sms/12025550100"
	d := newTwilioDesk(t)
	asAdmin := func(r *http.Request) *http.Request {
		r.Host = d.cfg.HTTP.StaffHost
		for _, cookie := range d.cookies {
			r.AddCookie(cookie)
		}
		return r
	}

	form := d.fillForm(path, url.Values{"user": {" "}, "cap": {"20"}})
	_, flash := d.send(asAdmin(d.newRequest(path, "application/x-www-form-urlencoded", []byte(form.Encode()))))
	d.cookies = append(d.cookies, flash...)
	d.assertText(d.staffPage(path, nil), "Saved. Account SID can’t be empty", twilioSID)
}
