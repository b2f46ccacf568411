// SPDX-License-Identifier: Apache-2.0

package adminapi

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/google/renameio/v2"

	"refdesk/cluster"
	"refdesk/cluster/desk"
	"refdesk/cmd/internal/node/jobs"
	"refdesk/cmd/internal/node/replica"
	"refdesk/gateway/ops/export"
)

// PersonArgs identifies a patron by email address.
type PersonArgs struct{ Email string }

// ExportResult counts the records exported for a person or a library.
type ExportResult struct {
	export.Tally
	File string // path of the archive, valid until the job ends
}

func (s *Server) exportPerson(_ context.Context, a PersonArgs) (jobs.State, error) {
	return s.export("person", strings.TrimSpace(a.Email), export.Exporter.WritePerson)
}

func (s *Server) exportLibrary(_ context.Context, id string) (jobs.State, error) {
	return s.export("library", strings.ToLower(id), export.Exporter.WriteLibrary)
}

// export starts a job that writes an archive for the client to copy. The archive is in
// cluster.SavingDir, which is emptied at startup and which erasures wait on.
func (s *Server) export(
	of, name string,
	write func(export.Exporter, context.Context, desk.Actor, string, io.Writer) (export.Tally, error),
) (jobs.State, error) {
	return s.jobs.Start(func(ctx context.Context, report jobs.Reporter) (any, func(), error) {
		report("collect the records", 0, 0)
		dir := filepath.Join(s.Config.Desk.Dir, cluster.SavingDir)
		if err := os.MkdirAll(dir, 0o700); err != nil {
			return nil, nil, err
		}

		f, err := os.CreateTemp(dir, "export-*.zip")
		if err != nil {
			return nil, nil, err
		}

		drop := func() { _ = os.Remove(f.Name()) }
		x := export.Exporter{Store: s.Store, Files: s.Store.Files, Patrons: s.Directory}
		t, err := write(x, ctx, replica.Admin(), name, f)
		if err = errors.Join(err, f.Close()); err == nil {
			err = s.Store.DoAsAdmin(ctx, &desk.RecordAccess{What: desk.AuditExported, Of: of})
		}
		if err != nil {
			drop()
			return nil, nil, err
		}

		return ExportResult{t, f.Name()}, drop, nil
	})
}

// ExportPerson writes a patron's data to target, using the node running in dir. It writes no file
// if there is no data.
func ExportPerson(ctx context.Context, dir, email, target string, report jobs.Progress) (r ExportResult, err error) {
	end, err := jobs.RunAndHold(ctx, dir, "export person", PersonArgs{Email: email}, &r, report)
	if err != nil {
		return r, err
	}
	defer end()

	if r.Chats+r.Tickets+r.Directory == 0 {
		return r, nil
	}
	return r, copyArchive(r.File, target)
}

// ExportLibrary writes a library's data to target, using the node running in dir.
func ExportLibrary(ctx context.Context, dir, id, target string, report jobs.Progress) (r ExportResult, err error) {
	end, err := jobs.RunAndHold(ctx, dir, "export library", id, &r, report)
	if err != nil {
		return r, err
	}
	defer end()
	return r, copyArchive(r.File, target)
}

func copyArchive(file, target string) error {
	from, err := os.Open(file)
	if err != nil {
		return err
	}
	defer func() { _ = from.Close() }()

	to, err := renameio.NewPendingFile(target,
		renameio.WithStaticPermissions(0o600), renameio.WithTempDir(filepath.Dir(target)))
	if err != nil {
		return fmt.Errorf("write the archive: %w", err)
	}
	defer func() { _ = to.Cleanup() }()

	if _, err := io.Copy(to, from); err != nil {
		return fmt.Errorf("write the archive: %w", err)
	}
	return to.CloseAtomicallyReplace()
}
