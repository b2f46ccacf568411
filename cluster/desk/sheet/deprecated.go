// SPDX-License-Identifier: Apache-2.0

package sheet

// Plain is the former name of EscapeFormulas.
//
// Deprecated: Use EscapeFormulas.
func Plain(cell string) string {
	return EscapeFormulas(cell)
}

// ReadApart is the former name of UseSandbox.
//
// Deprecated: Use UseSandbox.
func ReadApart(program string) {
	UseSandbox(program)
}

// Shortened is the former name of IsScientific.
//
// Deprecated: Use IsScientific.
func Shortened(cell string) bool {
	return IsScientific(cell)
}
