SHELL := /bin/bash
.SHELLFLAGS := -euo pipefail -c
.DEFAULT_GOAL := help
MAKEFLAGS += --no-print-directory

GO ?= go
NPM ?= npm
# Chromium 77 comes from PyPI, and needs these libraries besides those of today's Chromium.
OLD_BROWSER := libgl1 libx11-xcb1 libxcursor1 libxi6 libxrender1 libxtst6 libgssapi-krb5-2
ANDROID := openjdk-17-jdk-headless maven unzip fontconfig libgl1 libegl1
DEBIAN := chromium chromium-headless-shell ffmpeg libvips-tools python3-venv nginx apache2-bin postgresql pgbouncer iproute2 iptables \
	curl wget aria2 rclone mpv vlc-bin vlc-plugin-base gstreamer1.0-tools gstreamer1.0-plugins-good httpdirfs caddy \
	$(OLD_BROWSER) $(ANDROID)

# The targets compile with the same flags, so that gotd's package tg, which takes minutes, is compiled once, and once more for the
# race detector. Go compiles faster without information for debuggers, and tg without inlining. Releases and benchmarks inline it.
FLAGS := -gcflags=all=-dwarf=false '-gcflags=github.com/gotd/td/tg=-l -dwarf=false'
export GOFLAGS := $(strip $(subst $(FLAGS),,$(shell $(GO) env GOFLAGS 2>/dev/null)) $(FLAGS))

# PACKAGES are the folders of all Go packages, those with the longest tests first.
PACKAGES = $(patsubst github.com/teleplay/teleplay%,.%,$(shell $(GO) list -e -find ./cmd/... ./node/... ./telegram/... ./...))
# "make test" uses the race detector for RACE: the packages whose code or tests have a goroutine or a mutex. The program and the fake
# Telegram would take too long. "make soak" uses it for all packages.
CONCURRENT = $(shell git grep --untracked -lE '^[[:space:]]+go [a-z]|\.Go\b|sync\.(RW)?Mutex' '*.go' | sed -E 's|^|./|; s|/[^/]*$$||')
RACE = $(filter-out ./cmd/teleplay ./telegram/fake,$(filter $(CONCURRENT),$(PACKAGES)))
PLAIN = $(filter-out $(RACE),$(PACKAGES))
# The race detector does not check the packages in COMPUTES, because it would spend most of its time on their computations.
# None of them may use sync.Map: the linker would take their unchecked copy of it, and the detector would report false races.
COMPUTES := modernc.org/sqlite/lib modernc.org/libc/... modernc.org/memory github.com/gotd/td/bin github.com/gotd/td/crypto \
	github.com/gotd/td/proto/... github.com/gotd/ige github.com/go-faster/xor math/big crypto/internal/fips140/... \
	github.com/teleplay/teleplay/telegram/ige
# Telegram's generated types in the package tg compile faster without optimisation.
RACE_FLAGS := -race $(COMPUTES:%=-gcflags='%=-race=false -dwarf=false') -gcflags='github.com/gotd/td/tg=-race=false -N -l -dwarf=false'
TIMEOUT := 40m
GO_TEST = $(GO) test -vet=off -timeout $(TIMEOUT) -shuffle=on
# -cpu 1, because the race detector of Go 1.26 sometimes crashes if two timers of a testing/synctest clock run on two CPUs.
# With GORACE, the race detector reuses its memory for large buffers instead of asking the kernel for new pages. That almost halves
# the time of tests that move chunks. With GODEBUG, Go's heap reuses its pages too. A race ends its process at once, because a node
# that a test kills could not report it by its exit code.
GO_TEST_RACE = GODEBUG=madvdontneed=0 GORACE='clear_shadow_mmap_threshold=67108864 halt_on_error=1' $(GO_TEST) $(RACE_FLAGS) -cpu 1
GO_TESTS := test-plain test-race test-long
# PASSED copies the output of "go test -v", and fails unless a test has passed and none was skipped.
PASSED := awk '{print} /^--- PASS: /{passed=1} /^--- SKIP: /{skipped=1} END{if (skipped || !passed) {print "a test did not pass"; exit 1}}'

