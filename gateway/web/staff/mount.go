// SPDX-License-Identifier: Apache-2.0

package staff

import (
	"refdesk/gateway/web"
	"refdesk/gateway/web/files"
	"refdesk/gateway/web/staff/board"
	"refdesk/gateway/web/staff/departments"
	"refdesk/gateway/web/staff/faqs"
	"refdesk/gateway/web/staff/imports"
	"refdesk/gateway/web/staff/rotas"
	"refdesk/gateway/web/staff/tickets"
)

// mount registers the route tables on the staff host.
func (p *Pages) mount() {
	for _, rt := range p.publicRoutes() {
		p.service.Mount(rt.Method, rt.Path, rt.MinRole, rt.body, rt.rate, rt.Handle)
	}

	uploads := uploadLimits()
	for _, rt := range p.signedInRoutes() {
		body, ok := uploads[rt.Path]
		if !ok || rt.Method != post {
			body = web.StaffFormBody
		}
		p.service.Mount(rt.Method, rt.Path, rt.MinRole, body, nil, rt.Handle)
	}

	p.service.Mount("", "/", anybody, web.SmallBody, web.PageRateLimit(), notFound)
}

// uploadLimits returns the body limits of the paths to which staff post files.
func uploadLimits() map[string]web.BodyLimit {
	rotaFile := web.UploadBody(rotas.MaxRotaFile, rotas.MaxRotaFile)
	limits := map[string]web.BodyLimit{
		board.FilesPath:      files.Body,
		tickets.NewFilesPath: files.ReplyBody,
		tickets.FilesPath:    files.ReplyBody,
		faqs.PicturesPath:    files.Body,
		"/widget":            departments.WidgetBody,
		"/rota/{id}/import":  rotaFile,
		"/rota/{id}/preview": rotaFile,
	}

	for _, kind := range imports.ImportKinds() {
		limits[kind.Path] = web.UploadBody(kind.MaxForm()-web.MaxBody, kind.MaxForm())
	}
	return limits
}
