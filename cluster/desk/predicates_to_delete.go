// SPDX-License-Identifier: Apache-2.0

package desk

// These no longer depend on the feature level.

func (r Reader) AcceptsProposals() bool          { return true }
func (r Reader) AnswersNewTickets() bool         { return true }
func (r Reader) AssignsNewTickets() bool         { return true }
func (r Reader) BindsMailTokens() bool           { return true }
func (r Reader) CanReseal() bool                 { return true }
func (r Reader) CanShareAlertTargets() bool      { return true }
func (r Reader) ChoosesQuotes() bool             { return true }
func (r Reader) ClassifiesTopics() bool          { return true }
func (r Reader) ClosesAnsweredTickets() bool     { return true }
func (r Reader) DeletesOptedOutText() bool       { return true }
func (r Reader) HandlesMisaddressedMail() bool   { return true }
func (r Reader) HandlesReturnedNotices() bool    { return true }
func (r Reader) HasAccountMatching() bool        { return true }
func (r Reader) HasAskPlaces() bool              { return true }
func (r Reader) HasCustomFields() bool           { return true }
func (r Reader) HasDepartmentStaffNotices() bool { return true }
func (r Reader) HasEarlyFollowUp() bool          { return true }
func (r Reader) HasFAQHistory() bool             { return true }
func (r Reader) HasFAQScans() bool               { return true }
func (r Reader) HasFAQWorkflow() bool            { return true }
func (r Reader) HasFeaturedFAQs() bool           { return true }
func (r Reader) HasFormSwitches() bool           { return true }
func (r Reader) HasHoldingReplies() bool         { return true }
func (r Reader) HasMailRelays() bool             { return true }
func (r Reader) HasNameFields() bool             { return true }
func (r Reader) HasOutageNotices() bool          { return true }
func (r Reader) HasPartnerServices() bool        { return true }
func (r Reader) HasPatronTexts() bool            { return true }
func (r Reader) HasPeriods() bool                { return true }
func (r Reader) HasPhoneAliases() bool           { return true }
func (r Reader) HasProfiles() bool               { return true }
func (r Reader) HasQuestionText() bool           { return true }
func (r Reader) HasRichMessages() bool           { return true }
func (r Reader) HasSMS() bool                    { return true }
func (r Reader) HasTagRenames() bool             { return true }
func (r Reader) HasTicketQueues() bool           { return true }
func (r Reader) HasTraineeTickets() bool         { return true }
func (r Reader) HasUndoDismiss() bool            { return true }
func (r Reader) HasWholeDrafts() bool            { return true }
func (r Reader) HasWrapUp() bool                 { return true }
func (r Reader) HasWrongPerson() bool            { return true }
func (r Reader) JoinsImports() bool              { return true }
func (r Reader) KeepsStanzas() bool              { return true }
func (r Reader) KnowsAbsences() bool             { return true }
func (r Reader) MasksNames() bool                { return true }
func (r Reader) NotesSingleAnswer() bool         { return true }
func (r Reader) RecordsFAQWithdrawals() bool     { return true }
func (r Reader) RedactsTickets() bool            { return true }
func (r Reader) RemovesDraftFiles() bool         { return true }
func (r Reader) SendsFullFollowUps() bool        { return true }
func (r Reader) SetsNewTicketState() bool        { return true }
func (r Reader) StoresTrimmedText() bool         { return true }
func (r Reader) TakesFullFirstReply() bool       { return true }
func (r Reader) TakesQuestionFiles() bool        { return true }
func (r Reader) TracksUnsentText() bool          { return true }

func (r Reader) QuestionLimit() int                    { return MaxFormQuestions }
func (r Reader) CheckChatAddress(uint64, string) error { return nil }
func FollowersOrderCertificates(uint64) bool           { return true }
func CommandLimit(uint64) int                          { return MaxLargeCommand }

// HasQueueSettings reports whether d uses a setting that requires Reader.HasTicketQueues.
func (d *Department) HasQueueSettings() bool {
	return d.TicketsOnly || d.EmailOptional || d.TeamEmail != "" || d.FormTitle != "" || d.FormPrompt != ""
}

// NeedsPatronTexts reports whether d has a setting that is lost unless Reader.HasPatronTexts.
func (d *Department) NeedsPatronTexts() bool {
	texts := d.UnansweredText + d.AfterChatText + d.FormIntro + d.ReceiptText + d.EmailFooter
	return texts != "" || d.OutageUntil != 0 || d.ShowsDayNames
}
