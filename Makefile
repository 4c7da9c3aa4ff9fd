# Every target needs Go and make; `make help` names anything else that one needs.

BENCH     ?= ./sim/... ./model/... ./checkers/... ./scenarios/...
BENCHTIME ?= 200ms
FUZZTIME  ?= 10s
# make sweep takes fewer seeds by default, because --allow-known repeats each failed run with several fixes.
SWEEP_COUNT := $(or $(COUNT),200)
COUNT     ?= 2000
SEED      ?= 0
FAULTS    ?= light
DEPARTURES ?= 0
CRASHES   ?= 1
OPS       ?= 100000
ARGS      ?=
NAME      ?=
ALL       ?=

MIRRORSIM     ?= bin/mirrorsim
PROFILE       ?= cmd/mirrorsim/sweep.pgo
DIST          ?= bin/dist
PLATFORMS     ?= linux/amd64 linux/arm64 darwin/amd64 darwin/arm64 windows/amd64
FIRST_RELEASE := ffa82ac
BASELINE      := c0c37afe
JAVA_LEADER   := java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -Xmn8m -cp bin/java Main
GOLANGCI_LINT ?= go run github.com/golangci/golangci-lint/v2/cmd/golangci-lint@v2.15.0

.DEFAULT_GOAL := help
.PHONY: help generate fuzz fuzz-hardened build install dist run sweep compare reach explore soak proposal proof score mutants test test-long java-leader conformance lint bench bench-scale bench-search bench-speed pgo long race

help: ## print this list
	@awk -F ':.*## ' '/^[a-z-]+:/ { printf "make %-13s %s\n", $$1, $$2 }' Makefile

build: ## compile everything, and put the command into bin/
	go build ./...
	go build -pgo=$(PROFILE) -o bin/ ./cmd/mirrorsim

install: ## install mirrorsim into GOBIN (by default ~/go/bin)
	go install -pgo=$(PROFILE) ./cmd/mirrorsim

dist: ## write archives for Linux, macOS and Windows, with checksums, to bin/dist
	sh cmd/mirrorsim/dist.sh "$(DIST)" $(PLATFORMS)

run: ## check a runbook with a mistake and without it, and run a failback and random scenarios with faults
	@echo "Compiling mirrorsim, a simulator of Kafka cluster mirroring (KIP-1279). The first time, this takes a minute or two."
	go build -buildvcs=false -o $(MIRRORSIM) ./cmd/mirrorsim
	@echo "=== 1/4: A runbook that fails over too early. mirrorsim must report the lost records, and exit with 1."
	$(MIRRORSIM) run docs/examples/early-stop.scn; test $$? -eq 1
	@echo "=== 2/4: The same runbook with 'until caught-up' before the stop. It must pass."
	$(MIRRORSIM) run docs/examples/early-stop-fixed.scn --quiet
	@echo "=== 3/4: A failover and failback under our reading of the KIP. It must discard 2 stale writes, as designed."
	$(MIRRORSIM) run F4 --strict --protocol start-stop --quiet
	@echo "=== 4/4: 200 random scenarios with faults. They have our fixes, but the KIP's LME truncation and producer reset. All must pass."
	$(MIRRORSIM) sweep --count 200 --faults light --protocol hardened \
		--set alignment-truncation=lme --set marker=epoch --set producer-ids=keep-and-reset --set absent-replica=fetch-only
	@echo "=== All 4 parts went as expected. Everything was simulated; no Kafka broker ran."

sweep: ## run COUNT=200 random scenarios under aligned, and accept its known flaws: SEED=0 FAULTS=light ARGS=--protocol=hardened
	go run ./cmd/mirrorsim sweep --count $(SWEEP_COUNT) --seed-start $(SEED) --faults $(FAULTS) \
		$(if $(findstring --protocol,$(ARGS)),,--protocol aligned --allow-known) $(ARGS)

compare: ## tabulate the violations of each revision on the same seeds (fails: the published ones have flaws)
	go run ./cmd/mirrorsim compare --count $(COUNT) --seed-start $(SEED) --faults $(FAULTS) $(ARGS)

