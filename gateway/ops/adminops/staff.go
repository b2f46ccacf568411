// SPDX-License-Identifier: Apache-2.0

package adminops

import (
	"cmp"
	"context"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/auth"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/wording"
)

// Person is the unvalidated form or CLI input for a staff member.
type Person struct {
	Account     string
	Name        string
	PublicName  string // "" = the first word of Name
	Email       string
	Role        string
	Limit       string   // maximum concurrent chats; "" = unlimited
	Departments []string // IDs or names
	Disabled    bool
}

// PersonOf converts a staff record to form values.
func PersonOf(p *desk.Staff) Person {
	x := Person{p.Account, p.Name, p.PublicName, p.Email, p.Role.String(), "", p.Departments, p.Disabled}
	if p.Limit > 0 {
		x.Limit = strconv.FormatUint(p.Limit, 10)
	}
	return x
}

const maxChatLimit = 50

var staffMessages = errorMessages{
	"account":     "A username must be 1 to 64 characters long, using only a to z, digits, dots, dashes and underscores.",
	"name":        "Enter a name of at most 100 characters.",
	"public_name": "Enter the name shown to patrons, using at most 100 characters.",
	"email":       "Enter a valid email address, such as ana@library.example.",
	"role":        "Please choose a role: viewer, trainee, operator, lead or admin.",
	"limit":       fmt.Sprintf("The chat limit can be up to %d. Leave it empty for no limit.", maxChatLimit),
}

// normalizeID trims and lower-cases an account name, department ID or library ID.
func normalizeID(input string) string { return strings.ToLower(strings.TrimSpace(input)) }

// normalizeNewID is like normalizeID, but returns "" for an ID made only of dots, which can't be a
// URL path segment.
func normalizeNewID(input string) string { return normalizeID(onlyDots.ReplaceAllString(input, "")) }

var onlyDots = regexp.MustCompile(`^[\s.]*$`)

// Staff looks up a staff member by account name, ignoring case.
func (m Manager) Staff(ctx context.Context, input string) (*desk.Staff, error) {
	p, err := read(ctx, m, desk.Reader.StaffMember, normalizeID(input))
	if hasCode(err, desk.NotFound) {
		err = &ValidationError{
			Code:  desk.NotFound,
			Field: "account",
			Text:  fmt.Sprintf("There is no staff member with the username %.64s.", input),
		}
	}
	return p, err
}

// AddStaff adds a member of staff. They can't sign in until they are invited.
func (m Manager) AddStaff(ctx context.Context, input Person) (*desk.Staff, error) {
	p := &desk.Staff{Account: normalizeNewID(input.Account)}
	if err := m.fillStaff(ctx, p, input); err != nil {
		return nil, err
	}

	err := m.commit(ctx, &desk.SetStaff{Staff: *p, New: true}, staffMessages)
	switch {
	case hasCode(err, desk.Exists):
		err = &ValidationError{desk.Exists, "account", "That username is already taken: " + p.Account + "."}
	case hasCode(err, desk.NotAllowed) && len(p.Departments) == 0: // leads may add staff only to their own departments
		err = invalid("departments", "Please choose a department.")
	}
	return p, err
}

// ChangeStaff calls edit with a staff member's current values, then validates and stores the
// result. It describes the tickets, shifts and routes that the change affects, and whether campus
// groups will undo it. The description may be empty.
func (m Manager) ChangeStaff(ctx context.Context, account string, edit func(*Person)) (*desk.Staff, string, error) {
	before, err := m.Staff(ctx, account)
	if err != nil {
		return nil, "", err
	}

	p := *before
	input := PersonOf(before)
	edit(&input)
	if err := m.fillStaff(ctx, &p, input); err != nil {
		return nil, "", err
	}
	if m.isSelf(before) && p.Role != before.Role {
		return nil, "", invalid("role", "You can't remove your own admin role. Another admin can.")
	}

	effects, err := m.staffEffects(ctx, &p)
	if err != nil {
		return nil, "", err
	}

	warning, err := m.groupsWarningFor(ctx, before, &p)
	if err != nil {
		return nil, "", err
	}

	addressWarning, err := m.wrongAddressWarning(ctx, before, &p)
	if err != nil {
		return nil, "", err
	}

	warning = strings.TrimSpace(addressWarning + " " + warning)
	return &p, strings.TrimSpace(warning + " " + effects), m.commit(ctx, &desk.SetStaff{Staff: p}, staffMessages)
}

// DisableEffects describes what disabling an account would affect. The description may be empty.
func (m Manager) DisableEffects(ctx context.Context, account string) (string, error) {
	return m.staffEffects(ctx, &desk.Staff{Account: normalizeID(account), Disabled: true})
}

func (m Manager) staffEffects(ctx context.Context, next *desk.Staff) (string, error) {
	return desk.Get(ctx, m.Store, m.Actor, func(r desk.Reader) string { return wording.DepartureImpact(r.StaffDeparture(next)) })
}

