// SPDX-License-Identifier: Apache-2.0

package stafftext

// mapSlice returns the result of applying f to each element.
func mapSlice[T, U any](all []T, f func(T) U) (out []U) {
	for _, x := range all {
		out = append(out, f(x))
	}
	return out
}
