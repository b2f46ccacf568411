// SPDX-License-Identifier: Apache-2.0

package api

import (
	"net/http"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web"
)

// lastUsePrecision limits how often a key's last use is written to the Raft log.
const lastUsePrecision = time.Minute

// authenticate sets c.key and applies its rate limit.
func (c *call) authenticate() error {
	words := strings.Fields(c.r.Header.Get("Authorization"))
	if len(words) != 2 || !strings.EqualFold(words[0], "Bearer") {
		return unauthorized("Send an API key in the header Authorization: Bearer KEY.")
	}

	ctx := c.r.Context()
	hash := desk.HashAPIKey(words[1])
	lookUp := func(rd desk.Reader) *desk.APIKey { return rd.APIKeyByHash(hash) }
	key, err := desk.Get(ctx, c.Store, c.Node, lookUp)
	if err != nil {
		return err
	}
	if err := c.throttle(key); err != nil {
		return err
	}

	// Catching up makes revocation immediate, and lets clients read their writes on any node.
	if err := c.Store.Sync(ctx); err != nil {
		return err
	}
	if key, err = desk.Get(ctx, c.Store, c.Node, lookUp); err != nil {
		return err
	}

	now := c.Now()
	switch {
	case key == nil:
		return unauthorized("The API key is unknown or has been revoked.")
	case key.Expired(now):
		return unauthorized("The API key expired at " + key.Expires.Std().UTC().Format(time.RFC3339) + ".")
	}

	c.key = key
	if now.Sub(key.LastUsed).Abs() >= lastUsePrecision {
		_, err = c.commit(ctx, "", &desk.UseAPIKey{})
	}
	return err
}

// throttle limits requests per key. Unknown keys (nil) are limited per network instead, so that
// they cannot lock out a valid one.
func (c *call) throttle(key *desk.APIKey) error {
	if key == nil {
		if ok, wait := c.failures.Take(c.Server.NetworkOf(c.r).Key); !ok {
			return web.Throttled(wait, "Too many requests with an unknown API key come from this network.")
		}
	} else if ok, wait := c.requests.Take(key.Hash); !ok {
		return web.Throttled(wait, "An API key can make 600 requests a minute.")
	}
	return nil
}

func unauthorized(detail string) error {
	return web.NewProblem(http.StatusUnauthorized, web.CodeUnauthorized, detail)
}

// department returns the department with an ID, if the key has a scope in it.
func (c *call) department(scope, id string) (*desk.Department, error) {
	id = strings.ToLower(strings.TrimSpace(id))
	if id == "" {
		return nil, web.Invalid("department", "A department is required.")
	}

	d, err := desk.Read(c.r.Context(), c.Store, c.key.Actor(), func(rd desk.Reader) (*desk.Department, error) {
		if id == desk.PracticeDepartment {
			return nil, &desk.Error{Code: desk.NotFound, Field: desk.FieldDepartment}
		}
		return rd.Department(id)
	})
	if err == nil && !c.key.Allows(scope, id) {
		return nil, forbidden("department", "The API key is not valid for this department.")
	}
	return d, err
}
