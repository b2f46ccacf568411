// SPDX-License-Identifier: Apache-2.0

// Package licences embeds the licences and notices of all dependencies. To regenerate them, run:
//
//	go test ./cmd/internal/licences -update
package licences

import _ "embed"

// Text lists the modules, and then each licence once with the modules it applies to.
//
//go:embed licences.txt
var Text string
