// SPDX-License-Identifier: Apache-2.0

package minilm

// matrix is a row-major matrix, or a view into one.
type matrix struct {
	data   []float32
	stride int // distance between rows
}

func newMatrix(rows, columns int) matrix { return matrix{make([]float32, rows*columns), columns} }

func (m matrix) row(i int) []float32 { return m.data[i*m.stride:][:m.stride] }

// from returns the view that starts at the given element.
func (m matrix) from(row, column int) matrix { return matrix{m.data[row*m.stride+column:], m.stride} }

// A tile fills twelve of AVX2's sixteen registers.
const tileRows, tileColumns = 6, 16

// kernel sets the first tile of c to the product of a (tileRows × depth) and b (depth × tileColumns).
type kernel func(c, a, b matrix, depth int)

// multiply sets c to the product of a (rows × depth) and b (depth × columns). It rounds rows and
// columns up to whole tiles, for which the matrices must have room.
func (k kernel) multiply(c, a, b matrix, rows, depth, columns int) {
	for j := 0; j < columns; j += tileColumns {
		for i := 0; i < rows; i += tileRows {
			k(c.from(i, j), a.from(i, 0), b.from(0, j), depth)
		}
	}
}

// portableKernel computes eight sums at a time, so that they stay in registers.
func portableKernel(c, a, b matrix, depth int) {
	for i := range tileRows {
		for j := 0; j < tileColumns; j += 8 {
			var s0, s1, s2, s3, s4, s5, s6, s7 float32
			offset := j
			for _, x := range a.from(i, 0).data[:depth] {
				y := b.data[offset : offset+8 : offset+8]
				s0 += x * y[0]
				s1 += x * y[1]
				s2 += x * y[2]
				s3 += x * y[3]
				s4 += x * y[4]
				s5 += x * y[5]
				s6 += x * y[6]
				s7 += x * y[7]
				offset += b.stride
			}
			*(*[8]float32)(c.from(i, j).data) = [8]float32{s0, s1, s2, s3, s4, s5, s6, s7}
		}
	}
}

// linear is a fully connected layer.
type linear struct {
	panels []matrix // each has the weights of tileColumns outputs, with one row per input
	bias   []float32
}

// newLinear takes weights with one row per output. It rearranges them in place, so that a kernel
// reads them sequentially.
func newLinear(weights, bias []float32) linear {
	l := linear{bias: bias}
	original := newMatrix(tileColumns, len(weights)/len(bias))
	for len(weights) > 0 {
		size := copy(original.data, weights)
		for output := range tileColumns {
			for input, w := range original.row(output) {
				weights[input*tileColumns+output] = w
			}
		}

		l.panels = append(l.panels, matrix{weights[:size], tileColumns})
		weights = weights[size:]
	}
	return l
}

// apply computes the first n rows of out from those of in.
func (l linear) apply(k kernel, out, in matrix, n int) {
	for i, panel := range l.panels {
		k.multiply(out.from(0, i*tileColumns), in, panel, n, in.stride, tileColumns)
	}
	for i := range n {
		add(out.row(i), l.bias)
	}
}

func add(sum, x []float32) {
	for i, v := range x[:len(sum)] {
		sum[i] += v
	}
}

func scale(x []float32, factor float64) {
	f := float32(factor)
	for i := range x {
		x[i] *= f
	}
}

// Dot returns the dot product of two vectors of equal length. For embeddings, that is their cosine.
func Dot(a, b []float32) float64 {
	var sum float32
	for i, v := range b[:len(a)] {
		sum += a[i] * v
	}
	return float64(sum)
}
