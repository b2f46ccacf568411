// SPDX-License-Identifier: Apache-2.0

package node

import (
	"bytes"
	"crypto/aes"
	"crypto/cipher"
	"crypto/hkdf"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"refdesk/cluster"
	"refdesk/cluster/desk"
	"refdesk/cluster/disk"
	"refdesk/cmd/internal/config"
)

// KeyFile is the name of the desk's key in a node's data directory.
const KeyFile = cluster.KeyFile

// newKeyFile is the name of the key that the desk is changing to, from when a node gets it until all nodes use it.
const newKeyFile = "new-key.json"

// keySize is the length of a desk's key, in bytes.
const keySize = 32

// keyring contains the desk's keys as a node has them.
type keyring struct {
	key   []byte   // the one in use
	older [][]byte // those before it, the newest first
	next  *newKey  // the one that the desk is changing to; it may be in use here already
}

// newKey is a key that not all nodes use yet.
type newKey struct {
	Key       []byte
	Cert      []byte // as in desk.DeskKey, like what follows
	Authority []byte
	Older     []byte
	Use       bool // this node is to work with it from its next start on
}

// oldest returns the desk's first key. Values that must survive a key change derive from it: IDs
// that clients remember, hashes of recovery codes, and the salts of accounts that don't exist.
func (k keyring) oldest() []byte {
	if len(k.older) == 0 {
		return k.key
	}
	return k.older[len(k.older)-1]
}

// all returns the key in use, and then the older ones.
func (k keyring) all() [][]byte { return append([][]byte{k.key}, k.older...) }

// derive derives a key for one purpose from a key of the desk.
func derive(key []byte, purpose string) []byte {
	out, err := hkdf.Key(sha256.New, key, nil, purpose, keySize)
	if err != nil {
		panic(err) // only a length of thousands of bytes is refused
	}
	return out
}

// sealer returns the cipher for secrets in the records, with a key derived from the desk's. It puts a random nonce in front of what it
// seals, and takes none from its caller.
func sealer(key []byte, purpose string) cipher.AEAD {
	block, errKey := aes.NewCipher(derive(key, purpose))
	box, err := cipher.NewGCMWithRandomNonce(block)
	if err := errors.Join(errKey, err); err != nil {
		panic(err) // 32 bytes are a key of AES
	}
	return box
}

func keyHash(key []byte) string {
	sum := sha256.Sum256(key)
	return hex.EncodeToString(sum[:])
}

// takeNewKey replaces desk.key with the new key if it is this node's turn to use it. The old one gets a name with the date, since earlier
// backups need it. Once the records have the key's authority the file that brought it goes. The node must not run.
func takeNewKey(cfg config.Config) error {
	dir := cfg.Desk.Dir
	next, err := readNewKey(dir)
	if err != nil || next == nil || !next.Use {
		return err
	}
	key, err := deskKey(dir)
	if err != nil {
		return err
	}
	if bytes.Equal(key, next.Key) {
		if ca, _, err := peekAuthority(cfg); err == nil && len(ca) > 0 && bytes.Equal(ca, next.Cert) {
			return os.Remove(filepath.Join(dir, newKeyFile))
		}
		return nil
	}
	if err = disk.WriteFile(oldKeyFile(dir, key), key, 0o600); err == nil {
		err = disk.WriteFile(filepath.Join(dir, KeyFile), next.Key, 0o600)
	}
	if err != nil {
		return fmt.Errorf("put the desk's new key in its place: %w", err)
	}
	return nil
}

// datedKeyFile returns the name for the first key that is replaced today.
func datedKeyFile() string { return KeyFile + "." + time.Now().Format(time.DateOnly) }

// oldKeyFile returns the path of the file that holds a replaced key, or an unused path if there is
// none. It never returns the file of another key, which earlier backups need.
func oldKeyFile(dir string, key []byte) string {
	names, _ := fs.Glob(os.DirFS(dir), KeyFile+".????-??-??*") // fails only for a malformed pattern
	for _, name := range names {
		path := filepath.Join(dir, name)
		if kept, err := os.ReadFile(path); err == nil && bytes.Equal(kept, key) {
			return path
		}
	}

	name := datedKeyFile()
	for i := 2; slices.Contains(names, name); i++ {
		name = fmt.Sprintf("%s.%d", datedKeyFile(), i)
	}
	return filepath.Join(dir, name)
}

