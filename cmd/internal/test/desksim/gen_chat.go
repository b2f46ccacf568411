// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"cmp"
	"hash/crc32"
	"slices"
	"time"

	"refdesk/cluster/desk"
)

// addressCode is the code with which patrons verify their email address.
const addressCode = "482913"

// chatWhere picks a chat and makes its patron the actor of a patron's command.
func (s *simulation) chatWhere(match func(*desk.Chat) bool) desk.Chat {
	chat := pick(s, func(c *desk.Chat) bool { return match(c) && (s.untidy || !c.Practice()) })
	s.patron = chat.Token
	return chat
}

// chat picks a chat in one of the states, or in any state if none is given.
func (s *simulation) chat(states ...desk.ChatState) uint64 {
	return s.chatWhere(func(c *desk.Chat) bool {
		return len(states) == 0 || slices.Contains(states, c.State)
	}).Number
}

// chatAs picks a chat for which account returns a staff member, who becomes the actor.
func (s *simulation) chatAs(account func(*desk.Chat) string) uint64 {
	chat := s.chatWhere(func(c *desk.Chat) bool { return account(c) != "" })
	s.account = cmp.Or(account(&chat), s.account)
	return chat.Number
}

func owner(c *desk.Chat) string {
	if c.State != desk.Claimed {
		return ""
	}
	return c.Owner
}

func lastOwner(c *desk.Chat) string      { return cmp.Or(c.Owner, c.ClosedBy) }
func transferTarget(c *desk.Chat) string { return c.Offer.To }
func participant(c *desk.Chat) string    { return cmp.Or(c.Helpers()...) }
func undoAuthor(c *desk.Chat) string     { return c.Undo.By }

// heldText picks a held text and makes its author the actor.
func (s *simulation) heldText() desk.HeldText {
	held := pickAny[desk.HeldText](s)
	s.account = held.Account
	return held
}

// upload picks an unsent file and makes its owner the actor.
func (s *simulation) upload() string {
	file := pick(s, func(f *desk.File) bool { return f.Chat == 0 && f.Expires != 0 })
	s.account = file.Owner
	return file.ID
}

// newUpload has the acting staff member upload a file, and returns a list with its ID.
func (s *simulation) newUpload() []string {
	file := &desk.AddFile{File: s.newID(), Hash: s.newHash(), Name: s.fileName(), Type: "application/pdf", Size: 100}
	if !s.noTarget {
		s.do(s.actor(byStaff), file)
	}
	return []string{file.File}
}

func (s *simulation) customFields() []desk.FieldValue {
	return rarely(s, []desk.FieldValue{{Name: "effort", Value: s.id()}})
}

