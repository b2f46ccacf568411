// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// operation is an operation listed in testdata/permissions.md.
type operation struct {
	words     string
	do        desk.Command
	before    []setupCommand
	libraries bool // it makes sense only where the desk has libraries
}

func can(words string, do desk.Command, before ...setupCommand) operation {
	return operation{words: words, do: do, before: before}
}

func (d operation) withLibraries() operation {
	d.libraries = true
	return d
}

// later is a step in which two minutes pass.
var later setupCommand

// timers is a step that fires the expired timers.
var timers = setupCommand{node, &desk.FireTimer{}}

// operationGroup is a table of testdata/permissions.md.
type operationGroup struct {
	title      string
	department bool // its operations are scoped to the department, not only to the library
	open       bool // its operations touch no private data of another library
	operations []operation
}

// operations lists the operations that the account me attempts on the desk from newRightsDesk.
func operations(me, library string) []operationGroup {
	return []operationGroup{
		{title: "Chats", department: true, operations: chatOperations(me)},
		{title: "Tickets", department: true, operations: ticketOperations(me)},
		{title: "Department", department: true, operations: append(departmentOperations(me), fieldOperations(me)...)},
		{title: "Library", operations: libraryOperations(me, library)},
		{title: "Colleagues' accounts", operations: accountOperations("a colleague's", "olga", staffOf("olga"))},
		{title: "Desk administration", operations: deskOperations()},
		{
			title:      "Own work and account",
			open:       true,
			operations: append(ownOperations(me), accountOperations("their own", me, staffOf(me))...),
		},
		{title: "Across departments and libraries", open: true, operations: openOperations()},
	}
}

func fieldOperations(me string) []operation {
	field := setupCommand{byAdmin, &desk.SetCustomField{Department: "north", Field: desk.ReadScalePreset()}}
	renameTag := setupCommand{byAdmin, &desk.RenameTag{Department: "north", Was: "loans", Now: "borrowing"}}
	id := desk.ImportedQuestionID("north", "1")
	recordedBy := func(account string) setupCommand {
		q := desk.RecordedQuestion{ID: "1", At: 1, Channel: desk.ChannelDesk, By: account}
		return setupCommand{byAdmin, &desk.ImportQuestions{Import: "1", Department: "north", Questions: []desk.RecordedQuestion{q}}}
	}
	imported := setupCommand{staffOf(me), recordedBy("").do}

	return []operation{
		can("add or edit a custom field", field.do),
		can("reorder custom fields", &desk.MoveCustomField{Department: "north", Name: "read"}, field),
		can("remove a custom field", &desk.RemoveCustomField{Department: "north", Name: "read"}, field),
		can("rename or merge a tag", renameTag.do),
		can("separate a renamed tag", &desk.SeparateTag{Department: "north", Name: "loans"}, renameTag),
		can("record a question", &desk.RecordQuestion{Department: "north", Channel: desk.ChannelDesk}),
		can("edit a question that they recorded", &desk.SetQuestionDetails{ID: id}, recordedBy(me)),
		can("delete a question that a colleague recorded", &desk.DeleteQuestion{ID: id}, recordedBy("olga")),
		can("import recorded questions", imported.do),
		can("undo their own import of questions", &desk.UndoQuestionImport{Import: "1"}, imported),
	}
}

