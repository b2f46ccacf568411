// SPDX-License-Identifier: Apache-2.0

package staff

import (
	"net/http"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/limit"
	"refdesk/gateway/web"
	"refdesk/gateway/web/staff/board"
	"refdesk/gateway/web/staff/faqs"
	"refdesk/gateway/web/staff/imports"
	"refdesk/gateway/web/staff/manual"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/web/staff/team"
	"refdesk/gateway/web/staff/tickets"
)

// Route is an entry of the routing table.
type Route struct {
	Method  string    // GET or POST
	Path    string    // http.ServeMux's pattern, without the method
	MinRole desk.Role // minimum role
	Handle  session.Handler
}

// Short names for the tables below.
const (
	get  = http.MethodGet
	post = http.MethodPost

	anybody        = session.Anybody
	viewer         = desk.RoleViewer
	trainee        = desk.RoleTrainee
	operator, lead = desk.RoleOperator, desk.RoleLead
)

// publicRoute is a route that needs no sign-in, with its limits.
type publicRoute struct {
	Route
	body web.BodyLimit
	rate *limit.Buckets // requests per network
}

// publicRoutes lists the pages that need no sign-in. Package auth throttles sign-in attempts
// further, in a way that spares known browsers.
func (p *Pages) publicRoutes() []publicRoute {
	form := session.ParsedForm
	s := p.service
	b := p.board

	return []publicRoute{
		{Route{get, "/sign-in", anybody, s.SignInPage}, web.SmallBody, web.HighRateLimit()},
		{Route{post, "/sign-in", anybody, form(s.SignIn)}, web.SmallBody, web.HighRateLimit()},
		{Route{post, "/sign-in/code", anybody, form(s.SignInCode)}, web.SmallBody, web.HighRateLimit()},
		{Route{get, "/sign-in/provider", anybody, s.StartProviderSignIn}, web.SmallBody, web.PageRateLimit()},
		{Route{get, session.CallbackPath, anybody, s.FinishProviderSignIn}, web.SmallBody, web.PageRateLimit()},
		{Route{post, "/sign-out", anybody, b.SignOut}, web.SmallBody, web.HighRateLimit()},
		{Route{get, "/forgot", anybody, p.account.ForgotPage}, web.SmallBody, web.PageRateLimit()},
		{Route{post, "/forgot", anybody, form(p.account.RequestEmailLink)}, web.SmallBody, web.PageRateLimit()},
		{Route{get, "/link/{token}", anybody, p.account.OneTimeLinkPage}, web.SmallBody, web.PageRateLimit()},
		{Route{post, "/link/{token}", anybody, form(p.account.RedeemOneTimeLink)}, web.SmallBody, web.PageRateLimit()},
		{Route{get, session.WaitLinkPath + "{token}", anybody, s.SignInByLink}, web.SmallBody, web.PageRateLimit()},
		{Route{get, "/link/provider/{token}", anybody, p.account.AcceptAtProvider}, web.SmallBody, web.PageRateLimit()},
		{Route{get, "/link/not-me/{token}", anybody, p.account.DisownChanges}, web.SmallBody, web.PageRateLimit()},
		{Route{post, "/link/not-me/{token}", anybody, p.account.DisownChanges}, web.SmallBody, web.PageRateLimit()},
		{Route{get, "/faq", anybody, p.faqs.RedirectToHelpCentre}, web.SmallBody, web.PageRateLimit()},
		{Route{get, "/figures/{token}/{file}", anybody, p.stats.StatsFeed}, web.SmallBody, web.LowRateLimit()},
		{Route{get, "/calendar/{account}/{token}/shifts.ics", anybody, p.rotas.Feed}, web.SmallBody, web.PageRateLimit()},
	}
}

// signedInRoutes lists all other pages. A test walks both tables with every role.
func (p *Pages) signedInRoutes() []Route {
	return slices.Concat(p.accountRoutes(), p.questionRoutes(), p.adminRoutes(), p.faqRoutes(), p.importRoutes())
}

