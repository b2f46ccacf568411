// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"refdesk/bridge/mail"
	"refdesk/bridge/mail/mimeparse"
	"refdesk/cluster/desk"
)

// sharedMailbox tells apart the departments whose email arrives in one mailbox. Its zero value, for the
// listener, names none.
type sharedMailbox struct {
	departments []string
	domains     []string // where DEPARTMENT@domain is a department's address
	own         []string // the mailbox's own addresses, which are used for all its departments
}

// sharedMailboxOf returns the departments that an email in a mailbox may be for, and their addresses.
func (ib *Inbox) sharedMailboxOf(ctx context.Context, e Envelope, all departments) (sharedMailbox, error) {
	box := sharedMailbox{domains: []string{ib.cfg.Domain}, own: []string{ib.cfg.Address, e.Mailbox}}
	if len(ib.cfg.Departments) > 0 {
		box.departments = ib.cfg.Departments
		box.domains = append(box.domains, domainOf(mimeparse.Address{Addr: ib.cfg.Address}))
		return box, nil
	}
	if e.Department != "" { // the listener delivers a copy to each department
		return sharedMailbox{}, nil
	}

	// An account without departments serves those that have no account.
	accounts, err := desk.Get(ctx, ib.store, desk.NodeActor(ib.cfg.Node), desk.Reader.MailAccounts)
	if err != nil {
		return sharedMailbox{}, fmt.Errorf("read the mail accounts: %w", err)
	}

	box.departments = slices.Clone(all)
	for _, a := range accounts {
		box.departments = slices.DeleteFunc(box.departments, func(id string) bool { return slices.Contains(a.Departments, id) })
	}
	return box, nil
}

// departmentAt returns the department that an address names, or "".
func (b sharedMailbox) departmentAt(addr string) string {
	for _, domain := range b.domains {
		if a, ok := parseAddress(addr, domain); ok && slices.Contains(b.departments, a.local) {
			return a.local
		}
	}
	return ""
}

// isOwn reports whether addr is the mailbox's address or login, ignoring any +tag.
func (b sharedMailbox) isOwn(addr string) bool {
	domain := domainOf(mimeparse.Address{Addr: addr})
	a, ok := parseAddress(addr, domain)
	return ok && slices.ContainsFunc(b.own, func(own string) bool {
		return strings.EqualFold(own, a.local+"@"+domain) || strings.EqualFold(own, a.local)
	})
}

// addressees lists the departments that m names: in To, in Cc, and then in the envelope, as after a Bcc.
//
// The mailbox's own address may be named after a department. It is in the envelope of every email, and
// replies for all departments go to it, so there it counts only for a new question that names no other.
func (b sharedMailbox) addressees(m *mail.Message, isReply bool) (named []string) {
	add := func(recipients []mimeparse.Address, withOwn bool) {
		for _, to := range recipients {
			department := b.departmentAt(to.Addr)
			if department != "" && !slices.Contains(named, department) && (withOwn || !b.isOwn(to.Addr)) {
				named = append(named, department)
			}
		}
	}

	add(slices.Concat(m.To, m.Cc), !isReply)
	add(m.Recipients(), false)
	if len(named) == 0 {
		add(m.Recipients(), !isReply)
	}
	return named
}

// route sets the departments that an email is for. It leaves Group alone, because the stored
// deduplication keys and Message-IDs depend on it.
func (ib *Inbox) route(x *ingest, m *mail.Message, box sharedMailbox) {
	isReply := slices.ContainsFunc(x.Candidates, func(c desk.MailCandidate) bool { return c.Ticket != 0 })
	x.Addressees = box.addressees(m, isReply)
	if len(ib.cfg.Departments) > 0 && len(x.Addressees) > 0 { // otherwise forMessage has chosen
		x.Department = x.Addressees[0]
	}

	if len(box.departments) == 0 && ib.isBesideReplyAddress(x, m) {
		x.Addressees = []string{x.Department}
	}

	// A department is not a Cc, or it would be sent the answer.
	x.Cc = slices.DeleteFunc(x.Cc, func(addr string) bool { return box.departmentAt(addr) != "" })
}

// isBesideReplyAddress reports whether the listener has received x for one department, and for a ticket's
// reply address in another. Both copies have the token, so Apply would take either for the ordinary reply.
func (ib *Inbox) isBesideReplyAddress(x *ingest, m *mail.Message) bool {
	hasToken := slices.ContainsFunc(x.Candidates, func(c desk.MailCandidate) bool { return c.Kind == desk.ByToken })

	named := false
	for _, to := range m.Recipients() {
		if a, ok := parseAddress(to.Addr, ib.cfg.Domain); ok && a.local == x.Department {
			if a.tag != "" {
				return false
			}
			named = true
		}
	}
	return hasToken && named
}
