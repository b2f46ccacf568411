// SPDX-License-Identifier: Apache-2.0

package console

import (
	"crypto/rand"
	"net/url"
	"path"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// Files maps between uploaded files and their URLs.
type Files interface {
	// Upload returns the file ID for a URL issued to the account for its own upload. ok is false
	// for any other URL, including colleagues' and patrons' uploads.
	Upload(account, address string) (id string, ok bool)
	// Address returns the URL of a file.
	Address(f *desk.File) string
	// Page returns the URL of a page where the account can upload one file to a chat. It expires
	// after PageTTL minutes.
	Page(account string, chat uint64) string
}

// PageTTL is how many minutes an upload page is valid.
const PageTTL = 10

// maxFiles limits the list of a chat's files.
const maxFiles = 10

// chatFiles lists the newest files of a chat, with their senders and URLs.
func (cc *commandContext) chatFiles(chat *desk.Chat) (out []string) {
	cc.view(func(r desk.Reader) error {
		found, err := r.ChatFiles(chat.Number)
		found = slices.DeleteFunc(found, (*desk.File).Gone)
		if more := len(found) - maxFiles; more > 0 {
			out = append(out, "Without "+wording.Count(more, "earlier file")+":")
		}
		for _, f := range found[max(0, len(found)-maxFiles):] {
			whose := "File from " + stafftext.PatronInSentence(chat)
			switch f.Owner {
			case "":
			case cc.me():
				whose = "Your file"
			default:
				whose = "File from " + stafftext.PublicNames(r)(f.Owner)
			}

			line := whose + ": " + stafftext.FileLabel(f)
			if cc.opts.Files != nil {
				line += " " + cc.opts.Files.Address(f)
			}
			out = append(out, line)
		}

		return desk.IgnoreHidden(err)
	})
	return out
}

// attachment is one of the sender's uploads, referenced by its URL in a message. This is how XMPP
// clients send files (XEP-0363).
type attachment struct {
	id, name string
	caption  string // the text without the URL
}

// findAttachment finds an attachment in a text, or returns nil.
func (cc *commandContext) findAttachment(text string) *attachment {
	if cc.opts.Files == nil || !strings.Contains(text, "://") {
		return nil
	}

	for word := range strings.FieldsSeq(text) {
		id, ok := cc.opts.Files.Upload(cc.me(), word)
		if !ok {
			continue
		}

		a := &attachment{id: id, name: fileNameFromURL(word)}
		before, after, _ := strings.Cut(text, word)
		a.caption = strings.TrimSpace(strings.TrimSpace(before) + "\n" + strings.TrimSpace(after))
		line := before[strings.LastIndexByte(before, '\n')+1:]
		if rest, _, _ := strings.Cut(after, "\n"); strings.TrimSpace(line) != "" && strings.TrimSpace(rest) != "" {
			a.caption = strings.TrimSpace(before + a.name + after) // mid-sentence: substitute the file name
		}
		return a
	}

	return nil
}

// fileNameFromURL returns the file name at the end of a URL.
func fileNameFromURL(address string) string {
	u, err := url.Parse(address)
	if err != nil {
		return "file"
	}
	return desk.FileName(path.Base(u.Path))
}

// postCommand returns the command that posts text to a chat: PostFile if it contains an attachment,
// otherwise PostChatMessage.
func (cc *commandContext) postCommand(chat uint64, text string) desk.Command {
	if a := cc.findAttachment(text); a != nil {
		return &desk.PostFile{
			Chat:   chat,
			ID:     cc.stanzaID(),
			File:   rand.Text(),
			Upload: a.id,
			Resend: cc.in.Resend,
			Text:   a.caption,
		}
	}
	return cc.textMessage(chat, text)
}

// hasMultipleFiles reports whether a text has several attachments, which one message can't send.
func (cc *commandContext) hasMultipleFiles(text string) bool {
	a := cc.findAttachment(text)
	return a != nil && cc.findAttachment(a.caption) != nil
}

// displayText replaces an attachment's URL with its file name, for echoing text to the sender.
func (cc *commandContext) displayText(text string) string {
	a := cc.findAttachment(text)
	switch {
	case a == nil:
		return text
	case a.caption == "":
		return a.name
	}
	return a.caption + " [" + a.name + "]"
}

// keepUpload extends the retention of an upload that is referenced in a note or draft.
func (cc *commandContext) keepUpload(text string) {
	if a := cc.findAttachment(text); a != nil {
		// On failure the file is still kept for a day, so the text is not refused.
		cc.proposeBestEffort(&desk.ShareFile{File: a.id})
	}
}

// showUploadPage answers with the URL of an upload page, for XMPP clients that can't send files.
func showUploadPage(cc *commandContext, inv invocation) Response {
	if cc.opts.Files == nil {
		return cc.refusef(notDone, "file sharing isn't available on this desk.")
	}

	chat, _ := cc.chat(inv.chat)
	if chat == nil {
		return cc.notFound(inv)
	}

	refused := &desk.Error{Code: desk.Conflict, Staff: chat.Owner, At: chat.ClaimedAt, Chat: inv.chat}
	switch {
	case isActiveParticipant(chat, cc.me()):
		return cc.answerf("Send %s in chat %d a file, within %d min: %s",
			stafftext.PatronInSentence(chat), inv.chat, PageTTL, cc.opts.Files.Page(cc.me(), inv.chat))
	case canClaim(chat, ""):
		refused = &desk.Error{Code: desk.NotAllowed, Field: desk.FieldClaim, Chat: inv.chat}
	case chat.State != desk.Claimed:
		refused = &desk.Error{Code: desk.Ended, Staff: chat.ClosedBy, At: chat.ClosedAt, Chat: inv.chat}
	}

	return cc.explainRefusal(refused, inv.attempt(""))
}

// FileRefusedText explains why the desk refused a file in a chat, and suggests next steps.
func FileRefusedText(r desk.Reader, err *desk.Error, me string, chat uint64, name string, now desk.Time) string {
	att := attempt{
		me:      me,
		place:   Conversation{Chat: chat},
		chat:    chat,
		command: "upload",
		failure: notSent,
	}

	text, next := att.explain(r, err, now)
	return Response{Text: text + " Your file: " + wording.Quoted(name, 120), Next: next}.asRefused(att.marker()).withMarker().ForXMPP()
}
