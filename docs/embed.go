// SPDX-License-Identifier: Apache-2.0

// Package docs embeds the manual, which the staff pages serve at /help.
package docs

import "embed"

// Files holds the manual's pages, pictures and example files. README.md is the index. File names
// may change between releases. The pages for developers are left out.
//
//go:embed *.md openapi.json staff admin operations reference images examples monitoring proxy
var Files embed.FS
