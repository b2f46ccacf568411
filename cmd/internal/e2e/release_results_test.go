// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/testenv"
	"refdesk/cmd/internal/compat"
)

// scriptedImport is a command line without the word "import", and its file.
type scriptedImport struct{ command, file string }

var releasedQuestions = scriptedImport{
	"questions",
	"Date,Method,Question type,Standort\n2025-03-03,Virtual,Maps,\n2025-03-03,Text chat,1 - Directional question,\n" +
		"2025-03-04 10:00,Virtual - email,Fees,Annex\n",
}

// releasedScripts lists, by release, imports whose results must not change.
var releasedScripts = map[string][]scriptedImport{
	compat.FifthRelease: {
		{"staff --map Liaison-area=", "Name,Email,Liaison area\nNoa Berg,noa@library.test,History\nUma Roy,uma@library.test,Retirement studies\n"},
		{"staff --map Cohort=", "Name,Status,Cohort\nRex Hill,Active,Red\nTia Moss,Suspended,Blue\nVic Lund,Active,Blue\n"},
		{"faq --map Area=", "Question,Answer,Area\nKites?,Try wom*n.,Staff picks\nDrums?,<p>On <b>loan</b>.</p>,Music\n"},
		{"faq --map Wing=", "Question,Answer,Status,Wing\nHarps?,Yes.,Published,Public services\nOwls?,No.,Draft,East\nBats?,No.,Published,West\n"},
		{"replies", "Name,Text,Mood\nkites,We lend kites.,Cheerful\n"},
		{"patrons", "Name,Email,House\nIda Fenn,ida@patron.test,Red\n"},
		{"chats", "Date,Name,Question,Answer,Status\n2025-03-03 10:00,Ida Fenn,Maps?,Upstairs.,Closed\n"},
		{"rota", "Name,Email,Days,From,To,Type\nNoa Marie Berg,noa@library.test,mon,9:00,13:00,Primary\nUma Roy,,mon,9:00,13:00,Backup\n" +
			"Uma Roy (Hatch),,tue,9:00,13:00,At Annex\nNoa Berg,,wed,9:00,13:00,Annual leave\n"},
		releasedQuestions,
	},
	compat.SixthRelease: {
		{"staff --no-input --value Cohort=Red=active", "Name,Cohort\nRex Hill,Red\nTia Moss,Blue\n"},
		{"faq --value Site=Web=published --value Site=Intranet=staff-only", "Question,Answer,Site\nKites?,a,Web\nSafe?,b,Intranet\nKeys?,c,Cellar\n"},
		{"faq", "Question,Answer,Clearance\nOwls?,a,Low\nBats?,b,High\n"},
		{"rota --value Type=Hatch=shift", "Name,Days,From,To,Type\nRex Hill,mon,9:00,13:00,Hatch\n"},
		releasedQuestions,
	},
}

// runOwnCLI runs a command with the same binary as the desk, and returns its standard output.
func (r *runningDemo) runOwnCLI(stdin string, args ...string) string {
	r.t.Helper()
	var stderr strings.Builder
	cmd := testenv.Command(r.program, append(args, "--dir", r.data(0))...)
	cmd.Stdin = strings.NewReader(stdin)
	cmd.Stderr = &stderr

	out, err := cmd.Output()
	if err != nil {
		r.t.Fatalf("%s %q: %v\n%s", r.program, args, err, &stderr)
	}
	return string(out)
}

func (r *runningDemo) runImport(i scriptedImport) string {
	r.t.Helper()
	return r.runOwnCLI(i.file, slices.Insert(strings.Fields(i.command), 1, "import", "-")...)
}

// storedLines lists the desk's FAQs, saved replies, staff, shifts and patrons.
func (r *runningDemo) storedLines() (lines []string) {
	for _, command := range []string{"faq export", "replies export", "staff list", "rota list", "patrons list Fenn"} {
		out := r.runOwnCLI("", strings.Fields(command)...)
		separator := "\n"
		if command == "faq export" {
			separator = "# "
		}
		for line := range strings.SplitSeq(out, separator) {
			lines = append(lines, strings.Join(strings.Fields(line), " "))
		}
	}
	return lines
}

// importResults returns the numbers that the imports print, and what they add to the demo's own data.
func (r *runningDemo) importResults(script []scriptedImport) (results []string) {
	before := r.storedLines()
	for _, i := range script {
		results = append(results, fmt.Sprint(i.command, regexp.MustCompile(`\d+`).FindAllString(r.runImport(i), -1)))
	}
	return append(results, slices.DeleteFunc(r.storedLines(), func(line string) bool { return slices.Contains(before, line) })...)
}