// accountRoutes lists the session, help and account pages.
func (p *Pages) accountRoutes() []Route {
	form := session.ParsedForm
	complete := session.RequireFields
	s := p.service
	b := p.board

	return []Route{
		// The session
		{get, "/{$}", viewer, home},
		{get, "/sign-out/chats", trainee, b.SignOutChatsPage},
		{post, "/sign-out/chats", trainee, form(b.SignOutWithChats)},
		{get, session.ReauthPath, viewer, s.StartReauth},

		// The manual
		{get, "/help", viewer, manual.Handler(s)},
		{get, "/help/{file...}", viewer, manual.Handler(s)},

		// Team chat
		{get, team.Path, viewer, team.New(s).Show},
		{post, team.Path, viewer, form(team.New(s).Send)},

		// The user's own account
		{get, "/welcome", viewer, p.account.WelcomePage},
		{get, "/devices", viewer, p.account.DevicesPage},
		{post, "/devices", viewer, s.RequireReauth(p.account.AddDevice)},
		{post, "/devices/revoke", viewer, form(p.account.RevokeDevice)},
		{post, "/devices/profile", trainee, form(complete(profileFields, p.account.SetProfile))},
		{post, "/devices/queues", operator, form(p.account.SetQueues)},
		{post, "/devices/mail", operator, form(p.account.SetTicketsByEmail)},
		{get, session.LinkProviderPath, viewer, s.StartProviderLink},
		{post, session.LinkProviderPath + "/now", viewer, form(s.LinkProvider)},
		{get, session.LinkDirectoryPath, viewer, s.LinkDirectoryPage},
		{post, session.LinkDirectoryPath, viewer, form(s.LinkDirectory)},
		{post, "/devices/lines", trainee, form(p.account.SetSlotMode)},
		{post, "/devices/push", trainee, form(p.account.SetPush)},
		{post, "/password", viewer, form(p.account.ChangePassword)},
		{get, session.TwoFactorPath, viewer, p.account.TwoFactorPage},
		{post, session.TwoFactorPath, viewer, form(p.account.SetTwoFactor)},
		{post, session.TwoFactorPath + "/off", viewer, form(p.account.DisableTwoFactor)},
		{post, "/sessions/end", viewer, form(p.account.EndSessions)},
		{get, "/replies", trainee, p.replies.SavedRepliesPage},
		{post, "/replies", trainee, form(complete(replyFields, p.replies.SetSavedReply))},
		{post, "/replies/delete", trainee, form(p.replies.DeleteSavedReply)},
		{get, "/replies.csv", trainee, p.replies.SavedRepliesFile},
	}
}

