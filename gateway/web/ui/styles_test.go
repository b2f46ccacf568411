// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var (
	cssComment = regexp.MustCompile(`(?s)/\*.*?\*/`)
	cssImport  = regexp.MustCompile(`@import "([^"]+)" layer\((\w+)\)`)
	cssClass   = regexp.MustCompile(`\.([a-z][a-z0-9-]*)`)
	cssAlone   = regexp.MustCompile(`^\.([a-z][a-z0-9-]*)$`)
)

// selectors returns a style sheet's top-level selectors, and all of its selectors.
func selectors(css string) (outer, all []string) {
	var open []bool // for each block that has begun, whether it is a rule's
	head, brackets := "", 0
	var list []string
	for _, c := range cssComment.ReplaceAllString(css, "") {
		switch {
		case c == '{':
			list = append(list, strings.TrimSpace(head))
			rule := !strings.HasPrefix(list[0], "@")
			if rule {
				all = append(all, list...)
				if !slices.Contains(open, true) {
					outer = append(outer, list...)
				}
			}

			open = append(open, rule)
			head = ""
			list = nil
		case c == '}':
			open = open[:len(open)-1]
			head = ""
			list = nil
		case c == ';':
			head, list = "", nil
		case c == ',' && brackets == 0:
			head, list = "", append(list, strings.TrimSpace(head))
		default:
			brackets += strings.Count(string(c), "(") - strings.Count(string(c), ")")
			head += string(c)
		}
	}

	return outer, all
}

// styleFaults says where style sheets break the rule that staff.css states. parts names the sheets
// that are parts.
func styleFaults(sheets map[string]string, parts []string) (faults []string) {
	defined := map[string]string{}
	for file, css := range sheets {
		outer, _ := selectors(css)
		name := strings.TrimSuffix(filepath.Base(file), ".css")
		for _, s := range outer {
			if m := cssAlone.FindStringSubmatch(s); m != nil {
				if other := defined[m[1]]; other != "" && other != file {
					faults = append(faults, s+" is defined by "+min(file, other)+" and by "+max(file, other))
				}
				defined[m[1]] = file
			}

			scoped := regexp.MustCompile(`^((:is\()?\[data-page|((html|body):has\()?\.` + name + `\b)`)
			if slices.Contains(parts, file) && !scoped.MatchString(s) {
				faults = append(faults, s+" in "+file+" reaches beyond its part")
			}
		}
	}

	return faults
}

func read(t *testing.T, path string) string {
	t.Helper()
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}

// staffStyles returns the sheets that staff.css is made of, and which of them are parts.
func staffStyles(t *testing.T) (sheets map[string]string, parts []string) {
	sheets = map[string]string{}
	for _, m := range cssImport.FindAllStringSubmatch(read(t, "src/staff/staff.css"), -1) {
		file := filepath.Join("src/staff", m[1])
		switch m[2] {
		case "base", "devices": // these are meant to be overridden, and to override
			continue
		case "parts":
			parts = append(parts, file)
		}
		sheets[file] = read(t, file)
	}

	return sheets, parts
}

// No CSS class is defined in two files, and a component's rules apply only inside it.
func TestStylesAreScoped(t *testing.T) {
	sheets, parts := staffStyles(t)
	for _, fault := range styleFaults(sheets, parts) {
		t.Errorf("CSS rule is not scoped: %s", fault)
	}

	sheets["menu.css"] = `.menu { .steps { gap: 0 } } @media print { .menu-head, .steps { display: flex } }`
	want := []string{".steps in menu.css reaches beyond its part", ".steps is defined by menu.css and by src/staff/text.css"}
	if got := slices.Sorted(slices.Values(styleFaults(sheets, append(parts, "menu.css")))); !slices.Equal(got, want) {
		t.Errorf("with a sheet that breaks the rule: %q", got)
	}
}

// Every class in the staff stylesheets is used by a template, a script or Go code.
func TestStylesAreUsed(t *testing.T) {
	var users strings.Builder
	for _, pattern := range []string{"templates/staff/*.html", "src/*/*.ts", "../staff/*/*.go", "../../../bridge/mail/*.go"} {
		files, err := filepath.Glob(pattern)
		if err != nil {
			t.Fatal(err)
		}
		for _, file := range files {
			if !strings.HasSuffix(file, ".test.ts") {
				users.WriteString(read(t, file))
			}
		}
	}

	words := map[string]bool{}
	for _, word := range regexp.MustCompile(`[a-z][a-z0-9-]*`).FindAllString(users.String(), -1) {
		words[word] = true
	}

	sheets, _ := staffStyles(t)
	for file, css := range sheets {
		_, all := selectors(css)
		for _, m := range cssClass.FindAllStringSubmatch(strings.Join(all, " "), -1) {
			if !words[m[1]] && !strings.Contains(file, "shared") {
				t.Errorf("%s: nothing has the class %s", file, m[1])
			}
		}
	}
}
