// SPDX-License-Identifier: Apache-2.0

package manage

import (
	"cmp"
	"context"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/account"
	"refdesk/gateway/wording"
	"refdesk/gateway/xmpp"
)

// Person is a member of staff as somebody types them.
type Person struct {
	Account     string
	Name        string
	PublicName  string // "" = the first word of Name
	Email       string
	Role        string
	Limit       string   // chats at once; "" = any number
	Departments []string // by short name or name
	Disabled    bool
}

// PersonOf returns a member of staff as a form shows them.
func PersonOf(p *desk.Staff) Person {
	x := Person{p.Account, p.Name, p.PublicName, p.Email, p.Role.String(), "", p.Departments, p.Disabled}
	if p.Limit > 0 {
		x.Limit = strconv.FormatUint(p.Limit, 10)
	}
	return x
}

const maxChatsAtOnce = 50

var personWords = words{
	"account":     "An account has 1 to 64 of the letters a to z, digits, dots, dashes and underscores.",
	"name":        "Please give a name, of at most 100 characters.",
	"public_name": "Please give the name that patrons read, of at most 100 characters.",
	"email":       "An e-mail address has an @ and no spaces, like ana@library.example.",
	"role":        "Please choose a role: viewer, trainee, operator, lead or admin.",
	"limit":       fmt.Sprintf("The number of chats at once can be up to %d. Leave it empty for no limit.", maxChatsAtOnce),
}

// shortName returns an account, or the short name of a department or a library, as the desk keeps it.
func shortName(typed string) string { return strings.ToLower(strings.TrimSpace(typed)) }

// newName is shortName for something new. It drops a name of dots alone, because no address of a page can end in one.
func newName(typed string) string { return shortName(onlyDots.ReplaceAllString(typed, "")) }

var onlyDots = regexp.MustCompile(`^[\s.]*$`)

// Staff finds a member of staff by their account, in any letter case.
func (m Manager) Staff(ctx context.Context, typed string) (*desk.Staff, error) {
	p, err := read(ctx, m, desk.Reader.StaffMember, shortName(typed))
	if is(err, desk.NotFound) {
		err = &Mistake{desk.NotFound, "account", fmt.Sprintf("There is no member of staff with the account %.64s.", typed)}
	}
	return p, err
}

// AddStaff adds a member of staff. They can't sign in until they are invited.
func (m Manager) AddStaff(ctx context.Context, typed Person) (*desk.Staff, error) {
	p := &desk.Staff{Account: newName(typed.Account)}
	if err := m.fillStaff(ctx, p, typed); err != nil {
		return nil, err
	}
	err := m.commit(ctx, &desk.SetStaff{Staff: *p, New: true}, personWords)
	switch {
	case is(err, desk.Exists):
		err = &Mistake{desk.Exists, "account", "There is somebody with that account already: " + p.Account + "."}
	case is(err, desk.NotAllowed) && len(p.Departments) == 0: // leads add people to their own
		err = invalid("departments", "Please choose a department.")
	}
	return p, err
}

// ChangeStaff changes a member of staff: edit gets them as they are.
func (m Manager) ChangeStaff(ctx context.Context, account string, edit func(*Person)) (*desk.Staff, error) {
	was, err := m.Staff(ctx, account)
	if err != nil {
		return nil, err
	}
	p, typed := *was, PersonOf(was)
	edit(&typed)
	if err := m.fillStaff(ctx, &p, typed); err != nil {
		return nil, err
	}
	if m.isSelf(was) && p.Role != was.Role {
		return nil, invalid("role", "You can't remove your own admin role. Another admin can.")
	}
	return &p, m.commit(ctx, &desk.SetStaff{Staff: p}, personWords)
}

// fillStaff tidies what was typed into a record, and checks what the desk doesn't. An address that stays as it is isn't checked again.
func (m Manager) fillStaff(ctx context.Context, p *desk.Staff, typed Person) (err error) {
	email := strings.TrimPrefix(strings.TrimSpace(typed.Email), "mailto:") // as it is copied from a link
	limit, err := strconv.ParseUint(cmp.Or(strings.TrimSpace(typed.Limit), "0"), 10, 64)
	p.Role = desk.ParseRole(shortName(typed.Role))
	switch {
	case err != nil || limit > maxChatsAtOnce:
		return personWords.invalid("limit")
	case email != p.Email && email != "" && !desk.ValidEmail(email):
		return personWords.invalid("email")
	case p.Role == 0:
		return personWords.invalid("role")
	}
	p.Name, p.Email, p.Limit, p.Disabled = wording.OneLine(typed.Name), email, limit, typed.Disabled
	first, _, _ := strings.Cut(p.Name, " ")
	p.PublicName = cmp.Or(wording.OneLine(typed.PublicName), first)
	p.Departments, err = m.departmentIDs(ctx, "departments", typed.Departments)
	return err
}

