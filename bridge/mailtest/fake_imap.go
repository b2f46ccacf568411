// SPDX-License-Identifier: Apache-2.0

package mailtest

import (
	"bytes"
	"cmp"
	"errors"
	"io"
	"iter"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/emersion/go-imap/v2"
	"github.com/emersion/go-imap/v2/imapserver"
	"github.com/emersion/go-sasl"

	"refdesk/cluster/lib/lifetime"
)

// imapProfile describes a provider's IMAP behaviour.
type imapProfile struct {
	caps        imap.CapSet
	extension   imap.Cap    // a capability that imapserver does not know; see capabilityConn
	connections int         // limit per mailbox
	tooMany     *imap.Error // response beyond that limit; nil = as for ErrNotConnected
	refusal     *imap.Error // response to bad credentials
	throttled   func(left time.Duration) *imap.Error
	flags       []imap.Flag // supported flags
	keywords    bool        // clients may define further flags
	noKeyword   *imap.Error // response to SEARCH for an unsupported flag, if an error
	expunges    bool        // setting \Deleted expunges immediately
}

func (s *FakeServer) newIMAP() *imapserver.Server {
	newSession := func(c *imapserver.Conn) (imapserver.Session, *imapserver.GreetingData, error) {
		s.mu.Lock()
		defer s.mu.Unlock()

		if s.closed {
			return nil, nil, errors.New("closed")
		}

		s.sessions.Add(1)
		x := &imapSession{FakeServer: s, conn: c, wake: lifetime.NewFlag()}
		s.open[x] = true
		return x, nil, nil
	}

	return imapserver.New(&imapserver.Options{
		Caps:         s.profile.imap.caps,
		Logger:       quiet(),
		NewSession:   newSession,
		InsecureAuth: true, // a capabilityConn hides that the connection has TLS
	})
}

// imapSession is one connection. Its view of the folder is the state last reported to the client
// (RFC 9051 §5.5). Only Poll updates it, which imapserver calls after each command.
type imapSession struct {
	*FakeServer
	conn         *imapserver.Conn
	account      *account
	notConnected bool // see ErrNotConnected
	folder       *mailFolder
	view         []*item // by sequence number
	wake         lifetime.Flag
}

// SignIns counts the sign-ins over IMAP that succeeded.
func (s *FakeServer) SignIns() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.signIns
}

// HangUp ends all IMAP connections to a mailbox.
func (s *FakeServer) HangUp(address string) {
	s.withAccount(address, func(a *account) {
		for x := range s.open {
			if x.account == a {
				_ = x.conn.NetConn().Close()
			}
		}
	})
}

// Throttle makes all IMAP commands fail with the provider's rate limit error for d.
func (s *FakeServer) Throttle(d time.Duration) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.throttledUntil = time.Now().Add(d)
}

// Connections sets how many IMAP connections a mailbox may have; 0 refuses every one.
func (s *FakeServer) Connections(limit int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.maxConns = limit
}

func (x *imapSession) Close() error {
	x.mu.Lock()
	defer x.mu.Unlock()
	if x.account != nil {
		x.account.sessions--
	}
	delete(x.open, x)
	x.sessions.Done()
	return nil
}

// startSession authenticates the connection and enforces the connection limit.
func (x *imapSession) startSession(in SignIn) error {
	a, err := x.login(in)
	x.mu.Lock()
	defer x.mu.Unlock()

	switch full := err == nil && a.sessions >= x.maxConns; {
	case errors.Is(err, ErrNotConnected), full && x.profile.imap.tooMany == nil:
		x.notConnected = true
	case full:
		return x.profile.imap.tooMany
	case err != nil:
		return x.profile.imap.refusal
	default:
		a.sessions++
		x.signIns++
		x.account = a
	}

	return nil
}

// Login implements imapserver.Session, as the other methods with no comment do.
func (x *imapSession) Login(user, password string) error {
	return x.startSession(SignIn{User: user, Password: password})
}

func (x *imapSession) AuthenticateMechanisms() []string { return []string{sasl.Plain, xoauth2} }

func (x *imapSession) Authenticate(mechanism string) (sasl.Server, error) {
	return x.saslServer(mechanism, x.profile.imap.refusal, x.startSession)
}

