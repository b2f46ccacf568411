// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"bytes"
	"io"
	"mime/multipart"
	"net/http"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web"
)

// askWithFiles posts a question's JSON, unless it is empty, and pairs of file name and content.
func (h *testDesk) askWithFiles(request string, pairs ...string) httpResult {
	h.t.Helper()
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	for file := range slices.Chunk(pairs, 2) {
		part, _ := form.CreateFormFile(fileField, file[0])
		_, _ = io.WriteString(part, file[1])
	}
	if request != "" {
		_ = form.WriteField(requestPart, request)
	}
	_ = form.Close()

	return h.call(post, "/api/v1/questions/with-files", "", body.String(), withHeader("Content-Type", form.FormDataContentType()))
}

const questionJSON = `{"id":"q","department":"reference","question":"Is this right?","email":"mia@example.org"}`

func TestQuestionWithFiles(t *testing.T) {
	h := newTestDesk(t, options{keeper: &fakeMultiKeeper{}})
	assertStatus(t, "first", h.askWithFiles(questionJSON, "a.txt", "one", "b.txt", "three"), http.StatusCreated)
	assertStatus(t, "retry", h.askWithFiles(questionJSON, "a.txt", "one", "b.txt", "three"), http.StatusOK)

	want := []string{" <mia@example.org> Is this right? [a.txt 3] [b.txt 5]"}
	if got := h.listTickets("reference"); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestQuestionWithFilesIsRefusedWhole(t *testing.T) {
	half := strings.Repeat("x", desk.MaxFile/2+1)
	for name, tc := range map[string]struct {
		request     string
		files       []string
		status      int
		field, file string
	}{
		"no question":   {"", []string{"a.txt", "x"}, 422, "request", ""},
		"not JSON":      {"Hello", nil, 400, "", ""},
		"no ID":         {strings.Replace(questionJSON, `"q"`, `""`, 1), nil, 422, "id", ""},
		"no address":    {strings.Replace(questionJSON, "mia@example.org", "", 1), []string{"a.txt", "x"}, 422, "email", ""},
		"eleven files":  {questionJSON, slices.Repeat([]string{"a.txt", "x"}, 11), 422, "file", "a.txt"},
		"over in total": {questionJSON, []string{"a.txt", half, "b.txt", half}, 422, "file", "b.txt"},
		"too large":     {questionJSON, []string{"a.txt", half + half}, 413, "", "a.txt"},
		"damaged photo": {questionJSON, []string{"a.jpg", "\xff\xd8\xff\xe1\x00\x01", "b.txt", "x"}, 422, "file", "a.jpg"},
	} {
		t.Run(name, func(t *testing.T) {
			h := newTestDesk(t, options{keeper: &fakeMultiKeeper{}})
			var got web.Problem
			h.askWithFiles(tc.request, tc.files...).decode(t, &got)
			if got.Status != tc.status || got.Field != tc.field || got.FileName != tc.file {
				t.Errorf("got %+v, want status %d, field %q and file %q", got, tc.status, tc.field, tc.file)
			}
			if tickets := h.listTickets("reference"); len(tickets) != 0 {
				t.Errorf("got tickets %q, want none", tickets)
			}
		})
	}
}
