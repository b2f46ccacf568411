// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// auditLog is a desk whose audit log a test reads.
type auditLog struct {
	*testing.T
	s *desktest.Store
}

var (
	byAdmin  = desk.Actor{Kind: desk.AdminKind, ID: "local"}
	byNode   = desk.NodeActor("n0")
	byAna    = desk.StaffActor("ana", "")
	byBen    = desk.StaffActor("ben", "")
	byPatron = desk.PatronActor("ida")
)

func newAuditLog(t *testing.T) *auditLog {
	t.Helper()
	l := &auditLog{t, desktest.NewCurrentStore()}
	must(t, l.s.Library())
	must(t, l.s.Connect("lena"))
	return l
}

// do runs a command and returns the entries that it adds, without times and hashes.
func (l *auditLog) do(by desk.Actor, c desk.Command) []string {
	l.Helper()
	before := uint64(0)
	if was := l.entries(); len(was) > 0 {
		before = was[len(was)-1].N
	}
	if _, err := l.s.Do(l.Context(), desk.Request{Actor: by, Command: c}); err != nil {
		l.Fatalf("command %s failed: %v", desk.CommandName(c), err)
	}

	var out []string
	for _, a := range l.entries() {
		if a.N > before {
			out = append(out, strings.TrimSpace(fmt.Sprintf("%s %s %s", a.By, a.What, a.Of)))
		}
	}
	return out
}

// entries returns the whole log, oldest first.
func (l *auditLog) entries() []*desk.AuditEntry {
	l.Helper()
	var out []*desk.AuditEntry
	must(l.T, l.s.View(l.Context(), byNode, func(r desk.Reader) error {
		out = r.AuditLog(desk.AuditFilter{}, desk.PageRequest{Limit: 1000}).Rows
		return nil
	}))
	slices.Reverse(out)
	return out
}

// mailChanges sends the first mail about changes to an account, with a link of that hash.
func (l *auditLog) mailChanges(hash string) {
	l.Helper()
	var due []*desk.AccountChangeNotice
	must(l.T, l.s.View(l.Context(), byNode, func(r desk.Reader) error {
		due = r.ChangeNoticesDue(l.s.Now().Add(time.Hour), 1)
		return nil
	}))

	n := due[0]
	mail := desk.QueueSystemMail{To: n.To, MessageID: "<1@desk.test>", Body: []byte("x")}
	l.do(byNode, &desk.QueueChangeNotice{Account: n.Account, Changes: uint64(len(n.Changes)), Hash: hash, Mail: mail})
}

