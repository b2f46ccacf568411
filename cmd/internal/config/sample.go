// SPDX-License-Identifier: Apache-2.0

package config

import (
	_ "embed"

	"github.com/pelletier/go-toml/v2"
)

//go:embed sample.toml
var sample string

// Sample returns the commented sample file: every key with its default. It is the reference of the
// configuration.
func Sample() string { return sample }

// Encode writes c as a file from which Parse reads the same configuration.
func (c *Config) Encode() []byte {
	b, err := toml.Marshal(c)
	if err != nil {
		panic(err) // TOML can hold every value of a Config
	}

	const header = "# refdesk configuration. `refdesk check -c FILE` reads it; `refdesk config` explains every key.\n\n"
	return append([]byte(header), b...)
}
