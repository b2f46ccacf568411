// SPDX-License-Identifier: Apache-2.0

package staff

import (
	"net/http"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/limit"
	"refdesk/gateway/web"
	"refdesk/gateway/web/staff/admin"
	"refdesk/gateway/web/staff/board"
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

// publicRoutes lists the pages that need no sign-in. Package account throttles sign-in attempts
// further, in a way that spares known browsers.
func (p *Pages) publicRoutes() []publicRoute {
	form := session.ParsedForm
	s := p.service
	a := p.admin
	b := p.board

	return []publicRoute{
		{Route{get, "/sign-in", anybody, s.SignInPage}, web.SmallBody, web.HighRate()},
		{Route{post, "/sign-in", anybody, form(s.SignIn)}, web.SmallBody, web.HighRate()},
		{Route{post, "/sign-in/code", anybody, form(s.SignInCode)}, web.SmallBody, web.HighRate()},
		{Route{get, "/sign-in/provider", anybody, s.StartProviderSignIn}, web.SmallBody, web.PageRate()},
		{Route{get, session.CallbackPath, anybody, s.FinishProviderSignIn}, web.SmallBody, web.PageRate()},
		{Route{post, "/sign-out", anybody, b.SignOut}, web.SmallBody, web.HighRate()},
		{Route{get, "/forgot", anybody, a.ForgotPage}, web.SmallBody, web.PageRate()},
		{Route{post, "/forgot", anybody, form(a.AskForLink)}, web.SmallBody, web.PageRate()},
		{Route{get, "/link/{token}", anybody, a.OneTimeLinkPage}, web.SmallBody, web.PageRate()},
		{Route{post, "/link/{token}", anybody, form(a.RedeemOneTimeLink)}, web.SmallBody, web.PageRate()},
		{Route{get, session.WaitLinkPath + "{token}", anybody, s.SignInByLink}, web.SmallBody, web.PageRate()},
		{Route{get, "/link/provider/{token}", anybody, a.AcceptAtProvider}, web.SmallBody, web.PageRate()},
		{Route{get, "/link/not-me/{token}", anybody, a.Disown}, web.SmallBody, web.PageRate()},
		{Route{post, "/link/not-me/{token}", anybody, a.Disown}, web.SmallBody, web.PageRate()},
		{Route{get, "/faq", anybody, a.RedirectToHelpCentre}, web.SmallBody, web.PageRate()},
		{Route{get, "/figures/{token}/{file}", anybody, a.StatsFeed}, web.SmallBody, web.LowRate()},
		{Route{get, "/calendar/{account}/{token}/shifts.ics", anybody, a.Feed}, web.SmallBody, web.PageRate()},
	}
}

// signedInRoutes lists all other pages. A test walks both tables with every role.
func (p *Pages) signedInRoutes() []Route {
	return slices.Concat(p.accountRoutes(), p.questionRoutes(), p.adminRoutes(), p.importRoutes())
}

// accountRoutes lists the session, help and account pages.
func (p *Pages) accountRoutes() []Route {
	form := session.ParsedForm
	complete := session.Complete
	s := p.service
	a := p.admin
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
		{get, "/welcome", viewer, a.WelcomePage},
		{get, "/devices", viewer, a.DevicesPage},
		{post, "/devices", viewer, s.RequireReauth(a.AddDevice)},
		{post, "/devices/revoke", viewer, form(a.RevokeDevice)},
		{post, "/devices/profile", trainee, form(complete(profileFields, a.SetProfile))},
		{post, "/devices/queues", operator, form(a.SetQueues)},
		{post, "/devices/mail", operator, form(a.SetOwnMail)},
		{get, session.JoinPath, viewer, s.StartJoin},
		{post, session.JoinPath + "/now", viewer, form(s.Join)},
		{get, session.JoinDirectoryPath, viewer, s.JoinDirectoryPage},
		{post, session.JoinDirectoryPath, viewer, form(s.JoinDirectory)},
		{post, "/devices/lines", trainee, form(a.SetOwnLines)},
		{post, "/devices/push", trainee, form(a.SetPush)},
		{post, "/password", viewer, form(a.ChangePassword)},
		{get, session.TwoFactorPath, viewer, a.TwoFactorPage},
		{post, session.TwoFactorPath, viewer, form(a.SetTwoFactor)},
		{post, session.TwoFactorPath + "/off", viewer, form(a.EndTwoFactor)},
		{post, "/sessions/end", viewer, form(a.EndSessions)},
		{get, "/replies", trainee, a.SavedRepliesPage},
		{post, "/replies", trainee, form(complete(replyFields, a.SetSavedReply))},
		{post, "/replies/delete", trainee, form(a.DeleteSavedReply)},
		{get, "/replies.csv", trainee, a.SavedRepliesFile},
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
	a := p.admin

	return []Route{
		// The live board, and chats without scripts
		{get, "/board", trainee, b.Page},
		{get, "/board/socket", trainee, b.Socket},
		{get, "/board/alive", trainee, b.StillSignedIn},
		{get, "/board/shift", trainee, b.Shift},
		{get, "/chats", trainee, b.ChatsPage},
		{get, "/chats/{chat}", trainee, chat(b.ChatPage)},
		{get, "/chats/{chat}/patron", trainee, chat(t.Patron)},
		{post, "/chats/{chat}/say", trainee, chat(b.Type)},
		{get, "/chats/{chat}/remove", trainee, chat(b.RemovePage)},
		{post, "/chats/{chat}/drop", trainee, chat(b.DropHeld)},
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
		{post, "/missed/{chat}/dismiss", operator, chat(t.DismissMissed)},

		// Urgent chats
		{get, "/urgent", operator, a.UrgentPage},
		{post, "/urgent/contacts", admin, form(a.SetUrgentContacts)},
		{post, "/urgent/{chat}/settle", operator, chat(a.ResolveUrgent)},

		// Bans
		{get, "/bans", lead, a.BansPage},
		{post, "/bans/{chat}/lift", lead, chat(a.LiftBan)},

		// Tickets, search and the Outbox
		{get, "/record", trainee, t.RecordPage},
		{post, "/record", trainee, form(t.Record)},
		{post, "/record/{question}", trainee, form(t.SetRecordDetails)},
		{post, "/record/{question}/undo", trainee, form(t.UndoRecord)},
		{get, "/tickets", operator, t.ListPage},
		{get, "/away", operator, t.AwayPage},
		{post, "/away", operator, form(t.SetAway)},
		{get, "/tickets/new", operator, t.NewPage},
		{post, "/tickets/new", operator, form(t.Create)},
		{post, tickets.NewFilesPath, operator, t.AttachToNew},
		{post, "/tickets/new/kept", operator, form(t.SaveNewTicketDraft)},
		{post, "/tickets/new/answers", operator, form(t.AnswersForNew)},
		{post, "/tickets/new/lookup", operator, form(t.LookUpForNew)},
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
		{post, "/tickets/{ticket}/wrong-person", operator, ticket(t.WrongPerson)},
		{post, "/tickets/{ticket}/unmerge", operator, ticket(t.Unmerge)},
		{post, "/tickets/{ticket}/postpone", operator, ticket(t.Snooze)},
		{post, "/tickets/{ticket}/spam", operator, ticket(t.MarkSpam)},
		{post, "/tickets/{ticket}/draft", operator, ticket(t.DropDraft)},
		{post, "/tickets/{ticket}/kept", operator, form(ticket(t.SaveDraft))},
		{post, "/tickets/{ticket}/entries/{entry}/{what}", operator, ticket(t.ChangeEntry)},
		{get, "/tickets/{ticket}/entries/{entry}/original", operator, session.With(t.Mailed, t.OriginalPage)},
		{get, "/tickets/{ticket}/entries/{entry}/pictures/{file}", operator, session.With(t.Mailed, t.Picture)},
		{get, "/tickets/{ticket}/entries/{entry}/mail", operator, session.With(t.Mailed, t.OriginalMail)},
		{get, "/tickets/{ticket}/entries/{entry}/files/{file}", operator, session.With(t.Mailed, t.Attachment)},
		{get, "/tickets/{ticket}/entries/{entry}/uploads/{id}", operator, ticket(t.NoteFile)},
		{get, "/drafts/files/{id}", operator, t.DraftFile},
		{get, "/tickets/{ticket}/redact", operator, ticket(t.RedactPage)},
		{post, "/tickets/{ticket}/redact", operator, ticket(t.Redact)},
		{get, "/search", operator, t.SearchPage},
		{get, "/answers", trainee, t.Answers},
		{get, "/outbox", operator, t.OutboxPage},
		{post, "/outbox/incoming", operator, form(t.EmailLibrary)},
		{post, "/outbox/text", operator, form(t.TextLibrary)},
		{get, "/outbox/{mail}", operator, session.With(t.Mail, t.MailPage)},
		{post, "/outbox/{mail}/reply", operator, form(session.With(t.Mail, t.ReplyAsPatron))},
	}
}

// adminRoutes lists the pages for running the desk.
func (p *Pages) adminRoutes() []Route {
	const admin = desk.RoleAdmin
	form := session.ParsedForm
	proved := p.service.RequireReauth
	complete := session.Complete
	a := p.admin

	return []Route{
		// Administration
		{get, session.SettingsPath, lead, p.service.SettingsPage},
		{get, "/figures", viewer, a.StatsPage},
		{get, "/figures.csv", viewer, a.StatsFile},
		{get, "/figures/annual", viewer, a.AnnualSummary},
		{get, "/figures/annual.csv", viewer, a.AnnualSummary},
		{post, "/departments/{id}/topics", lead, form(session.With(a.Department, a.ClassifyTopics))},
		{get, "/figures/libraries.csv", lead, a.LibrariesFile},
		{post, "/figures/address", admin, form(a.SetStatsFeed)},
		{get, "/chats.csv", lead, a.ChatsFile},
		{get, "/chats.json", lead, a.ChatsFile},
		{get, "/record/export.csv", lead, a.QuestionsFile},
		{get, "/tickets.csv", lead, a.TicketsFile},
		{get, "/tickets.json", lead, a.TicketsFile},
		{get, "/faqs", viewer, a.FaqsPage},
		{post, "/faqs/bulk/change", lead, form(a.ChangeFAQs)},
		{post, "/faqs/bulk/rename-topic", lead, form(a.RenameTopic)},
		{post, "/faqs/{slug}/delete-history", lead, form(session.With(a.FAQ, a.DeleteFAQHistory))},
		{get, "/deleted-faqs", lead, a.DeletedFAQsPage},
		{post, "/deleted-faqs/{id}/restore", lead, form(a.RestoreFAQ)},
		{post, "/deleted-faqs/{id}/delete", lead, form(a.PurgeFAQ)},
		{get, "/broken-faq-links", lead, a.BrokenFAQLinksPage},
		{get, "/faqs/export/faqs.csv", lead, a.ExportFAQs},
		{get, "/faqs/export/redirects.csv", lead, a.ExportFAQRedirects},
		{get, "/faqs/pictures/f/{id}", viewer, a.FAQPicture},
		{post, "/faqs/{slug}/reviewed", viewer, form(session.With(a.FAQ, a.MarkFAQReviewed))},
		{get, "/faq/{slug}", viewer, a.FollowFAQLink},
		{get, "/faq-proposals/{chat}", trainee, a.ProposeFAQPage},
		{post, "/faq-proposals/{chat}", trainee, form(a.ProposeFAQ)},
		{get, "/faqs/new", lead, a.NewFAQPage},
		{post, "/faqs/new", lead, form(a.AddFAQ)},
		{post, "/faqs/preview", lead, form(complete(faqFields, a.PreviewFAQ))},
		{post, "/faqs/preview/answer", lead, form(a.PreviewAnswer)},
		{post, "/faqs/editor/html", lead, form(a.AnswerToHTML)},
		{post, "/faqs/editor/markdown", lead, form(a.AnswerToMarkdown)},
		{get, "/faqs/links/find", lead, a.FindLinkTargets},
		{post, "/patrons/clear", lead, form(a.ClearPatrons)},
		{get, "/faqs/{slug}", viewer, session.With(a.FAQ, a.FaqPage)},
		{post, "/faqs/{slug}", lead, form(complete(faqFields, a.SaveFAQ))},
		{post, "/faqs/{slug}/delete", lead, a.DeleteFAQ},
		{post, "/faqs/wordings/add", lead, form(a.AddPhrasing)},
		{post, "/faqs/wordings/dismiss", lead, form(a.DismissPhrasing)},
		{post, "/faqs/wordings/restore", lead, form(a.RestorePhrasing)},
		{get, "/faq-suggestions", lead, a.SuggestionsPage},
		{post, "/faq-suggestions", lead, form(a.ReviewSuggestion)},
		{post, "/faq-suggestions/undo", lead, form(a.UndoSuggestion)},
		{post, "/faq-suggestions/scan", lead, form(a.ScanPastChats)},
		{get, "/synonyms", lead, a.SynonymsPage},
		{post, "/synonyms", lead, form(complete(synonymFields, a.SetSynonyms))},
		{get, "/search-model", lead, a.SearchModelPage},
		{get, "/departments", lead, a.DepartmentsPage},
		{post, "/departments", admin, form(a.AddDepartment)},
		{post, "/default-department", admin, form(a.SetDefaultDepartment)},
		{get, "/libraries", lead, a.LibrariesPage},
		{post, "/libraries", admin, form(a.AddLibrary)},
		{get, "/libraries/{id}", lead, session.With(a.OwnLibrary, a.LibraryPage)},
		{post, "/libraries/{id}", lead, form(complete(libraryFields, session.With(a.OwnLibrary, a.SetLibrary)))},
		{get, "/libraries/{id}/export.zip", lead, session.With(a.OwnLibrary, a.LibraryFile)},
		{post, "/libraries/unowned/adopt", admin, form(a.Adopt)},
		{get, "/libraries/{id}/remove", admin, session.With(a.OwnLibrary, a.RemovalPage)},
		{post, "/libraries/{id}/remove", admin, form(a.RemoveLibrary)},
		{get, "/departments/{id}", lead, session.With(a.Department, a.DepartmentPage)},
		{post, "/departments/{id}", lead, form(complete(departmentFields, session.With(a.Department, a.SetDepartment)))},
		{post, "/departments/{id}/archive", admin, form(session.With(a.Department, a.ArchiveDepartment))},
		{post, "/departments/{id}/unarchive", admin, form(session.With(a.Department, a.UnarchiveDepartment))},
		{post, "/departments/{id}/delete", admin, form(session.With(a.Department, a.DeleteDepartment))},
		{get, "/departments/{id}/period", lead, session.With(a.Department, a.PeriodPage)},
		{post, "/departments/{id}/period", lead, form(complete(periodFields, session.With(a.Department, a.SetPeriod)))},
		{get, "/departments/{id}/members", lead, session.With(a.Department, a.MembersPage)},
		{post, "/departments/{id}/members", admin, form(a.SetMembers)},
		{get, "/departments/{id}/fields", lead, session.With(a.Department, a.FieldsPage)},
		{post, "/departments/{id}/fields", lead, form(complete(customFieldFields, session.With(a.Department, a.ChangeField)))},
		{get, "/departments/{id}/tags", lead, session.With(a.Department, a.TagsPage)},
		{post, "/departments/{id}/tags", lead, form(session.With(a.Department, a.ChangeTags))},
		{get, "/libraries/{id}/people", lead, session.With(a.OwnLibrary, a.ColleaguesPage)},
		{post, "/libraries/{id}/people", lead, proved(session.With(a.OwnLibrary, a.AddColleague))},
		{get, "/libraries/{id}/people/{account}", lead, session.With(a.OwnLibrary, a.ColleaguesPage)},
		{post, "/libraries/{id}/people/{account}", lead, proved(complete(colleagueFields, session.With(a.OwnLibrary, a.SetColleague)))},
		{post, "/libraries/{id}/people/{account}/disable", lead, session.With(a.OwnLibrary, a.DisableColleague)},
		{post, "/calendar", trainee, form(a.SetFeed)},
		{get, "/rota", viewer, a.RotaPage},
		{get, "/rota/{id}", viewer, a.RotaPage},
		{post, "/rota/{id}", lead, form(session.With(a.RotaToChange, a.SetRota))},
		{post, "/rota/{id}/swap", trainee, form(a.SwapShift)},
		{post, "/rota/{id}/import", lead, form(session.With(a.RotaToChange, a.ImportRota))},
		{post, "/rota/{id}/preview", lead, form(session.With(a.RotaToChange, a.PreviewRota))},
		{get, "/people", admin, a.PeoplePage},
		{post, "/people", admin, proved(a.AddPerson)},
		{post, "/default-department/people", admin, form(a.JoinDefault)},
		{get, "/people/{account}", admin, a.PersonPage},
		{post, "/people/{account}", admin, proved(complete(personFields, session.With(a.Person, a.SetPerson)))},
		{post, "/people/{account}/address", admin, proved(session.With(a.Person, a.SetAddress))},
		{post, "/people/{account}/queues", admin, form(session.With(a.Person, a.SetPersonQueues))},
		{post, "/people/{account}/invite", admin, proved(a.InvitePerson)},
		{post, "/people/{account}/second-step", admin, proved(session.With(a.Person, a.EndTwoFactorOf))},
		{post, "/people/{account}/disable", admin, a.DisablePerson},
		{post, "/people/{account}/separate", admin, proved(session.With(a.Person, a.SeparateIdentity))},
		{post, "/people/{account}/namesake", admin, proved(a.ResolveUsernameConflict)},
		{get, "/sign-ins", admin, a.SignInsPage},
		{get, "/mail-accounts", admin, a.MailAccountsPage},
		{get, "/mail-accounts/new", admin, a.NewMailAccountPage},
		{post, "/mail-accounts/new", admin, proved(a.AddMailAccount)},
		{get, "/mail-accounts/signed-in", admin, a.MailSignedIn},
		{get, "/mail-accounts/{id}", admin, a.MailAccountPage},
		{post, "/mail-accounts/{id}", admin, proved(complete(mailAccountFields, a.SetMailAccount))},
		{post, "/mail-accounts/{id}/sign-in", admin, form(a.SignMailAccountIn)},
		{post, "/mail-accounts/{id}/mailbox", admin, form(a.ConfirmMailbox)},
		{post, "/mail-accounts/{id}/skipped", admin, form(a.DecideSkippedMail)},
		{post, "/mail-accounts/{id}/test", admin, a.TestMailAccount},
		{post, "/mail-accounts/{id}/remove", admin, a.RemoveMailAccount},
		{get, "/api-keys", admin, a.APIKeysPage},
		{post, "/api-keys", admin, proved(a.AddAPIKey)},
		{post, "/api-keys/{id}/revoke", admin, proved(a.RevokeAPIKey)},
		{get, "/webhooks", admin, a.WebhooksPage},
		{post, "/webhooks", admin, proved(a.AddWebhook)},
		{post, "/webhooks/{id}/test", admin, a.TestWebhook},
		{post, "/webhooks/{id}/remove", admin, a.RemoveWebhook},
		{get, "/sms", admin, a.SMSPage},
		{post, "/sms", admin, proved(a.SaveSMSNumber)},
		{get, "/sms/{id}", admin, a.SMSNumberPage},
		{post, "/sms/{id}", admin, proved(complete(smsNumberFields, a.SaveSMSNumber))},
		{post, "/sms/{id}/test", admin, a.TestSMSNumber},
		{post, "/sms/{id}/remove", admin, a.RemoveSMSNumber},
		{get, "/audit", admin, a.AuditPage},
		{get, "/audit.csv", admin, a.AuditFile},
		{get, "/nodes", admin, a.NodesPage},
		{get, session.ProblemsPath, admin, a.ListProblems},
		{post, "/settings/{name}", admin, form(complete(settingFields, a.SetSetting))},
		{get, "/details", admin, a.DetailsPage},
		{post, "/details", admin, form(complete(detailsFields, a.SetDetails))},
		{get, "/setup", admin, a.SetupPage},
		{get, "/widget", lead, a.WidgetPage},
		{post, "/widget", lead, form(complete(widgetFields, a.SaveWidget))},
		{post, "/widget/sites", lead, form(a.ChangeSites)},
		{get, "/erase", admin, a.ErasePage},
		{post, "/erase", admin, form(a.PreviewErase)},
		{post, "/erase/now", admin, form(a.Erase)},
		{get, "/erase/{id}", admin, a.ErasurePage},
	}
}

// importRoutes lists the routes for each kind of import, and the FAQ image upload.
func (p *Pages) importRoutes() []Route {
	form := session.ParsedForm
	a := p.admin
	out := []Route{{post, admin.PicturesPath, lead, a.AddPicture}}
	for _, k := range admin.ImportKinds() {
		kind := func(*http.Request, *session.Identity) (admin.ImportKind, error) { return k, nil }
		change := form
		if k.Path == "/import/people" {
			change = p.service.RequireReauth
		}

		out = append(out,
			Route{get, k.Path, k.MinRole, session.With(kind, a.ImportPage)},
			Route{post, k.Path, k.MinRole, form(session.With(kind, a.ReadImport))},
			Route{get, k.Path + "/{id}", k.MinRole, session.With(kind, a.ImportPage)},
			Route{post, k.Path + "/{id}", k.MinRole, change(session.With(kind, a.ChangeImport))},
			Route{post, k.Path + "/{id}/undo", k.MinRole, form(session.With(kind, a.UndoImport))})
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
