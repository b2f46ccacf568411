// SPDX-License-Identifier: Apache-2.0

package wording

// AfterUpgrade says when a feature above the desk's feature level becomes available.
const AfterUpgrade = "once all nodes are upgraded and none is on hold"
