SHELL := /bin/bash
.SHELLFLAGS := -euo pipefail -c
.DEFAULT_GOAL := help
MAKEFLAGS += --no-print-directory

GO ?= go
NPM ?= npm
# Chromium 77 comes from PyPI, and needs these libraries besides those of today's Chromium.
OLD_BROWSER := libgl1 libx11-xcb1 libxcursor1 libxi6 libxrender1 libxtst6 libgssapi-krb5-2
ANDROID := openjdk-17-jdk-headless maven unzip fontconfig libgl1 libegl1
DEBIAN := chromium chromium-headless-shell ffmpeg libvips-tools python3-venv nginx apache2-bin postgresql pgbouncer iproute2 iptables wireguard-go wireguard-tools \
	curl wget aria2 rclone mpv vlc-bin vlc-plugin-base gstreamer1.0-tools gstreamer1.0-plugins-good httpdirfs caddy pebble \
	$(OLD_BROWSER) $(ANDROID)

# The targets compile with the same flags, so that gotd's package tg, which takes minutes, is compiled once, and once more for the
# race detector. Go compiles faster without information for debuggers, and tg without inlining. Releases and benchmarks inline it.
FLAGS := -gcflags=all=-dwarf=false '-gcflags=github.com/gotd/td/tg=-l -dwarf=false'
export GOFLAGS := $(strip $(subst $(FLAGS),,$(shell $(GO) env GOFLAGS 2>/dev/null)) $(FLAGS))

# PACKAGES are the folders of all Go packages, those with the longest tests first.
LONGEST := ./cmd/teleplay/tests/simulated ./node/api ./internal/telegram ./cmd/... ./internal/apps/... ./node/... ./internal/telegram/... ./catalog/...
PACKAGES = $(patsubst github.com/teleplay/teleplay%,.%,$(shell $(GO) list -e -find $(LONGEST) ./...))
# The race detector does not check the packages in COMPUTES, because it would spend most of its time on their computations.
# None of them may use sync.Map: the linker would take their unchecked copy of it, and the detector would report false races.
COMPUTES := modernc.org/sqlite/lib modernc.org/libc/... modernc.org/memory github.com/gotd/td/bin github.com/gotd/td/crypto \
	github.com/gotd/td/proto/... github.com/gotd/ige github.com/go-faster/xor math/big crypto/internal/fips140/... \
	github.com/teleplay/teleplay/internal/telegram/ige
# Telegram's generated types in the package tg compile faster without optimisation.
RACE_FLAGS := -race $(COMPUTES:%=-gcflags='%=-race=false -dwarf=false') -gcflags='github.com/gotd/td/tg=-race=false -N -l -dwarf=false'
TIMEOUT := 40m
# Go's test cache does not work with -shuffle, so "make test" keeps the order.
GO_TEST = $(GO) test -vet=off -timeout $(TIMEOUT)
# -cpu 1, because the race detector of Go 1.26 sometimes crashes if two timers of a testing/synctest clock run on two CPUs.
# With GORACE, the race detector reuses its memory for large buffers instead of asking the kernel for new pages. That almost halves
# the time of tests that move chunks. A race ends its process at once, because a node that a test kills could not report it by its exit code.
GO_TEST_RACE = $(GO_TEST) -shuffle=on $(RACE_FLAGS) -cpu 1
export GORACE := clear_shadow_mmap_threshold=67108864 halt_on_error=1 atexit_sleep_ms=0
# test-go notes in PLAN what each test needs. The other parts take their Go tests from there.
RUN_TESTS := $(GO) run ./internal/testkit/runtests
PLAN := bin/test/plan.json
ABSENT := ffmpeg ffprobe vips nginx apache2 caddy pebble rclone mpv cvlc curl wget java python3 chromium
# PASSED copies the output of "go test -v", and fails unless a test has passed and none was skipped.
PASSED := awk '{print} /^--- PASS: /{passed=1} /^--- SKIP: /{skipped=1} END{if (skipped || !passed) {print "a test did not pass"; exit 1}}'

