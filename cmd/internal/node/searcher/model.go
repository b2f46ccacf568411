// SPDX-License-Identifier: Apache-2.0

package searcher

import (
	"context"
	"os"
	"path/filepath"

	"refdesk/search"
)

// ModelDir is the search model's directory within the data directory.
const ModelDir = "model"

// InstallModel installs the search model in a data directory; see search.InstallModel.
func InstallModel(ctx context.Context, dataDir, from string, progress func(file string, done, total int64)) error {
	return search.InstallModel(ctx, filepath.Join(dataDir, ModelDir), from, progress)
}

// RemoveModel deletes the search model from a data directory.
func RemoveModel(dataDir string) error { return os.RemoveAll(filepath.Join(dataDir, ModelDir)) }
