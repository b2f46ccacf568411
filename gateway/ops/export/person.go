// SPDX-License-Identifier: Apache-2.0

package export

import (
	"archive/zip"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// Exporter writes archives of all data about a patron or a library.
type Exporter struct {
	Store   desk.Store
	Files   desk.Blobs
	Patrons Directory
}

// Directory is the patron directory.
type Directory interface {
	LookUp(ctx context.Context, actor desk.Actor, text string) ([]desk.Patron, int, error)
}

// Tally summarizes the contents of an archive.
type Tally struct {
	Chats, Tickets, Files int
	Missing               []string // files that no node has
	Directory             int      // entries in the patron directory
	Review                []string // names the records that may be another patron's
}

// WritePerson writes an archive of the records that belong to the person with an email address: chats,
// tickets, messages in other patrons' tickets, files, original emails and directory entries.
func (x Exporter) WritePerson(ctx context.Context, actor desk.Actor, email string, w io.Writer) (t Tally, err error) {
	z := zip.NewWriter(w)
	var chats, tickets []uint64
	err = x.Store.View(ctx, actor, func(rd desk.Reader) (err error) {
		chats, tickets, err = rd.NumbersByEmail(email)
		return err
	})
	if err != nil {
		return t, err
	}

	all := []*Conversation{}
	for i, n := range slices.Concat(chats, tickets) {
		read := personChat(email)
		count := &t.Chats
		if i >= len(chats) {
			read = personTicket(email)
			count = &t.Tickets
		}

		c, err := readConversation(ctx, x.Store, actor, withFiles(read), n)
		if c != nil {
			*count++
			all = append(all, c)
			err = x.copyFiles(ctx, z, c.attached, &t)
		}

		if err != nil {
			return t, err
		}
	}

	if err := x.writeFAQProposals(ctx, actor, z, email, slices.Concat(chats, tickets)); err != nil {
		return t, err
	}

	t.Review, err = x.writeReview(ctx, actor, z, email, tickets)
	if err != nil {
		return t, err
	}

	if len(t.Missing) > 0 {
		text := "No node has these files:\n\n- " + strings.Join(t.Missing, "\n- ") + "\n"
		if err := addToZip(z, "missing.txt", strings.NewReader(text)); err != nil {
			return t, err
		}
	}

	known, _, err := x.Patrons.LookUp(ctx, actor, email)
	if err := desk.IgnoreHidden(err); err != nil {
		return t, err
	}

	known = slices.DeleteFunc(known, func(p desk.Patron) bool {
		return !desk.SameAddress(p.Email, email) && !desk.PersonByContact(email).HasPhone(p.Phone)
	})
	t.Directory = len(known)
	for name, what := range map[string]any{"conversations.json": all, "patron-directory.json": known} {
		if err := writeJSON(z, name, what); err != nil {
			return t, err
		}
	}
	return t, z.Close()
}

// writeReview names the records that may be another patron's, and says whether the archive has them.
func (x Exporter) writeReview(
	ctx context.Context, actor desk.Actor, z *zip.Writer, email string, tickets []uint64,
) (names []string, err error) {
	names, err = desk.Read(ctx, x.Store, actor, func(rd desk.Reader) (names []string, err error) {
		joint, jointErr := rd.JointEntries(email, tickets)
		for _, e := range joint {
			names = append(names, "Left out, because it was written after a merge: "+wording.MergedPatronsEntry(e))
		}

		inherited, err := rd.InheritedTickets(email, tickets)
		for _, t := range inherited {
			names = append(names, fmt.Sprintf("Included, although it began under another email address: ticket %d", t.Number))
			if t.Chat != 0 {
				names = append(names, fmt.Sprintf("Left out for that reason: the ticket's subject, and chat %d", t.Chat))
			}
		}

		relayed, relayedErr := rd.RelayedTickets(email)
		for _, number := range relayed {
			names = append(names, fmt.Sprintf("Left out, because another sender forwarded or passed on their email: ticket %d", number))
		}
		return names, errors.Join(jointErr, err, relayedErr)
	})
	if err != nil || len(names) == 0 {
		return nil, err
	}

	text := "These may be about another patron. Review them before you release this archive:\n\n- " + strings.Join(names, "\n- ") + "\n"
	return names, addToZip(z, "review.txt", strings.NewReader(text))
}

// personChat reads a chat for a person's export. A chat that was found through its ticket may have
// other contact details by now; those are left out.
func personChat(email string) conversationReader {
	return func(rd desk.Reader, number uint64) (*Conversation, error) {
		c, err := readChat(rd, number)
		if err != nil {
			return nil, err
		}

		chat, err := rd.Chat(number)
		if err != nil {
			return nil, err
		}
		c.Danger = chat.Danger

		if !desk.SameAddress(c.Email, email) {
			c.Name = ""
			c.Email = ""
			return c, nil
		}
		c.OtherNames = chat.OtherNames
		return c, nil
	}
}

// personTicket reads the part of a ticket that belongs to a person.
func personTicket(email string) conversationReader {
	return func(rd desk.Reader, number uint64) (*Conversation, error) {
		t, entries, err := rd.PersonTicket(email, number)
		if err != nil {
			return nil, err
		}
		return ticketConversation(rd, t, entries)
	}
}

func writeJSON(z *zip.Writer, name string, what any) error {
	f, err := createEntry(z, name)
	if err != nil {
		return err
	}
	out := json.NewEncoder(f)
	out.SetIndent("", "  ")
	return out.Encode(what)
}

// createEntry is like z.Create, but dates the entry with the current time.
func createEntry(z *zip.Writer, name string) (io.Writer, error) {
	return z.CreateHeader(&zip.FileHeader{Name: name, Method: zip.Deflate, Modified: time.Now()})
}

// addToZip adds a file to z.
func addToZip(z *zip.Writer, name string, content io.Reader) error {
	f, err := createEntry(z, name)
	if err == nil {
		_, err = io.Copy(f, content)
	}
	return err
}

// archiveFile is a blob and its path in the archive.
type archiveFile struct{ hash, name string }

// withFiles wraps read so that it also lists a chat's attachments. Tickets already include theirs.
func withFiles(read conversationReader) conversationReader {
	return func(rd desk.Reader, number uint64) (*Conversation, error) {
		c, err := read(rd, number)
		if c == nil || err != nil {
			return nil, err
		}

		if c.Kind == "chat" {
			files, err := rd.ChatFiles(number)
			for _, f := range files {
				if !f.Gone() {
					name := fmt.Sprintf("files/chat-%d-%d-%s", number, f.MessageNumber, f.Name)
					c.attached = append(c.attached, archiveFile{f.Hash, name})
				}
			}
			return c, desk.IgnoreHidden(err)
		}

		return c, nil
	}
}

// copyFiles copies blobs into the archive, and records unavailable ones in t.Missing.
func (x Exporter) copyFiles(ctx context.Context, z *zip.Writer, files []archiveFile, t *Tally) error {
	for _, f := range files {
		r, _, err := x.Files.Open(ctx, f.hash)
		if err != nil {
			if ctx.Err() != nil {
				return ctx.Err()
			}
			t.Missing = append(t.Missing, f.name)
			continue
		}

		t.Files++
		err = addToZip(z, f.name, r)
		_ = r.Close() // read-only
		if err != nil {
			return err
		}
	}
	return nil
}