// questionRoutes lists the pages of chats and tickets.
func (p *Pages) questionRoutes() []Route {
	const admin = desk.RoleAdmin
	form := session.ParsedForm
	chat := func(h session.NumberHandler) session.Handler { return session.Number("chat", h) }
	ticket := func(h session.NumberHandler) session.Handler { return session.Number("ticket", h) }
	b := p.board
	t := p.tickets

	return []Route{
		// The live board, and chats without scripts
		{get, "/board", trainee, b.Page},
		{get, "/board/socket", trainee, b.Socket},
		{get, "/board/alive", trainee, b.StillSignedIn},
		{get, "/board/shift", trainee, b.ShiftStatus},
		{get, "/chats", trainee, b.ChatsPage},
		{get, "/chats/{chat}", trainee, chat(b.ChatPage)},
		{get, "/chats/{chat}/patron", trainee, chat(t.Patron)},
		{post, "/chats/{chat}/say", trainee, chat(b.SubmitInput)},
		{get, "/chats/{chat}/remove", trainee, chat(b.RemoveMessagePage)},
		{post, "/chats/{chat}/drop", trainee, chat(b.DiscardHeldText)},
		{post, board.FilesPath, trainee, chat(b.SendFile)},
		{get, "/chats/{chat}/do/{command}", trainee, chat(b.CommandForm)},
		{post, "/chats/{chat}/do/{command}", trainee, chat(b.RunCommand)},
		{get, "/libraries/{id}/card", trainee, b.LibraryProfilePage},
		{post, "/libraries/{id}/confirm", lead, form(b.ConfirmLibraryProfile)},

		// Missed chats
		{get, "/missed", operator, t.MissedPage},
		{post, "/missed/dismiss", operator, form(t.DismissMany)},
		{post, "/missed/restore", operator, form(t.RestoreMissed)},
		{post, "/missed/{chat}/claim", operator, chat(t.ClaimMissed)},
		{post, "/missed/{chat}/ticket", operator, chat(t.OpenTicketOfMissed)},
		{get, "/missed/{chat}/lookup", operator, chat(t.LookUpPage)},
		{post, "/missed/{chat}/reach", operator, chat(t.ContactPatron)},
		{post, "/missed/{chat}/answered", operator, chat(t.MarkMissedAnswered)},
		{post, "/missed/{chat}/dismiss", operator, chat(t.DismissMissed)},

		// Urgent chats
		{get, "/urgent", operator, b.UrgentPage},
		{post, "/urgent/contacts", admin, form(b.SetUrgentContacts)},
		{post, "/urgent/{chat}/settle", operator, chat(b.ResolveUrgent)},

		// Bans
		{get, "/bans", lead, b.BansPage},
		{post, "/bans/{chat}/lift", lead, chat(b.LiftBan)},

		// Tickets, search and the Outbox
		{get, "/record", trainee, t.RecordQuestionPage},
		{post, "/record", trainee, form(t.RecordQuestion)},
		{post, "/record/{question}", trainee, form(t.SetRecordDetails)},
		{post, "/record/{question}/undo", trainee, form(t.UndoRecord)},
		{get, "/tickets", operator, t.ListPage},
		{get, "/away", operator, t.OutOfOfficePage},
		{post, "/away", operator, form(t.SetOutOfOffice)},
		{get, "/tickets/new", operator, t.NewTicketPage},
		{post, "/tickets/new", operator, form(t.Create)},
		{post, tickets.NewFilesPath, operator, t.AttachToNewTicket},
		{post, "/tickets/new/kept", operator, form(t.SaveNewTicketDraft)},
		{post, "/tickets/new/answers", operator, form(t.AnswersForNewTicket)},
		{post, "/tickets/new/lookup", operator, form(t.LookUpForNewTicket)},
		{post, "/tickets/close", operator, form(t.CloseMany)},
		{post, "/tickets/overlooked", operator, t.DismissOverlooked},
		{post, "/tickets/assign", operator, form(t.AssignMany)},
		{post, "/tickets/tag", operator, form(t.TagMany)},
		{post, "/tickets/postpone", operator, form(t.SnoozeMany)},
		{post, "/tickets/spam", operator, form(t.MarkManySpam)},
		{post, "/tickets/move", operator, form(t.MoveMany)},
		{post, "/tickets/restore", operator, form(t.Restore)},
		{post, "/tickets/preview", operator, t.Preview},
		{get, "/tickets/{ticket}", operator, ticket(t.TicketPage)},
		{post, "/tickets/{ticket}/reply", operator, ticket(t.Reply)},
		{post, tickets.FilesPath, operator, ticket(t.AttachFile)},
		{post, "/tickets/{ticket}/forward", operator, form(ticket(t.Forward))},
		{post, "/tickets/{ticket}/forward/kept", operator, form(ticket(t.SaveForwardDraft))},
		{post, "/tickets/{ticket}/note", operator, ticket(t.AddNote)},
		{post, "/tickets/{ticket}/assign", operator, ticket(t.Assign)},
		{post, "/tickets/{ticket}/state", operator, ticket(t.SetState)},
		{post, "/tickets/{ticket}/tags", operator, form(ticket(t.SetTags))},
		{post, "/tickets/{ticket}/fields", operator, form(ticket(t.SetFields))},
		{post, "/tickets/{ticket}/subject", operator, ticket(t.SetSubject)},
		{post, "/tickets/{ticket}/requester", operator, form(ticket(t.SetRequester))},
		{post, "/tickets/{ticket}/merge", operator, ticket(t.Merge)},
		{post, "/tickets/{ticket}/wrong-person", operator, ticket(t.MarkWrongPerson)},
		{post, "/tickets/{ticket}/unmerge", operator, ticket(t.Unmerge)},
		{post, "/tickets/{ticket}/postpone", operator, ticket(t.Snooze)},
		{post, "/tickets/{ticket}/spam", operator, ticket(t.MarkSpam)},
		{post, "/tickets/{ticket}/draft", operator, ticket(t.DiscardDraft)},
		{post, "/tickets/{ticket}/share-draft", operator, ticket(t.ShareDraft)},
		{post, "/tickets/{ticket}/kept", operator, form(ticket(t.SaveDraft))},
		{post, "/tickets/{ticket}/entries/{entry}/{what}", operator, ticket(t.ChangeEntry)},
		{get, "/tickets/{ticket}/entries/{entry}/original", operator, session.WithRecord(t.LoadMailEntry, t.OriginalPage)},
		{get, "/tickets/{ticket}/entries/{entry}/pictures/{file}", operator, session.WithRecord(t.LoadMailEntry, t.Picture)},
		{get, "/tickets/{ticket}/entries/{entry}/mail", operator, session.WithRecord(t.LoadMailEntry, t.OriginalMail)},
		{get, "/tickets/{ticket}/entries/{entry}/files/{file}", operator, session.WithRecord(t.LoadMailEntry, t.Attachment)},
		{get, "/tickets/{ticket}/entries/{entry}/uploads/{id}", operator, ticket(t.NoteFile)},
		{get, "/drafts/files/{id}", operator, t.DraftFile},
		{get, "/tickets/{ticket}/redact", operator, ticket(t.RedactPage)},
		{post, "/tickets/{ticket}/redact", operator, ticket(t.Redact)},
		{get, "/search", operator, t.SearchPage},
		{post, "/reply-hints", trainee, form(t.ReplyHints)},
		{get, "/answers", trainee, t.SuggestedAnswers},
		{get, "/outbox", operator, t.OutboxPage},
		{post, "/outbox/incoming", operator, form(t.SimulateIncomingEmail)},
		{post, "/outbox/text", operator, form(t.SimulateIncomingSMS)},
		{get, "/outbox/{mail}", operator, session.WithRecord(t.Mail, t.MailPage)},
		{post, "/outbox/{mail}/reply", operator, form(session.WithRecord(t.Mail, t.ReplyAsPatron))},
	}
}

