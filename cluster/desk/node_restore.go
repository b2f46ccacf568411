// SPDX-License-Identifier: Apache-2.0

package desk

import "strings"

// RestoreGap is how many event sequence numbers a restore skips. It exceeds what the old desk can
// have used since its last backup, so that no number is reused.
const RestoreGap = 1_000_000

// restoreNumberGap is how many chat and ticket numbers a restore or a forced recovery skips, because
// patrons still quote the numbers of lost tickets. Tokens do not rely on it; see Fork.
const restoreNumberGap = 10_000

// DeskID returns the desk's id; "" if it has none yet. A restored desk gets another id.
func DeskID(src ReadTx) string { return settingOf(src, idSetting) }

// DeskIDCommand returns the command that sets the desk's id.
func DeskIDCommand(id string) *SetSetting {
	return &SetSetting{Setting: Setting{Name: idSetting, Value: id}}
}

// ResetAfterRestore turns a state restored from a backup into a new desk. It sets a new ID, starts
// the next epoch, and advances Seq and the chat and ticket numbers past any that the old desk can
// have used. It ends all sessions and removes all nodes, as if they had gone down at the time of
// the last command. Accounts, patron and email tokens, Message-IDs and keys stay valid.
func ResetAfterRestore(tx Tx, id string) error {
	s := &state{tx: tx, meta: loadMeta(tx)}
	s.now = s.meta.Last
	s.env = Envelope{Request: Request{Actor: Actor{Kind: AdminKind, ID: "restore"}}, Stamp: s.now}

	put(s, &RecordFork(tx, id).Setting)
	s.putSetting(formerURLsSetting, strings.Join(PublicURLs(tx), " "))

	s.meta.Epoch++
	s.meta.Seq += RestoreGap
	s.meta.Number += restoreNumberGap
	put(s, &Setting{Name: idSetting, Value: id})

	for _, o := range find[Session](s, Range{Index: byNode}) {
		s.endSession(o, ValueLost)
	}

	for _, chat := range find[Chat](s, Range{Index: byNode}) {
		for _, node := range chat.Attached {
			if current := get[Chat](s, chatKey(chat.Number)); current != nil { // the index lists a chat once per node
				s.detach(current, node)
			}
		}
	}

	for _, w := range find[WebSession](s, Range{}) {
		s.endWebSessions(w.Account)
	}

	s.dropQueueNotices()
	s.doubtQueuedSMS()
	s.markSMSGap()
	removeAll[Node](s, Range{})
	removeAll[AlertTargets](s, Range{})
	removeAll[joinToken](s, Range{})  // issued by the old desk
	removeAll[ca](s, Range{})         // old nodes hold its certificates, and node IDs may be reused
	remove(s, &BackupStatus{})        // describes the old desk
	if k := keyChange(tx); k != nil { // there are no nodes to wait for
		k.Done = s.now
		put(s, k)
	}

	s.emit(Event{Kind: SettingChanged, Value: idSetting})
	s.finish()
	return tx.Err()
}
