// SPDX-License-Identifier: Apache-2.0

package desk

// AddFile records a staff upload, which expires unless it is sent within a day. A majority of the
// nodes must have its content. It is idempotent.
type AddFile struct {
	File string // becomes File.ID; chosen by the proposer
	Hash string
	Name string
	Type string
	Size uint64

	ForDraft bool `since:"9"` // as File.ForDraft
}

func (x *AddFile) fileHashes() []string { return []string{x.Hash} }

func (x *AddFile) apply(s *state) (Result, error) {
	importsPicture := s.env.Actor.Kind == AdminKind
	if s.env.Actor.Kind != StaffKind && !importsPicture {
		return Result{}, refuse(NotAllowed)
	}
	if err := s.authorize(MessageStaff, AccessObject{}); err != nil {
		return Result{}, err
	}

	limit := uint64(MaxFile)
	if x.ForDraft {
		limit = MaxReplyFile
	}

	f, err := s.newFile(x.File, x.Hash, x.Name, x.Type, x.Size, limit)
	if err != nil {
		return Result{}, err
	}

	me := s.env.Actor.ID
	if known := get[File](s, f.key()); known != nil {
		if known.Owner == me && known.Hash == f.Hash {
			return Result{}, nil
		}
		return Result{}, refuseField(Exists, FieldFile)
	}

	if s.atUploadLimit(me) {
		return Result{}, refuseField(Busy, FieldFiles)
	}

	f.Owner = me
	f.ForDraft = x.ForDraft
	f.At = s.now
	f.Expires = s.now.Add(unsentFileTTL)
	put(s, f)
	return Result{}, nil
}

// atUploadLimit reports whether an account has as many unsent uploads as it may.
func (s *state) atUploadLimit(account string) bool {
	return len(find[File](s, Range{Index: byAccount, Prefix: string(key("").word(account)), Limit: maxUnsentFiles})) == maxUnsentFiles
}

// ShareFile extends the life of the actor's upload to the default retention period, because its URL
// was sent to a colleague.
type ShareFile struct{ File string }

func (x *ShareFile) apply(s *state) (Result, error) {
	f, err := s.ownUpload(x.File)
	if err != nil {
		return Result{}, err
	}
	if f.Chat == 0 && f.Expires != 0 { // an attachment is already kept as long as its email reply
		f.Expires = s.now.Add(sharedFileTTL)
		put(s, f)
	}

	return Result{}, nil
}

// ownUpload returns a file that the actor uploaded.
func (s *state) ownUpload(id string) (*File, error) {
	if !validFileID(id) || s.env.Actor.Kind != StaffKind {
		return nil, refuseField(NotFound, FieldFile)
	}
	if err := s.authorize(MessageStaff, AccessObject{}); err != nil {
		return nil, err
	}

	f := get[File](s, fileKey(id))
	if f == nil || f.Gone() || f.Owner != s.env.Actor.ID {
		return nil, refuseField(NotFound, FieldFile)
	}
	return f, nil
}

// PostFile sends a file in a chat. Its patron can send a new file; staff who own or have joined the
// chat can also send an upload. The file becomes a message of the kind FileMessage, whose text is the
// file's name; see Reader.ChatMessageFile. Too many or too large files for one chat are Busy (Field
// "files").
type PostFile struct {
	Chat uint64
	ID   string // client-generated ID; may be empty for staff
	// File becomes File.ID. The proposer chooses a new one for each attempt; after a repeated
	// command, Reader.ChatMessageFile returns the record that was created first.
	File   string
	Upload string // id of an upload by staff (AddFile); then the four fields below are empty
	Hash   string // a majority of the nodes must have the content
	Name   string
	Type   string
	Size   uint64
	Resend string // as PostChatMessage.Resend
	Text   string // text by staff, posted as a message before the file; "" = none
	Seen   uint64 `since:"18"` // as PostChatMessage.Seen, when the upload began
}

func (x *PostFile) fileHashes() []string { return []string{x.Hash} }