// unaudited lists the commands that write no entry, by the reason.
var unaudited = map[string][]desk.Command{
	"the chat itself says who did it, to everybody who can read it": {
		&desk.OpenChat{}, &desk.PostChatMessage{}, &desk.PostFile{}, &desk.CorrectChatMessage{}, &desk.ClaimChat{}, &desk.ReleaseChat{},
		&desk.UnjoinChat{}, &desk.TagChat{}, &desk.UntagChat{}, &desk.TransferChat{}, &desk.AcceptTransfer{}, &desk.DeclineTransfer{}, &desk.CloseChat{},
		&desk.ForwardTicket{}, &desk.FollowUpChat{}, &desk.EndPromise{},
		&desk.SetFAQReview{}, &desk.ProposeFAQ{}, &desk.DiscardFAQProposal{},
		&desk.DismissChat{}, &desk.ReopenChat{}, &desk.UndoChat{}, &desk.SetContact{}, &desk.RequestContact{}, &desk.PromiseWait{}, &desk.AskStillThere{},
		&desk.MarkUrgent{}, &desk.ResolveUrgent{}, &desk.BanNetwork{}, &desk.SendAddressCode{}, &desk.ContactPatron{},
		&desk.MarkWrongPerson{}, &desk.AbandonForward{}, &desk.UndoTicketChange{},
		&desk.ChangeDraftLine{}, &desk.HoldText{}, &desk.SendHeldText{}, &desk.DiscardHeldText{}, &desk.RecordCorrection{}, &desk.StartPractice{},
		&desk.SetAsideHeldText{},
	},
	"the ticket itself says who did it, to everybody who can read it": {
		&desk.OpenTicket{}, &desk.AskQuestion{}, &desk.ReplyTicket{}, &desk.ReplyWithFiles{}, &desk.UndoReply{}, &desk.AddNote{}, &desk.AcceptHeldEntry{},
		&desk.DismissEntry{}, &desk.ResendEntry{}, &desk.AssignTicket{}, &desk.SetTicketState{}, &desk.TagTicket{}, &desk.SetTicketSubject{},
		&desk.SetTicketRequester{}, &desk.LinkTickets{}, &desk.MergeTickets{}, &desk.UnmergeTicket{}, &desk.SplitTicket{}, &desk.SnoozeTicket{}, &desk.MarkSpam{},
		&desk.IngestMail{}, &desk.IngestStaffMail{}, &desk.ConfirmMailArrived{}, &desk.SetTicketFields{}, &desk.AddNoteWithFiles{},
		&desk.SaveAttachments{},
	},
	"only its author sees it": {
		&desk.AddToDraft{}, &desk.SaveForwardDraft{}, &desk.SaveNewTicketDraft{},
		&desk.AddDraftLine{}, &desk.SetDraftOmitted{}, &desk.SendDraft{}, &desk.DiscardDraft{}, &desk.SaveDraft{}, &desk.SetTicketTyping{}, &desk.MarkTicketRead{}, &desk.DismissOverlooked{},
		&desk.AddFile{}, &desk.SetAccountData{}, &desk.AdvanceReadPosition{}, &desk.AdvanceReadPositions{}, &desk.SetSlotMode{}, &desk.EnableSlots{}, &desk.RecordSlotRequest{},
	},
	"patrons act in their own chat": {
		&desk.AttachPatron{}, &desk.DetachPatron{}, &desk.LeaveChat{}, &desk.MarkSeen{}, &desk.PatronIsHere{}, &desk.RateChat{},
		&desk.ClearChat{}, &desk.SetTranscriptAddress{},
	},
	"staff talk to each other": {
		&desk.MoveReadMarker{}, &desk.AdvanceWebReadPosition{},
		&desk.SendDirectMessage{}, &desk.SendStanza{}, &desk.JoinRoom{}, &desk.LeaveRoom{}, &desk.SetRoomSubject{}, &desk.PostRoomMessage{},
		&desk.RequestHelp{},
	},
	"it is about who is there, and when": {
		&desk.SetCalendar{}, &desk.SetSpecialHours{}, &desk.SetRota{}, &desk.OfferShift{}, &desk.AnswerShiftOffer{}, &desk.SetDuty{}, &desk.RecordActivity{}, &desk.SetShow{}, &desk.SetPresence{},
		&desk.EndShift{}, &desk.CloseSession{}, &desk.MarkSessionLost{}, &desk.RingReceived{}, &desk.DeclineRing{}, &desk.ReportHelpCall{},
	},
	"people see on their own page where they are signed in": {
		&desk.TouchWebSession{}, &desk.CloseWebSession{}, &desk.SetBrowserName{}, &desk.UseSecondFactor{}, &desk.RecordSubscription{},
		&desk.RecordUnlinkedJID{}, &desk.ReportSignIn{}, &desk.RecordUsernameConflict{}, &desk.SetWebPushSubscription{}, &desk.RemoveWebPushSubscription{},
		&desk.SetPushDevice{}, &desk.RemovePushDevice{},
	},
	"it changes what everybody may read anyway": {
		&desk.SetFAQ{}, &desk.FeatureFAQ{}, &desk.VoteFAQ{}, &desk.CountFAQViews{}, &desk.CountFAQMiss{}, &desk.ProposePhrasing{}, &desk.AddPhrasing{},
		&desk.StartFAQScan{}, &desk.ReportFAQScan{},
		&desk.DismissPhrasing{}, &desk.RestorePhrasing{}, &desk.RenameFAQTopic{}, &desk.SetSynonyms{}, &desk.SetSavedReply{}, &desk.DeleteSavedReply{},
		&desk.UseSavedReply{}, &desk.SetTicketPolicy{}, &desk.SetWidget{},
		&desk.SetCustomField{}, &desk.RemoveCustomField{}, &desk.MoveCustomField{}, &desk.RenameTag{}, &desk.SeparateTag{},
		&desk.RecordQuestion{}, &desk.SetQuestionDetails{}, &desk.DeleteQuestion{},
	},
	"the desk sends what staff have written": {
		&desk.QueueChangeNotice{}, &desk.ReportOverdue{}, &desk.ReportSilentTeam{}, &desk.SendDigest{},
		&desk.QueueSystemMail{}, &desk.QueueStaffNotice{}, &desk.ComposeMail{}, &desk.ClaimMail{}, &desk.MailDataSent{}, &desk.MailSent{}, &desk.MailDeferred{},
		&desk.MailFailed{}, &desk.MailOutcomeUnknown{}, &desk.ReportMailAccount{}, &desk.SetMailTestResult{}, &desk.SetMailObservations{},
	},
	"an entry tells when it was begun": {
		&desk.RevokeOneTimeLink{}, &desk.ReplaceOneTimeLink{},
		&desk.ConfirmErasure{}, &desk.ReserveImport{}, &desk.ImportConversation{}, &desk.EndImport{}, &desk.ContinueUndo{}, &desk.ConfirmDeskKey{},
		&desk.ShareFile{}, &desk.SetImport{}, &desk.ResealSecret{},
	},
	"nodes keep the desk running, and nobody gets to read more": {
		&desk.FireTimer{}, &desk.NodeUp{}, &desk.NodeDown{}, &desk.OpenComponentLink{}, &desk.CloseComponentLink{}, &desk.CheckDigest{}, &desk.Expire{}, &desk.ForgetFiles{}, &desk.RaiseLevel{}, &desk.SetCA{},
		&desk.SetAlertTargets{}, &desk.JumpTime{}, &desk.FailComposition{},
		&desk.BeginBackup{}, &desk.ReportBackup{}, &desk.SetCertificateItem{}, &desk.LockCertificate{}, &desk.UnlockCertificate{},
		&desk.SetPushKey{}, &desk.SendTestWebhook{}, &desk.ReportWebhook{}, &desk.IngestSMS{}, &desk.ClaimSMS{}, &desk.ReportSMS{},
	},
}

