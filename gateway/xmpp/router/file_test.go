// SPDX-License-Identifier: Apache-2.0

package router

import (
	"strings"
	"testing"

	"mellium.im/xmpp/stanza"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/xmpp/xmpptest"
)

const filesHost = "https://files.desk.example/f/"

// uploads are the files of a test desk: the id says whose upload one is.
type uploads struct{}

func uploadID(account, name string) string { return account + "-" + desktest.FileID(account, name) }

func (uploads) Slot(account, name, kind string, size uint64) (put, get string, err error) {
	switch {
	case size > desk.MaxFile:
		return "", "", &desk.Error{Code: desk.Invalid, Field: "size"}
	case name == "many":
		return "", "", &desk.Error{Code: desk.Busy, At: desktest.Start}
	}
	return "https://files.desk.example/u/" + account + "/" + kind, filesHost + uploadID(account, name) + "/" + name, nil
}

func (uploads) Upload(account, address string) (string, bool) {
	path, ok := strings.CutPrefix(address, filesHost)
	id, _, _ := strings.Cut(path, "/")
	return id, ok && strings.HasPrefix(id, account+"-")
}

func (uploads) IsOwnURL(address string) bool { return strings.HasPrefix(address, filesHost) }
func (uploads) Address(f *desk.File) string  { return filesHost + f.ID + "/" + f.Name }
func (uploads) Page(account string, _ uint64) string {
	return "https://staff.desk.example/upload/" + account
}

// upload stores a file as the web front end does, and returns its address.
func (h *testDesk) upload(account, name string) string {
	h.t.Helper()
	h.do(desk.StaffActor(account, ""), &desk.AddFile{
		File: uploadID(account, name),
		Hash: desktest.FileHash(name),
		Name: name,
		Type: "text/plain",
		Size: 4200,
	})

	return filesHost + uploadID(account, name) + "/" + name
}

// sent is a message as clients send it that have uploaded a file.
func sent(to, id, body, address string) string {
	return "<message type='chat' id='" + id + "' to='" + to + "'><body>" + body + "</body><x xmlns='jabber:x:oob'><url>" + address + "</url></x></message>"
}

func TestUploadSlot(t *testing.T) {
	h := newTestDesk(t, 1)
	ana := h.online("ana", 0)
	const service = "upload." + domain
	if got := ana.ask(domain, "get", "<query xmlns='http://jabber.org/protocol/disco#items'/>").String(); !strings.Contains(got, "jid='"+service+"'") {
		t.Errorf("the server has %s", got)
	}

	info := ana.ask(service, "get", "<query xmlns='http://jabber.org/protocol/disco#info'/>").String()
	for _, want := range []string{"type='file'", "var='urn:xmpp:http:upload:0'", "<value>10485760</value>"} {
		if !strings.Contains(info, want) {
			t.Errorf("the service says %s, not %s", info, want)
		}
	}

	for name, tc := range map[string]struct{ asks, want string }{
		"a file":         {"filename='a.txt' size='5' content-type='text/plain'", "<put url='https://files.desk.example/u/ana/text/plain'/><get url='" + filesHost + uploadID("ana", "a.txt") + "/a.txt'/>"},
		"too large":      {"filename='a.txt' size='10485761'", "<file-too-large xmlns='urn:xmpp:http:upload:0'><max-file-size>10485760</max-file-size>"},
		"too many":       {"filename='many' size='1'", "<retry xmlns='urn:xmpp:http:upload:0' stamp='2026-09-07T10:00:00.000Z'/>"},
		"without a name": {"size='1'", "bad-request"},
		"without a size": {"filename='a.txt'", "bad-request"},
		"no bytes":       {"filename='a.txt' size='0'", "bad-request"},
		"less than none": {"filename='a.txt' size='-1'", "bad-request"},
	} {
		t.Run(name, func(t *testing.T) {
			if got := ana.ask(service, "get", "<request xmlns='urn:xmpp:http:upload:0' "+tc.asks+"/>").String(); !strings.Contains(got, tc.want) {
				t.Errorf("got %s, want %s", got, tc.want)
			}
		})
	}
}

func TestFilesGoBothWays(t *testing.T) {
	h := newTestDesk(t, 2)
	ana := h.online("ana", 0)
	other := h.online("ana", 1)
	other.ask("", "set", "<enable xmlns='urn:xmpp:carbons:2'/>")
	p := h.openChat("p1", "Hello?")
	ana.receive(bot, xmpptest.Ring(1))
	ana.write(bot, "1")
	ana.receive(c1, "Hello?")

	form := h.upload("ana", "form.txt")
	plan := h.upload("ana", "plan.txt")
	ana.Send(sent(c1, "f1", form, form))
	ana.Send(sent(c1, "f2", "The plan:", plan))
	ana.sync()
	h.assertTranscript(p, "Hello?", "form.txt", "The plan:", "plan.txt")
	for {
		el := other.Skip(xmpp.NSClient, "message")
		copied := el.Child(xmpp.NSCarbons, "sent").Child(xmpp.NSForward, "forwarded").Child(xmpp.NSClient, "message")
		if copied != nil {
			if body := xmpp.Body(copied); body != form || xmpp.ReadOutOfBand(copied) != form || copied.Attr("id") != "f1" {
				t.Errorf("the other client sees %s", copied)
			}
			break
		}
	}

	h.do(p, &desk.PostFile{
		Chat: 1,
		ID:   "mine",
		File: desktest.FileID("p1", "x"),
		Hash: desktest.FileHash("x"),
		Name: "signed.txt",
		Type: "text/plain",
		Size: 4200,
	})
	ana.receive(c1, "File: signed.txt (4 kB)")
	msg := ana.receive(c1, filesHost)
	if body := xmpp.Body(msg); !strings.HasSuffix(body, "/signed.txt") || xmpp.ReadOutOfBand(msg) != body {
		t.Errorf("the patron's file comes as %s", msg)
	}

	// Whoever comes into the chat later finds the files in its past.
	ben := h.online("ben", 1)
	ben.write(c1, "!join")
	intro := xmpp.Body(ben.receive(c1, "Hello?"))
	if !strings.Contains(intro, "Ida: File: signed.txt (4 kB) "+filesHost) || !strings.Contains(intro, "Ana: File: form.txt (4 kB) "+form) {
		t.Errorf("the past reads %s", intro)
	}
}

