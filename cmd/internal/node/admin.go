// SPDX-License-Identifier: Apache-2.0

package node

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/ctl"
	"refdesk/gateway/account"
	"refdesk/gateway/wording"
)

// StaffArgs are the arguments of "staff add", "staff set" (which leaves what is empty) and "staff disable".
type StaffArgs struct {
	Account     string
	Name        string   // default: the account
	PublicName  string   // default: the first word of Name
	Role        string   // default: operator
	Departments []string // default: the desk's default department
	Email       string   // where invitations go
	New         bool     // refuse an account that exists
	NoDevice    bool     // make no device password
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
	JID, Device, Password string
	Address               string `json:",omitempty"` // on the library's own XMPP server, if there is one
	Bot                   string `json:",omitempty"` // whose contact request they accept there
	Unconnected           bool   `json:",omitempty"` // nobody has said yet that Address is theirs
}

// NewPassword returns a random password that people can type.
func NewPassword() string { return account.NewPassword() }

// adminTime limits how long an admin command waits for a majority.
const adminTime = 15 * time.Second

// handlers returns the table of admin commands.
func (n *Node) handlers() map[string]ctl.Handler {
	return map[string]ctl.Handler{
		"status":           handle(n.status),
		"reload":           handle(n.reloadFile),
		"backup":           handle(n.startBackup),
		"backup made":      handle(n.recordBackup),
		"verify":           handle(n.startVerify),
		"erase":            handle(n.startErasure),
		"erase count":      handle(n.startCount),
		"erase list":       handle(n.listErasures),
		"job":              handle(n.jobs.get),
		"join token":       handle(n.joinToken),
		"share files":      handle(n.startSharing),
		"leave":            handle(n.leave),
		"authority set":    handle(n.setAuthority),
		"key change":       handle(n.startKeyChange),
		"key change state": handle(n.keyChangeState),
		"department add":   handle(n.addDepartment),
		"department set":   handle(n.setDepartment),
		"department list":  handle(n.listDepartments),
		"library set":      handle(n.setLibrary),
		"library list":     handle(n.listLibraries),
		"library remove":   handle(n.removeLibrary),
		"rota get":         handle(n.getRota),
		"rota set":         handle(n.setRota),
		"rota try":         handle(n.tryRota),
		"setting set":      handle(n.setSetting),
		"setting get":      handle(n.setting),
		"faq add":          handle(n.addFAQ),
		"faq list":         handle(n.listFAQs),
		"faq picture":      handle(n.faqPicture),
		"upload":           handle(n.takeUpload),
		"import":           handle(n.importFile),
		"import undo":      handle(n.undoImport),
		"patrons list":     handle(n.listPatrons),
		"patrons remove":   handle(n.removePatron),
		"patrons clear":    handle(n.clearPatrons),

		"canned list":    handle(n.listCanned),
		"canned set":     handle(n.setCanned),
		"export person":  handle(n.exportPerson),
		"mail list":      handle(n.listMail),
		"mail add":       handle(n.addMail),
		"mail remove":    handle(n.removeMail),
		"mail test":      handle(n.testMail),
		"mail code":      handle(n.beginMailSignIn),
		"mail signed in": handle(n.finishMailSignIn),
		"mail pasted":    handle(n.finishMailPasted),
		"mail view":      handle(n.viewMailbox),
		"mail confirm":   handle(n.confirmMailbox),
		"webhook list":   handle(n.listWebhooks),
		"webhook add":    handle(n.addWebhook),
		"webhook test":   handle(n.testWebhook),
		"webhook remove": handle(n.removeWebhook),
		"staff add":      handle(n.addStaff),
		"staff set":      handle(n.setStaff),
		"staff invite":   handle(n.invite),
		"staff list":     handle(n.listStaff),
		"staff disable":  handle(n.disableStaff),
		"staff device":   handle(n.device),
		"staff address":  handle(n.staffAddress),
		"library link":   handle(n.linkStatus),
		"staff password": handle(n.setPassword),
	}
}

// handle returns a handler that decodes the arguments for f, and explains errors in words.
func handle[A, R any](f func(ctx context.Context, args A) (R, error)) ctl.Handler {
	return func(ctx context.Context, raw json.RawMessage) (any, error) {
		var args A
		if len(raw) > 0 {
			if err := json.Unmarshal(raw, &args); err != nil {
				return nil, &ctl.Error{Code: "invalid", Text: "the arguments don't have the form that this node knows; use the program of its version"}
			}
		}
		ctx, cancel := context.WithTimeout(ctx, adminTime)
		defer cancel()
		r, err := f(ctx, args)
		if err != nil {
			return nil, sentence(err)
		}
		return r, nil
	}
}

// sentence explains a refusal to an administrator.
func sentence(err error) error {
	var e *desk.Error
	if !errors.As(err, &e) {
		return err
	}
	return &ctl.Error{Code: string(e.Code), Text: wording.Refusal(e, nil)}
}

