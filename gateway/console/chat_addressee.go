// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
	"refdesk/gateway/ops/audience"
	"refdesk/gateway/ops/chatstate"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// greetings are words after which a name needs no comma: "Hi Mia your book is here".
var greetings = []string{
	"hi", "hello", "hey", "dear", "morning", "afternoon", "evening",
	"hallo", "liebe", "lieber", "bonjour", "salut", "hola", "olá", "ciao",
}

// honorifics are ignored when matching names.
var honorifics = []string{"dr", "prof", "mr", "mrs", "ms", "mx", "herr", "frau"}

// requestRE matches the start of a question or request that has its own subject, so that a name before
// it is a form of address even without a comma: "can you take this", but not "can help you".
var requestRE = lazyregexp.New(`^(?:(?:please|pls)\b` +
	`|(?:can|could|will|would|shall|should|may|do|did|are|were|have)(?:n?['’]t)? (?:you|u|i|we)\b` +
	`|(?:(?:is|are|was|does|did|can|should) (?:this|that|it|there|he|she|they)|what|where|when|why|how|any)\b[^.!]*\?)`)

// wrongPatronWarning detects text typed into the wrong window. It returns a question for the sender
// if text addresses, by name, the patron of another chat that the sender owns or that rings for
// them, and "" otherwise. It ignores names shared with this chat's patron or the sender, and names
// that the sender has already used in this chat.
func (cc *commandContext) wrongPatronWarning(text string) string {
	here, _ := cc.chat(cc.in.Conversation.Chat)
	me := cc.sender()
	if here == nil || me == nil {
		return ""
	}

	usedBefore := func(name string) bool {
		_, messages := cc.recentMessages(here.Number, 200)
		return slices.ContainsFunc(messages, func(m *desk.ChatMessage) bool {
			return m.By == cc.me() && addressesByName(m.Text, name)
		})
	}

	known := slices.Concat(nameWords(here.Name), nameWords(me.Name), nameWords(me.PublicName))
	open := get(cc, func(r desk.Reader) []*desk.Chat {
		ringing := slices.DeleteFunc(chatstate.ChatsIn(r, desk.Waiting, desk.Claimed), func(c *desk.Chat) bool {
			return !canDecline(c, cc.me())
		})
		return append(r.Chats(desk.ChatFilter{Owner: cc.me()}), ringing...)
	})

	for _, chat := range open {
		addressed := func(name string) bool {
			return !slices.Contains(known, name) && addressesByName(text, name) && !usedBefore(name)
		}
		if chat.Number != here.Number && slices.ContainsFunc(nameWords(chat.Name), addressed) {
			return fmt.Sprintf("it seems meant for %s in chat %d. This is chat %d, with %s.",
				wording.Inline(chat.Name, 40), chat.Number, here.Number, stafftext.PatronInSentence(here)) + cc.otherWindowHint(chat)
		}
	}

	return ""
}

// otherWindowHint returns a space and a sentence with the JID of another of the sender's chats, or "".
func (cc *commandContext) otherWindowHint(chat *desk.Chat) string {
	if !chatstate.IsOwner(chat, cc.me()) {
		return ""
	}
	return cc.addressHintFor(desk.Result{Chat: chat.Number}, stafftext.PatronInSentence(chat))
}

// passageForColleagues is audience.ForColleagues for the sender's text in a chat or ticket.
func (cc *commandContext) passageForColleagues(number uint64, text string) string {
	return audience.ForColleagues(text, func() audience.Conversation {
		return get(cc, func(r desk.Reader) audience.Conversation { return audience.Read(r, cc.me(), number) })
	})
}

// heldForColleague treats text as a note that lacks its command.
func heldForColleague(text, passage string) parsedInput {
	reason := "it seems meant for a colleague."
	if !strings.HasPrefix(text, passage) {
		reason = wording.Quoted(passage, len(passage)) + " seems meant for a colleague."
	}
	return parsedInput{kind: kindHeld, text: text, holdReason: holdMissingBang, word: "note", weak: true, colleagueReason: reason}
}

// nameWords returns the case-folded words of a name, without initials and honorifics.
func nameWords(name string) (out []string) {
	for w := range strings.FieldsSeq(foldName(wording.OneLine(name))) {
		w = strings.TrimFunc(w, notLetter)
		if len([]rune(w)) > 1 && !slices.Contains(honorifics, w) {
			out = append(out, w)
		}
	}
	return out
}

// addressesByName reports whether text uses name as a form of address: near the start, after a
// greeting, before a request or set off by punctuation, or at the very end after a comma.
func addressesByName(text, name string) bool {
	words := slices.DeleteFunc(strings.Fields(foldName(text)), func(w string) bool {
		return slices.Contains(honorifics, strings.Trim(w, "."))
	})
	for i, w := range words {
		if strings.TrimFunc(w, notLetter) != name {
			continue
		}

		last := i == len(words)-1
		setOff := last || strings.ContainsAny(w[len(w)-1:], ",!:.?") || !unicode.IsLetter([]rune(words[i+1])[0])
		comma := i > 0 && strings.HasSuffix(words[i-1], ",")
		switch {
		case i == 0:
			return setOff || requestRE().MatchString(strings.Join(words[1:], " "))
		case i <= 3 && slices.Contains(greetings, strings.TrimFunc(words[i-1], notLetter)):
			return true
		case last && (comma || i <= 2), i <= 2 && comma && setOff:
			return true
		}
	}

	return false
}

func notLetter(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsMark(r) }