// Refuse makes an IMAP command, such as SEARCH, fail with answer until it is reset with nil. "FETCH
// BODY" and "FETCH HEADER" select fetches of the content and of the whole header, and
// "FETCH BODY 7" only those of one UID. A BYE is sent untagged and ends the connection, as Gmail does
// when it throttles.
func (s *FakeServer) Refuse(command string, answer *imap.Error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.refused[command] = answer
}

// begin applies any injected failure for a command. On success it returns with mu held.
func (x *imapSession) begin(command string) error {
	x.mu.Lock()
	var err error
	switch left := time.Until(x.throttledUntil); {
	case x.refused[command] != nil:
		err = x.refused[command]
	case x.notConnected:
		err = &imap.Error{Type: imap.StatusResponseTypeBad, Text: "User is authenticated but not connected."}
	case left > 0:
		err = x.profile.imap.throttled(left)
	default:
		return nil
	}
	x.mu.Unlock()

	if response, ok := errors.AsType[*imap.Error](err); ok && response.Type == imap.StatusResponseTypeBye {
		_ = x.conn.Bye(response.Text)
	}
	return err
}

func (x *imapSession) List(w *imapserver.ListWriter, ref string, patterns []string, _ *imap.ListOptions) error {
	if err := x.begin("LIST"); err != nil {
		return err
	}
	defer x.mu.Unlock()

	if len(patterns) == 0 { // LIST "" "" asks for the delimiter
		return w.WriteList(&imap.ListData{Attrs: []imap.MailboxAttr{imap.MailboxAttrNoSelect}, Delim: '/'})
	}

	var err error
	for _, f := range x.account.folders {
		d := &imap.ListData{Mailbox: f.name, Delim: '/'}
		if f.attr != "" {
			d.Attrs = []imap.MailboxAttr{f.attr}
		}
		if slices.ContainsFunc(patterns, func(p string) bool { return imapserver.MatchList(f.name, '/', ref, p) }) {
			err = errors.Join(err, w.WriteList(d))
		}
	}

	return err
}

// errNoFolder returns the response for a missing folder.
func errNoFolder(code imap.ResponseCode) error {
	return &imap.Error{Type: imap.StatusResponseTypeNo, Code: code, Text: "The specified folder doesn't exist."}
}

func (x *imapSession) Select(name string, _ *imap.SelectOptions) (*imap.SelectData, error) {
	if err := x.begin("SELECT"); err != nil {
		return nil, err
	}
	defer x.mu.Unlock()

	f := x.account.folder(name)
	if f == nil {
		return nil, errNoFolder("")
	}

	x.folder = f
	x.view = slices.Clone(f.items)
	d := &imap.SelectData{
		Flags:          x.profile.imap.flags,
		PermanentFlags: slices.Clone(x.profile.imap.flags),
		NumMessages:    uint32(len(f.items)),
		UIDNext:        f.next,
		UIDValidity:    f.validity,
	}

	if x.profile.imap.keywords {
		d.PermanentFlags = append(d.PermanentFlags, imap.FlagWildcard)
	}
	return d, nil
}

// Status supports only UIDNEXT and UIDVALIDITY.
func (x *imapSession) Status(name string, o *imap.StatusOptions) (*imap.StatusData, error) {
	if err := x.begin("STATUS"); err != nil {
		return nil, err
	}
	defer x.mu.Unlock()

	f := x.account.folder(name)
	switch {
	case f == nil:
		return nil, errNoFolder("")
	case *o != imap.StatusOptions{UIDNext: o.UIDNext, UIDValidity: o.UIDValidity}:
		return nil, errNotImplemented
	}
	return &imap.StatusData{Mailbox: name, UIDNext: f.next, UIDValidity: f.validity}, nil
}

func (x *imapSession) Unselect() error {
	x.folder = nil
	x.view = nil
	return nil
}

func (x *imapSession) Create(name string, _ *imap.CreateOptions) error {
	if err := x.begin("CREATE"); err != nil {
		return err
	}
	defer x.mu.Unlock()

	name = strings.TrimSuffix(name, "/")
	if x.account.folder(name) != nil {
		return &imap.Error{
			Type: imap.StatusResponseTypeNo,
			Code: imap.ResponseCodeAlreadyExists,
			Text: "The folder already exists.",
		}
	}

	for i := range name { // create parents too (RFC 9051 §6.3.4)
		if name[i] == '/' && x.account.folder(name[:i]) == nil {
			x.account.create(name[:i])
		}
	}

	x.account.create(name)
	return nil
}