func chatOperations(account string) []operation {
	me := staffOf(account)
	olga := staffOf("olga")
	const mine = waitingChat
	take := setupCommand{me, &desk.ClaimChat{Chat: mine}}
	closed := setupCommand{olga, &desk.CloseChat{Chat: olgasChat}}
	urgent := setupCommand{olga, &desk.MarkUrgent{Chat: olgasChat}}
	tagged := setupCommand{olga, &desk.TagChat{Chat: olgasChat, Tags: []string{"fees"}}}
	north := northLibrary()
	north.Contacts = []string{"nina"}
	chosen := setupCommand{byAdmin, &desk.SetLibrary{Library: north}}
	say := &desk.PostChatMessage{Chat: mine, Kind: desk.TextMessage, Text: "Hello"}

	return []operation{
		can("claim a waiting chat", take.do),
		can("decline a waiting chat", &desk.DeclineRing{Chat: waitingChat}),
		can("tell a waiting patron how long it will be", &desk.PromiseWait{Chat: waitingChat, Minutes: 3}),
		can("propose an FAQ from a chat", &desk.ProposeFAQ{Number: olgasChat, Question: "Fees?", Answer: "None."}),
		can("discard their own proposed FAQ", &desk.DiscardFAQProposal{Number: olgasChat},
			setupCommand{me, &desk.ProposeFAQ{Number: olgasChat, Question: "Fees?", Answer: "None."}}),
		can("end a promised wait", &desk.EndPromise{Chat: mine}, take),
		can("decide that their ended chat needs follow-up", &desk.FollowUpChat{Chat: mine},
			take, setupCommand{me, say}, setupCommand{me, &desk.AskStillThere{Chat: mine}}, later, later, later, timers),
		can("reply in their own chat", say, take),
		can("send a file in their chat", &desk.PostFile{
			Chat:   mine,
			File:   desktest.FileID(account, "sent"),
			Upload: desktest.FileID(account, "map"),
		}, take, setupCommand{me, upload(account)}),
		can("correct their own message", &desk.CorrectChatMessage{Chat: mine, MessageNumber: 2, Text: "Hi"}, take, setupCommand{me, say}),
		can("send a held message", &desk.SendHeldText{Chat: mine}, take, setupCommand{me, &desk.HoldText{Chat: mine, Text: "Hello", Why: "slip"}}),
		can("ask whether the patron is still there", &desk.AskStillThere{Chat: mine}, take),
		can("transfer their chat", &desk.TransferChat{Chat: mine, To: "nina"}, take),
		can("return their chat to the queue", &desk.ReleaseChat{Chat: mine}, take),
		can("create a ticket from their chat", &desk.OpenTicket{Chat: mine}, take),
		can("close their chat", &desk.CloseChat{Chat: mine}, take),
		can("undo closing their chat", &desk.UndoChat{Chat: mine}, take, setupCommand{me, &desk.CloseChat{Chat: mine}}),
		can("end their chat and ban its patron", &desk.BanPatron{Chat: mine}, take),
		can("join or watch a colleague's chat", &desk.JoinChat{Chat: olgasChat}),
		can("leave a colleague's chat", &desk.UnjoinChat{Chat: olgasChat}, setupCommand{me, &desk.JoinChat{Chat: olgasChat}}),
		can("write to a colleague's patron without joining", &desk.PostChatMessage{
			Chat: olgasChat,
			Kind: desk.TextMessage,
			Text: "Hello",
		}),
		can("close a colleague's chat", closed.do),
		can("add a note to a colleague's chat", &desk.PostChatMessage{
			Chat: olgasChat,
			Kind: desk.NoteMessage,
			Text: "See the card.",
		}),
		can("ask a team channel for help with a colleague's chat", &desk.RequestHelp{Chat: olgasChat},
			setupCommand{byAdmin, helpWebhook("team", "", desk.HelpRequestedType)}),
		can("tag a colleague's chat", tagged.do),
		can("remove a tag from a colleague's chat", &desk.UntagChat{Chat: olgasChat, Tag: "fees"}, tagged),
		can("edit the patron's details in a colleague's chat", &desk.SetContact{Chat: olgasChat, Name: "Ida"}),
		can("ask a colleague's patron for an email address", &desk.RequestContact{Chat: olgasChat}),
		can("verify the email address of a colleague's patron", &desk.SendAddressCode{
			Chat:  olgasChat,
			Email: "ida@patron.example",
			Hash:  desktest.FileHash("1"),
			Text:  "See your mail.",
		},
			setupCommand{olga, &desk.SetContact{Chat: olgasChat, Email: "ida@patron.example"}}),
		can("redact text in a colleague's chat", &desk.RedactChatMessage{Chat: olgasChat, MessageNumber: 1}),
		can("create a ticket from a colleague's chat", &desk.OpenTicket{Chat: olgasChat}),
		can("reopen a colleague's chat", &desk.ReopenChat{Chat: olgasChat}, setupCommand{olga, &desk.PostChatMessage{
			Chat: olgasChat,
			Kind: desk.TextMessage,
			Text: "Bye",
		}}, closed),
		can("call for help in a colleague's chat", urgent.do),
		can("answer a call for help before everybody is called", &desk.AnswerHelpCall{Chat: olgasChat}, chosen, urgent),
		can("settle an urgent chat, without being a safeguarding contact", &desk.ResolveUrgent{Chat: olgasChat}, chosen, urgent),
		can("write to the patron of a missed chat", &desk.ContactPatron{
			Chat:  missedChat,
			Name:  "Ida",
			Email: "ida@patron.example",
		}),
		can("mark a looked-up patron as the wrong person", &desk.MarkWrongPerson{Ticket: otherTicket + 1, Chat: missedChat},
			setupCommand{staffOf("olga"), &desk.ContactPatron{Chat: missedChat, Name: "Ida", Email: "ida@patron.example"}}),
		can("dismiss a missed chat", &desk.DismissChat{Chat: missedChat, Why: "A test."}),
	}
}

func upload(account string) *desk.AddFile {
	return &desk.AddFile{
		File: desktest.FileID(account, "map"),
		Hash: desktest.FileHash("map"),
		Name: "map.png",
		Type: "image/png",
		Size: 3,
	}
}

