// SPDX-License-Identifier: Apache-2.0

package seal

import (
	"crypto/cipher"
	"crypto/hkdf"
	"crypto/rand"
	"crypto/sha256"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"refdesk/cluster/lib/disk"
)

// File names in the epochs directory.
const (
	stateFile = "state.json"
	cleanFile = "clean.json" // exists only between a clean shutdown and the next start
	keySuffix = ".key"
)

// state is written once, when the log is first opened with keys.
type state struct {
	Version int    `json:"Version"`
	Plain   uint64 `json:"Plain"` // entries below this index predate encryption
}

// closeRecord is written when the log is closed cleanly, so that the next process doesn't have to
// read the whole log.
type closeRecord struct {
	Version int               `json:"Version"`
	First   uint64            `json:"First"`
	Last    uint64            `json:"Last"`
	High    map[uint64]uint64 `json:"High"` // by epoch: the highest index sealed under it
}

const fileVersion = 1

// Key file layout: magic (8) · epoch (8) · nonce (12) · wrapped key (32) · tag (16).
const (
	keyMagic    = "RDEPOCH1"
	keyFileSize = len(keyMagic) + 8 + 12 + 32 + tagSize
)

// epoch is one log encryption key and its usage.
type epoch struct {
	id       uint64
	aead     cipher.AEAD
	maxIndex uint64 // the highest index sealed under it, truncated entries included
	used     uint64 // how many entries were sealed under it by this process
}

// Epochs holds the keys of one node's log. They are generated here and never leave the node.
type Epochs struct {
	dir   string
	wrap  cipher.AEAD   // encrypts the key files
	older []cipher.AEAD // derived from previous desk keys

	mu      sync.RWMutex
	state   state
	byID    map[uint64]*epoch
	current *epoch // nil = the next entry begins a new epoch
	closed  *closeRecord
}

// OpenEpochs loads the keys in dir, creating it if needed. Keys are wrapped with secret, the desk
// key; those wrapped with an older one are rewrapped. last is the log's last index. On first use,
// entries up to it are accepted as plaintext from an earlier release.
func OpenEpochs(dir string, secret []byte, last uint64, older ...[]byte) (*Epochs, error) {
	e := &Epochs{dir: dir, byID: map[uint64]*epoch{}}
	var err error
	e.wrap, err = newWrapCipher(secret)
	if err != nil {
		return nil, err
	}

	for _, s := range older {
		w, err := newWrapCipher(s)
		if err != nil {
			return nil, err
		}
		e.older = append(e.older, w)
	}

	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, fmt.Errorf("create log key directory: %w; change the owner of %s", err, filepath.Dir(dir))
	}
	if err := errors.Join(e.readState(last), e.readKeys(), e.readCloseRecord()); err != nil {
		return nil, err
	}
	return e, nil
}

// newWrapCipher derives the key-wrapping cipher from a desk key.
func newWrapCipher(secret []byte) (cipher.AEAD, error) {
	key, err := hkdf.Key(sha256.New, secret, nil, "refdesk epoch keys", 32)
	if err != nil {
		return nil, fmt.Errorf("derive a key: %w", err)
	}
	return newAEAD(key)
}

func (e *Epochs) path(name string) string { return filepath.Join(e.dir, name) }

func (e *Epochs) readState(last uint64) error {
	data, err := os.ReadFile(e.path(stateFile))
	if errors.Is(err, fs.ErrNotExist) {
		e.state = state{Version: fileVersion, Plain: last + 1}
		return e.save(stateFile, e.state)
	}
	if err == nil {
		err = json.Unmarshal(data, &e.state)
	}
	if err == nil && e.state.Version > fileVersion {
		err = fmt.Errorf("it has format version %d, but this release supports up to %d; upgrade refdesk", e.state.Version, fileVersion)
	}

	if err != nil {
		return fmt.Errorf("read %s: %w", e.path(stateFile), err)
	}
	return nil
}

func (e *Epochs) save(name string, v any) error {
	data, err := json.Marshal(v)
	if err != nil {
		return err
	}
	if err := disk.WriteFile(e.path(name), data, 0o600); err != nil {
		return fmt.Errorf("write %s: %w", e.path(name), err)
	}
	return nil
}

