// SPDX-License-Identifier: Apache-2.0

//go:build dev

package locale

import (
	"io/fs"
	"os"
)

// Files reads the locale files from the source tree in the working directory. Only `make dev` sets
// this build tag.
var Files fs.FS = os.DirFS("cluster/desk/locale")
