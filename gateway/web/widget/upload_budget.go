// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"io"
	"time"

	"refdesk/gateway/limit"
	"refdesk/gateway/web"
)

// uploadBudget bounds what patrons can put on the desk's disks in a day. It counts bytes as they
// arrive, because announcing a Content-Length costs the sender nothing.
type uploadBudget struct {
	networks *limit.Buckets // KiB, by network
	node     *limit.Buckets // KiB
	maxShare int            // keeps a campus network within half of the node's budget
}

func newUploadBudget(l Limits) *uploadBudget {
	daily := func(megabytes int) *limit.Buckets {
		kib := megabytes << 10
		return limit.NewBuckets(24*time.Hour/time.Duration(kib), kib)
	}
	return &uploadBudget{
		networks: daily(l.NetworkFiles),
		node:     daily(l.AllFiles),
		maxShare: max(l.AllFiles/2/l.NetworkFiles, 1),
	}
}

// take charges a network and the node for kib KiB.
func (b *uploadBudget) take(network web.Network, kib int) error {
	const retry = time.Hour // refills enough for the largest file

	if ok, _ := b.networks.TakeMany(network.Key, min(network.Share, b.maxShare), kib); !ok {
		return web.Throttled(retry, "Many files came from your network today. Please send this one later, or by email.")
	}
	if ok, _ := b.node.TakeMany("", 1, kib); !ok {
		return web.Throttled(retry, "The desk has taken many files today. Please send this one later, or by email.")
	}
	return nil
}

// meter returns a reader that charges for what is read from body. Once the budget is used up, it
// fails with a *web.Problem.
func (b *uploadBudget) meter(body io.ReadCloser, network web.Network) io.ReadCloser {
	return &meteredBody{ReadCloser: body, budget: b, network: network}
}

type meteredBody struct {
	io.ReadCloser
	budget  *uploadBudget
	network web.Network
	unpaid  int   // bytes read but not charged; negative after rounding up to whole KiB
	err     error // set once the budget is used up
}

// Read implements io.Reader.
func (m *meteredBody) Read(b []byte) (int, error) {
	if m.err != nil {
		return 0, m.err
	}

	n, err := m.ReadCloser.Read(b)
	m.unpaid += n
	if m.unpaid <= 0 {
		return n, err
	}

	kib := (m.unpaid + 1023) >> 10
	m.unpaid -= kib << 10
	m.err = m.budget.take(m.network, kib)
	if m.err != nil {
		return 0, m.err
	}
	return n, err
}
