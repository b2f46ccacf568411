// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"errors"
	"reflect"
	"sync"
)

// Command is a proposed change. Only this package can implement it.
type Command interface {
	// apply applies the command. It must not modify the command, which is hashed for its idempotency
	// key afterwards. On error, the result is ignored. The permission in commandList has already been
	// checked, unless the caller is another command.
	apply(s *state) (Result, error)
}

// ErrUnknownCommand means that a newer version wrote the command. The node must stop rather than
// skip it.
var ErrUnknownCommand = errors.New("desk: the log contains an unknown command; upgrade refdesk")

// commandGroup groups the commands that share a feature level and a required permission.
type commandGroup struct {
	level      uint64 // 0 = available at Floor
	permission Action // a desk-wide node or admin permission, checked by state.run
	commands   []namedCommand
}

// namedCommand is a zero command and its name in the log. The name is also hashed into idempotency
// keys, so it must never change, even if the type is renamed.
type namedCommand struct {
	name string
	zero Command
}

// varies marks commands that do their own authorization, because it depends on the actor or the
// target.
const varies Action = 0

// commandList lists all commands, with their names in the log.
var commandList = []commandGroup{
	{0, varies, []namedCommand{
		{"AbandonForward", &AbandonForward{}},
		{"AcceptTransfer", &AcceptTransfer{}},
		{"AddDevice", &AddDevice{}},
		{"DraftLine", &AddDraftLine{}},
		{"AddFile", &AddFile{}},
		{"AddToDraft", &AddToDraft{}},
		{"AddWording", &AddPhrasing{}},
		{"AdmitEntry", &AcceptHeldEntry{}},
		{"AnswerShift", &AnswerShiftOffer{}},
		{"AnswerUrgent", &AnswerHelpCall{}},
		{"AnswerWithFiles", &ReplyWithFiles{}},
		{"AskQuestion", &AskQuestion{}},
		{"AskStill", &AskStillThere{}},
		{"AssignTicket", &AssignTicket{}},
		{"AttachPatron", &AttachPatron{}},
		{"BanPatron", &BanPatron{}},
		{"BeginImport", &BeginImport{}},
		{"ChangeDraftLine", &ChangeDraftLine{}},
		{"ChangeSites", &ChangeSites{}},
		{"ClaimChat", &ClaimChat{}},
		{"ClearChat", &ClearChat{}},
		{"CloseChat", &CloseChat{}},
		{"CloseWebSession", &CloseWebSession{}},
		{"ConfirmCard", &ConfirmLibraryProfile{}},
		{"ConfirmMail", &ConfirmMailArrived{}},
		{"CorrectLine", &CorrectChatMessage{}},
		{"DeclineRing", &DeclineRing{}},
		{"DeclineTransfer", &DeclineTransfer{}},
		{"DeleteCanned", &DeleteSavedReply{}},
		{"DeleteFAQHistory", &DeleteFAQHistory{}},
		{"DeleteFAQ", &DeleteFAQ{}},
		{"DeleteQuestion", &DeleteQuestion{}},
		{"DetachPatron", &DetachPatron{}},
		{"DisableStaff", &DisableStaff{}},
		{"DraftDrop", &DiscardDraft{}},
		{"DiscardFAQProposal", &DiscardFAQProposal{}},
		{"DismissChat", &DismissChat{}},
		{"DismissEntry", &DismissEntry{}},
		{"DismissOverlooked", &DismissOverlooked{}},
		{"DismissWording", &DismissPhrasing{}},
		{"DisplaceHeld", &SetAsideHeldText{}},
		{"DropHeld", &DiscardHeldText{}},
		{"EndPromise", &EndPromise{}},
		{"EndShift", &EndShift{}},
		{"FeatureFAQ", &FeatureFAQ{}},
		{"FollowUpChat", &FollowUpChat{}},
		{"ForwardTicket", &ForwardTicket{}},
		{"HoldText", &HoldText{}},
		{"ImportCanned", &ImportSavedReply{}},
		{"ImportFAQ", &ImportFAQ{}},
		{"ImportQuestions", &ImportQuestions{}},
		{"ImportStaff", &ImportStaff{}},
		{"JoinChat", &JoinChat{}},
		{"JoinRoom", &JoinRoom{}},
		{"KeepDraft", &SaveDraft{}},
		{"KeepForwardDraft", &SaveForwardDraft{}},
		{"KeepNewTicketDraft", &SaveNewTicketDraft{}},
		{"LeaveChat", &LeaveChat{}},
		{"LeaveRoom", &LeaveRoom{}},
		{"LiftBan", &LiftBan{}},
		{"LinkTickets", &LinkTickets{}},
		{"MailDeferred", &MailDeferred{}},
		{"MailDot", &MailDataSent{}},
		{"MailFailed", &MailFailed{}},
		{"MailSent", &MailSent{}},
		{"MailUnsure", &MailOutcomeUnknown{}},
		{"MakeLink", &CreateOneTimeLink{}},
		{"MarkEntryChecked", &MarkEntryChecked{}},
		{"MarkSeen", &MarkSeen{}},
		{"MarkSpam", &MarkSpam{}},
		{"SeeTicket", &MarkTicketRead{}},
		{"MarkUrgent", &MarkUrgent{}},
		{"MarkWrongPerson", &MarkWrongPerson{}},
		{"MergeTickets", &MergeTickets{}},
		{"MoveCustomField", &MoveCustomField{}},
		{"MoveReadMarker", &MoveReadMarker{}},
		{"NoteAccess", &RecordAccess{}},
		{"NoteActivity", &RecordActivity{}},
		{"NoteTicket", &AddNote{}},
		{"NoteWithFiles", &AddNoteWithFiles{}},
		{"OfferShift", &OfferShift{}},
		{"OpenChat", &OpenChat{}},
		{"OpenSession", &OpenSession{}},
		{"OpenTicket", &OpenTicket{}},
		{"PartChat", &UnjoinChat{}},
		{"PatronIsHere", &PatronIsHere{}},
		{"PostFile", &PostFile{}},
		{"PostLine", &PostChatMessage{}},
		{"PostponeTicket", &SnoozeTicket{}},
		{"PromiseWait", &PromiseWait{}},
		{"ProposeFAQ", &ProposeFAQ{}},
		{"PurgeFAQ", &PurgeFAQ{}},
		{"RateChat", &RateChat{}},
		{"ReachPatron", &ContactPatron{}},
		{"RecordQuestion", &RecordQuestion{}},
		{"RedactLine", &RedactChatMessage{}},
		{"RedactTicket", &RedactTicket{}},
		{"ReleaseChat", &ReleaseChat{}},
		{"RemoveCustomField", &RemoveCustomField{}},
		{"RemoveSecondFactor", &RemoveSecondFactor{}},
		{"RenameFAQTopic", &RenameFAQTopic{}},
		{"RenameTag", &RenameTag{}},
		{"ReopenChat", &ReopenChat{}},
		{"ReplaceMessage", &RecordCorrection{}},
		{"ReplyTicket", &ReplyTicket{}},
		{"WantContact", &RequestContact{}},
		{"RequestHelp", &RequestHelp{}},
		{"ResendEntry", &ResendEntry{}},
		{"RestoreFAQ", &RestoreFAQ{}},
		{"RestoreWording", &RestorePhrasing{}},
		{"RevokeDevice", &RevokeDevice{}},
		{"RingReceived", &RingReceived{}},
		{"SayInRoom", &PostRoomMessage{}},
		{"SendAddressCode", &SendAddressCode{}},
		{"DraftSend", &SendDraft{}},
		{"SendHeld", &SendHeldText{}},
		{"SendMessage", &SendDirectMessage{}},
		{"SendStanza", &SendStanza{}},
		{"SeparateTag", &SeparateTag{}},
		{"SetAbsence", &SetOutOfOffice{}},
		{"SetAccountData", &SetAccountData{}},
		{"SetCanned", &SetSavedReply{}},
		{"SetContact", &SetContact{}},
		{"SetCustomField", &SetCustomField{}},
		{"SetDepartment", &SetDepartment{}},
		{"SetDraftOmitted", &SetDraftOmitted{}},
		{"SetDuty", &SetDuty{}},
		{"SetFAQReview", &SetFAQReview{}},
		{"SetFAQ", &SetFAQ{}},
		{"SetImport", &SetImport{}},
		{"SetLibrary", &SetLibrary{}},
		{"SetLineMode", &SetSlotMode{}},
		{"SetPatrons", &SetPatrons{}},
		{"SetPresence", &SetPresence{}},
		{"SetProfile", &SetStaffProfile{}},
		{"SetQuestionDetails", &SetQuestionDetails{}},
		{"SetQueueSubscriptions", &SetQueueSubscriptions{}},
		{"SetRoomSubject", &SetRoomSubject{}},
		{"SetRota", &SetRota{}},
		{"SetSecondFactor", &SetSecondFactor{}},
		{"SetSetting", &SetSetting{}},
		{"SetShow", &SetShow{}},
		{"SetSpecialHours", &SetSpecialHours{}},
		{"SetStaffMail", &SetStaffMail{}},
		{"SetStaff", &SetStaff{}},
		{"SetSynonyms", &SetSynonyms{}},
		{"SetTicketFields", &SetTicketFields{}},
		{"SetTicketPolicy", &SetTicketPolicy{}},
		{"SetTicketRequester", &SetTicketRequester{}},
		{"SetTicketState", &SetTicketState{}},
		{"SetTicketSubject", &SetTicketSubject{}},
		{"SetTranscriptAddress", &SetTranscriptAddress{}},
		{"SetWebPassword", &SetWebPassword{}},
		{"SetWidget", &SetWidget{}},
		{"SetWriting", &SetTicketTyping{}},
		{"SettleUrgent", &ResolveUrgent{}},
		{"ShareFile", &ShareFile{}},
		{"SplitTicket", &SplitTicket{}},
		{"StartFAQScan", &StartFAQScan{}},
		{"StartPractice", &StartPractice{}},
		{"SubmitTicket", &SubmitTicket{}},
		{"TagChat", &TagChat{}},
		{"TagTicket", &TagTicket{}},
		{"TransferChat", &TransferChat{}},
		{"UndoChat", &UndoChat{}},
		{"UndoFAQImport", &UndoFAQImport{}},
		{"UndoImportItems", &UndoImportItems{}},
		{"UndoImport", &UndoImport{}},
		{"UndoQuestionImport", &UndoQuestionImport{}},
		{"UndoReply", &UndoReply{}},
		{"UndoTicketChange", &UndoTicketChange{}},
		{"UnmergeTicket", &UnmergeTicket{}},
		{"UntagChat", &UntagChat{}},
		{"UseAPIKey", &UseAPIKey{}},
		{"UseCanned", &UseSavedReply{}},
		{"VoteFAQ", &VoteFAQ{}},
	}},
	{0, ManageDesk, []namedCommand{
		{"AddAPIKey", &AddAPIKey{}},
		{"AddWebhook", &AddWebhook{}},
		{"ArchiveDepartment", &ArchiveDepartment{}},
		{"ConfirmMailbox", &ConfirmMailbox{}},
		{"ConfirmTime", &ConfirmTime{}},
		{"DeleteDepartment", &DeleteDepartment{}},
		{"MakeJoinToken", &CreateJoinToken{}},
		{"RemoveLibrary", &RemoveLibrary{}},
		{"RemoveMailAccount", &RemoveMailAccount{}},
		{"RemoveNode", &RemoveNode{}},
		{"RemoveSMSNumber", &RemoveSMSNumber{}},
		{"RemoveWebhook", &RemoveWebhook{}},
		{"ReplaceDeskKey", &ReplaceDeskKey{}},
		{"RevokeAPIKey", &RevokeAPIKey{}},
		{"SetAuthority", &SetCA{}},
		{"SetLinkProxy", &SetLinkProxy{}},
		{"SetMailAccount", &SetMailAccount{}},
		{"SetMailSecret", &SetMailSecret{}},
		{"SetSMSNumber", &SetSMSNumber{}},
		{"TryWebhook", &SendTestWebhook{}},
	}},
	{0, ManageStaff, []namedCommand{
		{"DecideNamesake", &ResolveUsernameConflict{}},
		{"RemoveIdentity", &RemoveIdentity{}},
		{"SetStaffAddress", &SetStaffAddress{}},
	}},
	{0, EraseRecords, []namedCommand{{"Erase", &Erase{}}}},
	{0, NodeOperations, []namedCommand{
		{"AddAuditCounts", &AddAuditCounts{}},
		{"AdmitIdentity", &AdmitIdentity{}},
		{"AdmitNode", &AdmitNode{}},
		{"AwaitAddress", &RecordUnlinkedJID{}},
		{"BanNetwork", &BanNetwork{}},
		{"BeginBackup", &BeginBackup{}},
		{"BeginLines", &EnableSlots{}},
		{"CheckDigest", &CheckDigest{}},
		{"ClaimMail", &ClaimMail{}},
		{"ClaimSMS", &ClaimSMS{}},
		{"CloseLibraryLink", &CloseComponentLink{}},
		{"CloseSession", &CloseSession{}},
		{"ComposeMail", &ComposeMail{}},
		{"ConfigureWebhooks", &ConfigureWebhooks{}},
		{"ConfirmDeskKey", &ConfirmDeskKey{}},
		{"ConfirmErasure", &ConfirmErasure{}},
		{"ContinueErasure", &ContinueErasure{}},
		{"ContinueUndo", &ContinueUndo{}},
		{"CountFAQMiss", &CountFAQMiss{}},
		{"CountFAQViews", &CountFAQViews{}},
		{"IdentityGone", &DisableIdentity{}},
		{"DisableIdle", &DisableIdleAccounts{}},
		{"DisownChanges", &DisownAccountChanges{}},
		{"EndImport", &EndImport{}},
		{"Expire", &Expire{}},
		{"FailComposition", &FailComposition{}},
		{"Fire", &FireTimer{}},
		{"ForgetFiles", &ForgetFiles{}},
		{"ImportConversation", &ImportConversation{}},
		{"IngestMail", &IngestMail{}},
		{"IngestSMS", &IngestSMS{}},
		{"IngestStaffMail", &IngestStaffMail{}},
		{"JumpTime", &JumpTime{}},
		{"LockCertificate", &LockCertificate{}},
		{"LoseSession", &MarkSessionLost{}},
		{"MovePositions", &AdvanceReadPositions{}},
		{"MovePosition", &AdvanceReadPosition{}},
		{"MoveWebPosition", &AdvanceWebReadPosition{}},
		{"NameBrowser", &SetBrowserName{}},
		{"NodeDown", &NodeDown{}},
		{"NodeUp", &NodeUp{}},
		{"NoteLineRequest", &RecordSlotRequest{}},
		{"NoteNamesake", &RecordUsernameConflict{}},
		{"NoteSubscription", &RecordSubscription{}},
		{"OpenLibraryLink", &OpenComponentLink{}},
		{"OpenWebSession", &OpenWebSession{}},
		{"ProposeWording", &ProposePhrasing{}},
		{"QueueChangeNotice", &QueueChangeNotice{}},
		{"QueueNotice", &QueueSystemMail{}},
		{"QueueStaffNotice", &QueueStaffNotice{}},
		{"RaiseLevel", &RaiseLevel{}},
		{"RecoverDesk", &RecoverDesk{}},
		{"RemovePushBrowser", &RemoveWebPushSubscription{}},
		{"RemovePushDevice", &RemovePushDevice{}},
		{"ReplaceLink", &ReplaceOneTimeLink{}},
		{"ReportBackup", &ReportBackup{}},
		{"ReportFAQScan", &ReportFAQScan{}},
		{"ReportHelp", &ReportHelpCall{}},
		{"ReportMailAccount", &ReportMailAccount{}},
		{"ReportOverdue", &ReportOverdue{}},
		{"ReportSMS", &ReportSMS{}},
		{"ReportSignIn", &ReportSignIn{}},
		{"ReportSilentTeam", &ReportSilentTeam{}},
		{"ReportWebhook", &ReportWebhook{}},
		{"ResealSecret", &ResealSecret{}},
		{"ReserveImport", &ReserveImport{}},
		{"RevokeLink", &RevokeOneTimeLink{}},
		{"SaveAttachments", &SaveAttachments{}},
		{"SendDigest", &SendDigest{}},
		{"SetAlertTargets", &SetAlertTargets{}},
		{"SetCalendar", &SetCalendar{}},
		{"SetCertificateItem", &SetCertificateItem{}},
		{"SetMailFindings", &SetMailTestResult{}},
		{"SetMailLearnt", &SetMailObservations{}},
		{"SetPushBrowser", &SetWebPushSubscription{}},
		{"SetPushDevice", &SetPushDevice{}},
		{"SetPushKey", &SetPushKey{}},
		{"TouchWebSession", &TouchWebSession{}},
		{"UnlockCertificate", &UnlockCertificate{}},
		{"UseLink", &RedeemOneTimeLink{}},
		{"UseSecondFactor", &UseSecondFactor{}},
	}},
}