// A file that arrived while the user was offline is delivered later, with its timestamp.
func TestOfflineFileDelivery(t *testing.T) {
	h := newTestDesk(t, 1)
	ana, p := h.claimedChat()
	h.disconnect(ana)
	h.do(p, &desk.PostFile{
		Chat: 1,
		ID:   "mine",
		File: desktest.FileID("p1", "x"),
		Hash: desktest.FileHash("x"),
		Name: "signed.txt",
		Type: "text/plain",
		Size: 4200,
	})

	again := h.reconnect("ana", 0)
	for _, part := range []string{"File: signed.txt", filesHost} {
		if msg := again.receive(c1, part); msg.Child(xmpp.NSDelay, "delay") == nil {
			t.Errorf("without its time: %s", msg)
		}
	}
}

func TestFileToColleagueIsDirectMessage(t *testing.T) {
	h := newTestDesk(t, 1)
	ana := h.online("ana", 0)
	ben := h.online("ben", 0)
	address := h.upload("ana", "rota.txt")
	ana.Send(sent("ben@"+domain, "f1", address, address))
	msg := ben.receive("ana@"+domain, address)
	if xmpp.ReadOutOfBand(msg) != address {
		t.Errorf("ben gets %s", msg)
	}

	err := h.View(h.ctx, desk.StaffActor("ben", ""), func(r desk.Reader) error {
		f, err := r.File(uploadID("ana", "rota.txt"))
		if err == nil && f.Expires.Sub(f.At).Hours() < 48 {
			t.Errorf("it is kept for %s", f.Expires.Sub(f.At))
		}
		return err
	})
	if err != nil {
		t.Error(err)
	}
}

func TestEncryptedFileGetsExplanation(t *testing.T) {
	h := newTestDesk(t, 1)
	ana, p := h.claimedChat()
	for _, inside := range []string{
		"<body>aesgcm://files.desk.example/f/x/a.jpg#00ff</body>",
		"<body>A picture</body><x xmlns='jabber:x:oob'><url>aesgcm://files.desk.example/f/x/a.jpg#00ff</url></x>",
		"<body>a.jpg</body><file-sharing xmlns='urn:xmpp:sfs:0'><sources><encrypted xmlns='urn:xmpp:esfs:0'/></sources></file-sharing>",
	} {
		ana.Send("<message type='chat' id='e' to='" + c1 + "'>" + inside + "</message>")
		ana.receive(c1, "Not sent: your file was encrypted")
	}

	h.assertTranscript(p, "Hello?")
}

func TestDirectFileTransferGetsExplanation(t *testing.T) {
	h := newTestDesk(t, 1)
	ana, _ := h.claimedChat()
	ana.Send("<iq type='set' id='offer' to='" + c1 + "/patron'><si xmlns='http://jabber.org/protocol/si' id='a' " +
		"profile='http://jabber.org/protocol/si/profile/file-transfer'/></iq>")
	if got := ana.expectResponse("offer"); xmpp.ReadError(got) != stanza.ServiceUnavailable {
		t.Errorf("the client gets %s", got)
	}
	ana.receive(c1, "upload link: !upload")
}

// A file with its text is acknowledged when both are committed, and sent again after a break it is
// there once.
func TestResentFileIsDeduplicated(t *testing.T) {
	h := newTestDesk(t, 1)
	ana, p := h.claimedChat()
	form := h.upload("ana", "form.txt")
	ana.Send("<enable xmlns='urn:xmpp:sm:3'/>")
	ana.Skip(xmpp.NSSM, "enabled")
	h.Refuse(&desk.Error{Code: desk.NoQuorum})
	ana.Send(sent(c1, "same", "The form:", form) + "<r xmlns='urn:xmpp:sm:3'/>")
	if a := ana.Skip(xmpp.NSSM, "a"); a.Attr("h") != "0" {
		t.Errorf("acknowledged before the commit: %s", a)
	}

	h.Refuse(nil)
	for ana.Skip(xmpp.NSSM, "a").Attr("h") != "1" {
	}
	h.disconnect(ana)
	again := h.online("ana", 0)
	again.Send(sent(c1, "same", "The form:", form))
	again.sync()
	h.assertTranscript(p, "Hello?", "The form:", "form.txt")
}