func (e *Epochs) readKeys() error {
	files, err := os.ReadDir(e.dir)
	if err != nil {
		return fmt.Errorf("read the log's keys: %w", err)
	}

	for _, f := range files {
		if !strings.HasSuffix(f.Name(), keySuffix) {
			continue
		}

		data, err := os.ReadFile(e.path(f.Name()))
		if err != nil {
			return fmt.Errorf("read the log's keys: %w", err)
		}

		id, key, err := unwrap(e.wrap, data)
		for _, w := range e.older {
			if !errors.Is(err, errWrongKey) {
				break
			}
			id, key, err = unwrap(w, data)
			if err == nil {
				err = e.writeKey(id, key)
			}
		}

		if err == nil && f.Name() != keyName(id) {
			err = errors.New("its file name doesn't match its content")
		}

		if errors.Is(err, errDestroyed) { // interrupted between wiping it and removing it
			if err := errors.Join(os.Remove(e.path(f.Name())), disk.SyncDir(e.dir)); err != nil {
				return fmt.Errorf("destroy log key: %w", err)
			}
			continue
		}

		if err != nil {
			return fmt.Errorf("log key %s can't be decrypted: %w; is %s this node's original key? If that is lost, rejoin the cluster with a new ID, or restore a backup",
				e.path(f.Name()), err, filepath.Join(filepath.Dir(e.dir), "desk.key"))
		}

		aead, err := newAEAD(key)
		if err != nil {
			return err
		}
		e.byID[id] = &epoch{id: id, aead: aead}
	}

	return nil
}

var (
	errDestroyed = errors.New("it has been destroyed")
	errWrongKey  = errors.New("it was encrypted with another key")
)

func keyName(id uint64) string { return fmt.Sprintf("%016x%s", id, keySuffix) }

// unwrap decrypts a key's file.
func unwrap(wrap cipher.AEAD, data []byte) (uint64, []byte, error) {
	if len(data) == 0 || strings.Trim(string(data), "\x00") == "" {
		return 0, nil, errDestroyed
	}
	if len(data) != keyFileSize || string(data[:len(keyMagic)]) != keyMagic {
		return 0, nil, errors.New("it is not a key file")
	}

	head := data[:16]
	nonce := data[16:28]
	sealed := data[28:]
	key, err := wrap.Open(nil, nonce, sealed, head)
	if err != nil {
		return 0, nil, errWrongKey
	}
	return binary.BigEndian.Uint64(head[8:]), key, nil
}

// readCloseRecord reads the record of the last process, if it closed the log cleanly.
func (e *Epochs) readCloseRecord() error {
	data, err := os.ReadFile(e.path(cleanFile))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("read %s: %w", e.path(cleanFile), err)
	}

	var r closeRecord
	if json.Unmarshal(data, &r) == nil && r.Version == fileVersion {
		e.closed = &r
		for id, high := range r.High {
			if k := e.byID[id]; k != nil {
				k.maxIndex = high
			}
		}
	}

	return nil
}

// MarkInUse removes the clean-shutdown record. The caller must first check the log against
// LastAtClose, because a later start cannot detect missing entries without it.
func (e *Epochs) MarkInUse() error {
	if _, err := os.Stat(e.path(cleanFile)); errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err := errors.Join(os.Remove(e.path(cleanFile)), disk.SyncDir(e.dir)); err != nil {
		return fmt.Errorf("remove %s: %w", e.path(cleanFile), err)
	}
	return nil
}

// Clean reports whether the last process closed the log cleanly, with these bounds. If not, the
// caller must open every entry once.
func (e *Epochs) Clean(first, last uint64) bool {
	return e.closed != nil && e.closed.First == first && e.closed.Last == last
}

// LastAtClose returns the index of the log's last entry when the last process closed it; 0 if it
// didn't do so cleanly.
func (e *Epochs) LastAtClose() uint64 {
	if e.closed == nil {
		return 0
	}
	return e.closed.Last
}

