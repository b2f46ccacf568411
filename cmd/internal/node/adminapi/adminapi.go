// SPDX-License-Identifier: Apache-2.0

// Package adminapi implements the commands of the admin socket, and the client side of those that
// take several requests. Package ctl is the transport.
//
// The argument and result types are the wire format. The CLI and the node may run different
// releases, so JSON field names must not change, and new arguments need an entry in package ctl.
package adminapi

import (
	"context"
	"encoding/json"
	"net/http"

	"refdesk/bridge"
	"refdesk/cluster/desk"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/backups"
	"refdesk/cmd/internal/node/clusterca"
	"refdesk/cmd/internal/node/configsync"
	"refdesk/cmd/internal/node/deskurl"
	"refdesk/cmd/internal/node/health"
	"refdesk/cmd/internal/node/jobs"
	"refdesk/cmd/internal/node/mailadapter"
	"refdesk/cmd/internal/node/message"
	"refdesk/cmd/internal/node/peers"
	"refdesk/cmd/internal/node/rekey"
	"refdesk/cmd/internal/node/replica"
	"refdesk/cmd/internal/node/verify"
	"refdesk/cmd/internal/node/xmpplink"
	"refdesk/gateway/auth/signon"
	"refdesk/gateway/notify/push"
	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/ops/directory"
	"refdesk/gateway/web"
	"refdesk/gateway/xmpp/component"
)

// Server implements the commands of the admin socket. All exported fields must be set.
type Server struct {
	Store       *replica.Store
	Config      config.Config // as of startup
	BuiltinXMPP bool          // the node accepts XMPP client connections itself
	Web         *web.Server
	Mail        *bridge.Bridge
	Directory   *directory.Directory
	Link        *xmpplink.Link
	Sites       *configsync.Sites
	Push        *push.XMPPSender
	Monitor     *health.Monitor
	Backups     *backups.Scheduler
	Verifier    *verify.Verifier
	Rotator     *rekey.Rotator
	CA          *clusterca.Keeper
	Peers       *peers.Service
	Issuers     func() []string // see adminops.Manager.Issuers
	Groups      func() signon.Rules
	Reload      func(context.Context) (Reloaded, error)
	ReloadModel func() error // see search.Model.Reload

	PictureClient *http.Client // see importer.Importer.Web

	jobs    jobs.Registry
	uploads uploadSet
}

// Close cancels the running jobs and waits for them.
func (s *Server) Close() { s.jobs.Close() }

// Handlers returns the table of admin commands.
func (s *Server) Handlers() map[string]ctl.Handler {
	return map[string]ctl.Handler{
		"status":           withoutArgs(s.Monitor.FullStatus),
		"reload":           withoutArgs(s.Reload),
		"search model":     withoutArgs(s.reloadModel),
		"clock":            withoutArgs(s.clockStatus),
		"clock confirm":    withoutArgs(s.confirmClock),
		"backup":           handle(s.startBackup),
		"backup made":      handle(s.recordExternalBackup),
		"audit":            handle(s.readAudit),
		"verify":           asJob(s, s.Verifier.Verify),
		"erase":            handle(s.startErasure),
		"erase count":      asJob(s, s.countErasure),
		"erase list":       view(s, s.listErasures),
		"job":              handle(s.jobs.Poll),
		"join token":       withoutArgs(s.Peers.NewToken),
		"share files":      asJob(s, s.Peers.ShareFiles),
		"leave":            handle(s.Peers.Remove),
		"authority set":    handle(s.CA.Set),
		"key change":       withoutArgs(s.Rotator.Start),
		"key change state": handle(s.Rotator.State),
		"department add":   viaManager(s, adminops.Manager.AddDepartment),
		"department set":   handle(s.setDepartment),
		"department field": viaManager(s, adminops.Manager.ChangeField),
		"department get":   viaManager(s, adminops.Manager.Department),
		"department list":  view(s, s.listDepartments),
		"library set":      viaManager(s, adminops.Manager.SetLibrary),
		"library list":     handle(s.listLibraries),
		"library unowned":  handle(s.listUnowned),
		"library adopt":    viaManager(s, adminops.Manager.AssignUnowned),
		"library plan":     handle(s.planRemoval),
		"library remove":   handle(s.removeLibrary),
		"sample askable":   handle(s.makeSampleStaffAskable),
		"sample faq":       handle(s.sampleFAQUsage),
		"sample feature":   handle(s.featureSampleFAQ),
		"sample forward":   handle(s.addSampleForward),
		"sample phrasing":  handle(s.addSampleSuggestions),
		"sample proxy":     handle(s.setSampleLinkProxy),
		"sample revision":  handle(s.reviseSampleFAQ),
		"sample sms":       handle(s.addSampleSMS),
		"rota get":         handle(s.getRota),
		"rota set":         handle(s.setRota),
		"setting set":      handle(s.setSetting),
		"campus preview":   withoutArgs(s.previewCampusOnly),
		"setting get":      view(s, getSetting),
		"faq add":          handle(s.addFAQ),
		"faq list":         handle(s.listFAQs),
		"faq picture":      handle(s.faqPicture),
		"upload":           handle(s.receiveChunk),
		"import":           asJob(s, s.importFile),
		"import undo":      asJob(s, s.undoImport),
		"patrons list":     handle(s.listPatrons),
		"patrons remove":   asJob(s, s.removePatron),
		"patrons clear":    handle(s.clearPatrons),

		"department rename tag": viaManager(s, adminops.Manager.RenameTag),

		"department archive":   viaManager(s, adminops.Manager.ArchiveDepartment),
		"department unarchive": viaManager(s, adminops.Manager.UnarchiveDepartment),
		"department delete":    viaManager(s, adminops.Manager.DeleteDepartment),

		"canned list":     handle(s.listSavedReplies),
		"canned set":      handle(s.setSavedReply),
		"export library":  handle(s.exportLibrary),
		"export person":   handle(s.exportPerson),
		"mail list":       view(s, s.listMail),
		"mail add":        handle(s.addMail),
		"mail set":        handle(s.setMail),
		"mail remove":     handle(s.removeMail),
		"mail test":       handle(s.testMail),
		"mail code":       handle(s.beginMailSignIn),
		"mail signed in":  handle(s.finishMailSignIn),
		"mail pasted":     handle(s.finishMailPasted),
		"mail view":       handle(s.viewMailbox),
		"mail confirm":    handle(s.confirmMailbox),
		"mail skipped":    handle(s.decideSkippedMail),
		"webhook list":    view(s, listWebhooks),
		"webhook add":     handle(s.addWebhook),
		"webhook test":    handle(s.testWebhook),
		"webhook remove":  handle(s.removeWebhook),
		"sms list":        view(s, s.listSMS),
		"sms set":         handle(s.setSMS),
		"sms test":        handle(s.testSMS),
		"sms remove":      handle(s.removeSMS),
		"api-key list":    view(s, s.listAPIKeys),
		"api-key add":     handle(s.addAPIKey),
		"api-key revoke":  handle(s.revokeAPIKey),
		"staff add":       handle(s.addStaff),
		"staff set":       handle(s.setStaff),
		"staff invite":    handle(s.invite),
		"staff list":      view(s, s.listStaff),
		"staff namesakes": handle(s.listUsernameConflicts),
		"staff unlink":    handle(s.unlink),
		"staff decide":    handle(s.resolveUsernameConflict),
		"staff disable":   handle(s.disableStaff),
		"staff device":    handle(s.device),
		"staff address":   handle(s.staffAddress),
		"push test":       handle(s.testPush),
		"library link":    withoutArgs(s.componentStatus),
		"staff password":  handle(s.setPassword),
	}
}