func (s *simulation) patronGenerators() []generator {
	return []generator{
		{8, byPatron, func() desk.Command {
			if s.chance(20) {
				s.chat() // a returning patron
			}
			var answers [desk.MaxPreChatQuestions]desk.FieldValue
			copy(answers[:], s.preChatAnswers())
			var moreAnswers [desk.MaxFormQuestions - desk.MaxPreChatQuestions]desk.FieldValue
			copy(moreAnswers[:], rarely(s, s.preChatAnswers()))
			open := &desk.OpenChat{
				ID:          s.newID(),
				Department:  s.department(),
				Question:    s.question(),
				Answers:     answers,
				Invited:     s.chance(20),
				MoreAnswers: moreAnswers,
				FieldLines:  ifUntidy(s, rarely(s, s.upTo(2)), 0),
				ExtraLines:  ifUntidy(s, rarely(s, s.upTo(2)), 0),
				Name:        maybe(s, s.name()),
				Email:       maybe(s, s.email()),
				Locale:      s.locale(),
				PageURL:     maybe(s, "https://library.example/?q="+s.personalValue("Ada")),
				PageTitle:   maybe(s, s.subject()),
				Node:        s.node(),
				NoStore:     s.chance(8),
				Staff:       maybe(s, s.targetAccount()),
			}
			open.Danger = suggestsDanger(open.Question)
			return open
		}},
		{8, byPatron, func() desk.Command {
			post := &desk.PostChatMessage{Chat: s.chat(), ID: s.newID(), Kind: desk.TextMessage, Text: s.text()}
			post.Danger = suggestsDanger(post.Text)
			post.Seen = maybe(s, s.seq())
			return post
		}},
		{1, byPatron, func() desk.Command {
			return &desk.PostFile{
				Chat: s.chat(),
				ID:   s.id(),
				File: s.newID(),
				Hash: s.hash(),
				Name: s.fileName(),
				Type: "application/pdf",
				Size: 100,
				Seen: maybe(s, s.seq()),
			}
		}},
		{2, byPatron, func() desk.Command { return &desk.AttachPatron{Chat: s.chat(), Node: s.node()} }},
		{3, byPatron, func() desk.Command { return &desk.DetachPatron{Chat: s.chat(), Node: s.node()} }},
		{2, byPatron, func() desk.Command {
			return &desk.LeaveChat{Chat: s.chat(), Helped: s.chance(25), Seen: maybe(s, s.seq())}
		}},
		{1, byPatron, func() desk.Command { return &desk.ClearChat{Chat: s.chat()} }},
		{2, byPatron, func() desk.Command {
			return &desk.SetContact{Chat: s.chat(), Name: maybe(s, s.name()), Email: maybe(s, s.email())}
		}},
		{3, byPatron, func() desk.Command {
			return &desk.MarkSeen{Chat: s.chat(), Seq: s.seq(), Shown: s.flip()}
		}},
		{2, byPatron, func() desk.Command {
			chat := s.chatWhere(func(c *desk.Chat) bool { return c.Left() || c.Silent != 0 })
			return &desk.PatronIsHere{Chat: chat.Number}
		}},
		{1, byPatron, func() desk.Command {
			return &desk.RateChat{Chat: s.chatAs(lastOwner), Score: s.upTo(5), Comment: maybe(s, s.text())}
		}},
	}
}