// Seal returns an encrypted copy of l.
func (e *Epochs) Seal(l *raft.Log) (*raft.Log, error) {
	e.mu.Lock()
	if e.current == nil {
		if err := e.newEpoch(); err != nil {
			e.mu.Unlock()
			return nil, err
		}
	}

	k := e.current
	k.used++
	k.maxIndex = max(k.maxIndex, l.Index)
	h := header{epoch: k.id, number: k.used}
	e.mu.Unlock()
	return sealEntry(k.aead, h, l), nil
}

// Open decrypts l in place.
func (e *Epochs) Open(l *raft.Log) error {
	if !isSealed(l.Data) && l.Index < e.state.Plain {
		return nil // from before entries were sealed
	}

	h, sealed, err := parseHeader(l.Data)
	if err != nil {
		return err
	}

	e.mu.Lock()
	k := e.byID[h.epoch]
	if k != nil {
		k.maxIndex = max(k.maxIndex, l.Index)
	}
	e.mu.Unlock()
	if k == nil {
		return ErrNoKey
	}

	return openEntry(k.aead, h, sealed, l)
}

// newEpoch generates the next key and writes it durably. The caller must hold mu.
func (e *Epochs) newEpoch() error {
	id := uint64(time.Now().UnixNano())
	for old := range e.byID {
		id = max(id, old+1)
	}

	key := make([]byte, 32)
	_, _ = rand.Read(key) // never fails
	if err := e.writeKey(id, key); err != nil {
		return err
	}

	aead, err := newAEAD(key)
	if err != nil {
		return err
	}

	clear(key)
	e.current = &epoch{id: id, aead: aead}
	e.byID[id] = e.current
	return nil
}

// writeKey seals a key and writes its file durably.
func (e *Epochs) writeKey(id uint64, key []byte) error {
	head := binary.BigEndian.AppendUint64([]byte(keyMagic), id)
	nonce := make([]byte, 12)
	_, _ = rand.Read(nonce) // never fails
	data := e.wrap.Seal(append(head, nonce...), nonce, key, head)
	if err := disk.WriteFile(e.path(keyName(id)), data, 0o600); err != nil {
		return fmt.Errorf("write log key: %w", err)
	}
	return nil
}

// Rotate makes the next entry start a new epoch, unless the current one has no entries yet. It
// returns the highest index sealed so far.
func (e *Epochs) Rotate() (high uint64) {
	e.mu.Lock()
	defer e.mu.Unlock()

	if e.current != nil && e.current.used > 0 {
		e.current = nil
	}

	for _, k := range e.byID {
		high = max(high, k.maxIndex)
	}
	return high
}

// Trim destroys the keys used only by entries before first, making any such entries left on disk
// unreadable.
func (e *Epochs) Trim(first uint64) error {
	e.mu.Lock()
	defer e.mu.Unlock()

	var errs []error
	for id, k := range e.byID {
		if k == e.current || k.maxIndex >= first {
			continue
		}
		if err := e.destroy(keyName(id)); err != nil {
			errs = append(errs, err)
			continue
		}
		delete(e.byID, id)
	}

	if len(errs) > 0 {
		return fmt.Errorf("destroy log keys: %w", errors.Join(errs...))
	}
	return nil
}

// destroy overwrites a key's file and removes it.
func (e *Epochs) destroy(name string) error {
	f, err := os.OpenFile(e.path(name), os.O_WRONLY, 0)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}

	_, err = f.Write(make([]byte, keyFileSize))
	if err := errors.Join(err, f.Sync(), f.Close()); err != nil {
		return err
	}
	return errors.Join(os.Remove(e.path(name)), disk.SyncDir(e.dir))
}

// Close records that the log was closed cleanly, with these bounds.
func (e *Epochs) Close(first, last uint64) error {
	e.mu.Lock()
	defer e.mu.Unlock()
	r := closeRecord{Version: fileVersion, First: first, Last: last, High: map[uint64]uint64{}}
	for id, k := range e.byID {
		r.High[id] = k.maxIndex
	}
	return e.save(cleanFile, r)
}
