// SPDX-License-Identifier: Apache-2.0

package web

import (
	"net"
	"net/http"
	"slices"
	"strconv"
	"strings"
)

// policySources returns the two lists of the Content-Security-Policy of patrons' pages that depend on the configuration: which
// pages may frame them, and where they may connect to (every node, over HTTP and WebSocket).
func policySources(origins map[string]bool) (embed, connect string) {
	var frames, targets []string
	for o := range origins {
		frames = append(frames, o)
		targets = append(targets, o, "ws"+strings.TrimPrefix(o, "http"))
	}
	slices.Sort(frames)
	slices.Sort(targets)
	return strings.Join(append([]string{"'self'"}, frames...), " "), strings.Join(append([]string{"'self'"}, targets...), " ")
}

// fileSources lists the files host at the port of each node and the one that they share, for img-src: pictures in chats are loaded from there.
func fileSources(cfg Config) string {
	var out []string
	for _, u := range nodesUnder(cfg.Nodes, cfg.FilesHosts) {
		out = append(out, " "+originOf(u))
	}
	if cfg.shared.Files != "" {
		out = append(out, " "+cfg.shared.Files)
	}
	slices.Sort(out)
	return strings.Join(slices.Compact(out), "")
}

// setSecurityHeaders sets the security headers of every answer. The policy depends on the host: patrons' pages may be framed
// by the listed sites, staff pages by nobody, and files may load and run nothing.
func (s *Server) setSecurityHeaders(h http.Header, r *http.Request) {
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Referrer-Policy", "strict-origin-when-cross-origin")
	h.Set("Permissions-Policy", "camera=(), microphone=(), geolocation=(), payment=(), usb=()")
	if r.TLS != nil {
		h.Set("Strict-Transport-Security", "max-age=31536000")
	}
	h.Set("Content-Security-Policy", s.policy(s.kindOf(r.Host), r.Host))
}

// policy returns the Content-Security-Policy of a host's answers. Inline scripts and styles are forbidden everywhere.
func (s *Server) policy(kind hostKind, host string) string {
	around := s.env.Load()
	page := "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:" + around.imageSources + s.imageSources(host) + "; font-src 'self'; " +
		"base-uri 'none'; form-action 'self'; require-trusted-types-for 'script'; "
	switch kind {
	case patronHost:
		// Older browsers don't take ws://host for 'self', so the requested host is listed as well. It has passed the
		// allow-list.
		return page + "connect-src " + around.connectSources + socketSources(host) + "; frame-src 'self'; frame-ancestors " + around.frameAncestors
	case staffHost:
		return page + "connect-src 'self'; manifest-src 'self'; frame-ancestors 'none'"
	default:
		return "default-src 'none'; frame-ancestors 'none'; sandbox"
	}
}

// imageSources lists the files host at the port of the request, which may differ from that of the node's URL.
func (s *Server) imageSources(host string) string {
	_, port, err := net.SplitHostPort(host)
	if err != nil || !isPort(port) {
		return ""
	}
	var b strings.Builder
	for _, name := range s.cfg.FilesHosts {
		b.WriteString(" " + net.JoinHostPort(hostName(name), port))
	}
	return b.String()
}

// socketSources lists a host's WebSocket origins, or nothing if the Host header is malformed.
func socketSources(host string) string {
	if _, port, err := net.SplitHostPort(host); err == nil && !isPort(port) {
		return ""
	}
	if strings.ContainsAny(host, ";, '\"") {
		return ""
	}
	return " ws://" + host + " wss://" + host
}

func isPort(s string) bool {
	_, err := strconv.ParseUint(s, 10, 16)
	return err == nil
}

// cors lets pages of the listed sites and of the desk's own nodes call the API, and refuses those of other origins. It answers preflight
// requests itself.
func (s *Server) cors(w http.ResponseWriter, r *http.Request) (answered bool, err error) {
	if !strings.HasPrefix(r.URL.Path, "/api/") {
		return false, nil
	}
	h := w.Header()
	h.Add("Vary", "Origin")
	origin := r.Header.Get("Origin")
	if origin == "" {
		return false, nil
	}
	if !s.OriginAllowed(r, origin) {
		s.RefuseSite(origin)
		h.Set("Access-Control-Allow-Origin", "*") // so that the widget can tell why
		return false, NewProblem(http.StatusForbidden, CodeOrigin, "Pages of this origin are not listed as sites of the desk.")
	}
	h.Set("Access-Control-Allow-Origin", origin)
	h.Set("Access-Control-Expose-Headers", "Retry-After")
	if r.Method != http.MethodOptions || r.Header.Get("Access-Control-Request-Method") == "" {
		return false, nil
	}
	h.Set("Access-Control-Allow-Methods", "GET, POST")
	h.Set("Access-Control-Allow-Headers", "Authorization, Content-Type, Last-Event-ID")
	h.Set("Access-Control-Max-Age", "600")
	w.WriteHeader(http.StatusNoContent)
	return true, nil
}
