// SPDX-License-Identifier: Apache-2.0

//go:build !dev

package locale

import "embed"

// Files holds the embedded locale files.
//
//go:embed *.json
var Files embed.FS
