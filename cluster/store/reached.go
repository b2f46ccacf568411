// SPDX-License-Identifier: Apache-2.0

package store

import (
	"encoding/binary"
	"errors"
	"hash/crc32"
	"io/fs"
	"os"
	"path/filepath"
)

// ReachedFile holds the log position of the last commit that was left pending: its index, its term and
// a checksum. It is written before that commit is visible, and never synced. After a crash of the
// process, it therefore tells which entries must be in the log, and are committed. After a power cut, it
// may have an earlier position or none. Close removes it, unless the database is still behind it.
const ReachedFile = "reached"

// reachedFile is the open ReachedFile.
type reachedFile struct {
	path string
	file *os.File // nil until the first write
	at   Applied  // without the configuration
}

// Reached returns the index and term of the last entry that is known to have been applied, by this
// process or an earlier one. After a crash, it can be beyond Applied. The caller must not be in a
// transaction.
func (s *Store) Reached() (index, term uint64) {
	s.writing.Lock()
	defer s.writing.Unlock()

	at := s.Applied()
	if s.reached.at.Index > at.Index {
		at = s.reached.at
	}
	return at.Index, at.Term
}

// load reads the file in dir. It removes one that a deleted database has left behind.
func (r *reachedFile) load(dir string) error {
	r.path = filepath.Join(dir, ReachedFile)
	if _, err := os.Stat(filepath.Join(dir, File)); errors.Is(err, fs.ErrNotExist) {
		return removeIfExists(r.path)
	}

	data, err := os.ReadFile(r.path)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}

	if len(data) == 20 && binary.BigEndian.Uint32(data[16:]) == crc32.ChecksumIEEE(data[:16]) {
		r.at = Applied{Index: binary.BigEndian.Uint64(data), Term: binary.BigEndian.Uint64(data[8:])}
	}
	return nil
}

// advance records a position, unless the file has a later one because the log is being replayed.
func (r *reachedFile) advance(to Applied) (err error) {
	if to.Index <= r.at.Index {
		return nil
	}
	if r.file == nil {
		r.file, err = os.OpenFile(r.path, os.O_WRONLY|os.O_CREATE, 0o600)
		if err != nil {
			return err
		}
	}

	data := binary.BigEndian.AppendUint64(make([]byte, 0, 20), to.Index)
	data = binary.BigEndian.AppendUint64(data, to.Term)
	data = binary.BigEndian.AppendUint32(data, crc32.ChecksumIEEE(data))
	if _, err := r.file.WriteAt(data, 0); err != nil {
		return err
	}

	r.at = Applied{Index: to.Index, Term: to.Term}
	return nil
}

// close closes the file, and removes it if the database has every entry that it names.
func (r *reachedFile) close(inDatabase uint64) (err error) {
	if r.file != nil {
		err = r.file.Close()
	}
	if r.at.Index > inDatabase {
		return err
	}
	return errors.Join(err, removeIfExists(r.path))
}
