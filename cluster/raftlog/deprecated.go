// SPDX-License-Identifier: Apache-2.0

package raftlog

// Rejoin is advice for errors about unrecoverable node data.
//
// Deprecated: Use ReplaceAdvice. The directory may hold the last copy of the data.
const Rejoin = "empty the directory and rejoin the cluster with a new ID, or restore a backup"