func (s *simulation) chatGenerators() []generator {
	return []generator{
		// The queue
		{10, byStaff, func() desk.Command {
			return &desk.ClaimChat{Chat: s.chat(desk.Waiting), Force: s.flip()}
		}},
		{1, byStaff, func() desk.Command { return &desk.ClaimChat{Chat: s.chat(), Force: s.flip()} }},
		{1, byStaff, func() desk.Command {
			return &desk.RingReceived{Chat: s.chat(desk.Waiting), Session: s.ownSession()}
		}},
		{1, byStaff, func() desk.Command { return &desk.DeclineRing{Chat: s.chat(desk.Waiting)} }},
		{2, byStaff, func() desk.Command {
			return &desk.PromiseWait{Chat: s.chat(desk.Waiting, desk.Claimed), Minutes: s.upTo(3), Text: maybe(s, "One moment.")}
		}},
		{1, byStaff, func() desk.Command { return &desk.ReleaseChat{Chat: s.chatAs(owner)} }},
		{1, byStaff, func() desk.Command {
			return &desk.DismissChat{Chat: s.chat(desk.Missed), Why: s.subject()}
		}},
		{1, byStaff, func() desk.Command {
			return &desk.ContactPatron{
				Chat:    s.chat(desk.Missed),
				Name:    s.name(),
				Email:   s.email(),
				Subject: maybe(s, s.subject()),
				Text:    oneOf(s, "", s.subject(), s.text()),
			}
		}},
		{1, byStaff, func() desk.Command {
			if chat := optional(s, func(c *desk.Chat) bool { return c.State == desk.Missed && c.Email == "" }); chat.Number != 0 {
				s.do(s.actor(byStaff), &desk.ContactPatron{Chat: chat.Number, Name: s.name(), Email: s.email()})
			}

			link := pick(s, func(e *desk.TicketEntry) bool { return e.What == "reached" && e.Ref != 0 })
			return &desk.MarkWrongPerson{Ticket: link.Ticket, Chat: link.Ref}
		}},
		{1, byStaff, func() desk.Command { return &desk.StartPractice{Name: "Pat", Question: "Can I renew?"} }},

		// Messages
		{8, byStaff, func() desk.Command {
			return &desk.PostChatMessage{
				Chat:    s.chatAs(oneOf(s, owner, owner, lastOwner, participant)),
				ID:      maybe(s, s.id()),
				Kind:    desk.TextMessage,
				Holding: s.chance(30),
				Text:    s.text(),
				Resend:  rarely(s, s.id()),
			}
		}},
		{2, byStaff, func() desk.Command {
			return &desk.PostChatMessage{Chat: s.chat(), Kind: oneOf(s, desk.TextMessage, desk.NoteMessage), Text: s.text()}
		}},
		{1, byStaff, func() desk.Command {
			message := pick(s, func(m *desk.ChatMessage) bool { return m.From == desk.FromStaff })
			s.account = message.By
			return &desk.CorrectChatMessage{Chat: message.Chat, MessageNumber: message.Number, Text: s.text(), Holding: s.flip()}
		}},
		{1, byStaff, func() desk.Command {
			message := pickAny[desk.ChatMessage](s)
			s.account = cmp.Or(message.By, s.account)
			return &desk.RedactChatMessage{Chat: message.Chat, MessageNumber: message.Number, Retracted: s.flip()}
		}},
		{1, byStaff, func() desk.Command {
			return &desk.RedactChatMessage{Chat: s.chat(), Word: oneOf(s, "books", s.name()), WholeWords: s.flip()}
		}},
		{2, byStaff, func() desk.Command {
			return &desk.HoldText{Chat: s.chatAs(owner), ID: s.id(), Text: s.text(), Why: "slip"}
		}},
		{1, byStaff, func() desk.Command {
			held := s.heldText()
			return &desk.SendHeldText{Chat: held.Chat, N: held.N, Holding: s.flip()}
		}},
		{1, byStaff, func() desk.Command {
			held := s.heldText()
			return &desk.DiscardHeldText{Chat: held.Chat, N: held.N}
		}},
		{1, byStaff, func() desk.Command { return &desk.SetAsideHeldText{Chat: s.heldText().Chat} }},
		{1, byStaff, func() desk.Command {
			return &desk.RecordCorrection{Chat: s.heldText().Chat, ID: maybe(s, s.id()), Of: s.id()}
		}},
		{1, byStaff, func() desk.Command {
			return &desk.AddFile{
				File: s.newID(),
				Hash: s.hash(),
				Name: s.fileName(),
				Type: "Image/PNG; x=y",
				Size: 100,

				ForDraft: s.flip(),
			}
		}},
		{1, byStaff, func() desk.Command { return &desk.ShareFile{File: s.upload()} }},
		{1, byStaff, func() desk.Command {
			return &desk.PostFile{
				Chat:   s.chatAs(lastOwner),
				File:   s.newID(),
				Upload: s.upload(),
				Text:   maybe(s, s.text()),
				Resend: rarely(s, s.id()),
			}
		}},

		// The patron
		{1, byStaff, func() desk.Command { return &desk.AskStillThere{Chat: s.chatAs(owner)} }},
		{1, byStaff, func() desk.Command { return &desk.RequestContact{Chat: s.chat()} }},
		{1, byStaff, func() desk.Command {
			return &desk.SetContact{Chat: s.chat(), Name: maybe(s, s.name()), Email: s.email()}
		}},
		{1, byStaff, func() desk.Command {
			chat := s.chatWhere(func(c *desk.Chat) bool { return c.CheckCanSendCode() == nil })
			return &desk.SendAddressCode{
				Chat:  chat.Number,
				Email: chat.Email,
				Hash:  desk.CodeHash(&chat, addressCode),
				Text:  "We sent you a code.",
			}
		}},
		{1, byStaff, func() desk.Command {
			return &desk.BanPatron{Chat: s.chatAs(owner), Why: maybe(s, s.subject()), Address: maybe(s, true)}
		}},
		{8, byNode, func() desk.Command {
			return &desk.BanNetwork{Chat: pickAny[desk.Ban](s).Chat, Mark: maybe(s, s.id())}
		}},
		{1, byLead, func() desk.Command { return &desk.LiftBan{Chat: pickAny[desk.Ban](s).Chat} }},
	}
}

