// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"context"
	"io"
	"net/netip"
	"time"

	"golang.org/x/time/rate"

	"refdesk/cluster/lib/lru"
)

// Each source network has a token bucket. An email costs one token, and one more for every
// bytesPerToken received. An hour's tokens are fewer than the desk's hourly acknowledgements.
const (
	sourceBurst    = 100
	sourceInterval = time.Minute
	bytesPerToken  = 1 << 20
	maxSources     = 10_000
)

// sourceQuotas holds the buckets of recently seen networks. It is safe for concurrent use.
type sourceQuotas struct {
	buckets lru.Cache[netip.Prefix, *rate.Limiter]
}

func newSourceQuotas() sourceQuotas {
	buckets := lru.New[netip.Prefix, *rate.Limiter](maxSources)
	return sourceQuotas{buckets}
}

func (q sourceQuotas) bucket(peer netip.Addr) *rate.Limiter {
	network := networkOf(peer)
	if bucket, ok := q.buckets.Get(network); ok {
		return bucket
	}

	bucket := rate.NewLimiter(rate.Every(sourceInterval), sourceBurst)
	if other, ok, _ := q.buckets.PeekOrAdd(network, bucket); ok {
		return other
	}
	return bucket
}

// admit charges the client for a transaction and reports whether it is within its quota. The
// library's own relay carries everybody's mail and has none.
func (s *session) admit() bool {
	d := s.l.inbox
	peer := s.l.peer(s.conn.Conn().RemoteAddr())
	if s.l.lmtp || s.relay || !isPublic(peer) {
		return true
	}

	s.quota = s.l.quotas.bucket(peer)
	if s.quota.AllowN(d.cfg.Now(), 1) {
		return true
	}
	if s.deferred {
		return false // one DNS check and one log line per session
	}

	if d.cfg.DNS != nil {
		ctx, cancel := context.WithTimeout(s.ctx, dnsTimeout)
		defer cancel()

		if own, err := d.isOwnRelay(ctx, peer); err == nil && own {
			s.relay = true
			s.quota = nil
			return true
		}
	}

	s.deferred = true
	d.cfg.Log.Warn("too much mail from one network; deferring", "network", networkOf(peer))
	return false
}

// meteredReader charges a bucket for the bytes read. It never waits or fails: a bucket in debt
// defers the next email.
type meteredReader struct {
	r      io.Reader
	bucket *rate.Limiter
	now    func() time.Time
	unpaid int
}

func (m *meteredReader) Read(p []byte) (int, error) {
	n, err := m.r.Read(p)
	for m.unpaid += n; m.unpaid >= bytesPerToken; m.unpaid -= bytesPerToken {
		m.bucket.ReserveN(m.now(), 1)
	}
	return n, err
}
