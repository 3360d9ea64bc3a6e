# Packages, the container image and the offline bundle, and their tests.

# The Go that builds release artefacts, and that make vulncheck checks. The installed Go downloads it, and builds
# everything else. RELEASE_GO=local selects the installed Go, for a machine that is offline.
RELEASE_GO ?= go1.27.5
vulncheck portable staged packages image bundle release: export GOTOOLCHAIN = $(RELEASE_GO)

# Release artefacts are built for ARCH, amd64 or arm64. A cross-compiled binary compiles its WebAssembly engines
# when it processes its first document.
HOST_ARCH := $(shell $(GO) env GOHOSTARCH)
ARCH      ?= $(HOST_ARCH)
MACHINE   := $(if $(filter arm64,$(ARCH)),aarch64,x86_64)
SHIPPED   := bin/recto-$(ARCH)

# Zig's C compiler links against the symbols of a chosen glibc version, for either architecture. For the host's
# architecture it only links, so the packages that the same Go has compiled are reused.
MIN_GLIBC   := 2.28
ZIG_VERSION := 0.17.1
ZIG         := $(CACHE)/tools/zig-$(ZIG_VERSION)/ziglang/zig
ZIG_CC      := zig cc -target $(MACHINE)-linux-gnu.$(MIN_GLIBC)
$(ZIG):
	$(call require,python)
	$(REMOVE) $(dir $(@D))
	python3 -m pip install -q --disable-pip-version-check --no-compile --target $(dir $(@D)) ziglang==$(ZIG_VERSION)

