// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
)

// ForwardIncludedEntry is the What of a forward's first entry. Its Text and Copied hold the included messages
// and files, and its Cc lists their authors, for erasure. The forward's first email carries it.
const ForwardIncludedEntry = "forward-copy"

// CopiedFile is a file that a forward includes. It shares the original's blob.
type CopiedFile struct {
	Name string `text:"words"`
	Type string
	Size uint64
	Hash string // of the file, or of the email that contains it
	Part uint64 // its position among that email's attachments, from 1; 0 = Hash is the file itself
}

// ForwardItemKind is the type of a ForwardItem.
type ForwardItemKind string

// The kinds of item.
const (
	ItemMessage    ForwardItemKind = "message"
	ItemTranscript ForwardItemKind = "transcript" // of the chat that the ticket came from
	ItemFile       ForwardItemKind = "file"
	ItemPatron     ForwardItemKind = "patron" // the requester's name and email address
	ItemAnswer     ForwardItemKind = "answer" // one field of a form, with its label
	ItemLink       ForwardItemKind = "link"   // the page that a form was opened from, without secrets
)

// ForwardItem is something that a forward can include. Notes, held and automatic emails, unsent
// replies and other forwards never are.
type ForwardItem struct {
	ID     string
	Kind   ForwardItemKind
	Source EntryRef // Entry is 0 for the patron, and for a chat and its files
	At     Time
	From   From
	By     string // account, if staff wrote it
	Email  string // its author's address, if it is a patron's or a third party's
	Text   string
	File   CopiedFile
	InChat bool // a message that the transcript has too

	MayRepeat bool // TicketEntry.MayRepeat of its message
}

// ForwardItems lists what a forward of t can include: for each merged ticket, its patron, its chat,
// and its newest messages in order, each followed by its files.
func (r Reader) ForwardItems(t *Ticket) []ForwardItem { return forwardItems(r.src, t) }

func forwardItems(src ReadTx, host *Ticket) (items []ForwardItem) {
	for _, t := range withMerged(src, host) {
		if t.Masked() {
			continue
		}

		if contact := strings.Join(withoutString([]string{t.Name, t.Address()}, ""), ", "); contact != "" {
			items = append(items, ForwardItem{
				ID:     fmt.Sprintf("patron-%d", t.Number),
				Kind:   ItemPatron,
				Source: EntryRef{Ticket: t.Number},
				Text:   contact,
			})
		}

		items = append(items, chatItems(src, t)...)
		for _, e := range slices.Backward(forwardableEntries(src, t)) {
			if e.needsAnswer() || (e.isReply() && e.CopyOf.Ticket == 0) {
				items = append(items, entryItems(src, t, e)...)
			}
		}
	}
	return items
}

// forwardableEntries returns a ticket's newest entries, newest first, and its question however old.
func forwardableEntries(src ReadTx, t *Ticket) []*TicketEntry {
	entries := newestEntries(src, t)
	if question := load[TicketEntry](src, entryKey(t.Number, 1)); question != nil && entries[len(entries)-1].N > 1 {
		entries = append(entries, question)
	}
	return entries
}

// entryItems returns the items for a message and its files.
func entryItems(src ReadTx, t *Ticket, e *TicketEntry) (items []ForwardItem) {
	message := ForwardItem{
		ID:     fmt.Sprintf("message-%d-%d", e.Ticket, e.N),
		Kind:   ItemMessage,
		Source: EntryRef{e.Ticket, e.N},
		At:     e.At,
		From:   e.From,
		By:     e.By,
		Text:   messageBody(src, e),
		InChat: t.Chat != 0 && e.Ref == t.Chat,

		MayRepeat: e.MayRepeat,
	}
	if e.From == FromPatron {
		message.Email = cmp.Or(e.Email, t.Email)
	}
	if message.Text != "" {
		items = append(items, message)
	}
	items = append(items, answerItems(src, t, e, message)...)

	for i, f := range e.Files {
		if from := e.FileSource(i); from.Hash != "" && f.Size > 0 {
			items = append(items, message.fileItem(uint64(i+1), CopiedFile{storedFileName(f.Name), f.Type, f.Size, from.Hash, from.Part}))
		}
	}
	for i, id := range loadOr(src, &attachments{Ticket: e.Ticket, Entry: e.N}).Files {
		if f := load[File](src, fileKey(id)); f != nil && !f.Gone() {
			items = append(items, message.fileItem(uint64(len(e.Files)+i+1), f.copied()))
		}
	}
	return items
}

// formLinkPrefix starts the line in which the question form stores the page that it was opened from.
const formLinkPrefix = "Link: "

// answerItems returns an item for each field that a form appended to a message.
func answerItems(src ReadTx, t *Ticket, e *TicketEntry, message ForwardItem) (items []ForwardItem) {
	answers := e.Answers.split(e.Text)
	if question := load[ChatMessage](src, chatMessageKey(t.Chat, 1)); question != nil && e.IsQuestionOf(t.Chat) {
		answers = question.Answers.split(question.Text)
	}

	for i, answer := range answers {
		item := message
		item.ID = fmt.Sprintf("%s-answer-%d", message.ID, i+1)
		item.Kind = ItemAnswer
		item.InChat = false
		item.Text = answer
		if link, ok := strings.CutPrefix(answer, formLinkPrefix); ok {
			m := &masker{}
			m.learnTicket(src, t)
			item.Kind = ItemLink
			item.Text = formLinkPrefix + m.Mask(link)
		}
		items = append(items, item)
	}
	return items
}

