// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"net/http"
	"strings"

	"refdesk/gateway/limit"
	"refdesk/gateway/web"
	"refdesk/gateway/web/files"
	"refdesk/gateway/web/ui"
)

// handler handles a request. A returned error is written as a web.Problem.
type handler func(w http.ResponseWriter, r *http.Request) error

// methods are the handlers of a path by HTTP method.
type methods map[string]handler

const (
	get  = http.MethodGet
	post = http.MethodPost
)

// route is a row of the route tables. Its limits apply to every request, valid or not. Actions that
// several routes and the WebSocket share, such as sending a message, have stricter Limits as well.
type route struct {
	path    string
	body    web.BodyLimit
	rate    *limit.Buckets // requests per network
	methods methods
}

// mount registers the route tables on the patron host.
func (s *Service) mount() {
	s.server.SetMissingPage(s.missingPage)
	s.server.SetEmbedSettings(s.embedSettings)

	mux := s.server.Patron()
	for _, rt := range s.apiRoutes() {
		mux.Mount(web.PublicRoute(apiPath+rt.path, rt.body, rt.rate, s.serve(rt.methods)))
	}
	for _, rt := range s.pageRoutes() {
		mux.Mount(web.PublicRoute(rt.path, rt.body, rt.rate, s.serve(rt.methods)))
	}
}

// pageRoutes returns the routes outside the API.
func (s *Service) pageRoutes() []route {
	return []route{
		{"/{$}", web.SmallBody, web.PageRateLimit(), methods{get: withGzip(s.home)}},
		{"/chat", web.SmallBody, web.PageRateLimit(), methods{get: withGzip(s.chatPage)}},
		{"/chat/{$}", web.SmallBody, web.PageRateLimit(), methods{get: withGzip(s.chatPage)}},
		{"/chat/{department}", web.SmallBody, web.PageRateLimit(), methods{get: withGzip(s.chatPage), post: s.askPage}},
		{formPath + "{department}", siteFormBody, web.PageRateLimit(), methods{get: withGzip(s.formPage), post: s.siteForm}},
		{handoverPath, web.SmallBody, s.callRate, methods{post: sameOrigin(s.redeemHandover)}},
		{handoverPath + "/{chat}", web.SmallBody, s.callRate, methods{post: sameOrigin(s.withChatAuth(s.offerHandover))}},
		{handoverPath + "/{chat}/clear", web.SmallBody, s.callRate, methods{post: sameOrigin(s.withChatAuth(s.clearChat))}},
		{"/privacy", web.SmallBody, web.PageRateLimit(), methods{get: withGzip(s.privacyPage)}},
		{"/faq", web.SmallBody, web.PageRateLimit(), methods{get: withGzip(s.orMissingFAQ(s.faqsPage))}},
		{"/faq/{slug}", web.SmallBody, web.PageRateLimit(), methods{get: withGzip(s.orMissingFAQ(s.faqPage)), post: s.votePage}},
		{"/faq/{$}", web.SmallBody, web.PageRateLimit(), methods{get: dropTrailingSlash}},
		{"/faq/{slug}/{$}", web.SmallBody, web.PageRateLimit(), methods{get: dropTrailingSlash}},
		{sitemapPath, web.SmallBody, web.PageRateLimit(), methods{get: withGzip(s.sitemap)}},
		{"/robots.txt", web.SmallBody, web.PageRateLimit(), methods{get: s.robots}},
		{transcriptPath + "{pass}", web.SmallBody, web.LowRateLimit(), methods{get: s.transcriptPage}},
		{ui.BrandPath + "{file}", web.SmallBody, web.HighRateLimit(), methods{get: s.brandStyle}},
		{ui.BrandPath + "{department}/{hash}", web.SmallBody, web.HighRateLimit(), methods{get: s.logo}},
	}
}

// apiPath is the URL prefix of API v1.
const apiPath = "/api/v1"