# The compiler's daemon would keep running after the build. Java's second JIT compiler takes more time than it saves in such short runs.
MAVEN := cd android && MAVEN_OPTS="-Xmx3g -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=256m -XX:+UseParallelGC" mvn --batch-mode --no-transfer-progress -Dkotlin.compiler.daemon=false
KTLINT := cd android && java -XX:TieredStopAtLevel=1 -jar tools/target/ktlint.jar --relative '*/src/**/*.kt'
DEVICE ?= tv

FUZZTIME ?= 30s
CASES := 3000
SOAK_CASES ?= 100000
SOAKS := soak-contract soak-race soak-race-rest soak-long soak-e2e

PLATFORMS ?= linux/amd64 linux/arm64 linux/armv7 darwin/arm64 darwin/amd64 windows/amd64

BENCHES := fake cold sustained cpu trouble storm memory cluster serve evening upload policy catalog screens go browser android

help: ## prints this list
	@grep -hE '^[a-z0-9-]+:.*##' $(MAKEFILE_LIST) | sed -E 's/:[^#]*## /\t/' | expand -t 14

goflags: ## prints the GOFLAGS that all targets share
	@printenv GOFLAGS

toolchain:
	@.ci/toolchain.sh

deps: venvs ## installs what the tests need: two browsers, ffmpeg, vips, PostgreSQL, Telegram and Jellyfin clients, Maven

programs:
	@.ci/deps.sh $(DEBIAN)

venvs: toolchain programs
	@.ci/venvs.sh
	@.ci/jellyfin-sdks.sh

web/node_modules/.package-lock.json: web/package.json web/package-lock.json | toolchain
	@cd web && $(NPM) ci --no-audit --no-fund --loglevel=error
	@touch $@

