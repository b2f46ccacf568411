// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"net/url"
	"slices"
	"strings"

	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/deskurl"
	"refdesk/cmd/internal/setup"
)

func runInit(in *invocation) action {
	o := setup.InitDefaults()
	f := in.flags
	f.StringVar(&o.ID, "id", o.ID, "permanent ID of this `node`")
	f.StringVar(&o.Name, "name", o.Name, "name of the `library`, as patrons see it")
	f.StringVar(&o.Domain, "domain", o.Domain, "`domain` of staff accounts: NAME@domain")
	f.StringVar(&o.Access, "access", "", "access `MODE`: direct (port 443 with a Let's Encrypt certificate; setting --email accepts "+
		"their terms), proxy (behind a reverse proxy) or local (this machine only)")
	f.StringVar(&o.URL, "url", o.URL, "`URL` at which patrons reach the desk (default: this machine, at the port of --http)")
	f.StringVar(&o.HTTP, "http", o.HTTP, "HTTP listen `address`")
	f.StringVar(&o.XMPP, "xmpp", o.XMPP, "XMPP listen `address`; \"\" disables XMPP")
	f.StringVar(&o.Cluster, "cluster", "",
		"cluster listen `address`, such as :7400; adding it later requires a restart")
	f.StringVar(&o.Address, "address", "", "host:port at which other nodes reach this one (default: --cluster)")
	f.StringVar(&o.Admin, "admin", o.Admin, "`account` of the first admin")
	f.StringVar(&o.Person, "admin-name", "", "the first admin's `name`; patrons see its first word (default: the account)")
	f.StringVar(&o.Email, "email", "", "the first admin's email `address`")
	in.listFlag(&o.Set, "set", "set any other configuration key, as `KEY=VALUE`; may be repeated")
	ifNotExists := in.ifNotExistsFlag()
	arguments := in.argumentsWithDir(1)

	return func(ctx context.Context) error {
		args, err := arguments()
		if err != nil {
			return err
		}

		o.Dir = cmp.Or(strings.Join(args, ""), setup.ServiceDir)
		if *ifNotExists && setup.HasDesk(o.Dir) {
			return alreadyExists("The desk in " + o.Dir)
		}
		if err := in.applyEnv(o.Dir, &o.Set); err != nil {
			return err
		}

		given := f.givenNames()
		prompt := in.prompter()
		if accessConfigured(given, o.Set) {
			prompt = nil
		}
		if strings.Join(args, "") == "" && prompt == nil {
			return usagef("specify the directory in which to create the desk")
		}

		if o.Address == "" && strings.HasPrefix(o.Cluster, ":") {
			return usagef("--address is missing: the host%s at which the other nodes reach this machine", o.Cluster)
		}

		if err := checkAccess(o); err != nil {
			return err
		}
		if u, err := url.Parse(o.URL); err == nil && o.Access != "" && o.URL != "" && !slices.Contains(given, "domain") {
			o.Domain = u.Hostname()
		}

		steps := firstSteps{admin: o.Admin}
		if prompt != nil {
			if err := setup.CheckNew(o.Dir); err != nil {
				return err
			}

			q := initQuestions{prompter: prompt, InitOptions: &o, given: given, host: publicHostName(), tryPort: tryPort}
			if err := q.ask(ctx); err != nil {
				return err
			}

			steps.proxyIP = q.proxyIP
			fmt.Fprintln(in.stdout)
		}

		link, file, err := setup.Init(ctx, o)
		if err != nil && errors.Is(ctx.Err(), context.Canceled) {
			return errors.New("interrupted; no desk was created")
		}
		if err != nil {
			return err
		}

		steps.access = o.Access
		steps.hasEmail = o.Email != ""
		steps.file = file
		steps.link = link
		steps.address = machineAddress()
		steps.examplesDir = proxyExamplesDir()
		steps.nginxDir = nginxSitesDir("/etc/nginx")
		steps.listen = o.HTTP
		if c, err := config.Load(file); err == nil {
			steps.usesACME = c.TLS.ACME.Email != ""
			steps.listen = c.HTTP.Listen
			steps.xmpp = newXMPPAccess(c, setsKey(o.Set, "tls.cert"))
		}
		if u, err := url.Parse(o.URL); err == nil {
			steps.host = u.Hostname()
		}
		if prompt != nil && steps.host != "" {
			steps.lookups = deskurl.Resolve(ctx, net.DefaultResolver, steps.host, "staff."+steps.host, "files."+steps.host)
		}

		steps.print(in.stdout)
		return nil
	}
}

// accessConfigured reports whether the flags already determine how browsers reach the desk.
func accessConfigured(given, set []string) bool {
	byFlag := slices.ContainsFunc(given, func(name string) bool {
		return slices.Contains([]string{"access", "url", "http"}, name)
	})
	bySetting := slices.ContainsFunc(set, func(s string) bool {
		return strings.HasPrefix(strings.TrimSpace(s), "http.")
	})
	return byFlag || bySetting
}

// setsKey reports whether one of the KEY=VALUE overrides is for key.
func setsKey(overrides []string, key string) bool {
	return slices.ContainsFunc(overrides, func(s string) bool {
		name, _, _ := strings.Cut(s, "=")
		return strings.TrimSpace(name) == key
	})
}

// checkAccess validates --access against the flags that it requires or excludes.
func checkAccess(o setup.InitOptions) error {
	u, err := url.Parse(o.URL)
	hasHTTPSURL := err == nil && u.Scheme == "https"
	needsURL := o.Access == setup.Direct || o.Access == setup.Proxy
	switch {
	case !slices.Contains([]string{"", setup.Direct, setup.Proxy, setup.Local}, o.Access):
		return usagef("--access %s: must be %s, %s or %s", o.Access, setup.Direct, setup.Proxy, setup.Local)
	case needsURL && o.URL != "" && !strings.HasPrefix(strings.ToLower(o.URL), "https:"):
		return usagef("--access %s needs --url to start with https://", o.Access)
	case needsURL && !hasHTTPSURL:
		return usagef("--access %s needs --url, such as https://desk.example", o.Access)
	case o.Access == setup.Direct && o.Email == "":
		return usagef("--access direct needs --email; by providing your email address, you accept the Let's Encrypt terms")
	case o.Access == setup.Local && o.URL != "":
		return usagef("--access local cannot be combined with --url")
	}

	return nil
}