func (s *simulation) handoverGenerators() []generator {
	return []generator{
		{2, byStaff, func() desk.Command {
			return &desk.JoinChat{Chat: s.chat(desk.Claimed), Watch: s.flip()}
		}},
		{3, byStaff, func() desk.Command { return &desk.UnjoinChat{Chat: s.chatAs(participant)} }},
		{8, byStaff, func() desk.Command {
			return &desk.TransferChat{Chat: s.chatAs(owner), To: s.anyAccount(), Why: maybe(s, s.subject())}
		}},
		{1, byStaff, func() desk.Command {
			return &desk.TransferChat{
				Chat:       s.chatAs(owner),
				Department: oneOf(s, departments...),
				Why:        maybe(s, s.subject()),
			}
		}},
		{10, byStaff, func() desk.Command { return &desk.AcceptTransfer{Chat: s.chatAs(transferTarget)} }},
		{10, byStaff, func() desk.Command { return &desk.DeclineTransfer{Chat: s.chatAs(transferTarget)} }},
		{2, byStaff, func() desk.Command {
			return &desk.MarkUrgent{Chat: s.chat(), Why: maybe(s, s.subject())}
		}},
		{5, byLead, func() desk.Command { return &desk.AnswerHelpCall{Chat: pickAny[desk.UrgentChat](s).Chat} }},
		{1, byLead, func() desk.Command { return &desk.ResolveUrgent{Chat: pickAny[desk.UrgentChat](s).Chat} }},
		{8, byNode, func() desk.Command {
			return &desk.ReportHelpCall{
				Chat:      pickAny[desk.UrgentChat](s).Chat,
				Recipient: desk.HelpRecipient{Staff: maybe(s, s.account), By: "mail"},
			}
		}},
	}
}

func (s *simulation) closingGenerators() []generator {
	return []generator{
		{2, byStaff, func() desk.Command {
			return &desk.TagChat{Chat: s.chat(), Tags: s.tags(), Fields: s.customFields(), FromReply: s.chance(20)}
		}},
		{1, byStaff, func() desk.Command {
			chat := s.chatWhere(func(c *desk.Chat) bool { return len(c.Tags) > 0 })
			return &desk.UntagChat{Chat: chat.Number, Tag: cmp.Or(chat.Tags...)}
		}},
		{4, byStaff, func() desk.Command {
			return &desk.CloseChat{
				Chat:        s.chatAs(owner),
				Tags:        s.tags(),
				SeenMessage: maybe(s, s.seq()),
				Force:       s.flip(),
				Fields:      s.customFields(),
				Typing:      s.chance(15),
			}
		}},
		{1, byStaff, func() desk.Command { return &desk.ReopenChat{Chat: s.chat(desk.Closed)} }},
		{2, byStaff, func() desk.Command { return &desk.UndoChat{Chat: s.chatAs(undoAuthor)} }},
		{2, byStaff, func() desk.Command {
			return &desk.OpenTicket{
				Chat:        s.chatAs(lastOwner),
				Assignee:    rarely(s, s.anyAccount()),
				Department:  rarely(s, s.department()),
				Subject:     maybe(s, s.subject()),
				Email:       maybe(s, s.email()),
				Close:       s.flip(),
				Tags:        s.tags(),
				SeenMessage: maybe(s, s.seq()),
				Force:       s.flip(),
				Answer:      rarely(s, s.text()),
				State:       rarely(s, s.ticketState()),
				For:         oneOf(s, "", desk.ForCreator, desk.ForDepartment),
			}
		}},
		{1, byStaff, func() desk.Command { return &desk.OpenTicket{Chat: s.chat(), Text: maybe(s, s.text())} }},
	}
}

func (s *simulation) wrapUpGenerators() []generator {
	return []generator{
		action(3, func() { // the owner answers, and the patron falls silent
			chat := s.chatAs(owner)
			if !s.noTarget {
				s.do(s.actor(byStaff), &desk.PostChatMessage{Chat: chat, Kind: desk.TextMessage, Text: s.text()})
				s.wait(16 * time.Minute)
			}
		}),
		{5, byStaff, func() desk.Command {
			chat := s.chatWhere(func(c *desk.Chat) bool { return c.NeedsWrapUp() || c.ClaimedWithoutPatron() })
			s.account = chat.Owner
			return &desk.FollowUpChat{Chat: chat.Number, Tags: s.tags()}
		}},
		{5, byStaff, func() desk.Command {
			chat := s.chatWhere(func(c *desk.Chat) bool { return c.Promise.Until != 0 && c.Owner != "" })
			s.account = chat.Owner
			return &desk.EndPromise{Chat: chat.Number}
		}},
	}
}

// suggestsDanger fakes the widget's check of a patron's text. It holds for about one text in sixteen.
func suggestsDanger(text string) bool { return crc32.ChecksumIEEE([]byte(text))%16 == 0 }
