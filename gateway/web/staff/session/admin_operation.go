// SPDX-License-Identifier: Apache-2.0

package session

import (
	"cmp"
	"context"
	"net/http"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/auth/signon"
	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/web/staff/form"
)

// AdminManager returns an adminops.Manager for admin operations as actor, without an idempotency key.
func (s *Service) AdminManager(actor desk.Actor) adminops.Manager {
	m := s.Manager(actor, desk.IdempotencyKey{})
	m.URL = s.URL()
	m.Mailer = s.Mailer
	m.Issuers = s.Issuers()
	m.GroupRoles = len(s.Rules().Roles) > 0
	m.GroupDepartments = len(s.Rules().Departments) > 0
	m.MailStatus = s.MailStatus
	return m
}

// FormManager is like AdminManager, but uses the submitted form's idempotency key.
func (s *Service) FormManager(r *http.Request, who *Identity) adminops.Manager {
	m := s.AdminManager(who.Actor)
	m.Key = cmp.Or(who.Key(r.PostFormValue("key")), m.Key)
	return m
}

// IsStaleForm reports whether the records have changed since the form was rendered, so that saving
// would overwrite another edit. A resubmission of an already applied form is not stale.
func (s *Service) IsStaleForm(r *http.Request, who *Identity, fingerprint string) bool {
	seen := r.PostFormValue("seen")
	return seen != "" && seen != fingerprint && !s.IsResubmitted(r, who)
}

// IsResubmitted reports whether the form's idempotency key has been used already.
func (s *Service) IsResubmitted(r *http.Request, who *Identity) bool {
	resubmitted, _ := desk.Get(r.Context(), s, s.Node(), func(rd desk.Reader) bool {
		return rd.Applied(who.Key(r.PostFormValue("key")))
	})
	return resubmitted
}

// CheckMail reports whether email to staff can be sent.
func (s *Service) CheckMail(ctx context.Context) (adminops.MailStatus, error) {
	return s.AdminManager(s.Node()).CheckMail(ctx)
}

// Issuers returns the configured OIDC and LDAP issuers.
func (s *Service) Issuers() []string { return signon.Issuers(s.Provider(), s.Directory()) }

// SaveSetting saves a setting as the user typed it, and redirects to the setting's page.
func (s *Service) SaveSetting(
	w http.ResponseWriter, r *http.Request, who *Identity, setting desk.SettingInfo, typed string,
) error {
	value, err := s.FormManager(r, who).SetSetting(r.Context(), setting, typed)
	if err != nil && setting.Label != "" { // show the form again with the submitted value
		return s.Render(w, r, who, "setting", Page{Title: setting.Label, Err: err, Data: &struct {
			form.ValidationError
			Name string
		}{Name: setting.Name}})
	}

	message := strings.ReplaceAll(setting.Set, "$value", value)
	if value == setting.Default {
		message = setting.Unset
	}
	return s.Finish(w, r, setting.Page, "Saved. "+message, err)
}