// handle adapts f to a ctl.Handler. It decodes the arguments, sets the timeout and translates
// errors.
func handle[A, R any](f func(ctx context.Context, args A) (R, error)) ctl.Handler {
	return func(ctx context.Context, raw json.RawMessage) (any, error) {
		var args A
		if len(raw) > 0 {
			if err := json.Unmarshal(raw, &args); err != nil {
				return nil, &ctl.Error{
					Code: "invalid",
					Text: "the node can't parse the arguments; use the same refdesk version as the node",
				}
			}
		}

		ctx, cancel := context.WithTimeout(ctx, replica.AdminTimeout)
		defer cancel()

		r, err := f(ctx, args)
		if err != nil {
			return nil, message.Explain(err)
		}
		return r, nil
	}
}

// withoutArgs is like handle, for a command that takes no arguments.
func withoutArgs[R any](f func(context.Context) (R, error)) ctl.Handler {
	return handle(func(ctx context.Context, _ struct{}) (R, error) { return f(ctx) })
}

func (s *Server) componentStatus(context.Context) (component.Status, error) {
	return s.Link.Status(), nil
}

func (s *Server) reloadModel(context.Context) (struct{}, error) { return struct{}{}, s.ReloadModel() }

// viaManager returns a handler that passes its arguments straight to a method of adminops.Manager.
func viaManager[A, R any](s *Server, method func(adminops.Manager, context.Context, A) (R, error)) ctl.Handler {
	return handle(func(ctx context.Context, args A) (R, error) { return method(s.manager(), ctx, args) })
}

// asJob returns a handler that starts f as a background job.
func asJob[A, R any](s *Server, f func(context.Context, A, jobs.Reporter) (R, error)) ctl.Handler {
	return handle(func(_ context.Context, args A) (jobs.State, error) {
		return s.jobs.Start(func(ctx context.Context, report jobs.Reporter) (any, func(), error) {
			r, err := f(ctx, args, report)
			return r, nil, err
		})
	})
}

// view returns a handler that runs f in a read transaction.
func view[A, R any](s *Server, f func(desk.Reader, A) (R, error)) ctl.Handler {
	return handle(func(ctx context.Context, args A) (R, error) {
		return desk.Read(ctx, s.Store, replica.Admin(), func(r desk.Reader) (R, error) { return f(r, args) })
	})
}

// manager returns a adminops.Manager that acts as the local admin.
func (s *Server) manager() adminops.Manager {
	return adminops.Manager{
		Store:      s.Store,
		Actor:      replica.Admin(),
		Node:       s.Store.Actor(),
		Key:        desk.IdempotencyKey{Kind: desk.KeyAdmin, Principal: "command"},
		Timeout:    replica.AdminTimeout,
		Now:        s.Store.Now,
		Issuers:    s.Issuers(),
		URL:        s.Web.StaffURL(deskurl.Staff(s.Config)),
		Mailer:     mailadapter.Mailer{Bridge: s.Mail},
		MailStatus: mailadapter.Mailer{Bridge: s.Mail}.Status,

		GroupRoles:       len(s.Groups().Roles) > 0,
		GroupDepartments: len(s.Groups().Departments) > 0,
	}
}

// setSetting changes a desk-wide setting and returns the stored value.
func (s *Server) setSetting(ctx context.Context, typed desk.Setting) (string, error) {
	setting, ok := desk.SettingNamed(typed.Name)
	if !ok {
		return "", &desk.Error{Code: desk.NotFound, Field: desk.FieldSetting}
	}
	return s.manager().SetSetting(ctx, setting, typed.Value)
}

// ByID identifies a mail account or a webhook.
type ByID struct{ ID string }

func getSetting(r desk.Reader, a desk.Setting) (desk.Setting, error) {
	return desk.Setting{Name: a.Name, Value: r.Setting(a.Name)}, nil
}
