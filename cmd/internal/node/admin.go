// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/ctl"
	"refdesk/gateway/manage"
	"refdesk/gateway/wording"
)

// adminTime limits how long an admin command waits for a majority.
const adminTime = 15 * time.Second

// handlers returns the table of admin commands.
func (n *Node) handlers() map[string]ctl.Handler {
	return map[string]ctl.Handler{
		"status":           handle(n.statusWithMailQueue),
		"reload":           handle(n.reloadFile),
		"backup":           handle(n.startBackup),
		"backup made":      handle(n.recordBackup),
		"audit":            handle(n.readAudit),
		"verify":           long(n, n.verify),
		"erase":            handle(n.startErasure),
		"erase count":      long(n, n.countErasure),
		"erase list":       view(n, listErasures),
		"job":              handle(n.jobs.get),
		"join token":       handle(n.joinToken),
		"share files":      long(n, n.shareFiles),
		"leave":            handle(n.leave),
		"authority set":    handle(n.setAuthority),
		"key change":       handle(n.startKeyChange),
		"key change state": handle(n.keyChangeState),
		"department add":   deed(n, manage.Manager.AddDepartment),
		"department set":   handle(n.setDepartment),
		"department get":   deed(n, manage.Manager.Department),
		"department list":  view(n, listDepartments),
		"library set":      deed(n, manage.Manager.SetLibrary),
		"library list":     handle(n.listLibraries),
		"library unowned":  handle(n.listUnowned),
		"library adopt":    deed(n, manage.Manager.Adopt),
		"library plan":     handle(n.planRemoval),
		"library remove":   handle(n.removeLibrary),
		"rota get":         handle(n.getRota),
		"rota set":         handle(n.setRota),
		"rota try":         view(n, tryRota),
		"setting set":      handle(n.setSetting),
		"setting get":      view(n, getSetting),
		"faq add":          handle(n.addFAQ),
		"faq list":         handle(n.listFAQs),
		"faq picture":      handle(n.faqPicture),
		"upload":           handle(n.takeUpload),
		"import":           long(n, n.importFile),
		"import undo":      long(n, n.undoImport),
		"patrons list":     handle(n.listPatrons),
		"patrons remove":   long(n, n.removePatron),
		"patrons clear":    handle(n.clearPatrons),

		"canned list":     handle(n.listCanned),
		"canned set":      handle(n.setCanned),
		"export library":  handle(n.exportLibrary),
		"export person":   handle(n.exportPerson),
		"mail list":       view(n, n.listMail),
		"mail add":        handle(n.addMail),
		"mail set":        handle(n.setMail),
		"mail remove":     handle(n.removeMail),
		"mail test":       handle(n.testMail),
		"mail code":       handle(n.beginMailSignIn),
		"mail signed in":  handle(n.finishMailSignIn),
		"mail pasted":     handle(n.finishMailPasted),
		"mail view":       handle(n.viewMailbox),
		"mail confirm":    handle(n.confirmMailbox),
		"mail skipped":    handle(n.decideSkippedMail),
		"webhook list":    view(n, listWebhooks),
		"webhook add":     handle(n.addWebhook),
		"webhook test":    handle(n.testWebhook),
		"webhook remove":  handle(n.removeWebhook),
		"staff add":       handle(n.addStaff),
		"staff set":       handle(n.setStaff),
		"staff invite":    handle(n.invite),
		"staff list":      view(n, n.listStaff),
		"staff namesakes": handle(n.listNamesakes),
		"staff decide":    handle(n.decideNamesake),
		"staff disable":   handle(n.disableStaff),
		"staff device":    handle(n.device),
		"staff address":   handle(n.staffAddress),
		"library link":    handle(n.linkStatus),
		"staff password":  handle(n.setPassword),
	}
}

// handle returns a handler that decodes the arguments for f, and explains errors in words.
func handle[A, R any](f func(ctx context.Context, args A) (R, error)) ctl.Handler {
	return func(ctx context.Context, raw json.RawMessage) (any, error) {
		var args A
		if len(raw) > 0 {
			if err := json.Unmarshal(raw, &args); err != nil {
				return nil, &ctl.Error{Code: "invalid", Text: "the arguments don't have the form that this node knows; use the program of its version"}
			}
		}
		ctx, cancel := context.WithTimeout(ctx, adminTime)
		defer cancel()
		r, err := f(ctx, args)
		if err != nil {
			return nil, sentence(err)
		}
		return r, nil
	}
}