# Java's second JIT compiler takes more time than it saves in such short runs. android/pom.xml explains the options for memory.
JVM := -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=256m -XX:+UseParallelGC -XX:+UseTransparentHugePages -XX:MetaspaceSize=256m
# The compiler's daemon would keep running after the build.
MAVEN := cd android && MAVEN_OPTS="-Xms1g -Xmx3g $(JVM)" mvn --batch-mode --no-transfer-progress -Dkotlin.compiler.daemon=false
KTLINT := cd android && java $(JVM) -jar tools/target/ktlint.jar --relative '*/src/**/*.kt'
DEVICE ?= tv

FUZZTIME ?= 30s
CASES := 3000
SOAK_CASES ?= 100000
SOAKS := soak-contract soak-race soak-long soak-processes soak-apps soak-backups soak-simulated soak-evening soak-e2e soak-android

PLATFORMS ?= linux/amd64 linux/arm64 linux/armv7 darwin/arm64 darwin/amd64 windows/amd64

# nginx is a part of serve, and screens-sqlite one of screens.
bench: BENCHES := line proxy storm cluster nginx upload small screens-sqlite
bench-all: BENCHES := line fake cold sustained cpu trouble proxy storm memory cluster serve evening small upload policy settle catalog screens ten-times go processes browser android

help: ## prints this list
	@grep -hE '^[a-z0-9-]+:.*##' $(MAKEFILE_LIST) | sed -E 's/:[^#]*## /\t/' | expand -t 14

goflags: ## prints the GOFLAGS that all targets share
	@printenv GOFLAGS

toolchain:
	@.ci/toolchain.sh

deps: venvs ## installs what "make test-all" needs: two browsers, ffmpeg, vips, PostgreSQL, Telegram, Jellyfin and Stremio clients, Maven

programs:
	@.ci/deps.sh $(DEBIAN)

venvs: toolchain programs
	@printf '%s\n' .ci/venvs.sh .ci/jellyfin-sdks.sh .ci/stremio-engine.sh | xargs -P 2 -n 1 bash

web/node_modules/.package-lock.json: web/package.json web/package-lock.json | toolchain
	@cd web && $(NPM) ci --no-audit --no-fund --loglevel=error
	@touch $@

