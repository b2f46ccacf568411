// SPDX-License-Identifier: Apache-2.0

package minilm

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
)

// URL is the location of the pinned revision's files.
const URL = "https://huggingface.co/sentence-transformers/all-MiniLM-L6-v2/resolve/1110a243fdf4706b3f48f1d95db1a4f5529b4d41"

// file is one of the model's files, as published.
type file struct {
	name   string
	size   int64
	sha256 string
}

var (
	vocabularyFile = file{"vocab.txt", 231_508, "07eced375cec144d27c900241f3e339478dec958f92fddbc551f295c992038a3"}
	weightsFile    = file{"model.safetensors", 90_868_376, "53aa51172d142c89d9012cce15ae4d6cc0ca6895895114379cacb4fab128d9db"}
)

// Installed reports whether dir has a model, which may be damaged or unreadable.
func Installed(dir string) bool {
	_, err := os.Lstat(filepath.Join(dir, weightsFile.name))
	return !errors.Is(err, fs.ErrNotExist)
}

// read copies the file from dir to w, and verifies it.
func (f file) read(w io.Writer, dir string) error {
	r, err := os.Open(filepath.Join(dir, f.name))
	if err != nil {
		return err
	}
	defer r.Close()

	return f.copyVerified(w, r)
}

// copyVerified copies at most f.size bytes. It fails unless they are the pinned content.
func (f file) copyVerified(w io.Writer, r io.Reader) error {
	hash := sha256.New()
	n, err := io.Copy(io.MultiWriter(w, hash), io.LimitReader(r, f.size))
	switch {
	case err != nil:
		return fmt.Errorf("copy %s: %w", f.name, err)
	case n < f.size:
		return fmt.Errorf("%s is incomplete: it has %d of %d bytes", f.name, n, f.size)
	case hex.EncodeToString(hash.Sum(nil)) != f.sha256:
		return fmt.Errorf("%s has the wrong checksum: it is damaged, or not from all-MiniLM-L6-v2", f.name)
	}
	return nil
}