// knownCommand is a type of command that the log can hold.
type knownCommand struct {
	kind       reflect.Type // the struct
	level      uint64       // see commandGroup
	permission Action
}

// knownCommands maps names in the log to commands.
var knownCommands = sync.OnceValue(func() map[string]knownCommand {
	known := map[string]knownCommand{}
	for _, of := range commandList {
		for _, c := range of.commands {
			known[c.name] = knownCommand{reflect.TypeOf(c.zero).Elem(), of.level, of.permission}
		}
	}
	return known
})

// commandNames maps the types of commands to their names in the log.
var commandNames = sync.OnceValue(func() map[reflect.Type]string {
	names := map[reflect.Type]string{}
	for name, known := range knownCommands() {
		names[known.kind] = name
	}
	return names
})

// CommandName returns the name of a command in the log, which can differ from that of its type.
func CommandName(x Command) string {
	kind := reflect.TypeOf(x).Elem()
	if name, ok := commandNames()[kind]; ok {
		return name
	}
	return kind.Name() // a test's own command
}

// Commands returns a new zero value of every command.
func Commands() (all []Command) {
	for _, of := range commandList {
		for _, c := range of.commands {
			all = append(all, newCommand(c.name))
		}
	}
	return all
}

// RequiredLevel returns the feature level that a desk needs before a command may be proposed. Older
// nodes couldn't apply it and would have to stop. It is 0 for the commands that exist at Floor.
func RequiredLevel(x Command) uint64 { return knownCommands()[CommandName(x)].level }