// asAdmin runs a command for whoever runs refdesk on this machine.
func (n *Node) asAdmin(ctx context.Context, c desk.Command) (desk.Reply, error) {
	return n.store.Do(ctx, once(adminActor(), c))
}

func (n *Node) doAsAdmin(ctx context.Context, c desk.Command) error {
	_, err := n.asAdmin(ctx, c)
	return err
}

func adminActor() desk.Actor { return desk.Actor{Kind: desk.AdminKind, ID: "local"} }

// once returns a request with a new key, so that the desk runs the command once even if the leader changes meanwhile.
func once(by desk.Actor, c desk.Command) desk.Request {
	return desk.Request{Actor: by, Key: desk.Key{Kind: desk.KeyAdmin, Principal: "command", ID: rand.Text()}, Command: c}
}

func (n *Node) setSetting(ctx context.Context, s desk.Setting) (any, error) {
	if s.Name == desk.AddressSetting {
		if s.Value = desk.CleanAddress(s.Value); s.Value != "" && !desk.ValidAddress(s.Value) {
			return nil, &desk.Error{Code: desk.Invalid, Field: s.Name}
		}
	}
	return nil, n.doAsAdmin(ctx, &desk.SetSetting{Setting: s})
}

// SettingName names a setting of the desk.
type SettingName struct{ Name string }

func (n *Node) setting(ctx context.Context, a SettingName) (s desk.Setting, err error) {
	s.Name = a.Name
	err = n.store.View(ctx, adminActor(), func(r desk.Reader) (err error) {
		s.Value, err = r.Setting(a.Name)
		return err
	})
	return s, err
}

func (n *Node) addStaff(ctx context.Context, a StaffArgs) (DeviceResult, error) {
	role := desk.ParseRole(a.Role)
	if a.Role != "" && role == 0 {
		return DeviceResult{}, fmt.Errorf("there is no role %q: viewer, trainee, operator, lead or admin", a.Role)
	}
	if role == 0 {
		role = desk.RoleOperator
	}
	if a.Name == "" {
		a.Name = a.Account
	}
	if a.PublicName == "" {
		a.PublicName, _, _ = strings.Cut(a.Name, " ")
	}
	all, err := n.listDepartments(ctx, struct{}{})
	if err != nil {
		return DeviceResult{}, err
	}
	if a.Departments == nil {
		a.Departments = defaultDepartment(all)
	} else if a.Departments, err = departmentIDs(all, a.Departments); err != nil {
		return DeviceResult{}, err
	}
	err = n.doAsAdmin(ctx, &desk.SetStaff{New: a.New, Staff: desk.Staff{
		Account: a.Account, Name: a.Name, PublicName: a.PublicName, Role: role, Departments: a.Departments, Email: a.Email,
	}})
	if errors.Is(err, &desk.Error{Code: desk.Exists}) {
		err = &ctl.Error{Code: string(desk.Exists), Text: fmt.Sprintf("there is a member of staff with the account %s already", a.Account)}
	}
	if err != nil || a.NoDevice {
		return DeviceResult{}, err
	}
	var d DeviceResult
	if n.component == nil || n.streams != nil {
		d, err = n.device(ctx, DeviceArgs{Account: a.Account})
	}
	if n.component != nil && err == nil {
		d.Bot = "desk@" + n.cfg.ChatDomain()
		err = n.store.View(ctx, adminActor(), func(r desk.Reader) (err error) {
			var state desk.AddressState
			d.Address, state, err = n.libraryAddress(r, a.Account)
			d.Unconnected = state != desk.AddressConnected
			return err
		})
	}
	return d, err
}

func (n *Node) listStaff(ctx context.Context, _ struct{}) ([]StaffResult, error) {
	out := []StaffResult{}
	now := desk.At(time.Now())
	err := n.store.View(ctx, adminActor(), func(r desk.Reader) error {
		people, err := r.StaffList()
		if err != nil {
			return err
		}
		for _, p := range people {
			row := StaffResult{Account: p.Account, Name: p.Name, Role: p.Role.String(), Departments: p.Departments}
			reach, err := r.Availability(p.Account, now)
			if err != nil {
				return err
			}
			row.State = [...]string{desk.Unavailable: "offline", desk.Away: "away", desk.Available: "available"}[reach]
			if p.Disabled {
				row.State = "disabled"
			}
			devices, err := r.Devices(p.Account)
			if err != nil {
				return err
			}
			for _, d := range devices {
				row.Devices = append(row.Devices, d.Name)
			}
			address, state, err := n.libraryAddress(r, p.Account)
			if err != nil {
				return err
			}
			if row.Waits = state == desk.AddressWaiting; state == desk.AddressConnected {
				row.Address = address
			}
			out = append(out, row)
		}
		return nil
	})
	return out, err
}