func ticketOperations(account string) []operation {
	me := staffOf(account)
	olga := staffOf("olga")
	answer := &desk.ReplyTicket{Ticket: aTicket, Text: "Yes."}
	answered := setupCommand{olga, answer}
	drafted := setupCommand{me, &desk.AddDraftLine{Ticket: aTicket, Text: "Yes.", ID: "1"}}

	mail := func(from string) setupCommand {
		return setupCommand{node, &desk.IngestMail{
			Group:      "north",
			Department: "north",
			DedupeKey:  "again",
			From:       from,
			Text:       "And?",
			BodyHash:   "again",
			Kind:       desk.MailHuman,
			Auth:       desk.AuthPass,
			Candidates: []desk.MailCandidate{{Kind: desk.ByToken, Ticket: aTicket}},
		}}
	}

	held := mail("who@elsewhere.example")
	doubtful := []setupCommand{answered, {node, &desk.ComposeMail{
		Ticket:    aTicket,
		Entry:     3,
		MessageID: "<1@x>",
		From:      "desk@library.example",
		Body:      []byte("Yes."),
	}}, later}

	for try := range 3 {
		doubtful = append(doubtful, setupCommand{node, &desk.ClaimMail{ID: 1, Retry: try > 0}}, setupCommand{node, &desk.MailDataSent{ID: 1}}, setupCommand{node, &desk.MailOutcomeUnknown{ID: 1}})
	}

	doubtful = append(doubtful, setupCommand{node, &desk.ClaimMail{ID: 1, Retry: true}})
	merge := &desk.MergeTickets{Ticket: otherTicket, Into: aTicket}
	return []operation{
		can("read a ticket", &desk.MarkTicketRead{Ticket: aTicket}),
		can("reply to a ticket", answer),
		can("reply with attachments", &desk.ReplyWithFiles{Reply: *answer, Files: []string{upload(account).File}}, setupCommand{me, upload(account)}),
		can("unsend a reply", &desk.UndoReply{Ticket: aTicket, Entry: 3}, answered),
		can("resend a reply", &desk.ResendEntry{Ticket: aTicket, Entry: 3}, doubtful...),
		can("mark a reply as delivered", &desk.ConfirmMailArrived{Ticket: aTicket, Entry: 3}, doubtful...),
		can("write a draft on the ticket's page", &desk.SaveDraft{Ticket: aTicket, Text: "Yes."}),
		can("write a draft in an XMPP client", drafted.do),
		can("add text or files to their draft", &desk.AddToDraft{Ticket: aTicket, Text: "Yes."}),
		can("draft a forward", &desk.SaveForwardDraft{Ticket: aTicket, Draft: desk.ForwardDraft{Text: "Can you check?"}}),
		can("correct their draft", &desk.ChangeDraftLine{Ticket: aTicket, ID: "1", Text: "No."}, drafted),
		can("send their draft", &desk.SendDraft{Ticket: aTicket}, drafted),
		can("discard their draft", &desk.DiscardDraft{Ticket: aTicket}, drafted),
		can("note that a message was kept out of their draft", &desk.SetDraftOmitted{Ticket: aTicket, Count: 1}),
		can("show colleagues that they are writing", &desk.SetTicketTyping{Ticket: aTicket, On: true}),
		can("add a note to a ticket", &desk.AddNote{Ticket: aTicket, Text: "See the card."}),
		can("add a note with attachments", &desk.AddNoteWithFiles{
			Note: desk.AddNote{Ticket: aTicket, Text: "See the scan."}, Files: []string{upload(account).File},
		}, setupCommand{me, upload(account)}),
		can("mark a message as checked for redacted text", &desk.MarkEntryChecked{Ticket: aTicket, Entry: 1}),
		can("redact text or an attachment in a ticket", &desk.RedactTicket{Ticket: aTicket, Entry: 1}),
		can("forward a ticket to a team outside the desk", &desk.ForwardTicket{
			Ticket: aTicket, To: []string{"it@uni.example"}, Text: "Can you check?",
		}),
		can("stop waiting for a forward", &desk.AbandonForward{Ticket: otherTicket + 1},
			setupCommand{staffOf("olga"), &desk.ForwardTicket{Ticket: aTicket, To: []string{"it@uni.example"}, Text: "Can you check?"}}),
		can("assign or transfer a ticket", &desk.AssignTicket{Ticket: aTicket, To: "olga"}),
		can("undo a change to a ticket", &desk.UndoTicketChange{Ticket: aTicket},
			setupCommand{staffOf("olga"), &desk.MarkSpam{Ticket: aTicket}}),
		can("move a ticket to a partner library permanently", &desk.AssignTicket{
			Ticket:     aTicket,
			Department: "south",
			Move:       true,
		}).withLibraries(),
		can("close or reopen a ticket", &desk.SetTicketState{Ticket: aTicket, State: desk.TicketClosed, NoAnswer: true}),
		can("snooze a ticket", &desk.SnoozeTicket{Ticket: aTicket, Until: desktest.Start.Add(24 * time.Hour)}),
		can("tag a ticket", &desk.TagTicket{Ticket: aTicket, Tags: []string{"fees"}}),
		can("fill in a ticket's custom fields", &desk.SetTicketFields{Ticket: aTicket}),
		can("edit a ticket's subject", &desk.SetTicketSubject{Ticket: aTicket, Subject: "Fees"}),
		can("change a ticket's patron", &desk.SetTicketRequester{Ticket: aTicket, Email: "eva@patron.example"}),
		can("mark a ticket as spam", &desk.MarkSpam{Ticket: aTicket}),
		can("accept a held email", &desk.AcceptHeldEntry{Ticket: aTicket, Entry: 3}, held),
		can("reject a held email", &desk.DismissEntry{Ticket: aTicket, Entry: 3}, held),
		can("split a message into a new ticket", &desk.SplitTicket{Ticket: aTicket, Entry: 3}, mail("ida@patron.example")),
		can("link two tickets", &desk.LinkTickets{Ticket: aTicket, Other: otherTicket}),
		can("merge two tickets", merge),
		can("unmerge tickets", &desk.UnmergeTicket{Ticket: otherTicket}, setupCommand{olga, merge}),
	}
}

