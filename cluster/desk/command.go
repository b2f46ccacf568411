// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"errors"
	"reflect"
	"sync"
)

// Command is a proposed change. Only this package can implement it.
type Command interface {
	// apply applies the command. It must not modify the command, which is hashed for its
	// idempotency key afterwards. On error, the reply is ignored. The permission in commandList has
	// already been checked, unless the caller is another command.
	apply(s *state) (Reply, error)
}

// ErrUnknownCommand means that a newer version wrote the command. The node must stop rather than
// skip it.
var ErrUnknownCommand = errors.New("desk: the log contains an unknown command; upgrade refdesk")

// commandGroup groups the commands that share a feature level and a required permission.
type commandGroup struct {
	level      uint64 // 0 = available at Floor
	permission Action // a desk-wide node or admin permission, checked by state.run
	commands   []Command
}

// varies marks commands that do their own authorization, because it depends on the actor or the
// target.
const varies Action = 0

// commandList returns new zero values of all commands. Their names are stored in the log and must
// never change; to rename a type, give it a loggedAs method.
func commandList() []commandGroup {
	return []commandGroup{
		{0, varies, []Command{
			&AbandonForward{}, &AcceptTransfer{}, &AddDevice{}, &AddDraftLine{}, &AddFile{}, &AddToDraft{},
			&AddWording{}, &AdmitEntry{}, &AnswerShift{}, &AnswerUrgent{}, &AnswerWithFiles{}, &AskQuestion{},
			&AskStillThere{}, &AssignTicket{}, &AttachPatron{}, &BanPatron{}, &BeginImport{},
			&ChangeDraftLine{}, &ChangeSites{}, &ClaimChat{}, &ClearChat{}, &CloseChat{}, &CloseWebSession{},
			&ConfirmCard{}, &ConfirmMail{}, &CorrectLine{}, &DeclineRing{}, &DeclineTransfer{},
			&DeleteCanned{}, &DeleteFAQHistory{}, &DeleteFAQ{}, &DeleteQuestion{}, &DetachPatron{},
			&DisableStaff{}, &DiscardDraft{}, &DiscardFAQProposal{}, &DismissChat{}, &DismissEntry{},
			&DismissOverlooked{}, &DismissWording{}, &DisplaceHeld{}, &DropHeld{}, &EndPromise{}, &EndShift{},
			&FeatureFAQ{}, &FollowUpChat{}, &ForwardTicket{}, &HoldText{}, &ImportCanned{}, &ImportFAQ{},
			&ImportQuestions{}, &ImportStaff{}, &JoinChat{}, &JoinRoom{}, &KeepDraft{}, &KeepForwardDraft{},
			&KeepNewTicketDraft{}, &LeaveChat{}, &LeaveRoom{}, &LiftBan{}, &LinkTickets{}, &MailDeferred{},
			&MailDot{}, &MailFailed{}, &MailSent{}, &MailUnsure{}, &MakeLink{}, &MarkEntryChecked{},
			&MarkSeen{}, &MarkSpam{}, &MarkTicketRead{}, &MarkUrgent{}, &MarkWrongPerson{}, &MergeTickets{},
			&MoveCustomField{}, &MoveReadMarker{}, &NoteAccess{}, &NoteActivity{}, &NoteTicket{},
			&NoteWithFiles{}, &OfferShift{}, &OpenChat{}, &OpenSession{}, &OpenTicket{}, &PartChat{},
			&PatronIsHere{}, &PostFile{}, &PostLine{}, &PostponeTicket{}, &PromiseWait{}, &ProposeFAQ{},
			&PurgeFAQ{}, &RateChat{}, &ReachPatron{}, &RecordQuestion{}, &RedactLine{}, &RedactTicket{},
			&ReleaseChat{}, &RemoveCustomField{}, &RemoveSecondFactor{}, &RenameTag{}, &ReopenChat{},
			&ReplaceMessage{}, &ReplyTicket{}, &RequestContact{}, &ResendEntry{}, &RestoreFAQ{},
			&RestoreWording{}, &RevokeDevice{}, &RingReceived{}, &SayInRoom{}, &SendAddressCode{},
			&SendDraft{}, &SendHeld{}, &SendMessage{}, &SendStanza{}, &SeparateTag{}, &SetAbsence{},
			&SetAccountData{}, &SetCanned{}, &SetContact{}, &SetCustomField{}, &SetDepartment{},
			&SetDraftOmitted{}, &SetDuty{}, &SetFAQReview{}, &SetFAQ{}, &SetImport{}, &SetLibrary{},
			&SetLineMode{}, &SetPatrons{}, &SetPresence{}, &SetProfile{}, &SetQuestionDetails{},
			&SetQueueSubscriptions{}, &SetRoomSubject{}, &SetRota{}, &SetSecondFactor{}, &SetSetting{},
			&SetShow{}, &SetSpecialHours{}, &SetStaffMail{}, &SetStaff{}, &SetSynonyms{}, &SetTicketFields{},
			&SetTicketPolicy{}, &SetTicketRequester{}, &SetTicketState{}, &SetTicketSubject{},
			&SetWebPassword{}, &SetWidget{}, &SetWriting{}, &SettleUrgent{}, &ShareFile{}, &SplitTicket{},
			&StartFAQScan{}, &StartPractice{}, &SubmitTicket{}, &TagChat{}, &TagTicket{}, &TransferChat{},
			&UndoChat{}, &UndoFAQImport{}, &UndoImportItems{}, &UndoImport{}, &UndoQuestionImport{},
			&UndoReply{}, &UnmergeTicket{}, &UntagChat{}, &UseAPIKey{}, &UseCanned{}, &VoteFAQ{},
		}},
		{0, ManageDesk, []Command{
			&AddAPIKey{}, &AddWebhook{}, &ArchiveDepartment{}, &ConfirmMailbox{}, &ConfirmTime{},
			&DeleteDepartment{}, &MakeJoinToken{}, &RemoveLibrary{}, &RemoveMailAccount{}, &RemoveNode{},
			&RemoveSMSNumber{}, &RemoveWebhook{}, &ReplaceDeskKey{}, &RevokeAPIKey{}, &SetAuthority{},
			&SetMailAccount{}, &SetMailSecret{}, &SetSMSNumber{}, &TryWebhook{},
		}},
		{0, ManageStaff, []Command{&DecideNamesake{}, &RemoveIdentity{}, &SetStaffAddress{}}},
		{0, EraseRecords, []Command{&Erase{}}},
		{0, RunNode, []Command{
			&AddAuditCounts{}, &AdmitIdentity{}, &AdmitNode{}, &AwaitAddress{}, &BanNetwork{}, &BeginBackup{},
			&BeginLines{}, &CheckDigest{}, &ClaimMail{}, &ClaimSMS{}, &CloseLibraryLink{}, &CloseSession{},
			&ComposeMail{}, &ConfigureWebhooks{}, &ConfirmDeskKey{}, &ConfirmErasure{}, &ContinueErasure{},
			&ContinueUndo{}, &CountFAQMiss{}, &CountFAQViews{}, &DisableIdentity{}, &DisableIdle{},
			&DisownChanges{}, &EndImport{}, &Expire{}, &FailComposition{}, &FireTimer{}, &ForgetFiles{},
			&ImportConversation{}, &IngestMail{}, &IngestSMS{}, &IngestStaffMail{}, &JumpTime{},
			&LockCertificate{}, &LoseSession{}, &MovePositions{}, &MovePosition{}, &MoveWebPosition{},
			&NameBrowser{}, &NodeDown{}, &NodeUp{}, &NoteLineRequest{}, &NoteNamesake{}, &NoteSubscription{},
			&OpenLibraryLink{}, &OpenWebSession{}, &ProposeWording{}, &QueueChangeNotice{}, &QueueNotice{},
			&QueueStaffNotice{}, &RaiseLevel{}, &RecoverDesk{}, &RemovePushBrowser{}, &RemovePushDevice{},
			&ReplaceLink{}, &ReportBackup{}, &ReportFAQScan{}, &ReportHelp{}, &ReportMailAccount{},
			&ReportOverdue{}, &ReportSMS{}, &ReportSignIn{}, &ReportWebhook{}, &ResealSecret{},
			&ReserveImport{}, &RevokeLink{}, &SaveAttachments{}, &SendDigest{}, &SetAlertTargets{},
			&SetCalendar{}, &SetCertificateItem{}, &SetMailFindings{}, &SetMailObservations{},
			&SetPushBrowser{}, &SetPushDevice{}, &SetPushKey{}, &TouchWebSession{}, &UnlockCertificate{},
			&UseLink{}, &UseSecondFactor{},
		}},

		{level17, varies, []Command{&SetTranscriptAddress{}, &RenameFAQTopic{}}},
	}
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
	for _, of := range commandList() {
		for _, c := range of.commands {
			known[CommandName(c)] = knownCommand{reflect.TypeOf(c).Elem(), of.level, of.permission}
		}
	}
	return known
})

