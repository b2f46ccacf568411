// SPDX-License-Identifier: Apache-2.0

package config

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/pelletier/go-toml/v2"
	"github.com/pelletier/go-toml/v2/unstable"
)

// maxFileSize is the largest configuration file that is read, in bytes.
const maxFileSize = 1 << 20

// holdFile is a marker file next to the configuration, equivalent to cluster.hold = true.
const holdFile = "hold"

// Read loads file over the defaults, applies KEY=VALUE overrides (see Set) and validates the
// result. Relative paths are resolved against the file's directory. Unknown keys are skipped and
// returned separately. err is either Problems or a failure to read the file.
func Read(file string, overrides ...string) (c Config, unknown Problems, err error) {
	info, err := os.Stat(file)
	if err != nil {
		return Config{}, nil, fmt.Errorf("read configuration: %w", err)
	}
	if info.Size() > maxFileSize {
		return Config{}, nil, fmt.Errorf("read configuration %s: larger than 1 MiB", file)
	}

	data, err := os.ReadFile(file)
	if err != nil {
		return Config{}, nil, fmt.Errorf("read configuration: %w", err)
	}

	if len(bytes.TrimSpace(data)) == 0 { // running on the defaults would silently start a different desk
		return Config{}, nil, Problems{{
			File: file,
			Line: 1,
			Text: "the file is empty; restore your configuration, or create a new desk with refdesk init",
		}}
	}

	c, unknown, err = ParseKnown(file, data, overrides...)
	if err != nil {
		return Config{}, nil, err
	}

	base, err := filepath.Abs(filepath.Dir(file))
	if err != nil {
		return Config{}, nil, fmt.Errorf("read configuration %s: %w", file, err)
	}

	c.resolvePaths(base)
	if _, err := os.Stat(filepath.Join(base, holdFile)); err == nil {
		c.Cluster.Hold = true
	}
	return c, unknown, nil
}

// DataDir returns the data directory that a configuration file selects. It tolerates errors in
// other keys, so that the CLI can reach a running node whose file has been broken since.
func DataDir(file string, environ []string) (string, error) {
	f, err := os.Open(file)
	if err != nil {
		return "", err
	}

	data, err := io.ReadAll(io.LimitReader(f, maxFileSize))
	if err := errors.Join(err, f.Close()); err != nil {
		return "", err
	}

	c := Default()
	data, _, _ = dropSyntaxErrors(file, decodeBOM(data))
	_, _ = decode(&c, file, data, nil)

	values, _, _ := FromEnv(environ)
	for _, e := range values {
		if e.Key == "desk.dir" {
			c.Desk.Dir = e.Value
		}
	}

	c.resolvePaths(filepath.Dir(file))
	return c.Desk.Dir, nil
}

// Load does the same as Read, but an unknown key is an error.
func Load(file string, overrides ...string) (Config, error) {
	return strict(Read(file, overrides...))
}

// Parse does the same as ParseKnown, but an unknown key is an error.
func Parse(name string, data []byte, overrides ...string) (Config, error) {
	return strict(ParseKnown(name, data, overrides...))
}

func strict(c Config, unknown Problems, err error) (Config, error) {
	if err := cmp.Or(err, unknown.Err()); err != nil {
		return Config{}, err
	}
	return c, nil
}

// ParseKnown decodes data over the defaults, applies the overrides (see Set) and validates the
// result. name is the file name used in Problems. Paths are not resolved. Unknown keys in data are
// skipped and returned separately; in an override they are errors.
func ParseKnown(name string, data []byte, overrides ...string) (c Config, unknown Problems, err error) {
	c = Default()
	data = bytes.TrimPrefix(data, []byte("\ufeff")) // byte order mark
	data, broken, ok := dropSyntaxErrors(name, data)
	if !ok {
		return Config{}, nil, broken.sorted()
	}

	lineByKey := keyLines(data)
	problems, unknown := decode(&c, name, data, lineByKey)
	problems = append(broken, problems...)
	for _, o := range overrides {
		if p, wrong := errors.AsType[Problem](Set(&c, o)); wrong {
			problems = append(problems, p)
		}
	}

	reported := map[string]bool{}
	for _, p := range problems {
		reported[p.Key] = true
	}

	for _, p := range c.check() {
		if !reported[p.Key] { // a value that couldn't be read still has its default
			p.File = name
			p.Line = lineOf(lineByKey, p.Key)
			p.invalidValue = true
			problems = append(problems, p)
		}
	}

	if len(problems) > 0 {
		return Config{}, nil, append(problems, unknown...).sorted()
	}
	return c, unknown.sorted(), nil
}

