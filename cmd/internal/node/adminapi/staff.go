// SPDX-License-Identifier: Apache-2.0

package adminapi

import (
	"cmp"
	"context"
	"errors"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/replica"
	"refdesk/gateway/auth"
	"refdesk/gateway/ops/adminops"
)

// StaffArgs are the arguments of "staff add", "staff set" and "staff disable". For "staff set",
// empty fields are left unchanged.
type StaffArgs struct {
	Account     string
	Name        string   // default: the account
	PublicName  string   // default: the first word of Name
	Role        string   // default: operator
	Departments []string // default: the desk's default department
	Email       string   // receives invitations
	NoEmail     bool     // remove the email address
	NoDevice    bool     // don't create a device password
	Enable      bool     // re-enable a disabled account

	NoPublicName bool `json:",omitempty"` // reset PublicName to its default
}

// StaffResult is a row of "staff list".
type StaffResult struct {
	Account, Name, Role string
	Departments         []string
	State               string // "available", "away", "offline", "disabled"
	Devices             []string
	Address             string `json:",omitempty"` // linked JID on the external XMPP server
	Waits               bool   `json:",omitempty"` // a request to link a JID is pending
	CannotSignIn        bool   `json:",omitempty"` // to the staff pages
	Effects             string `json:",omitempty"` // what "staff set" or "staff disable" affected
}

// DeviceArgs are the arguments of "staff device".
type DeviceArgs struct {
	Account  string
	Name     string // default: device N
	Password string // default: a random one
	Revoke   bool
}

// DeviceResult is a new device password.
type DeviceResult struct {
	Account               string `json:",omitempty"` // normalized name of a new account
	JID, Device, Password string
	Address               string `json:",omitempty"` // JID on the external XMPP server, if any
	Bot                   string `json:",omitempty"` // JID whose subscription request the user must accept
	Unconnected           bool   `json:",omitempty"` // Address is not linked to the account yet
	LocalOnly             bool   `json:",omitempty"` // other machines cannot reach this node's XMPP ports
}

// NewPassword returns a random password that is easy to type.
func NewPassword() string { return auth.NewPassword() }

func (s *Server) addStaff(ctx context.Context, a StaffArgs) (d DeviceResult, err error) {
	if a.Departments == nil {
		a.Departments, err = s.defaultDepartment(ctx)
		if err != nil {
			return d, err
		}
	}

	p, err := s.manager().AddStaff(ctx, adminops.Person{
		Account:     a.Account,
		Name:        cmp.Or(a.Name, a.Account),
		PublicName:  a.PublicName,
		Email:       a.Email,
		Role:        cmp.Or(a.Role, desk.RoleOperator.String()),
		Departments: a.Departments,
	})
	if err != nil || a.NoDevice {
		return d, err
	}

	if s.Link.Component == nil || s.BuiltinXMPP {
		d, err = s.device(ctx, DeviceArgs{Account: p.Account})
	}

	d.Account = p.Account
	if s.Link.Component != nil && err == nil {
		d.Bot = "desk@" + s.Config.ChatDomain()
		err = s.Store.View(ctx, replica.Admin(), func(r desk.Reader) error {
			var state desk.AddressState
			d.Address, state = s.externalJID(r, p.Account)
			d.Unconnected = state != desk.AddressConnected
			return nil
		})
	}

	return d, err
}

func (s *Server) listStaff(r desk.Reader, _ struct{}) ([]StaffResult, error) {
	out := []StaffResult{}
	issuers := s.Issuers()
	now := desk.TimeOf(s.Store.Now())
	for _, p := range r.StaffList() {
		row := StaffResult{Account: p.Account, Name: p.Name, Role: p.Role.String(), Departments: p.Departments}
		row.CannotSignIn = !r.CanSignIn(p.Account, issuers)
		reach := r.Availability(p.Account, now)
		if duty, _, err := r.Duty(p.Account, now); err == nil && duty == desk.DutyOff {
			reach = desk.Unavailable
		}
		row.State = [...]string{desk.Unavailable: "offline", desk.Away: "away", desk.Available: "available"}[reach]
		if p.Disabled {
			row.State = "disabled"
		}

		for _, d := range r.Devices(p.Account) {
			row.Devices = append(row.Devices, d.Name)
		}

		address, state := s.externalJID(r, p.Account)
		row.Waits = state == desk.AddressWaiting
		if state == desk.AddressConnected {
			row.Address = address
		}
		out = append(out, row)
	}

	return out, nil
}

// setStaff updates an account with the non-empty fields of a.
func (s *Server) setStaff(ctx context.Context, a StaffArgs) (StaffResult, error) {
	p, effects, err := s.manager().ChangeStaff(ctx, a.Account, func(p *adminops.Person) {
		p.Name = cmp.Or(a.Name, p.Name)
		p.PublicName = cmp.Or(a.PublicName, p.PublicName)
		p.Email = cmp.Or(a.Email, p.Email)
		p.Role = cmp.Or(a.Role, p.Role)
		if a.NoPublicName {
			p.PublicName = ""
		}
		if a.NoEmail {
			p.Email = ""
		}
		p.Disabled = p.Disabled && !a.Enable
		if a.Departments != nil {
			p.Departments = a.Departments
		}
	})
	if err != nil {
		return StaffResult{}, err
	}

	return StaffResult{Account: p.Account, Name: p.Name, Role: p.Role.String(), Departments: p.Departments, Effects: effects}, nil
}

