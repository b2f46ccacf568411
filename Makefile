# SPDX-License-Identifier: Apache-2.0
#
# For trying refdesk out, and for servers:
#   make run            build refdesk, and start a desk for a made-up library on this machine
#   make build          build bin/refdesk
#   make install        install the program, its service and its manual below PREFIX; run `make build` first, then this as root
#   make package        build packages for Debian and Red Hat, an archive, an SBOM and checksums, in dist (docs/packages.md)
#   make image          build those, and from them the container image localhost/refdesk
#
# For contributors (docs/contributing.md):
#   make dev            like `make run`, with the pages from the source tree: reload a page to see your change
#   make quick          run the tests that start no servers, browsers or several nodes, in less than two minutes
#   make lint           look for mistakes, and for Go files that aren't formatted
#   make generate       write the files that are made from others, such as the pages' scripts
#   make test           run all tests; as root on Debian, install the programs that some of them drive
#   make other-day      run them with the clock on another day, except those with browsers, or with clients and servers from elsewhere
#   make check          run everything that has to pass before a change goes in
#   make test-race      run tests under the race detector
#   make fuzz           run each fuzz target for FUZZTIME
#   make proof          run the tests that take longest, and check every page in every state
#   make e2e-clients    have every XMPP client in gateway/xmpp/xmpptest/README.md work a shift, and update the table there
#   make e2e-desktop    the same for clients with windows, on virtual screens; installs them; needs root
#   make faults         kill, cut off and starve the nodes of a desk in every way, and print a table; needs root
#   make package-test   install the Debian package on fresh systems, up to an answered chat, over released desks, and go back; needs root
#   make image-test     build the image, and follow docs/packages.md with it up to three nodes; needs root, buildah and Compose 2 or newer
#   make bench          compare refdesk with its last release, Prosody and ejabberd
#   make table          make the table of word vectors again, in about half an hour; needs Python, and downloads two models
#   make pictures       take the pictures in the documentation again
#
# Variables:
#   ARGS      passed to `refdesk demo` by `make run` and `make dev`, such as ARGS="--nodes 3"
#   PREFIX    where `make install` puts things, /usr/local by default; DESTDIR goes in front of it, for building packages
#   ARCH      the processors for `make package`, in Go's words, such as ARCH="amd64 arm64"
#   TAG       the release that `make package` packs, such as v0.4.0; by default, the files as they are
#   SIGN_KEY  the SSH key with which `make package` signs the checksums
#   ENGINE    podman, docker or buildah, for `make image`; by default the first of them that is installed
#   AUTHORITIES  the certificate authorities that the image trusts, a PEM file; by default those of this machine
#   FAULTS    which faults `make faults` causes, separated by commas: parts of their names, or "all", with a number of rounds or a time after a
#             colon, such as FAULTS="power:10,partition:2m"
#   CLIENTS   which clients `make e2e-clients` runs, separated by commas: parts of their names, such as CLIENTS=mcabber
#   DAY       the moment at which `make other-day` begins, such as DAY="2028-02-29 23:58"; by default any within a year
#   PACKAGES  the packages for `make other-day`
#   RACE      the packages for `make test-race`; ./... takes half an hour
#   VULNDB    the vulnerability database for `make vulns`
#   CI        true: tests fail instead of being skipped if a program that they need is missing

GO       := $(firstword $(shell command -v go 2>/dev/null) $(wildcard /usr/local/go/bin/go) go)
TOOL     := $(GO) tool -modfile=.tools/go.mod
FUZZTIME ?= 10s
VULNDB   ?= https://vuln.go.dev
FAULTS   ?= all:2
CLIENTS  ?= all
DAY      ?=
PACKAGES ?= $(LONGEST) ./...
ARGS     ?=
BENCH    ?=
PREFIX   ?= /usr/local
DESTDIR  ?=
ARCH     ?= $(shell $(GO) env GOARCH)
ENGINE   ?= $(firstword $(foreach e,podman docker buildah,$(shell command -v $(e) 2>/dev/null)))
KEY_FILE := $(abspath $(patsubst ~/%,$(HOME)/%,$(SIGN_KEY)))
RACE     ?= ./cluster/peer ./cluster/blob ./gateway ./gateway/account ./gateway/web/staff/board ./gateway/xmpp/c2s \
            ./gateway/xmpp/router ./bridge ./bridge/inbox ./bridge/outbox ./cmd/internal/ctl

