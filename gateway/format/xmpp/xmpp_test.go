// SPDX-License-Identifier: Apache-2.0

package xmpp

import (
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"mellium.im/xmpp/disco"
	"mellium.im/xmpp/stanza"

	"refdesk/gateway/format/xmpp/element"
)

var update = flag.Bool("update", false, "write docs/reference/xeps.md")

func TestTableOfExtensionsIsDocumented(t *testing.T) {
	const file = "../../../docs/reference/xeps.md"
	var b strings.Builder
	b.WriteString("# XMPP extensions\n\n" +
		"This page and the server's service discovery responses are generated from the table in `gateway/format/xmpp/xeps.go`.\n\n" +
		"The built-in server implements RFC 6120 and RFC 6121 (client-to-server only), RFC 7395, RFC 7590 and RFC 7622.\n" +
		"It does not support in-band registration (XEP-0077), roster versioning (XEP-0237) or message styling (XEP-0393).\n\n" +
		"| XEP | Name | Version | Status | Notes |\n| --- | --- | --- | --- | --- |\n")

	for _, x := range XEPs() {
		fmt.Fprintf(&b, "| [%04d](https://xmpp.org/extensions/xep-%04d.html) | %s | %s | %s | %s |\n",
			x.Number, x.Number, x.Name, x.Version, x.Status, strings.ReplaceAll(x.Note, "|", "\\|"))
	}

	if *update {
		if err := os.WriteFile(file, []byte(b.String()), 0o644); err != nil {
			t.Fatal(err)
		}
	}

	got, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(b.String(), string(got)); diff != "" {
		t.Errorf("%s is not the table; write it with -update (-table +file):\n%s", file, diff)
	}
}

func TestTableOfExtensionsIsInOrder(t *testing.T) {
	if !slices.IsSortedFunc(XEPs(), func(a, b XEP) int { return a.Number - b.Number }) {
		t.Error("not by number")
	}

	for _, x := range XEPs() {
		if x.Status == Planned && slices.ContainsFunc(x.Features, func(f Feature) bool { return f.On != 0 }) {
			t.Errorf("XEP-%04d is planned and announces a feature", x.Number)
		}
		if x.Version == "" || x.Name == "" {
			t.Errorf("XEP-%04d lacks its name or version", x.Number)
		}
	}

	if got := Features(OnServer); !slices.IsSorted(got) || !slices.Contains(got, NSPing) || slices.Contains(got, NSArchive) {
		t.Errorf("the server announces %q", got)
	}
}

// The example of XEP-0115 §5.2.
func TestVerificationString(t *testing.T) {
	i := NewInfo(disco.ClientPC, "Exodus 0.9.1", NSDiscoItems, NSCaps, NSMUC, NSDiscoInfo)
	if got := Caps("", i).Attr("ver"); got != "QgayPKawpkPSDYmwT/WM94uAlu0=" {
		t.Errorf("got %s", got)
	}
}

// The end of a query without a fraction, as poezio sends it, includes what came within that second.
func TestEndOfAnArchiveQuery(t *testing.T) {
	for end, want := range map[string]string{
		"2026-09-07T10:00:00Z": "2026-09-07T10:00:00.999999999Z", "2026-09-07T12:00:00+02:00": "2026-09-07T10:00:00.999999999Z", "2026-09-07T10:00:00.0Z": "2026-09-07T10:00:00Z",
	} {
		q, bad := ReadArchiveQuery(element.New(NSArchive, "query").Add(element.New(NSForm, "x").Add(
			element.New(NSForm, "field").Set("var", "end").Add(element.Text(NSForm, "value", end)))))
		if got := q.End.UTC().Format(time.RFC3339Nano); bad != nil || got != want {
			t.Errorf("%s: got %s, %v", end, got, bad)
		}
	}
}

