// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"bytes"
	"errors"
	"fmt"
	"io"

	"refdesk/bridge/mail"
	"refdesk/cluster/lib/photo"
)

// stripLocations removes the location metadata from the photos among an outgoing email's files. Those
// that arrived by email, unlike uploads, are stored with it. A damaged photo stays as it is.
func stripLocations(files []mail.File) error {
	for i, f := range files {
		data, err := strippedPhoto(f.Data)
		switch {
		case err == nil:
			files[i].Data = data
		case !errors.Is(err, photo.ErrDamaged):
			return fmt.Errorf("remove a photo's location: %w", err)
		}
	}
	return nil
}

func strippedPhoto(data []byte) ([]byte, error) {
	stripped, err := photo.Strip(bytes.NewReader(data))
	if err != nil {
		return nil, err
	}
	defer func() { _ = stripped.Close() }()

	return io.ReadAll(stripped)
}