web/dist/index.html: web/node_modules/.package-lock.json $(shell find web/src web/public web/*.html web/tsconfig.json web/vite.config.ts 2>/dev/null) \
		$(wildcard web/scripts/*.ts internal/texts/languages internal/texts/languages/*.po internal/texts/languages/template.pot)
	@cd web && $(NPM) run --silent build

web: web/dist/index.html

COMPILE := .ci/announce.sh 'compiling TelePlay (the first time takes minutes)' $(GO) build -ldflags="-s -w" -o bin/

build: toolchain web/dist/index.html ## builds the program with the web app into bin/
	@$(COMPILE) ./cmd/...

# Without web/dist/index.html, the program serves web/dist.zip. The test that writes this archive also knows whether it is current.
demo: ## starts a tour of a sample library, with three nodes and a fake Telegram; stop it with ctrl-c
	@.ci/toolchain.sh go
	@rm -f web/dist/index.html
	@echo "== comparing web/dist.zip with the sources of the web app"
	@$(GO_TEST) -count=1 ./web >/dev/null || \
	  .ci/announce.sh 'building the changed web app with Node.js' $(MAKE) web/dist/index.html
	@$(COMPILE) ./cmd/teleplay
	@bin/teleplay demo --tour

ANDROID_PICTURES := tv-library-home:tv-home tv-library-series:tv-series 360x780-library-home:phone

pictures: build programs ## draws the pictures in docs/ again, from the demo
	@cd web && $(NPM) exec -- playwright test --config e2e/pictures
	@$(MAVEN) --quiet --projects tools,sim --also-make -Dpictures package -Dsurefire.failIfNoSpecifiedTests=false \
	  '-Dtest=LooksTest#pictures of a television+pictures of a phone'
	@for pair in $(ANDROID_PICTURES); do cp "android/sim/target/screens/$${pair%:*}.png" "docs/android-$${pair#*:}.png"; done

texts: ## collects all texts for the translations, lists the missing translations, and checks the others
	@$(GO) run ./internal/texts/maketexts

gen: texts web/node_modules/.package-lock.json ## writes all generated files
	@TELEPLAY_GEN=1 $(GO_TEST) -count=1 -run Generated -v ./internal/config ./internal/media/filetype ./node/api/errcodes | $(PASSED)
	@cd web && $(NPM) run --silent gen

web-archive: toolchain web/node_modules/.package-lock.json ## renews web/dist.zip, the built web app for "go install"
	@cd web && $(NPM) run --silent build
	@TELEPLAY_GEN=1 $(GO_TEST) -count=1 ./web

package: toolchain web/dist/index.html ## builds packages and archives for PLATFORMS (all) into bin/package/
	@rm -rf bin/package && deploy/package/build.sh . bin/package "$$(deploy/package/version.sh)" $(PLATFORMS)

package-test: package ## installs, upgrades and removes the package, and tries "go install"; needs root
	@deploy/package/test.sh bin/package
	@deploy/package/test-go-install.sh

image-test: toolchain ## builds the container image with buildah and runs it; needs root
	@GOFLAGS='' deploy/check-image.sh

PLATFORM_TESTS := platforms-vm platforms-webkit platforms-wine platforms-dashboard lint-windows

# The disks of the virtual machines do not belong into memory.
test-platforms: export TMPDIR := $(or $(TMPDIR),/tmp)
test-platforms: toolchain ## runs PLATFORM_TESTS (all): WebKit, Wine, systemd and Docker in virtual machines, Prometheus; needs root
	@.ci/parts.sh platforms '$(MAKE)' '1 build' '1 $(PLATFORM_TESTS)'

platforms-webkit: build
	@.ci/deps.sh webkit2gtk-driver xvfb ffmpeg gstreamer1.0-{libav,gl,plugins-good,plugins-bad}
	@cd web && $(NPM) exec -- playwright test --config e2e/webkit

platforms-%: build
	@deploy/platforms/test-$*.sh

# This is not in lint-go, because it compiles gotd once more. It has the flags of deploy/package/build.sh.
FOR_WINDOWS := CGO_ENABLED=0 GOOS=windows GOARCH=amd64 GOFLAGS='-trimpath -buildvcs=false -gcflags=all=-dwarf=false'
lint-windows: WINDOWS_PACKAGES = $(sort $(addprefix ./,$(dir $(shell git ls-files '*_windows.go' '*_windows_test.go'))))
lint-windows:
	$(FOR_WINDOWS) $(GO) vet $(WINDOWS_PACKAGES)
	staticcheck=$$($(GO) tool -n staticcheck) && $(FOR_WINDOWS) "$$staticcheck" $(WINDOWS_PACKAGES)

# The tests write many large temporary files, which is faster in memory.
TEST_TMPDIR := $(or $(shell findmnt -nbo AVAIL,OPTIONS /dev/shm 2>/dev/null | awk '$$1 > 12e9 && !/noexec/ {print "/dev/shm"; exit}'),$(TMPDIR),/tmp)
test-%: export TMPDIR := $(TEST_TMPDIR)
# Go's heap then reuses its pages instead of asking the kernel for new ones. Tests that measure a node's memory need the default.
test-go test-race soak-race: export GODEBUG := madvdontneed=0
# Compilers, linters and tests are faster if they collect garbage less often.
lint-go test-go test-race: export GOGC := 250
lint-web test-web: export NODE_OPTIONS += --max-semi-space-size=128

# AREA=go, web or android leaves out the parts of the two other areas. The workflow has a job for each.
AREA :=
PARTS_go := test-go lint-go lint-workflows test-rest test-media test-honesty test-race
PARTS_web := test-web lint-web e2e
PARTS_android := test-android
LEFT_OUT := $(if $(AREA),$(filter-out $(or $(PARTS_$(AREA)),$(error AREA must be go or web or android)),$(PARTS_go) $(PARTS_web) $(PARTS_android)))
stage = '$(filter-out $(LEFT_OUT),$(1))'

test: toolchain ## runs the tests for each commit; they need only Go and Node.js
	@.ci/inputs.sh note
	@.ci/parts.sh test '$(MAKE)' $(call stage,2 test-go test-web)
ifndef AREA
	@echo && echo "Passed: the unit tests of the web app, and one journey with real processes."
	@$(RUN_TESTS) summary $(PLAN)
	@echo "It also adds linters, type checkers, browsers and the Android app, and installs what they need."
endif

# The real processes of test-rest and the browsers of e2e wait much, so each runs beside parts that compute.
test-all: test ## runs "make test", and then all other tests that a change must pass; installs what they need
	@.ci/parts.sh test '$(MAKE) --old-file=test-go' '2 programs web' $(call stage,3 venvs build lint-go lint-workflows) \
	  $(call stage,2 test-rest test-android e2e test-race lint-web test-media test-honesty)
	@if skipped=$$(cat bin/test/*.skipped 2>/dev/null | paste -sd, -); then \
	  echo "skipped because this user lacks a right, or this machine is not x86-64: $$skipped"; \
	else echo "all tests$(AREA:%= of the area %) have passed, none was skipped"; fi

# With one CPU for each package, the tests need less CPU time. Some of them wait, so more packages run at a time.
test-go: toolchain
	@mkdir -p bin/test/absent && for name in $(ABSENT); do ln -sf "$(CURDIR)/.ci/absent-program.sh" bin/test/absent/$$name; done
	@PATH="$(CURDIR)/bin/test/absent:$$PATH" $(RUN_TESTS) first $(PLAN) $(GO_TEST) -cpu 1 -parallel 2 -p $$(($$(getconf _NPROCESSORS_ONLN) + 1)) $(PACKAGES)

# Few changes concern the packages of test-media and test-honesty, so these are parts of their own. .ci/inputs.sh names them too.
MEDIA := $(addprefix ./internal/media/,hls convert ffmpeg facts)
test-media: REST = $(MEDIA)
test-honesty: REST = ./internal/telegram/fake
test-rest: REST = $(filter-out $(MEDIA) ./internal/telegram/fake,$(PACKAGES))
test-rest test-media test-honesty: test-go deps web
	@$(RUN_TESTS) rest $(PLAN) $(GO_TEST) -shuffle=on -parallel 3 $(REST)

test-race: test-go programs
	@$(GO) build $(RACE_FLAGS) ./internal/telegram/fake ./internal/telegram ./catalog ./node/api ./bot
	@$(RUN_TESTS) race $(PLAN) $(GO_TEST_RACE)

test-web: web/node_modules/.package-lock.json
	@cd web && $(NPM) run --silent test

check-go: $(PARTS_go)

check-web: lint-web test-web

lint-go: toolchain web/dist/index.html
	@test -z "$$(gofmt -l $$(git ls-files '*.go'))" || { gofmt -l $$(git ls-files '*.go'); echo "not formatted: run gofmt -w on these"; exit 1; }
	$(GO) vet ./...
	$(GO) tool staticcheck ./...

# Without shellcheck and pyflakes, the result is the same on each machine.
lint-workflows: toolchain
	$(GO) run github.com/rhysd/actionlint/cmd/actionlint@v1.7.12 -shellcheck= -pyflakes= .github/workflows/*.yml

lint-web: toolchain web/dist/index.html
	cd web && $(NPM) run --silent lint
	cd web && $(NPM) run --silent check-build

check-android: build ## compiles, tests and lints the Android app
	@.ci/deps.sh $(ANDROID) ffmpeg libvips-tools
	$(MAVEN) clean verify
	$(KTLINT)

# This runs the tests that start a real node, from the classes that check-android has compiled. The goals of jar tell Maven where they are.
check-android-nodes: build
	$(MAVEN) --projects '!tools' jar:jar jar:test-jar surefire:test -Dsurefire.failIfNoSpecifiedTests=false \
	  -Dtest=$$(grep -rlw --include='*Test.kt' Demo */src/test | xargs basename -s .kt | paste -sd,)

