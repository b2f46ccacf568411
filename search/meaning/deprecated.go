// SPDX-License-Identifier: Apache-2.0

package meaning

import "refdesk/search/analysis"

// Something is the former name of MinContentWeight.
//
// Deprecated: Use MinContentWeight.
const Something = MinContentWeight

// Kin is the former name of Neighbour.
//
// Deprecated: Use Neighbour.
type Kin = Neighbour

// Says is the former name of Weight.
//
// Deprecated: Use Weight.
func (r Reader) Says(t analysis.Token) float64 { return r.Weight(t) }

// Like is the former name of Cosine.
//
// Deprecated: Use Cosine.
func (d *Direction) Like(other *Direction) float64 { return d.Cosine(other) }
