// SPDX-License-Identifier: Apache-2.0

package desk

// MailQueuedAt returns when an outgoing email was queued, or 0 if it does not exist. deleted means
// that it did exist. Nodes only.
func (r Reader) MailQueuedAt(id uint64) (at Time, deleted bool) {
	if !r.require(NodeOperations) {
		return 0, false
	}

	if m := load[MailOut](r.src, (&MailOut{ID: id}).key()); m != nil {
		return m.QueuedAt, false
	}
	return 0, id <= loadMeta(r.src).Mail
}
