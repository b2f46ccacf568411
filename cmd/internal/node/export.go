// SPDX-License-Identifier: Apache-2.0

package node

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
	"refdesk/gateway/web/staff/admin"
)

// PersonArgs names a patron by their e-mail address.
type PersonArgs struct{ Email string }

// PersonResult counts what the desk has about somebody.
type PersonResult struct {
	admin.ExportTally
	File string // the archive, until the job ends
}

func (n *Node) exportPerson(_ context.Context, a PersonArgs) (JobState, error) {
	return n.export("person", strings.TrimSpace(a.Email), admin.Export.Write)
}

func (n *Node) exportLibrary(_ context.Context, id string) (JobState, error) {
	return n.export("library", strings.ToLower(id), admin.Export.WriteLibrary)
}

// export writes an archive of what the desk has about a person or a library, for a process that takes it away. It lies where the node's next
// start takes it, and where an erasure waits for its end.
func (n *Node) export(of, name string, write func(admin.Export, context.Context, desk.Actor, string, io.Writer) (admin.ExportTally, error)) (JobState, error) {
	return n.jobs.start(func(ctx context.Context, report progress) (any, func(), error) {
		report("gather what there is", 0, 0)
		dir := filepath.Join(n.cfg.Desk.Dir, cluster.SavingDir)
		if err := os.MkdirAll(dir, 0o700); err != nil {
			return nil, nil, err
		}
		f, err := os.CreateTemp(dir, "export-*.zip")
		if err != nil {
			return nil, nil, err
		}
		drop := func() { _ = os.Remove(f.Name()) }
		x := admin.Export{Store: n.store, Files: n.store.Files, Patrons: n.directory}
		t, err := write(x, ctx, adminActor(), name, f)
		if err = errors.Join(err, f.Close()); err == nil {
			err = n.doAsAdmin(ctx, &desk.NoteAccess{What: desk.AuditExported, Of: of})
		}
		if err != nil {
			drop()
			return nil, nil, err
		}
		return PersonResult{t, f.Name()}, drop, nil
	})
}

// ExportPerson writes to target what the desk whose node runs on dir has about the patron with an e-mail address.
func ExportPerson(ctx context.Context, dir, email, target string, report Progress) (r PersonResult, err error) {
	end, err := holdJob(ctx, dir, "export person", PersonArgs{Email: email}, &r, report)
	if err != nil {
		return r, err
	}
	defer end()
	if r.Chats+r.Tickets+r.Directory == 0 {
		return r, nil
	}
	return r, takeArchive(r.File, target)
}

// ExportLibrary writes to target what is a library's on the desk whose node runs on dir.
func ExportLibrary(ctx context.Context, dir, id, target string, report Progress) (r PersonResult, err error) {
	end, err := holdJob(ctx, dir, "export library", id, &r, report)
	if err != nil {
		return r, err
	}
	defer end()
	return r, takeArchive(r.File, target)
}

func takeArchive(file, target string) error {
	from, err := os.Open(file)
	if err != nil {
		return err
	}
	defer func() { _ = from.Close() }()
	to, err := renameio.NewPendingFile(target, renameio.WithStaticPermissions(0o600), renameio.WithTempDir(filepath.Dir(target)))
	if err != nil {
		return fmt.Errorf("write the archive: %w", err)
	}
	defer func() { _ = to.Cleanup() }()
	if _, err := io.Copy(to, from); err != nil {
		return fmt.Errorf("write the archive: %w", err)
	}
	return to.CloseAtomicallyReplace()
}
