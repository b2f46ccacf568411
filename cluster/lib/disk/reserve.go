// SPDX-License-Identifier: Apache-2.0

package disk

// SmallFile is the size in bytes up to which a file is still stored on a disk that is low on space.
// It covers emails without large attachments.
const SmallFile = 1 << 20

// SmallFileReserve returns how many bytes a small file must leave free, given the Raft log's reserve.
// The margin lets staff sign in and delete data after a flood of email.
func SmallFileReserve(reserve int64) int64 { return reserve + reserve/4 }