// apiRoutes returns the routes of API v1. A test checks them against docs/openapi.json.
func (s *Service) apiRoutes() []route {
	return []route{
		{"/departments", web.SmallBody, web.HighRateLimit(), methods{get: withGzip(s.departments)}},
		{"/departments/{file}", web.SmallBody, web.HighRateLimit(), methods{get: s.departmentFile}},
		{"/invitation", web.SmallBody, web.HighRateLimit(), methods{get: s.invitation}},
		{"/chats", web.SmallBody, s.callRate, methods{post: s.openChat}},
		{"/chats/{chat}", web.SmallBody, s.callRate, methods{get: s.withChatAuth(s.getChat)}},
		{"/chats/{chat}/events", web.SmallBody, s.callRate, methods{get: s.withChatAuth(s.events)}},
		{"/chats/{chat}/socket", web.SmallBody, s.callRate, methods{get: s.socket}},
		{"/chats/{chat}/messages", web.SmallBody, s.callRate, methods{post: s.withChatAuth(s.postMessage)}},
		{"/chats/{chat}/typing", web.SmallBody, s.callRate, methods{post: s.withChatAuth(jsonAction(s.postTyping))}},
		{"/chats/{chat}/seen", web.SmallBody, s.callRate, methods{post: s.withChatAuth(jsonAction(s.postSeen))}},
		{"/chats/{chat}/leave", web.SmallBody, s.callRate, methods{post: s.withChatAuth(jsonAction(s.postLeave))}},
		{"/chats/{chat}/contact", web.SmallBody, s.callRate, methods{post: s.withChatAuth(jsonAction(s.postContact))}},
		{"/chats/{chat}/files", files.Body, s.callRate, methods{post: s.withChatAuth(s.postFile)}},
		{"/chats/{chat}/here", web.SmallBody, s.callRate, methods{post: s.withChatAuth(jsonAction(s.postHere))}},
		{"/chats/{chat}/rating", web.SmallBody, s.callRate, methods{post: s.withChatAuth(jsonAction(s.postRating))}},
		{"/chats/{chat}/transcript", web.SmallBody, web.LowRateLimit(), methods{
			get:  s.withChatAuth(s.transcript),
			post: s.withChatAuth(jsonAction(s.mailTranscript)),
		}},
		{"/questions", web.SmallBody, web.PageRateLimit(), methods{post: s.postQuestion}},
		{"/questions/with-files", files.Body, web.PageRateLimit(), methods{post: s.postQuestionWithFiles}},
		{"/faq-entries", web.SmallBody, web.LowRateLimit(), methods{get: withGzip(s.listFAQEntries)}},
		{"/faqs", web.SmallBody, web.PageRateLimit(), methods{get: withGzip(s.getFAQs), post: withGzip(s.postFAQs)}},
		{"/faqs/{slug}/vote", web.SmallBody, web.LowRateLimit(), methods{post: s.postVote}},
	}
}

// serve returns a handler that dispatches by HTTP method and writes errors as problems.
func (s *Service) serve(m methods) http.HandlerFunc {
	var allow []string
	for _, name := range []string{http.MethodGet, http.MethodPost} {
		if m[name] != nil {
			allow = append(allow, name)
		}
	}

	return s.server.Handle("api call failed", func(w http.ResponseWriter, r *http.Request) error {
		if err := rejectTokenInURL(r); err != nil {
			return err
		}

		h := m[r.Method]
		if r.Method == http.MethodHead {
			h = m[http.MethodGet]
		}
		if h == nil {
			w.Header().Set("Allow", strings.Join(allow, ", "))
			return web.NewProblem(http.StatusMethodNotAllowed, web.CodeMethod,
				"This endpoint accepts "+strings.Join(allow, " and ")+".")
		}
		if err := h(w, r); err != nil {
			return withUnknownFields(r, err)
		}

		return nil
	})
}