web/dist/index.html: web/node_modules/.package-lock.json $(shell find web/src web/public web/*.html web/tsconfig.json web/vite.config.ts 2>/dev/null)
	@cd web && $(NPM) run --silent build

web: web/dist/index.html

COMPILE := .ci/announce.sh 'compiling TelePlay (the first time takes minutes)' $(GO) build -ldflags="-s -w" -o bin/

build: toolchain web/dist/index.html ## builds the program with the web app into bin/
	@$(COMPILE) ./cmd/...

# Without web/dist/index.html, the program serves web/dist.zip. The test that writes this archive also knows whether it is current.
demo: ## starts a sample library with a fake Telegram; stop it with ctrl-c
	@.ci/toolchain.sh go
	@rm -f web/dist/index.html
	@echo "== comparing web/dist.zip with the sources of the web app"
	@.ci/tests-with.sh TELEPLAY_GEN ./web $(GO) test -vet=off -count=1 >/dev/null || \
	  .ci/announce.sh 'building the changed web app with Node.js' $(MAKE) web/dist/index.html
	@$(COMPILE) ./cmd/teleplay
	@bin/teleplay demo

gen: web/node_modules/.package-lock.json ## writes all generated files
	@cd web && $(NPM) run --silent gen
	@TELEPLAY_GEN=1 .ci/tests-with.sh TELEPLAY_GEN '$(filter-out ./web,$(PACKAGES))' $(GO_TEST) -v | $(PASSED)

web-archive: toolchain web/node_modules/.package-lock.json ## renews web/dist.zip, the built web app for "go install"
	@cd web && $(NPM) run --silent build
	@TELEPLAY_GEN=1 .ci/tests-with.sh TELEPLAY_GEN ./web $(GO) test -vet=off -count=1 -v | $(PASSED)

package: toolchain web/dist/index.html ## builds packages and archives for PLATFORMS (all) into bin/package/
	@rm -rf bin/package && deploy/package/build.sh . bin/package "$$(deploy/package/version.sh)" $(PLATFORMS)

package-test: package ## installs, upgrades and removes the package, and tries "go install"; needs root
	@deploy/package/test.sh bin/package
	@deploy/package/test-go-install.sh

image-test: toolchain ## builds the container image with buildah and runs it; needs root
	@GOFLAGS='' deploy/check-image.sh

test: export TELEPLAY_SKIPPED := $(CURDIR)/bin/skipped.txt
# The tests write many large temporary files, which is faster in memory.
test: export TMPDIR := $(or $(shell findmnt -nbo AVAIL,OPTIONS /dev/shm 2>/dev/null | awk '$$1 > 12e9 && !/noexec/ {print "/dev/shm"; exit}'),$(TMPDIR),/tmp)
# test-plain mostly waits, so it runs beside parts that compute. e2e runs alone: its browsers and the race detector would make each other's tests time out.
# The Android tests run beside parts that need one core at most.
test: toolchain ## runs all tests that a change must pass
	@mkdir -p bin && rm -f $(TELEPLAY_SKIPPED)
	@.ci/parts.sh test '$(MAKE)' '2 programs web' '3 lint-go check-web venvs' '1 build' \
	  '2 test-race test-plain test-long' '1 e2e' '2 test-android contract honesty'
	@if [ -s $(TELEPLAY_SKIPPED) ]; then echo "skipped because this user lacks a right, or this machine is not x86-64: $$(paste -sd, $(TELEPLAY_SKIPPED))"; \
	else echo "all tests ran, none was skipped"; fi

check: web ## runs linters and unit tests of Go and the web app
	@.ci/parts.sh test '$(MAKE)' '2 lint-go check-web' '2 $(GO_TESTS)'

check-go: lint-go test-go

lint-go: export GOGC := 400
lint-go: toolchain web/dist/index.html
	@test -z "$$(gofmt -l $$(git ls-files '*.go'))" || { gofmt -l $$(git ls-files '*.go'); echo "not formatted: run gofmt -w on these"; exit 1; }
	$(GO) vet ./...
	$(GO) tool staticcheck ./...

test-go: web
	@.ci/parts.sh test '$(MAKE)' '2 $(GO_TESTS)'

test-plain: web # the tests of cmd/teleplay start real processes, which mostly wait, so they run beside test-race
	@$(GO_TEST) -parallel 6 $(PLAIN)

test-race: # the compiler is faster if it collects garbage less often; the tests keep Go's default
	@GOGC=400 $(GO) build $(RACE_FLAGS) ./telegram/fake ./telegram ./catalog ./node/api ./bot
	@TELEPLAY_SHORT=1 $(GO_TEST_RACE) $(RACE)

test-long: # the tests that test-race leaves out
	@.ci/tests-with.sh 'long[.]WithRace|go:build !race' '$(RACE)' $(GO_TEST)

check-web: toolchain web/dist/index.html
	cd web && $(NPM) run --silent lint
	cd web && $(NPM) run --silent types
	cd web && $(NPM) run --silent test
	cd web && $(NPM) run --silent check-build

check-android: build ## compiles, tests and lints the Android app
	@.ci/deps.sh $(ANDROID) ffmpeg
	$(MAVEN) clean verify
	$(KTLINT)

test-android:
	@if [ "$$(uname -sm)" = "Linux x86_64" ]; then $(MAKE) check-android; else printf '%s\n' check-android old-browser.spec.ts >>$(or $(TELEPLAY_SKIPPED),/dev/stderr); fi

format-android: ## formats the Kotlin code
	@$(MAVEN) --quiet --projects tools generate-resources
	@$(KTLINT) --format

apk: ## builds and signs the Android app: bin/teleplay.apk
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
	@TELEPLAY_HONESTY=1 .ci/tests-with.sh TELEPLAY_HONESTY '$(PACKAGES)' $(GO_TEST) -v -parallel 5 | $(PASSED)

contract: toolchain deps ## 3,000 generated requests against the API, checked by openapi.json
	@TELEPLAY_CASES=$(CASES) .ci/tests-with.sh TELEPLAY_CASES '$(PACKAGES)' $(GO_TEST) -v | $(PASSED)

e2e: build deps web/node_modules/.package-lock.json ## the program in Chromium
	cd web && $(NPM) run --silent e2e

fuzz: ## fuzzes each parser of untrusted input for FUZZTIME (30s)
	@git grep --untracked -oE '^func Fuzz[A-Za-z0-9_]*' '*_test.go' | while IFS=': ' read -r file _ target; do \
	  .ci/announce.sh "$$target in $$file" $(GO) test -vet=off -run '^$$' -fuzz "^$$target\$$" -fuzztime $(FUZZTIME) -fuzzminimizetime 10x "./$$(dirname $$file)"; done

soak: toolchain ## runs SOAKS (all): the race detector on all packages, long variants, SOAK_CASES (100000) requests
	@.ci/parts.sh soak '$(MAKE)' '2 deps build' '2 $(SOAKS)'

soak-%: TIMEOUT := 120m

soak-contract: CASES := $(SOAK_CASES)
soak-contract: contract

soak-race:
	@$(GO_TEST_RACE) $(RACE)

soak-race-rest:
	@$(GO_TEST_RACE) -parallel 3 $(PLAIN)

soak-long: kodi
	@TELEPLAY_SOAK=1 .ci/tests-with.sh 'long[.](Soak|Always)' '$(PACKAGES)' $(GO_TEST) -parallel 4 -v

soak-e2e: export TELEPLAY_SOAK := 1
soak-e2e: firefox e2e

kodi: programs
	@.ci/deps.sh kodi xvfb

firefox: programs
	@.ci/deps.sh firefox-esr pulseaudio

# -gcflags replaces FLAGS, so that the benchmarks measure the code of a release.
bench: web ## runs the benchmarks in BENCHES (all) and checks their limits; needs an idle machine
	@$(COMPILE) -gcflags=all=-dwarf=false -buildvcs=auto ./cmd/tpbench ./cmd/teleplay
	@.ci/parts.sh bench '$(MAKE)' '1 $(BENCHES:%=bench-%)'

GO_BENCH := $(GO) test -vet=off -gcflags=all=-dwarf=false -run '^$$' -benchtime 100ms -timeout 60m

bench-catalog:
	@$(GO_BENCH) -bench 'Million|Sources' ./catalog

bench-screens:
	@$(GO_BENCH) -bench Screens ./node/api

bench-go: # these have no limits
	@$(GO_BENCH) -bench . -skip 'Million|Sources|Screens' -benchmem $$(git grep -l '^func Benchmark' '*_test.go' | xargs -n1 dirname | sort -u | sed 's|^|./|')

bench-browser:
	@cd web && TELEPLAY_BENCH=1 $(NPM) run --silent e2e -- --workers=1 --grep @bench

bench-android:
	@$(MAVEN) --quiet --projects core -Dbench test

bench-serve: bin/teleplay-released

RELEASE := a36416a53332c65d7c46035c3bae849899ddcdb8

bin/teleplay-released:
	@rm -rf bin/released && mkdir -p bin/released && git archive $(RELEASE) | tar -x -C bin/released
	@cd bin/released && $(GO) build -gcflags=all=-dwarf=false -buildvcs=false -ldflags="-s -w" -o ../teleplay-released ./cmd/teleplay
	@rm -rf bin/released

bench-%:
	@bin/tpbench $* --json bin/bench/$*.json

clean: ## removes all build output
	@rm -rf bin .venv web/node_modules android/*/target && find web/dist -mindepth 1 ! -name .gitkeep -delete

.PHONY: check-android format-android apk apk-test android-preview web-archive package package-test image-test
.PHONY: goflags web test-android soak-contract soak-race soak-race-rest soak-long soak-e2e kodi firefox bench-catalog bench-screens bench-go bench-browser bench-android
.PHONY: help toolchain deps programs venvs build demo gen test check check-go check-web lint-go test-go test-plain test-long test-race honesty contract e2e fuzz soak bench clean
