// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/google/renameio/v2"
)

// sweepIndex spares the sweeper from downloading an email that stays more than once per node. It holds
// only hashes and the desk's own Message-IDs. Nothing is deleted on its word, so it may be stale, damaged or lost.
type sweepIndex struct {
	Scope   string                           `json:"Scope"`   // what the entries depend on, apart from the email
	Folders map[string]map[string]filedEmail `json:"Folders"` // by full name and indexKey
	Trashed *trashedNotices                  `json:"Trashed,omitempty"`

	unsaved bool
}

// indexKey identifies an email of the selected folder. The arrival time protects against a server that
// reuses UIDs after its own restore.
func indexKey(c *imapConn, x messageInfo) string {
	return fmt.Sprintf("%d %d %d", c.validity, x.uid, x.received.Unix())
}

func (ix *sweepIndex) get(c *imapConn, x messageInfo) filedEmail {
	return ix.Folders[c.folder][indexKey(c, x)]
}

// put indexes an email of the selected folder.
func (ix *sweepIndex) put(c *imapConn, x messageInfo, email filedEmail) {
	if ix.Folders[c.folder] == nil {
		ix.Folders[c.folder] = map[string]filedEmail{}
	}

	ix.Folders[c.folder][indexKey(c, x)] = email
	ix.unsaved = true
}

// divide divides emails of the selected folder into indexed and unknown ones.
func (ix *sweepIndex) divide(c *imapConn, emails []messageInfo) (indexed, unknown []messageInfo) {
	for _, x := range emails {
		if _, ok := ix.Folders[c.folder][indexKey(c, x)]; ok {
			indexed = append(indexed, x)
		} else {
			unknown = append(unknown, x)
		}
	}
	return indexed, unknown
}

// retain is like divide, and forgets the folder's other emails. The folder is selected, unless all is empty.
func (ix *sweepIndex) retain(c *imapConn, folder string, all []messageInfo) (indexed, unknown []messageInfo) {
	indexed, unknown = ix.divide(c, all)
	retained := map[string]filedEmail{}
	for _, x := range indexed {
		retained[indexKey(c, x)] = ix.get(c, x)
	}

	ix.unsaved = ix.unsaved || len(retained) < len(ix.Folders[folder])
	ix.Folders[folder] = retained
	return indexed, unknown
}

// indexFile returns where the index is stored, or "" if it is only kept in memory.
func (s *sweeper) indexFile() string {
	dir := s.box.inbox.cfg.IndexDir
	if dir == "" {
		return ""
	}

	sum := sha256.Sum256([]byte(s.box.cfg.AccountID))
	return filepath.Join(dir, fmt.Sprintf("mailbox-%x.json", sum[:6]))
}

// loadIndex reads the index unless it is in memory. It starts a new one if the mailbox or the routing of
// its emails has changed.
func (s *sweeper) loadIndex(ctx context.Context) error {
	_, departments, err := s.box.inbox.readOwn(ctx)
	if err != nil {
		return err
	}

	if s.index.Folders == nil {
		data, err := os.ReadFile(s.indexFile())
		if err != nil || json.Unmarshal(data, &s.index) != nil {
			s.index = sweepIndex{}
		}
	}

	scope := s.box.cursorSetting() + " " + cmp.Or(s.box.inbox.cfg.Department, strings.Join(departments, " "))
	if s.index.Scope != scope || s.index.Folders == nil {
		s.index = sweepIndex{Scope: scope, Folders: map[string]map[string]filedEmail{}}
	}
	return nil
}

// saveIndex stores the index if it has changed. A failure only costs downloads after the next restart.
func (s *sweeper) saveIndex() {
	if !s.index.unsaved || s.indexFile() == "" {
		return
	}

	data, err := json.Marshal(s.index)
	if err == nil {
		err = renameio.WriteFile(s.indexFile(), data, 0o600)
	}

	s.index.unsaved = err != nil
	if err != nil {
		s.box.inbox.cfg.Log.Warn("failed to save the mailbox's index", "account", s.box.cfg.AccountID, "err", err)
	}
}
