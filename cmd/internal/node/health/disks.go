// SPDX-License-Identifier: Apache-2.0

package health

import (
	"fmt"

	"golang.org/x/sys/unix"

	"refdesk/cluster/lib/disk"
	"refdesk/cluster/membership"
	"refdesk/gateway/wording"
)

// diskState classifies the free space on a node's disk.
type diskState int

const (
	diskOK      diskState = iota
	diskLow               // the node rejects all but small files
	diskVeryLow           // the node rejects all files
	diskFull              // the node rejects all writes
)

// filesReserveFactor is the multiple of the reserve that must be free for a node to accept files.
const filesReserveFactor = 4

// diskStateOf classifies a member's disk, given the reserve in bytes. An unreachable member counts
// as diskOK.
func diskStateOf(m membership.Member, reserve uint64) diskState {
	switch {
	case !m.Up || m.DiskFree == 0 || m.DiskFree >= filesReserveFactor*reserve: // 0 = unknown
		return diskOK
	case m.DiskFree >= uint64(disk.SmallFileReserve(int64(reserve))):
		return diskLow
	case m.DiskFree >= reserve:
		return diskVeryLow
	}
	return diskFull
}

// diskProblems reports a disk that is low on space or full.
func diskProblems(m membership.Member, s diskState) []problem {
	const full = 50e6 // bytes; less would read as 0.0 GB
	const until = " It will reject changes until you free up space."
	name := "The disk on " + m.ID
	p := problem{title: name + " is out of space"}

	switch {
	case s == diskOK:
	case s == diskLow:
		p.title = name + " is running out of space"
		p.text = fmt.Sprintf("%s is filling up: only %s left, so uploads are rejected and emails over %d MB have to wait. Free up space.",
			name, wording.DiskSpace(m.DiskFree), disk.SmallFile>>20)
	case s == diskVeryLow:
		p.title = name + " has no space for email"
		p.text = fmt.Sprintf("%s is filling up: only %s left, so uploads are rejected and all incoming email has to wait. Free up space.",
			name, wording.DiskSpace(m.DiskFree))
	case m.DiskFree < full:
		p.text = name + " is full." + until
	default:
		p.text = fmt.Sprintf("%s is nearly full: only %s left.", name, wording.DiskSpace(m.DiskFree)) + until
	}

	return nonEmpty(p)
}

// dataDirProblems reports a data directory that has become unwritable.
func (m *Monitor) dataDirProblems() []problem {
	err := unix.Access(m.Config.Desk.Dir, unix.W_OK|unix.X_OK)
	if err == nil {
		return nil
	}
	return []problem{{local: true, title: m.Store.NodeID + " can't write its data", text: fmt.Sprintf(
		"The node can't write to its data directory %s (%v), and will stop. Make the service user its owner; refdesk check shows how.", m.Config.Desk.Dir, err)}}
}