// adminRoutes lists the pages for running the desk.
func (p *Pages) adminRoutes() []Route {
	const admin = desk.RoleAdmin
	form := session.ParsedForm
	reauth := p.service.RequireReauth
	complete := session.RequireFields

	return []Route{
		// Administration
		{get, session.SettingsPath, lead, p.service.SettingsPage},
		{get, "/figures", viewer, p.stats.StatsPage},
		{get, "/figures.csv", viewer, p.stats.StatsFile},
		{get, "/figures/annual", viewer, p.stats.AnnualSummary},
		{get, "/figures/annual.csv", viewer, p.stats.AnnualSummary},
		{post, "/departments/{id}/topics", lead, form(session.WithRecord(p.departments.Department, p.stats.ClassifyTopics))},
		{get, "/figures/libraries.csv", lead, p.stats.LibrariesFile},
		{post, "/figures/address", admin, form(p.stats.SetStatsFeed)},
		{get, "/chats.csv", lead, p.stats.ChatsFile},
		{get, "/chats.json", lead, p.stats.ChatsFile},
		{get, "/record/export.csv", lead, p.stats.QuestionsFile},
		{get, "/tickets.csv", lead, p.stats.TicketsFile},
		{get, "/tickets.json", lead, p.stats.TicketsFile},
		{post, "/patrons/clear", lead, form(p.imports.ClearPatrons)},
		{get, "/departments", lead, p.departments.DepartmentsPage},
		{post, "/departments", admin, form(p.departments.AddDepartment)},
		{post, "/default-department", admin, form(p.departments.SetDefaultDepartment)},
		{get, "/libraries", lead, p.departments.LibrariesPage},
		{post, "/libraries", admin, form(p.departments.AddLibrary)},
		{get, "/libraries/{id}", lead, session.WithRecord(p.departments.OwnLibrary, p.departments.LibraryPage)},
		{post, "/libraries/{id}", lead, form(complete(libraryFields, session.WithRecord(p.departments.OwnLibrary, p.departments.SetLibrary)))},
		{get, "/libraries/{id}/export.zip", lead, session.WithRecord(p.departments.OwnLibrary, p.stats.LibraryFile)},
		{post, "/libraries/unowned/adopt", admin, form(p.departments.AssignUnowned)},
		{get, "/libraries/{id}/remove", admin, session.WithRecord(p.departments.OwnLibrary, p.departments.RemoveLibraryPage)},
		{post, "/libraries/{id}/remove", admin, form(p.departments.RemoveLibrary)},
		{get, "/departments/{id}", lead, session.WithRecord(p.departments.Department, p.departments.DepartmentPage)},
		{post, "/departments/{id}", lead, form(complete(departmentFields, session.WithRecord(p.departments.Department, p.departments.SetDepartment)))},
		{post, "/departments/{id}/archive", admin, form(session.WithRecord(p.departments.Department, p.departments.ArchiveDepartment))},
		{post, "/departments/{id}/unarchive", admin, form(session.WithRecord(p.departments.Department, p.departments.UnarchiveDepartment))},
		{post, "/departments/{id}/delete", admin, form(session.WithRecord(p.departments.Department, p.departments.DeleteDepartment))},
		{get, "/departments/{id}/period", lead, session.WithRecord(p.departments.Department, p.departments.PeriodPage)},
		{post, "/departments/{id}/period", lead, form(complete(periodFields, session.WithRecord(p.departments.Department, p.departments.SetPeriod)))},
		{get, "/departments/{id}/rule", lead, session.WithRecord(p.departments.Department, p.departments.EmailRulePage)},
		{post, "/departments/{id}/rule", lead, form(complete(emailRuleFields, session.WithRecord(p.departments.Department, p.departments.SetEmailRule)))},
		{get, "/departments/{id}/members", lead, session.WithRecord(p.departments.Department, p.departments.MembersPage)},
		{post, "/departments/{id}/members", admin, form(p.departments.SetMembers)},
		{get, "/departments/{id}/fields", lead, session.WithRecord(p.departments.Department, p.departments.FieldsPage)},
		{post, "/departments/{id}/fields", lead, form(complete(customFieldFields, session.WithRecord(p.departments.Department, p.departments.ChangeField)))},
		{get, "/departments/{id}/tags", lead, session.WithRecord(p.departments.Department, p.departments.TagsPage)},
		{post, "/departments/{id}/tags", lead, form(session.WithRecord(p.departments.Department, p.departments.ChangeTags))},
		{get, "/libraries/{id}/people", lead, session.WithRecord(p.departments.OwnLibrary, p.people.ColleaguesPage)},
		{post, "/libraries/{id}/people", lead, reauth(session.WithRecord(p.departments.OwnLibrary, p.people.AddColleague))},
		{get, "/libraries/{id}/people/{account}", lead, session.WithRecord(p.departments.OwnLibrary, p.people.ColleaguesPage)},
		{post, "/libraries/{id}/people/{account}", lead, reauth(complete(colleagueFields, session.WithRecord(p.departments.OwnLibrary, p.people.SetColleague)))},
		{post, "/libraries/{id}/people/{account}/disable", lead, session.WithRecord(p.departments.OwnLibrary, p.people.DisableColleague)},
		{post, "/calendar", trainee, form(p.rotas.SetFeed)},
		{get, "/rota", viewer, p.rotas.RotaPage},
		{get, "/rota/{id}", viewer, p.rotas.RotaPage},
		{post, "/rota/{id}", lead, form(session.WithRecord(p.rotas.LoadEditableRota, p.rotas.SetRota))},
		{post, "/rota/{id}/swap", trainee, form(p.rotas.SwapShift)},
		{post, "/rota/{id}/import", lead, form(session.WithRecord(p.rotas.LoadEditableRota, p.rotas.ImportRota))},
		{post, "/rota/{id}/preview", lead, form(session.WithRecord(p.rotas.LoadEditableRota, p.rotas.PreviewRota))},
		{get, "/people", admin, p.people.PeoplePage},
		{post, "/people", admin, reauth(p.people.AddPerson)},
		{post, "/default-department/people", admin, form(p.departments.AddStaffToDefault)},
		{get, "/people/{account}", admin, p.people.PersonPage},
		{post, "/people/{account}", admin, reauth(complete(personFields, session.WithRecord(p.people.Person, p.people.SetPerson)))},
		{post, "/people/{account}/address", admin, reauth(session.WithRecord(p.people.Person, p.people.SetAddress))},
		{post, "/people/{account}/queues", admin, form(session.WithRecord(p.people.Person, p.people.SetPersonQueues))},
		{post, "/people/{account}/invite", admin, reauth(p.people.InvitePerson)},
		{post, "/people/{account}/second-step", admin, reauth(session.WithRecord(p.people.Person, p.people.ResetTwoFactor))},
		{post, "/people/{account}/disable", admin, p.people.DisablePerson},
		{post, "/people/{account}/separate", admin, reauth(session.WithRecord(p.people.Person, p.people.UnlinkIdentity))},
		{post, "/people/{account}/namesake", admin, reauth(p.people.ResolveUsernameConflict)},
		{get, "/sign-ins", admin, p.people.SignInsPage},
		{get, "/mail-accounts", admin, p.system.MailAccountsPage},
		{get, "/mail-accounts/new", admin, p.system.NewMailAccountPage},
		{post, "/mail-accounts/new", admin, reauth(p.system.AddMailAccount)},
		{get, "/mail-accounts/signed-in", admin, p.system.MailSignedIn},
		{get, "/mail-accounts/{id}", admin, p.system.MailAccountPage},
		{post, "/mail-accounts/{id}", admin, reauth(complete(mailAccountFields, p.system.SetMailAccount))},
		{post, "/mail-accounts/{id}/sign-in", admin, form(p.system.SignInMailAccount)},
		{post, "/mail-accounts/{id}/mailbox", admin, form(p.system.ConfirmMailbox)},
		{post, "/mail-accounts/{id}/skipped", admin, form(p.system.DecideSkippedMail)},
		{post, "/mail-accounts/{id}/test", admin, p.system.TestMailAccount},
		{post, "/mail-accounts/{id}/remove", admin, p.system.RemoveMailAccount},
		{get, "/api-keys", admin, p.system.APIKeysPage},
		{post, "/api-keys", admin, reauth(p.system.AddAPIKey)},
		{post, "/api-keys/{id}/revoke", admin, reauth(p.system.RevokeAPIKey)},
		{get, "/webhooks", admin, p.system.WebhooksPage},
		{post, "/webhooks", admin, reauth(p.system.AddWebhook)},
		{post, "/webhooks/{id}/test", admin, p.system.TestWebhook},
		{post, "/webhooks/{id}/remove", admin, p.system.RemoveWebhook},
		{get, "/sms", admin, p.system.SMSPage},
		{post, "/sms", admin, reauth(p.system.SaveSMSNumber)},
		{get, "/sms/{id}", admin, p.system.SMSNumberPage},
		{post, "/sms/{id}", admin, reauth(complete(smsNumberFields, p.system.SaveSMSNumber))},
		{post, "/sms/{id}/test", admin, p.system.TestSMSNumber},
		{post, "/sms/{id}/remove", admin, p.system.RemoveSMSNumber},
		{get, "/audit", admin, p.privacy.AuditPage},
		{get, "/audit.csv", admin, p.privacy.AuditFile},
		{get, "/nodes", admin, p.system.NodesPage},
		{get, session.ProblemsPath, admin, p.service.ListProblems},
		{get, "/off-campus", admin, p.system.OffCampusPage},
		{post, "/off-campus", admin, form(complete(offCampusFields, p.system.SetOffCampus))},
		{post, "/settings/{name}", admin, form(complete(settingFields, p.system.SetSetting))},
		{get, "/details", admin, p.system.DetailsPage},
		{post, "/details", admin, form(complete(detailsFields, p.system.SetDetails))},
		{get, "/setup", admin, p.system.SetupPage},
		{get, "/widget", lead, p.departments.WidgetPage},
		{post, "/widget", lead, form(complete(widgetFields, p.departments.SaveWidget))},
		{post, "/widget/sites", lead, form(p.departments.ChangeSites)},
		{get, "/erase", admin, p.privacy.ErasePage},
		{post, "/erase", admin, form(p.privacy.PreviewErase)},
		{post, "/erase/export", admin, form(p.privacy.ExportPerson)},
		{post, "/erase/now", admin, form(p.privacy.Erase)},
		{get, "/erase/{id}", admin, p.privacy.ErasurePage},
	}
}

