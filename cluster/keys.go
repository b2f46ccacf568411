// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"context"
	"errors"
)

// FetchKey asks the other nodes for the desk key with the given hex SHA-256.
func (c *Cluster) FetchKey(ctx context.Context, hash string) ([]byte, error) {
	if c.port == nil {
		return nil, errors.New("there is no other node that has the key")
	}
	return c.port.FetchKey(ctx, hash)
}

// TrustCAs sets the PEM-encoded CA certificates that this node trusts besides its own CA.
func (c *Cluster) TrustCAs(others ...[]byte) error {
	if c.port == nil {
		return nil
	}
	return c.port.TrustCAs(others...)
}
