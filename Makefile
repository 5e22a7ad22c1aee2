# The front door. Every target is a thin name for a `cairn` command.
#
#   make                      build every package and check its digest
#   make out/NAME.tgz         one package as a file (NAME: python, or core-python for core/python)
#   make reproduce            rebuild every package under other conditions, compare
#   make clean reproduce      the same from nothing: what they need is rebuilt too
#   make sign / make verify   vote for all new images with one signature (set CAIRN_PERSON) / count the votes
#                             If others can commit to this file, type `cairn sign` instead.
#   make test                 the tests of cairn itself; installs nothing.  make quick: seconds, while you edit
#   make lint test-slow test-images   the linters, and the tests with other programs and real images (tests/README.md)
#   make test-deps            install what the tests and linters use
#   make boot                 build stage 0 in qemu, from a boot sector and without Linux (boot/README.md)
#   make dist                 static programs to install: out/cairn-VERSION.tar.gz
#   make release VERSION=1.2.3   all of a release, in out/release (docs/guides/releasing.md)
#   make manual               the manual as pages with a search, in out/manual; needs mdbook
#   make bench                time cairn beside Docker and Buildah, and write docs/reference/performance.md
#
# ENGINE=docker|podman|buildah builds with that engine; add PLAIN=1 to build without cairn (docs/guides/engines.md).
# PLATFORM=linux/arm64 builds, signs or verifies for arm64 (docs/guides/arm64.md).

CAIRN ?= target/release/cairn
ENGINE ?= embedded
# Only from the command line: many environments use this name for something else.
PLATFORM =
CAIRN_FLAGS ?=
override CAIRN_FLAGS += $(if $(PLATFORM),--platform $(PLATFORM))
export PLATFORM
HOST = $(shell uname -m)-unknown-linux-gnu

.PHONY: all build reproduce sign verify dist release manual bench boot clean tool signing-tool static-tool verifier builder remote
.PHONY: test check test-slow test-images test-deps lint quick
.DEFAULT_GOAL := all

all: build

# Cargo knows better than make when the tool is out of date. It says what it does the first
# time, which takes minutes, and nothing later.
tool:
	@cargo build --release --locked $(if $(wildcard target/release/cairn),--quiet) -p cairn

# What a build runs, compiled quickly: without signatures, HTTPS and the like, and
# hardly optimised. It takes the place of the whole program until a command needs more, and then
# compiles that (crates/cairn/src/lazy_compile.rs); from then on the whole program builds, too.
builder:
ifeq ($(wildcard target/release/deps/libcairn_trust-*.rlib),)
	@$(if $(wildcard target/builder/cairn),,cargo fetch --locked --target $(HOST))
	@cargo build --profile builder --locked $(if $(wildcard target/builder/cairn),--quiet) -p cairn --no-default-features
	@mkdir -p target/release && ln -sf ../builder/cairn target/release/cairn
else
	@cargo build --release --locked --quiet -p cairn
endif

# The same program as `tool`, linked so that it needs no library of the machine that it runs on.
static-tool:
	@cargo rustc --release --locked -p cairn --bin cairn -- -C target-feature=+crt-static

# cairn-verify, as one static file that can be copied to any Linux machine.
verifier:
	@cargo rustc --release --locked -p cairn-verify -- -C target-feature=+crt-static

# What `cairn build --remote` needs, and what it sends to the other machines: docs/guides/farm.md.
remote: tool
	@cargo build --release --locked --manifest-path crates/cairn-remote/Cargo.toml --target-dir target
	@RUSTFLAGS="-C target-feature=+crt-static" cargo build --release --locked -p cairn --no-default-features \
	    --target x86_64-unknown-linux-gnu
	@ln -sf ../x86_64-unknown-linux-gnu/release/cairn target/release/cairn-worker

ifdef PLAIN
build:
	ENGINE=$(filter-out embedded,$(ENGINE)) plain/build

out/%.tgz: FORCE
	ENGINE=$(filter-out embedded,$(ENGINE)) plain/build $@
else
build: tool
	$(CAIRN) build --engine $(ENGINE) $(CAIRN_FLAGS)

out/%.tgz: builder FORCE
	$(CAIRN) export --local --engine $(ENGINE) $(CAIRN_FLAGS) $* $@
endif

reproduce: tool
	$(CAIRN) reproduce $(if $(filter clean,$(MAKECMDGOALS)),--all) $(CAIRN_FLAGS)

# Signatures are made and counted by an installed cairn, because every committer can change the one in this
# checkout. They can change this file too, so signers type `cairn sign` themselves (docs/guides/verifying.md).
INSTALLED := $(if $(filter target/release/cairn,$(CAIRN)),$(shell command -v cairn),$(CAIRN))
SIGNING_CAIRN = $(or $(INSTALLED),$(CAIRN))

signing-tool: $(if $(INSTALLED),,tool)
	@$(if $(INSTALLED),:,\
	  echo "Warning: cairn is not installed, so this checkout's code runs: docs/guides/verifying.md" >&2)

sign: signing-tool
	$(SIGNING_CAIRN) sign $(CAIRN_FLAGS)

verify: signing-tool
	$(SIGNING_CAIRN) verify $(CAIRN_FLAGS)

test check:
	tests/run --fast $(TEST_FLAGS)

test-slow:
	tests/run --slow $(TEST_FLAGS)

test-images:
	tests/run --images $(TEST_FLAGS)

lint:
	tests/run --lint $(TEST_FLAGS)

test-deps:
	tools/test-deps $(SUITES)

quick:
	cargo fmt --all --check
	cargo test --workspace --locked --quiet --lib --bins

# bin/ and share/, to unpack in /usr/local or any other directory; with the package tree, so that the
# program works outside a clone.
VERSION = $(shell sed -n 's/^version = "\(.*\)"/\1/p' Cargo.toml)
DIST = out/cairn-$(VERSION)
dist: $(if $(filter target/release/cairn,$(CAIRN)),static-tool verifier)
	rm -rf $(DIST) && mkdir -p $(DIST)/share/cairn $(DIST)/share/man/man1 $(DIST)/share/doc/cairn
	install -D $(CAIRN) $(DIST)/bin/cairn
	[ ! -e $(CAIRN)-verify ] || install $(CAIRN)-verify $(DIST)/bin/cairn-verify
	$(CAIRN) man $(DIST)/share/man/man1
	$(CAIRN) completions bash | install -Dm644 /dev/stdin $(DIST)/share/bash-completion/completions/cairn
	$(CAIRN) completions fish | install -Dm644 /dev/stdin $(DIST)/share/fish/vendor_completions.d/cairn.fish
	$(CAIRN) completions zsh | install -Dm644 /dev/stdin $(DIST)/share/zsh/site-functions/_cairn
	cp -r $(wildcard ci packages digests provenance trust signatures snapshots catalogue.toml ported-*.txt *.tsv) \
	    $(DIST)/share/cairn
	cp -r LICENSE *.md docs $(DIST)/share/doc/cairn
	tar -C $(DIST) --sort=name --owner=0 --group=0 --numeric-owner --mtime=@0 -czf $(DIST).tar.gz bin share
	@echo "$(DIST).tar.gz: to install, tar -C /usr/local -xzf it"

release: signing-tool
	CAIRN=$(SIGNING_CAIRN) tools/release $(VERSION)

manual:
	tools/manual out/manual

bench: tool
	tools/benches/run --write
	tools/benches/verify

BOOT_PACKAGES = bootstrap/stage0
boot:
	boot/disk out/boot $(BOOT_PACKAGES)
	boot/check out/boot/disk
	boot/run out/boot/disk

clean:
	rm -rf out

FORCE:
