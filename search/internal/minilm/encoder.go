// SPDX-License-Identifier: Apache-2.0

// Package minilm installs and runs the sentence encoder all-MiniLM-L6-v2, without cgo.
//
// The model is a six-layer BERT with mean pooling. Only files with the pinned checksums are parsed,
// so its dimensions are constants.
package minilm

import (
	"context"
	"math"
	"slices"
)

const (
	dimensions       = 384
	intermediateSize = 1536
	numLayers        = 6
	headSize         = 32
	normEpsilon      = 1e-12

	// maxTokens is the length at which texts are truncated, as they were in the model's training.
	maxTokens = 128
)

// Encoder is a loaded model. It is not safe for concurrent use.
type Encoder struct {
	memory     []byte // holds all weights
	vocabulary vocabulary
	kernel     kernel

	words, positions, tokenTypes matrix
	embeddingNorm                layerNorm
	layers                       [numLayers]layer

	// Buffers with one row per token.
	hidden, queries, keys, values, scores, attended, intermediate, output matrix

	headKeys matrix // the transposed keys of one attention head
}

type layer struct {
	query, key, value, attentionOutput, intermediate, output linear
	attentionNorm, outputNorm                                layerNorm
}

func (e *Encoder) allocateBuffers() {
	const rows = maxTokens + tileRows // kernels compute whole tiles
	for _, m := range []*matrix{&e.hidden, &e.queries, &e.keys, &e.values, &e.attended, &e.output} {
		*m = newMatrix(rows, dimensions)
	}
	e.scores = newMatrix(rows, maxTokens)
	e.intermediate = newMatrix(rows, intermediateSize)
	e.headKeys = newMatrix(headSize, maxTokens)
}

// Encode returns the embedding of text, which has unit length. It fails only if ctx ends.
func (e *Encoder) Encode(ctx context.Context, text string) ([]float32, error) {
	tokens := e.vocabulary.tokenize(text)
	n := len(tokens)
	for i, token := range tokens {
		copy(e.hidden.row(i), e.words.row(token))
		add(e.hidden.row(i), e.tokenTypes.row(0))
	}
	e.embeddingNorm.addAndNormalize(e.hidden, e.positions, n)

	for i := range e.layers {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		e.selfAttention(&e.layers[i], n)
		e.feedForward(&e.layers[i], n)
	}

	pooled := make([]float32, dimensions)
	for i := range n {
		add(pooled, e.hidden.row(i))
	}
	scale(pooled, 1/math.Sqrt(Dot(pooled, pooled)))
	return pooled, nil
}

// selfAttention applies the first half of a layer to the hidden states of n tokens.
func (e *Encoder) selfAttention(l *layer, n int) {
	l.query.apply(e.kernel, e.queries, e.hidden, n)
	l.key.apply(e.kernel, e.keys, e.hidden, n)
	l.value.apply(e.kernel, e.values, e.hidden, n)
	scale(e.queries.data[:n*dimensions], 1/math.Sqrt(headSize))

	for head := 0; head < dimensions; head += headSize {
		for token := range n {
			for i, v := range e.keys.row(token)[head : head+headSize] {
				e.headKeys.row(i)[token] = v
			}
		}

		e.kernel.multiply(e.scores, e.queries.from(0, head), e.headKeys, n, headSize, n)
		for token := range n {
			softmax(e.scores.row(token)[:n])
		}
		e.kernel.multiply(e.attended.from(0, head), e.scores, e.values.from(0, head), n, n, headSize)
	}

	l.attentionOutput.apply(e.kernel, e.output, e.attended, n)
	l.attentionNorm.addAndNormalize(e.hidden, e.output, n)
}

// feedForward applies the second half of a layer.
func (e *Encoder) feedForward(l *layer, n int) {
	l.intermediate.apply(e.kernel, e.intermediate, e.hidden, n)
	gelu(e.intermediate.data[:n*intermediateSize])
	l.output.apply(e.kernel, e.output, e.intermediate, n)
	l.outputNorm.addAndNormalize(e.hidden, e.output, n)
}

type layerNorm struct{ weight, bias []float32 }

// addAndNormalize adds the first n rows of residual to x, and normalizes each.
func (l layerNorm) addAndNormalize(x, residual matrix, n int) {
	for token := range n {
		row := x.row(token)
		add(row, residual.row(token))

		var sum float32
		for _, v := range row {
			sum += v
		}
		mean := sum / dimensions
		for i := range row {
			row[i] -= mean
		}

		factor := float32(1 / math.Sqrt(Dot(row, row)/dimensions+normEpsilon))
		for i, v := range row {
			row[i] = v*factor*l.weight[i] + l.bias[i]
		}
	}
}

// minExponent keeps softmax from producing subnormal numbers, which are very slow to multiply.
const minExponent = -40

func softmax(x []float32) {
	highest := slices.Max(x)
	sum := 0.0
	for i, v := range x {
		exp := math.Exp(float64(max(v-highest, minExponent)))
		x[i] = float32(exp)
		sum += exp
	}
	scale(x, 1/sum)
}

// The table normalCDF covers -cdfRange to cdfRange, with cdfSteps entries per unit.
const cdfRange, cdfSteps = 6, 256

var normalCDF = func() (table [2*cdfRange*cdfSteps + 2]float32) {
	for i := range table {
		x := float64(i)/cdfSteps - cdfRange
		table[i] = float32((1 + math.Erf(x/math.Sqrt2)) / 2)
	}
	return table
}()

// gelu applies the activation function. It interpolates, because math.Erf is too slow.
func gelu(x []float32) {
	for i, v := range x {
		if v <= -cdfRange {
			x[i] = 0
		} else if v < cdfRange {
			position := (v + cdfRange) * cdfSteps
			j := int(position)
			x[i] = v * (normalCDF[j] + (position-float32(j))*(normalCDF[j+1]-normalCDF[j]))
		}
	}
}