func departmentOperations(account string) []operation {
	me := staffOf(account)
	north := desk.Department{
		ID:          "north",
		Name:        "North desk",
		TagOptional: true,
		Default:     true,
		Fallbacks:   []string{"#south"},
	}
	renamed := north
	kept := north
	renamed.Name = "Help desk"
	kept.Retention = 30
	enter := &desk.JoinRoom{Department: "north", Secret: make([]byte, 32)}
	into := &desk.SetImport{
		ID:          "1",
		Kind:        desk.ImportedChats,
		Name:        "chats.csv",
		File:        desktest.FileHash("chats"),
		Departments: []desk.FieldValue{{Value: "north"}},
	}

	tomorrow := desktest.Start.Add(24 * time.Hour)
	shift := desk.DatedShift{
		Staff:    "olga",
		Day:      desk.DayOf(tomorrow.Std()),
		From:     600,
		Interval: desk.Interval{From: tomorrow, To: tomorrow.Add(time.Hour)},
	}
	rota := &desk.SetRota{Department: "north", Shifts: []desk.Shift{{
		Staff: "olga",
		Every: 1,
		First: shift.Day,
		Last:  shift.Day,
		From:  600,
		To:    660,
	}}}
	planned := []setupCommand{
		{byAdmin, rota},
		{node, &desk.SetCalendar{Calendar: desk.Calendar{Department: "north", Shifts: []desk.ShiftInterval{{Staff: "olga", Interval: shift.Interval}}}}},
	}
	offer := func(to string) *desk.OfferShift {
		return &desk.OfferShift{Offer: desk.ShiftOffer{Department: "north", Give: shift, To: to}}
	}
	return []operation{
		can("change the department's name, hours, tags and texts", &desk.SetDepartment{Department: renamed}),
		can("change who else answers the department, and its retention period", &desk.SetDepartment{Department: kept}),
		can("set holidays and special days", &desk.SetSpecialHours{Department: "north", Text: "2026-12-24 closed"}),
		can("set the response target", &desk.SetTicketPolicy{Department: "north", ResponseTargetHours: 4}),
		can("edit the widget", &desk.SetWidget{Widget: desk.Widget{Department: "north"}}),
		can("edit the rota", rota),
		can("give a colleague's shift away", offer("nina"), planned...),
		can("take a shift that a colleague offers them", &desk.AnswerShiftOffer{
			Department: "north",
			Give:       shift,
			Take:       true,
		},
			append(slices.Clone(planned), setupCommand{staffOf("olga"), offer(account)})...),
		can("join the department's XMPP room", enter),
		can("write in the room", &desk.PostRoomMessage{
			Department: "north",
			Body:       "Hello",
			XML:        "<message/>",
		}, setupCommand{me, enter}),
		can("change the room's subject", &desk.SetRoomSubject{Department: "north", Subject: "Today"}, setupCommand{me, enter}),
		can("upload chats and tickets for import", into),
		can("import chats and tickets", &desk.BeginImport{ID: "1"}, setupCommand{me, into}),
		can("discard or undo their own import", &desk.UndoImport{ID: "1"}, setupCommand{me, into}),
		can("discard or undo another lead's import", &desk.UndoImport{ID: "1"},
			setupCommand{byAdmin, &desk.SetStaff{Staff: employee("olga", desk.RoleLead, "north")}}, setupCommand{staffOf("olga"), into}),
	}
}