// faqRoutes lists the pages for writing and maintaining FAQs.
func (p *Pages) faqRoutes() []Route {
	form := session.ParsedForm
	complete := session.RequireFields

	return []Route{
		{get, "/faqs", viewer, p.faqs.FAQsPage},
		{post, "/faqs/bulk/change", lead, form(p.faqs.ChangeFAQs)},
		{post, "/faqs/bulk/rename-topic", lead, form(p.faqs.RenameTopic)},
		{post, "/faqs/{slug}/delete-history", lead, form(session.WithRecord(p.faqs.FAQ, p.faqs.DeleteFAQHistory))},
		{get, "/deleted-faqs", lead, p.faqs.DeletedFAQsPage},
		{post, "/deleted-faqs/{id}/restore", lead, form(p.faqs.RestoreFAQ)},
		{post, "/deleted-faqs/{id}/delete", lead, form(p.faqs.PurgeFAQ)},
		{get, "/broken-faq-links", lead, p.faqs.BrokenFAQLinksPage},
		{get, "/faqs/export/faqs.csv", lead, p.faqs.ExportFAQs},
		{get, "/faqs/export/redirects.csv", lead, p.faqs.ExportFAQRedirects},
		{get, "/faqs/pictures/f/{id}", viewer, p.faqs.FAQPicture},
		{post, "/faqs/{slug}/reviewed", viewer, form(session.WithRecord(p.faqs.FAQ, p.faqs.MarkFAQReviewed))},
		{get, "/faq/{slug}", viewer, p.faqs.FollowFAQLink},
		{get, "/faq-proposals/{chat}", trainee, p.faqs.ProposeFAQPage},
		{post, "/faq-proposals/{chat}", trainee, form(p.faqs.ProposeFAQ)},
		{get, "/faqs/new", lead, p.faqs.NewFAQPage},
		{post, "/faqs/new", lead, form(p.faqs.AddFAQ)},
		{post, "/faqs/preview", lead, form(complete(faqFields, p.faqs.PreviewFAQ))},
		{post, "/faqs/preview/answer", lead, form(p.faqs.PreviewAnswer)},
		{post, "/faqs/editor/html", lead, form(p.faqs.AnswerToHTML)},
		{post, "/faqs/editor/markdown", lead, form(p.faqs.AnswerToMarkdown)},
		{get, "/faqs/links/find", lead, p.faqs.FindLinkTargets},
		{get, "/faqs/{slug}", viewer, session.WithRecord(p.faqs.FAQ, p.faqs.FAQPage)},
		{post, "/faqs/{slug}", lead, form(complete(faqFields, p.faqs.SaveFAQ))},
		{post, "/faqs/{slug}/delete", lead, p.faqs.DeleteFAQ},
		{post, "/faqs/wordings/add", lead, form(p.faqs.AddPhrasing)},
		{post, "/faqs/wordings/dismiss", lead, form(p.faqs.DismissPhrasing)},
		{post, "/faqs/wordings/restore", lead, form(p.faqs.RestorePhrasing)},
		{get, "/faq-suggestions", lead, p.faqs.SuggestionsPage},
		{post, "/faq-suggestions", lead, form(p.faqs.ReviewSuggestion)},
		{post, "/faq-suggestions/undo", lead, form(p.faqs.UndoSuggestion)},
		{post, "/faq-suggestions/scan", lead, form(p.faqs.ScanPastChats)},
		{get, "/synonyms", lead, p.faqs.SynonymsPage},
		{post, "/synonyms", lead, form(complete(synonymFields, p.faqs.SetSynonyms))},
		{get, "/search-model", lead, p.faqs.SearchModelPage},
	}
}