// readKeys reads the keys of a node that doesn't run yet.
func readKeys(cfg config.Config) (keyring, error) {
	key, err := deskKey(cfg.Desk.Dir)
	if err != nil {
		return keyring{}, err
	}
	k := keyring{key: key}
	if k.next, err = readNewKey(cfg.Desk.Dir); err != nil {
		return k, err
	}
	sealed := recordedKeys(cfg, key)
	if k.changed() {
		sealed = k.next.Older
	}
	k.older, err = openOlder(key, sealed)
	return k, err
}

// changed reports whether this node uses the key that the desk is changing to.
func (k keyring) changed() bool { return k.next != nil && bytes.Equal(k.next.Key, k.key) }

// recordedKeys returns the older keys in the records, sealed, or nil if there are none. If the records can't be read, whoever opens them
// next says what is wrong.
func recordedKeys(cfg config.Config, key []byte) (sealed []byte) {
	_ = peek(cfg, func(r desk.Reader) error {
		k, err := r.DeskKey(keyHash(key))
		if err == nil {
			sealed = k.Older
		}
		return err
	})
	return sealed
}

const olderPurpose = "refdesk older keys"

// sealOlder seals older keys with the key that follows them.
func sealOlder(key []byte, older [][]byte) []byte {
	return sealer(key, olderPurpose).Seal(nil, nil, bytes.Join(older, nil), nil)
}

// openOlder opens the older keys that sealOlder has sealed. Nothing sealed means that there are none.
func openOlder(key, sealed []byte) ([][]byte, error) {
	if len(sealed) == 0 {
		return nil, nil
	}
	box := sealer(key, olderPurpose)
	if len(sealed) < box.Overhead() {
		return nil, errors.New("the desk's older keys are damaged")
	}
	open, err := box.Open(nil, nil, sealed, nil)
	if err != nil || len(open)%keySize != 0 {
		return nil, errors.New("the desk's older keys can't be opened: desk.key is not this desk's")
	}
	return slices.Collect(slices.Chunk(open, keySize)), nil
}

func readNewKey(dir string) (k *newKey, err error) {
	file := filepath.Join(dir, newKeyFile)
	err = readJSON(file, &k)
	if err == nil && k != nil && len(k.Key) != keySize {
		err = errors.New("there is no key in it")
	}
	if err != nil {
		return nil, fmt.Errorf("read the desk's new key (%s): %w", file, err)
	}
	return k, nil
}

func (k *newKey) save(dir string) error {
	data, err := json.Marshal(k)
	if err == nil {
		err = disk.WriteFile(filepath.Join(dir, newKeyFile), data, 0o600)
	}
	if err != nil {
		return fmt.Errorf("keep the desk's new key: %w", err)
	}
	return nil
}

// deskKey reads the secret bytes that all nodes of a desk share.
func deskKey(dir string) ([]byte, error) { return readKey(filepath.Join(dir, KeyFile)) }

// keyFromInput stands for the standard input where a key file is named: a container has no place for the file.
const keyFromInput = "-"

func readKey(file string) ([]byte, error) {
	if file == keyFromInput {
		key, err := io.ReadAll(io.LimitReader(os.Stdin, keySize+1))
		if err == nil && len(key) != keySize {
			err = fmt.Errorf("the input isn't a key of %d bytes; characters from a password safe go through base64 -d first", keySize)
		}
		return key, err
	}
	info, err := os.Stat(file)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("%s is missing; copy it from another node of this desk, or start a new desk", file)
	}
	if err != nil {
		return nil, fmt.Errorf("read the desk's key: %w", err)
	}
	if info.Mode().Perm()&0o077 != 0 {
		return nil, fmt.Errorf("%s may be read by others; chmod 600 it", file)
	}
	key, err := os.ReadFile(file)
	if err != nil {
		return nil, fmt.Errorf("read the desk's key: %w", err)
	}
	if len(key) != keySize {
		return nil, fmt.Errorf("%s holds %d bytes, not %d; copy it from another node of this desk", file, len(key), keySize)
	}
	return key, nil
}

// hasUsed reports whether this node works with a key, or did earlier.
func (k keyring) hasUsed(hash string) bool {
	return slices.ContainsFunc(k.all(), func(key []byte) bool { return keyHash(key) == hash })
}
