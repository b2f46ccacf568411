// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"crypto/sha256"
	"fmt"
	"io"
	"mime/quotedprintable"
	"regexp"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

// An account change is emailed once to both the old and the new address, with a working link. Changes
// made while mail is not configured are dropped.
func TestChangeNotices(t *testing.T) {
	r := newRig(t)
	r.cfg.Board = func() string { return "https://staff.desk.test/board" }
	r.cfg.Now = func() time.Time { return r.desk.Now().Add(time.Second) } // whatever the desk has just noted is due
	r.newBridge()
	for range 2 {
		r.desk.Admin(&desk.SetWebPassword{Account: "ana", PHC: "$argon2id$v=19$x"})
	}

	r.b.writeChangeNotices(t.Context())
	r.useTransport(&scripted{})
	r.desk.Admin(&desk.SetStaff{Staff: desk.Staff{
		Account:    "ana",
		Name:       "Ana Lima",
		PublicName: "Ana",
		Email:      "lima@staff.example",
		Role:       desk.RoleOperator,
	}})

	for range 2 {
		r.b.writeChangeNotices(t.Context())
	}

	if got := r.systemMailCounts(); len(got) != 2 || got["ana@staff.example"] != 1 || got["lima@staff.example"] != 1 {
		t.Fatalf("mails: %v", got)
	}

	err := r.b.view(t.Context(), func(rd desk.Reader) error {
		now := desk.TimeOf(r.cfg.Now())
		_, body, _ := strings.Cut(string(rd.MailsDue(now, 1)[0].Body), "\r\n\r\n")
		raw, err := io.ReadAll(quotedprintable.NewReader(strings.NewReader(body)))
		text := strings.ReplaceAll(string(raw), "\r\n", "")
		link := regexp.MustCompile(`https://staff\.desk\.test/link/not-me/([\w-]{43})`).FindStringSubmatch(text)
		if err != nil || link == nil || !strings.Contains(text, "changed to lima@staff.example") || strings.Contains(text, "password was set") {
			t.Fatalf("want a link and only the address change, got error %v and text:\n%s", err, text)
		}

		_, _, err = rd.AccountChangeNotice(fmt.Sprintf("%x", sha256.Sum256([]byte(link[1]))), now)
		return err
	})
	if err != nil {
		t.Error(err)
	}
}
