// SPDX-License-Identifier: Apache-2.0

// Package sample generates the fictional data of `refdesk demo --sample-data`. Chats, tickets and
// patrons are CSV files for the regular importers. The output depends only on the time passed in.
package sample

import (
	"bytes"
	"encoding/csv"
	"strings"

	"github.com/pelletier/go-toml/v2"
)

// Department is the ID of the department that has the rota and most of the conversations.
const Department = "reference"

func encodeCSV(rows [][]string) ([]byte, error) {
	var b bytes.Buffer
	err := csv.NewWriter(&b).WriteAll(rows)
	return b.Bytes(), err
}

func decodeTOML(text string, v any) error {
	return toml.NewDecoder(strings.NewReader(text)).DisallowUnknownFields().Decode(v)
}
