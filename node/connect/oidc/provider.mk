# A certified OpenID provider, only for tests. It runs as a separate process and is never linked or shipped.
PROVIDER_VERSION := 9.17.0
PROVIDER_DIR     := $(CACHE)/oidc
PROVIDER_LIB     := $(PROVIDER_DIR)/$(PROVIDER_VERSION)

.PHONY: signon
signon: $(PROVIDER_LIB)

$(PROVIDER_LIB): | npm
	@echo "installing oidc-provider $(PROVIDER_VERSION) in .cache for the tests"
	@npm install --prefix $(PROVIDER_DIR) --no-audit --no-fund --loglevel=error oidc-provider@$(PROVIDER_VERSION)
	@touch $@
