// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"net/smtp"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

// Erasure removes a patron's chat, email and attachment from every node's disk, including a node that
// was down at the time.
func TestErasedPersonIsOnNoDisk(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	const word = "xylophonist"
	r := start(t, 3)
	data := func(i int) string { return filepath.Join(r.Dir, r.Nodes[i].ID, "data") }
	has := func(i int) (bool, string) {
		code, out, errs := demotest.Run(t, "verify", "--erased", word, "--dir", data(i))
		return code != 0, out + errs
	}
	ana := newWriter(t, r.Desk, "ana", "1", 1)
	ctx := context.Background()
	if err := ana.post(ctx, "desk@"+r.ChatDomain, "on"); err != nil {
		t.Fatal(err)
	}
	r.Until("the department is online", func() error { return demotest.CheckOnline(http.DefaultClient, r.Nodes[0].HTTP) })
	address := "ada." + word + "@patron.test"
	p := demotest.NewPatron([]string{r.Nodes[0].HTTP}, 0)
	err := errors.Join(
		p.OpenAs(ctx, "reference", "I am a "+word+", have you the scores?", map[string]string{"name": "Ada " + word, "email": address}),
		p.Post(ctx, "For "+word+"s of any age."),
		smtp.SendMail(r.SMTP, nil, address, []string{"help@localhost"}, []byte(strings.ReplaceAll(mailWith(address, word), "\n", "\r\n"))),
	)
	if err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(
		ana.post(ctx, "desk@"+r.ChatDomain, p.Chat), ana.post(ctx, ana.chat, "!note write to "+address), ana.post(ctx, "ben@"+r.Domain, "ask "+address),
	); err != nil {
		t.Fatal(err)
	}
	for i := range r.Nodes {
		r.Until("the word is on "+r.Nodes[i].ID, func() error {
			if found, _ := has(i); !found {
				return errors.New("it is not")
			}
			return nil
		})
	}

	r.Kill(2)
	began := time.Now()
	code, out, errs := demotest.Run(t, "erase", "--person", address, "--yes", "--json", "--dir", data(0))
	var got struct {
		Chats, Tickets, Files int
		Nodes                 []struct{ ID, Done string }
	}
	if err := json.Unmarshal([]byte(out), &got); err != nil || code != 0 || got.Chats != 1 || got.Tickets != 1 || got.Files != 1 || len(got.Nodes) != 3 {
		t.Fatalf("erase: exit %d, %v: %s%s", code, err, out, errs)
	}
	for i := range 2 {
		r.Until("the word is gone from "+r.Nodes[i].ID, func() error {
			if found, where := has(i); found {
				return errors.New(where)
			}
			return nil
		})
	}
	t.Logf("erased everywhere after %s", time.Since(began))
	r.Restart(2)
	if found, where := has(2); found {
		t.Errorf("%s serves and has it: %s", r.Nodes[2].ID, where)
	}
	if code, out, errs := demotest.Run(t, "erase", "--list", "--dir", data(1)); code != 0 || strings.Contains(out, "waiting") || strings.Contains(out, word) {
		t.Errorf("the list: exit %d, %s%s", code, out, errs)
	}
	demotest.AssertVerifies(t, "--dir", data(0))
}

// A rejected question exists only in the Raft log. Erasure must remove it from there too.
func TestRefusedQuestionCanBeErased(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	const address = "eve.glockenspieler@patron.test"
	r := start(t, 1)
	data := filepath.Join(r.Dir, r.Nodes[0].ID, "data")
	p := demotest.NewPatron([]string{r.Nodes[0].HTTP}, 0)
	if err := p.OpenAs(t.Context(), "reference", "Is anybody there?", map[string]string{"email": address}); err == nil || !strings.Contains(err.Error(), "409") {
		t.Fatalf("nobody is there, and the chat begins: %v", err)
	}
	if code, out, errs := demotest.Run(t, "verify", "--erased", address, "--dir", data); code != 1 || !strings.Contains(out+errs, "log") {
		t.Fatalf("the log doesn't have it: exit %d, %s%s", code, out, errs)
	}
	if code, out, errs := demotest.Run(t, "erase", "--person", address, "--yes", "--quiet", "--dir", data); code != 0 || !strings.Contains(out, "Erased: no records.") {
		t.Errorf("erase: exit %d, %s%s", code, out, errs)
	}
	if code, out, errs := demotest.Run(t, "verify", "--erased", address, "--dir", data); code != 0 {
		t.Errorf("after the erasure: exit %d, %s%s", code, out, errs)
	}
	if code, _, errs := demotest.Run(t, "erase", "--person", address, "--yes", "--quiet", "--dir", data); code != 1 || !strings.Contains(errs, "nothing to erase") {
		t.Errorf("once more: exit %d, %s", code, errs)
	}
}

// mailWith returns a mail that has a word in its text, its subject and what is attached.
func mailWith(from, word string) string {
	return "From: Ada <" + from + ">\nTo: help@localhost\nSubject: Scores for " + word + "s\nMessage-ID: <1." + word + "@patron.test>\n" +
		"MIME-Version: 1.0\nContent-Type: multipart/mixed; boundary=b\n\n--b\nContent-Type: text/plain\n\nPlease see the list, " + word + ".\n" +
		"--b\nContent-Type: text/plain\nContent-Disposition: attachment; filename=" + word + ".txt\n\nScores that a " + word + " needs\n--b--\n"
}