type auditStep struct {
	by   desk.Actor
	do   desk.Command
	want string // "" = it only prepares the next step
}

func auditFixtures() (desk.MailAccount, desk.Webhook, desk.Staff, desk.FAQ) {
	account := desk.MailAccount{
		ID:       "help",
		Address:  "help@library.example",
		Provider: desk.ProviderMicrosoft,
		Server:   "smtp.office365.com:587",
		IMAP:     "outlook.office365.com:993",
		User:     "ana@library.example",
		SignIn:   desk.MailOAuth,
		Client:   "1",
	}

	webhook := desk.Webhook{
		ID:     "counter",
		Kind:   desk.WebhookJSON,
		Host:   "library.example",
		Sealed: []byte("sealed"),
		Types:  desk.WebhookTypes(),
	}

	ana := desk.Staff{
		Account:     "ana",
		Name:        "Ana Lima",
		PublicName:  "Ana",
		Role:        desk.RoleOperator,
		Departments: []string{"reference"},
		Email:       "ana@library.example",
	}

	faq := desk.FAQ{Slug: "fees", Question: "Are there fees?", Answer: "No.", State: desk.FAQPublished}
	return account, webhook, ana, faq
}

// auditSteps returns each audited command with the entry that it must write.
func auditSteps(now desk.Time) []auditStep {
	hash := func(of string) string { return desktest.FileHash(of) }
	phc := "$argon2id$v=19$m=1,t=1,p=1$c2FsdA$aGFzaA"
	issuer := "https://login.example"
	account, webhook, ana, faq := auditFixtures()
	changed := func(of string) string { return "changed " + of }

	return slices.Concat([]auditStep{
		{byAdmin, &desk.SetDepartment{Department: desk.Department{ID: "maps", Name: "Maps"}}, changed("department maps")},
		{byAdmin, &desk.SetDepartment{Department: desk.Department{ID: "maps", Name: "Maps", Retention: 30}}, changed("term of maps")},
		{byAdmin, &desk.SetLibrary{Library: desk.Library{
			ID:          "north",
			Name:        "North",
			Departments: []string{"maps"},
			Profile:     "No fees.",
		}}, changed("library north")},
		{byAdmin, &desk.ConfirmLibraryProfile{Library: "north"}, changed("library north")},
		{byAdmin, &desk.RemoveLibrary{ID: "north"}, changed("library north")},
		{byAdmin, &desk.SetStaff{Staff: ana}, changed("staff ana")},
		{byAdmin, &desk.SetSetting{Setting: desk.Setting{Name: desk.StaffMailSetting, Value: desk.SettingOn}}, changed("setting staff.mail")},
		{byAna, &desk.SetStaffProfile{Account: "ana", PublicName: "Ana L."}, "ana changed staff ana"},
		{byAna, &desk.SetStaffMail{Account: "ana", On: true}, "ana changed tickets by e-mail of ana"},
		{byAna, &desk.SetQueueSubscriptions{Account: "ana"}, "ana changed queue notifications of ana"},
		{byAdmin, &desk.SetOutOfOffice{Account: "ana"}, changed("out of office of ana")},
		{byAdmin, &desk.SetLinkProxy{Proxy: desk.LinkProxy{Prefix: "https://proxy.example/login?qurl="}}, changed("setting links.proxy.")},
		{byAdmin, &desk.ChangeSites{Add: []string{"https://library.example"}}, changed("setting sites")},
		{byAna, &desk.AddDevice{Device: desk.Device{
			Account:    "ana",
			Name:       "pc",
			Salt:       make([]byte, 16),
			Iterations: 4096,
			Stored1:    make([]byte, 20),
			Server1:    make([]byte, 20),
			Stored256:  make([]byte, 32),
			Server256:  make([]byte, 32),
		}}, "ana changed device of ana"},
		{byAna, &desk.RevokeDevice{Account: "ana", Device: "pc"}, "ana changed device of ana"},
		{byAdmin, &desk.CreateOneTimeLink{
			Account: "ana",
			Kind:    desk.LinkReset,
			Hash:    hash("link"),
		}, changed("link to sign in of ana")},
		{byNode, &desk.RedeemOneTimeLink{Hash: hash("link"), Kind: desk.LinkReset, Password: phc}, "ana changed password of ana"},
		{byAna, &desk.SetWebPassword{Account: "ana", PHC: phc}, "ana changed password of ana"},
		{byAna, &desk.SetSecondFactor{Account: "ana", Secret: []byte("sealed")}, "ana changed second step of ana"},
		{byAdmin, &desk.RemoveSecondFactor{Account: "ana"}, changed("second step of ana")},
		{byAdmin, &desk.SetStaffAddress{Account: "ana"}, changed("XMPP address of ana")},
		{byNode, &desk.DisownAccountChanges{Hash: hash("notice")}, "ana changed sign-ins of ana: all ended by “That wasn’t me”"},
		{byNode, &desk.AdmitIdentity{
			Issuer:  issuer,
			Subject: "1",
			Account: "noa",
			Role:    desk.RoleOperator,
			Managed: true,
		}, changed("staff noa")},
		{byNode, &desk.DisableIdentity{Issuer: issuer, Subject: "1"}, changed("staff noa")},
		{byNode, &desk.AdmitIdentity{
			Issuer:  issuer,
			Subject: "2",
			Account: "eli",
			Role:    desk.RoleOperator,
			Managed: true,
			SignIn:  true,
		}, changed("staff eli")},
		{byAdmin, &desk.SetSetting{Setting: desk.Setting{Name: desk.IdleDaysSetting, Value: "1"}}, changed("setting sign-in.idle-days")},
		{byNode, &desk.DisableIdleAccounts{Issuer: issuer}, changed("staff eli")},
		{byAdmin, &desk.RemoveIdentity{Issuer: issuer, Subject: "2"}, changed("sign-in of eli")},
		{byNode, &desk.RecordUsernameConflict{UsernameConflict: desk.UsernameConflict{
			Account: "ana",
			Subject: "3",
			Issuer:  campusDirectory,
		}}, ""},
		{byAdmin, &desk.ResolveUsernameConflict{Account: "ana", Subject: "3", Same: true}, changed("sign-in of ana")},
		{byAdmin, &desk.DisableStaff{Account: "dora"}, changed("staff dora")},

		{byAdmin, &desk.SetMailAccount{Account: account, Secret: []byte("sealed")}, changed("mail account help")},
		{byAdmin, &desk.SetMailSecret{Account: "help", Secret: []byte("other")}, changed("mail account help")},
		{byAdmin, &desk.ConfirmMailbox{Account: "help", Version: 1}, changed("mail account help")},
		{byAdmin, &desk.RemoveMailAccount{ID: "help"}, changed("mail account help")},

		{byAdmin, &desk.SetDepartment{Department: desk.Department{ID: "annex", Name: "Annex"}}, changed("department annex")},
		{byAdmin, &desk.ArchiveDepartment{ID: "annex", Archived: true}, changed("department annex")},
		{byAdmin, &desk.DeleteDepartment{ID: "annex"}, changed("department annex")},

		{byAdmin, addSMSNumber("reference"), changed("SMS number " + libraryPhone)},
		{byAdmin, &desk.RemoveSMSNumber{Number: libraryPhone}, changed("SMS number " + libraryPhone)},
		{byAdmin, &desk.AddWebhook{Webhook: webhook}, changed("webhook counter")},
		{byAdmin, &desk.RemoveWebhook{ID: "counter"}, changed("webhook counter")},
		{byNode, &desk.ConfigureWebhooks{Webhooks: []desk.Webhook{webhook}}, changed("webhook counter")},

		{byNode, &desk.OpenWebSession{Account: "ana", Hash: hash("cookie"), Method: desk.ByLink}, "ana sign-in link"},
		{byNode, &desk.OpenSession{
			ID:       desktest.SessionID("noon"),
			Account:  "ana",
			FrontEnd: "xmpp",
			Node:     "n0",
			Resource: "pc",
		}, "ana sign-in chat program"},
		{byNode, &desk.AddAuditCounts{Counts: []desk.AuditCount{{What: desk.AuditSearched, Account: "ana", Count: 1}}}, "ana searched"},
		{byAdmin, &desk.SetFAQ{FAQ: faq}, ""},
		{byAdmin, &desk.DeleteFAQ{Slug: faq.Slug}, changed("published FAQ")},
		{byAdmin, &desk.RestoreFAQ{ID: 1, Slug: faq.Slug}, changed("unpublished FAQ")},
		{byAdmin, &desk.SetFAQ{FAQ: desk.FAQ{Slug: faq.Slug, Question: "Fees?", Answer: "Yes.", State: faq.State}}, ""},
		{byAdmin, &desk.DeleteFAQHistory{Slug: faq.Slug}, changed("history for published FAQ")},
		{byAdmin, &desk.DeleteFAQ{Slug: faq.Slug}, ""},
		{byAdmin, &desk.PurgeFAQ{ID: 2}, changed("copy kept for a deleted FAQ")},
		{byAdmin, &desk.ImportFAQ{Import: "0", FAQ: faq}, changed("FAQ import")},
		{byAdmin, &desk.UndoFAQImport{Import: "0"}, changed("FAQ import")},

		{byAdmin, &desk.SetPatrons{Hash: hash("patrons"), Count: 1, Size: 1}, changed("patron directory")},
		{byAdmin, &desk.ImportStaff{Import: "1", Staff: desk.Staff{
			Account:    "gil",
			Name:       "Gil",
			PublicName: "Gil",
			Role:       desk.RoleOperator,
		}}, changed("staff gil")},
		{byAdmin, &desk.UndoImportItems{Import: "1"}, changed("staff gil")},
		{byAdmin, &desk.ImportSavedReply{Import: "2", SavedReply: desk.SavedReply{Name: "hours", Text: "Until ten."}}, changed("canned replies")},
		{byAdmin, &desk.ImportQuestions{Import: "4", Department: "reference"}, changed("recorded questions")},
		{byAdmin, &desk.UndoQuestionImport{Import: "4"}, changed("recorded questions")},
		{byAdmin, &desk.SetImport{ID: "3", Kind: desk.ImportedChats, Name: "chats.csv", File: hash("chats")}, ""},
		{byAdmin, &desk.BeginImport{ID: "3"}, changed("earlier chats")},
		{byNode, &desk.ReserveImport{ID: "3", Count: 1}, ""},
		{byAdmin, &desk.UndoImport{ID: "3"}, changed("earlier chats")},
	}, conversationAuditSteps(), []auditStep{
		{byNode, &desk.ContinueErasure{}, "erasure-done chat"},

		{byAdmin, addCatalogueKey(), changed("API key catalogue")},
		{byCatalogue, submission("reference"), "api:catalogue created ticket"},
		{byCatalogue, &desk.UseAPIKey{Of: desk.AuditChat, Numbers: []uint64{1}}, "api:catalogue read chat"},
		{byAdmin, &desk.RevokeAPIKey{Name: "catalogue"}, changed("API key catalogue")},

		{byAdmin, &desk.CreateJoinToken{Hash: hash("token"), Expires: now.Add(49 * time.Hour)}, changed("token for a new node")},
		{byNode, &desk.AdmitNode{
			Token:   hash("token"),
			Node:    "n1",
			Address: "n1:1",
			Key:     hash("key"),
			Level:   desk.Level,
		}, changed("node n1")},
		{byAdmin, &desk.ConfirmTime{}, changed("clock confirmed")},
		{byAdmin, &desk.ReplaceDeskKey{Hash: hash("new"), Older: []byte("older")}, changed("desk key")},
		{byAdmin, &desk.RemoveNode{Node: "n2"}, changed("node n2")},
		{byNode, &desk.RecoverDesk{Keep: "n1"}, changed("node n1")},
	})
}

