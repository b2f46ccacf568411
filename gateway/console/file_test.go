// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

const filesHost = "https://files.desk.example/f/"

var (
	uploadLine = regexp.MustCompile(`^([a-z]+) uploads (\S+)$`)
	uploadWord = regexp.MustCompile(`\{([a-z]+)/([^}]+)\}`)
)

// uploadID returns the file ID of an upload in a test script.
func uploadID(account, name string) string { return account + "-" + desktest.FileID(account, name) }

// expandUploads replaces references such as {sally/form.pdf} with upload URLs.
func expandUploads(text string) string {
	return uploadWord.ReplaceAllStringFunc(text, func(s string) string {
		m := uploadWord.FindStringSubmatch(s)
		return filesHost + uploadID(m[1], m[2]) + "/" + m[2]
	})
}

// fakeFiles implements Files with URLs that identify the uploader.
type fakeFiles struct{}

func (fakeFiles) Upload(account, address string) (string, bool) {
	path, ok := strings.CutPrefix(address, filesHost)
	id, _, _ := strings.Cut(path, "/")
	return id, ok && strings.HasPrefix(id, account+"-")
}

func (fakeFiles) Address(f *desk.File) string { return filesHost + "…/" + f.Name }

func (fakeFiles) Page(account string, chat uint64) string {
	return fmt.Sprintf("https://staff.desk.example/upload/%s-%d", account, chat)
}

func TestAttachmentCaption(t *testing.T) {
	c := New(nil, func() desk.Time { return 0 }, Options{Files: fakeFiles{}})
	cc := c.newContext(t.Context(), Input{Actor: staff("sally")})
	for text, want := range map[string]string{
		"{sally/a.pdf}":                        "",
		" {sally/a.pdf}\n":                     "",
		"The form:\n{sally/a.pdf}":             "The form:",
		"{sally/a.pdf} Sign it, please.":       "Sign it, please.",
		"Fill in {sally/a.pdf} today.\nThanks": "Fill in a.pdf today.\nThanks",
		"Hello\n{sally/a.pdf}\nBye":            "Hello\nBye",
	} {
		if a := cc.findAttachment(expandUploads(text)); a == nil || a.caption != want || a.name != "a.pdf" {
			t.Errorf("%q: %+v, want %q", text, a, want)
		}
	}

	for _, text := range []string{"", "a.pdf", "{ben/a.pdf}", "https://library.example/f/sally-x/a.pdf"} {
		if a := cc.findAttachment(expandUploads(text)); a != nil {
			t.Errorf("%q has an attachment: %+v", text, a)
		}
	}
}
