// SPDX-License-Identifier: Apache-2.0

package main

import (
	"debug/buildinfo"
	"os"
	"os/exec"
	"strings"
)

// workingTree names the commit that is checked out, and says if tracked files differ from it.
func workingTree() string {
	out, err := exec.Command("git", "describe", "--always", "--exclude=*", "--dirty= with uncommitted changes").Output()
	if err != nil {
		return "an unknown commit"
	}
	return "commit " + strings.TrimSpace(string(out))
}

// goVersion returns the version of Go that compiled a binary.
func goVersion(binary string) string {
	info, err := buildinfo.ReadFile(binary)
	if err != nil {
		return "unknown Go version"
	}
	return info.GoVersion
}

// cpuModel returns the name of the first processor. Linux has none for most ARM processors.
func cpuModel() string {
	data, _ := os.ReadFile("/proc/cpuinfo")
	for line := range strings.Lines(string(data)) {
		if name, value, _ := strings.Cut(line, ":"); strings.TrimSpace(name) == "model name" {
			return strings.TrimSpace(value)
		}
	}
	return "unknown model"
}