// conversationAuditSteps returns the steps in chat 2 and ticket 3.
func conversationAuditSteps() []auditStep {
	return []auditStep{
		{byPatron, &desk.OpenChat{ID: "1", Department: "reference", Question: "?", Node: "n0"}, ""},
		{byAdmin, &desk.RedactChatMessage{Chat: 2, MessageNumber: 1}, "redacted chat"},
		{byNode, &desk.AskQuestion{ID: "q", Department: "reference", Question: "PIN 4711", Email: "eve@patron.test"}, ""},
		{byAdmin, &desk.RedactTicket{Ticket: 3, Word: "4711"}, "redacted ticket"},
		{byAna, &desk.AddNote{Ticket: 3, Text: "Reset her pin."}, ""},
		{byAdmin, &desk.RedactTicket{Ticket: 3, Entry: 1}, "redacted ticket"},
		{byAna, &desk.MarkEntryChecked{Ticket: 3, Entry: 3}, "ana redacted checked"},
		{byBen, &desk.ClaimChat{Chat: 2}, ""},
		{byAna, &desk.RecordAccess{What: desk.AuditRead, Of: desk.AuditChat, Ref: 2}, "ana read chat"},
		{desk.StaffActor("lena", ""), &desk.JoinChat{Chat: 2, Watch: true}, "lena read chat"},
		{desk.StaffActor("lena", ""), &desk.UnjoinChat{Chat: 2}, ""},
		{byBen, &desk.MarkUrgent{Chat: 2}, ""},
		{byAdmin, &desk.SetSetting{Setting: desk.Setting{Name: desk.UrgentContactsSetting, Value: "lena"}}, "changed setting " + desk.UrgentContactsSetting},
		{desk.StaffActor("lena", ""), &desk.AnswerHelpCall{Chat: 2}, "lena answered chat"},
		{byBen, &desk.BanPatron{Chat: 2}, "ben changed ban"},
		{byBen, &desk.LiftBan{Chat: 2}, "ben changed ban"},
		{byAdmin, &desk.Erase{Chat: 2}, "erasure-begun chat"},
	}
}