// run checks the permission that commandList gives for the current command, then applies it.
func (s *state) run() (Result, error) {
	if right := knownCommands()[CommandName(s.env.Command)].permission; right != varies {
		if err := s.authorize(right, AccessObject{}); err != nil {
			return Result{}, err
		}
	}
	return s.env.Command.apply(s)
}

// newCommand returns a new command by its name in the log; nil if the name is unknown.
func newCommand(name string) Command {
	known, ok := knownCommands()[name]
	if !ok {
		return nil
	}
	c, _ := reflect.TypeAssert[Command](reflect.New(known.kind))
	return c
}

// encodedCommand wraps a command so that it is encoded with its name.
type encodedCommand struct{ Command Command }

// EncodeCommand appends the encoding of a command.
func EncodeCommand(dst []byte, x Command) []byte { return encode(dst, &encodedCommand{x}) }

// DecodeCommand decodes a command. It returns ErrUnknownCommand if a newer version wrote it, and
// another error if the data is corrupt.
func DecodeCommand(data []byte) (Command, error) {
	var b encodedCommand
	err := decode(data, &b)
	return b.Command, err
}

// encodedEnvelope is the stored form of an Envelope. The Raft log entry supplies the Term.
type encodedEnvelope struct {
	Actor   Actor
	Key     IdempotencyKey
	Stamp   Time
	Command Command
}