// renamedCommand is implemented by commands whose type name differs from their name in the log.
type renamedCommand interface{ loggedAs() string }

// CommandName returns the name of a command in the log: that of its type, unless the type was renamed.
func CommandName(x Command) string {
	if r, ok := x.(renamedCommand); ok {
		return r.loggedAs()
	}
	return reflect.TypeOf(x).Elem().Name()
}

// RequiredLevel returns the feature level that a desk needs before a command may be proposed. Older
// nodes couldn't apply it and would have to stop. It is 0 for the commands that exist at Floor.
func RequiredLevel(x Command) uint64 { return knownCommands()[CommandName(x)].level }

// run checks the permission that commandList gives for the current command, then applies it.
func (s *state) run() (Reply, error) {
	if right := knownCommands()[CommandName(s.env.Command)].permission; right != varies {
		if err := s.authorize(right, Object{}); err != nil {
			return Reply{}, err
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
	c, _ := reflect.New(known.kind).Interface().(Command)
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
	Key     Key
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

// outcome is the encoded form of a command's result: a reply or a refusal.
type outcome struct {
	Reply   Reply
	Again   bool
	Refusal Error // Code "" = accepted
}

// EncodeReply appends the encoding of a reply and, if there is one, a refusal.
func EncodeReply(dst []byte, r Reply, refusal *Error) []byte {
	o := outcome{Reply: r, Again: r.Again}
	if refusal != nil {
		o.Refusal = *refusal
	}
	return encode(dst, &o)
}

// DecodeReply decodes a reply and its refusal, nil if there was none.
func DecodeReply(data []byte) (Reply, *Error, error) {
	var o outcome
	if err := decode(data, &o); err != nil {
		return Reply{}, nil, err
	}

	o.Reply.Again = o.Again
	if o.Refusal.Code == "" {
		return o.Reply, nil, nil
	}
	return o.Reply, &o.Refusal, nil
}