// Repeated reads of a chat by one account write one entry. Reading one's own chat or a waiting chat
// writes none.
func TestAuditDeduplicatesReads(t *testing.T) {
	l := newAuditLog(t)
	read := func(by desk.Actor, kind string, number uint64, want int) {
		t.Helper()
		if got := l.do(by, &desk.RecordAccess{What: desk.AuditRead, Of: kind, Ref: number}); len(got) != want {
			t.Errorf("%s read %s %d: %d entries, want %d", by.ID, kind, number, len(got), want)
		}
	}
	l.do(byPatron, &desk.OpenChat{ID: "1", Department: "reference", Question: "?", Node: "n0"})
	read(byAna, desk.AuditChat, 1, 0)
	l.do(byBen, &desk.ClaimChat{Chat: 1})
	read(byBen, desk.AuditChat, 1, 0)
	read(byAna, desk.AuditChat, 1, 1)
	read(byAna, desk.AuditChat, 1, 0)
	read(desk.StaffActor("lena", ""), desk.AuditChat, 1, 1)
	l.do(byNode, &desk.AskQuestion{ID: "q", Department: "reference", Question: "?", Email: "ida@patron.test"})
	read(byAna, desk.AuditTicket, 2, 1)
	l.do(byBen, &desk.AssignTicket{Ticket: 2, To: "ben"})
	read(byBen, desk.AuditTicket, 2, 0)
	must(t, l.s.Advance(desk.RepeatedReadWindow))
	read(byAna, desk.AuditChat, 1, 1)

	for _, tc := range []struct {
		f    desk.AuditFilter
		want int
	}{
		{desk.AuditFilter{By: "ana"}, 3},
		{desk.AuditFilter{Ref: 1}, 3},
		{desk.AuditFilter{Ref: 1, By: "lena"}, 1},
		{desk.AuditFilter{Owner: "ben"}, 3},
		{desk.AuditFilter{What: desk.AuditRead, To: l.s.Now()}, 3},
	} {
		must(t, l.s.View(t.Context(), byNode, func(r desk.Reader) error {
			found := r.AuditLog(tc.f, desk.PageRequest{})
			if len(found.Rows) != tc.want {
				t.Errorf("%+v finds %d, want %d", tc.f, len(found.Rows), tc.want)
			}
			return nil
		}))
	}
}