// EncodeEnvelope appends the encoding of an envelope, without its Term, which the log entry has.
func EncodeEnvelope(dst []byte, e Envelope) []byte {
	return encode(dst, &encodedEnvelope{e.Actor, e.Key, e.Stamp, e.Command})
}

// DecodeEnvelope decodes an envelope, without its Term.
func DecodeEnvelope(data []byte) (Envelope, error) {
	var l encodedEnvelope
	err := decode(data, &l)
	return Envelope{Request: Request{Actor: l.Actor, Key: l.Key, Command: l.Command}, Stamp: l.Stamp}, err
}

// outcome is the encoded form of a command's Result or refusal.
type outcome struct {
	Result   Result
	Replayed bool
	Refusal  Error // Code "" = accepted
}

// EncodeResult appends the encoding of a result and, if there is one, a refusal.
func EncodeResult(dst []byte, r Result, refusal *Error) []byte {
	o := outcome{Result: r, Replayed: r.Replayed}
	if refusal != nil {
		o.Refusal = *refusal
	}
	return encode(dst, &o)
}

// DecodeResult decodes a result and its refusal, nil if there was none.
func DecodeResult(data []byte) (Result, *Error, error) {
	var o outcome
	if err := decode(data, &o); err != nil {
		return Result{}, nil, err
	}

	o.Result.Replayed = o.Replayed
	if o.Refusal.Code == "" {
		return o.Result, nil, nil
	}
	return o.Result, &o.Refusal, nil
}
