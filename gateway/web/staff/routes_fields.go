// SPDX-License-Identifier: Apache-2.0

package staff

import (
	"fmt"
	"net/http"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/session"
)

// This file has the session.Fields of each form that overwrites a record. A new checkbox needs a hidden
// field beside it, such as "day_names_shown", which tells an unticked box from a missing one. A field
// that depends on the feature level can't be listed, so its handler must keep the stored value without it.

// The fields of the forms that are the same for all users.
var (
	colleagueFields   = always(staffMember)
	emailRuleFields   = always("seen sender phrase department assignee tag position")
	personFields      = always(staffMember + " seen")
	profileFields     = always("public_name signature")
	replyFields       = always("view name text")
	offCampusFields   = always("seen library prefix domains")
	synonymFields     = always("seen text")
	mailAccountFields = always("provider address user sign_in")
	smsNumberFields   = always("sms_number department gateway url user secret reply cap")
	widgetFields      = always("department text color side offset language invite invite_text email phone")
)

const staffMember = "name public_name email role limit"

func always(names string) session.Fields {
	return func(*http.Request, *session.Identity) []string { return strings.Fields(names) }
}

// departmentFields lists the fields of all tabs. Routing and Privacy are disabled except for admins.
func departmentFields(_ *http.Request, who *session.Identity) []string {
	names := append(weekFields(), strings.Fields(`
		seen name public_name staff_notice staff_notice_until tags locations record_text_shown
		zone special day_names_shown
		outage_notice outage_until notice closed_notice unanswered_text after_chat_text
		form_title form_intro form_prompt receipt_text email_footer
		deadline partner_label partner_url
		within team_email form_switches`)...)
	if who.Admin() {
		names = append(names, "retention", desk.FieldCloseAfter)
	}
	return names
}

// periodFields lists the fields of a period with its own opening hours.
func periodFields(*http.Request, *session.Identity) []string {
	return append(weekFields(), "seen", "name", "first", "last")
}

func weekFields() (names []string) {
	for day := range 7 {
		names = append(names, fmt.Sprintf("from%d", day), fmt.Sprintf("to%d", day))
	}
	return names
}

// customFieldFields lists the fields of the editor of an existing custom field. The page's forms for
// moving and removing set "do".
func customFieldFields(r *http.Request, _ *session.Identity) []string {
	if r.PostFormValue("do") != "" || r.PostFormValue("name") == "" {
		return nil
	}

	names := []string{"seen", "label", "options"}
	if !r.PostForm.Has("option") { // free text
		names = append(names, "holds_name")
	}
	return names
}

// libraryFields lists the fields of a library's page. Only admins can rename it.
func libraryFields(_ *http.Request, who *session.Identity) []string {
	names := strings.Fields("seen card helpline synonyms url privacy_url color ring")
	if who.Admin() {
		names = append(names, "name")
	}
	return names
}

// faqFields lists the fields of the editor of an existing FAQ. Without JavaScript, a new FAQ is previewed
// at a route that the two share.
func faqFields(r *http.Request, _ *session.Identity) []string {
	if r.PathValue("slug") == "" && !r.PostForm.Has("old") {
		return nil
	}
	return strings.Fields("old was updated question answer also topics language owner review")
}

// detailsFields lists the fields of Library details.
func detailsFields(*http.Request, *session.Identity) []string {
	names := []string{"seen"}
	for _, s := range desk.Settings() {
		if s.Page == "/details" {
			names = append(names, s.Name)
		}
	}
	return names
}

// settingFields lists the field of a setting's form, unless that is a checkbox. The confirmation
// page for some settings sends back, in "waiting", a form that was checked already.
func settingFields(r *http.Request, _ *session.Identity) []string {
	s, _ := desk.SettingNamed(r.PathValue("name"))
	isCheckbox := s.Kind == desk.SwitchKind || s.Name == desk.StaffDomainSetting
	if s.Page == "" || isCheckbox || (s.NeedsReauth && r.PostForm.Has("waiting")) {
		return nil
	}
	return []string{"value"}
}