// setStaff changes what is given about somebody.
func (n *Node) setStaff(ctx context.Context, a StaffArgs) (StaffResult, error) {
	var p desk.Staff
	all, err := n.listDepartments(ctx, struct{}{})
	if err != nil {
		return StaffResult{}, err
	}
	err = n.store.View(ctx, adminActor(), func(r desk.Reader) error {
		known, err := r.StaffMember(a.Account)
		if err == nil {
			p = *known
		}
		return err
	})
	if errors.Is(err, &desk.Error{Code: desk.NotFound}) {
		err = &ctl.Error{Code: string(desk.NotFound), Text: fmt.Sprintf("there is no member of staff with the account %s; refdesk staff list shows them", a.Account)}
	}
	if err != nil {
		return StaffResult{}, err
	}
	if p.Role = cmp.Or(desk.ParseRole(a.Role), p.Role); a.Role != "" && desk.ParseRole(a.Role) == 0 {
		return StaffResult{}, fmt.Errorf("there is no role %q: viewer, trainee, operator, lead or admin", a.Role)
	}
	p.Name, p.PublicName, p.Email = cmp.Or(a.Name, p.Name), cmp.Or(a.PublicName, p.PublicName), cmp.Or(a.Email, p.Email)
	if a.Departments != nil {
		if p.Departments, err = departmentIDs(all, a.Departments); err != nil {
			return StaffResult{}, err
		}
	}
	err = n.doAsAdmin(ctx, &desk.SetStaff{Staff: p})
	return StaffResult{Account: p.Account, Name: p.Name, Role: p.Role.String(), Departments: p.Departments}, err
}

func (n *Node) disableStaff(ctx context.Context, a StaffArgs) (any, error) {
	return nil, n.doAsAdmin(ctx, &desk.DisableStaff{Account: a.Account})
}

// PasswordArgs are the arguments of "staff password".
type PasswordArgs struct{ Account, Password string }

// setPassword gives an account its first password for the staff pages.
func (n *Node) setPassword(ctx context.Context, a PasswordArgs) (any, error) {
	err := n.store.View(ctx, desk.NodeActor(n.cfg.Cluster.ID), func(r desk.Reader) error {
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

// InviteResult is a one-time link, and the address that it was mailed to, if it was.
type InviteResult struct {
	Link, Sent string
	Unsent     string `json:",omitempty"`        // the address that it would have been mailed to, if mail left this desk
	Problem    string `json:"Trouble,omitempty"` // what keeps the mail, in one line
}

// invite creates a one-time link for somebody's first sign-in, and mails it if there is an address.
func (n *Node) invite(ctx context.Context, a InviteArgs) (r InviteResult, err error) {
	var who desk.Staff
	err = n.store.View(ctx, adminActor(), func(r desk.Reader) error {
		p, err := r.StaffMember(a.Account)
		if err == nil {
			who = *p
		}
		return err
	})
	if err == nil && a.Email != "" && a.Email != who.Email {
		who.Email = a.Email
		err = n.doAsAdmin(ctx, &desk.SetStaff{Staff: who})
	}
	if err != nil {
		return r, err
	}
	kind := desk.LinkInvite
	if a.Reset {
		kind = desk.LinkReset
	}
	if a.Show {
		r.Link, err = n.pages.LinkWithoutMail(ctx, adminActor(), a.Account, kind)
		return r, err
	}
	link, sent, err := n.pages.Link(ctx, adminActor(), a.Account, kind)
	if err != nil {
		return r, err
	}
	r.Link = link
	if !sent {
		r.Unsent = who.Email
		return r, nil
	}
	post, err := mailer{n.mail}.post(ctx)
	r.Sent, r.Problem = who.Email, post.Problem
	return r, err
}

// device creates a device password, or revokes one.
func (n *Node) device(ctx context.Context, a DeviceArgs) (DeviceResult, error) {
	if a.Revoke {
		return DeviceResult{}, n.doAsAdmin(ctx, &desk.RevokeDevice{Account: a.Account, Device: a.Name})
	}
	var existing []*desk.Device
	err := n.store.View(ctx, adminActor(), func(r desk.Reader) (err error) {
		existing, err = r.Devices(a.Account)
		return err
	})
	if err != nil {
		return DeviceResult{}, err
	}
	if a.Name == "" {
		a.Name = freeName(existing)
	}
	d, password, err := account.NewDevice(a.Account, a.Name, existing)
	if err == nil && a.Password != "" {
		password = a.Password
		d, err = account.Derive(a.Account, a.Name, password, d.Salt, int(d.Iterations))
	}
	if err != nil {
		return DeviceResult{}, err
	}
	if err := n.doAsAdmin(ctx, &desk.AddDevice{Device: *d}); err != nil {
		return DeviceResult{}, err
	}
	return DeviceResult{JID: a.Account + "@" + n.cfg.Desk.Domain, Device: a.Name, Password: password}, nil
}

func freeName(existing []*desk.Device) string {
	for i := 1; ; i++ {
		name := fmt.Sprintf("device %d", i)
		if !slices.ContainsFunc(existing, func(d *desk.Device) bool { return d.Name == name }) {
			return name
		}
	}
}
