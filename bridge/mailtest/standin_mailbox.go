// SPDX-License-Identifier: Apache-2.0

package mailtest

import (
	"slices"
	"strings"
	"time"

	"github.com/emersion/go-imap/v2"
)

// account is a mailbox of a stand-in. Its fields are protected by StandIn.mu.
type account struct {
	address, password string
	folders           []*mailFolder
	validity          uint32 // the last UIDVALIDITY that was given
	sessions          int
	sendAs            []string // other addresses
}

// folderKind is a folder that every mailbox has.
type folderKind struct {
	name string
	attr imap.MailboxAttr // such as \Sent; "" = none
}

type mailFolder struct {
	name     string
	attr     imap.MailboxAttr
	validity uint32
	next     imap.UID
	items    []*item
}

// item is a message in a folder. Where folders are labels, several items have the same message.
type item struct {
	uid imap.UID
	*message
}

type message struct {
	raw    []byte
	spoilt bool // see Spoil
	date   time.Time
	flags  []imap.Flag
}

func newMessage(raw []byte, flags ...imap.Flag) *message {
	return &message{raw: raw, date: time.Now(), flags: flags}
}

func (a *account) create(name string) *mailFolder {
	a.validity++
	f := &mailFolder{name: name, validity: a.validity, next: 1}
	a.folders = append(a.folders, f)
	return f
}

// folder finds a folder by its name; nil = there is none. INBOX may be written in any case, or left out.
func (a *account) folder(name string) *mailFolder {
	if name == "" || strings.EqualFold(name, "INBOX") {
		name = "INBOX"
	}
	i := slices.IndexFunc(a.folders, func(f *mailFolder) bool { return f.name == name })
	if i < 0 {
		return nil
	}
	return a.folders[i]
}

// special finds a folder by its attribute; nil = there is none.
func (a *account) special(attr imap.MailboxAttr) *mailFolder {
	i := slices.IndexFunc(a.folders, func(f *mailFolder) bool { return f.attr == attr })
	if i < 0 {
		return nil
	}
	return a.folders[i]
}

// add puts a message into a folder, unless it is there, and returns its number.
func (f *mailFolder) add(m *message) imap.UID {
	if i := slices.IndexFunc(f.items, func(x *item) bool { return x.message == m }); i >= 0 {
		return f.items[i].uid
	}
	f.items = append(f.items, &item{uid: f.next, message: m})
	f.next++
	return f.items[len(f.items)-1].uid
}

func (f *mailFolder) drop(m *message) {
	f.items = slices.DeleteFunc(f.items, func(x *item) bool { return x.message == m })
}

// put files a message. Where folders are labels, it is in the one for all mail, too.
func (a *account) put(f *mailFolder, m *message) imap.UID {
	if all := a.special(imap.MailboxAttrAll); all != nil && !leaves(f) {
		all.add(m)
	}
	return f.add(m)
}

// leaves reports whether a message in the folder has no other label: it is in the bin or among the spam.
func leaves(f *mailFolder) bool {
	return f.attr == imap.MailboxAttrTrash || f.attr == imap.MailboxAttrJunk
}

// move takes a message from one folder to another.
func (a *account) move(m *message, from, to *mailFolder) imap.UID {
	for _, f := range a.folders {
		if f != to && (f == from && f.attr != imap.MailboxAttrAll || leaves(to)) {
			f.drop(m)
		}
	}
	return a.put(to, m)
}

// Mails are the mails in a folder ("" = INBOX) of a mailbox, the oldest first. A folder that isn't there has none.
func (s *StandIn) Mails(address, folder string) (mails []string) {
	s.change(address, func(a *account) {
		if f := a.folder(folder); f != nil {
			for _, x := range f.items {
				mails = append(mails, string(x.raw))
			}
		}
	})
	return mails
}

// Drop puts mails into a folder ("" = INBOX) at once, as they are.
func (s *StandIn) Drop(address, folder string, mails ...string) {
	s.change(address, func(a *account) {
		f := a.folder(folder)
		if f == nil {
			f = a.create(folder)
		}
		for _, m := range mails {
			a.put(f, newMessage([]byte(m)))
		}
	})
}

// RenameFolder is what somebody does who moves a folder in a mail program, with all that is in it.
func (s *StandIn) RenameFolder(address, from, to string) {
	s.change(address, func(a *account) {
		for _, f := range a.folders {
			if f.name == from || strings.HasPrefix(f.name, from+"/") {
				f.name = to + strings.TrimPrefix(f.name, from)
			}
		}
	})
}

// Renumber gives a folder ("" = INBOX) another UIDVALIDITY and its mails other numbers, as after a mailbox was moved or restored. All
// connections to the mailbox end.
func (s *StandIn) Renumber(address, name string) {
	s.change(address, func(a *account) {
		f := a.folder(name)
		a.validity++
		f.validity, f.next = a.validity, 1
		old := f.items
		f.items = nil
		for _, x := range old {
			f.add(x.message)
		}
	})
	s.HangUp(address)
}

// change lets a test read or change a mailbox, and tells the connections that wait for a change.
func (s *StandIn) change(address string, f func(*account)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	a := s.account(address)
	if a == nil {
		panic("the stand-in has no mailbox " + address)
	}
	f(a)
	s.tell(a)
}

// tell wakes the connections to a mailbox. The caller must hold mu.
func (s *StandIn) tell(a *account) {
	for x := range s.open {
		if x.account == a {
			x.wake.Set()
		}
	}
}
