// SPDX-License-Identifier: Apache-2.0

//go:build !quick

package rotas

import (
	"slices"
	"testing"

	"refdesk/gateway/format/rotafile"
)

func TestRotaFields(t *testing.T) {
	for field := range rotafile.Headings() {
		if !slices.Contains(rotaFields, field) {
			t.Errorf("%q is not offered", field)
		}
	}
}