func libraryOperations(account, library string) []operation {
	me := staffOf(account)
	nora := staffOf("nora")
	card := northLibrary()
	renamed := northLibrary()
	card.Profile = "Fees: 20 cents a day."
	renamed.Name = "Far North"
	search := desk.PhrasingSource{Slug: "fees", Query: "fines"}
	word := &desk.AddPhrasing{Source: search, Text: "Are there fines?"}
	faqs := &desk.ImportFAQ{Import: "1", FAQ: feesFAQ(library)}
	dismiss := &desk.DismissPhrasing{Source: desk.PhrasingSource{Query: "fines"}}
	reply := desk.SavedReply{Name: "fees", Text: "None."}
	if library != "" {
		reply.Owner = "#" + library
	}

	replies := &desk.ImportSavedReply{Import: "1", SavedReply: reply}
	patrons := &desk.SetPatrons{Hash: desktest.FileHash("patrons"), Count: 1, Size: 1}
	return []operation{
		can("edit the library's profile, colour and helpline", &desk.SetLibrary{Library: card}).withLibraries(),
		can("confirm that the profile is up to date", &desk.ConfirmLibraryProfile{Library: "north"}).withLibraries(),
		can("change the library's name and departments", &desk.SetLibrary{Library: renamed}).withLibraries(),
		can("add a colleague", &desk.SetStaff{Staff: employee("gil", desk.RoleOperator, "north"), New: true}),
		can("import staff", &desk.ImportStaff{Import: "1", Staff: employee("gil", desk.RoleOperator, "north")}),
		can("invite a colleague who has never signed in", &desk.CreateOneTimeLink{
			Hash:    desktest.FileHash("link"),
			Kind:    desk.LinkInvite,
			Account: "gil",
		},
			setupCommand{byAdmin, &desk.SetStaff{Staff: employee("gil", desk.RoleOperator, "north"), New: true}}),
		can("change a colleague's role, up to lead", &desk.SetStaff{Staff: employee("olga", desk.RoleLead, "north")}),
		can("lift a ban of one of the department's patrons", &desk.LiftBan{Chat: olgasChat}, setupCommand{staffOf("olga"), &desk.BanPatron{Chat: olgasChat}}),
		can("write an FAQ", &desk.SetFAQ{FAQ: feesFAQ(library)}),
		can("set an FAQ's owner and review date", &desk.SetFAQReview{Slug: "fees"}),
		can("delete an FAQ", &desk.DeleteFAQ{Slug: "fees"}),
		can("restore a deleted FAQ", &desk.RestoreFAQ{ID: 1, Slug: "fees"}, setupCommand{nora, &desk.DeleteFAQ{Slug: "fees"}}),
		can("delete a deleted FAQ for good", &desk.PurgeFAQ{ID: 1}, setupCommand{nora, &desk.DeleteFAQ{Slug: "fees"}}),
		can("delete an FAQ's history", &desk.DeleteFAQHistory{Slug: "fees"}),
		can("feature an FAQ on the help centre's home page", &desk.FeatureFAQ{Slug: "fees", Featured: true}),
		can("rename a topic in an FAQ", &desk.RenameFAQTopic{Slug: "fees", Was: "Money", Now: "Fines"}),
		can("import FAQs", faqs),
		can("undo their own import of FAQs", &desk.UndoFAQImport{Import: "1"}, setupCommand{me, faqs}),
		can("add an alternative phrasing to an FAQ", word),
		can("remove an alternative phrasing", &desk.RestorePhrasing{Source: search}, setupCommand{nora, word}),
		can("look for frequent questions in past chats", &desk.StartFAQScan{Library: library}),
		can("dismiss a search that found nothing", dismiss),
		can("restore a dismissed search", &desk.RestorePhrasing{Source: dismiss.Source}, setupCommand{nora, dismiss}),
		can("write a shared saved reply", &desk.SetSavedReply{SavedReply: reply}),
		can("delete a shared saved reply", &desk.DeleteSavedReply{Owner: reply.Owner, Name: "fees"}, setupCommand{nora, &desk.SetSavedReply{SavedReply: reply}}),
		can("import shared saved replies", replies),
		can("undo their own import of replies", &desk.UndoImportItems{Import: "1"}, setupCommand{me, replies}),
		can("replace the patron directory", &desk.SetPatrons{
			Hash:    desktest.FileHash("others"),
			Count:   1,
			Size:    1,
			Library: library,
		}, setupCommand{nora, patrons}),
		can("settle an urgent chat, if the library has chosen no contacts", &desk.ResolveUrgent{Chat: olgasChat}, setupCommand{staffOf("olga"), &desk.MarkUrgent{Chat: olgasChat}}),
		can("set a colleague's out of office", &desk.SetOutOfOffice{Account: "olga", OutOfOffice: desk.OutOfOffice{Until: desktest.Start.Add(time.Hour)}}),
		can("disable a colleague", &desk.DisableStaff{Account: "olga"}),
	}
}

