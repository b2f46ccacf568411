// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"context"
	"fmt"
	"log/slog"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/gateway/format/sheet"
)

// fakePatrons is an in-memory patron directory.
type fakePatrons struct{ file string }

func (s *fakePatrons) File(context.Context, desk.Actor, string) (string, error) { return s.file, nil }

func (s *fakePatrons) Replace(_ context.Context, _ desk.Actor, _ string, file []byte) error {
	s.file = string(file)
	return nil
}

// untidyCells returns messy cell values, as found in real files. Any column may get any of them.
func untidyCells() []string {
	return []string{
		"", "", " ", "x", "Zoë Quill", "Quill, Zoë", "zoe@library.example", "ZOE@library.example ", "no address", "a@b, c@d.example", "https://library.example/faq/opening-hours/?x=1#top",
		"https://library.example/?p=7", "Opening Hours", "-", "???", "何冊？", "=1+1", "'=1+1", "2.1234E+13", "21234000012345", "0042", "<p>Yes, <b>today</b>.</p><script>x</script>",
		"<a href=\"javascript:x\">here</a>", "a\nb\n\nc", "a;b|c", "\x00\x07\u202eabc", "\u200b", "👩‍🔬", "2026-03-01 10:00", "2026-03-01", "1969-07-20 20:17", "2999-01-01", "31.12.2025 9.30", "0",
		"10:00 - Zoë: Hello?\n10:01 - Ana: Hello!\nmore", "10:00:00 - x:\n", "Zoë: a\nAna: b", "published", "trash", "Reference", "Films", "en", "xx-invalid-language-name-that-is-much-too-long",
		strings.Repeat("é", 70), strings.Repeat("long ", 60), strings.Repeat("word ", 900), strings.Repeat("w", 20_000), "bad \xff byte", "1", "5", "true", "ana", "lena",
	}
}

// What a plan says of a file is what becomes of it: so many are new, changed, as they were and left
// out. A second import changes nothing.
func TestApplyMatchesPlan(t *testing.T) {
	heads := map[desk.ImportKind]string{
		desk.ImportedFAQs: "question,answer,slug,topics,also,language,state,permalink", desk.ImportedSavedReplies: "name,text", desk.ImportedStaff: "name,email,account,role,departments,nickname",
		desk.ImportedPatrons: "last,first,email,phone,card,group", desk.ImportedChats: "timestamp,name,contact info,transcript,initial question,comment,rating,tags,answerer,referrer,internal note,id",
		desk.ImportedTickets: "opened,id,subject,author,comment,email,status,owner,tags,public",
	}
	for kind, columns := range heads {
		t.Run(string(kind), func(t *testing.T) {
			rapid.Check(t, func(t *rapid.T) {
				var file strings.Builder
				file.WriteString(columns + "\n")
				for range rapid.IntRange(1, 6).Draw(t, "rows") {
					for i := range strings.Split(columns, ",") {
						if i > 0 {
							file.WriteByte(',')
						}
						cell := rapid.SampledFrom(untidyCells()).Draw(t, "cell")
						if i == 0 && strings.Contains("timestamp opened", columns[:6]) && rapid.IntRange(0, 3).Draw(t, "date") > 0 {
							cell = "2026-03-02 09:00"
						}
						fmt.Fprintf(&file, `"%s"`, strings.ReplaceAll(cell, `"`, `""`))
					}
					file.WriteByte('\n')
				}

				assertApplyMatchesPlan(t, kind, file.String())
			})
		})
	}
}

func assertApplyMatchesPlan(t *rapid.T, kind desk.ImportKind, text string) {
	s := desktest.NewCurrentStore()
	if err := s.Library(); err != nil {
		t.Fatal(err)
	}

	admin := desk.Actor{Kind: desk.AdminKind}
	d := &Importer{
		Store:   s,
		Actor:   admin,
		Files:   &desktest.Blobs{},
		Patrons: &fakePatrons{},
		Do: func(ctx context.Context, c desk.Command) (desk.Result, error) {
			return s.Do(ctx, desk.Request{Actor: admin, Command: c})
		},
	}

	read := func() (*Plan, error) {
		f := &File{
			Body:   strings.NewReader(text),
			Table:  true,
			Import: desk.Import{Kind: kind, Name: "x.csv", File: desktest.FileHash(text), At: s.Now()},
		}
		f.Columns = []desk.FieldValue{{Name: sheet.EncodingKey, Value: "macintosh"}}
		return d.Plan(t.Context(), kind, f)
	}

	said := func(p *Plan) string {
		return fmt.Sprintf("%d new, %d changed, %d unchanged, %d skipped", p.New, p.Changed, p.Same, p.Skipped)
	}

	p, err := read()
	if err != nil {
		return // it is refused before anything is done
	}

	promised := said(p)
	if err := p.Apply(t.Context(), d, func(int, int) {}); err != nil {
		t.Fatalf("applying the plan %s: %v\nfile: %q", promised, err, text)
	}
	if p.Conversations != nil {
		assertWorkerMatchesPlan(t, s, p, text)
		return
	}
	if done := said(p); done != promised {
		t.Fatalf("it promised %s, and did %s: %+v\n%q", promised, done, p.Remarks, text)
	}

	if again, err := read(); err != nil || again.New+again.Changed > 0 {
		t.Fatalf("the second time: %v, %s; the first time: %s\n%q", err, said(again), promised, text)
	}
}

// assertWorkerMatchesPlan runs the Worker and compares the imported chats or tickets with the plan.
func assertWorkerMatchesPlan(t *rapid.T, s *desktest.Store, p *Plan, text string) {
	var i *desk.Import
	ctx, stop := context.WithCancel(t.Context())
	defer stop()

	over := make(chan error, 1)
	go func() { over <- NewWorker(s, &singleBlob{text: text}, "n0", slog.New(slog.DiscardHandler)).Run(ctx) }()
	for i == nil || i.State != desk.ImportDone {
		changed := s.Changed()
		err := s.View(t.Context(), desk.NodeActor("n0"), func(r desk.Reader) error {
			all := r.Imports()
			if len(all) == 1 {
				i = all[0]
			}
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}

		if i != nil && i.State == desk.ImportDone {
			break
		}
		<-changed
	}

	stop()
	if err := <-over; err != nil {
		t.Fatal(err)
	}
	if i.Failed != "" || i.Done != i.Count || int(i.Left) != p.Skipped {
		t.Fatalf("it promised %s; %d of %d are in, %d left out: %s\n%q", p.Summary(), i.Done, i.Count, i.Left, i.Failed, text)
	}
}