.PHONY: portable
portable: compiler $(WASM_COMPILED) $(ZIG)
	$(call debian,binutils zstd)
	PATH="$$PWD/$(dir $(ZIG)):$$PATH" GOARCH=$(ARCH) $(if $(filter $(HOST_ARCH),$(ARCH)),,CC='$(ZIG_CC)') $(GO) build -o $(SHIPPED) \
		-ldflags '$(LDFLAGS) -linkmode=external -extld "$(ZIG_CC)" -extldflags "-s -std=c23 packaging/package/res_search.c"' ./cmd/recto
	packaging/package/symbols.sh $(MIN_GLIBC) $(SHIPPED) embedded/onnx/lib/*-$(ARCH).so.zst

NFPM_VERSION    := v2.49.1
PACKAGE_VERSION ?= $(VERSION)
# RPM_KEY is a file with a private OpenPGP key. Its passphrase, if any, goes in the variable NFPM_RPM_PASSPHRASE.
RPM_KEY         ?=

# The files of the packages that are generated, by the host's binary for every ARCH. packaging/package/nfpm.yaml names this folder too.
STAGED := dist/staged
.PHONY: staged
staged: build
	$(call require,python)
	$(REMOVE) $(STAGED)
	packaging/package/manual.py $(STAGED)/manual
	$(BIN) tools man > $(STAGED)/recto.1 && gzip -9n $(STAGED)/recto.1
	for shell in bash zsh fish; do $(BIN) tools completion $$shell > $(STAGED)/recto.$$shell || exit 1; done

.PHONY: packages
packages: staged portable ## Build the .deb and .rpm in dist (ARCH=arm64)
	packaging/package/describe.sh $(STAGED) '$(PACKAGE_VERSION)'
	for p in deb rpm; do PACKAGE_ARCH=$(ARCH) PACKAGE_PROGRAM=$(SHIPPED) PACKAGE_VERSION='$(PACKAGE_VERSION)' MIN_GLIBC=$(MIN_GLIBC) RPM_KEY=$(call quote,$(RPM_KEY)) \
		$(GO) run github.com/goreleaser/nfpm/v2/cmd/nfpm@$(NFPM_VERSION) package -f $(STAGED)/nfpm.yaml -p $$p -t dist/ || exit 1; done

IMAGE  = dist/recto-image-$(ARCH).tar
BUNDLE = dist/recto-$(PACKAGE_VERSION)-$(ARCH).bundle
VEX    = packaging/recto.openvex.json
.PHONY: image
image: portable ## Build the container image in dist (ARCH=arm64)
	$(call debian,jq)
	packaging/image.sh $(SHIPPED) '$(PACKAGE_VERSION)' $(ARCH) $(IMAGE)

# BUNDLE_KEY is the private signing key; the public key is BUNDLE_KEY.pub (recto tools bundle new-key FILE creates both).
.PHONY: bundle
bundle: build packages image ## Build the signed offline bundle (BUNDLE_KEY=FILE)
	@[ -n $(call quote,$(BUNDLE_KEY)) ] || { echo "name the key that signs: make bundle BUNDLE_KEY=FILE; $(BIN) tools bundle new-key FILE makes one"; exit 1; }
	$(REMOVE) $(CACHE)/bundle && mkdir -p $(CACHE)/bundle
	cp dist/recto_'$(PACKAGE_VERSION)'_$(ARCH).deb dist/recto-'$(PACKAGE_VERSION)'-*.$(MACHINE).rpm $(IMAGE) packaging/compose.yml $(VEX) LICENSE $(CACHE)/bundle/
	cp -r packaging/chart packaging/compose packaging/monitoring $(STAGED)/manual $(CACHE)/bundle/
	$(BIN) version --sbom > $(CACHE)/bundle/parts.cdx.json
	$(BIN) tools bundle create $(CACHE)/bundle '$(BUNDLE)' --key $(call quote,$(BUNDLE_KEY)) --version '$(PACKAGE_VERSION)'

# The release workflow runs make release for each architecture, and make sign-release on the files of both.
RELEASE := dist/release
.PHONY: release
release: vulncheck bundle ## Collect the files of a release in dist/release (BUNDLE_KEY=FILE)
	$(REMOVE) $(RELEASE) && mkdir -p $(RELEASE)
	cp $(CACHE)/bundle/*.deb $(CACHE)/bundle/*.rpm $(IMAGE) '$(BUNDLE)' $(VEX) $(RELEASE)/
	cp $(SHIPPED) $(RELEASE)/recto-linux-$(ARCH)
	cp $(CACHE)/bundle/parts.cdx.json $(RELEASE)/recto-$(ARCH).cdx.json

.PHONY: sign-release
sign-release: ## Add provenance and signed checksums to dist/release (BUNDLE_KEY=FILE; needs jq)
	chmod +x $(RELEASE)/recto-linux-$(HOST_ARCH)
	packaging/sign-release.sh $(RELEASE)/recto-linux-$(HOST_ARCH) $(RELEASE) $(call quote,$(BUNDLE_KEY)) $(call quote,$(RELEASE_GO))

# The fresh Debian runs systemd in a container of its own. OLDER is a package to upgrade from, and
# DEBIAN the folder that keeps the fresh system between runs.
OLDER ?= $(firstword $(sort $(wildcard dist/recto_*_$(HOST_ARCH).deb)))
DEBIAN ?= $(CACHE)/debian
.PHONY: soak-bare
soak-bare: ## Install dist/recto-*.bundle in a fresh offline Debian, process documents, recover a cluster, upgrade from OLDER=FILE under load, roll back and purge (root)
	$(call debian,debootstrap systemd-container)
	packaging/package/bare.sh "$$(ls -t dist/*-$(HOST_ARCH).bundle | head -n 1)" $(call quote,$(BUNDLE_KEY).pub) $(call quote,$(OLDER)) $(call quote,$(DEBIAN))

# conda_install PACKAGE... : install programs that Debian lacks from conda-forge, into the folder of the target.
define conda_install
	@command -v micromamba >/dev/null || { echo "This test needs micromamba to install $(1). Install it: https://mamba.readthedocs.io"; exit 1; }
	$(REMOVE) $(@D) && micromamba create -q -y -p "$$PWD/$(@D)" --override-channels -c conda-forge $(1)
	@touch $@
endef

NEED_PLAIN_PATH += soak-packages soak-container soak-dockerfile soak-kubernetes

OLD_LIBRARIES := $(CACHE)/tools/glibc-$(MIN_GLIBC)
$(OLD_LIBRARIES)/ready:
	$(call conda_install,sysroot_linux-$(if $(filter arm64,$(HOST_ARCH)),aarch64,64)=$(MIN_GLIBC) libstdcxx-ng=8.5.0 libgcc-ng=8.5.0)

.PHONY: soak-packages
soak-packages: $(OLD_LIBRARIES)/ready packages ## Run the binary on glibc 2.28; install both packages under systemd (root, micromamba; OLDER_PACKAGES="RPM DEB")
	$(call debian,debootstrap systemd-container rpm rpmlint cpio)
	packaging/package/check.sh dist/recto-'$(PACKAGE_VERSION)'-1.$(MACHINE).rpm dist/recto_'$(PACKAGE_VERSION)'_$(ARCH).deb \
		$(OLD_LIBRARIES) $(call quote,$(DEBIAN)-rpm) $(OLDER_PACKAGES)

COMPOSE_VERSION := 5.5.1
COMPOSE_TOOLS   := $(CACHE)/tools/compose-$(COMPOSE_VERSION)
$(COMPOSE_TOOLS)/ready:
	$(call conda_install,docker-compose=$(COMPOSE_VERSION))

PODMAN_PACKAGES := podman runc netavark aardvark-dns iptables iproute2 curl jq
.PHONY: soak-container
soak-container: $(COMPOSE_TOOLS)/ready minio image ## Run and recreate the image and the Compose file with Podman (root, micromamba; PREVIOUS=BINARY)
	$(call debian,$(PODMAN_PACKAGES) $(if $(wildcard /usr/lib/postgresql/*/bin/postgres),,postgresql))
	packaging/containertest/main.sh $(IMAGE) $(COMPOSE_TOOLS)/bin/docker-compose $(CACHE)/bin/minio $(call quote,$(PREVIOUS))