// accountOperations lists the operations on owner's account.
func accountOperations(whose, owner string, by desk.Actor) []operation {
	const phc = "$argon2id$v=19$m=1,t=1,p=1$c2FsdA$aGFzaA"
	device := &desk.AddDevice{Device: desk.Device{
		Account:    owner,
		Name:       "pc",
		Salt:       make([]byte, 16),
		Iterations: 4096,
		Stored1:    make([]byte, 20),
		Server1:    make([]byte, 20),
		Stored256:  make([]byte, 32),
		Server256:  make([]byte, 32),
	}}

	factor := &desk.SetSecondFactor{Account: owner, Secret: []byte("sealed")}
	session := desktest.SessionID(owner)
	return []operation{
		can("change "+whose+" password", &desk.SetWebPassword{Account: owner, PHC: phc}),
		can("set up "+whose+" two-factor authentication", factor),
		can("turn off "+whose+" two-factor authentication", &desk.RemoveSecondFactor{Account: owner}, setupCommand{by, factor}),
		can("create a password for "+whose+" XMPP client", device),
		can("revoke "+whose+" password for an XMPP client", &desk.RevokeDevice{Account: owner, Device: "pc"}, setupCommand{by, device}),
		can("sign "+whose+" browser out", &desk.CloseWebSession{Hash: desktest.FileHash("browser")}, setupCommand{node, &desk.OpenWebSession{Hash: desktest.FileHash("browser"), Account: owner}}),
		can("set "+whose+" display name and signature", &desk.SetStaffProfile{Account: owner, PublicName: "Sam"}),
		can("choose whether "+whose+" tickets come by email", &desk.SetStaffMail{Account: owner}),
		can("choose "+whose+" queue notifications", &desk.SetQueueSubscriptions{Account: owner}),
		can("set "+whose+" status to away", &desk.SetShow{ID: session, Show: desk.ShowAway}),
		can("change "+whose+" status text", &desk.SetPresence{ID: session, Show: desk.ShowAway, Status: true}),
		can("confirm that "+whose+" device has rung", &desk.RingReceived{Chat: waitingChat, Session: session}),
		can("change "+whose+" saved replies", &desk.SetSavedReply{SavedReply: desk.SavedReply{Owner: owner, Name: "hi", Text: "Hello"}}),
	}
}

func deskOperations() []operation {
	const issuer = "https://login.example"
	mail := &desk.SetMailAccount{Secret: []byte("sealed"), Account: desk.MailAccount{
		ID:       "help",
		Address:  "help@library.example",
		Provider: desk.ProviderMicrosoft,
		Server:   "smtp.office365.com:587",
		IMAP:     "outlook.office365.com:993",
		User:     "ana@library.example",
		SignIn:   desk.MailOAuth,
		Client:   "1",
	}}

	hook := &desk.AddWebhook{Webhook: desk.Webhook{
		ID:     "counter",
		Kind:   desk.WebhookJSON,
		Host:   "library.example",
		Sealed: []byte("sealed"),
		Types:  desk.WebhookTypes(),
	}}

	site := []string{"https://north.example"}
	shared := feesFAQ("")
	shared.Slug = "shared"
	return []operation{
		can("write an FAQ for all libraries", &desk.SetFAQ{FAQ: shared}),
		can("delete a saved reply that all libraries share", &desk.DeleteSavedReply{Name: "hi"}, setupCommand{byAdmin, &desk.SetSavedReply{SavedReply: desk.SavedReply{Name: "hi", Text: "Hello"}}}),
		can("change the synonyms", &desk.SetSynonyms{Text: "fee = fine"}),
		can("add an allowed website", &desk.ChangeSites{Add: site}),
		can("remove an allowed website", &desk.ChangeSites{Remove: site}),
		can("set up off-campus links", &desk.SetLinkProxy{}),
		can("change a setting", &desk.SetSetting{Setting: desk.Setting{Name: "desk.name", Value: "Ours"}}),
		can("add a department", &desk.SetDepartment{Department: desk.Department{ID: "law", Name: "Law"}}),
		can("archive a department", &desk.ArchiveDepartment{ID: "annex", Archived: true},
			setupCommand{byAdmin, plainDepartment("annex")}, setupCommand{byAdmin, plainDepartment("law")}),
		can("delete an unused department", &desk.DeleteDepartment{ID: "annex"}, setupCommand{byAdmin, plainDepartment("annex")}),
		can("remove a library", &desk.RemoveLibrary{ID: "north"}).withLibraries(),
		can("grant the admin role", &desk.SetStaff{Staff: employee("olga", desk.RoleAdmin, "north")}),
		can("create a password reset link for a colleague", &desk.CreateOneTimeLink{
			Hash:    desktest.FileHash("link"),
			Kind:    desk.LinkReset,
			Account: "olga",
		}),
		can("set a colleague's JID on the library's XMPP server", &desk.SetStaffAddress{Account: "olga"}),
		can("unlink an account from single sign-on", &desk.RemoveIdentity{Issuer: issuer, Subject: "1"},
			setupCommand{node, &desk.AdmitIdentity{
				Issuer:  issuer,
				Subject: "1",
				Account: "noa",
				Role:    desk.RoleOperator,
				Managed: true,
			}}),
		can("resolve an LDAP username conflict", &desk.ResolveUsernameConflict{
			Account: "olga",
			Subject: "1",
			Same:    true,
		},
			setupCommand{node, &desk.RecordUsernameConflict{UsernameConflict: desk.UsernameConflict{Account: "olga", Subject: "1", Issuer: "ldaps://directory.example", Login: "olga"}}}),
		can("add or change a mail account", mail),
		can("change a mail account's password", &desk.SetMailSecret{Account: "help", Secret: []byte("other")}, setupCommand{byAdmin, mail}),
		can("confirm that a mailbox is the library's", &desk.ConfirmMailbox{Account: "help", Version: 1}, setupCommand{byAdmin, mail}),
		can("remove a mail account", &desk.RemoveMailAccount{ID: "help"}, setupCommand{byAdmin, mail}),
		can("create an API key", addCatalogueKey()),
		can("revoke an API key", &desk.RevokeAPIKey{Name: "catalogue"}, setupCommand{byAdmin, addCatalogueKey()}),
		can("add a webhook", hook),
		can("test a webhook", &desk.SendTestWebhook{ID: "counter"}, setupCommand{byAdmin, hook}),
		can("remove a webhook", &desk.RemoveWebhook{ID: "counter"}, setupCommand{byAdmin, hook}),
		can("connect or edit an SMS number", addSMSNumber("north")),
		can("remove an SMS number", &desk.RemoveSMSNumber{Number: libraryPhone}, setupCommand{byAdmin, addSMSNumber("north")}),
		can("erase a chat, a ticket or a person", &desk.Erase{Chat: missedChat}),
		can("invite a new node", &desk.CreateJoinToken{Hash: desktest.FileHash("token"), Expires: desktest.Start.Add(time.Hour)}),
		can("remove a node", &desk.RemoveNode{Node: "n2"}, setupCommand{node, &desk.NodeUp{Node: "n0", Incarnation: "1"}}),
		can("set the cluster's CA", &desk.SetCA{Cert: []byte("cert"), Key: []byte("key")}),
		can("confirm the system clock", &desk.ConfirmTime{}),
		can("change the desk's key", &desk.ReplaceDeskKey{Hash: desktest.FileHash("new"), Older: []byte("older")}),
	}
}

