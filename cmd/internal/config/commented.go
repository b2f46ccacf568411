// SPDX-License-Identifier: Apache-2.0

package config

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk/lazyregexp"
)

// sampleLine matches a key of the sample with its value and its explanation.
var sampleLine = lazyregexp.New(`^([a-z_]+) = ("[^"]*"|\[[^]]*\]|[^ #]+)( *)(#.*)?$`)

// heading is the first line of a file that EncodeWithComments writes.
const heading = "# refdesk: the configuration of one node. `refdesk config` prints every key with its default and\n" +
	"# description. `refdesk check -c FILE` reports errors with their line numbers.\n"

// alwaysWritten returns the keys that EncodeWithComments writes even at their default values, because admins
// look for them.
func alwaysWritten() []string {
	return []string{
		"desk.name", "desk.domain", "desk.dir", "http.listen", "http.public_url",
		"http.staff_host", "http.files_host", "xmpp.listen", "cluster.id",
	}
}

// EncodeWithComments encodes c as a configuration file with only the keys that differ from the defaults,
// each explained as in the sample. Parse reads it back to the same value.
func (c *Config) EncodeWithComments() ([]byte, error) {
	standard := Default()
	values, peers := c.encodedValues()
	defaults, _ := standard.encodedValues()

	var out strings.Builder
	out.WriteString(heading)
	section := ""
	pendingHeader := "" // the section's header line, until it is written

	for line := range strings.Lines(sample) {
		line = strings.TrimRight(line, "\n")
		if after, ok := strings.CutPrefix(line, "["); ok {
			section, _, _ = strings.Cut(after, "]")
			pendingHeader = "\n" + line + "\n"
		}

		m := sampleLine().FindStringSubmatch(line)
		if m == nil {
			continue
		}

		key := section + "." + m[1]
		same := values[key] == defaults[key]
		if same && !slices.Contains(alwaysWritten(), key) {
			continue
		}

		out.WriteString(pendingHeader)
		pendingHeader = ""
		if !same {
			line = strings.TrimRight(fmt.Sprintf("%-27s %s", m[1]+" = "+doubleQuoted(values[key]), m[4]), " ")
		}
		out.WriteString(line + "\n")
	}

	if len(peers) > 0 {
		out.WriteString("\n" + strings.Join(peers, "\n") + "\n")
	}

	text := out.String()
	read, err := Parse("refdesk.toml", []byte(text))
	if err != nil {
		return nil, fmt.Errorf("write the configuration: %w", err)
	}
	if !bytes.Equal(read.Encode(), c.Encode()) {
		return nil, errors.New("the generated configuration does not parse back to the same values")
	}

	return []byte(text), nil
}

// doubleQuoted writes a TOML string with double quotes, as the sample does, where that doesn't
// change its value.
func doubleQuoted(value string) string {
	if strings.ContainsAny(value, `"\`) {
		return value
	}
	return strings.ReplaceAll(value, "'", `"`)
}

// Differences returns the sorted keys whose values differ between a and b. All of cluster.peers
// counts as one key.
func Differences(a, b *Config) (out []string) {
	values, peers := a.encodedValues()
	others, otherPeers := b.encodedValues()
	for key, value := range values { // both have every key
		if others[key] != value {
			out = append(out, key)
		}
	}

	if !slices.Equal(peers, otherPeers) {
		out = append(out, "cluster.peers")
	}

	slices.Sort(out)
	return out
}

// encodedValues returns the TOML-encoded values by dotted key and, separately, the lines of the
// peer tables.
func (c *Config) encodedValues() (values map[string]string, peers []string) {
	values = map[string]string{}
	section := ""
	for line := range strings.Lines(string(c.Encode())) {
		line = strings.TrimRight(line, "\n")
		if strings.HasPrefix(line, "[") {
			section = strings.Trim(line, "[]")
		}
		if strings.HasPrefix(section, "cluster.peers.") {
			peers = append(peers, line)
			continue
		}
		if key, value, ok := strings.Cut(line, " = "); ok {
			values[section+"."+key] = value
		}
	}

	return values, peers
}