IS_X86 := [ "$$(uname -sm)" = "Linux x86_64" ]
SKIPPED := "$${TELEPLAY_SKIPPED:-/dev/stderr}"

test-android:
	@if ! $(IS_X86); then echo check-android >>$(SKIPPED); \
	elif .ci/inputs.sh unchanged check-android; then $(MAKE) check-android-nodes; \
	else $(MAKE) check-android && .ci/inputs.sh passed check-android; fi

format-android: ## formats the Kotlin code
	@$(MAVEN) --quiet --projects tools generate-resources
	@$(KTLINT) --format

apk: export TELEPLAY_DEBUG_APK := $(filter 1,$(DEBUG))
apk: ## builds and signs the Android app: bin/teleplay.apk, or with DEBUG=1 bin/teleplay-debug.apk
	@.ci/deps.sh $(ANDROID) zip zipalign apksigner
	@$(MAVEN) --quiet --projects tools,app --also-make -Dmaven.test.skip clean package
	@android/apk.sh pack

apk-test: build apk ## runs the Android app as R8 shrinks it: it logs in, plays and seeks
	@.ci/deps.sh ffmpeg enjarify
	@$(MAVEN) --quiet --projects tools,sim --also-make -DskipTests package
	@android/apk.sh try

android-preview: ## shows the Android app's screens in a window, for a running "make demo"; DEVICE is tv or phone
	@$(MAVEN) --quiet --projects desktop --also-make -DskipTests package
	@java -cp "android/desktop/target/classes:$$(cat android/desktop/target/classpath)" app.teleplay.desktop.MainKt $(DEVICE)

