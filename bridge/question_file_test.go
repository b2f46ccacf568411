// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"bytes"
	"io"
	"testing"

	"refdesk/bridge/mail"
	"refdesk/cluster/desk"
)

// A file from a web form is stored on the ticket like an email attachment, with its bytes intact.
func TestFileOfAQuestion(t *testing.T) {
	r := newRig(t)
	plan := []byte("%PDF-1.4 \x00\xff a plan")
	q := &desk.AskQuestion{
		ID:         "q1",
		Department: "reference",
		Email:      "noor@patron.example",
		Name:       "Noor Ünal",
		Question:   "Where is this?",
	}

	err := r.b.StoreFiles(t.Context(), q, []mail.File{{Name: "Grundriß.pdf", Type: "application/pdf", Data: plan}})
	hash := q.Blob
	size := q.BlobSize
	files := q.Files
	if err != nil || size == 0 || len(files) != 1 || files[0].Name != "Grundriß.pdf" || files[0].Type != "application/pdf" || files[0].Flagged {
		t.Fatalf("%q, %d bytes, %+v, %v", hash, size, files, err)
	}

	result, err := r.desk.Do(t.Context(), desk.Request{Command: q})
	if err != nil {
		t.Fatal(err)
	}
	if e := r.entry(result.Ticket, 1); e.Blob != hash || len(e.Files) != 1 {
		t.Errorf("got entry %+v, want blob %s and one file", e, hash)
	}

	var got bytes.Buffer
	err = mail.Extract(t.Context(), func() (io.ReadCloser, error) {
		f, _, err := r.blobs.Open(t.Context(), hash)
		return f, err
	}, 0, &got)
	if err != nil || !bytes.Equal(got.Bytes(), plan) {
		t.Errorf("got %q, %v; want %q", got.Bytes(), err, plan)
	}
}

func TestKeepFileWithUnsendableAddress(t *testing.T) {
	q := &desk.AskQuestion{Email: "a[@patron.test", Question: "Is this right?"}
	err := newRig(t).b.StoreFiles(t.Context(), q, []mail.File{{Name: "list.txt", Type: "text/plain", Data: []byte("Emma")}})
	if err != nil || len(q.Files) != 1 {
		t.Errorf("got %d files and error %v, want one file", len(q.Files), err)
	}
}