func TestTargets(t *testing.T) {
	d, err := NewDomains("Desk.Example")
	if err != nil {
		t.Fatal(err)
	}

	for address, want := range map[string]Target{
		"desk.example":                        {Kind: ServerEntity},
		"ana@desk.example":                    {Kind: AccountEntity, Account: "ana"},
		"ANA@desk.example/pc":                 {Kind: AccountEntity, Account: "ana"},
		"chat.desk.example":                   {Kind: ChatDomain},
		"desk@chat.desk.example/x":            {Kind: BotEntity},
		"c42@chat.desk.example":               {Kind: ChatEntity, Chat: 42},
		"c42@chat.desk.example/patron":        {Kind: ChatEntity, Chat: 42},
		"t57@chat.desk.example/patron":        {Kind: TicketEntity, Ticket: 57},
		"t057@chat.desk.example":              {Kind: DepartmentEntity, Department: "t057"},
		"c042@chat.desk.example":              {Kind: DepartmentEntity, Department: "c042"},
		"c0@chat.desk.example":                {Kind: DepartmentEntity, Department: "c0"},
		"c9007199254740992@chat.desk.example": {Kind: DepartmentEntity, Department: "c9007199254740992"},
		"reference@chat.desk.example":         {Kind: DepartmentEntity, Department: "reference"},
		"reference@rooms.desk.example":        {Kind: RoomsEntity},
		"ana@example.org":                     {Kind: ForeignEntity},
	} {
		j, err := ParseJID(address)
		if err != nil {
			t.Fatalf("ParseJID(%q) failed: %v", address, err)
		}
		if got := d.Target(j); got != want {
			t.Errorf("%s: got %+v, want %+v", address, got, want)
		}
	}

	for _, id := range []string{"", "desk", "c1", "t1"} {
		if a, ok := d.DepartmentAddress(id); ok {
			t.Errorf("department %q has the address %s", id, a)
		}
	}

	if a, _ := d.DepartmentAddress("reference"); a != "reference@chat.desk.example" || d.ChatAddress(42) != "c42@chat.desk.example" || d.TicketAddress(57) != "t57@chat.desk.example" {
		t.Errorf("got %s", a)
	}

	for _, bad := range []string{"", "ana@desk.example", "desk.example/x", "a b"} {
		if _, err := NewDomains(bad); err == nil {
			t.Errorf("%q was taken for a domain", bad)
		}
	}
}

func parse(t *testing.T, inner string) *element.Element {
	t.Helper()
	el, err := element.Parse([]byte("<message xmlns='jabber:client'>"+inner+"</message>"), element.DefaultLimits())
	if err != nil {
		t.Fatal(err)
	}
	return el
}

func TestReplyBody(t *testing.T) {
	reply := "<reply xmlns='urn:xmpp:reply:0' id='x'/>"
	fallback := func(start, end string) string {
		return "<fallback xmlns='urn:xmpp:fallback:0' for='urn:xmpp:reply:0'><body start='" + start + "' end='" + end + "'/></fallback>"
	}

	for name, tc := range map[string]struct {
		inner, body string
		reply       bool
	}{
		"no reply":                     {"<body>Good morning</body>", "Good morning", false},
		"a quotation of code points":   {"<body>&gt; 👋 é\nYes</body>" + reply + fallback("0", "6"), "Yes", true},
		"a reply without a quotation":  {"<body>Yes</body>" + reply, "Yes", true},
		"a fallback of something else": {"<body>&gt; x\nYes</body>" + reply + strings.Replace(fallback("0", "4"), "reply:0'>", "other'>", 1), "> x\nYes", true},
		"a fallback without a reply":   {"<body>&gt; x\nYes</body>" + fallback("0", "4"), "> x\nYes", false},
		"beyond the end":               {"<body>Yes</body>" + reply + fallback("0", "9"), "Yes", true},
		"the wrong way round":          {"<body>Yes</body>" + reply + fallback("2", "1"), "Yes", true},
		"no numbers":                   {"<body>Yes</body>" + reply + fallback("a", "-1"), "Yes", true},
		"all of it":                    {"<body>Yes</body>" + reply + fallback("0", "3"), "", true},
	} {
		t.Run(name, func(t *testing.T) {
			if body, is := ReplyBody(parse(t, tc.inner)); body != tc.body || is != tc.reply {
				t.Errorf("got %q, %v", body, is)
			}
		})
	}
}