honesty: toolchain deps ## other projects' Telegram clients against the fake Telegram; a missing client is a failure
	@$(GO_TEST) -count=1 -run Honesty -v -parallel 5 ./internal/telegram/fake | $(PASSED)

contract: toolchain deps ## 3,000 generated requests against the API, checked by openapi.json
	@TELEPLAY_CASES=$(CASES) $(GO_TEST) -count=1 -run Schemathesis -v ./node/api | $(PASSED)

e2e: build deps web/node_modules/.package-lock.json ## the program in Chromium
	@$(IS_X86) || echo old-browser.spec.ts >>$(SKIPPED)
	cd web && $(NPM) run --silent e2e

# "go test -fuzz" would count the branches of all libraries too. With those of gotd, it compiles for minutes and tries a tenth of the inputs.
# An interrupt ends the fuzzing, because Go 1.26 sometimes reports the end of -fuzztime as a failure.
FUZZ = $(GO) test -vet=off -count=1 -v -timeout 0 -run '^$$' -gcflags='./...=-d=libfuzzer -dwarf=false' \
	-exec 'timeout --foreground --preserve-status -s INT $(FUZZTIME)'

fuzz: toolchain ## fuzzes each parser of untrusted input for FUZZTIME (30s)
	@git grep --untracked -oE '^func Fuzz[A-Za-z0-9_]*' '*_test.go' | { failed=; while IFS=': ' read -r file _ target; do \
	  .ci/announce.sh "$$target in $$file" $(FUZZ) "./$$(dirname $$file)" -args -test.fuzz "^$$target\$$" \
	    -test.fuzzminimizetime 10x -test.fuzzcachedir "$(CURDIR)/bin/fuzz/$$(dirname $$file)" || failed+=" $$target"; done; \
	  [ -z "$$failed" ] || { echo "failed:$$failed"; exit 1; }; }