// fillStaff normalises input into p and performs the validation that the desk doesn't. An unchanged
// email address is not revalidated.
func (m Manager) fillStaff(ctx context.Context, p *desk.Staff, input Person) (err error) {
	email := strings.TrimPrefix(strings.TrimSpace(input.Email), "mailto:") // may have been copied from a link
	limit, err := strconv.ParseUint(cmp.Or(strings.TrimSpace(input.Limit), "0"), 10, 64)
	p.Role = desk.ParseRole(normalizeID(input.Role))
	switch {
	case err != nil || limit > maxChatLimit:
		return staffMessages.invalid("limit")
	case email != p.Email && email != "" && !desk.ValidEmail(email):
		return staffMessages.invalid("email")
	case p.Role == 0:
		return staffMessages.invalid("role")
	}

	p.Name = wording.OneLine(input.Name)
	p.Email = email
	p.Limit = limit
	p.Disabled = input.Disabled
	first, _, _ := strings.Cut(p.Name, " ")
	p.PublicName = cmp.Or(wording.OneLine(input.PublicName), first)
	p.Departments, err = m.departmentIDs(ctx, "departments", input.Departments)
	return err
}

func (m Manager) isSelf(p *desk.Staff) bool {
	return m.Actor.Kind == desk.StaffKind && m.Actor.ID == p.Account
}

// DisableStaff disables an account and returns its record from before the change.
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

// LacksDepartment reports whether p may answer chats but belongs to no department. It is false for
// admins, who can add themselves.
func LacksDepartment(p *desk.Staff) bool {
	return !p.Disabled && p.Role >= desk.RoleTrainee && p.Role < desk.RoleAdmin && len(p.Departments) == 0
}

// AddStaffWithoutDepartment adds every staff member for whom LacksDepartment is true to department, and returns
// their number.
func (m Manager) AddStaffWithoutDepartment(ctx context.Context, department string) (n int, err error) {
	people, err := desk.Get(ctx, m.Store, m.Actor, desk.Reader.StaffList)
	if err != nil {
		return 0, err
	}

	for _, p := range people {
		if !LacksDepartment(p) {
			continue
		}

		join := func(x *Person) { x.Departments = []string{department} }
		if _, _, err := m.withoutKey().ChangeStaff(ctx, p.Account, join); err != nil {
			return n, err
		}
		n++
	}

	return n, nil
}

// LinkStaffJID links a staff member to a JID on the library's own XMPP server. Empty input means
// account@domain.
func (m Manager) LinkStaffJID(ctx context.Context, p *desk.Staff, domain, input string) (address string, err error) {
	x := &desk.SetStaffAddress{Account: p.Account}
	defaultJID := p.Account + "@" + domain
	msgs := errorMessages{
		"exists address": "Another staff member already uses that JID.",
		"address":        "Enter a JID such as ana@" + domain + ".",
	}
	j, err := xmpp.ParseJID(cmp.Or(strings.TrimSpace(input), defaultJID))
	if err != nil || j.Localpart() == "" || j.Resourcepart() != "" {
		return "", msgs.invalid("address")
	}

	address = j.String()
	if address != defaultJID {
		x.Address = address
	}
	return address, m.commit(ctx, x, msgs)
}

// UnlinkStaffJID records that account@domain on the library's own XMPP server does not belong to
// p.
func (m Manager) UnlinkStaffJID(ctx context.Context, p *desk.Staff) error {
	return m.commit(ctx, &desk.SetStaffAddress{Account: p.Account, Refuse: true}, nil)
}

// Device is a named password for an XMPP client. The plaintext password is never stored.
type Device struct {
	Name     string // "" = "device" and the next number
	Password string // "" = a random one
}

// AddDevice creates a device password for owner, and returns d with its defaults filled in.
func (m Manager) AddDevice(ctx context.Context, owner string, d Device) (Device, error) {
	existing, err := desk.Get(ctx, m.Store, m.Actor, func(r desk.Reader) []*desk.Device { return r.Devices(owner) })
	if err != nil {
		return d, err
	}

	d.Name = wording.OneLine(d.Name)
	for i := 1; d.Name == ""; i++ {
		name := fmt.Sprint("device ", i)
		if !slices.ContainsFunc(existing, func(x *desk.Device) bool { return x.Name == name }) {
			d.Name = name
		}
	}

	keys, random, err := auth.NewDevice(owner, d.Name, existing)
	if err == nil && d.Password != "" {
		keys, err = auth.Derive(owner, d.Name, d.Password, keys.Salt, int(keys.Iterations))
	}
	if err != nil {
		return d, err
	}

	d.Password = cmp.Or(d.Password, random)
	return d, m.withoutKey().commit(ctx, &desk.AddDevice{Device: *keys}, errorMessages{
		"exists name": "There is a device called “" + d.Name + "” already. Give this one another name.",
		"name":        "A device name can have at most 64 characters.",
	})
}

// RevokeDevice revokes a device password.
func (m Manager) RevokeDevice(ctx context.Context, owner, name string) error {
	return m.commit(ctx, &desk.RevokeDevice{Account: owner, Device: name}, nil)
}