// decode reads data into c one value at a time, so that one error doesn't hide the next. It returns
// unknown keys separately.
func decode(c *Config, name string, data []byte, lineByKey map[string]int) (problems, unknown Problems) {
	var all map[string]any
	if err := toml.Unmarshal(data, &all); err != nil { // already parsed by dropSyntaxErrors
		return Problems{{File: name, Text: err.Error()}}, nil
	}

	walkValues(nil, all, func(path []string, value any) {
		if p, ok := assign(c, path, value); !ok {
			p.File = name
			p.Line = lineByKey[p.Key]
			for n := len(path); p.Line == 0 && n > 0; n-- { // in an inline table, or an empty one
				p.Line = lineByKey[strings.Join(path[:n], ".")]
			}

			if p.Unknown {
				unknown = append(unknown, p)
			} else {
				problems = append(problems, p)
			}
		}
	})

	return problems, unknown
}

// walkValues calls f for each value that isn't a table, and for each empty table.
func walkValues(path []string, v any, f func(path []string, value any)) {
	table, ok := v.(map[string]any)
	if !ok || (len(table) == 0 && len(path) > 0) {
		f(path, v)
		return
	}
	for _, k := range slices.Sorted(maps.Keys(table)) {
		walkValues(append(slices.Clone(path), k), table[k], f)
	}
}

// assign sets one value of c; if it can't, it leaves c alone and returns the problem.
func assign(c *Config, path []string, value any) (Problem, bool) {
	if path[0] == clocksAlias {
		return assignClockAlias(c, path, value)
	}

	key := strings.Join(path, ".")
	if _, ok := value.(map[string]any); ok && isTable(key) {
		return Problem{}, true
	}
	if keyType(key) == nil {
		return unknownKey(key), false
	}

	doc := value
	for _, k := range slices.Backward(path) {
		doc = map[string]any{k: doc}
	}

	b, err := toml.Marshal(doc)
	n := c.Clone()
	if err == nil {
		d := toml.NewDecoder(bytes.NewReader(b))
		d.DisallowUnknownFields()
		err = d.Decode(&n)
	}

	if err != nil {
		return Problem{Key: key, Text: "write " + describeType(key)}, false
	}

	*c = n
	return Problem{}, true
}

// clocksAlias is accepted for the section "clocks", because the desk-wide settings use it.
const clocksAlias = "clock"

// assignClockAlias is assign for a key under clocksAlias. Earlier releases ignored these keys, so
// an invalid one counts as unknown and does not keep the node from starting.
func assignClockAlias(c *Config, path []string, value any) (Problem, bool) {
	changed := c.Clone()
	changed.Clocks = map[string]Duration{}
	p, ok := assign(&changed, append([]string{"clocks"}, path[1:]...), value)

	var invalid validator
	changed.checkClocks(&invalid)
	if len(invalid) > 0 {
		p = invalid[0]
	} else if ok {
		maps.Copy(c.Clocks, changed.Clocks)
		return Problem{}, true
	}
	return Problem{Key: strings.Join(path, "."), Text: p.Text, Unknown: true}, false
}

// lineOf returns the line of a key or of the first key below it, or 0.
func lineOf(lineByKey map[string]int, key string) int {
	line := lineByKey[key]
	for k, n := range lineByKey {
		if lineByKey[key] == 0 && strings.HasPrefix(k, key+".") && (line == 0 || n < line) {
			line = n
		}
	}
	return line
}

// keyLines returns the line of each dotted key. What can't be parsed is left out.
func keyLines(data []byte) map[string]int {
	lineByKey := map[string]int{}
	var p unstable.Parser
	p.Reset(data)
	table := ""

	for p.NextExpression() {
		e := p.Expression()
		if e.Kind != unstable.KeyValue && e.Kind != unstable.Table && e.Kind != unstable.ArrayTable {
			continue
		}

		var parts []string
		line := 0
		for it := e.Key(); it.Next(); {
			k := it.Node()
			parts = append(parts, string(k.Data))
			line = p.Shape(k.Raw).Start.Line
		}

		key := strings.Join(parts, ".")
		if e.Kind != unstable.KeyValue {
			table = key + "."
			lineByKey[key] = line
			continue
		}
		lineByKey[table+key] = line
	}

	return lineByKey
}

// unknownKey returns the problem for a key that doesn't exist.
func unknownKey(key string) Problem {
	p := Problem{Key: key, Text: unknownText(key), Unknown: !isTable(key)}
	for i, c := range key {
		if c == '.' && keyType(key[:i]) != nil { // a table where a value belongs
			p.Unknown = false
		}
	}
	return p
}

func unknownText(key string) string {
	if n := ClosestName(key, Keys()); n != "" {
		return fmt.Sprintf("unknown key; did you mean %s?", n)
	}
	return "unknown key"
}
