# SPDX-License-Identifier: Apache-2.0

define HELP
Getting started:
  make run               Build refdesk and start a demo library with sample data
  make test              Run a selection of the tests, which needs only Go

Installing (docs/operations/packages.md):
  make build             Build bin/refdesk
  make install           Install the binary, service and man page under PREFIX (as root, after make build)
  make package           Build .deb and .rpm packages, an archive, an SBOM and checksums in dist/
  make image             Build the container image localhost/refdesk

Developing (docs/development/contributing.md):
  make dev               Like make run, but serve the pages from the source tree
  make lint              Run go vet, staticcheck, gofumpt, Biome and the TypeScript type check
  make format            Format the files that make lint checks
  make generate          Rebuild generated files, such as the pages' scripts (needs Node.js and npm)
  make test-all          Run the quick tests of every package, which need only Go
  make test-race         Run the concurrent packages under the race detector
  make test-integration  Run all tests, with browsers, real clients and servers, and earlier releases
                         (as root on Debian, it lists and then installs what is missing)
  make check             Run all of these checks, make vulns and make other-day

Occasional checks:
  make vulns             Look for known vulnerabilities in dependencies
  make other-day         Run the tests with the clock set to another day
  make simulate          Check the product's promises in HISTORIES random histories, starting at SEED
  make fuzz              Run each fuzz target for FUZZTIME
  make test-releases     Build all earlier releases from git, and run the upgrade tests that need them
  make release-data      Write the committed test data of each release that has none
  make proof             Run the longest tests, and check every page in every state
  make e2e-clients       Test every supported XMPP client, and update the compatibility table
  make e2e-desktop       The same for desktop clients, on virtual screens (root)
  make e2e-sso           Fetch and start Keycloak, and test single sign-on against it (Java 17, Maven)
  make faults            Kill, partition and starve the nodes of a cluster (root)
  make package-test      Install, upgrade and roll back the Debian package on fresh systems (root)
  make image-test        Test the container image on up to three nodes (root, buildah, Compose 2)
  make bench             Compare refdesk with its last release, Prosody and ejabberd
  make bench-years       Compare a desk that is ten years old with one that is a year old
  make microbench        Run the packages' benchmarks
  make table             Rebuild the word vectors for search (Python; downloads two models)
  make pictures          Retake the screenshots in docs/images