func (x *imapSession) Append(name string, r imap.LiteralReader, o *imap.AppendOptions) (*imap.AppendData, error) {
	raw, err := io.ReadAll(r)
	if err != nil {
		return nil, err
	}
	if err := x.begin("APPEND"); err != nil {
		return nil, err
	}
	defer x.mu.Unlock()

	f := x.account.folder(name)
	if f == nil {
		return nil, errNoFolder(imap.ResponseCodeTryCreate)
	}

	m := newMessage(raw, o.Flags...)
	if !o.Time.IsZero() {
		m.date = o.Time
	}

	uid := x.account.put(f, m)
	x.notify(x.account)
	return &imap.AppendData{UID: uid, UIDValidity: f.validity}, nil
}

// Poll tells the client what has changed in its folder.
func (x *imapSession) Poll(w *imapserver.UpdateWriter, expunged bool) error {
	x.mu.Lock()
	defer x.mu.Unlock()

	if x.folder == nil {
		return nil
	}

	items := x.folder.items
	for i := len(x.view) - 1; i >= 0 && expunged; i-- {
		if !slices.Contains(items, x.view[i]) {
			x.view = slices.Delete(x.view, i, i+1)
			if err := w.WriteExpunge(uint32(i + 1)); err != nil {
				return err
			}
		}
	}

	told := len(x.view)
	for _, m := range items {
		if !slices.Contains(x.view, m) {
			x.view = append(x.view, m)
		}
	}

	if len(x.view) == told {
		return nil
	}
	return w.WriteNumMessages(uint32(len(x.view)))
}

func (x *imapSession) Idle(w *imapserver.UpdateWriter, stop <-chan struct{}) error {
	if err := x.begin("IDLE"); err != nil {
		return err
	}
	x.mu.Unlock()

	for {
		if err := x.Poll(w, true); err != nil {
			return err
		}
		select {
		case <-x.wake:
		case <-stop:
			return nil
		}
	}
}

// matching iterates over the unexpunged messages in set, with their sequence numbers. The caller
// must hold mu.
func (x *imapSession) matching(set imap.NumSet) iter.Seq2[uint32, *item] {
	return func(yield func(uint32, *item) bool) {
		for i, m := range x.view {
			if x.within(set, i+1, m) && slices.Contains(x.folder.items, m) && !yield(uint32(i+1), m) {
				return
			}
		}
	}
}

func (x *imapSession) within(set imap.NumSet, seq int, m *item) bool {
	if seqs, ok := set.(imap.SeqSet); ok {
		return seqs.Contains(uint32(seq))
	}

	last := x.view[len(x.view)-1].uid
	// "57:*" matches the last message even if its UID is lower (RFC 9051 §9, seq-range).
	for _, r := range set.(imap.UIDSet) {
		from := cmp.Or(r.Start, last)
		to := cmp.Or(r.Stop, last)
		if min(from, to) <= m.uid && m.uid <= max(from, to) {
			return true
		}
	}

	return false
}

// Search supports only UID and negated flag criteria. It rejects keywords if the provider does.
func (x *imapSession) Search(kind imapserver.NumKind, c *imap.SearchCriteria, _ *imap.SearchOptions) (*imap.SearchData, error) {
	if err := x.begin("SEARCH"); err != nil {
		return nil, err
	}
	defer x.mu.Unlock()

	for _, f := range c.NotFlag {
		if x.profile.imap.noKeyword != nil && !slices.Contains(x.profile.imap.flags, f) {
			return nil, x.profile.imap.noKeyword
		}
	}

	if kind != imapserver.NumKindUID || !reflect.DeepEqual(*c, imap.SearchCriteria{UID: c.UID, NotFlag: c.NotFlag}) {
		return nil, errNotImplemented
	}

	var uids imap.UIDSet
	for i, m := range x.view {
		outside := slices.ContainsFunc(c.UID, func(set imap.UIDSet) bool { return !x.within(set, i+1, m) })
		if !outside && !slices.ContainsFunc(c.NotFlag, func(f imap.Flag) bool { return slices.Contains(m.flags, f) }) {
			uids.AddNum(m.uid)
		}
	}
	return &imap.SearchData{All: uids}, nil
}

