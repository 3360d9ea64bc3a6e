# The command line of the MCP Inspector, only for tests. It runs as a separate process and is never linked or shipped.
INSPECTOR_VERSION := 2.19.0
INSPECTOR_DIR     := $(CACHE)/mcp-inspector/$(INSPECTOR_VERSION)
INSPECTOR_BIN     := $(INSPECTOR_DIR)/node_modules/.bin/mcp-inspector

.PHONY: mcp-inspector
mcp-inspector: $(INSPECTOR_BIN)
	@mkdir -p $(CACHE)/bin && ln -sfn ../$(INSPECTOR_BIN:$(CACHE)/%=%) $(CACHE)/bin/mcp-inspector

$(INSPECTOR_BIN): | npm
	@echo "installing the MCP Inspector $(INSPECTOR_VERSION) in .cache for the tests"
	@mkdir -p $(INSPECTOR_DIR)
	@nice -n 10 npm install --prefix $(INSPECTOR_DIR) --no-audit --no-fund --ignore-scripts --loglevel=error @modelcontextprotocol/inspector@$(INSPECTOR_VERSION)
