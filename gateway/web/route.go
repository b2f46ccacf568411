// SPDX-License-Identifier: Apache-2.0

package web

import (
	"net/http"
	"time"

	"refdesk/gateway/limit"
)

// Route is a row of a route table: a handler and the limits that are enforced before it runs.
type Route struct {
	Pattern string // as for http.ServeMux
	Body    BodyLimit
	Rate    *limit.Buckets // requests per network
	Handler http.Handler

	// Authenticated means that Handler rejects anonymous requests before it reads their bodies.
	// Such a route needs no Rate, which visitors on the staff's network could use up.
	Authenticated bool
}

// PublicRoute returns a route that anonymous clients can reach.
func PublicRoute(pattern string, body BodyLimit, rate *limit.Buckets, h http.HandlerFunc) Route {
	return Route{Pattern: pattern, Body: body, Rate: rate, Handler: h}
}

// HighRateLimit returns a rate limit for cheap requests, and for handlers that have stricter limits of
// their own. It leaves room for a campus behind one IP address, even if that is not configured.
func HighRateLimit() *limit.Buckets { return limit.NewBuckets(time.Second/2000, 10_000) }

// PageRateLimit returns a rate limit for requests that render a page or transfer a file.
func PageRateLimit() *limit.Buckets { return limit.NewBuckets(time.Second/100, 1000) }

// LowRateLimit returns a rate limit for requests that are expensive or rare.
func LowRateLimit() *limit.Buckets { return limit.NewBuckets(time.Second, 60) }

// Mux routes the requests for one host name.
type Mux struct {
	server *Server
	routes http.ServeMux
}

// Mount registers routes. It panics if a route lacks a limit, as http.ServeMux does for an invalid
// pattern, so every test that starts the server fails.
func (m *Mux) Mount(routes ...Route) {
	for _, route := range routes {
		if route.Body.Max <= 0 {
			panic("web: route " + route.Pattern + " has no body limit")
		}
		if route.Rate == nil && !route.Authenticated {
			panic("web: route " + route.Pattern + " has no rate limit")
		}

		m.routes.HandleFunc(route.Pattern, func(w http.ResponseWriter, r *http.Request) {
			// If the Body of its own request is replaced, net/http tries to drain an unread body before
			// it responds, while this client is still waiting for "100 Continue".
			if r.Header.Get("Expect") != "" {
				r = r.WithContext(r.Context())
			}

			if err := m.server.enforceLimits(w, r, route); err != nil {
				m.server.WriteProblem(w, r, err)
				return
			}
			route.Handler.ServeHTTP(w, r)
		})
	}
}

func (s *Server) enforceLimits(w http.ResponseWriter, r *http.Request, route Route) error {
	if route.Rate != nil {
		network := s.NetworkOf(r)
		if ok, wait := route.Rate.TakeShare(network.Key, network.Share); !ok {
			return Throttled(wait, "Too many requests come from this network. Please try again in a moment.")
		}
	}
	return s.limitBody(w, r, route.Body)
}
