// SPDX-License-Identifier: Apache-2.0

package savedreplyfile

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"golang.org/x/text/encoding/simplifiedchinese"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/sheet"
)

func TestRead(t *testing.T) {
	many := "name,text\n"
	for i := range desk.MaxSavedReplies + 1 {
		many += fmt.Sprintf("n%d,x\n", i)
	}

	for name, tc := range map[string]struct{ file, want string }{
		"another system's": {
			"Title;Response;Folder\nOpening hours;<p>We open at <b>nine</b>.</p>;A\n;No name;\nEmpty;;\nOpening Hours;Other hours;B\nopening hours;Other hours;C\n",
			`opening-hours="We open at nine." opening-hours-2="Other hours" opening-hours-3="Other hours" unread ["Folder"] 3: it has no name; skipped 4: «empty» has no text; skipped`,
		},
		"names that are quick to type": {"name,text\nBye_all,x\nrenew.1,y\n", `bye_all="x" renew.1="y"`},
		"twice the same":               {"name,text\na,x\na,x\n", `a="x" 3: «a» is in the file twice; skipped`},
		"a long text":                  {"name,text\na," + strings.Repeat("é", 4001) + "\n", "the file has no replies to import: line 2: «a» has 4001 characters; the limit is 4000"},
		"other columns":                {"a,b\n1,2\n", `each reply needs a name and a text, but the name column is missing; the headings are ["a" "b"]`},
		"too many":                     {many, "there are more than 500 replies in the file, which is the limit; remove some"},
		"a heading alone":              {"name,text\n", "the file has no replies to import"},
	} {
		if got := formatResult(Read(strings.NewReader(tc.file), sheet.Overrides{})); got != tc.want {
			t.Errorf("%s: got\n%s\nwant\n%s", name, got, tc.want)
		}
	}
}

func formatResult(t *Table, err error) string {
	if err != nil {
		return err.Error()
	}

	var out []string
	for _, savedReply := range t.Replies {
		out = append(out, fmt.Sprintf("%s=%q", savedReply.Name, savedReply.Text))
	}

	if len(t.Unread) > 0 {
		out = append(out, fmt.Sprintf("unread %q", t.Unread))
	}

	for _, m := range t.Remarks {
		out = append(out, fmt.Sprintf("%d: %s", m.Line, m.Text))
	}
	return strings.Join(out, " ")
}

// TestWrite: an export reads back unchanged, and no cell is a formula.
func TestWrite(t *testing.T) {
	var b bytes.Buffer
	err := Write(&b, []*desk.SavedReply{{Name: "a.b", Text: "=1+1\n\"x\", {name|there}"}, {Owner: "ana", Name: "c", Text: "ü"}})
	if err != nil || !strings.Contains(b.String(), "\"'=1+1") || !strings.Contains(b.String(), "c,ü,me\n") {
		t.Errorf("got %q, %v, want an escaped formula and a personal reply", b.String(), err)
	}
	if got := formatResult(Read(&b, nil)); got != `a.b="=1+1\n\"x\", {name|there}" c="ü"` {
		t.Errorf("got %s, want the replies that were written", got)
	}
}

// Chinese has no blanks around Latin words, and many of its characters in GBK pass for letters of UTF-8.
func TestChineseReplies(t *testing.T) {
	for _, text := range []string{"用VPN和WiFi", "系统维护", "谢谢！", "请在OPAC续借"} {
		file, err := simplifiedchinese.GBK.NewEncoder().String("Name,Text\nreply," + text + "\n")
		if err != nil {
			t.Fatal(err)
		}
		if got, err := Read(strings.NewReader(file), sheet.Overrides{sheet.EncodingKey: "gbk"}); err != nil || got.Replies[0].Text != text {
			t.Errorf("got %+v, %v, want the text %q", got, err, text)
		}
	}
}
