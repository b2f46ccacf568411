// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"cmp"
	"time"

	"refdesk/cluster/desk"
)

func (s *simulation) faq() desk.FAQ {
	slug := s.id()
	stored := optional(s, func(f *desk.FAQ) bool { return f.Slug == slug })
	return desk.FAQ{
		Slug:      slug,
		Question:  s.subject(),
		Answer:    s.text(),
		Also:      someOf(s, s.subject()),
		Topics:    s.tags(),
		Language:  s.locale(),
		State:     oneOf(s, desk.FAQDraft, desk.FAQPublished),
		Updated:   maybe(s, stored.Updated),
		Renames:   stored.Renames,
		Owner:     rarely(s, s.account),
		ReviewDue: rarely(s, s.now.Add(day)),
		OldID:     rarely(s, s.id()),
		OldURL:    rarely(s, "https://old.example/faq/"+slug),
		Library:   s.libraryID(),
		Featured:  rarely(s, true),

		ProvisionalSlug: s.flip(),
	}
}

func (s *simulation) savedReply() desk.SavedReply {
	return desk.SavedReply{Owner: maybe(s, s.account), Name: s.id(), Text: s.text(), Holding: s.flip(), Tags: s.tags(), Status: s.savedReplyStatus()}
}

func (s *simulation) savedReplyStatus() desk.TicketState {
	return oneOf(s, "", "", "", desk.TicketOpen, desk.TicketPending, desk.TicketClosed)
}

func (s *simulation) phrasingSource() desk.PhrasingSource {
	if s.chance(30) {
		return desk.PhrasingSource{Slug: maybe(s, s.id()), Query: pickAny[desk.FAQMiss](s).Query}
	}
	phrasing := pickAny[desk.Phrasing](s)
	return desk.PhrasingSource{Slug: phrasing.Slug, Number: phrasing.Number, Query: phrasing.Query}
}

