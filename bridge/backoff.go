// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"math/rand/v2"
	"time"
)

// maxQueueAge is how long a message is retried before it fails.
const maxQueueAge = 72 * time.Hour

// backoff returns the delay after a message's nth failure. Temporary failures are often
// greylisting, which ends within a minute. Others tend to last for hours.
func backoff(n uint64) time.Duration {
	steps := []time.Duration{
		30 * time.Second, time.Minute, 2 * time.Minute, 5 * time.Minute, 15 * time.Minute, 30 * time.Minute, time.Hour,
	}
	return jitter(steps[min(n, uint64(len(steps)-1))])
}

// accountBackoff returns how long to pause an account after its nth consecutive failure. An outage
// may end at any moment, but retrying a wrong password can get the account locked.
func accountBackoff(n int, lasting bool) time.Duration {
	if lasting {
		return jitter(5 * time.Minute)
	}
	return jitter(min(time.Second<<min(n, 10), 40*time.Second))
}

// quotaPause is the pause after reaching the daily sending limit. Providers count failed attempts
// too.
const quotaPause = 15 * time.Minute

// jitter varies d by ±10%, so that desks do not retry in lockstep.
func jitter(d time.Duration) time.Duration {
	return d - d/10 + rand.N(d/5+1)
}
