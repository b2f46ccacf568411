// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"context"
	"slices"
	"strings"

	"refdesk/bridge/mail"
	"refdesk/bridge/mail/mimeparse"
	"refdesk/cluster/desk"
)

// forwardedAuthor returns the author of the question that m forwards. If staff forward a staff member's
// email, that is the first author quoted below it who is eligible and not staff, if there is one.
func (ib *Inbox) forwardedAuthor(ctx context.Context, m *mail.Message, eligible func(mimeparse.Address) bool) mimeparse.Address {
	original := m.ForwardedFrom()
	if original.Addr == "" && !m.IsForward() {
		return original
	}

	staff := ib.readStaff(ctx)
	if !staff.has(m.FromAddress().Addr) {
		return original
	}

	authors := m.QuotedAuthors()
	i := slices.IndexFunc(authors, func(a mimeparse.Address) bool { return strings.EqualFold(a.Addr, original.Addr) })
	if i < 0 {
		return original
	}

	// Outlook may give only the name of someone in the same organisation.
	name := authors[i].Name
	namesStaff := original.Addr == "" && i == 0 && (name == m.FromAddress().Name || staff.hasName(name))
	if !staff.has(original.Addr) && !namesStaff {
		return original
	}

	for _, a := range authors[i+1:] {
		if eligible(a) && !staff.has(a.Addr) {
			return a
		}
	}
	return original
}

// activeStaff lists the accounts that are not disabled.
type activeStaff []*desk.Staff

// readStaff returns nobody after a read error.
func (ib *Inbox) readStaff(ctx context.Context) activeStaff {
	all, err := desk.Get(ctx, ib.store, desk.NodeActor(ib.cfg.Node), desk.Reader.StaffList)
	if err != nil {
		return nil
	}
	return slices.DeleteFunc(all, func(p *desk.Staff) bool { return p.Disabled })
}

func (all activeStaff) has(address string) bool {
	return slices.ContainsFunc(all, func(p *desk.Staff) bool { return sameMailbox(p.Email, address) })
}

func (all activeStaff) hasName(name string) bool {
	return slices.ContainsFunc(all, func(p *desk.Staff) bool { return strings.EqualFold(p.Name, name) })
}