// Entries expire after their retention period. The rest still form a chain, which the next entry
// continues.
func TestAuditLogRetention(t *testing.T) {
	l := newAuditLog(t)
	first := len(l.entries())
	must(t, l.s.Advance(500*24*time.Hour))
	l.do(byAdmin, &desk.DisableStaff{Account: "dora"})
	must(t, l.s.Advance(300*24*time.Hour))
	l.do(byNode, &desk.Expire{})
	if left := l.entries(); len(left) != 1 || left[0].N != uint64(first)+1 {
		t.Errorf("%d entries are left of %d", len(left), first+1)
	}

	l.do(byAdmin, &desk.DisableStaff{Account: "ben"})
	l.verify()
	must(t, l.s.Advance(800*24*time.Hour))
	l.do(byNode, &desk.Expire{})
	l.do(byAdmin, &desk.DisableStaff{Account: "ana"})
	if left := l.entries(); len(left) != 1 || left[0].N != uint64(first)+3 {
		t.Errorf("the log begins anew: %+v", left)
	}

	l.verify()
}

func (l *auditLog) verify() {
	l.Helper()
	must(l.T, l.s.Read(func(src desk.ReadTx) error {
		report, err := desk.Verify(src)
		if err == nil && len(report.Problems) > 0 {
			l.Error(report.Problems)
		}
		return err
	}))
}

// No patron's name or text gets into the log, so an erasure can skip it.
func TestAuditLogNamesNoPatron(t *testing.T) {
	l := newAuditLog(t)
	l.do(byPatron, &desk.OpenChat{
		ID:         "1",
		Department: "reference",
		Question:   "Where is Zyta's atlas?",
		Name:       "Zyta Quill",
		Email:      "zyta@patron.test",
		Node:       "n0",
	})

	l.do(byBen, &desk.ClaimChat{Chat: 1})
	l.do(byAna, &desk.RecordAccess{What: desk.AuditRead, Of: desk.AuditChat, Ref: 1})
	l.do(byAdmin, &desk.Erase{Person: desk.Person{Email: "zyta@patron.test", Name: "Zyta Quill"}})
	for range 10 {
		l.do(byNode, &desk.ContinueErasure{})
	}

	for _, a := range l.entries() {
		if line := []byte(fmt.Sprintf("%+v", a)); bytes.Contains(bytes.ToLower(line), []byte("zyta")) {
			t.Errorf("an entry names her: %s", line)
		}
	}
}