func (m Manager) isSelf(p *desk.Staff) bool {
	return m.Actor.Kind == desk.StaffKind && m.Actor.ID == p.Account
}

// DisableStaff shuts somebody out until an admin lets them in again. It returns them as they were.
func (m Manager) DisableStaff(ctx context.Context, account string) (*desk.Staff, error) {
	p, err := m.Staff(ctx, account)
	switch {
	case err != nil:
		return nil, err
	case m.isSelf(p):
		return nil, invalid("account", "You can't disable your own account. Another admin can.")
	}
	return p, m.commit(ctx, &desk.DisableStaff{Account: p.Account}, nil)
}

// LacksDepartment reports whether somebody could answer chats but belongs to no department. Admins don't count: they can add themselves.
func LacksDepartment(p *desk.Staff) bool {
	return !p.Disabled && p.Role >= desk.RoleTrainee && p.Role < desk.RoleAdmin && len(p.Departments) == 0
}

// PlaceStaff adds everybody who lacks a department to one, and returns how many they were.
func (m Manager) PlaceStaff(ctx context.Context, department string) (n int, err error) {
	people, err := desk.Get(ctx, m.Store, m.Actor, desk.Reader.StaffList)
	if err != nil {
		return 0, err
	}
	for _, p := range people {
		if !LacksDepartment(p) {
			continue
		}
		if _, err := m.anew().ChangeStaff(ctx, p.Account, func(x *Person) { x.Departments = []string{department} }); err != nil {
			return n, err
		}
		n++
	}
	return n, nil
}

// ConnectStaff says which address on the library's own XMPP server is somebody's; "" is their account's name at the server's domain.
func (m Manager) ConnectStaff(ctx context.Context, p *desk.Staff, domain, typed string) (address string, err error) {
	x, usual := &desk.SetStaffAddress{Account: p.Account}, p.Account+"@"+domain
	w := words{"exists address": "Somebody else has that address.", "address": "An XMPP address looks like ana@" + domain + "."}
	j, err := xmpp.ParseJID(cmp.Or(strings.TrimSpace(typed), usual))
	if err != nil || j.Localpart() == "" || j.Resourcepart() != "" {
		return "", w.invalid("address")
	}
	if address = j.String(); address != usual {
		x.Address = address
	}
	return address, m.commit(ctx, x, w)
}

// DisconnectStaff says that the account of somebody's name on the library's own XMPP server is somebody else's.
func (m Manager) DisconnectStaff(ctx context.Context, p *desk.Staff) error {
	return m.commit(ctx, &desk.SetStaffAddress{Account: p.Account, Refuse: true}, nil)
}

// Device is a chat program's password, which is stored nowhere.
type Device struct {
	Name     string // "" = "device" and the next number
	Password string // "" = a random one
}

// AddDevice gives somebody a password for a chat program, and returns it with its name.
func (m Manager) AddDevice(ctx context.Context, owner string, d Device) (Device, error) {
	existing, err := desk.Get(ctx, m.Store, m.Actor, func(r desk.Reader) []*desk.Device { return r.Devices(owner) })
	if err != nil {
		return d, err
	}
	d.Name = wording.OneLine(d.Name)
	for i := 1; d.Name == ""; i++ {
		if name := fmt.Sprint("device ", i); !slices.ContainsFunc(existing, func(x *desk.Device) bool { return x.Name == name }) {
			d.Name = name
		}
	}
	keys, random, err := account.NewDevice(owner, d.Name, existing)
	if err == nil && d.Password != "" {
		keys, err = account.Derive(owner, d.Name, d.Password, keys.Salt, int(keys.Iterations))
	}
	if err != nil {
		return d, err
	}
	d.Password = cmp.Or(d.Password, random)
	return d, m.anew().commit(ctx, &desk.AddDevice{Device: *keys}, words{
		"exists name": "There is a device called “" + d.Name + "” already. Give this one another name.",
		"name":        "The name of a device has at most 64 characters.",
	})
}

// RevokeDevice ends a chat program's password.
func (m Manager) RevokeDevice(ctx context.Context, owner, name string) error {
	return m.commit(ctx, &desk.RevokeDevice{Account: owner, Device: name}, nil)
}
