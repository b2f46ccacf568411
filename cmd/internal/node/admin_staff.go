// SPDX-License-Identifier: Apache-2.0

package node

import (
	"cmp"
	"context"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/ctl"
	"refdesk/gateway/account"
	"refdesk/gateway/manage"
)

// StaffArgs are the arguments of "staff add", "staff set" (which leaves what is empty) and "staff disable".
type StaffArgs struct {
	Account     string
	Name        string   // default: the account
	PublicName  string   // default: the first word of Name
	Role        string   // default: operator
	Departments []string // default: the desk's default department
	Email       string   // where invitations go
	NoEmail     bool     // remove that address
	NoDevice    bool     // make no device password
	Enable      bool     // let somebody who is disabled in again
}

// StaffResult is a row of "staff list".
type StaffResult struct {
	Account, Name, Role string
	Departments         []string
	State               string // "available", "away", "offline", "disabled"
	Devices             []string
	Address             string `json:",omitempty"` // on the library's own XMPP server, if chats ring there
	Waits               bool   `json:",omitempty"` // they have written to the desk from there, and wait to be connected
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
	Account               string `json:",omitempty"` // of somebody new, as the desk writes it
	JID, Device, Password string
	Address               string `json:",omitempty"` // on the library's own XMPP server, if there is one
	Bot                   string `json:",omitempty"` // whose contact request they accept there
	Unconnected           bool   `json:",omitempty"` // nobody has said yet that Address is theirs
}

// NewPassword returns a random password that people can type.
func NewPassword() string { return account.NewPassword() }

func (n *Node) addStaff(ctx context.Context, a StaffArgs) (d DeviceResult, err error) {
	if a.Departments == nil {
		if a.Departments, err = n.defaultDepartment(ctx); err != nil {
			return d, err
		}
	}
	p, err := n.manager().AddStaff(ctx, manage.Person{
		Account: a.Account, Name: cmp.Or(a.Name, a.Account), PublicName: a.PublicName, Email: a.Email, Role: cmp.Or(a.Role, desk.RoleOperator.String()),
		Departments: a.Departments,
	})
	if err != nil || a.NoDevice {
		return d, err
	}
	if n.component == nil || n.streams != nil {
		d, err = n.device(ctx, DeviceArgs{Account: p.Account})
	}
	if d.Account = p.Account; n.component != nil && err == nil {
		d.Bot = "desk@" + n.cfg.ChatDomain()
		err = n.store.View(ctx, adminActor(), func(r desk.Reader) error {
			var state desk.AddressState
			d.Address, state = n.libraryAddress(r, p.Account)
			d.Unconnected = state != desk.AddressConnected
			return nil
		})
	}
	return d, err
}

func (n *Node) listStaff(r desk.Reader, _ struct{}) ([]StaffResult, error) {
	out := []StaffResult{}
	now := desk.At(time.Now())
	for _, p := range r.StaffList() {
		row := StaffResult{Account: p.Account, Name: p.Name, Role: p.Role.String(), Departments: p.Departments}
		reach := r.Availability(p.Account, now)
		row.State = [...]string{desk.Unavailable: "offline", desk.Away: "away", desk.Available: "available"}[reach]
		if p.Disabled {
			row.State = "disabled"
		}
		for _, d := range r.Devices(p.Account) {
			row.Devices = append(row.Devices, d.Name)
		}
		address, state := n.libraryAddress(r, p.Account)
		if row.Waits = state == desk.AddressWaiting; state == desk.AddressConnected {
			row.Address = address
		}
		out = append(out, row)
	}
	return out, nil
}

// setStaff changes what is given about somebody.
func (n *Node) setStaff(ctx context.Context, a StaffArgs) (StaffResult, error) {
	p, err := n.manager().ChangeStaff(ctx, a.Account, func(p *manage.Person) {
		p.Name, p.PublicName, p.Email, p.Role = cmp.Or(a.Name, p.Name), cmp.Or(a.PublicName, p.PublicName), cmp.Or(a.Email, p.Email), cmp.Or(a.Role, p.Role)
		if a.NoEmail {
			p.Email = ""
		}
		if p.Disabled = p.Disabled && !a.Enable; a.Departments != nil {
			p.Departments = a.Departments
		}
	})
	if err != nil {
		return StaffResult{}, err
	}
	return StaffResult{Account: p.Account, Name: p.Name, Role: p.Role.String(), Departments: p.Departments}, nil
}

func (n *Node) disableStaff(ctx context.Context, a StaffArgs) (any, error) {
	_, err := n.manager().DisableStaff(ctx, a.Account)
	return nil, err
}

// PasswordArgs are the arguments of "staff password".
type PasswordArgs struct{ Account, Password string }

// setPassword gives an account its first password for the staff pages.
func (n *Node) setPassword(ctx context.Context, a PasswordArgs) (any, error) {
	err := n.store.View(ctx, n.actor(), func(r desk.Reader) error {
		if _, err := r.WebPassword(a.Account); err == nil {
			return &desk.Error{Code: desk.Exists, Field: "password"}
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	hash, err := account.HashWebPassword(a.Password)
	if err != nil {
		return nil, &ctl.Error{Code: "invalid", Text: strings.TrimPrefix(err.Error(), "account: ")}
	}
	return nil, n.doAsAdmin(ctx, &desk.SetWebPassword{Account: a.Account, PHC: hash})
}

// InviteArgs are the arguments of "staff invite".
type InviteArgs struct {
	Account string
	Email   string // becomes the person's address; "" = the one that is known
	Reset   bool   // for somebody who has a password and forgot it
	Show    bool   // mail nothing
}

// InviteResult is the answer to "staff invite".
type InviteResult = manage.Invitation

// invite creates a one-time link for somebody's first sign-in, and mails it if there is an address.
func (n *Node) invite(ctx context.Context, a InviteArgs) (InviteResult, error) {
	m, kind := n.manager(), desk.LinkInvite
	p, err := m.Staff(ctx, a.Account)
	if err == nil && a.Email != "" && a.Email != p.Email {
		_, err = m.ChangeStaff(ctx, p.Account, func(p *manage.Person) { p.Email = a.Email })
	}
	if err != nil {
		return InviteResult{}, err
	}
	if a.Reset {
		kind = desk.LinkReset
	}
	return m.Invite(ctx, p.Account, kind, !a.Show)
}

// device creates a device password, or revokes one.
func (n *Node) device(ctx context.Context, a DeviceArgs) (DeviceResult, error) {
	m := n.manager()
	p, err := m.Staff(ctx, a.Account)
	switch {
	case err != nil:
		return DeviceResult{}, err
	case a.Revoke:
		return DeviceResult{}, m.RevokeDevice(ctx, p.Account, a.Name)
	}
	d, err := m.AddDevice(ctx, p.Account, manage.Device{Name: a.Name, Password: a.Password})
	return DeviceResult{JID: p.Account + "@" + n.cfg.Desk.Domain, Device: d.Name, Password: d.Password}, err
}

// NamesakeArgs are the arguments of "staff decide".
type NamesakeArgs struct {
	Account string
	Subject string // "" = the account's only namesake
	Same    bool
}

func (n *Node) listNamesakes(ctx context.Context, _ struct{}) ([]*desk.Namesake, error) {
	return desk.Get(ctx, n.store, n.actor(), func(r desk.Reader) []*desk.Namesake { return r.Namesakes("") })
}

func (n *Node) decideNamesake(ctx context.Context, a NamesakeArgs) (string, error) {
	return n.manager().DecideNamesake(ctx, a.Account, a.Subject, a.Same)
}
