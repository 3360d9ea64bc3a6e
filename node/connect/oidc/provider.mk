# A certified OpenID provider, only for tests, in the last version that runs with the Node.js of Debian 12. It runs as a separate process and is never linked or shipped.
PROVIDER_VERSION := 8.8.1
PROVIDER_DIR     := $(CURDIR)/.cache/oidc
PROVIDER_LIB     := $(PROVIDER_DIR)/$(PROVIDER_VERSION)

.PHONY: signon
signon: $(PROVIDER_LIB) ## Install the OpenID provider for the single sign-on tests

$(PROVIDER_LIB):
	@command -v npm >/dev/null || { $(SUDO) apt-get update -qq && $(SUDO) apt-get install -y -qq --no-install-recommends nodejs npm >/dev/null; }
	@npm install --prefix $(PROVIDER_DIR) --no-audit --no-fund --loglevel=error oidc-provider@$(PROVIDER_VERSION)
	@touch $@