func (x *imapSession) Fetch(w *imapserver.FetchWriter, set imap.NumSet, o *imap.FetchOptions) error {
	command := "FETCH"
	if len(o.BodySection) > 0 {
		command = "FETCH BODY"
		if s := o.BodySection[0]; s.Specifier == imap.PartSpecifierHeader && len(s.HeaderFields) == 0 {
			command = "FETCH HEADER"
		}
	}

	if err := x.begin(command); err != nil {
		return err
	}
	defer x.mu.Unlock()

	if refusal := x.refused[command+" "+set.String()]; refusal != nil {
		return refusal
	}
	for seq, m := range x.matching(set) {
		// The response locks the connection until it is closed, even after a failed write.
		response := w.CreateMessage(seq)
		if err := errors.Join(m.write(response, o), response.Close()); err != nil {
			return err
		}
	}
	return nil
}

// write writes the requested FETCH items.
func (m *item) write(w *imapserver.FetchResponseWriter, o *imap.FetchOptions) error {
	w.WriteUID(m.uid)
	if o.Flags {
		w.WriteFlags(m.flags)
	}
	if o.RFC822Size {
		w.WriteRFC822Size(int64(len(m.raw)))
	}
	if o.InternalDate {
		w.WriteInternalDate(m.date)
	}

	for _, section := range o.BodySection {
		text := imapserver.ExtractBodySection(bytes.NewReader(m.content()), section)
		if m.blank {
			text = nil
		}
		body := w.WriteBodySection(section, int64(len(text)))
		_, err := body.Write(text)
		if err = errors.Join(err, body.Close()); err != nil {
			return err
		}
	}
	return nil
}

// Store adds flags silently, which is all that the desk does.
func (x *imapSession) Store(_ *imapserver.FetchWriter, set imap.NumSet, s *imap.StoreFlags, _ *imap.StoreOptions) error {
	if s.Op != imap.StoreFlagsAdd || !s.Silent {
		return errNotImplemented
	}
	if err := x.begin("STORE"); err != nil {
		return err
	}
	defer x.mu.Unlock()

	for _, m := range x.matching(set) {
		for _, f := range s.Flags {
			switch {
			case f == imap.FlagDeleted && x.profile.imap.expunges:
				x.folder.drop(m.message)
			case slices.Contains(m.flags, f):
			case x.profile.imap.keywords || slices.Contains(x.profile.imap.flags, f): // ignore others (RFC 9051 §7.1)
				m.flags = append(m.flags, f)
			}
		}
	}

	return nil
}

func (x *imapSession) Expunge(_ *imapserver.ExpungeWriter, uids *imap.UIDSet) error {
	if err := x.begin("EXPUNGE"); err != nil {
		return err
	}
	defer x.mu.Unlock()

	for _, m := range x.view {
		if slices.Contains(m.flags, imap.FlagDeleted) && (uids == nil || uids.Contains(m.uid)) {
			x.folder.drop(m.message)
		}
	}
	return nil
}

func (x *imapSession) Move(w *imapserver.MoveWriter, set imap.NumSet, dest string) error {
	if err := x.begin("MOVE"); err != nil {
		return err
	}
	defer x.mu.Unlock()

	to := x.account.folder(dest)
	if to == nil {
		return errNoFolder(imap.ResponseCodeTryCreate)
	}

	data := &imap.CopyData{UIDValidity: to.validity}
	for _, m := range x.matching(set) {
		data.SourceUIDs.AddNum(m.uid)
		data.DestUIDs.AddNum(x.account.move(m.message, x.folder, to))
	}

	if len(data.SourceUIDs) == 0 {
		return nil
	}

	x.notify(x.account)
	return w.WriteCopyData(data)
}

// errNotImplemented is the response to commands that no test needs.
var errNotImplemented = &imap.Error{Type: imap.StatusResponseTypeNo, Text: "The stand-in doesn't do this."}

func (x *imapSession) Copy(imap.NumSet, string) (*imap.CopyData, error) {
	return nil, errNotImplemented
}
func (x *imapSession) Delete(string) error                             { return errNotImplemented }
func (x *imapSession) Rename(_, _ string, _ *imap.RenameOptions) error { return errNotImplemented }
func (x *imapSession) Subscribe(string) error                          { return nil }
func (x *imapSession) Unsubscribe(string) error                        { return nil }

func (x *imapSession) Namespace() (*imap.NamespaceData, error) { return nil, errNotImplemented }
