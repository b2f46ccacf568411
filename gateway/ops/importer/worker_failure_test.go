// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"context"
	"errors"
	"log/slog"
	"strings"
	"sync"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/cluster/lib/lifetime"
	"refdesk/cluster/lib/testenv"
)

func TestFailingImportIsReportedAndBlocksNoOther(t *testing.T) {
	s := newStore(t)
	beginImport(t, s, "a file that is not stored")

	var files desktest.Blobs
	hash, _, err := files.Put(t.Context(), strings.NewReader("Date,Question\n2020-01-02 10:00,Where?\n"), 100)
	err = errors.Join(err,
		s.Admin(&desk.SetImport{ID: "b", Kind: desk.ImportedChats, Name: "chats.csv", File: hash}),
		s.Admin(&desk.BeginImport{ID: "b"}))
	if err != nil {
		t.Fatal(err)
	}

	var jobs lifetime.Jobs
	var wg sync.WaitGroup
	ctx, stop := context.WithCancel(lifetime.WithJobs(t.Context(), &jobs))
	defer wg.Wait()
	defer stop()
	wg.Go(func() { _ = NewWorker(s, &files, "n0", slog.New(slog.DiscardHandler)).Run(ctx) })

	testenv.WaitJobFails(t, &jobs, "imports", "import a: ")
	if got := readImport(t, s, "b"); got.State == desk.ImportRunning {
		t.Errorf("got %+v, want an import that has ended", got)
	}
}