func (s *simulation) faqGenerators() []generator {
	return []generator{
		{3, byLead, func() desk.Command {
			return &desk.SetFAQ{FAQ: s.faq(), New: s.flip(), Proposal: maybe(s, optional[desk.FAQProposal](s, nil).Number), FinalSlug: maybe(s, s.id())}
		}},
		{2, byLead, func() desk.Command { return &desk.DeleteFAQ{Slug: s.id()} }},
		{1, byLead, func() desk.Command { return &desk.DeleteFAQHistory{Slug: pickAny[desk.FAQVersion](s).Slug} }},
		{2, byLead, func() desk.Command {
			return &desk.RestoreFAQ{ID: pickAny[desk.DeletedFAQ](s).ID, Slug: s.id(), DropOrigin: s.flip()}
		}},
		{1, byLead, func() desk.Command { return &desk.PurgeFAQ{ID: pickAny[desk.DeletedFAQ](s).ID} }},
		{1, byLead, func() desk.Command { return &desk.FeatureFAQ{Slug: pickAny[desk.FAQ](s).Slug, Featured: s.flip()} }},
		{1, byLead, func() desk.Command {
			faq := pickAny[desk.FAQ](s)
			return &desk.RenameFAQTopic{Slug: faq.Slug, Was: oneOf(s, append([]string{"Loans"}, faq.Topics...)...), Now: oneOf(s, "Loans", "Rooms")}
		}},
		{1, byPatron, func() desk.Command { return &desk.VoteFAQ{Slug: s.id(), Up: s.flip(), Changed: s.chance(20)} }},
		{1, byNode, func() desk.Command { return &desk.CountFAQViews{Slug: s.id(), Views: s.upTo(5)} }},
		{2, byNode, func() desk.Command {
			return &desk.CountFAQMiss{Query: oneOf(s, s.subject(), s.text()), Library: s.libraryID(), At: maybe(s, s.now.Add(-time.Minute))}
		}},
		{2, byNode, func() desk.Command {
			return &desk.ProposePhrasing{Slug: s.id(), Number: oneOf(s, optional[desk.Chat](s, nil).Number, s.ticket()), Entry: 1}
		}},
		{2, byLead, func() desk.Command {
			return &desk.AddPhrasing{
				Source:  s.phrasingSource(),
				Text:    s.subject(),
				To:      rarely(s, s.id()),
				Replace: rarely(s, s.subject()),
				Draft:   s.chance(15),
				Library: rarely(s, s.libraryID()),
			}
		}},
		{1, byLead, func() desk.Command { return &desk.DismissPhrasing{Source: s.phrasingSource()} }},
		{2, byLead, func() desk.Command {
			source := s.phrasingSource()
			if source.Query != "" { // chance alone seldom settles the one that is restored
				s.do(cliActor, &desk.DismissPhrasing{Source: source})
			}
			return &desk.RestorePhrasing{Source: source}
		}},
		{1, byStaff, func() desk.Command {
			size := oneOf[uint64](s, desk.MaxFile, desk.MaxReplyFile)
			return &desk.AddFile{File: s.newID(), Hash: s.newHash(), Name: s.fileName(), Size: size, ForDraft: true}
		}},
		{1, byAdmin, func() desk.Command {
			proxy := desk.LinkProxy{Prefix: "https://proxy.example/login?qurl=", Domains: someOf(s, "jstor.org", "doi.org")}
			return &desk.SetLinkProxy{Library: oneOf(s, "", "north", "south"), Proxy: maybe(s, proxy)}
		}},
		{1, byLead, func() desk.Command { return &desk.SetSynonyms{Text: maybe(s, "renew, extend")} }},
		{2, byStaff, func() desk.Command { return &desk.SetSavedReply{SavedReply: s.savedReply()} }},
		{1, byStaff, func() desk.Command { return &desk.UseSavedReply{Name: s.id()} }},
		{1, byStaff, func() desk.Command {
			reply := pickAny[desk.SavedReply](s)
			s.account = cmp.Or(reply.Owner, "lena")
			return &desk.DeleteSavedReply{Owner: reply.Owner, Name: reply.Name}
		}},
	}
}

func (s *simulation) importIn(state desk.ImportState) desk.Import {
	return pick(s, func(i *desk.Import) bool { return i.State == state })
}

func (s *simulation) importConversation() desk.Command {
	running := pick(s, func(i *desk.Import) bool { return i.State == desk.ImportRunning && i.Count > 0 })
	opened := running.At.Add(-oneOf(s, day, 1000*day))
	answered := opened.Add(time.Minute)

	conversation := desk.Conversation{
		Department: s.department(),
		Opened:     opened,
		Claimed:    maybe(s, answered),
		Ended:      answered,
		Subject:    s.subject(),
		Name:       s.name(),
		Email:      maybe(s, s.email()),
		Staff:      maybe(s, s.account),
		Tags:       s.tags(),
		Score:      maybe(s, s.upTo(5)),
		Comment:    maybe(s, s.text()),
		Cc:         s.emails(),
		Fields:     s.preChatAnswers(),
		FollowUp:   s.flip(),
		Channel:    maybe(s, oneOf(s, desk.ImportableChannels()...)),
		Helped:     s.chance(10),
		Refs:       someOf[desk.SourceRef](s, 1, 2),
	}
	if running.Kind == desk.ImportedTickets {
		conversation.State = s.ticketState()
		if conversation.State != desk.TicketClosed {
			conversation.Ended = 0
		}
	}

	messages := []desk.ImportedMessage{
		{At: opened, From: desk.FromPatron, Text: s.text()},
		{At: answered, From: desk.FromStaff, By: s.account, Note: s.chance(20), Text: s.text()},
	}
	return &desk.ImportConversation{
		Import:       running.ID,
		At:           s.upTo(running.Count) - 1,
		After:        rarely(s, s.upTo(2)),
		Last:         !s.untidy || s.chance(80),
		Conversation: conversation,
		Messages:     messages[:s.upTo(2)],
	}
}

