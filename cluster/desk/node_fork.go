// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// forkPrefix + Fork.ID names the setting that stores a fork. Settings exist at every feature level,
// so the backup of any release can be given one.
const forkPrefix = "fork."

// Fork is a point at which a restore or a forced recovery abandoned part of the desk's history. The
// lost history may have issued any number after it, so tokens for those are signed with the ID.
type Fork struct {
	ID     string // random
	Epoch  uint64 // the epoch that ended
	Number uint64 // last chat or ticket before the fork
	Mail   uint64 // last outgoing email before the fork
}

// Forks returns the desk's forks, oldest first.
func Forks(src ReadTx) []Fork {
	var forks []Fork
	for _, x := range scan[Setting](src, Range{Prefix: forkPrefix}) {
		f := Fork{ID: strings.TrimPrefix(x.Name, forkPrefix)}
		if _, err := fmt.Sscan(x.Value, &f.Epoch, &f.Number, &f.Mail); err != nil {
			src.Fail(fmt.Errorf("setting %s: %w", x.Name, err))
		}
		forks = append(forks, f)
	}

	slices.SortStableFunc(forks, func(a, b Fork) int { return cmp.Compare(a.Epoch, b.Epoch) })
	return forks
}

// RecordFork returns the command that records a fork at the current state. A fork that is already
// recorded under id stays where it is.
func RecordFork(src ReadTx, id string) *SetSetting {
	m := loadMeta(src)
	fork := &Setting{Name: forkPrefix + id, Value: fmt.Sprint(m.Epoch, m.Number, m.Mail)}
	return &SetSetting{Setting: *loadOr(src, fork)}
}