# The parts run one at a time. A node gives ffmpeg a low priority, so while another part uses the CPU, films are converted too late.
soak: toolchain ## runs SOAKS (all): the race detector on all packages, long variants, SOAK_CASES (100000) requests
	@.ci/parts.sh soak '$(MAKE)' '2 deps build' '1 $(SOAKS)'

soak-%: TIMEOUT := 120m

soak-contract: CASES := $(SOAK_CASES)
soak-contract: contract

soak-race:
	@$(GO_TEST_RACE) -parallel 3 $(PACKAGES)

WHOLE_NODES := ./cmd/teleplay/tests
GO_TEST_LONG = TELEPLAY_SOAK=1 $(GO_TEST) -shuffle=on

soak-long: programs
	@$(GO_TEST_LONG) -parallel 4 $(filter-out $(WHOLE_NODES)/%,$(PACKAGES))

soak-processes: programs
	@$(GO_TEST_LONG) -parallel 4 $(filter-out $(addprefix %/,apps backups simulated evening),$(filter $(WHOLE_NODES)/%,$(PACKAGES)))

soak-apps: kodi
	@$(GO_TEST_LONG) -parallel 2 $(WHOLE_NODES)/apps

soak-backups soak-simulated: soak-%: programs
	@$(GO_TEST_LONG) -parallel 4 $(WHOLE_NODES)/$*

soak-evening: programs
	@$(GO_TEST_LONG) -count=1 -v $(WHOLE_NODES)/evening | $(PASSED)

soak-e2e: export TELEPLAY_SOAK := 1
soak-e2e: firefox e2e

soak-android: export TELEPLAY_SOAK := 1
soak-android: test-android

kodi: programs
	@.ci/deps.sh kodi xvfb

firefox: programs
	@.ci/deps.sh firefox-esr pulseaudio

audit-go: toolchain ## looks for known vulnerabilities in the Go code that TelePlay calls
	$(GO) run golang.org/x/vuln/cmd/govulncheck@v1.10.0 ./...

audit-web: toolchain ## looks for known vulnerabilities in the web app's packages
	cd web && $(NPM) audit

# ONLY_ZSCALE_SKIPS copies the output of "go test -v", and fails if a test was skipped for another reason than needs.Zscale.
ONLY_ZSCALE_SKIPS := awk '{print} /^ *--- SKIP: /{n++} /: this ffmpeg lacks zscale$$/{n--} END{if (n) {print "a test was skipped"; exit 1}}'
# Debian's ffmpeg makes the clips for which conda-forge's has no encoder.
newest-ffmpeg: toolchain ## runs the media tests, also the long ones, with conda-forge's newest ffmpeg; needs micromamba
	@.ci/deps.sh ffmpeg libvips-tools
	@dir=$$(mktemp -d) && trap 'rm -rf "$$dir"' EXIT; \
	  micromamba create --yes --quiet --prefix "$$dir/env" --override-channels --channel conda-forge ffmpeg; \
	  export PATH="$$dir/env/bin:$$PATH"; ffmpeg -version | sed -n 1p; \
	  [[ $$(ffmpeg -hide_banner -filters) == *' zscale '* ]] || export TELEPLAY_NO_ZSCALE=1; \
	  $(GO_TEST_LONG) -count=1 -v $(MEDIA) | $(ONLY_ZSCALE_SKIPS)

bench: ## runs the main benchmarks, or those in BENCHES, and checks their limits; needs an idle machine
bench-all: ## runs all benchmarks, which takes hours

