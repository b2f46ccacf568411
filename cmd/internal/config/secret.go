// SPDX-License-Identifier: Apache-2.0

package config

import (
	"fmt"
	"os"
	"strings"
)

// Secret returns the password in a file's content: its first line, without the marks that editors put before and after that.
func Secret(content []byte) string {
	line, _, _ := strings.Cut(strings.TrimPrefix(string(content), "\ufeff"), "\n")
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