func ownOperations(account string) []operation {
	me := staffOf(account)
	hold := &desk.HoldText{Chat: olgasChat, ID: "1", Text: "Hello", Why: "slip"}
	offered := setupCommand{staffOf("olga"), &desk.TransferChat{Chat: olgasChat, To: account}}
	return []operation{
		can("show that they are at the desk", &desk.RecordActivity{}),
		can("go online and offline", &desk.SetDuty{On: true}),
		can("draft a new ticket", &desk.SaveNewTicketDraft{Fields: []desk.FieldValue{{Name: "text", Value: "May I renew?"}}}),
		can("set out-of-office dates and a deputy", &desk.SetOutOfOffice{OutOfOffice: desk.OutOfOffice{Until: desktest.Start.Add(time.Hour)}}),
		can("hand their chats and tickets over at the end of a shift", &desk.EndShift{}),
		can("accept a chat that a colleague offers them", &desk.AcceptTransfer{Chat: olgasChat}, offered),
		can("decline a transfer", &desk.DeclineTransfer{Chat: olgasChat}, offered),
		can("start a practice chat", &desk.StartPractice{Name: "Robin", Question: "When do you open?"}),
		can("have their message held for confirmation", hold),
		can("set a held message aside", &desk.SetAsideHeldText{Chat: olgasChat}, setupCommand{me, hold}),
		can("discard a held message", &desk.DiscardHeldText{Chat: olgasChat}, setupCommand{me, hold}),
		can("replace a held message", &desk.RecordCorrection{Chat: olgasChat, ID: "2", Of: "1"}, setupCommand{me, hold}),
		can("upload a file", upload(account)),
		can("share an uploaded file with a colleague", &desk.ShareFile{File: upload(account).File}, setupCommand{me, upload(account)}),
		can("have a saved reply counted as used", &desk.UseSavedReply{Name: "hi"}, setupCommand{byAdmin, &desk.SetSavedReply{SavedReply: desk.SavedReply{Name: "hi", Text: "Hello"}}}),
		can("clear the notice about overlooked tickets that they can read", &desk.DismissOverlooked{}),
		can("choose how chats appear in their XMPP client", &desk.SetSlotMode{Fixed: true}),
		can("store their XMPP client's settings", &desk.SetAccountData{
			Namespace: "urn:example",
			Item:      "1",
			Data:      []byte("<x/>"),
		}),
		can("mark their notifications as read", &desk.MoveReadMarker{Seq: 1}),
		can("leave a room", &desk.LeaveRoom{Department: "north"}),
		can("have what they read or export noted in the audit log", &desk.RecordAccess{What: desk.AuditExported, Of: "figures"}),
	}
}

func openOperations() []operation {
	return []operation{
		can("write to a colleague", &desk.SendDirectMessage{To: "olga", Body: "Hello"}),
		can("write to a colleague from an XMPP client", &desk.SendStanza{To: "olga", Body: "Hello", XML: "<message/>"}),
		can("refer a question to the department, as a new ticket", &desk.OpenTicket{
			Department: "north",
			Email:      "ida@patron.example",
			Text:       "How?",
		}),
		can("ask a question, as any patron can", &desk.AskQuestion{
			ID:         "1",
			Department: "north",
			Email:      "ida@patron.example",
			Question:   "How?",
		}),
		can("say whether an FAQ has helped, as any patron can", &desk.VoteFAQ{Slug: "fees", Up: true}),
	}
}

