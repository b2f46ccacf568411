// SPDX-License-Identifier: Apache-2.0

//go:build !linux

package disk

import "os"

// syncRange does nothing: only Linux can write out a part of a file. The fsync that follows does
// all the work.
func syncRange(*os.File, int64, int64) {}