reach: ## show which parts of the protocol COUNT=2000 swarm seeds cover in the published revisions (fails likewise)
	go run ./cmd/mirrorsim sweep --count $(COUNT) --seed-start $(SEED) --faults swarm --protocol add-remove,start-stop,aligned --no-shrink --verbose $(ARGS)

soak: ## run 20,000 swarm seeds under hardened from SEED=0; resumes from soak.jsonl
	go run ./cmd/mirrorsim sweep --count 20000 --seed-start $(SEED) --faults swarm --protocol hardened --resume soak.jsonl $(ARGS)

proposal: ## regenerate the figures of docs/proposal.md
	GOGC=800 go run ./cmd/dev/bench proposal -seed-start $(SEED) -runs 300 $(ARGS) docs/proposal.md

explore: ## try every schedule of a failover and failback within DEPARTURES=0 perturbations and CRASHES=1
	go run ./cmd/mirrorsim explore scenarios/explore/stop-and-failback.scn --from 5 --departures $(DEPARTURES) --crashes $(CRASHES) $(ARGS)

proof: ## show that every property, or NAME=exact-cut, can fail, and compare the checkers with porcupine
	go run ./cmd/dev/proof $(NAME)
	@test -n "$(NAME)" || go test ./checkers/linearize -short=false -run '^TestSecondOpinionAgrees$$' -v -histories 10000

score: ## measure the CPU time to detect each bug in DIR; ARGS="-search rapid" or fuzz replaces the sweep
	go run ./cmd/dev/proof -score $(or $(DIR),checkers/defects) $(ARGS)

mutants: ## test 300 mutations of model/, or all with ALL=1; resumes from mutants.jsonl
	go run ./cmd/dev/mutants $(if $(ALL),-all) $(ARGS)

# The compiler and the tests spend about a fifth of their time in the garbage collector at Go's default of 100.
test test-long race: export GOGC ?= 400

# In this repository go test defaults to -short and a fixed rapid seed (cmd/dev/testenv). RAPID_SEED=0 draws a fresh seed.
# The timeout is only for a test that hangs. A busy machine can reach Go's default of 10 minutes.
# `make lint` runs all of go vet, so the tests need not repeat a part of it.
test: ## run the quick tests, as a plain go test ./... does
	go test -vet=off -timeout 60m ./...

test-long: ## run every test (some need Chromium, or Java 17 and Maven)
	go test -short=false -timeout 60m ./...

generate: ## rewrite the generated pages, golden files and the simulation version, and replace stale stored seeds
	go generate ./...
	go test $$(grep -rl --include='*_test.go' 'flag.Bool("update"' . | xargs -n1 dirname) -short=false -update \
		-run 'Page|Stories|SameInputSameHash|ReportLayout|RewrittenCode|EvidenceIsPinned|Transcripts'
	@status=0; for file in $$(find . -path '*/testdata/seeds.txt'); do \
		tests=$$(sed 's|[/ ].*||' "$$file" | sort -u | paste -s -d '|' -); \
		go test "$${file%/testdata/*}" -short=false -timeout 60m -run "^($$tests)\$$" -find-seeds || status=1; \
	done; exit $$status

fuzz-hardened: ## fuzz the hardened revision for FUZZTIME=10s (prefer a count, such as 2000x); faster, as it instruments only model/
	go test -c -o bin/fuzz.test -gcflags='mirrorsim/model/...=-d=libfuzzer' ./scenarios/mirrortest
	cd scenarios/mirrortest && ../../bin/fuzz.test -test.run '^$$' -test.fuzz '^FuzzHardened$$' -test.fuzztime $(FUZZTIME) -test.fuzzcachedir ../../bin/fuzz $(ARGS)

fuzz: ## run every fuzz target for FUZZTIME=10s (prefer a count, such as 2000x); NAME=FuzzWorld runs one
	@targets=$$(grep -rEo --include='*_test.go' --exclude-dir=testdata '^func $(or $(NAME),Fuzz[A-Za-z0-9_]*)\(' . | sed 's|/[^/]*:func | |; s|($$||'); \
	test -n "$$targets" || { echo "no fuzz target is called $(NAME)"; exit 2; }; \
	echo "$$targets" | while read -r dir name; do \
		echo "$$dir $$name"; go test "$$dir" -short=false -run '^$$' -fuzz "^$$name\$$" -fuzztime $(FUZZTIME) -fuzzminimizetime 0 || exit 1; \
	done