# The program that is installed and packaged needs no C library, tells its version, and has the same bytes whichever directory it is built
# in. Everything else is built as plain `go build` and `go test` do it, so that they share the compiler's cache.
RELEASE := CGO_ENABLED=0 $(GO) build -trimpath -buildvcs=auto

# Tests spend more time waiting for servers, browsers and timers than computing, so this many packages, and tests in each, run at once.
ATONCE := $(shell n=$$(nproc 2>/dev/null || echo 4); echo $$((n > 4 ? n : 4)))

# For the tests of one package. It only ends what hangs: a busy machine needs ten times what a calm one does.
TIMEOUT := 2h

# These start first, because they take longest.
LONGEST := ./cmd/internal/e2e ./gateway/web/staff ./gateway/web/widget ./cluster

.PHONY: build run dev quick test other-day test-race lint fuzz e2e e2e-clients e2e-desktop proof faults bench bench-years microbench table pictures check generate fresh go clients vulns install package image image-test engine package-test

run: build
	@exec bin/refdesk demo $(ARGS)

# It has a name of its own, so that `make install` never installs it.
dev: go
	$(GO) build -tags dev -o bin/refdesk-dev ./cmd/refdesk
	@PATH="$$($(GO) env GOROOT)/bin:$$PATH" exec bin/refdesk-dev demo $(ARGS)

build: go
	$(RELEASE) -o bin/refdesk ./cmd/refdesk

PACKAGING := cmd/internal/packaging

# Under sudo, this installs what `make build` has built, because the compiler and its cache belong to the user.
install: $(if $(and $(SUDO_USER),$(wildcard bin/refdesk)),,build)
	@$(PACKAGING)/install.sh $(abspath bin/refdesk) $(PREFIX) $(DESTDIR)
	@if [ -z "$(DESTDIR)" ] && [ "$$(id -u)" = 0 ]; then INSTALLED=$(PREFIX) $(PACKAGING)/installed.sh; fi

ifeq ($(TAG),)
package: build
	@GO="$(GO)" TOOL="$(TOOL)" RELEASE="$(RELEASE)" SIGN_KEY="$(KEY_FILE)" $(PACKAGING)/package.sh $(ARCH)
else
# In a clone, where Go finds the tag and no changes, and gives the program that version.
package: go
	@set -e; clone=$$(mktemp -d); trap 'rm -rf "$$clone"' EXIT; \
	git -c advice.detachedHead=false clone --quiet --branch "$(TAG)" . "$$clone"; \
	$(MAKE) -C "$$clone" package TAG= SIGN_KEY="$(KEY_FILE)"; rm -rf dist; mv "$$clone/dist" dist
endif

image: engine package
	@$(PACKAGING)/image.sh "$(ENGINE)" $(firstword $(ARCH)) dist

image-test: package
	REFDESK_DIST=$(abspath dist) $(GO) test -count=1 -v -timeout 20m -run 'TestImage' ./cmd/internal/e2e

engine:
	@[ -n "$(ENGINE)" ] || { echo "make image needs podman, Docker or buildah" >&2; exit 1; }

