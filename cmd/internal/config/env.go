// SPDX-License-Identifier: Apache-2.0

package config

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"reflect"
	"slices"
	"strings"

	"refdesk/cluster/desk/lazyregexp"
)

const (
	envPrefix  = "REFDESK_"
	fileSuffix = "_FILE"
)

// EnvName returns the environment variable that sets a dotted key.
func EnvName(key string) string {
	return envPrefix + strings.ToUpper(strings.ReplaceAll(key, ".", "_"))
}

// EnvValue is a configuration value from the environment.
type EnvValue struct{ Variable, Key, Value string }

// Override returns the value as an argument for Set. Quotes in strings are taken literally.
func (e EnvValue) Override() string {
	if keyType(e.Key).Kind() == reflect.String {
		return e.Key + "=" + quote(e.Value)
	}
	return e.Key + "=" + e.Value
}

// FromEnv extracts the configuration values from environ, which has the form of os.Environ.
// Variables that look like misspelled keys are returned in unknown. err is of type Problems.
func FromEnv(environ []string) (values []EnvValue, unknown Problems, err error) {
	var problems Problems
	for _, entry := range slices.Sorted(slices.Values(environ)) {
		name, value, _ := strings.Cut(entry, "=")
		key, fromFile := envKey(name)
		if key == "" {
			if !serviceLink().MatchString(entry) {
				unknown = append(unknown, misspelledEnv(name)...)
			}
			continue
		}

		// Compose passes unset variables as empty ones, and only strings and lists can be empty.
		value = strings.TrimSpace(value)
		kind := keyType(key).Kind()
		canBeEmpty := !fromFile && (kind == reflect.String || kind == reflect.Slice)
		if value == "" && !canBeEmpty {
			continue
		}

		e := EnvValue{Variable: name, Key: key, Value: value}
		if err := e.resolve(fromFile, values); err != nil {
			problems = append(problems, Problem{File: name, Key: key, Text: err.Error()})
			continue
		}
		values = append(values, e)
	}
	return values, unknown, problems.Err()
}

// resolve reads the value from its file if fromFile is set, and checks its type.
func (e *EnvValue) resolve(fromFile bool, earlier []EnvValue) (err error) {
	for _, other := range earlier {
		if other.Key == e.Key && other.Value != "" {
			return fmt.Errorf("%s is set too; use only one of them", other.Variable)
		}
	}

	if fromFile {
		e.Value, err = readEnvFile(e.Value, keyType(e.Key).Kind() == reflect.Slice)
		if err != nil {
			return err
		}
	}

	if p, invalid := errors.AsType[Problem](Set(new(Default()), e.Override())); invalid {
		return errors.New(p.Text)
	}
	return nil
}

// WithoutEnv returns environ without the variables that set configuration keys.
func WithoutEnv(environ []string) []string {
	return slices.DeleteFunc(slices.Clone(environ), func(entry string) bool {
		name, _, _ := strings.Cut(entry, "=")
		key, _ := envKey(name)
		return key != ""
	})
}

var peerVariable = lazyregexp.New(`^REFDESK_CLUSTER_PEERS_([A-Z0-9_-]+)_(ADDRESS|URL)$`)

// envKey returns the key that a variable sets, or "". fromFile means that the variable names a file
// that contains the value.
func envKey(name string) (key string, fromFile bool) {
	if !strings.HasPrefix(name, envPrefix) {
		return "", false
	}

	name = strings.Replace(name, envPrefix+"CLOCK_", envPrefix+"CLOCKS_", 1)
	if m := peerVariable().FindStringSubmatch(name); m != nil {
		return strings.ToLower("cluster.peers." + strings.ReplaceAll(m[1], "_", "-") + "." + m[2]), false
	}
	for _, key := range Keys() {
		if EnvName(key) == name {
			return key, false
		}
	}

	base, ok := strings.CutSuffix(name, fileSuffix)
	if !ok || strings.HasSuffix(base, fileSuffix) {
		return "", false
	}

	// REFDESK_TLS_KEY_FILE names the key file itself, not a file that contains its path.
	key, _ = envKey(base)
	return key, !isPathKey(key)
}

func isPathKey(key string) (found bool) {
	c := Config{Mail: Mail{DKIMKeys: []string{""}}}
	c.eachFile(func(k string, _ *string) { found = found || k == key })
	return found
}

// serviceLink matches the variables that Kubernetes sets for each service in the namespace, such as
// REFDESK_XMPP_SERVICE_HOST and REFDESK_XMPP_PORT=tcp://… for one called refdesk-xmpp.
var serviceLink = lazyregexp.New(`^\w+_(SERVICE_(HOST|PORT\w*)=|PORT=(tcp|udp|sctp)://|PORT_\d+_(TCP|UDP|SCTP))`)

// misspelledEnv reports an unknown variable that is in a known section or close to a known name.
// Others are ignored, because deployment scripts use the prefix too.
func misspelledEnv(name string) Problems {
	if !strings.HasPrefix(name, envPrefix) {
		return nil
	}

	var names []string
	suspect := false
	for _, key := range Keys() {
		section, _, _ := strings.Cut(key, ".")
		names = append(names, EnvName(key))
		suspect = suspect || strings.HasPrefix(name, EnvName(section+".")) || editDistance(name, EnvName(key)) <= 2
	}
	if !suspect {
		return nil
	}

	text := "unknown environment variable"
	if similar := ClosestName(name, names); similar != "" {
		text += "; did you mean " + similar + "?"
	}
	return Problems{{Key: name, Text: text, Unknown: true}}
}

// readEnvFile returns the first line of a file or, for a list, its lines as a TOML array.
func readEnvFile(file string, list bool) (string, error) {
	f, err := os.Open(file)
	if err != nil {
		return "", err
	}

	content, err := io.ReadAll(io.LimitReader(f, maxFileSize+1))
	if err := errors.Join(err, f.Close()); err != nil {
		return "", err
	}
	if len(content) > maxFileSize {
		return "", fmt.Errorf("%s is larger than 1 MiB", file)
	}

	content = bytes.TrimSpace(decodeBOM(content))
	if len(content) == 0 {
		return "", fmt.Errorf("%s is empty", file)
	}
	if !list {
		return Secret(content), nil
	}

	var items []string
	for line := range strings.Lines(string(content)) {
		if item := strings.TrimSpace(line); item != "" {
			items = append(items, quote(item))
		}
	}
	return "[" + strings.Join(items, ", ") + "]", nil
}

// ReadWithEnv is like Read, with the values in environ taking precedence over the file.
func ReadWithEnv(file string, environ []string) (Config, Problems, error) {
	values, misspelled, err := FromEnv(environ)
	if err != nil {
		return Config{}, nil, err
	}

	var overrides []string
	variables := map[string]string{}
	for _, e := range values {
		overrides = append(overrides, e.Override())
		variables[e.Key] = e.Variable
	}

	c, unknown, err := Read(file, overrides...)
	problems, _ := errors.AsType[Problems](err)
	for i, p := range problems {
		if name := variables[p.Key]; name != "" && p.invalidValue {
			problems[i].File = name
			problems[i].Line = 0
		}
	}
	return c, append(unknown, misspelled...), err
}
