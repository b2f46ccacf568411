// SPDX-License-Identifier: Apache-2.0

package photo

import (
	"errors"
	"fmt"
	"io"
	"os"
)

// editInPlace spools r to a temporary file, for a format that needs random access. It returns the file
// as edit leaves it.
func editInPlace(r io.Reader, edit func(f *os.File, size int64) error) (io.ReadCloser, error) {
	f, err := os.CreateTemp("", "photo")
	if err != nil {
		return nil, fmt.Errorf("keep a photo: %w", err)
	}

	// Unlink the file now, so that it disappears when it is closed or the process exits.
	if err := os.Remove(f.Name()); err != nil {
		return nil, errors.Join(fmt.Errorf("keep a photo: %w", err), f.Close())
	}

	size, err := io.Copy(f, r)
	if err == nil {
		err = edit(f, size)
	}
	if err == nil {
		_, err = f.Seek(0, io.SeekStart)
	}
	if err != nil {
		return nil, errors.Join(err, f.Close())
	}

	return f, nil
}