# Too slow for every change, because it downloads a Debian.
package-test: package
	@command -v mmdebstrap >/dev/null && command -v systemd-nspawn >/dev/null && command -v curl >/dev/null || \
		apt-get install -y -qq --no-install-recommends mmdebstrap systemd-container curl >/dev/null
	REFDESK_PACKAGE=$$(ls $(abspath dist)/*_$$($(GO) env GOHOSTARCH).deb) $(GO) test -count=1 -v -timeout 60m -run 'TestPackage' ./cmd/internal/e2e

# `make lint` runs `go vet`; here it would take a tenth of the time.
test: go clients
	@$(GO) test -vet=off -p $(ATONCE) -parallel $(ATONCE) -shuffle=on -timeout $(TIMEOUT) -json $(LONGEST) ./... | $(GO) run ./cmd/internal/house/tally

# The overlay is in GOFLAGS for the programs that tests build. Everything is compiled anew with it, once: the day is read when they run.
other-day: go clients
	@PATH="$$($(GO) env GOROOT)/bin:$$PATH" .ci/shifted-clock bin/shifted-clock
	@set -e; now=$$(date +%s); then=$(if $(DAY),$$(date -d "$(DAY)" +%s),$$((now + 86400 + $$(od -An -N4 -tu4 /dev/urandom) % 31536000))); \
	echo "make other-day DAY=\"$$(date -d @$$then '+%F %T %z' 2>/dev/null || date -r $$then '+%F %T %z')\""; \
	REFDESK_TEST_CLOCK=$$((then - now)) GOFLAGS="$$($(GO) env GOFLAGS) '-overlay=$(abspath bin/shifted-clock/overlay.json)'" \
		$(GO) test -vet=off -count=1 -p $(ATONCE) -parallel $(ATONCE) -shuffle=on -timeout $(TIMEOUT) -json $(PACKAGES) | $(GO) run ./cmd/internal/house/tally

# The imports of a package's tests show what they start: `cluster` and `node` several nodes, the others browsers and servers.
STARTERS := chromedp|refdesk/(cluster|cmd/internal/node|bridge/mailtest|gateway/xmpp/xmpptest|gateway/signon/signontest)[] ]

quick: go
	@$(GO) test -vet=off -p $(ATONCE) -json ./search $$($(GO) list -f '{{.ImportPath}} {{.TestImports}} {{.XTestImports}}' ./... | grep -vE '$(STARTERS)' | cut -d' ' -f1) | $(GO) run ./cmd/internal/house/tally

test-race: go clients
	@command -v gcc >/dev/null || { echo "make test-race needs a C compiler for the race detector: apt-get install gcc libc6-dev" >&2; exit 1; }
	@CGO_ENABLED=1 $(GO) test -race -shuffle=on -timeout 30m -json $(RACE) | $(GO) run ./cmd/internal/house/tally

lint: go
	$(GO) vet ./...
	$(TOOL) staticcheck ./...
	@wrong=$$($(TOOL) gofumpt -l $(wildcard bridge cluster cmd gateway search)) || exit 1; \
	if [ -n "$$wrong" ]; then echo "not formatted by gofumpt:" >&2; echo "$$wrong" >&2; exit 1; fi

# Known vulnerabilities in everything the program contains. If the database can't be reached, this says so and doesn't fail.
vulns: go
	@$(GO) build -o bin/refdesk-scanned ./cmd/refdesk
	@out=$$($(TOOL) govulncheck -db $(VULNDB) -mode binary bin/refdesk-scanned 2>&1); code=$$?; \
	case "$$out" in *"fetching vulnerabilities"*) out="not looked for known vulnerabilities: $(VULNDB) can't be reached"; code=0;; esac; \
	echo "$$out"; exit $$code

# Every fuzz target, for FUZZTIME each. The corpora in testdata run with the ordinary tests.
fuzz: go
	@set -e; for p in $$($(GO) list ./...); do \
		for f in $$($(GO) test -list '^Fuzz' $$p | grep '^Fuzz' || true); do \
			echo "$$p $$f"; $(GO) test -run '^$$' -fuzz "^$$f\$$" -fuzztime $(FUZZTIME) -fuzzminimizetime 5x $$p; \
		done; \
	done

e2e: go clients
	$(GO) test -count=1 -v ./cmd/internal/e2e ./gateway/xmpp/xmpptest

e2e-clients: go
	@.ci/clients nodejs poezio finch dbus-daemon libglib2.0-bin python3-nbxmpp python3-gi gir1.2-soup-3.0 glib-networking
	@cd gateway/xmpp/xmpptest/testdata/npm && npm ci --ignore-scripts --no-audit --no-fund --silent
	REFDESK_CLIENTS="$(CLIENTS)" $(GO) test -count=1 -v -timeout 20m -parallel 4 -run 'TestClients$$|TestClientsOfALibrary' ./cmd/internal/e2e

e2e-desktop: go
	@.ci/clients gajim dino-im pidgin psi-plus xvfb openbox xdotool xclip imagemagick
	REFDESK_CLIENTS=desktop $(GO) test -count=1 -v -timeout 20m -parallel 3 -run 'TestClients$$' ./cmd/internal/e2e

# What takes longer than half a minute by its nature: ten rounds of kill -9 on one node and on three, a thousand mails in and out while
# the leader is killed fifty times, a mail server that answers after 90 s, a desk that grows to five nodes, and what has to leave the
# disks when the patron directory is cleared. First every page and state, with every rule, at every width and in forced colours.
proof: go clients
	REFDESK_PROOF=1 $(GO) test -count=1 -v -timeout 60m -parallel 2 -run 'TestLooks|TestBrowser' ./gateway/web/staff
	REFDESK_PROOF=1 $(GO) test -count=1 -v -timeout 60m -parallel 2 -run 'TestLooks|TestBrowserAccessible' ./gateway/web/widget
	REFDESK_PROOF=1 $(GO) test -count=1 -v -timeout 60m -parallel 2 ./cmd/internal/e2e

# Real processes first, then several nodes in one process. Whatever this machine can't do is skipped, by name.
faults: go clients
	@out=$$(mktemp); failed=0; \
	REFDESK_FAULTS="$(FAULTS)" REFDESK_FAULTS_TABLE=$$out $(GO) test -count=1 -v -timeout 120m -parallel 1 -run 'TestFaults$$|TestFaulty' ./cmd/internal/e2e || failed=1; \
	REFDESK_SIM=60s $(GO) test -count=1 -v -timeout 20m ./cluster/sim || failed=1; \
	echo; cat $$out; rm -f $$out; exit $$failed

# refdesk beside its last release, Prosody and ejabberd: one table from one run and how it stands to the goals, in about an hour and a half;
# BENCH=-quick in four, BENCH="-parts shift" a part of it, BENCH="-write cluster/DESIGN.md" also puts it there.
bench: go
	@.ci/peers
	$(GO) run ./cmd/internal/bench $(BENCH)

# Compares a desk after ten busy years with one after its first, in about a quarter of an hour.
bench-years: go
	$(GO) test -timeout 60m -run '^$$' -bench Years -benchtime 20x ./cmd/internal/e2e

# The benchmarks of single packages.
microbench: go
	$(GO) test -run '^$$' -bench . -benchmem ./...

# The table is committed, so that building needs neither Python nor the models. search/DESIGN.md says how it is made.
table:
	python3 -m venv bin/distil
	bin/distil/bin/pip install --quiet --requirement search/meaning/distil/requirements.txt
	bin/distil/bin/python -B search/meaning/distil/main.py bin/distil/answers

# Takes the pictures in the documentation again, from a demo.
pictures: go
	REFDESK_PICTURES=$(CURDIR)/docs $(GO) test -count=1 -run 'TestPictures|TestBrowserSignsIn' ./cmd/internal/e2e

generate: go
	$(GO) generate ./...

# The files that `make generate` writes are committed, so writing them again must change nothing.
fresh: go
	@before=$$(git ls-files -co --exclude-standard -z | xargs -0 sha256sum 2>/dev/null); $(MAKE) --no-print-directory generate; \
	after=$$(git ls-files -co --exclude-standard -z | xargs -0 sha256sum 2>/dev/null); \
	if [ "$$before" != "$$after" ]; then echo "generated files were not up to date; commit what make generate wrote" >&2; exit 1; fi

check: lint fresh vulns test other-day

go:
	@v=$$(cd / && GOTOOLCHAIN=local $(GO) version 2>/dev/null | sed -n 's/^go version go1\.\([0-9]*\).*/\1/p'); \
	if [ "$${v:-0}" -lt 26 ]; then \
		echo "refdesk needs Go 1.26 or newer, and Debian's own is older: get it from https://go.dev/dl/ and put its bin folder into PATH." >&2; exit 1; fi

clients:
	@.ci/clients