// chatItems returns the items for the transcript and the files of a ticket's chat.
func chatItems(src ReadTx, t *Ticket) []ForwardItem {
	chat := load[Chat](src, chatKey(t.Chat))
	if chat == nil || chat.NoStore || chat.Masked {
		return nil
	}

	transcript := ForwardItem{
		ID:     fmt.Sprintf("chat-%d", chat.Number),
		Kind:   ItemTranscript,
		Source: EntryRef{Ticket: t.Number},
		At:     chat.Opened,
	}

	var lines []string
	for m := range each[ChatMessage](src, Range{Prefix: string(chatKey(chat.Number))}) {
		if m.Kind == TextMessage && m.From != FromSystem {
			lines = append(lines, roleName(m.From)+": "+m.Body())
		}
	}
	transcript.Text = strings.Join(lines, "\n")

	var items []ForwardItem
	if len(lines) > 1 { // the question alone is an entry
		items = append(items, transcript)
	}
	for _, f := range filesOf(src, chat.Number) {
		if !f.Gone() {
			items = append(items, transcript.fileItem(f.MessageNumber, f.copied()))
		}
	}
	return items
}

func (f *File) copied() CopiedFile {
	return CopiedFile{Name: f.Name, Type: f.Type, Size: f.Size, Hash: f.Hash}
}

// fileItem returns the item for file n of a message or transcript.
func (item ForwardItem) fileItem(n uint64, f CopiedFile) ForwardItem {
	item.ID = fmt.Sprintf("%s-file-%d", item.ID, n)
	item.Kind = ItemFile
	item.Text = ""
	item.File = f
	return item
}

func roleName(from From) string {
	if from == FromStaff {
		return "Library"
	}
	return "Patron"
}

// selectForwardItems returns the items with the given IDs, in the order of the thread.
func selectForwardItems(src ReadTx, host *Ticket, ids []string) ([]ForwardItem, error) {
	items := slices.DeleteFunc(forwardItems(src, host), func(item ForwardItem) bool { return !slices.Contains(ids, item.ID) })
	if len(items) != len(unique(slices.Clone(ids))) {
		return nil, refuseField(NotFound, FieldForwardItem)
	}
	return items, nil
}

// itemSources lists the tickets that the items come from, or the host if there are none.
func itemSources(host *Ticket, items []ForwardItem) (numbers []uint64) {
	if len(items) == 0 {
		return []uint64{host.Number}
	}

	for _, item := range items {
		numbers = append(numbers, item.Source.Ticket)
	}
	return slices.Compact(numbers)
}

// copyForwardItems builds a forward's first entry. Its wording is stored, so changing it needs a
// feature level.
func copyForwardItems(items []ForwardItem, utcOffset time.Duration) (TicketEntry, error) {
	e := TicketEntry{Kind: EntrySystem, From: FromSystem, What: ForwardIncludedEntry}
	zone := time.FixedZone("", int(utcOffset/time.Second))

	var sections []string
	var size uint64
	for _, item := range items {
		date := item.At.Std().In(zone).Format("2 January 2006, 15:04 -0700")
		switch item.Kind {
		case ItemPatron:
			sections = append(sections, "Patron: "+item.Text)
		case ItemTranscript:
			sections = append(sections, "Chat, "+date+"\n"+item.Text)
		case ItemMessage:
			sections = append(sections, roleName(item.From)+", "+date+"\n"+item.Text)
		case ItemAnswer, ItemLink:
			sections = append(sections, item.Text)
		case ItemFile:
			e.Copied = append(e.Copied, item.File)
			size += item.File.Size
		}

		if item.Email != "" && !containsAddress(e.Cc, item.Email) {
			e.Cc = append(e.Cc, item.Email)
		}
	}
	e.Text = strings.Join(sections, "\n\n")

	switch {
	case len(e.Text) > 2*MaxBody:
		return e, refuseField(Busy, FieldForwardItem)
	case len(e.Copied) > MaxAttachedFiles || size > MaxAttachedBytes:
		return e, refuseField(Busy, FieldAttached)
	}
	return e, nil
}

// UnsentForwardEntry returns a forward's first entry unless an email before entry n has carried it. It
// returns nil for any other ticket.
func (r Reader) UnsentForwardEntry(t *Ticket, n uint64) *TicketEntry { return unsentCopy(r.src, t, n) }

func unsentCopy(src ReadTx, t *Ticket, n uint64) *TicketEntry {
	if t.Parent == 0 {
		return nil
	}

	for e := range each[TicketEntry](src, Range{Prefix: string(t.key())}) {
		if e.N < n && e.Purpose == MailAnswer && e.Mail != OutUndone {
			return nil
		}
	}
	return load[TicketEntry](src, entryKey(t.Number, 1))
}

// unsentCopySize returns the size of the copied files that a ticket's next email carries.
func unsentCopySize(src ReadTx, t *Ticket) (size uint64) {
	if copied := unsentCopy(src, t, t.Entries+1); copied != nil {
		for _, f := range copied.Copied {
			size += f.Size
		}
	}
	return size
}
