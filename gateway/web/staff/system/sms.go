// SPDX-License-Identifier: Apache-2.0

package system

import (
	"cmp"
	"net/http"
	"strconv"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

const smsPath = "/sms"

type smsRow struct {
	*desk.SMSNumber
	URL, Gateway, Department, Warning string
	Today                             uint64
}

// smsData is the template data for the list of numbers, and for one number.
type smsData struct {
	form.ValidationError
	Rows                  []smsRow
	Typed                 adminops.SMSChange
	Gateways, Departments []form.Choice
	Action                string
	Instructions          string
}

func smsURL(number string) string { return smsPath + "/" + desk.PhoneDigits(number) }

// SMSPage handles GET /sms.
func (p *Pages) SMSPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	return p.showSMS(w, r, who, adminops.SMSChange{
		New:       true,
		Gateway:   string(desk.SMSTwilio),
		DailyCap:  strconv.Itoa(desk.DefaultSMSDailyCap),
		AutoReply: new(desk.DefaultSMSReply),
	}, nil)
}

// SMSNumberPage handles GET /sms/{id}.
func (p *Pages) SMSNumberPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	n, err := p.FormManager(r, who).SMSNumber(r.Context(), r.PathValue("id"))
	if err != nil {
		return err
	}

	s := n.Settings
	return p.showSMS(w, r, who, adminops.SMSChange{
		Number:     s.Number,
		Display:    s.Display,
		Gateway:    string(s.Gateway),
		Department: s.Department,
		URL:        s.URL,
		User:       s.User,
		DailyCap:   strconv.FormatUint(s.DailyCap, 10),
		AutoReply:  &s.AutoReply,
	}, nil)
}

func (p *Pages) showSMS(w http.ResponseWriter, r *http.Request, who *session.Identity, typed adminops.SMSChange, formErr error) error {
	data := smsData{Typed: typed, Action: smsPath}
	data.Gateways = form.Choices(typed.Gateway, string(desk.SMSTwilio), "Twilio", string(desk.SMSKannel), "Kannel")

	page := session.Page{Title: "SMS", Section: smsPath, Data: &data, Err: formErr}
	if !typed.New {
		page.Title = cmp.Or(typed.Display, typed.Number)
	}

	return p.Show(w, r, who, "sms", page, func(rd desk.Reader) error {
		departments := rd.DepartmentNames()
		data.Departments = form.DepartmentChoices(departments, cmp.Or(typed.Department, form.DefaultOrFirstDepartment(departments)))

		numbers := rd.SMSNumbers()
		if !typed.New {
			n, err := rd.SMSNumber(typed.Number)
			if err != nil {
				return err
			}
			numbers = []*desk.SMSNumber{n}
			data.Action = smsURL(n.Settings.Number)
			data.Instructions = p.deps.SMS.Instructions(n)
		}

		for _, n := range numbers {
			data.Rows = append(data.Rows, smsRow{
				SMSNumber:  n,
				URL:        smsURL(n.Settings.Number),
				Gateway:    wording.Capitalize(string(n.Settings.Gateway)),
				Department: session.DepartmentNames(departments)(n.Settings.Department),
				Warning:    wording.SMSWarning(rd, n, p.Now()),
				Today:      n.SentToday(p.Now()),
			})
		}
		return nil
	})
}

// SaveSMSNumber handles POST /sms and POST /sms/{id}.
func (p *Pages) SaveSMSNumber(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	x := adminops.SMSChange{
		Number:     r.PathValue("id"),
		Display:    form.Field(r, desk.FieldSMSNumber),
		Gateway:    form.Field(r, "gateway"),
		Department: form.Field(r, "department"),
		User:       form.Field(r, "user"),
		Secret:     r.PostFormValue("secret"),
		DailyCap:   form.Field(r, "cap"),
		AutoReply:  new(form.Field(r, "reply")),
	}
	if x.Number == "" {
		x.New = true
		x.Number = x.Display
	}
	if x.Gateway == string(desk.SMSKannel) { // the field is hidden otherwise
		x.URL = form.Field(r, "url")
	}

	n, err := p.FormManager(r, who).SetSMSNumber(r.Context(), p.deps.SMS, x)
	if err != nil {
		return p.showSMS(w, r, who, x, err)
	}

	message := "Saved. " + describeEmptyFields(r, x, n.Settings.Gateway) + "Check the gateway’s configuration, then test the connection."
	return p.RedirectWithSuccess(w, r, smsURL(n.Settings.Number), message)
}

// describeEmptyFields names the fields of an edited number that were emptied, but still have a
// value. It returns "" if there are none.
func describeEmptyFields(r *http.Request, x adminops.SMSChange, gateway desk.SMSGateway) string {
	var labels []string
	for _, field := range []struct {
		name, label string
		shown       bool
	}{
		{desk.FieldSMSNumber, "Number", true},
		{"url", "Sendsms URL", gateway == desk.SMSKannel},
		{"user", "Sendsms user", gateway == desk.SMSKannel},
		{"user", "Account SID", gateway == desk.SMSTwilio},
		{"cap", "Daily cap", true},
	} {
		if field.shown && form.Field(r, field.name) == "" {
			labels = append(labels, field.label)
		}
	}

	if x.New || len(labels) == 0 {
		return ""
	}
	return wording.List(labels) + " can’t be empty, so the previous or default value was kept. "
}

// TestSMSNumber handles POST /sms/{id}/test.
func (p *Pages) TestSMSNumber(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	number, _ := desk.ParsePhone(r.PathValue("id"))
	result, err := p.FormManager(r, who).TestSMSNumber(r.Context(), p.deps.SMS, number)
	return p.Finish(w, r, smsURL(number), result, err)
}

// RemoveSMSNumber handles POST /sms/{id}/remove.
func (p *Pages) RemoveSMSNumber(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	err := p.FormManager(r, who).RemoveSMSNumber(r.Context(), r.PathValue("id"))
	return p.Finish(w, r, smsPath, "The number was removed.", err)
}
