// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"cmp"
	"fmt"
	"net/http/httptest"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web"
)

const (
	formType = "multipart/form-data; boundary=b"
	formEnd  = "--b--\r\n"
)

func textPart(name, value string) string {
	return fmt.Sprintf("--b\r\nContent-Disposition: form-data; name=%q\r\n\r\n%s\r\n", name, value)
}

func filePart(name string, size int) string {
	const format = "--b\r\nContent-Disposition: form-data; name=file; filename=%q\r\n\r\n%s\r\n"
	return fmt.Sprintf(format, name, strings.Repeat("x", size))
}

func TestSiteFormLimits(t *testing.T) {
	question := textPart("question", "Where is the atlas?") + textPart("email", "noor@example.org")
	long := strings.Repeat("<", 1<<20)

	for _, tt := range []struct {
		name, body string
		status     int
		text       string
	}{
		{"long text", textPart("question", long), 413, "64 KiB"},
		{"long text after a file", filePart("a.txt", 1) + textPart("question", long), 413, "64 KiB"},
		{"long field name", textPart(long, ""), 413, "64 KiB"},
		{"many fields", strings.Repeat(textPart("a", ""), 20_000), 413, "64 KiB"},
		{"long file without a name", filePart("", 1<<20), 413, "64 KiB"},
		{"no file chosen", question + filePart("", 0), 200, "Thank you"},
		{"largest file", filePart("a.txt", desk.MaxFile) + question, 200, "Thank you"},
		{"one byte more", question + filePart("a.txt", desk.MaxFile+1), 413, "Where is the atlas?"},
		{"much larger file", question + filePart("a.txt", desk.MaxFile+1<<20), 413, "Files can be up to 10 MB."},
		{"ten files", question + strings.Repeat(filePart("a.txt", 1), 10), 200, "Thank you"},
		{"eleven files", question + strings.Repeat(filePart("a.txt", 1), 11), 422, "Where is the atlas?"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			h := newTestDesk(t, options{keeper: &fakeFileKeeper{}})
			body := strings.NewReader(tt.body + formEnd)
			r := httptest.NewRequestWithContext(t.Context(), post, "http://localhost/form/reference", body)
			r.Header.Set("Content-Type", formType)
			w := httptest.NewRecorder()
			h.services[0].server.Handler().ServeHTTP(w, r)

			if w.Code != tt.status || !strings.Contains(w.Body.String(), tt.text) {
				t.Errorf("got %d %.2000s, want %d with %q", w.Code, w.Body, tt.status, tt.text)
			}
			if read := int(body.Size()) - body.Len(); tt.text == "64 KiB" && read > 2*web.MaxBody {
				t.Errorf("read %d bytes, want about %d", read, web.MaxBody)
			}
			if got, want := len(h.listTickets("reference")) == 1, tt.status == 200; got != want {
				t.Errorf("ticket created: got %v, want %v", got, want)
			}
		})
	}
}

func FuzzSiteFormParts(f *testing.F) {
	f.Add(textPart("question", "Hi") + filePart("a.txt", 3) + formEnd)
	f.Add(filePart("a.txt", 3))
	f.Add("--b\r\nno header")
	s := newTestDesk(f, options{}).services[0]

	f.Fuzz(func(t *testing.T, body string) {
		r := httptest.NewRequestWithContext(t.Context(), post, "/", strings.NewReader(body))
		r.RemoteAddr = "127.0.0.1:1"
		r.Header.Set("Content-Type", formType)
		var form postedForm
		defer form.close()

		err := s.readSiteForm(r, &form)
		if err := cmp.Or(err, form.fileErr); err != nil && web.AsProblem(err).Status >= 500 {
			t.Errorf("got %v, want a client error", err)
		}
	})
}