Variables:
  ARGS         Flags for the demo, such as ARGS="--nodes 3"
  PACKAGES     Packages to test, such as PACKAGES=./bridge/...
  RACE         Packages for make test-race (./... takes half an hour)
  RAPID_SEED   The seed of the property tests (default 1; 0 picks a new one)
  CI           If true, a test fails instead of being skipped when a program is missing
  PREFIX       Where make install puts files (default /usr/local); DESTDIR is prepended
  ARCH         GOARCH values for make package, such as ARCH="amd64 arm64"
  TAG          The git tag that make package builds (default: the working tree)
  SIGN_KEY     The SSH key with which make package signs the checksums
  ENGINE       podman, docker or buildah (default: the first that is installed)
  AUTHORITIES  A PEM file of the CAs that the image trusts (default: this machine's)
  FAULTS       Faults by part of their name, with rounds or a duration: FAULTS="power:10,partition:2m"
  CLIENTS      Clients for make e2e-clients by part of their name, such as CLIENTS=mcabber
  KEYCLOAK     The version of Keycloak for make e2e-sso
  DAY          The time for make other-day, such as DAY="2028-02-29 23:58" (default: random)
  BENCH        Flags for make bench, such as BENCH=-quick
  VULNDB       The database for make vulns
endef

# Some shells leave the ~ in an argument such as PREFIX=~/.local.
expand_home = $(patsubst ~/%,$(HOME)/%,$(1))

GO       := $(firstword $(shell command -v go 2>/dev/null) $(wildcard /usr/local/go/bin/go) go)
FUZZTIME ?= 10s
HISTORIES ?= 20000
SEED     ?= 0
VULNDB   ?= https://vuln.go.dev
FAULTS   ?= all:2
CLIENTS  ?= all
KEYCLOAK ?= 26.4.0
DAY      ?=
PACKAGES ?=
ARGS     ?=
BENCH    ?=
PREFIX   ?= /usr/local
DESTDIR  ?=
ARCH     ?= $(shell $(GO) env GOARCH)
ENGINE   ?= $(firstword $(foreach e,podman docker buildah,$(shell command -v $(e) 2>/dev/null)))
KEY_FILE := $(abspath $(call expand_home,$(SIGN_KEY)))
RACE     ?= ./cluster/peer ./cluster/blob ./gateway/notify/dispatch ./gateway/auth ./gateway/web/staff/board ./gateway/xmpp/c2s \
            ./gateway/xmpp/router ./bridge ./bridge/inbox ./bridge/smtpclient ./cmd/internal/ctl

# The binary needs no C library and does not depend on the build directory. The compiler skips the debug information that the linker
# would strip. Tests, tools and linters use the same settings, so that every package is compiled once for all of them.
export CGO_ENABLED := 0
export GOFLAGS     := $(shell $(GO) env GOFLAGS 2>/dev/null) -trimpath -gcflags=all=-dwarf=false
export PATH        := $(if $(shell command -v go),,/usr/local/go/bin:)$(PATH)

# Runs a tool of .tools/go.mod. `go tool` would ignore the settings above, and compile the standard library again.
TOOL := $(GO) run -modfile=.tools/go.mod

# Stripping leaves stack traces and profiles intact. It also halves the time to link a test.
STRIP   := -ldflags=-s
RELEASE := $(GO) build -buildvcs=auto $(STRIP)

# Tests spend much of their time waiting for servers and timers, so at least four packages, and four tests in each, run concurrently.
PARALLEL := $(shell n=$$(nproc 2>/dev/null || echo 4); echo $$((n > 4 ? n : 4)))

# The timeout per package only catches hangs: a busy machine can be ten times slower than an idle one.
TEST_TIMEOUT ?= 2h

# Property tests use a fixed seed, so that a commit passes or fails in the same way everywhere. The weekly workflow tries new ones.
export RAPID_SEED ?= 1

# In the whole suite, these start first because they take longest.
LONGEST := ./cmd/internal/test/e2e ./cmd/internal/node ./cluster ./gateway/web/staff/board
SUITE   := $(or $(PACKAGES),$(LONGEST) ./...)

# Every target opts in to the tests that need more than Go. Only -short still skips them.
export REFDESK_INTEGRATION := 1

# What `make test` runs. The first line tests the main job on real nodes, the domain's rules, erasure and Undo, the bot, and the data of
# earlier releases. The second adds the packages that reach the most further statements for their CPU time.
SELECTION := ./cmd/internal/test/smoke ./cluster/desk ./gateway/console ./gateway/ops/ticketops ./cmd/internal/test/compat \
             $(addprefix ./gateway/web/staff/,tickets imports faqs)

# This tag makes `make test` and `make test-all` leave out the in-package tests of the staff pages, because Go compiles all the pages
# again for each.
TEST_TAGS ?= quick

# go vet is left to `make lint`.
GOTESTSUM := $(TOOL) gotest.tools/gotestsum --format pkgname --format-hide-empty-pkg
TESTFLAGS := -vet=off $(STRIP) -p $(PARALLEL) -parallel $(PARALLEL) -shuffle=on -timeout $(TEST_TIMEOUT)
QUICK     := $(GO) test -v -short -tags "$(TEST_TAGS)" $(TESTFLAGS)

SOURCES := bridge cluster cmd docs gateway search

.PHONY: run help dev build install package image image-test engine package-test test test-all test-integration test-race other-day \
        lint format vulns simulate fuzz e2e e2e-clients e2e-desktop e2e-sso proof faults bench bench-years microbench table pictures \
        generate fresh check go clients

run: build
	@exec bin/refdesk demo --sample-data --set clocks.mail_hold=10s $(ARGS)

help:
	@:$(info $(HELP))

# It has a name of its own, so that `make install` never installs it.
dev: go
	$(GO) build -tags dev -o bin/refdesk-dev ./cmd/refdesk
	@exec bin/refdesk-dev demo --sample-data $(ARGS)

# Collecting garbage less often speeds up the compiler, the linker, the linters and the tests. It does not change the binary. The demo and
# make test-integration keep the default.
build test test-all test-race lint: export GOGC ?= 400

build: go
ifeq ($(wildcard bin/refdesk),)
	@echo "The first build takes a few minutes."
	@.ci/build-progress $(RELEASE) -v -o bin/refdesk ./cmd/refdesk
else
	$(RELEASE) -o bin/refdesk ./cmd/refdesk
endif

PACKAGING := cmd/internal/packaging

# Under sudo, this installs what `make build` has built, because the compiler and its cache belong to the user.
install: $(if $(and $(SUDO_USER),$(wildcard bin/refdesk)),,build)
	@$(PACKAGING)/install.sh bin/refdesk "$(call expand_home,$(PREFIX))" "$(call expand_home,$(DESTDIR))"
	@if [ -z "$(DESTDIR)" ] && [ "$$(id -u)" = 0 ]; then INSTALLED="$(call expand_home,$(PREFIX))" $(PACKAGING)/installed.sh; fi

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
	REFDESK_DIST="$(abspath dist)" $(GO) test -count=1 -v -timeout 20m -run 'TestImage' ./cmd/internal/test/e2e

engine:
	@[ -n "$(ENGINE)" ] || { echo "make image needs podman, Docker or buildah" >&2; exit 1; }

# Too slow for every change, because it downloads a Debian.
package-test: package
	@command -v mmdebstrap >/dev/null && command -v systemd-nspawn >/dev/null && command -v curl >/dev/null || \
		apt-get install -y -qq --no-install-recommends mmdebstrap systemd-container curl >/dev/null
	REFDESK_PACKAGE=$$(ls "$(abspath dist)"/*_$$($(GO) env GOHOSTARCH).deb) $(GO) test -count=1 -v -timeout 60m -run 'TestPackage' ./cmd/internal/test/e2e

ifeq ($(PACKAGES),)
test: go
	@echo "Compiling and running the tests of $(words $(SELECTION)) packages."
	@.ci/summarise-tests "This was a selection. make test-all runs every package's quick tests, and make test-integration all tests." \
		$(QUICK) $(SELECTION)
else
test: test-all
endif

test-all: go
	@echo "Compiling and running the quick tests. make test-integration runs those that are skipped here."
	@.ci/summarise-tests "" $(QUICK) $(or $(PACKAGES),./...)

test-integration: go clients
	@$(GOTESTSUM) -- $(TESTFLAGS) $(SUITE)

# Only these targets may build releases before the last two. Elsewhere, a test that asks for one is skipped if it matches RELEASE_TESTS,
# and fails otherwise. See cmd/internal/test/compat.
.PHONY: test-releases release-data
test-releases release-data package-test: export REFDESK_RELEASES := all
RELEASE_TESTS := TestUpgradeFromRelease|TestOlder(CLI|Node)|TestConversion(UnderLoad|OfDemo|Accepts)|SampleDataAfterUpgrade|TestMigrateAgrees|OnConvertedData
RELEASE_PACKAGES := ./cmd/internal/test/e2e ./cmd/internal/test/compat

test-releases: go clients
	$(GO) test -count=1 -v $(TESTFLAGS) -run '$(RELEASE_TESTS)' $(RELEASE_PACKAGES)

release-data: go
	REFDESK_RELEASE_DATA=1 $(GO) test -count=1 -v $(TESTFLAGS) -run '^TestWriteRelease' $(RELEASE_PACKAGES)

# The overlay is in GOFLAGS for the programs that tests build. Everything is compiled anew with it, once: the day is read when they run.
other-day: go clients
	@.ci/shifted-clock bin/shifted-clock
	@set -e; now=$$(date +%s); then=$(if $(DAY),$$(date -d "$(DAY)" +%s),$$((now + 86400 + $$(od -An -N4 -tu4 /dev/urandom) % 31536000))); \
	echo "make other-day DAY=\"$$(date -d @$$then '+%F %T %z' 2>/dev/null || date -r $$then '+%F %T %z')\""; \
	REFDESK_TEST_CLOCK=$$((then - now)) GOFLAGS="$$($(GO) env GOFLAGS) '-overlay=$(abspath bin/shifted-clock/overlay.json)'" \
		$(GOTESTSUM) -- $(TESTFLAGS) $(SUITE)

# Browser tests are left to make test-integration: the socket tests reach the same server code in a fraction of the time.
test-race: go clients
	@command -v gcc >/dev/null || { echo "make test-race needs a C compiler for the race detector: apt-get install gcc libc6-dev" >&2; exit 1; }
	@$(GOTESTSUM) --raw-command -- env CGO_ENABLED=1 $(GO) test -json -race -skip '^Test(Browser|Firefox)' $(TESTFLAGS) $(RACE)

lint: go
	$(GO) vet ./...
	$(TOOL) honnef.co/go/tools/cmd/staticcheck ./...
	@wrong=$$($(TOOL) mvdan.cc/gofumpt -l $(SOURCES)) || exit 1; \
	if [ -n "$$wrong" ]; then echo "not formatted by gofumpt:" >&2; echo "$$wrong" >&2; exit 1; fi
	.ci/biome
	.ci/tsc

format: go
	$(TOOL) mvdan.cc/gofumpt -w $(SOURCES)
	.ci/biome --write

# Known vulnerabilities in everything the program contains. If the database can't be reached, this says so, and fails only if CI=true.
vulns: go
	@$(GO) build -o bin/refdesk-scanned ./cmd/refdesk
	@out=$$($(TOOL) golang.org/x/vuln/cmd/govulncheck -db $(VULNDB) -mode binary bin/refdesk-scanned 2>&1); code=$$?; \
	case "$$out" in *"fetching vulnerabilities"*) out="not looked for known vulnerabilities: $(VULNDB) can't be reached"; [ "$$CI" = true ] || code=0;; esac; \
	echo "$$out"; exit $$code

# See cmd/internal/test/desksim/README.md. The heap is tiny, so collecting it less often saves much of the time.
simulate: go
	GOGC=1000 $(GO) test -count=1 -v -timeout 0 -run 'TestPromises$$' ./cmd/internal/test/desksim -histories $(HISTORIES) -seed $(SEED)

# Every fuzz target, for FUZZTIME each. The corpora in testdata run with the ordinary tests.
fuzz: go
	@set -e; for p in $$($(GO) list ./...); do \
		for f in $$($(GO) test -list '^Fuzz' $$p | grep '^Fuzz' || true); do \
			echo "$$p $$f"; $(GO) test -run '^$$' -fuzz "^$$f\$$" -fuzztime $(FUZZTIME) -fuzzminimizetime 5x $$p; \
		done; \
	done

e2e: go clients
	$(GO) test -count=1 -v ./cmd/internal/test/e2e ./gateway/xmpp/xmpptest

e2e-clients: go
	@.ci/clients poezio finch dbus-daemon libglib2.0-bin python3-nbxmpp python3-gi gir1.2-soup-3.0 glib-networking
	@cd gateway/xmpp/xmpptest/testdata/npm && npm ci --ignore-scripts --no-audit --no-fund --silent
	REFDESK_CLIENTS="$(CLIENTS)" $(GO) test -count=1 -v -timeout 20m -parallel 4 -run 'TestClients$$|TestClientsOfALibrary|InConverse' ./cmd/internal/test/e2e

e2e-desktop: go
	@.ci/clients gajim dino-im pidgin psi-plus xvfb openbox xdotool xclip imagemagick
	REFDESK_CLIENTS=desktop $(GO) test -count=1 -v -timeout 20m -parallel 3 -run 'TestClients$$|TestGajimFailover' ./cmd/internal/test/e2e

e2e-sso: go bin/keycloak-$(KEYCLOAK)
	REFDESK_KEYCLOAK=$(abspath bin/keycloak-$(KEYCLOAK)) $(GO) test -count=1 -v -timeout 30m -run 'TestCampusSignIn' ./cmd/internal/test/e2e

bin/keycloak-$(KEYCLOAK):
	@command -v mvn >/dev/null || { echo "make e2e-sso needs Java 17 or newer, and Maven: apt-get install maven" >&2; exit 1; }
	mvn --quiet --batch-mode dependency:copy -Dartifact=org.keycloak:keycloak-quarkus-dist:$(KEYCLOAK):tar.gz -DoutputDirectory=$(abspath $@).partial
	tar -C $@.partial -xzf $@.partial/*.tar.gz
	mv $@.partial/$(@F) $@
	rm -r $@.partial

# What takes longer than half a minute by its nature: ten rounds of kill -9 on one node and on three, a thousand mails in and out while
# the leader is killed fifty times, a mail server that answers after 90 s, a desk that grows to five nodes, and what has to leave the
# disks when the patron directory is cleared. First every page and state, with every rule, at every width and in forced colours.
proof: go clients
	REFDESK_PROOF=1 $(GO) test -count=1 -v -timeout 60m -p 1 -parallel 2 -run 'TestLooks|TestBrowser' ./gateway/web/staff/...
	REFDESK_PROOF=1 $(GO) test -count=1 -v -timeout 60m -parallel 2 -run 'TestBrowserAccessible' ./gateway/web/widget
	REFDESK_PROOF=1 $(GO) test -count=1 -v -timeout 60m -run 'TestImportSizeLimits' ./cmd/internal/node
	REFDESK_PROOF=1 $(GO) test -count=1 -v -timeout 60m -parallel 2 ./cmd/internal/test/e2e

# Real processes first, then several nodes in one process. Whatever this machine can't do is skipped, by name.
faults: go clients
	@out=$$(mktemp); failed=0; \
	REFDESK_FAULTS="$(FAULTS)" REFDESK_FAULTS_TABLE=$$out $(GO) test -count=1 -v -timeout 120m -parallel 1 -run 'TestFaults$$|TestFaulty' ./cmd/internal/test/e2e || failed=1; \
	REFDESK_SIM=60s $(GO) test -count=1 -v -timeout 20m ./cluster/sim || failed=1; \
	echo; cat $$out; rm -f $$out; exit $$failed

# About 15 minutes. docs/reference/performance.md describes the method.
bench: go
	@.ci/peers
	$(GO) run ./cmd/internal/test/bench $(BENCH)

# Compares a desk after ten busy years with one after its first, in about 20 minutes.
bench-years: go
	$(GO) test -timeout 60m -run '^$$' -bench Years -benchtime 20x ./cmd/internal/test/e2e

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
	REFDESK_PICTURES="$(CURDIR)/docs/images" $(GO) test -count=1 -run 'TestPictures|TestBrowserSignsIn' ./cmd/internal/test/e2e

generate: go
	$(GO) generate ./...

# The files that `make generate` writes are committed, so writing them again must change nothing.
fresh: go
	@before=$$(git ls-files -co --exclude-standard -z | xargs -0 sha256sum 2>/dev/null); $(MAKE) --no-print-directory generate; \
	after=$$(git ls-files -co --exclude-standard -z | xargs -0 sha256sum 2>/dev/null); \
	if [ "$$before" != "$$after" ]; then echo "generated files were not up to date; commit what make generate wrote" >&2; exit 1; fi

check: lint fresh vulns test-race test-integration other-day

go:
	@v=$$(cd / && GOTOOLCHAIN=local $(GO) version 2>/dev/null | sed -n 's/^go version go1\.\([0-9]*\).*/\1/p'); \
	if [ "$${v:-0}" -lt 27 ]; then \
		echo "refdesk needs Go 1.27 or newer, and Debian's own is older: get it from https://go.dev/dl/ and put its bin folder into PATH." >&2; exit 1; fi

clients:
	@.ci/clients
