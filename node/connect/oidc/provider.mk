# A certified OpenID provider, only for tests, in the last version that runs with the Node.js of Debian 12. It runs as a separate process and is never linked or shipped.
PROVIDER_VERSION := 8.8.1
PROVIDER_DIR     := $(CACHE)/oidc
PROVIDER_LIB     := $(PROVIDER_DIR)/$(PROVIDER_VERSION)

.PHONY: signon
signon: $(PROVIDER_LIB)

$(PROVIDER_LIB): | npm
	@echo "installing oidc-provider $(PROVIDER_VERSION) in .cache for the tests"
	@npm install --prefix $(PROVIDER_DIR) --no-audit --no-fund --loglevel=error oidc-provider@$(PROVIDER_VERSION)
	@touch $@