// reserved is a group of commands that no staff may send, not even admins.
type reserved struct {
	words    string
	commands []desk.Command
}

func notForStaff() []reserved {
	return []reserved{
		{"Only API keys use the staff API.", []desk.Command{&desk.UseAPIKey{}, &desk.SubmitTicket{}}},
		{"Only patrons open a chat, leave, rejoin and clear it, mark its messages as seen, rate it, and request its transcript link.", []desk.Command{
			&desk.OpenChat{}, &desk.AttachPatron{Chat: olgasChat}, &desk.DetachPatron{Chat: olgasChat}, &desk.LeaveChat{Chat: olgasChat},
			&desk.MarkSeen{Chat: olgasChat}, &desk.PatronIsHere{Chat: olgasChat}, &desk.RateChat{Chat: olgasChat},
			&desk.ClearChat{Chat: olgasChat}, &desk.SetTranscriptAddress{Chat: olgasChat},
		}},
		{"Only the desk itself signs people in and out, and keeps track of their browsers and XMPP clients.", []desk.Command{
			&desk.OpenSession{
				ID:       desktest.SessionID("other"),
				Account:  "olga",
				Resource: "desk",
			}, &desk.CloseSession{}, &desk.MarkSessionLost{}, &desk.OpenWebSession{},
			&desk.TouchWebSession{}, &desk.SetBrowserName{}, &desk.RedeemOneTimeLink{}, &desk.UseSecondFactor{}, &desk.AdmitIdentity{}, &desk.DisableIdentity{},
			&desk.DisableIdleAccounts{}, &desk.ReportSignIn{}, &desk.AdvanceReadPosition{}, &desk.AdvanceReadPositions{}, &desk.AdvanceWebReadPosition{}, &desk.SetPushKey{}, &desk.SetWebPushSubscription{},
			&desk.SetPushDevice{}, &desk.RemovePushDevice{},
			&desk.RemoveWebPushSubscription{}, &desk.RecordUnlinkedJID{}, &desk.RecordSubscription{}, &desk.EnableSlots{}, &desk.RecordSlotRequest{}, &desk.OpenComponentLink{},
			&desk.CloseComponentLink{}, &desk.QueueChangeNotice{}, &desk.ReportOverdue{}, &desk.ReportSilentTeam{}, &desk.SendDigest{}, &desk.DisownAccountChanges{}, &desk.RecordUsernameConflict{},
			&desk.RevokeOneTimeLink{}, &desk.ReplaceOneTimeLink{},
		}},
		{"Only the desk receives and sends email and texts, and calls webhooks.", []desk.Command{
			&desk.IngestMail{}, &desk.IngestStaffMail{}, &desk.QueueSystemMail{}, &desk.QueueStaffNotice{}, &desk.ComposeMail{}, &desk.ClaimMail{}, &desk.MailDataSent{},
			&desk.MailSent{}, &desk.MailDeferred{}, &desk.MailFailed{}, &desk.MailOutcomeUnknown{}, &desk.ReportMailAccount{}, &desk.SetMailTestResult{},
			&desk.SetMailObservations{}, &desk.ConfigureWebhooks{}, &desk.ReportWebhook{}, &desk.ReportHelpCall{},
			&desk.IngestSMS{}, &desk.ClaimSMS{}, &desk.ReportSMS{},
		}},
		{"Only the desk counts searches and refused sign-ins, suggests phrasings, and computes opening hours.", []desk.Command{
			&desk.ReportFAQScan{},
			&desk.CountFAQViews{}, &desk.CountFAQMiss{}, &desk.ProposePhrasing{}, &desk.SetCalendar{}, &desk.AddAuditCounts{},
		}},
		{"Only the desk carries out the imports, erasures and bans that staff have begun, and deletes what is past its retention period.", []desk.Command{
			&desk.ReserveImport{}, &desk.ImportConversation{}, &desk.EndImport{}, &desk.ContinueUndo{}, &desk.ContinueErasure{}, &desk.ConfirmErasure{},
			&desk.BanNetwork{}, &desk.Expire{}, &desk.ForgetFiles{},
		}},
		{"Only the desk manages its timers, nodes, certificates, keys and backups.", []desk.Command{
			&desk.FireTimer{}, &desk.NodeUp{}, &desk.NodeDown{}, &desk.AdmitNode{}, &desk.RecoverDesk{}, &desk.RaiseLevel{}, &desk.CheckDigest{},
			&desk.ConfirmDeskKey{}, &desk.BeginBackup{}, &desk.ReportBackup{}, &desk.SetCertificateItem{}, &desk.LockCertificate{}, &desk.UnlockCertificate{},
			&desk.ResealSecret{}, &desk.SetAlertTargets{}, &desk.JumpTime{}, &desk.FailComposition{},
			&desk.SaveAttachments{},
		}},
	}
}
