// SPDX-License-Identifier: Apache-2.0

package consensus

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/disk"
	"refdesk/cluster/store"
)

// interruption is the content of interrupted.json. It records that a power cut may have taken
// acknowledged commands out of the database. Opening the store destroys the evidence, so without
// this file a second start would take the same stop for an orderly one.
type interruption struct {
	// Last is the log's last index, or nil if the log has not been read yet. Once the log ends
	// elsewhere, the node has run again, and the record is obsolete.
	Last *uint64 `json:"Last"`
}

func interruptionFile(dir string) string { return filepath.Join(dir, "interrupted.json") }

func (x interruption) save(dir string) error {
	data, err := json.Marshal(x)
	if err == nil {
		err = disk.WriteFile(interruptionFile(dir), data, 0o600)
	}
	if err != nil {
		return fmt.Errorf("record how the node was stopped: %w", err)
	}
	return nil
}

// noteInterruption records an interruption, if there was one. It must precede store.Open.
func noteInterruption(dir string) error {
	if store.StoppedCleanly(dir) {
		return nil
	}
	return interruption{}.save(dir)
}

// loadOrderly sets s.Orderly, and completes or removes the record of an interruption.
func (s *StoppedNode) loadOrderly() error {
	level, err := s.level()
	if err != nil {
		return err
	}

	last, err := s.Log.LastIndex()
	if err != nil {
		return fmt.Errorf("the log in %s: %w", s.dir, err)
	}

	// After a forced recovery, a lost leader may have acknowledged what this node has not applied.
	_, err = os.Stat(recoveryFile(s.dir))
	reached, _ := s.Store.Reached()
	flushed := reached == s.Store.Applied().Index
	orderly := level < desk.Floor && flushed && errors.Is(err, fs.ErrNotExist)

	data, err := os.ReadFile(interruptionFile(s.dir))
	if errors.Is(err, fs.ErrNotExist) {
		s.Orderly = orderly
		return nil
	}
	if err != nil {
		return fmt.Errorf("read how the node was stopped: %w", err)
	}

	var x interruption
	switch {
	case level >= desk.Floor:
	case json.Unmarshal(data, &x) != nil || x.Last == nil:
		return interruption{Last: &last}.save(s.dir)
	case *x.Last == last:
		return nil
	}

	s.Orderly = orderly
	return s.ForgetInterruption()
}

// ForgetInterruption removes the record of an interruption, which converted data no longer needs.
func (s *StoppedNode) ForgetInterruption() error { return os.RemoveAll(interruptionFile(s.dir)) }
