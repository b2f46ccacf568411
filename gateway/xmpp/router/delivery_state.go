// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"

	"refdesk/cluster/desk"
)

// nsDelivery is the account data namespace for facts about earlier deliveries that other nodes need
// too. It holds no message text.
const nsDelivery = "refdesk delivery"

// deliveryState returns an item of nsDelivery, or "".
func (m *member) deliveryState(ctx context.Context, item string) string {
	data, _ := get(ctx, m, func(r desk.Reader) []byte { return r.AccountData(nsDelivery, item) })
	return string(data)
}

// setDeliveryState stores an item of nsDelivery. It reports success.
func (m *member) setDeliveryState(ctx context.Context, item, value string) bool {
	return m.setAccountData(ctx, &desk.SetAccountData{Namespace: nsDelivery, Item: item, Data: []byte(value)})
}

// setAccountData commits a change that no client requested, and waits until this node has applied it.
// It reports success, and does not retry.
func (m *member) setAccountData(ctx context.Context, cmd *desk.SetAccountData) bool {
	result, err := m.r.store.Do(ctx, desk.Request{Actor: m.actor, Command: cmd})
	if err == nil {
		err = m.r.store.WaitApplied(ctx, result.Seq)
	}
	if err != nil {
		m.r.log.Debug("failed to store account data", "staff", m.account, "err", err)
	}
	return err == nil
}