func TestEncrypted(t *testing.T) {
	for name, tc := range map[string]struct{ inner, method string }{
		"plain":                           {"<body>Good morning</body>", ""},
		"OMEMO":                           {"<body>…</body><encrypted xmlns='eu.siacs.conversations.axolotl'/>", "OMEMO"},
		"OMEMO by its announcement":       {"<encryption xmlns='urn:xmpp:eme:0' namespace='urn:xmpp:omemo:2'/>", "OMEMO"},
		"something new by its name":       {"<encryption xmlns='urn:xmpp:eme:0' namespace='urn:x' name='X3'/>", "X3"},
		"something new without a name":    {"<encryption xmlns='urn:xmpp:eme:0' namespace='urn:x'/>", "encryption"},
		"OpenPGP":                         {"<openpgp xmlns='urn:xmpp:openpgp:0'>…</openpgp>", "OpenPGP"},
		"OTR has no element":              {"<body>?OTR:AAMC</body>", "OTR"},
		"the text for those who can't":    {"<body>I sent you an OMEMO encrypted message but your client doesn’t seem to support that.</body>", "OMEMO"},
		"an armoured text":                {"<body>-----BEGIN PGP MESSAGE-----\n…</body>", "OpenPGP"},
		"a sentence about it":             {"<body>This message is encrypted with care, she said.</body>", ""},
		"a long text that begins with it": {"<body>This message is encrypted. " + strings.Repeat("x", 300) + "</body>", ""},
	} {
		t.Run(name, func(t *testing.T) {
			if method, ok := Encrypted(parse(t, tc.inner)); method != tc.method || ok != (tc.method != "") {
				t.Errorf("got %q, %v", method, ok)
			}
		})
	}
}

func TestErrorsAreNotAnsweredWithErrors(t *testing.T) {
	e := &StanzaError{Condition: stanza.ItemNotFound, Text: "no such chat"}
	for _, kind := range []string{TypeError, ResultType} {
		if got := ErrorReply(IQ(kind, "a@x", "b@x", "1", nil), e); got != nil {
			t.Errorf("to an iq of type %s: %s", kind, got)
		}
	}

	got := ErrorReply(Message(Chat, "a@x/1", "b@x", "1", "hello"), e)
	if got.Attr("to") != "a@x/1" || got.Attr("from") != "b@x" || got.Attr("id") != "1" || ReadError(got) != stanza.ItemNotFound {
		t.Errorf("got %s", got)
	}
	if ReadError(Message(Chat, "a@x", "b@x", "1", "hello")) != "" {
		t.Error("a condition without an error")
	}
}

func TestDelayWithoutFractionRoundsUp(t *testing.T) {
	m := parse(t, "<delay xmlns='urn:xmpp:delay' stamp='2026-12-01T08:00:05Z'/>")
	want := time.Date(2026, 12, 1, 8, 0, 5, 999e6, time.UTC)
	if got, ok := ReadDelay(m); !ok || !got.Equal(want) {
		t.Errorf("got %v, %v; want %v", got, ok, want)
	}
}

func TestDelayRoundTrip(t *testing.T) {
	at := time.Date(2026, 9, 7, 10, 0, 0, 123e6, time.UTC)
	m := Message(Chat, "a@x", "b@x", "", "hello").Add(Delay(at, "x"))
	if got, ok := ReadDelay(m); !ok || !got.Equal(at) {
		t.Errorf("got %s", got)
	}

	for _, inner := range []string{"<body>x</body>", "<delay xmlns='urn:xmpp:delay' stamp='yesterday'/>", "<delay xmlns='urn:xmpp:delay'/>"} {
		if _, ok := ReadDelay(parse(t, inner)); ok {
			t.Errorf("%s has a time", inner)
		}
	}
}
