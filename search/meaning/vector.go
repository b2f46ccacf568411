// SPDX-License-Identifier: Apache-2.0

package meaning

import "math"

// Dims is the number of dimensions of a vector.
const Dims = 128

// Vector is the embedding of a word or text. Its length reflects how informative the word is: about
// 1 for "microfilm", and near 0 for "please".
type Vector [Dims]float32

// Add adds a multiple of another vector.
func (v *Vector) Add(other *Vector, factor float64) {
	for i := range v {
		v[i] += float32(factor) * other[i]
	}
}

// Length returns the Euclidean norm of v.
func (v *Vector) Length() float64 {
	var sum float32
	for _, x := range v {
		sum += x * x
	}
	return math.Sqrt(float64(sum))
}

// Direction is a normalized Vector, quantized to one byte per dimension.
type Direction [Dims]int8

// directionScale is the norm of a Direction. At this scale only components over six times the
// typical size are clipped.
const directionScale = 240

// Direction normalizes and quantizes v. The zero vector yields the zero Direction, whose similarity
// to everything is 0.
func (v *Vector) Direction() (d Direction) {
	if length := v.Length(); length > 0 {
		for i, x := range v {
			d[i] = int8(max(-127, min(127, math.Round(float64(x)/length*directionScale))))
		}
	}
	return d
}

// Cosine returns the cosine similarity of two directions: about 1 for the same meaning, and about 0
// for unrelated texts.
func (d *Direction) Cosine(other *Direction) float64 {
	var sum int32
	for i := 0; i < Dims; i += 4 {
		sum += int32(d[i])*int32(other[i]) + int32(d[i+1])*int32(other[i+1]) +
			int32(d[i+2])*int32(other[i+2]) + int32(d[i+3])*int32(other[i+3])
	}
	return float64(sum) / (directionScale * directionScale)
}