// importRoutes lists the routes for each kind of import, and the FAQ image upload.
func (p *Pages) importRoutes() []Route {
	form := session.ParsedForm
	out := []Route{{post, faqs.PicturesPath, lead, p.faqs.AddPicture}}
	for _, k := range imports.ImportKinds() {
		kind := func(*http.Request, *session.Identity) (imports.ImportKind, error) { return k, nil }
		change := form
		if k.Path == "/import/people" {
			change = p.service.RequireReauth
		}

		out = append(out,
			Route{get, k.Path, k.MinRole, session.WithRecord(kind, p.imports.ImportPage)},
			Route{post, k.Path, k.MinRole, form(session.WithRecord(kind, p.imports.ReadImport))},
			Route{get, k.Path + "/{id}", k.MinRole, session.WithRecord(kind, p.imports.ImportPage)},
			Route{post, k.Path + "/{id}", k.MinRole, change(session.WithRecord(kind, p.imports.ChangeImport))},
			Route{post, k.Path + "/{id}/undo", k.MinRole, form(session.WithRecord(kind, p.imports.UndoImport))})
	}

	return out
}

// home handles GET /. It redirects viewers to the Statistics page and other staff to the board.
func home(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	if who.Role < desk.RoleTrainee {
		return session.Redirect(w, r, "/figures")
	}
	return session.Redirect(w, r, "/board")
}

// notFound answers all unknown paths.
func notFound(http.ResponseWriter, *http.Request, *session.Identity) error {
	return session.PageNotFound()
}
