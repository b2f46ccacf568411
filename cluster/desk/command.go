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
	level      uint64 // 0 = available at every level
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
			&SetDepartment{}, &SetStaff{}, &DisableStaff{}, &AddDevice{}, &RevokeDevice{}, &SetSetting{},
			&OpenSession{}, &SetShow{}, &SendMessage{}, &SetAccountData{}, &OpenChat{}, &PostLine{},
			&AttachPatron{}, &DetachPatron{}, &LeaveChat{}, &SetContact{}, &MarkSeen{}, &ClaimChat{},
			&ReleaseChat{}, &JoinChat{}, &PartChat{}, &TagChat{}, &UntagChat{}, &TransferChat{},
			&AcceptTransfer{}, &DeclineTransfer{}, &CloseChat{}, &DismissChat{}, &HoldText{}, &SendHeld{},
			&RingReceived{}, &DeclineRing{}, &SetDuty{}, &PatronIsHere{}, &AskStillThere{},
			&RequestContact{}, &PromiseWait{}, &RateChat{}, &ReopenChat{}, &UndoChat{}, &RedactLine{},
			&OpenTicket{}, &AskQuestion{}, &ReplyTicket{}, &UndoReply{}, &NoteTicket{}, &AdmitEntry{},
			&ResendEntry{}, &AddDraftLine{}, &SendDraft{}, &DiscardDraft{}, &AssignTicket{},
			&SetTicketState{}, &TagTicket{}, &SetTicketSubject{}, &SetTicketRequester{}, &MarkTicketRead{},
			&LinkTickets{}, &MergeTickets{}, &MailDot{}, &MailSent{}, &MailDeferred{}, &MailFailed{},
			&MailUnsure{}, &SetFAQ{}, &DeleteFAQ{}, &VoteFAQ{}, &SetCanned{}, &DeleteCanned{}, &MakeLink{},
			&SetWebPassword{}, &CloseWebSession{},
		}},
		{0, ManageDesk, []Command{&MakeJoinToken{}, &RemoveNode{}, &SetAuthority{}}},
		{0, RunNode, []Command{
			&SetCalendar{}, &CloseSession{}, &MovePosition{}, &QueueNotice{}, &ComposeMail{}, &ClaimMail{},
			&IngestMail{}, &CountFAQViews{}, &CountFAQMiss{}, &UseLink{}, &OpenWebSession{},
			&TouchWebSession{}, &FireTimer{}, &NodeUp{}, &NodeDown{}, &CheckDigest{}, &Expire{},
			&AdmitNode{}, &RaiseLevel{}, &RecoverDesk{},
		}},

		{level2, varies, []Command{&AddFile{}, &ShareFile{}, &PostFile{}, &SetPatrons{}, &ReachPatron{}, &SetRota{}}},
		{level2, EraseRecords, []Command{&Erase{}}},
		{level2, RunNode, []Command{&ForgetFiles{}, &ContinueErasure{}, &ConfirmErasure{}}},

		{level3, varies, []Command{
			&SetSpecialHours{}, &SendStanza{}, &SetPresence{}, &DismissEntry{}, &AddWording{},
			&DismissWording{}, &RestoreWording{}, &OfferShift{}, &AnswerShift{}, &SetSynonyms{},
			&MarkUrgent{}, &SettleUrgent{}, &ConfirmMail{}, &AnswerWithFiles{}, &StartPractice{},
			&SetStaffMail{}, &SetSecondFactor{}, &RemoveSecondFactor{}, &NoteAccess{}, &BanPatron{},
			&LiftBan{}, &CorrectLine{}, &JoinRoom{}, &LeaveRoom{}, &SetRoomSubject{}, &SayInRoom{},
			&SetLineMode{}, &ImportFAQ{}, &UndoFAQImport{}, &ImportStaff{}, &ImportCanned{},
			&UndoImportItems{}, &SetImport{}, &BeginImport{}, &UndoImport{},
		}},
		{level3, ManageStaff, []Command{&SetStaffAddress{}}},
		{level3, ManageDesk, []Command{&SetMailAccount{}, &RemoveMailAccount{}, &SetMailSecret{}, &ReplaceDeskKey{}}},
		{level3, RunNode, []Command{
			&LoseSession{}, &ProposeWording{}, &ReportMailAccount{}, &SetMailFindings{},
			&NoteSubscription{}, &NameBrowser{}, &QueueStaffNotice{}, &IngestStaffMail{},
			&UseSecondFactor{}, &AdmitIdentity{}, &DisableIdentity{}, &BanNetwork{}, &SetMailObservations{},
			&ConfirmDeskKey{}, &ReserveImport{}, &ImportConversation{}, &EndImport{}, &ContinueUndo{},
			&BeginBackup{}, &ReportBackup{}, &SetCertificateItem{}, &LockCertificate{},
			&UnlockCertificate{},
		}},

		{level4, varies, []Command{
			&AnswerUrgent{}, &SetTicketPolicy{}, &DismissOverlooked{}, &UnmergeTicket{}, &KeepDraft{},
			&PostponeTicket{}, &MarkSpam{}, &SetWriting{}, &SendAddressCode{}, &UseCanned{}, &ChangeSites{},
			&SetLibrary{}, &ConfirmCard{},
		}},
		{level4, ManageStaff, []Command{&RemoveIdentity{}}},
		{level4, ManageDesk, []Command{&ConfirmMailbox{}, &AddWebhook{}, &RemoveWebhook{}, &TryWebhook{}, &RemoveLibrary{}}},
		{level4, RunNode, []Command{
			&DisableIdle{}, &ReportHelp{}, &ReportSignIn{}, &AwaitAddress{}, &SetPushKey{},
			&SetPushBrowser{}, &RemovePushBrowser{}, &BeginLines{}, &NoteLineRequest{}, &OpenLibraryLink{},
			&CloseLibraryLink{}, &ConfigureWebhooks{}, &ReportWebhook{}, &MovePositions{},
		}},

		{level5, varies, []Command{
			&SetAbsence{}, &EndShift{}, &ReplaceMessage{}, &DropHeld{}, &SplitTicket{}, &ChangeDraftLine{},
		}},
		{level5, ManageStaff, []Command{&DecideNamesake{}}},
		{level5, RunNode, []Command{&AddAuditCounts{}, &QueueChangeNotice{}, &DisownChanges{}, &NoteNamesake{}}},

		{level6, ManageDesk, []Command{&ArchiveDepartment{}, &DeleteDepartment{}}},
		{level6, varies, []Command{
			&SetCustomField{}, &RemoveCustomField{}, &MoveCustomField{}, &SetTicketFields{},
			&RecordQuestion{}, &SetQuestionDetails{}, &DeleteQuestion{}, &ImportQuestions{},
			&UndoQuestionImport{},
		}},
		{level6, varies, []Command{&SetWidget{}}},
		{level6, RunNode, []Command{&ResealSecret{}, &SetAlertTargets{}}},

		{level7, ManageDesk, []Command{&AddAPIKey{}, &RevokeAPIKey{}}},
		{level7, varies, []Command{&UseAPIKey{}, &SubmitTicket{}}},
		{level7, varies, []Command{&SetProfile{}, &FollowUpChat{}, &EndPromise{}}},
		{level7, varies, []Command{&SetFAQReview{}, &ProposeFAQ{}, &DiscardFAQProposal{}}},
		{level7, varies, []Command{&ForwardTicket{}, &NoteWithFiles{}}},
		{level7, ManageDesk, []Command{&SetSMSNumber{}, &RemoveSMSNumber{}}},
		{level7, RunNode, []Command{&IngestSMS{}, &ClaimSMS{}, &ReportSMS{}}},
		{level7, varies, []Command{&SetQueueSubscriptions{}}},
		{level7, RunNode, []Command{&ReportOverdue{}, &SendDigest{}}},
		{level7, varies, []Command{&StartFAQScan{}}},
		{level7, RunNode, []Command{&ReportFAQScan{}}},
		{level7, ManageDesk, []Command{&ConfirmTime{}}},
		{level7, RunNode, []Command{&JumpTime{}, &SetPushDevice{}, &RemovePushDevice{}}},
		{level7, RunNode, []Command{&FailComposition{}}},

		{level8, varies, []Command{&AddToDraft{}, &KeepForwardDraft{}, &KeepNewTicketDraft{}}},
		{level8, varies, []Command{&RedactTicket{}}},
		{level8, RunNode, []Command{&SaveAttachments{}}},

		{level9, varies, []Command{&MoveReadMarker{}}},
		{level9, varies, []Command{&MarkEntryChecked{}}},
		{level9, varies, []Command{&MarkWrongPerson{}, &AbandonForward{}}},
		{level9, RunNode, []Command{&MoveWebPosition{}}},
		{level9, varies, []Command{&NoteActivity{}, &DisplaceHeld{}, &SetDraftOmitted{}}},

		{level10, RunNode, []Command{&RevokeLink{}, &ReplaceLink{}}},

		{level16, varies, []Command{
			&ClearChat{}, &RenameTag{}, &SeparateTag{},
			&DeleteFAQHistory{}, &RestoreFAQ{}, &PurgeFAQ{}, &FeatureFAQ{},
		}},

		{level17, varies, []Command{&SetTranscriptAddress{}, &RenameFAQTopic{}}},
	}
}

// knownCommand is a type of command that the log can hold.
type knownCommand struct {
	kind       reflect.Type // the struct
	level      uint64       // the feature level that introduced it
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
// nodes couldn't apply it and would have to stop.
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