# The containers have no network, so the modules are downloaded first.
.PHONY: soak-dockerfile
soak-dockerfile: $(COMPOSE_TOOLS)/ready ## Build, run and test a clone of HEAD with Compose and Podman (root, micromamba; TEST_PACKAGES=./x)
	$(call debian,$(PODMAN_PACKAGES) catatonit debootstrap)
	$(GO) mod download
	packaging/containertest/bases.sh $(CACHE)/container-bases
	packaging/containertest/source.sh $(COMPOSE_TOOLS)/bin/docker-compose $(CACHE)/container-bases $(call quote,$(TEST_PACKAGES))

HELM_VERSION    := v4.3.3
HELM            := $(CACHE)/tools/$(HELM_VERSION)/helm
SCHEMAS         := $(CACHE)/schemas/bin
$(HELM):
	GOBIN="$$PWD/$(@D)" nice -n 10 $(GO) install helm.sh/helm/v4/cmd/helm@$(HELM_VERSION)
$(SCHEMAS):
	$(call require,python)
	python3 -m venv $(@D) && $@/python -m pip install -q kubernetes-validate==1.37.0

.PHONY: charts
charts: $(HELM) $(SCHEMAS) ## Check the Helm chart and the Compose file against their schemas
	packaging/charts.sh $(HELM) $(SCHEMAS)

# Debian has no Kubernetes servers, so they come from conda-forge.
KUBERNETES_PACKAGES := kubernetes-server=1.34.3 kubernetes-client=1.34.3 kubernetes-helm=4.2.0 etcd=3.4.16
KUBERNETES_TOOLS    := $(CACHE)/tools/kubernetes-$(shell echo $(KUBERNETES_PACKAGES) | cksum | cut -d' ' -f1)
$(KUBERNETES_TOOLS)/ready:
	$(call conda_install,$(KUBERNETES_PACKAGES))

.PHONY: soak-kubernetes
soak-kubernetes: $(KUBERNETES_TOOLS)/ready image ## Test the chart against a real Kubernetes control plane (root, micromamba; KUBERNETES_CASES="install volumes" selects cases; PREVIOUS=FILE is a binary to upgrade from)
	$(call require,python)
	$(call debian,iproute2 openssl)
	$(REMOVE) $(CACHE)/kubernetes
	PATH="$$PWD/$(KUBERNETES_TOOLS)/bin:$$PATH" unshare --net --mount --pid --mount-proc --kill-child \
		python3 -B packaging/kubetest/main.py --image $(IMAGE) --logs $(CACHE)/kubernetes $(if $(PREVIOUS),--previous $(call quote,$(PREVIOUS))) $(KUBERNETES_CASES)