func (s *Server) disableStaff(ctx context.Context, a StaffArgs) (StaffResult, error) {
	effects, err := s.manager().DisableEffects(ctx, a.Account)
	if err != nil {
		return StaffResult{}, err
	}

	_, err = s.manager().DisableStaff(ctx, a.Account)
	return StaffResult{Effects: effects}, err
}

// PasswordArgs are the arguments of "staff password".
type PasswordArgs struct{ Account, Password string }

// setPassword sets an account's initial web password. It fails if there is one already.
func (s *Server) setPassword(ctx context.Context, a PasswordArgs) (any, error) {
	err := s.Store.View(ctx, s.Store.Actor(), func(r desk.Reader) error {
		if _, err := r.WebPassword(a.Account); err == nil {
			return &desk.Error{Code: desk.Exists, Field: desk.FieldPassword}
		}
		return nil
	})
	if err != nil {
		return nil, err
	}

	hash, err := auth.HashWebPassword(a.Password)
	if err != nil {
		return nil, &ctl.Error{Code: "invalid", Text: strings.TrimPrefix(err.Error(), "account: ")}
	}
	return nil, s.Store.DoAsAdmin(ctx, &desk.SetWebPassword{Account: a.Account, PHC: hash})
}

// InviteArgs are the arguments of "staff invite".
type InviteArgs struct {
	Account string
	Email   string // if set, replaces the account's email address
	Reset   bool   // create a password reset link
	Show    bool   // return the link without emailing it
}

// InviteResult is the result of "staff invite".
type InviteResult = adminops.Invitation

// invite creates a one-time sign-in link and emails it if the account has an email address.
func (s *Server) invite(ctx context.Context, a InviteArgs) (InviteResult, error) {
	m := s.manager()
	kind := desk.LinkInvite
	var warning string
	p, err := m.Staff(ctx, a.Account)
	if err == nil && a.Email != "" && a.Email != p.Email {
		_, warning, err = m.ChangeStaff(ctx, p.Account, func(p *adminops.Person) { p.Email = a.Email })
	}
	if err != nil {
		return InviteResult{}, err
	}
	if a.Reset {
		kind = desk.LinkReset
	}

	inv, err := m.Invite(ctx, p.Account, kind, !a.Show)
	inv.Warning = warning
	return inv, err
}

// device creates a device password, or revokes one.
func (s *Server) device(ctx context.Context, a DeviceArgs) (DeviceResult, error) {
	m := s.manager()
	p, err := m.Staff(ctx, a.Account)
	switch {
	case err != nil:
		return DeviceResult{}, err
	case a.Revoke:
		return DeviceResult{}, m.RevokeDevice(ctx, p.Account, a.Name)
	}

	d, err := m.AddDevice(ctx, p.Account, adminops.Device{Name: a.Name, Password: a.Password})
	return DeviceResult{
		JID:       p.Account + "@" + s.Config.Desk.Domain,
		Device:    d.Name,
		Password:  d.Password,
		LocalOnly: s.Config.XMPP.LocalOnly(),
	}, err
}

// UsernameConflictArgs are the arguments of "staff decide".
type UsernameConflictArgs struct {
	Account string
	Subject string // may be empty if the account has only one username conflict
	Same    bool
}

func (s *Server) listUsernameConflicts(ctx context.Context, _ struct{}) ([]*desk.UsernameConflict, error) {
	return desk.Get(ctx, s.Store, s.Store.Actor(), func(r desk.Reader) []*desk.UsernameConflict { return r.UsernameConflicts("") })
}

func (s *Server) resolveUsernameConflict(ctx context.Context, a UsernameConflictArgs) (string, error) {
	outcome, err := s.manager().ResolveUsernameConflict(ctx, a.Account, a.Subject, a.Same)
	if a.Same {
		return outcome, err
	}

	hint := s.stillLinkedHint(ctx, a.Account)
	if refusal, ok := errors.AsType[*adminops.ValidationError](err); ok && refusal.Code == desk.NotFound {
		refusal.Text += hint
	}
	return outcome + hint, err
}

// stillLinkedHint is for an admin who may have meant an account's linked user instead of a conflict. It
// returns "" if there is none, or if the account cannot be read.
func (s *Server) stillLinkedHint(ctx context.Context, input string) string {
	p, err := s.manager().Staff(ctx, input)
	if err != nil {
		return ""
	}

	linked, err := desk.Get(ctx, s.Store, s.Store.Actor(), func(r desk.Reader) []*desk.Identity { return r.IdentitiesOf(p.Account) })
	if err != nil || len(linked) == 0 {
		return ""
	}
	return " The campus account " + cmp.Or(linked[0].Login, p.Account) + " is still linked. To unlink it, add --wrong-person or --same-person."
}

// UnlinkArgs are the arguments of "staff unlink".
type UnlinkArgs = adminops.Unlink

func (s *Server) unlink(ctx context.Context, a UnlinkArgs) (string, error) {
	return s.manager().Unlink(ctx, a)
}

func (s *Server) previewCampusOnly(ctx context.Context) ([]*desk.Staff, error) {
	return s.manager().PreviewCampusOnly(ctx)
}
