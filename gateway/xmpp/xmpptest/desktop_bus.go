// SPDX-License-Identifier: Apache-2.0

package xmpptest

import (
	"regexp"
	"strings"
	"testing"
)

// dbusObject is an object on the session bus.
type dbusObject struct {
	tb                testing.TB
	run               func(program string, args ...string) (string, error) // runs a program on the object's session bus
	name, path, iface string
}

// try calls a method with arguments in the text format of GVariant, and returns the result in the
// same format.
func (o dbusObject) try(method string, args ...string) (string, error) {
	return o.run("gdbus", append([]string{
		"call", "--session", "--dest", o.name, "--object-path", o.path, "--method", o.iface + "." + method, "--",
	}, args...)...)
}

// call is like try, but fails the test on error.
func (o dbusObject) call(method string, args ...string) string {
	o.tb.Helper()
	out, err := o.try(method, args...)
	check(o.tb, err)
	return out
}

var variantEscapes = strings.NewReplacer(`\`, `\\`, `'`, `\'`, "\n", `\n`)

// variant formats text as a GVariant string.
func variant(text string) string { return "'" + variantEscapes.Replace(text) + "'" }

var digits = regexp.MustCompile(`\d+`)
