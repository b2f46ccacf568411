// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"testing"

	"github.com/hashicorp/raft"

	domain "refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/cluster/raftlog"
	"refdesk/cmd/internal/test/compat"
	"refdesk/cmd/internal/test/demotest"
)

// The contents of a compat.Desk archive.
const (
	storedDemo   = "demo"
	storedBackup = "backup"    // see sealedBackup
	storedChat   = "chat.json" // an ackedChat
)

// TestUpgradeFromStoredDesk is TestUpgradeFromRelease for a desk that was stopped long ago. By now its
// chat and sessions have ended, and its certificates may have expired. Retention deletes nothing, because
// it pauses after a long stop.
func TestUpgradeFromStoredDesk(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	forReleases(t, upgradeStoredDesk, compat.Releases()...)
}

func upgradeStoredDesk(t *testing.T, release compat.Release) {
	dir := compat.Desk.Extract(t, moduleRoot, release)
	storedBackupIn(t, dir).reseal()

	var chat ackedChat
	data, err := os.ReadFile(filepath.Join(dir, storedChat))
	mustSucceed(t, errors.Join(err, json.Unmarshal(data, &chat)))

	r := startProgram(t, demotest.Binary(t), 1, "--dir", filepath.Join(dir, storedDemo)) // on new ports
	r.waitLevel(domain.Level)

	staff := newWebClient(t)
	staff.signIn(r.Nodes[0], r.Operator(t, "ana"))
	emailTicket(t, r, staff, "wyvern")
	if err := checkListsTicket(r, staff, "gryphon"); err != nil {
		t.Error(err)
	}
	assertUpgradedData(t, r, release, chat, filepath.Join(dir, storedBackup), chat)
}

func TestWriteReleaseDesks(t *testing.T) {
	compat.Desk.WriteMissing(t, moduleRoot, func(t *testing.T, release compat.Release, dir string) {
		r := startProgram(t, releaseBinary(t, release), 1)
		r.waitLevel(release.Level)
		d := fillDesk(t, r)
		d.phone.close() // or the node would wait for it to say goodbye
		r.Stop()
		assertLogHasNoLocalPath(t, r.DataDir(0))
		mustSucceed(t, copySparse(r.Dir, filepath.Join(dir, storedDemo)))

		// With TLS, the configuration in the backup would have the certificate's absolute path.
		for _, key := range []string{"tls.cert", "tls.key", "http.tls_listen", "xmpp.tls_listen", "xmpp.listen"} {
			r.Flags = append(r.Flags, "--set", key+`=""`)
		}
		r.Launch()
		d.backUp(filepath.Join(dir, storedBackup))
		storedBackupIn(t, dir).unseal()

		chat, err := json.Marshal(d.chat())
		mustSucceed(t, errors.Join(err, os.WriteFile(filepath.Join(dir, storedChat), chat, 0o600)))
	})
}

// assertLogHasNoLocalPath searches the Raft log, which is encrypted. It opens a copy, so that only the
// release has written to the original.
func assertLogHasNoLocalPath(t *testing.T, dataDir string) {
	t.Helper()
	dir := t.TempDir()
	mustSucceed(t, copySparse(dataDir, dir))

	withLog(t, dir, func(log *raftlog.Log) error {
		first, errFirst := log.FirstIndex()
		last, errLast := log.LastIndex()
		err := errors.Join(errFirst, errLast)

		for index := max(first, 1); err == nil && index <= last; index++ {
			var entry raft.Log
			err = log.GetLog(index, &entry)
			err = errors.Join(err, compat.CheckNoLocalPath(entry.Data))
		}
		return err
	})
}
