# The generators of the Python and TypeScript clients in node/e2e/generated_clients_test.go. They are never linked or shipped.
PYTHON_GENERATOR     := openapi-python-client==0.29.1
TYPESCRIPT_GENERATOR := openapi-typescript@7.13.0 openapi-fetch@0.17.0 typescript@5.9.3 @types/node@26.6.13
CLIENT_GENERATORS    := $(CACHE)/clients

# Each folder has a file that names what was installed there, so that a new version is installed again.
.PHONY: client-generators
client-generators: npm
	$(call require,python)
	@dir='$(CLIENT_GENERATORS)/python'; grep -qsFx '$(PYTHON_GENERATOR)' "$$dir/installed" || { \
		echo "installing $(PYTHON_GENERATOR) in .cache for the tests (once)"; \
		$(REMOVE) $(CLIENT_GENERATORS)/python && python3 -m venv "$$dir" && "$$dir/bin/python" -m pip install --quiet --disable-pip-version-check '$(PYTHON_GENERATOR)' && \
		echo '$(PYTHON_GENERATOR)' >"$$dir/installed"; }
	@dir='$(CLIENT_GENERATORS)/typescript'; grep -qsFx '$(TYPESCRIPT_GENERATOR)' "$$dir/installed" || { \
		echo "installing $(TYPESCRIPT_GENERATOR) in .cache for the tests (once)"; \
		npm install --prefix $(CLIENT_GENERATORS)/typescript --no-audit --no-fund --loglevel=error --save-exact $(TYPESCRIPT_GENERATOR) && \
		echo '$(TYPESCRIPT_GENERATOR)' >"$$dir/installed"; }