// asSent returns a copy without File, which differs between retries.
func (x *PostFile) asSent() Command {
	sent := *x
	sent.File = ""
	return &sent
}

func (x *PostFile) apply(s *state) (Result, error) {
	if err := firstError(checkShort(x.ID, FieldID, 256), checkShort(x.Resend, "resend", 64)); err != nil {
		return Result{}, err
	}

	if x.Text != "" {
		if err := checkText(x.Text, FieldText); err != nil {
			return Result{}, err
		}
	}

	if s.env.Actor.Kind == PatronKind {
		chat, err := s.chat(x.Chat, WriteOwnChat)
		if err != nil {
			return Result{}, err
		}
		if x.Text != "" {
			return Result{}, refuseField(Invalid, FieldText)
		}
		return s.sendFile(chat, x, func(m ChatMessage) (Result, error) {
			m.seen = x.Seen
			return s.addPatronMessage(chat, m)
		})
	}

	if result, ok := s.resentReply(x.Resend); ok {
		return result, nil
	}

	chat, err := s.writableChat(x.Chat)
	if err != nil {
		return Result{}, err
	}

	result, err := s.sendFile(chat, x, func(m ChatMessage) (result Result, _ error) {
		if x.Text != "" {
			result = s.addChatMessage(chat, ChatMessage{From: FromStaff, By: s.env.Actor.ID, Kind: TextMessage, Text: x.Text})
		}
		m.From = FromStaff
		m.By = s.env.Actor.ID
		result = result.and(s.addChatMessage(chat, m))
		put(s, chat)
		return result, nil
	})
	if err == nil {
		s.recordResend(x.Resend, result)
	}

	return result, err
}

// sendFile calls addChatMessage to post the message for a file, and links the file to that message.
func (s *state) sendFile(chat *Chat, x *PostFile, addChatMessage func(ChatMessage) (Result, error)) (Result, error) {
	f, err := s.fileToSend(x)
	if err != nil {
		return Result{}, err
	}
	if f.Size > MaxFile { // it was uploaded for a ticket
		return Result{}, refuseField(Invalid, FieldSize)
	}
	if err := s.checkFileLimits(chat, f); err != nil {
		return Result{}, err
	}

	result, err := addChatMessage(ChatMessage{Kind: FileMessage, ID: x.ID, Text: f.Name})
	if err != nil {
		return Result{}, err
	}

	f.Chat = chat.Number
	f.MessageNumber = chat.MessageCount
	f.Expires = 0
	put(s, f)
	return result, nil
}

// fileToSend returns the File record for a new message. An upload that was already sent gets a new record.
func (s *state) fileToSend(x *PostFile) (*File, error) {
	hash := x.Hash
	name := x.Name
	mediaType := x.Type
	size := x.Size

	if x.Upload != "" {
		f, err := s.ownUpload(x.Upload)
		if err != nil || f.unsent() {
			return f, err
		}
		hash = f.Hash
		name = f.Name
		mediaType = f.Type
		size = f.Size
	}

	f, err := s.newFile(x.File, hash, name, mediaType, size, MaxFile)
	if err != nil {
		return nil, err
	}
	if get[File](s, f.key()) != nil {
		return nil, refuseField(Exists, FieldFile)
	}

	f.At = s.now
	if s.env.Actor.Kind == StaffKind {
		f.Owner = s.env.Actor.ID
	}
	return f, nil
}

// checkFileLimits returns Busy if adding f would exceed the chat's file limits.
func (s *state) checkFileLimits(chat *Chat, f *File) error {
	count := 1
	fromPatron := 1
	bytes := f.Size
	for _, other := range filesOf(s.tx, chat.Number) {
		count++
		bytes += other.Size
		if other.Owner == "" {
			fromPatron++
		}
	}

	if count > maxChatFiles || bytes > maxChatFileBytes || (f.Owner == "" && fromPatron > maxPatronFiles) {
		return refuseField(Busy, FieldFiles)
	}
	return nil
}
