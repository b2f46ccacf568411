// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"context"
	"slices"
	"strings"

	"refdesk/cluster/desk"
)

// Patrons is the patron directory.
type Patrons interface {
	HasEmail(ctx context.Context, address string) (bool, error)
}

// ticketAddress returns what a patron may see of the address that their ticket is answered at, and
// whether to offer a correction. Anyone can chat under any name, so an address that the patron did not
// give is omitted if the desk knows it, and otherwise abbreviated unless it is a typo of theirs.
func (s *Service) ticketAddress(ctx context.Context, number uint64) (shown string, mistyped bool, err error) {
	var address desk.TicketAddress
	var given []string
	err = s.store.View(ctx, desk.NodeActor(s.cfg.Node), func(rd desk.Reader) error {
		address = rd.TicketAddressOf(number)
		if address.Email != "" {
			given = rd.PatronEmailAddresses(number)
		}
		return nil
	})

	email := strings.ToLower(address.Email)
	switch {
	case err != nil || email == "":
		return "", false, err
	case slices.Contains(given, email):
		return address.Email, false, nil
	case address.Elsewhere || s.mayBeInDirectory(ctx, email):
		return "", false, nil
	case slices.ContainsFunc(given, func(own string) bool { return isTypoOf(own, email) }):
		return address.Email, address.Correctable, nil
	}

	_, domain, _ := strings.Cut(email, "@")
	return string([]rune(email)[0]) + "•••@" + domain, false, nil
}

// pendingAddress returns the address that a patron gave if staff have not approved it for the ticket.
func (s *Service) pendingAddress(ctx context.Context, number uint64) (string, error) {
	return desk.Read(ctx, s.store, desk.NodeActor(s.cfg.Node), func(rd desk.Reader) (string, error) {
		chat, err := rd.Chat(number)
		if err != nil || !rd.AddressAwaitsStaff(number) {
			return "", err
		}
		return chat.Email, nil
	})
}

// addressReplaced reports whether staff have set or removed the address of a chat or its ticket, so that any
// address that the patron entered is out of use.
func (s *Service) addressReplaced(ctx context.Context, number uint64) (bool, error) {
	return desk.Read(ctx, s.store, desk.NodeActor(s.cfg.Node), func(rd desk.Reader) (bool, error) {
		chat, err := rd.Chat(number)
		if err != nil {
			return false, err
		}
		if chat.Email == "" {
			return chat.EmailRemoved(), nil
		}

		reply := rd.ReplyAddress(chat)
		changedOnTicket := reply.Ticket != 0 && !reply.Proposed
		return !chat.EmailFromPatron || changedOnTicket, nil
	})
}

// owesNoEmail is desk.Reader.OwesNoEmail for a chat's number.
func (s *Service) owesNoEmail(ctx context.Context, number uint64) (bool, error) {
	return desk.Read(ctx, s.store, desk.NodeActor(s.cfg.Node), func(rd desk.Reader) (bool, error) {
		chat, err := rd.Chat(number)
		return err == nil && rd.OwesNoEmail(chat), err
	})
}

// mayBeInDirectory is also true if the directory cannot be read, which its own job reports.
func (s *Service) mayBeInDirectory(ctx context.Context, email string) bool {
	if s.cfg.Patrons == nil {
		return false
	}
	listed, err := s.cfg.Patrons.HasEmail(ctx, email)
	return listed || err != nil
}

// isTypoOf reports whether copied differs from own in one place. Before the @, that is one byte or two
// swapped ones, so that a guess reveals little. After it, it can be as much as a missing ".com".
func isTypoOf(own, copied string) bool {
	localPart, _, _ := strings.Cut(own, "@")
	inDomain := strings.HasPrefix(copied, localPart+"@")

	for own != "" && copied != "" && own[0] == copied[0] {
		own = own[1:]
		copied = copied[1:]
	}
	for own != "" && copied != "" && own[len(own)-1] == copied[len(copied)-1] {
		own = own[:len(own)-1]
		copied = copied[:len(copied)-1]
	}

	if inDomain {
		return len(own) <= 4 && len(copied) <= 3
	}
	swapped := len(own) == 2 && copied == own[1:]+own[:1]
	return swapped || (len(own) <= 1 && len(copied) <= 1)
}