func TestImportsGiveTheResultsOfReleases(t *testing.T) {
	t.Parallel()
	testenv.Integration(t)
	for commit, script := range releasedScripts {
		t.Run(commit[:7], func(t *testing.T) {
			released := startProgram(t, releaseBinary(t, commit), 1)
			want := released.importResults(script)
			t.Log(strings.Join(want, "\n"))
			if diff := cmp.Diff(want, start(t, 1).importResults(script)); diff != "" {
				t.Errorf("results differ (-released +current):\n%s", diff)
			}

			released.stop()
			released.program = binary(t)
			released.restart(0)
			for _, i := range script {
				if i.command == "chats" { // releases stored nothing by which to recognise them
					continue
				}
				if got := released.runImport(i); !regexp.MustCompile(`\b0 (people )?new, (0|\d+ (known|already))`).MatchString(got) {
					t.Errorf("%s after the upgrade: got %q, want no change", i.command, got)
				}
			}
		})
	}
}

// webhookTexts sends a chat, a question and a form, each with a pre-chat answer and extra fields. It
// returns the texts that a JSON webhook and a Slack channel receive.
func webhookTexts(t *testing.T, r *runningDemo) (program, channel []string) {
	var mu sync.Mutex
	srv := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, req *http.Request) {
		var m struct {
			Text string
			Data struct{ Text string }
		}
		if err := json.NewDecoder(req.Body).Decode(&m); err != nil {
			t.Error(err)
		}

		mu.Lock()
		defer mu.Unlock()
		if req.URL.Path == "/slack" {
			channel = append(channel, m.Text)
		} else {
			program = append(program, m.Data.Text)
		}
	}))
	defer srv.Close()

	r.runOwnCLI("", "dept", "field", "reference", "card", "--pre-chat")
	for _, kind := range []string{"webhook", "slack"} {
		r.runOwnCLI("", "webhook", "add", srv.URL+"/"+kind, "--id", kind, "--kind", kind, "--text", "--events", "ticket.opened,chat.waiting")
	}

	base := r.Nodes[0].HTTP
	operator := newWriter(t, r.desk, "ana", "1", 0)
	operator.signIn(t)
	defer operator.close()
	r.until("the department is online", func() error { return checkOnline(http.DefaultClient, base) })

	const shared = `"department":"reference","email":"ida@patron.test","fields":{"card":"secret","Course":"Art"},"page_fields":{"Shelf":"B2"}}`
	for _, request := range [][3]string{
		{"/api/v1/chats", "application/json", `{"id":"a1","token":"` + strings.Repeat("A", 43) + `","question":"Chat?",` + shared},
		{"/api/v1/questions", "application/json", `{"id":"a2","question":"API?",` + shared},
		{"/form/reference", "application/x-www-form-urlencoded", "question=Form%3F&email=tom@patron.test&card=secret&Course=Art"},
	} {
		resp, err := http.Post(base+request[0], request[1], strings.NewReader(request[2]))
		if err != nil || resp.StatusCode >= http.StatusBadRequest {
			t.Fatalf("POST %s: %v, %v", request[0], resp, err)
		}
		resp.Body.Close()
	}

	r.until("both webhooks have three events", func() error {
		mu.Lock()
		defer mu.Unlock()
		if len(program) < 3 || len(channel) < 3 {
			return fmt.Errorf("got %q and %q", program, channel)
		}
		return nil
	})
	slices.Sort(program)
	return program, channel
}

func TestWebhooksGiveTheResultsOfRelease(t *testing.T) {
	t.Parallel()
	testenv.Integration(t)
	want, _ := webhookTexts(t, startProgram(t, releaseBinary(t, compat.FifthRelease), 1))
	program, channel := webhookTexts(t, start(t, 1))

	if diff := cmp.Diff(want, program); diff != "" {
		t.Errorf("texts differ (-released +current):\n%s", diff)
	}
	if got := fmt.Sprint(program); strings.Count(got, "Course: Art") != 3 || strings.Contains(got, "secret") {
		t.Errorf("the JSON webhook got %q, want extra fields without pre-chat answers", got)
	}
	if got := fmt.Sprint(channel); regexp.MustCompile(`Course|Shelf|secret`).MatchString(got) {
		t.Errorf("the chat channel got %q, want no fields", got)
	}
}

func TestStrictImport(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	r := start(t, 1)
	file := filepath.Join(t.TempDir(), "rota.csv")
	if err := os.WriteFile(file, []byte("who,days,from,to,Type,Wing\nana,mon,9:00,13:00,Primary,East\n"), 0o600); err != nil {
		t.Fatal(err)
	}

	args := []string{"rota", "import", file, "--strict", "--dir", r.data(0)}
	for _, missing := range [][]string{{"--map", "Wing="}, {"--value", "Type=Primary=shift"}} {
		if code, _, stderr := refdesk(t, args...); code == 0 || !strings.Contains(stderr, missing[1]) {
			t.Errorf("got exit %d, %q; want a failure that names %q", code, stderr, missing)
		}
		args = append(args, missing...)
	}
	if got := r.mustRun(args...); !strings.Contains(got, "1 new") {
		t.Errorf("got %q, want the shift to be added only now", got)
	}
}
