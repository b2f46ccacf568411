// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"time"
)

// ResultUnlisted is the Value of a SetPushDevice whose service is not allowed.
const ResultUnlisted = "unlisted"

const pushRefusalTTL = 7 * 24 * time.Hour

// PushRefusal records that a device last asked for a push service that is not allowed.
type PushRefusal struct {
	Account string `departure:"own"`
	Device  string
	Domain  string
	Expires Time
}

func (p *PushRefusal) table() Table          { return "push-refusal" }
func (p *PushRefusal) key() key              { return pushDeviceKey(p.Account, p.Device) }
func (p *PushRefusal) entries() []IndexEntry { return expiry(p.Expires) }

// PushRefusals lists the recent requests for services that are still not allowed. It is empty while
// XMPP push is off. Nodes only.
func (r Reader) PushRefusals() []*PushRefusal {
	all := scanAuthorized[PushRefusal](r, NodeOperations, Range{})
	allowed := r.PushDomains()
	return slices.DeleteFunc(all, func(p *PushRefusal) bool { return allowed == nil || slices.Contains(allowed, p.Domain) })
}
