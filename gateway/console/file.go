// SPDX-License-Identifier: Apache-2.0

package console

import (
	"crypto/rand"
	"net/url"
	"path"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// Files knows the URLs of the desk's files.
type Files interface {
	// Upload returns the id of a file from the URL that the account was given for its upload. ok is false for other URLs, those
	// of colleagues' uploads and of patrons' files included.
	Upload(account, address string) (id string, ok bool)
	// Address returns the URL of a file.
	Address(f *desk.File) string
	// Page returns the URL of a page on which the account can send one file in a chat, within PageLife.
	Page(account string, chat uint64) string
}

// PageLife is how many minutes an upload page is valid.
const PageLife = 10

// LineWords returns the text of a line, or the name and size of its file. A deleted file has no name.
func LineWords(r desk.Reader, l *desk.Line) string {
	if l.Kind != desk.FileLine {
		return l.Text
	}
	f, err := r.LineFile(l.Chat, l.Line)
	if err != nil || f.Gone() {
		return "File: a file that is no longer kept"
	}
	return "File: " + fileWords(f)
}

func fileWords(f *desk.File) string { return inline(f.Name, 120) + " (" + wording.Size(f.Size) + ")" }

// maxFiles limits the list of a chat's files.
const maxFiles = 10

// chatFiles lists the newest files of a chat, with their senders and URLs.
func (cc *commandContext) chatFiles(chat *desk.Chat) (out []string) {
	cc.view(func(r desk.Reader) error {
		found, err := r.ChatFiles(chat.Number)
		found = slices.DeleteFunc(found, (*desk.File).Gone)
		for _, f := range found[max(0, len(found)-maxFiles):] {
			whose := "File of " + patron(chat)
			switch f.Owner {
			case "":
			case cc.me():
				whose = "Your file"
			default:
				whose = "File of " + Names(r)(f.Owner)
			}
			line := whose + ": " + fileWords(f)
			if cc.opts.Files != nil {
				line += " " + cc.opts.Files.Address(f)
			}
			out = append(out, line)
		}
		return desk.IgnoreHidden(err)
	})
	return out
}

// attachment is a file that the sender has uploaded and whose URL is in a text: that is how clients send files.
type attachment struct {
	id, name string
	beside   string // the text without the URL
}

// attached finds an attachment in a text, or returns nil.
func (cc *commandContext) attached(text string) *attachment {
	if cc.opts.Files == nil || !strings.Contains(text, "://") {
		return nil
	}
	for word := range strings.FieldsSeq(text) {
		id, ok := cc.opts.Files.Upload(cc.me(), word)
		if !ok {
			continue
		}
		a := &attachment{id: id, name: nameIn(word)}
		before, after, _ := strings.Cut(text, word)
		a.beside = strings.TrimSpace(strings.TrimSpace(before) + "\n" + strings.TrimSpace(after))
		line := before[strings.LastIndexByte(before, '\n')+1:]
		if rest, _, _ := strings.Cut(after, "\n"); strings.TrimSpace(line) != "" && strings.TrimSpace(rest) != "" {
			a.beside = strings.TrimSpace(before + a.name + after) // the sentence needs a word there
		}
		return a
	}
	return nil
}

// nameIn returns the file name at the end of a URL.
func nameIn(address string) string {
	u, err := url.Parse(address)
	if err != nil {
		return "file"
	}
	return desk.FileName(path.Base(u.Path))
}

// line returns the command that posts a text to a chat's patron, together with the file whose URL it contains, if any.
func (cc *commandContext) line(chat uint64, text string) desk.Command {
	if a := cc.attached(text); a != nil {
		return &desk.PostFile{Chat: chat, ID: cc.lineID(), File: rand.Text(), Upload: a.id, Resend: cc.in.Resend, Text: a.beside}
	}
	return &desk.PostLine{Chat: chat, ID: cc.lineID(), Kind: desk.TextLine, Text: text, Resend: cc.in.Resend}
}

// twoFiles reports whether a text has several attachments, which one message can't send.
func (cc *commandContext) twoFiles(text string) bool {
	a := cc.attached(text)
	return a != nil && cc.attached(a.beside) != nil
}

// shown returns a text as its writer is shown it, with a file's name instead of its URL.
func (cc *commandContext) shown(text string) string {
	a := cc.attached(text)
	switch {
	case a == nil:
		return text
	case a.beside == "":
		return a.name
	}
	return a.beside + " [" + a.name + "]"
}

// keepUpload keeps an uploaded file for as long as staff may want to read it where they have mentioned it: in a note or a
// draft.
func (cc *commandContext) keepUpload(text string) {
	if a := cc.attached(text); a != nil {
		cc.aside(&desk.ShareFile{File: a.id}) // without this it is kept for a day; that is no reason to refuse the text
	}
}

// showUploadPage answers with the URL of a page for sending a file, for people whose client can't.
func showUploadPage(cc *commandContext, inv invocation) Answer {
	if cc.opts.Files == nil {
		return cc.tell("This desk doesn't send files.")
	}
	chat, _ := cc.chat(inv.chat)
	if chat == nil {
		return cc.unreadable(inv)
	}
	refused := &desk.Error{Code: desk.Conflict, Staff: chat.Owner, At: chat.ClaimedAt, Chat: inv.chat}
	switch {
	case isActive(chat, cc.me()):
		return cc.tell("Here you can send %s in chat %d a file. The page works for %d minutes: %s", patron(chat), inv.chat, PageLife, cc.opts.Files.Page(cc.me(), inv.chat))
	case canClaim(chat, ""):
		refused = &desk.Error{Code: desk.NotAllowed, Field: "claim", Chat: inv.chat}
	case chat.State != desk.Claimed:
		refused = &desk.Error{Code: desk.Over, Staff: chat.ClosedBy, At: chat.ClosedAt, Chat: inv.chat}
	}
	return cc.refused(refused, inv.attempt(""))
}

// FileRefused says why a file was not sent in a chat, and what helps.
func FileRefused(r desk.Reader, err *desk.Error, me string, chat uint64, name string, now desk.Time) string {
	d := attempt{me: me, place: Place{Chat: chat}, chat: chat, command: "upload", not: wording.Cut(wording.OneLine(name), 120) + " was not sent"}
	text, next := d.sentence(r, err, now)
	return Answer{Text: text, Next: next}.Written()
}
