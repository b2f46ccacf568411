// SPDX-License-Identifier: Apache-2.0

package desk

// PutNewChat stores a chat without running commands, which lets a benchmark fill a store quickly.
func PutNewChat(tx Tx, c *Chat) { tx.Put(c.table(), string(c.key()), encode(nil, c), nil, c.entries()) }