java-leader: ## test the leader in docs/examples/java on the scenarios and on COUNT=2000 swarm seeds (needs JDK 17)
	javac --release 17 -d bin/java docs/examples/java/*.java
	go run ./cmd/mirrorsim scenarios verify --leader '$(JAVA_LEADER)'
	go run ./cmd/mirrorsim sweep --count $(COUNT) --seed-start $(SEED) --faults swarm --leader '$(JAVA_LEADER)' $(ARGS)

conformance: ## compare model/plog with Kafka's UnifiedLog on OPS=100000 random operations (needs JDK 17 and Maven)
	mvn -B -q -f cmd/dev/conform/harness/pom.xml dependency:build-classpath -Dmdep.outputFile="$(CURDIR)/bin/kafka.classpath"
	go build -o bin/ ./cmd/dev/conform
	bin/conform -classpath "$$(cat bin/kafka.classpath)" -ops $(OPS) $(ARGS)

# Without a rename limit, git recognizes every moved file, so that golangci-lint does not take its lines for new ones.
lint: ## run gofmt, go vet, the project's own rules, and golangci-lint on code written since the first release
	@unformatted=$$(gofmt -l .) && test -z "$$unformatted" || { echo "run gofmt -w on:"; echo "$$unformatted"; exit 1; }
	go vet ./...
	go run ./cmd/dev/lint ./...
	go run ./cmd/dev/lint -tree
	GIT_CONFIG_PARAMETERS="'diff.renameLimit=0'" $(GOLANGCI_LINT) run --new-from-rev=$(FIRST_RELEASE)

bench: ## run the Go benchmarks: BENCH=packages BENCHTIME=200ms
	go test -short=false -run '^$$' -bench . -benchmem -benchtime=$(BENCHTIME) $(BENCH)

bench-scale: build ## time every command on a small input and on one ten times as large; ARGS="-only explain" selects rows
	go run ./cmd/dev/bench scale $(ARGS) bin/mirrorsim

bench-search: ## measure the runs and CPU time to detect each harmful option, up to COUNT=2000 fresh seeds each
	GOMAXPROCS=1 go run ./cmd/dev/bench search -runs $(COUNT) $(ARGS)

bench-speed: build ## compare runs per CPU-second and peak memory with the latest release, on COUNT=2000 fresh seeds
	@old=$$(mktemp -d) && trap 'rm -rf "$$old"' EXIT && git archive $(BASELINE) | tar -x -C "$$old" && \
		go build -C "$$old" -pgo=$(PROFILE) -o "$(CURDIR)/bin/mirrorsim-$(BASELINE)" ./cmd/mirrorsim
	go run ./cmd/dev/bench speed -runs $(COUNT) $(ARGS) bin/mirrorsim-$(BASELINE) bin/mirrorsim

pgo: ## refresh the profile with which build and install optimize the command
	@mkdir -p bin
	go test ./scenarios/sweep -trimpath -run '^$$' -bench Swarm -benchtime 500x -cpu 1 -o bin/sweep.test -cpuprofile bin/sweep.prof
	go tool pprof -proto -output $(PROFILE) bin/sweep.test bin/sweep.prof

long: ## explore every finding at full depth, and benchmark a run of ten million events
	go test ./scenarios/explore ./scenarios/runner -short=false -run '^(TestExploreFindings|TestTheCalmRunIsTheFiles)$$' -bench BenchmarkLong -benchtime 1x -long

# MIRRORSIM_RACE keeps a long test from skipping itself. -short stays on, so a test that has two sizes takes the smaller one.
# A worker pool defaults to GOMAXPROCS workers, so -cpu gives it several on any machine.
race: ## run the tests that are marked //test:race under the race detector (needs a C compiler)
	tests=$$(go run ./cmd/dev/picktests) && MIRRORSIM_RACE=1 go test -race -cpu 4 -timeout 30m $$tests