# -gcflags replaces FLAGS, so that the benchmarks measure the code of a release.
bench bench-all: web
	@$(COMPILE) -gcflags=all=-dwarf=false -buildvcs=auto ./cmd/tpbench ./cmd/teleplay
	@.ci/parts.sh bench '$(MAKE)' '1 $(BENCHES:%=bench-%)' && status=0 || status=$$?; \
		grep -hsE 'goal missed|LIMIT MISSED' $(BENCHES:%=bin/bench/%.txt) </dev/null || true; exit $$status

GO_BENCH := $(GO) test -vet=off -gcflags=all=-dwarf=false -run '^$$' -benchtime 100ms -timeout 60m

bench-catalog:
	@$(GO_BENCH) -bench 'Million|LargeFolder|Sources' ./catalog

bench-screens:
	@$(GO_BENCH) -bench Screens ./node/api

bench-screens-sqlite:
	@$(GO_BENCH) -bench Screens/sqlite ./node/api

bench-ten-times:
	@$(GO_BENCH) -bench TenTimes ./node/api

bench-go: # these have no limits
	@$(GO_BENCH) -bench . -skip 'Million|LargeFolder|Sources|Screens|TenTimes' -benchmem $$(git grep -l '^func Benchmark' '*_test.go' | xargs -n1 dirname | sort -u | sed 's|^|./|')

bench-processes: programs test-go
	@TELEPLAY_BENCH=1 $(RUN_TESTS) idle $(PLAN) $(GO_TEST) -count=1 -parallel 1

bench-browser:
	@cd web && TELEPLAY_BENCH=1 $(NPM) run --silent e2e -- --workers=1 --grep @bench

bench-android:
	@$(MAVEN) --quiet --projects tools,sim --also-make -Dbench package

bench-nginx:
	@.ci/deps.sh nginx iproute2
	@bin/tpbench serve plain --json bin/bench/nginx.json

bench-line: bin/teleplay-released web/node_modules/.package-lock.json
	@.ci/deps.sh chromium chromium-headless-shell ffmpeg iproute2
	@mkdir -p bin/bench && bin/tpbench line --json bin/bench/line.json --chart bin/bench/line.svg

bench-small:
	@.ci/deps.sh ffmpeg libvips-tools
	@bin/tpbench small --limit 20m --json bin/bench/small.json

bench-settle:
	@.ci/deps.sh sqlite3
	@bin/tpbench settle --json bin/bench/settle.json

bench-serve: bin/teleplay-released

# RELEASE is the last release. The program is built again after a change of this file, which may name another one.
RELEASE := 115b31b78ba1972daea3446bbf63620f4e8ed4f4

bin/teleplay-released: Makefile
	@rm -rf bin/released && mkdir -p bin/released && git archive $(RELEASE) | tar -x -C bin/released
	@cd bin/released && $(GO) build -gcflags=all=-dwarf=false -buildvcs=false -ldflags="-s -w" -o ../teleplay-released ./cmd/teleplay
	@rm -rf bin/released

.PHONY: bench-all bench-line bench-nginx bench-screens-sqlite bench-settle bench-small

bench-%:
	@bin/tpbench $* --json bin/bench/$*.json

clean: ## removes all build output
	@rm -rf bin .venv web/node_modules android/*/target && find web/dist -mindepth 1 ! -name .gitkeep -delete

.PHONY: audit-go audit-web newest-ffmpeg pictures test-platforms platforms-webkit lint-windows
.PHONY: lint-workflows test-media test-honesty check-android check-android-nodes format-android apk apk-test android-preview web-archive package package-test image-test
.PHONY: goflags web test-android soak-contract soak-race soak-long soak-processes soak-apps soak-backups soak-simulated soak-evening soak-e2e soak-android kodi firefox bench-catalog bench-screens bench-ten-times bench-go bench-processes bench-browser bench-android
.PHONY: help toolchain deps programs venvs build demo texts gen test test-all check-go check-web lint-go lint-web test-go test-web test-rest test-race honesty contract e2e fuzz soak bench clean
