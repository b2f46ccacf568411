// SPDX-License-Identifier: Apache-2.0

package api

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"fmt"
	"net/http"
	"strconv"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web"
)

const (
	idempotencyHeader = "Idempotency-Key"
	maxIdempotencyKey = 255 // bytes
	commitTimeout     = 15 * time.Second
)

// idempotencyID returns the ID under which the request's command is deduplicated, or "" if the
// client chose none. It is a hash, because clients build their keys from patrons' data.
func (c *call) idempotencyID() (string, error) {
	value := c.r.Header.Get(idempotencyHeader)
	switch {
	case value == "":
		return "", nil
	case len(value) > maxIdempotencyKey:
		return "", web.Invalid(idempotencyHeader, fmt.Sprintf("The limit is %d bytes.", maxIdempotencyKey))
	}
	return fmt.Sprintf("%x", sha256.Sum256([]byte(c.r.Pattern+" "+value))), nil
}

// commit commits a command as the request's key. Without an id, only the cluster's own retries are
// deduplicated.
func (c *call) commit(ctx context.Context, id string, command desk.Command) (desk.Result, error) {
	ctx, cancel := context.WithTimeout(ctx, commitTimeout)
	defer cancel()

	key := desk.IdempotencyKey{Kind: "api", Principal: c.key.Hash, ID: cmp.Or(id, rand.Text())}
	return c.Store.Do(ctx, desk.Request{Actor: c.key.Actor(), Key: key, Command: command})
}

// respondCreated responds with 201, which a retry gets too.
func (c *call) respondCreated(result desk.Result, body any) error {
	c.w.Header().Set("Idempotent-Replayed", strconv.FormatBool(result.Replayed))
	return c.respond(http.StatusCreated, body)
}
