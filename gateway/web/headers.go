// SPDX-License-Identifier: Apache-2.0

package web

import (
	"net"
	"net/http"
	"slices"
	"strconv"
	"strings"
)

// policySources returns the CSP frame-ancestors and connect-src values for patron pages.
// connect-src allows each origin over both HTTP and WebSocket.
func policySources(origins map[string]bool) (embed, connect string) {
	var frames, targets []string
	for o := range origins {
		if strings.Contains(o, "[") { // CSP has no syntax for IPv6 addresses, and browsers log an error
			continue
		}

		frames = append(frames, o)
		targets = append(targets, o, "ws"+strings.TrimPrefix(o, "http"))
	}

	slices.Sort(frames)
	slices.Sort(targets)
	embed = strings.Join(append([]string{"'self'"}, frames...), " ")
	connect = strings.Join(append([]string{"'self'"}, targets...), " ")
	return embed, connect
}

// fileSources returns the CSP img-src sources for images in chats: the files host on each node's
// port, and the shared files URL.
func fileSources(cfg Config) string {
	var out []string
	for _, u := range nodeURLsWithHosts(cfg.Nodes, cfg.FilesHosts) {
		out = append(out, " "+originOf(u))
	}

	if cfg.shared.Files != "" {
		out = append(out, " "+cfg.shared.Files)
	}

	slices.Sort(out)
	return strings.Join(slices.Compact(out), "")
}

// setSecurityHeaders sets the security headers of every response. The CSP depends on the host: only
// the configured sites may frame patron pages, staff pages cannot be framed, and uploaded files are
// sandboxed.
func (s *Server) setSecurityHeaders(h http.Header, r *http.Request) {
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Referrer-Policy", "strict-origin-when-cross-origin")
	h.Set("Permissions-Policy", "camera=(), microphone=(), geolocation=(), payment=(), usb=()")
	if r.TLS != nil {
		h.Set("Strict-Transport-Security", "max-age=31536000")
	}
	h.Set("Content-Security-Policy", s.policy(s.kindOf(r.Host), r.Host))
}

// policy returns the Content-Security-Policy for a host. Inline scripts and styles are forbidden
// everywhere.
func (s *Server) policy(kind hostKind, host string) string {
	env := s.env.Load()
	page := "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data: blob:" +
		env.imageSources + s.imageSources(host) + "; font-src 'self'; " +
		"base-uri 'none'; form-action 'self'; require-trusted-types-for 'script'; "

	switch kind {
	case patronHost:
		// Older browsers don't match ws://host against 'self', so list the request's host too. It
		// has already passed the allowlist.
		return page + "connect-src " + env.connectSources + socketSources(host) +
			"; frame-src 'self'; frame-ancestors " + env.frameAncestors
	case staffHost:
		return page + "connect-src 'self'; manifest-src 'self'; frame-ancestors 'none'"
	default:
		return "default-src 'none'; frame-ancestors 'none'; sandbox"
	}
}

// imageSources lists the files host at the port of the request, which may differ from that of the
// node's URL.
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

// cors lets pages of the listed sites and of the desk's own nodes call the API, and refuses those
// of other origins. It answers preflight requests itself.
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
		return false, NewProblem(http.StatusForbidden, CodeOrigin,
			"This origin is not one of the desk's allowed websites.")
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
