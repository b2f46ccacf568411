// SPDX-License-Identifier: Apache-2.0

package meaning

import (
	"math"
	"sync"
)

// Topics is a probability distribution over library topics. It separates questions that have
// similar embeddings but need different answers, such as booking a room, cancelling the booking and
// finding the room occupied. Each element is the square root of a probability, scaled to 255.
type Topics []uint8

// softmaxScale is the inverse temperature of the softmax. It must match the value used in training.
const softmaxScale = 15

var topicDirections = sync.OnceValue(func() []Direction {
	all := make([]Direction, topics.numWords)
	for row := range all {
		var v Vector
		topics.add(&v, row)
		all[row] = v.Direction()
	}
	return all
})

// Topics returns the topic distribution of d. familiarity is the cosine similarity to the nearest
// topic, which shows how well the table covers the subject.
func (d *Direction) Topics() (t Topics, familiarity float64) {
	all := topicDirections()
	odds := make([]float64, len(all))
	sum := 0.0
	for i := range all {
		cosine := d.Cosine(&all[i])
		odds[i] = math.Exp(softmaxScale * cosine)
		sum += odds[i]
		familiarity = max(familiarity, cosine)
	}

	t = make(Topics, len(all))
	for i, x := range odds {
		t[i] = uint8(math.Round(255 * math.Sqrt(x/sum)))
	}
	return t, familiarity
}

// Overlap returns the Bhattacharyya coefficient of two distributions, from 0 (disjoint) to about 1
// (identical).
func (t Topics) Overlap(other Topics) float64 {
	sum := 0
	for i, x := range t {
		sum += int(x) * int(other[i])
	}
	return float64(sum) / (255 * 255)
}
