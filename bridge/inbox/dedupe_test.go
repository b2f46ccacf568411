// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"strings"
	"testing"

	"refdesk/bridge/mailtest"
	"refdesk/cluster/desk"
)

// undated returns an email with neither Date nor Message-ID.
func undated(subject string) string {
	return "From: ann@patron.test\r\nSubject: " + subject + "\r\n\r\nText of ann.\r\n"
}

// The keys under which 0.16.0 recorded emails for the department "reference".
const (
	releasedUndatedKey = "b0a9854460a0fa4bf4d97532bc009c25722e4480dd597d922daafd46def1f536"
	releasedDatedKey   = "f5b3c764796cfd3353c0fa606c38b8711f5d21bd51dcb8511e31598681b3709c"
	releasedIDKey      = "01f99ec3a407d45cd6896971dac2eaaea9c993e97ea96056a7b8a1fd19dbaee2"
)

func TestDedupeKeyHasSubjectOnlyWithoutDateAndMessageID(t *testing.T) {
	ib := New(Config{Dir: t.TempDir()}, nil, nil)
	key := func(raw string) string {
		s, err := ib.newSpool("", strings.NewReader(raw))
		if err != nil {
			t.Fatal(err)
		}
		defer s.close()
		return dedupe("reference", s.parse(t.Context()), s)
	}

	for field, want := range map[string]string{
		"Date: Fri, 08 Jan 2027 10:00:00 +0100\r\n": releasedDatedKey,
		"Message-ID: <a@patron.test>\r\n":           releasedIDKey,
	} {
		if got := key(field + undated("[EXTERNAL] Maps")); got != want {
			t.Errorf("%q: got key %s, want %s", field, got, want)
		}
	}

	maps := key(undated("Maps"))
	if got := key("Received: by mx.test\r\n" + undated("Maps")); got != maps {
		t.Errorf("a redelivery: got key %s, want %s", got, maps)
	}
	for _, subject := range []string{"Loans", ""} {
		if got := key(undated(subject)); got == maps || got == releasedUndatedKey {
			t.Errorf("subject %q: got key %s, want one of its own", subject, got)
		}
	}
}

// receiveUndatedAsReleased files undated("Maps") in ticket 2, as 0.16.0 did.
func (s swept) receiveUndatedAsReleased() {
	s.t.Helper()
	s.receive(from("bob")) // creates the folders
	_, err := s.inbox.propose(s.t.Context(), &desk.IngestMail{
		Group: "reference", Department: "reference", Mailbox: s.cfg.User, DedupeKey: releasedUndatedKey,
		From: "ann@patron.test", Subject: "Maps", Text: "Text of ann.", Kind: desk.MailHuman, Auth: desk.AuthUnknown,
	})
	if err != nil {
		s.t.Fatal(err)
	}
	s.drop(donePath, undated("Maps"))
}

func TestEmailWithReleasedKeyIsKnownAndSwept(t *testing.T) {
	s := sweptAt(newHosted(t, mailtest.StartExchange))
	s.receiveUndatedAsReleased()
	s.mustSweep()
	s.assertFolder(donePath, "ann bob")

	s.erase("ann")
	filed, err := s.inbox.newSpool("", strings.NewReader(undated("Maps")))
	if err != nil {
		t.Fatal(err)
	}
	defer filed.close()
	if known, err := NewMailbox(s.cfg, s.inbox).recognises(t.Context(), filed); err != nil || !known {
		t.Errorf("the erased email is known = %t, %v, want true", known, err)
	}

	s.mustSweep()
	s.assertFolder(donePath, "bob")
}

func TestSweepTellsUndatedEmailsApart(t *testing.T) {
	for ticket, want := range map[uint64]string{2: "Subject: Loans", 3: "Subject: Maps"} {
		s := sweptAt(newHosted(t, mailtest.StartExchange))
		s.receiveUndatedAsReleased()
		s.receive(undated("Loans"))

		s.desk.Admin(&desk.Erase{Ticket: ticket})
		for s.desk.Admin(&desk.ContinueErasure{}).Value == desk.ResultMore {
		}
		s.mustSweep()

		s.assertFolder(donePath, "ann bob")
		if got := strings.Join(s.mails(donePath), ""); !strings.Contains(got, want) {
			t.Errorf("after erasing ticket %d: got %q, want the email with %q", ticket, got, want)
		}
	}
}