func (s *simulation) importGenerators() []generator {
	return []generator{
		{2, byLead, func() desk.Command { return &desk.ImportFAQ{Import: s.id(), FAQ: s.faq()} }},
		{1, byLead, func() desk.Command { return &desk.UndoFAQImport{Import: s.id()} }},
		{2, byAdmin, func() desk.Command { return &desk.ImportStaff{Import: s.id(), Staff: s.staffMember()} }},
		{2, byLead, func() desk.Command { return &desk.ImportSavedReply{Import: s.id(), SavedReply: s.savedReply()} }},
		{1, byLead, func() desk.Command { return &desk.UndoImportItems{Import: s.id()} }},
		{2, byLead, func() desk.Command {
			return &desk.SetPatrons{
				Hash:    maybe(s, s.hash()),
				Count:   s.upTo(5),
				Size:    100,
				Was:     rarely(s, s.hash()),
				Library: s.libraryID(),
			}
		}},

		{2, byLead, func() desk.Command {
			return &desk.SetImport{
				ID:          oneOf(s, s.id(), s.newID()),
				Kind:        oneOf(s, desk.ImportedChats, desk.ImportedTickets, desk.ImportedQuestions, maybe(s, desk.ImportedSavedReplies)),
				Name:        "export.csv",
				File:        s.hash(),
				Columns:     someOf(s, desk.FieldValue{Name: "name", Value: "Patron"}),
				Departments: someOf(s, desk.FieldValue{Name: "Desk", Value: s.department()}),
				DayFirst:    s.flip(),
			}
		}},
		{3, byLead, func() desk.Command { return &desk.BeginImport{ID: s.importIn(desk.ImportReady).ID} }},
		{4, byNode, func() desk.Command {
			return &desk.ReserveImport{
				ID:    s.importIn(desk.ImportRunning).ID,
				Count: s.upTo(8),
				Left:  maybe(s, s.upTo(2)),
			}
		}},
		{8, byNode, s.importConversation},
		action(2, s.importAndErase),
		{1, byNode, func() desk.Command {
			return &desk.EndImport{
				ID:     s.importIn(desk.ImportRunning).ID,
				Left:   maybe(s, s.upTo(2)),
				Failed: rarely(s, "unreadable"),
			}
		}},
		{2, byLead, func() desk.Command {
			return &desk.UndoImport{ID: pick(s, func(i *desk.Import) bool { return i.Count > 0 || s.untidy }).ID}
		}},
		{3, byNode, func() desk.Command { return &desk.ContinueUndo{ID: s.importIn(desk.ImportUndoing).ID} }},
	}
}

func (s *simulation) faqUpkeepGenerators() []generator {
	return []generator{
		{2, byLead, func() desk.Command {
			return &desk.SetFAQReview{Slug: pickAny[desk.FAQ](s).Slug, Owner: maybe(s, s.account), Due: maybe(s, s.now.Add(day))}
		}},
		{2, byStaff, func() desk.Command {
			return &desk.ProposeFAQ{Number: s.ticket(), Question: s.subject(), Answer: s.text()}
		}},
		{1, byLead, func() desk.Command { return &desk.DiscardFAQProposal{Number: pickAny[desk.FAQProposal](s).Number} }},
		{1, byLead, func() desk.Command { return &desk.StartFAQScan{Library: s.libraryID()} }},
		{2, byNode, func() desk.Command {
			scan := pickAny[desk.FAQScan](s)
			return &desk.ReportFAQScan{
				Library:   scan.Library,
				Number:    scan.Number,
				Percent:   oneOf[uint64](s, 50, 100),
				Questions: someOf(s, desk.MinedQuestion{Chat: optional[desk.Chat](s, nil).Number, MessageNumber: 1, Count: 3}),
				Truncated: s.flip(),
			}
		}},
	}
}
