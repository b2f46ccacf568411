// SPDX-License-Identifier: Apache-2.0

package mailtest

import (
	"slices"
	"strings"
	"time"

	"github.com/emersion/go-imap/v2"
)

// account is a mailbox on a FakeServer. Its fields are guarded by FakeServer.mu.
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
	blank  bool // see BlankBodies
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

// add adds m to the folder if it is not already there, and returns its UID.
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

// put adds m to f and, where folders are labels, to All Mail.
func (a *account) put(f *mailFolder, m *message) imap.UID {
	if all := a.special(imap.MailboxAttrAll); all != nil && !isExclusive(f) {
		all.add(m)
	}
	return f.add(m)
}

// isExclusive reports whether f is Trash or Junk, which remove all other labels.
func isExclusive(f *mailFolder) bool {
	return f.attr == imap.MailboxAttrTrash || f.attr == imap.MailboxAttrJunk
}

// move takes a message from one folder to another.
func (a *account) move(m *message, from, to *mailFolder) imap.UID {
	for _, f := range a.folders {
		if f != to && ((f == from && f.attr != imap.MailboxAttrAll) || isExclusive(to)) {
			f.drop(m)
		}
	}
	return a.put(to, m)
}

// Mails returns the raw messages in a folder ("" = INBOX), oldest first. A missing folder is empty.
func (s *FakeServer) Mails(address, folder string) (mails []string) {
	s.withAccount(address, func(a *account) {
		if f := a.folder(folder); f != nil {
			for _, x := range f.items {
				mails = append(mails, string(x.raw))
			}
		}
	})
	return mails
}

// Drop stores messages unchanged in a folder ("" = INBOX).
func (s *FakeServer) Drop(address, folder string, mails ...string) {
	s.withAccount(address, func(a *account) {
		f := a.folder(folder)
		if f == nil {
			f = a.create(folder)
		}
		for _, m := range mails {
			a.put(f, newMessage([]byte(m)))
		}
	})
}

// RenameFolder renames a folder and its subfolders, as a user might in an email client.
func (s *FakeServer) RenameFolder(address, from, to string) {
	s.withAccount(address, func(a *account) {
		for _, f := range a.folders {
			if f.name == from || strings.HasPrefix(f.name, from+"/") {
				f.name = to + strings.TrimPrefix(f.name, from)
			}
		}
	})
}

// Renumber assigns a new UIDVALIDITY and new UIDs to a folder ("" = INBOX), as after a migration or
// restore. It closes all connections to the mailbox.
func (s *FakeServer) Renumber(address, name string) {
	s.withAccount(address, func(a *account) {
		f := a.folder(name)
		a.validity++
		f.validity = a.validity
		f.next = 1
		old := f.items
		f.items = nil
		for _, x := range old {
			f.add(x.message)
		}
	})
	s.HangUp(address)
}

// withAccount calls f with mu held, and then wakes the account's idle connections.
func (s *FakeServer) withAccount(address string, f func(*account)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	a := s.account(address)
	if a == nil {
		panic("the stand-in has no mailbox " + address)
	}
	f(a)
	s.notify(a)
}

// notify wakes the connections to a mailbox. The caller must hold mu.
func (s *FakeServer) notify(a *account) {
	for x := range s.open {
		if x.account == a {
			x.wake.Set()
		}
	}
}

// BlankBodies sets whether the messages now in the inbox are fetched as empty strings, with their real size.
func (s *FakeServer) BlankBodies(address string, blank bool) {
	s.withAccount(address, func(a *account) {
		for _, x := range a.folder("").items {
			x.blank = blank
		}
	})
}
