// SPDX-License-Identifier: Apache-2.0

package desk

// Erased reports whether the content of a chat was erased. Numbers, times, tags and who answered stay.
func (c *Chat) Erased() bool { return c.Masked && c.ID == "" && c.Name == "" && c.Email == "" }

// chatIsEmpty reports whether nothing of a chat is left to erase. An erased chat may have notes
// that were added below level 6.
func chatIsEmpty(src ReadTx, chat *Chat) bool {
	if !chat.Erased() {
		return false
	}

	last := scanFirst[ChatMessage](src, Range{Prefix: string(chatKey(chat.Number)), Desc: true})
	return last == nil || last.Text == erasedMask
}

// eraseChat erases the next batch of a chat's messages and reports whether the chat is done.
func (r *eraser) eraseChat(chat *Chat) bool {
	if !r.work.Begun {
		if chatIsEmpty(r.tx, chat) {
			return true
		}
		r.emptyChat(chat)
	}

	messages := find[ChatMessage](r.state, Range{
		Prefix: string(chatKey(chat.Number)),
		After:  string(chatMessageKey(chat.Number, r.work.After)),
		Limit:  r.budget,
	})

	for _, m := range messages {
		// The message's idempotency record holds a hash of its text.
		remove(r.state, &keyRecord{Key: IdempotencyKey{Kind: KeyPatron, Principal: chat.Token, ID: m.ID}})
		m.ID = ""
		m.Text = erasedMask
		m.Redacted = true
		put(r.state, m)
		if at, _ := chat.ended(); r.now.Sub(at) < r.timeout(TimeoutResumable) { // the chat may still be on screen
			r.emitChat(chat, m.Kind != NoteMessage, Event{Kind: ChatMessageRedacted, MessageNumber: m.Number, Ref: m.Seq})
		}

		r.erasure.addStaff(m.By)
		r.erasure.Tally.Messages++
		r.work.After = m.Number
	}

	r.budget -= len(messages)
	if r.budget <= 0 {
		return false
	}

	r.emitChat(chat, false, Event{Kind: ChatMasked, Value: ValueErased})
	return true
}

// emptyChat ends a chat if it is still open, clears the patron's details and makes it read-only.
// The token is kept, so that the widget can learn of the erasure.
func (r *eraser) emptyChat(chat *Chat) {
	r.erasure.addStaff(chat.parties()...)
	r.erasure.addStaff(chat.Rung...)
	r.erasure.addStaff(chat.ClosedBy, chat.Offer.To, chat.Offer.By)
	if u := r.urgent(chat.Number); u != nil {
		r.erasure.addStaff(u.Answered...)
		r.erasure.addStaff(u.Involved...)
	}

	r.endErased(chat)
	r.forgetSender(chat.Email)
	choices := r.choiceValues(chat.Department, chat.Fields)
	r.clearTexts(chat)

	chat.ID = ""
	chat.Locale = ""
	chat.Verified = false
	chat.Code = AddressCode{}
	chat.TranscriptLink = ""
	chat.RetiredEmails = nil
	chat.Danger = false
	chat.Offer = TransferOffer{}
	chat.Undo = ChatUndo{}
	chat.ContactUntil = 0
	chat.ToTag = false
	chat.Masked = true
	chat.Fields = choices
	put(r.state, chat)

	remove(r.state, &PendingTicket{Chat: chat.Number})
	remove(r.state, &UrgentChat{Chat: chat.Number})
	r.stopTimers(chat.Number, TimerAddress, TimerPurge, TimerAnswer)
	r.endCall(chat.Number)

	r.work.Begun = true
	r.erasure.Tally.Chats++

	for _, m := range systemMailsOf(r.tx, chat.Number) {
		r.eraseMail(m)
	}

	for _, f := range filesOf(r.tx, chat.Number) {
		if !f.Gone() {
			r.removeFile(f)
			r.erasure.Tally.Files++
		}
	}

	for _, t := range find[Ticket](r.state, Range{Index: byChat, Prefix: string(key("").num(chat.Number))}) {
		if r.work.Person.sparesChatTicket(r.tx, t) {
			r.withdrawChat(chat, t)
		} else {
			r.enqueue(t.Number)
		}
	}
}

// endErased ends a chat that is still open or on the list of missed chats.
func (r *eraser) endErased(chat *Chat) {
	// Otherwise moveWait would record in the ticket that staff had dismissed the chat.
	if chat.State == Closed || chat.FollowUp == WaitInTicket {
		chat.FollowUp = ""
	}
	switch owner := chat.Owner; chat.State {
	case Claimed:
		r.endChat(chat, Closed, "")
		r.emitChat(chat, true, Event{Kind: ChatClosed})
		r.ringIfFreed(owner)
	case Waiting, Missed:
		r.endChat(chat, Dismissed, "")
		r.emitChat(chat, true, Event{Kind: ChatDismissed})
	}
}

// forgetSender removes the rate-limit and spam records of an email address.
func (r *eraser) forgetSender(addr string) {
	if addr != "" {
		remove(r.state, &sender{Email: lower(addr)})
		removeAll[spammer](r.state, blocksOf(addr))
	}
}
