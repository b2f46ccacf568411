// SPDX-License-Identifier: Apache-2.0

package config

import (
	"fmt"
	"os"
	"strings"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// Secret returns the password in a file's content: its first line, without the marks that editors put before and after that.
func Secret(content []byte) string {
	content, _, _ = transform.Bytes(unicode.BOMOverride(transform.Nop), content) // PowerShell writes UTF-16
	line, _, _ := strings.Cut(string(content), "\n")
	return strings.TrimRight(line, "\r")
}

// ReadSecret returns the password in the file that a key names, or "" if it names none. An empty one is left to its server to refuse.
func ReadSecret(key, file string) (string, error) {
	if file == "" {
		return "", nil
	}
	content, err := os.ReadFile(file)
	if err != nil {
		return "", fmt.Errorf("read the password (%s): %w; put it there, or take the server out of the configuration", key, err)
	}
	return Secret(content), nil
}