// deed returns the handler for a method of the manager that takes the arguments as they come.
func deed[A, R any](n *Node, method func(manage.Manager, context.Context, A) (R, error)) ctl.Handler {
	return handle(func(ctx context.Context, args A) (R, error) { return method(n.manager(), ctx, args) })
}

// long returns the handler that starts f as a job.
func long[A, R any](n *Node, f func(context.Context, A, progress) (R, error)) ctl.Handler {
	return handle(func(_ context.Context, args A) (JobState, error) {
		return n.jobs.start(func(ctx context.Context, report progress) (any, func(), error) {
			r, err := f(ctx, args, report)
			return r, nil, err
		})
	})
}

// view returns the handler for a command that only reads the records.
func view[A, R any](n *Node, f func(desk.Reader, A) (R, error)) ctl.Handler {
	return handle(func(ctx context.Context, args A) (R, error) {
		return desk.Read(ctx, n.store, adminActor(), func(r desk.Reader) (R, error) { return f(r, args) })
	})
}

// listedBy names the commands that list what the desk didn't find, by the refusal's field.
var listedBy = map[string]string{
	"account": "staff", "device": "staff", "backups": "staff", "department": "dept", "departments": "dept", "answered_by": "dept", "library": "library",
	"webhook": "webhook", "mail_account": "mail",
}

// sentence explains a refusal to an administrator.
func sentence(err error) error {
	e, ok := errors.AsType[*desk.Error](err)
	if !ok {
		return err
	}
	text := wording.Refusal(e, nil)
	if mistake, ok := errors.AsType[*manage.Mistake](err); ok {
		text = mistake.Text
	}
	if command := listedBy[e.Field]; command != "" && e.Code == desk.NotFound {
		text = strings.TrimSuffix(text, ".") + "; refdesk " + command + " list shows them"
	}
	return &ctl.Error{Code: string(e.Code), Text: text}
}

// manager returns what does deeds for whoever runs refdesk on this machine.
func (n *Node) manager() manage.Manager {
	return manage.Manager{
		Store: n.store, Actor: adminActor(), Node: n.actor(), Key: desk.Key{Kind: desk.KeyAdmin, Principal: "command"}, Within: adminTime, Now: time.Now,
		URL: n.web.StaffURL(n.staffURL()), Mailer: mailer{n.mail}, MailStatus: mailer{n.mail}.post,
	}
}

// doAsAdmin commits a command that is no deed of a person's, such as one that follows from the configuration.
func (n *Node) doAsAdmin(ctx context.Context, c desk.Command) error {
	_, err := n.store.Do(ctx, once(adminActor(), c))
	return err
}

// do commits a command of the node's own.
func (n *Node) do(ctx context.Context, c desk.Command) (desk.Reply, error) {
	return n.store.Do(ctx, desk.Request{Actor: n.actor(), Command: c})
}

func (n *Node) actor() desk.Actor { return desk.NodeActor(n.cfg.Cluster.ID) }

func adminActor() desk.Actor { return desk.Actor{Kind: desk.AdminKind, ID: "local"} }

// once returns a request with a new key, so that the desk runs the command once even if the leader changes meanwhile.
func once(by desk.Actor, c desk.Command) desk.Request {
	return desk.Request{Actor: by, Key: desk.Key{Kind: desk.KeyAdmin, Principal: "command", ID: rand.Text()}, Command: c}
}

// setSetting changes one of the settings that people choose, and returns its value.
func (n *Node) setSetting(ctx context.Context, typed desk.Setting) (string, error) {
	s, ok := desk.SettingNamed(typed.Name)
	if !ok {
		return "", &desk.Error{Code: desk.NotFound, Field: "setting"}
	}
	return n.manager().SetSetting(ctx, s, typed.Value)
}

// ByID names a mail account or a webhook.
type ByID struct{ ID string }

func getSetting(r desk.Reader, a desk.Setting) (desk.Setting, error) {
	return desk.Setting{Name: a.Name, Value: r.Setting(a.Name)}, nil
}
