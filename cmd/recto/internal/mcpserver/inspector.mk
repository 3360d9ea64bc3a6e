# The command line of the MCP Inspector, only for tests. It runs as a separate process and is never linked or shipped.
# Version 2 of the Inspector needs Node.js 22; this version runs on Node.js 20.
INSPECTOR_VERSION := 1.0.5
INSPECTOR_DIR     := $(CACHE)/mcp-inspector/$(INSPECTOR_VERSION)
INSPECTOR_BIN     := $(INSPECTOR_DIR)/node_modules/.bin/mcp-inspector-cli

.PHONY: mcp-inspector
mcp-inspector: $(INSPECTOR_BIN)
	@mkdir -p $(CACHE)/bin && ln -sfn ../$(INSPECTOR_BIN:$(CACHE)/%=%) $(CACHE)/bin/mcp-inspector

$(INSPECTOR_BIN): | npm
	@echo "installing the MCP Inspector $(INSPECTOR_VERSION) in .cache for the tests"
	@mkdir -p $(INSPECTOR_DIR)
	@nice -n 10 npm install --prefix $(INSPECTOR_DIR) --no-audit --no-fund --ignore-scripts --loglevel=error @modelcontextprotocol/inspector-cli@$(INSPECTOR_VERSION)
